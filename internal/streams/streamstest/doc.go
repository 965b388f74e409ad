// Package streamstest checks that a log driver meets the contract of package streams.
//
// [Run] is the conformance suite, and a driver's tests provide its [Harness]. [Memory] is an
// in-memory broker with switchable faults, for tests of code that uses a log. [Clock] is a manual
// clock.
//
// Only tests may import the package.
package streamstest
