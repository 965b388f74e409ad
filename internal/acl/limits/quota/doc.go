// Package quota enforces the storage quota of workspaces.
//
// The store counts its own bytes in the transaction of each write, and package usage counts the
// log's. A [Meter] adds them up and admits writes against the sum. [Meter.Guard] puts it in front of
// the store, so an entry point needs no check of its own. The router checks messages itself,
// because a send cannot wait for the store.
package quota
