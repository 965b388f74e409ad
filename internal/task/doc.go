// Package task stores tasks and assigns them to workers. It does not import package session: a
// session joins as a [Worker] and makes requests as a [Caller].
//
// Package machine decides every change, and this package does the I/O around it. [Service.Change]
// reads a task, applies an input, writes the result if the revision is unchanged, and runs its
// effects (change.go). Of two concurrent changes, on any gateways, one wins and the other is
// decided again. Notices between gateways only reduce latency: the periodic jobs (sweep.go) repair
// whatever a lost notice or a dead gateway leaves behind.
//
// A call is a task whose output is stored as events (package taskevent). Each assignment of it is a
// turn. A call reaches its worker as follows:
//   - [Service.CreateFor] validates the request and checks that the caller may send to the target.
//   - If the target or a worker of the pool has room, its gateway stores the call as already assigned
//     (ahead.go, delegate.go). The service stores any other call as queued. It also queues a call that
//     has a grant, or that would overtake the queued calls of its target.
//   - The service offers a queued call to its target, or to the least loaded worker of its pool
//     (candidate.go, route.go). A worker on another gateway gets the offer by RPC. If there is no worker and the
//     implementation is registered, the [Launcher] creates a launch.
//   - The worker's gateway reserves one of the worker's slots (slots.go), stores the assignment and
//     sends it (assign.go). If the worker is full, the call stays queued until a slot is free.
//   - The worker claims the call, appends output, and ends its turn with a result or a question
//     ([Service.Operate], [Service.Append]). A reply queues the call for its next turn.
//
// A call can name the call whose handler makes it (link.go). Such a child is found again by a replay
// (child.go), and ends with its parent (tree.go) or at its deadline (deadline.go).
//
// The root callers of a queue take turns (queue.go, rotation.go). A linked call that finds no free slot
// borrows that of a waiting ancestor (borrow.go, lend.go). If there is none, the service looks for
// queues that wait for each other (cycle.go). A read derives why a call is queued (reason.go).
//
// A call with a context id is stored under the lock of its conversation. It may be blocked there until
// the earlier calls have ended, and is in no queue meanwhile (conversationgate.go).
//
// A launch is a task in a queue whose workers are orchestrators (launch.go). It takes a slot like
// any other task, until the launched worker connects and becomes its holder (token.go). If an
// attempt fails and attempts remain, the launch returns to the queue. It waits there for a backoff,
// unless the orchestrator was lost. When its backoff ends, [Service.sweepDue] dispatches it again.
//
// When a session ends, the service releases its tasks (release.go). A new session of the identity
// adopts them (adopt.go); otherwise their deadline returns them to the queue or fails their
// attempt.
package task
