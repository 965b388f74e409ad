// Package ops serves a gateway's liveness, readiness, metrics and profiles.
//
// It runs the named checks that its caller registers. The public HTTP port reports only the result.
// Reasons may name hosts, so only the operations port has them.
package ops
