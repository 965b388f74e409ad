// Package testtier lets a test adapt to the tier that runs it.
//
//   - make test-short skips the tests that call [SkipShort].
//   - make test runs every test at its normal size.
//   - make test-long runs them at full size: see [Long] and [Size].
//   - make test-infra runs the tests that call [Infra].
//   - make bench-bounds enforces the limits of [Measure].
//
// Only tests import this package. It imports nothing of the gateway.
package testtier
