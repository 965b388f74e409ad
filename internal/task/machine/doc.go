// Package machine is the state machine of tasks. It does no I/O, takes no lock and reads no clock.
//
// [Machine.Step] takes a task and an [Input], and returns a [Change]: the new task and the
// [Effects] that must follow its write. An input carries the facts that its decision needs, such as
// whether an identity is online. Only this package can define inputs, so every change of a stored
// task is decided here:
//   - operation.go and claim.go: the requests of clients and operators, with the permission checks
//     of permit.go and the fences of idempotency.go;
//   - holder.go: assignments, and sessions that end or reconnect;
//   - membership.go: the tasks of a window whose user is no member of their workspace;
//   - launch.go: the launch of an offline identity;
//   - deadline.go: deadlines that have passed;
//   - delay.go: tasks that start later;
//   - owntask.go: the tasks that a launched process has created for itself, and that outlive it;
//   - silence.go: attempts whose worker reports nothing for their report timeout;
//   - unhandled.go: the tasks of a pool whose worker has no handler for their type;
//   - lifetime.go: calls whose time is up or whose parent has ended, and children that are made again;
//   - gate.go: the calls of a conversation that queue behind, interrupt or replace each other;
//   - trigger.go: the calls that triggers make of events;
//   - wait.go: tasks that wait for a reply, a time or other tasks;
//   - question.go and unseen.go: replies, the questions of children, and when a question's time starts;
//   - input.go: callbacks, and further messages to a call;
//   - replay.go: the steps of a resumable call, and the lost workers of a call or a task;
//   - cleanup.go and linger.go: the clean-ups and retries that wait for the handler of an ended call;
//   - keptstate.go: calls that commit their state at each question and at any end;
//   - lost.go: writes that the database has lost;
//   - replica.go: the processes that a launcher starts, and their exits.
//
// states.go has the table of transitions that all of them use.
//
// The holder of a task is the session that has it at the moment: its worker, or the orchestrator
// while that launches the worker. Step gives a deadline to every task whose holder is absent, so no
// input can strand a task.
//
// # States that have no column
//
// The stored rows encode these states in columns that have another main purpose.
// Ask for a state only with its predicate. Give a new state its own column, or an explicit message.
//
//	state                       encoding                                        predicate
//	held                        Holds, and Wait is nil or has the key "held"    store.Task.Held
//	paused                      waiting_input with PausedAt                     store.Task.Paused
//	retried under a late step   queued with AssignedTo                          AwaitsLingering
//	ended under a late step     ended, not completed, with AssignedTo           MayLinger
//	parked                      a flag, callback or sleep in Wait               Parked
//	blocked by its thread       Gate; DueAt keeps it out of the queues          store.Task.Blocked
//	past its backoff            queued without DueAt                            ready
//	suspected of crashes        Replay.Losses                                   store.Task.Suspect
//	a clean-up                  a detached child with AfterEnd in Spec          IsCleanup
//	a launch without a session  running without HolderSession                   untracked
//
// A status event has only the wait of a hold, for which the predicate is [IsHold]. Queries repeat
// [store.Task.Held] as isOnHold in package tables. The report on a hold is the failure of [store.HoldAttempt].
package machine
