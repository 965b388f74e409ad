package machine_test

import (
	"errors"
	"math"
	"reflect"
	"slices"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	longestRetryDelayMS = 7 * 24 * 3_600_000
	fixedBackoff        = int32(aetherv1.BackoffStrategy_BACKOFF_STRATEGY_FIXED)
	scheduledBackoff    = int32(aetherv1.BackoffStrategy_BACKOFF_STRATEGY_EXPLICIT_SCHEDULE)
)

func TestARetryPolicyIsKeptUpToItsLimits(t *testing.T) {
	t.Parallel()
	schedule, codes := append(make([]int64, 99), longestRetryDelayMS), make([]int32, 64)
	for _, c := range []struct {
		sent     *aetherv1.RetryPolicy
		want     *store.RetryPolicy
		attempts int32
	}{
		{nil, nil, 1},
		{&aetherv1.RetryPolicy{}, &store.RetryPolicy{}, 1},
		{
			&aetherv1.RetryPolicy{
				MaxAttempts: 100, Backoff: aetherv1.BackoffStrategy(scheduledBackoff), InitialDelayMs: longestRetryDelayMS, MaxDelayMs: longestRetryDelayMS,
				JitterFactor: 1, ScheduleMs: schedule, RetryableStatusCodes: codes, HonorRetryAfter: true,
			},
			&store.RetryPolicy{Backoff: scheduledBackoff, InitialMS: longestRetryDelayMS, MaxMS: longestRetryDelayMS, Jitter: 1, ScheduleMS: schedule, Codes: codes, Honor: true},
			100,
		},
	} {
		if got, attempts, err := machine.PolicyOf(c.sent); err != nil || attempts != c.attempts || !reflect.DeepEqual(got, c.want) {
			t.Errorf("%v becomes %+v with %d attempts: %v", c.sent, got, attempts, err)
		}
	}
}

func TestARetryPolicyBeyondItsLimitsIsRefused(t *testing.T) {
	t.Parallel()
	for _, sent := range []*aetherv1.RetryPolicy{
		{MaxAttempts: -1},
		{MaxAttempts: 101},
		{Backoff: 99},
		{InitialDelayMs: -1},
		{InitialDelayMs: longestRetryDelayMS + 1},
		{MaxDelayMs: -1},
		{MaxDelayMs: longestRetryDelayMS + 1},
		{JitterFactor: -0.1},
		{JitterFactor: 1.1},
		{JitterFactor: math.NaN()},
		{ScheduleMs: make([]int64, 101)},
		{ScheduleMs: []int64{-1}},
		{ScheduleMs: []int64{longestRetryDelayMS + 1}},
		{RetryableStatusCodes: make([]int32, 65)},
		{Backoff: aetherv1.BackoffStrategy(scheduledBackoff)},
	} {
		if _, _, err := machine.PolicyOf(sent); wireCodeOf(err) != wireerr.InvalidArgument {
			t.Errorf("%v: %v", sent, err)
		}
	}
}

