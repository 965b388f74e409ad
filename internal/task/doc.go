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
package task
