// Package dispatch decides which worker gets which task. It owns this gateway's workers, their slots and
// the lock of both. It checks no permission, and writes tasks only through [Tasks], where package machine
// decides each change.
//
// A session joins as a [Worker]. Each task that is assigned to a worker takes one of its slots (slots.go). The
// store is the authority on assignments: the slots follow it through [Dispatcher.Observe], and the
// periodic jobs repair any difference (sweep.go).
//
// # How a call reaches its worker
//
// The short way is [Dispatcher.Start]. It chooses the gateway of the target, or that of the pool's least
// loaded worker (candidate.go, route.go). That gateway reserves a slot, and stores the call as already
// assigned (ahead.go, delegate.go).
//
// A call is stored as queued instead if no worker has room, if it would overtake others, or if its conversation
// is busy. So is one with files, a grant or calls to replace, and one for another gateway that is large or has no
// idempotency key, without which a lost response would store it twice. Each later turn is queued too. Then:
//
//  1. [Dispatcher.Dispatch] has the call's queue served in the background (chores.go). So do a new worker
//     and a slot that becomes free. [Dispatcher.DispatchNew] first offers a new call to its target directly.
//  2. The dispatcher reads the next calls of the queue, in which the root callers take turns (queue.go,
//     rotation.go).
//  3. It offers each call to a worker, by RPC if that is on another gateway (offer.go). If there is no
//     worker and the implementation is registered, the [Launcher] creates a launch. Gateways that have had
//     no room are skipped until they report some (watch.go).
//  4. The worker's gateway reserves a slot, stores the assignment and sends it (assign.go).
//
// Either way, the worker claims the call before it runs the handler. If it does not, the call returns to its
// pool (unclaimed.go). A read derives why a call is still queued (reason.go). An operator can pause or
// limit a queue (restricted.go). A call that a handler has held goes to the other handlers (held.go).
// A call goes only to a handler that takes its version (version.go).
//
// # Other tasks
//
// A task that is not a call takes the same two ways, but keeps its order. A pool's queue is served in rounds
// (taskqueue.go), whose assignments share a commit (group.go). Its customers take turns only with
// [Options.FairQueues]. The workspaces of a service always do (workspaceturns.go), and so do those that share a
// limit (limitturns.go).
//
// # Trees
//
// A linked call that finds no free slot borrows that of a waiting ancestor (borrow.go, lend.go). If there
// is none, the dispatcher looks for queues that wait for each other (cycle.go). A parent whose children
// do not run gives its slot to the calls that wait (idleparent.go).
//
// # Launches and lost workers
//
// A launch is a task in a queue whose workers are orchestrators (launch.go). It takes a slot like
// any other task, until the launched worker connects and becomes its holder (token.go). If an
// attempt fails and attempts remain, the launch returns to the queue. It waits there for a backoff,
// unless the orchestrator was lost. When its backoff ends, [Dispatcher.sweepDue] dispatches it again.
//
// The launch of a hosted implementation goes to a host, which is an orchestrator that runs the agent itself (host.go).
// If a local host has room, the launch is stored as already assigned (hoststart.go).
//
// When a session ends, the dispatcher releases its tasks (release.go). A new session of the identity
// adopts them (adopt.go); otherwise their deadline returns them to the queue or fails their
// attempt. Calls and tasks that keep losing their workers are kept apart (suspect.go).
//
// A closing worker gets no further tasks (drain.go). A task that a launched process has created for itself goes to a
// queue when that process has exited (owntask.go), and a delayed task at its start time (delay.go).
package dispatch
