// Package testtier lets a test adapt to the tier that runs it.
//
//   - The quick tier, make test, skips the tests that call [SkipShort].
//   - The CI tier, make check, runs make test-all, and then the tests that call [Setup].
//   - The release tier, make test-release, runs tests at full size ([Long], [Size]), adds those that call
//     [Infra] or [Chaos], and enforces the limits of [Measure].
//
// Outside the tiers, plain go test skips a test whose server or tool is [Missing].
//
// Only tests import this package. It imports nothing of the gateway.
package testtier
