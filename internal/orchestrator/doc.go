// Package orchestrator decides when an offline agent or task is launched. The [Registry] lists the
// implementations that can be launched.
//
// A stored message, the end of a session or a sweep queues a check of an identity (trigger.go). The
// check creates a launch if the identity is offline and has a backlog, and neither a budget nor the
// cooldown forbids it. Queued tasks and calls ask through [Service.LaunchFor], and HTTP calls
// through [Service.LaunchAndWait]. The store allows one active launch per identity, so all gateways
// run these steps concurrently.
//
// A launch is a task. Package dispatch assigns it to an orchestrator, which is the client that starts
// the process, and retries it until its attempts are used up.
//
// A launcher, such as `gateway run`, instead reads the demand of one address and asks for each launch
// itself (report.go). Its address gets no other launches. The launcher of a pattern gets the next
// identity from a waitlist, in which senders take turns (patterns.go, waitlist.go). A waitlist only
// proposes: the store decides whether the identity needs a process (need.go). Launchers poll, and new
// work wakes one of them earlier (wake.go).
//
// The launches of a hosted implementation come from the checks, and go to hosts through package dispatch. They follow
// the rules of a pattern: the same lookup and backoff, and no cooldown (hosted.go). The default budgets limit only those
// for users (budget.go). A priority keeps bursts and timers from delaying other customers (priority.go).
//
// A cooldown begins if an identity consumes nothing in one failed launch, or in three launches in a
// row. The old backlog does not launch the identity during the cooldown, but a new message does.
package orchestrator
