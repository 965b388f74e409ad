// Package task connects the parts that serve tasks and calls on one gateway. It runs their periodic jobs
// (sweep.go), and the effects of each stored change (effects.go).
//
// Each part is a package, and imports only those before it. The linter enforces this order.
//
//	taskstats  counters
//	taskwire   the protocol's errors, statuses and limits
//	notify     notices, progress reports and completion events
//	writer     reads, decides and stores a change; repairs a database failover
//	access     who may see a task or a file, or use a feature
//	cascade    ends through a parent, a deadline, a budget or an erasure
//	wait       questions, follow-ups, callbacks and dependencies
//	create     new tasks, calls, children and the calls of triggers
//	query      lists, snapshots and subscriptions
//	turn       operations, and a worker's output, steps, journal and heartbeats
//	operator   requests without a caller's permissions
//
// Package machine decides every change, and package dispatch gives tasks to workers. These and the other
// packages in this folder lie below the parts, and reach them only through the callbacks that [New] passes. The
// exception is package schedule, which makes calls as any caller does. None imports package session: a session
// makes its requests as an [access.Caller].
//
// Notices between gateways only reduce latency. The periodic jobs repair whatever a lost notice or a dead
// gateway leaves behind.
//
// Background work runs as chores, on up to three eighths of the store's connections (package chore). A chore makes
// up to 64 assignments at once.
//
// # Invariants
//
// Comments cite these by number.
//   - K1: A call changes only by an input of the state machine, in a write that checks its revision.
//   - K2: Only the worker of the current turn writes. The one exception is the result of a step that has succeeded
//     after Stop.
//   - K3: A step's result, output and state count together or not at all. A step with a stored success never runs
//     again.
//   - K4: The journal only grows, without holes, and a replay gets its outcomes in their order.
//   - K5: A strict run starts, stores and shows nothing until it has repeated its journal.
//   - K6: A hold costs no attempt and starts no clean-up. Each new handler that takes its version gets the call,
//     unless a step has failed.
//   - K7: A question takes one reply, and a reply reaches only the question that it names.
//   - K8: The calls that queue in a conversation run one at a time. A call that sleeps, asks, is held, or waits
//     only for its descendants' callbacks and long sleeps lets the next one pass.
//   - K9: A call's events only grow. Output is withdrawn by a reset, which every reader gets.
//   - K10: A child ends with its parent, unless it is detached or a clean-up.
package task
