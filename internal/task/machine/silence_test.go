package machine_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// allowedSilence is the report timeout of these tests. It is longer than the grace window.
const allowedSilence = 5 * time.Minute

var hasReportTimeout = withSpec(store.Spec{ReportTimeoutMS: allowedSilence.Milliseconds()})

// silentFor gives a task whose clock has run for a time, and that is due when its report timeout expires.
func silentFor(d time.Duration) taskOption {
	return allOptions(dueAfter(allowedSilence-d), func(task *store.Task) { task.SilentSince = stepTime.Add(-d) })
}

func clockStopped(task *store.Task) { task.SilentSince = time.Time{} }

func TestRangeOfAReportTimeout(t *testing.T) {
	t.Parallel()
	const week = 7 * 24 * 3_600_000
	for ms, valid := range map[int64]bool{-1: false, 0: true, 999: false, 1000: true, week: true, week + 1: false} {
		if err := machine.CheckReportTimeout(ms, false); (err == nil) != valid {
			t.Errorf("%d ms for a task: %v", ms, err)
		}
		if err := machine.CheckReportTimeout(ms, true); (wireCodeOf(err) == wireerr.InvalidArgument) != (ms != 0) {
			t.Errorf("%d ms for a call: %v", ms, err)
		}
	}
}

func TestTheClockOfAReportTimeoutRunsWhileAConnectedWorkerRunsTheTask(t *testing.T) {
	t.Parallel()
	claim, runs := operationBy(theWorker, doClaim), movesTo(store.TaskRunning)
	running := newTask(hasReportTimeout, runningOnWorker, silentFor(time.Minute))
	session, moved := theWorker.Session, inNextSession(theWorker)
	moved.Gateway = "other gateway"
	inGrace := allOptions(holderAbsentFor(0), dueAfter(grace))
	checkSteps(t, []stepCase{
		{"a claim starts it", newTask(hasReportTimeout, assignedToWorker), claim, resultsIn(runs, silentFor(0))},
		{"an assignment does not", newTask(hasReportTimeout), machine.AssignWorker{To: theWorker.Holder}, resultsIn(goesToWorker)},
		{"a call has none", newCall(hasReportTimeout, assignedToWorker), claim, resultsIn(runs)},
		{"an end stops it", running, operationBy(theWorker, doComplete), resultsIn(endsIn(store.TaskCompleted), clockStopped)},
		{"a lost connection does not", running, machine.SessionEnded{Session: session}, resultsIn(inGrace)},
		{"an outage does", running, machine.SessionEnded{Session: session, Outage: true}, resultsIn(inGrace, clockStopped)},
		{"a reconnect does not restart it", running, machine.Reconnected{Holder: inNextSession(theWorker).Holder}, resultsIn(inSessionOf(inNextSession(theWorker)))},
		{"unless the last gateway has failed", running, machine.Reconnected{Holder: moved.Holder}, resultsIn(inSessionOf(moved), silentFor(0))},
		{
			"which it has not if it has recorded the disconnect", newTask(hasReportTimeout, runningOnWorker, silentFor(time.Minute), inGrace),
			machine.Reconnected{Holder: moved.Holder},
			resultsIn(takenBy(moved), silentFor(time.Minute)),
		},
		{
			"it can expire within the grace window", newTask(hasReportTimeout, runningOnWorker, silentFor(allowedSilence-10*time.Second)),
			machine.SessionEnded{Session: session},
			resultsIn(holderAbsentFor(0)),
		},
		{
			"but not before the last report is stored", newTask(hasReportTimeout, runningOnWorker, silentFor(allowedSilence)),
			machine.SessionEnded{Session: session},
			resultsIn(holderAbsentFor(0), dueAfter(2*time.Second)),
		},
	})
}

func TestSilenceFailsAnAttempt(t *testing.T) {
	t.Parallel()
	due, expired := machine.Deadline{Rev: 1}, allOptions(hasReportTimeout, runningOnWorker, silentFor(allowedSilence))
	failed := resultsIn(retriesAfterBackoff, clockStopped, func(task *store.Task) { task.SilentWorkers = theWorker.Identity })
	const notifies, stops, doubts = machine.NotifyCreator, machine.StopWorker, machine.DoubtWorker
	checkSteps(t, []stepCase{
		{"the worker is stopped and checked", newTask(expired), due, failed.because("its worker reported no progress for 5m0s (report_timeout)").causing(notifies | stops | doubts)},
		{"an absent one cannot be checked", newTask(expired, holderAbsentFor(10*time.Second)), due, failed.causing(notifies | stops)},
		{"also at the end of its grace window", newTask(expired, holderAbsentFor(grace)), due, failed},
		{"the creator gets only its notice", newTask(expired, createdBy(theWorker.Identity)), due, failed.causing(notifies | doubts)},
	})
}

func TestAnySignOfLifePostponesAReportTimeout(t *testing.T) {
	t.Parallel()
	due, expired := machine.Deadline{Rev: 1}, allOptions(hasReportTimeout, runningOnWorker, silentFor(allowedSilence))
	aMinuteAgo := stepTime.Add(-time.Minute)
	reported := func(task *store.Task) { task.HeartbeatAt = aMinuteAgo }
	checkSteps(t, []stepCase{
		{"a stored report", newTask(expired, reported), due, resultsIn(dueAfter(allowedSilence - time.Minute))},
		{"one that is not stored yet", newTask(expired), machine.Deadline{Rev: 1, Silence: machine.Silence{Heard: aMinuteAgo}}, resultsIn(silentFor(time.Minute))},
		{"an outage of the gateway", newTask(expired), machine.Deadline{Rev: 1, AcceptingSince: aMinuteAgo}, resultsIn(silentFor(time.Minute))},
		{"a gateway that has not responded", newTask(expired), machine.Deadline{Rev: 1, Silence: machine.Silence{Unsure: true}}, resultsIn(dueAfter(2 * time.Second))},
		{"an absent worker keeps its grace window", newTask(expired, reported, holderAbsentFor(10*time.Second)), due, resultsIn(dueAfter(50 * time.Second))},
		{
			"and loses the task at its end", newTask(expired, reported, holderAbsentFor(grace)), due,
			resultsIn(retriesAfterBackoff, clockStopped, workerHasFailed, workersLost(1)).because("its worker did not reconnect in time"),
		},
	})
}
