// Package compat tests the working tree against the data that each release stored, and against the
// newest release's public interfaces, SDKs, manual and gateway.
// docs/internals/compatibility.md describes the tests and their files in testdata.
package compat
