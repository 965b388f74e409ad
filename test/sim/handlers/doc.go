// Package handlers checks the journal's contract for the Go SDK, on a whole gateway in virtual time: with
// generated programs, and with handlers as Go programmers write them.
package handlers
