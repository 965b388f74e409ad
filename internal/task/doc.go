// Package task stores tasks, enforces their state machine and assigns them to workers. It knows
// no sessions: a session joins as a [Worker] and makes requests as a [Caller]. It launches
// nothing itself; a [Launcher] does that.
//
// The store is the authority. [Service.Change] reads a task, applies a transition ([Move]) and
// writes the result only if the revision is unchanged. Of two concurrent changes, on any
// gateways, one wins and the other is decided again. Notices between gateways only reduce
// latency: sweeps and reconciliation (sweep.go, holder.go) repair whatever a lost notice or a
// dead gateway leaves behind.
//
// A call is a task whose output is stored as events (package taskevent). Each assignment of it
// is a turn. A call reaches its worker as follows:
//   - [Service.CreateFor] validates the request and checks that the caller may send to the
//     target.
//   - If the target is connected to this gateway and has room, the call is stored as already
//     assigned (ahead.go). Otherwise it is stored as queued.
//   - A queued call is offered to its target, or to the least loaded worker of its pool
//     (offer.go). A worker on another gateway gets the offer by RPC. If there is no worker, the
//     Launcher launches one.
//   - The worker's gateway reserves one of the worker's slots (slots.go), stores the assignment
//     and sends it. If the worker is full, the call stays queued until a slot is free.
//   - The worker claims the call, appends output, and ends its turn with a result or a question
//     ([Service.Operate], [Service.Append]). A reply queues the call for its next turn.
//
// The holder of a task is the session that has it at the moment. If that session ends, the task
// gets a deadline (grace.go). A new session of the identity adopts the task; otherwise it
// returns to the queue or its attempt fails.
package task
