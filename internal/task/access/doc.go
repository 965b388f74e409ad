// Package access decides which tasks and files a [Caller] may see.
//
// A task in which the caller has no role does not exist for that caller (visible.go). Package machine defines
// the roles, and checks who may change a task.
package access
