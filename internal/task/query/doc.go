// Package query serves a caller's lists, snapshots and subscriptions of tasks, questions and conversations.
//
// It checks the caller's access, and converts stored tasks into what clients see (info.go). It also passes
// the requests that rename or delete a conversation on to package conversation.
package query
