// Package task serves the requests for tasks and calls, and stores their changes. Package dispatch gives
// them to workers. Neither imports package session: a session makes requests as a [Caller].
//
// Package machine decides every change, and this package does the I/O around it. [Service.Change]
// reads a task, applies an input, writes the result if the revision is unchanged, and runs its
// effects (change.go). Of two concurrent changes, on any gateways, one wins and the other is
// decided again. Notices between gateways only reduce latency: the periodic jobs (sweep.go) repair
// whatever a lost notice or a dead gateway leaves behind.
//
// A call is a task whose output is stored as events (package taskevent). Each assignment of it is a
// turn. [Service.CreateFor] validates the request, checks that the caller may send to the target, and
// passes the call to the dispatcher. The worker then claims the call, appends output, and ends its turn
// with a result or a question ([Service.Operate], [Service.Append]). A reply queues the call for its
// next turn.
//
// A call can name the call whose handler makes it (link.go). Such a child is found again by a replay
// (child.go), and ends with its parent (tree.go) or at its deadline (deadline.go).
//
// A call with a context id is stored under the lock of its conversation. It may be blocked there until
// the earlier calls have ended, and is in no queue meanwhile (package conversation).
package task
