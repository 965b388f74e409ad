// Package kv is the key-value store of agents, tasks and services. It has values, counters,
// sets and checkpoints, and the snapshot that an agent or task gets when it connects.
//
// It resolves a request's scope, checks permissions and computes the new value. The store
// provides the rows, their locks and the quota accounts. The package does not know sessions or
// streams. It takes a [Caller] and returns the response for the client.
package kv
