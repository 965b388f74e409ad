// Package testtier lets a test adapt to the tier that runs it.
//
//   - make test-short skips the tests that call [SkipShort].
//   - make test runs every test at its normal size.
//   - make test-long runs them at full size: see [Long] and [Size].
//   - make test-infra runs the tests that call [Infra].
//   - make bench-bounds enforces the promised time limits: see [Limit] and [Within].
//
// Outside make bench-bounds, a time limit only guards against a hang, so that no
// result depends on the machine's speed.
//
// Only tests import this package. It imports nothing of the gateway.
package testtier
