package storetest

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var controlTests = []test{
	{"ConcurrentAdmissions", concurrentAdmissions},
	{"AdmissionsOfAllWorkspaces", admissionsOfAllWorkspaces},
	{"CallFailures", callFailures},
	{"HeldBackUntil", heldBackUntil},
}

// queuedWrite creates a call, and returns a write of its stored form.
func (b *fixture) queuedWrite(n int) *store.TaskWrite {
	b.t.Helper()
	w := &store.TaskWrite{Task: queuedCall(n, fmt.Sprint(n), "ann"), Create: true}
	if err := store.SaveAlone(b.t.Context(), b.s, w); err != nil {
		b.t.Fatal(err)
	}
	return &store.TaskWrite{Task: w.Task}
}

func concurrentAdmissions(t *testing.T, b *fixture) {
	const limit = 2
	if _, err := b.s.ChangeAgentControl(t.Context(), workerPool.Pool, "", func(c *store.AgentControl) { c.Running = limit }); err != nil {
		t.Fatal(err)
	}
	var assignments []func()
	for n := range 12 {
		w := b.queuedWrite(n)
		w.Task.State, w.Admission = store.TaskAssigned, &store.Admission{}
		assignments = append(assignments, func() {
			if err := store.SaveAlone(t.Context(), b.s, w); w.Done == errors.Is(err, store.ErrHeldBack) {
				t.Errorf("done is %v after %v", w.Done, err)
			}
		})
	}
	together(assignments...)
	if running, err := b.s.RunningCalls(t.Context(), workerPool.Pool); len(running) != limit {
		t.Errorf("%d calls run: %v", len(running), err)
	}
	_, err := b.s.ChangeAgentControl(t.Context(), workerPool.Pool, "", func(c *store.AgentControl) { c.Running -= limit })
	if left, _ := b.s.AgentControls(t.Context()); err != nil || len(left) > 0 {
		t.Errorf("a control without an effect remains: %v, %v", left, err)
	}
}

// Each workspace also has a limit of its own, which must count no other workspace's call.
func admissionsOfAllWorkspaces(t *testing.T, b *fixture) {
	const limit = 3
	setLimit := func(pool store.Pool, running int32) {
		_, err := b.s.ChangeAgentControl(t.Context(), pool, "", func(c *store.AgentControl) { c.Running = running })
		b.noError(err)
	}
	setLimit(workerPool.Pool.Everywhere(), limit)
	var assignments []func()
	for n := range 12 {
		created := &store.TaskWrite{Task: queuedCall(n, fmt.Sprint(n), "ann"), Create: true}
		created.Task.Workspace = fmt.Sprint("w", n%6)
		b.noError(store.SaveAlone(t.Context(), b.s, created))
		setLimit(created.Task.Pool(), 1)
		w := &store.TaskWrite{Task: created.Task, Admission: &store.Admission{}}
		w.Task.State = store.TaskAssigned
		assignments = append(assignments, func() {
			if err := store.SaveAlone(t.Context(), b.s, w); w.Done == errors.Is(err, store.ErrHeldBack) {
				t.Errorf("done is %v after %v", w.Done, err)
			}
		})
	}
	together(assignments...)
	running, err := b.s.RunningCalls(t.Context(), workerPool.Pool.Everywhere())
	workspaces := map[string]bool{}
	for _, call := range running {
		workspaces[call.Workspace] = true
	}
	if len(running) != limit || len(workspaces) != limit {
		t.Errorf("the running calls are %v: %v", running, err)
	}
}

func heldBackUntil(t *testing.T, b *fixture) {
	call := queuedCall(1, "call", "ann")
	call.Mode, call.Target = store.TaskTargeted, "ag::w::worker::1"
	pause := func(paused bool) {
		_, err := b.s.ChangeAgentControl(t.Context(), call.Pool(), call.Target, func(c *store.AgentControl) { c.Paused = paused })
		b.noError(err)
	}
	until := func(x store.Task) time.Time {
		at, err := b.s.HeldBackUntil(t.Context(), &x)
		b.noError(err)
		return at
	}
	pause(true)
	pause(false)
	resumed, neighbour := until(call), call
	neighbour.Target = "ag::w::worker::2"
	if resumed.IsZero() || !until(neighbour).IsZero() {
		t.Errorf("the call was held back until %v, and that of another agent until %v", resumed, until(neighbour))
	}
	for _, passed := range []time.Duration{time.Hour, time.Hour + time.Second} {
		_, err := b.s.ExpireTasks(t.Context(), resumed.Add(passed), store.Retention{Tasks: time.Hour, Conversations: time.Minute})
		b.noError(err)
		if forgotten := until(call).IsZero(); forgotten != (passed > time.Hour) {
			t.Errorf("after %v, forgotten is %v", passed, forgotten)
		}
	}
}

func callFailures(t *testing.T, b *fixture) {
	w := b.queuedWrite(1)
	stale := &store.TaskWrite{Task: w.Task, Failure: &store.CallFailure{Attempt: 3, Cause: "stale"}}
	before, _ := b.s.UsageOf(t.Context(), "w")
	want := []store.CallFailure{{Attempt: 2, AtMS: 2, Cause: "second"}, {Attempt: 1, AtMS: 1, Cause: "first", Traceback: "line 7"}}
	for i := range want {
		w.Failure = &want[i]
		if err := errors.Join(store.SaveAlone(t.Context(), b.s, w), store.SaveAlone(t.Context(), b.s, stale)); err != nil {
			t.Fatal(err)
		}
	}
	if got, err := b.s.CallFailures(t.Context(), "1", 10); !slices.Equal(got, want) {
		t.Errorf("the failures are %v: %v", got, err)
	}
	if got, err := b.s.LastCauses(t.Context(), []string{"1", "none"}); len(got) != 1 || got["1"] != "second" {
		t.Errorf("the causes are %v: %v", got, err)
	}
	if after, err := b.s.UsageOf(t.Context(), "w"); after.Total()-before.Total() != want[0].Size()+want[1].Size() {
		t.Errorf("the usage went from %v to %v: %v", before, after, err)
	}
}
