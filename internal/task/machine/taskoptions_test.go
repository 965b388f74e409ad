package machine_test

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// These options describe both the task of a [stepCase] and the differences of its result. Their times are relative to
// stepTime.

func allOptions(options ...taskOption) taskOption {
	return func(task *store.Task) {
		for _, option := range options {
			option(task)
		}
	}
}

// Kinds of tasks.

func targetingWorker(task *store.Task) {
	task.Mode, task.Target = store.TaskTargeted, theWorker.Identity
}

func selfAssigned(task *store.Task) { task.Mode, task.Implementation = store.TaskSelf, "" }

// launchingWorker makes a targeted task the launch of theWorker.
func launchingWorker(task *store.Task) {
	targetingWorker(task)
	task.Launch = theWorker.Identity
}

// onlyLaunching makes a launch of theWorker that carries no work.
func onlyLaunching(task *store.Task) {
	launchingWorker(task)
	task.Mode = store.TaskStart
}

func createdBy(identity string) taskOption { return func(task *store.Task) { task.Creator = identity } }

func ownedBy(owner string) taskOption { return func(task *store.Task) { task.Owner = owner } }

func ofType(name string) taskOption { return func(task *store.Task) { task.Type = name } }

func grantedBySubject(subjectType, id string) taskOption {
	return func(task *store.Task) {
		task.Grant = store.TaskGrant{GrantID: "grant", SubjectType: subjectType, SubjectID: id}
	}
}

func begunResumable(task *store.Task) { task.Replay.Resumable, task.Replay.Required = true, true }

// Holders.

var (
	assignedToWorker = heldBy(theWorker, store.TaskAssigned)
	runningOnWorker  = heldBy(theWorker, store.TaskRunning)
)

// inSessionOf changes only the session that has a task.
func inSessionOf(a machine.Actor) taskOption {
	return func(task *store.Task) {
		task.Holder, task.HolderSession, task.HolderGateway = a.Identity, a.Session, a.Gateway
	}
}

// takenBy makes a connected process the worker of a task.
func takenBy(a machine.Actor) taskOption {
	return func(task *store.Task) {
		inSessionOf(a)(task)
		task.AssignedTo, task.HolderInstance = a.Identity, a.Instance
		task.DisconnectedAt, task.DueAt = time.Time{}, time.Time{}
	}
}

// atOrchestrator gives a launch of theWorker to theOrchestrator. Its start deadline is a second ahead.
func atOrchestrator(state store.TaskState) taskOption {
	return func(task *store.Task) {
		inSessionOf(theOrchestrator)(task)
		task.State, task.Turn, task.AssignedTo = state, 1, theWorker.Identity
		task.Profile, task.TokenHash, task.DueAt = "profile", "hash", stepTime.Add(time.Second)
	}
}

func hasToken(task *store.Task) { task.TokenHash = "hash" }

func launchReleased(task *store.Task) { task.Launch = "" }

func sessionForgotten(task *store.Task) { task.HolderSession = "" }

func holderAbsentFor(d time.Duration) taskOption {
	return func(task *store.Task) { task.HolderGateway, task.DisconnectedAt = "", stepTime.Add(-d) }
}

func holderCleared(task *store.Task) {
	task.Holder, task.HolderSession, task.HolderGateway, task.HolderInstance = "", "", "", ""
	task.TokenHash, task.DisconnectedAt = "", time.Time{}
}

func lastWorkerWas(a machine.Actor) taskOption {
	return func(task *store.Task) { task.AssignedTo = a.Identity }
}

func avoiding(identities string) taskOption {
	return func(task *store.Task) { task.Missed, task.Holds = identities, nil }
}

func heldOnce(task *store.Task) { task.Holds = &store.Holds{Count: 1} }

// workerHasFailed lists theWorker among the failed workers of a pool's task.
func workerHasFailed(task *store.Task) { task.SilentWorkers = "!" + theWorker.Identity }

// Counters and times.

func atTurn(turn int64) taskOption { return func(task *store.Task) { task.Turn = turn } }

func atAttempt(attempt int32) taskOption { return func(task *store.Task) { task.Attempt = attempt } }

func allowedAttempts(n int32) taskOption { return func(task *store.Task) { task.MaxAttempts = n } }

func workersLost(n int32) taskOption { return func(task *store.Task) { task.Replay.Losses = n } }

func dueAfter(d time.Duration) taskOption {
	return func(task *store.Task) { task.DueAt = stepTime.Add(d) }
}

func deadlineCleared(task *store.Task) { task.DueAt = time.Time{} }

func changedBefore(d time.Duration) taskOption {
	return func(task *store.Task) { task.ChangedAt = stepTime.Add(-d) }
}

func havingReason(reason string) taskOption { return func(task *store.Task) { task.Reason = reason } }

func havingWait(wait store.Wait) taskOption {
	return func(task *store.Task) { task.Wait = wait.Clone() }
}

// suspendedOnWorker gives a task that is no call, whose connected worker has made it wait.
func suspendedOnWorker(wait store.Wait) taskOption {
	return allOptions(runningOnWorker, havingWait(wait), func(task *store.Task) {
		task.State, task.ResumeTo = store.TaskWaitingInput, store.TaskRunning
	})
}

// endedOnWorker gives a task that ended at the epoch, while theWorker ran it.
func endedOnWorker(state store.TaskState) taskOption {
	return allOptions(runningOnWorker, holderCleared, func(task *store.Task) { task.State, task.EndedAt = state, epoch })
}

// Transitions.

func movesTo(state store.TaskState) taskOption {
	return func(task *store.Task) {
		task.State, task.ChangedAt, task.DueAt = state, stepTime, time.Time{}
		if (state == store.TaskRunning || state == store.TaskCompleted) && task.StartedAt.IsZero() {
			task.StartedAt = stepTime
		}
	}
}

func waitCleared(task *store.Task) { task.Wait, task.ResumeTo, task.PausedAt = nil, "", time.Time{} }

func returnsToQueue(task *store.Task) {
	allOptions(movesTo(store.TaskQueued), holderCleared, waitCleared)(task)
	task.AssignedTo = ""
}

func beginsNextAttempt(task *store.Task) {
	returnsToQueue(task)
	task.Attempt++
	task.StartedAt, task.EndedAt = time.Time{}, time.Time{}
}

// retriesAfterBackoff is the result of a first attempt that fails under the default policy.
var retriesAfterBackoff = allOptions(beginsNextAttempt, dueAfter(time.Second))

func endsIn(state store.TaskState) taskOption {
	return allOptions(movesTo(state), holderCleared, waitCleared, avoiding(""), func(task *store.Task) { task.EndedAt = stepTime })
}

// queueIsStored marks a change of the mode or the start time, which an ordinary update would not store.
func queueIsStored(task *store.Task) { task.QueueChanged = true }
