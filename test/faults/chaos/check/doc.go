// Package check judges the clients' observations of a gateway during faults.
//
// A [History] holds the records of senders and receivers: each send and its result, each delivery
// and its handling, sessions, and the starts and ends of gateways. [Judge] compares it with the
// gateway's promises and returns counts and [Violation] values. It is a pure function of the
// history.
//
// Only tests import this package.
package check
