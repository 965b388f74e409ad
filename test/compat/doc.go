// Package compat tests the working tree against each release: the data that the
// release stored, its public interfaces, its SDKs and the upgrade from it.
// docs/internals/compatibility.md describes the tests and their files in testdata.
package compat
