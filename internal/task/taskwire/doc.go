// Package taskwire converts the errors and the states of tasks into those of the protocol, and has the limits
// that all requests for tasks share.
package taskwire
