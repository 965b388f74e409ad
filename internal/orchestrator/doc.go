// Package orchestrator launches offline agents and tasks on demand. It starts no process
// itself: connected clients, the orchestrators, do that. The [Registry] lists the
// implementations that can be launched.
//
// A launch is a stored task whose Launch field names the identity to start. The store allows
// one active launch per identity, and revisions guard every change, so all gateways run the
// following steps concurrently:
//   - Trigger (trigger.go). A stored message, the end of a session or a sweep queues a check of
//     the identity. The check creates a launch if the identity is offline and has a backlog,
//     and neither a budget nor the cooldown forbids it. Package task queues launches for tasks
//     and calls, and [Service.LaunchAndWait] for HTTP calls.
//   - Assign (assign.go). A gateway with a matching orchestrator assigns the launch to it, with
//     a new task token and the start deadline.
//   - Run (worker.go). The launch runs when its worker connects, and completes when the worker
//     disconnects cleanly.
//
// An attempt fails if the worker misses the start deadline or does not reconnect within the
// grace window ([Service.Due]), or if the orchestrator declines it or disconnects. If attempts
// remain, the launch returns to the queue and its token becomes invalid. The next attempt
// follows a backoff, or starts at once if the orchestrator was lost. After a missed deadline or
// a disconnect, it prefers another orchestrator. After the last attempt the launch fails. If it
// carried no work of its own, the tasks that are queued for its identity fail too.
//
// A failed launch, or several launches that consume nothing, begin a cooldown. The old backlog
// does not launch the identity during the cooldown, but a new message does.
package orchestrator
