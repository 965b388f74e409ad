// Package testtier has the sizes and time limits of the tests. The first line of a test's file names its tier:
//
//   - Without a build tag, make test runs it.
//   - With the tag integration, make check runs it. It may use servers and tools; see [NeedIntegration].
//   - With the tag release, make release-check runs it. Most parts of that command also run the other tests
//     at full size ([Long], [Size]), and one enforces the limits of [Measure].
//
// Only tests import this package. It imports nothing of the gateway.
package testtier
