// Package sdk tests the Go SDK against a gateway in the same process.
//
// These tests are not in package client, because `go mod tidy` in a user's module
// downloads what the tests of its dependencies import.
package sdk