func TestBackoffAfterAFailedAttempt(t *testing.T) {
	t.Parallel()
	schedule := &store.RetryPolicy{Backoff: scheduledBackoff, ScheduleMS: []int64{5, 120_000}}
	for _, c := range []struct {
		name    string
		policy  *store.RetryPolicy
		attempt int32
		draw    float64
		want    time.Duration
	}{
		{"no policy", nil, 1, 0, time.Second},
		{"doubles", nil, 3, 0, 4 * time.Second},
		{"bounded", nil, 1000, 0, time.Minute},
		{"before the first attempt", nil, 0, 0, time.Second},
		{"fixed", &store.RetryPolicy{Backoff: fixedBackoff, InitialMS: 500}, 9, 0, 500 * time.Millisecond},
		{"longest", &store.RetryPolicy{InitialMS: 500, MaxMS: 700}, 2, 0, 700 * time.Millisecond},
		{"jitter", &store.RetryPolicy{Backoff: fixedBackoff, Jitter: 0.5}, 1, 0.5, 750 * time.Millisecond},
		{"schedule", schedule, 1, 0, 5 * time.Millisecond},
		{"beyond the schedule", schedule, 9, 0, 2 * time.Minute},
		{"empty schedule", &store.RetryPolicy{Backoff: scheduledBackoff}, 9, 0, time.Second},
		{"initial delay above the default maximum", &store.RetryPolicy{Backoff: fixedBackoff, InitialMS: 120_000}, 1, 0, 2 * time.Minute},
	} {
		if got := machine.RetryDelay(c.policy, c.attempt, c.draw); got != c.want {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}

func TestAFailedAttemptIsRetriedByItsPolicy(t *testing.T) {
	t.Parallel()
	policy := withSpec(store.Spec{Retry: &store.RetryPolicy{Backoff: scheduledBackoff, ScheduleMS: []int64{10, 0}}})
	for _, c := range []struct {
		name          string
		call          *store.Task
		want          taskOption
		outOfAttempts bool
	}{
		{"after a delay", newCall(runningOnWorker, policy), allOptions(beginsNextAttempt, dueAfter(10*time.Millisecond)), false},
		{"at once", newCall(runningOnWorker, policy, atAttempt(2)), beginsNextAttempt, false},
		{"not after the last attempt", newCall(runningOnWorker, policy, atAttempt(3)), endsIn(store.TaskFailed), true},
	} {
		t.Run(c.name, func(t *testing.T) {
			change := fixtureAtStepTime(t).step(c.call, operationBy(theWorker, doFail))
			resultsIn(c.want).check(t, change)
			if change.OutOfAttempts != c.outOfAttempts || change.RestartsCall() == change.Task.State.Over() {
				t.Errorf("out of attempts: %t; restarts: %t", change.OutOfAttempts, change.RestartsCall())
			}
		})
	}
	if newFixture(t).step(newTask(runningOnWorker), operationBy(theWorker, doFail)).RestartsCall() {
		t.Error("a task restarts as a call")
	}
}

func TestTheNextAttemptOfACallWaitsAtItsQuestionAgain(t *testing.T) {
	t.Parallel()
	const forInput, forAuthority = int32(aetherv1.WaitReason_WAIT_REASON_INPUT), int32(aetherv1.WaitReason_WAIT_REASON_AUTHORITY)
	after := func(d time.Duration) int64 { return stepTime.Add(d).UnixMilli() }
	stored := func(wait store.Wait) string { return wait.Encode() }
	timed := store.Wait{Reason: forInput, Timeout: 5000, TimeoutMS: 1, Token: "old"}
	for _, c := range []struct {
		name              string
		state             store.TaskState
		ofEvent, ofBefore string
		want              store.Wait
	}{
		{"its time begins again", store.TaskWaitingInput, stored(timed), "", store.Wait{Reason: forInput, Timeout: 5000, TimeoutMS: after(5 * time.Second)}},
		{"an event without the wait", store.TaskWaitingInput, "", stored(timed), store.Wait{Reason: forInput, Timeout: 5000, TimeoutMS: after(5 * time.Second)}},
		{
			"an unseen question's time has not begun", store.TaskWaitingInput, stored(store.Wait{Timeout: 5000, Unseen: true}), "",
			store.Wait{Timeout: 5000, Unseen: true, TimeoutMS: after(7 * 24 * time.Hour)},
		},
		{"a question without a wait", store.TaskWaitingInput, "", "", store.Wait{Reason: forInput}},
		{"a request for authority without one", store.TaskWaitingAuthority, "", "", store.Wait{Reason: forAuthority}},
	} {
		t.Run(c.name, func(t *testing.T) {
			call := newCall(runningOnWorker)
			call.Wait, call.ContextID, call.Gate = store.DecodeWait(c.ofBefore), "chat", store.GateAdmitted
			change := fixtureAtStepTime(t).step(call, operationBy(theWorker, doFail))
			change.AskAgain(&store.TaskEvent{Name: string(c.state), Data: []byte("Which size?"), Detail: store.EventDetail{Wait: c.ofEvent}})
			if c.want.Token = machine.TokenOf(change.Task.Wait); c.want.Token == "" || c.want.Token == timed.Token {
				t.Errorf("the question has the token %q", c.want.Token)
			}
			resultsIn(beginsNextAttempt, inState(c.state), atTurn(2), havingWait(c.want), func(task *store.Task) {
				task.ResumeTo, task.StartedAt, task.Gate, task.StatusWait = store.TaskQueued, stepTime, store.GateReleased, task.Wait.Encode()
				if c.want.TimeoutMS != 0 {
					task.DueAt = time.UnixMilli(c.want.TimeoutMS)
				}
			}).because("Which size?").check(t, change)
		})
	}
}

func TestACallThatCannotRestartFailsInItsAttempt(t *testing.T) {
	t.Parallel()
	fail := operationBy(theWorker, doFail, givingReason("why"), identifiedAs("id"))
	change := fixtureAtStepTime(t).step(newCall(runningOnWorker), fail)
	if err := change.FailRestart(errors.New("too much output")); err != nil {
		t.Fatal(err)
	}
	resultsIn(endsIn(store.TaskFailed), hasRecorded(fail)).because("why; the call cannot be retried: too much output").check(t, change)
}

func TestAPoolsTaskListsEachFailedWorkerOnce(t *testing.T) {
	t.Parallel()
	f, task := newFixture(t), newTask(allowedAttempts(100))
	failOn := func(specifiers string) {
		for _, specifier := range specifiers {
			worker := actorOf("ag::w::shop::" + string(specifier))
			task = f.after(task, operationBy(worker, doClaim), operationBy(worker, doFail))
		}
	}
	expect := func(specifiers string) {
		t.Helper()
		var want []string
		for _, specifier := range specifiers {
			want = append(want, "ag::w::shop::"+string(specifier))
		}
		if got := machine.FailedWorkers(task); !slices.Equal(got, want) {
			t.Errorf("the failed workers are %q, want %q", got, want)
		}
	}
	task.SilentWorkers = "ag::w::shop::a" // it has had a report timeout
	failOn("bcab")
	expect("cab")
	task = f.after(task, operationBy(theCaller, doFail))
	expect("cab")
	failOn("defghi")
	expect("abdefghi")
}

func TestOnlyAPoolsTaskAvoidsTheWorkerOfItsFailedAttempt(t *testing.T) {
	t.Parallel()
	fail := operationBy(theWorker, doFail)
	checkSteps(t, []stepCase{
		{"a pool's task", newTask(runningOnWorker), fail, resultsIn(retriesAfterBackoff, workerHasFailed)},
		{"a targeted task", newTask(targetingWorker, runningOnWorker), fail, resultsIn(retriesAfterBackoff)},
		{"a call", newCall(runningOnWorker), fail, resultsIn(retriesAfterBackoff)},
	})
}
