// Package create validates and stores new tasks and calls, for clients, triggers and launchers.
//
// [Service.CreateFor] drafts the task and checks that the caller may send to its target (draft.go). It links a
// call to its parent (link.go), where a replay finds the child of an earlier run (child.go). It then checks the
// limits of the tree and of the workspace (treelimit.go, openlimit.go), and passes the task to the dispatcher.
//
// An idempotency key names one task, even for several processes (sharedkey.go). A request for another task with that key
// is rejected (sametask.go). The keys that the previous release has stored are found too (earlierkey.go).
//
// A call with a context id is stored under the lock of its conversation. It may be blocked there until the
// earlier calls have ended, and is in no queue meanwhile (package conversation).
package create
