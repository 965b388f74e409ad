package storetest

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/google/go-cmp/cmp"
)

var callQueueTests = []test{
	{"NextCalls", nextCalls},
	{"NextCallsOfManyCallers", nextCallsOfManyCallers},
	{"NextTasksOfCustomers", nextTasksOfCustomers},
	{"SmallPayloads", smallPayloads},
	{"IdleCalls", idleCalls},
	{"TasksOfCustomers", tasksOfCustomers},
	{"CallsOfTriggers", callsOfTriggers},
	{"CallsThatNoScheduleHasMade", callsThatNoScheduleHasMade},
	{"KnownWorker", knownWorker},
}

var workerPool = store.CallQueue{Pool: store.Pool{Workspace: "w", Implementation: "worker"}}

// queuedCall returns a call to workerPool, which is the root of its tree.
func queuedCall(n int, id, caller string) store.Task {
	c := task(n, id)
	c.Owner, c.RootCaller, c.TreeID = caller, caller, fmt.Sprintf("%03d", n)
	return c
}

func (b *fixture) wantHeads(s store.CallSelection, more bool, want ...[]string) {
	b.t.Helper()
	heads, err := b.s.NextCalls(b.t.Context(), s)
	var got [][]string
	for _, own := range heads.Callers {
		got = append(got, ids(own))
	}
	if diff := cmp.Diff(want, got); diff != "" || heads.More != more || err != nil {
		b.t.Errorf("%+v: more is %v, %v\n%s", s, heads.More, err, diff)
	}
}

func nextCalls(_ *testing.T, b *fixture) {
	b.wantHeads(store.CallSelection{CallQueue: workerPool}, false)
	urgent, child, begun := queuedCall(3, "urgent", "a"), queuedCall(4, "child", "a"), queuedCall(5, "begun", "b")
	later, targeted, elsewhere := queuedCall(6, "later", "c"), queuedCall(7, "targeted", "d"), queuedCall(8, "elsewhere", "e")
	urgent.Priority, child.TreeID, begun.Replay.Required, later.DueAt, elsewhere.Workspace = 40, "000", true, sec(1), "x"
	targeted.Mode, targeted.Target = store.TaskTargeted, "ag::w::worker::1"
	b.createTask(task(0, "no call"), queuedCall(1, "root", "a"), queuedCall(9, "new", "b"), urgent, child, begun, later, targeted, elsewhere)

	all := store.CallSelection{CallQueue: workerPool, Wanted: 10}
	b.wantHeads(all, false, []string{"urgent", "child", "root"}, []string{"begun", "new"})
	b.wantHeads(store.CallSelection{CallQueue: workerPool, After: "a", Wanted: 2}, true, []string{"begun", "new"}, []string{"urgent", "child"})
	b.wantHeads(store.CallSelection{CallQueue: workerPool, After: "z", Plain: true, Skip: []string{"urgent"}}, true, []string{"child"}, []string{"new"})
	b.wantHeads(store.CallSelection{CallQueue: targeted.Queue(), Wanted: 1}, false, []string{"targeted"})
	b.wantHeads(store.CallSelection{CallQueue: targeted.Queue(), Wanted: 1, Workspaces: []string{"x", "w"}}, false, []string{"targeted"})
	b.wantHeads(store.CallSelection{CallQueue: targeted.Queue(), Wanted: 1, Workspaces: []string{"x"}}, false)

	first := queuedCall(10, "first", "z")
	first.Precedence = 10
	b.createTask(first)
	b.wantHeads(all, true, []string{"first"})
}

func nextCallsOfManyCallers(_ *testing.T, b *fixture) {
	const callers = store.MaxCallers + 4
	var want [][]string
	for i := range callers {
		b.createTask(queuedCall(i, fmt.Sprint(i), fmt.Sprintf("%02d", i)))
		want = append(want, []string{fmt.Sprint((i + 11) % callers)})
	}
	b.wantHeads(store.CallSelection{CallQueue: workerPool, After: "10", Wanted: store.MaxCallsWanted}, true, want[:store.MaxCallers]...)
}

func nextTasksOfCustomers(_ *testing.T, b *fixture) {
	of := func(n int, id, customer string) store.Task {
		x := task(n, id)
		x.Customer = customer
		return x
	}
	urgent, later, own := of(4, "urgent", "a"), of(5, "later", "c"), of(6, "own", "d")
	urgent.Priority, later.DueAt, own.Mode = 40, sec(1), store.TaskSelf
	b.createTask(of(0, "old", ""), of(1, "first", "a"), of(2, "second", "a"), of(3, "other", "b"), urgent, later, own, queuedCall(7, "call", "a"))
	b.wantHeads(store.CallSelection{CallQueue: workerPool, Tasks: true, Wanted: 10}, false, []string{"urgent", "first", "second"}, []string{"other"}, []string{"old"})
	b.wantHeads(store.CallSelection{CallQueue: workerPool, Tasks: true, After: "a"}, true, []string{"other"}, []string{"old"}, []string{"urgent"})
}

func smallPayloads(t *testing.T, b *fixture) {
	for id, payload := range map[string]string{"empty": "", "small": "\x00ab", "large": "\x00abc", "other": "x"} {
		x := task(0, id)
		x.Payload = []byte(payload)
		b.createTask(x)
	}
	got, err := b.s.SmallPayloads(t.Context(), []string{"empty", "small", "large", "missing"}, 3)
	if diff := cmp.Diff(map[string][]byte{"empty": {}, "small": []byte("\x00ab")}, got); diff != "" || err != nil {
		t.Error(diff, err)
	}
}

func idleCalls(t *testing.T, b *fixture) {
	running, asking, ended := queuedCall(1, "running", "a"), queuedCall(2, "asking", "a"), queuedCall(3, "ended", "a")
	running.State, asking.State, ended.State, ended.EndedAt = store.TaskRunning, store.TaskWaitingInput, store.TaskFailed, sec(1)
	b.createTask(queuedCall(0, "queued", "a"), running, asking, ended, queuedCall(4, "other", "b"))
	for most, want := range map[int]int{1: 1, 10: 2} {
		if n, err := b.s.IdleCalls(t.Context(), "w", "a", most); n != want || err != nil {
			t.Errorf("%d calls of at most %d, %v", n, most, err)
		}
	}
}

func callsOfTriggers(t *testing.T, b *fixture) {
	root, child := queuedCall(0, "root", "a"), queuedCall(1, "child", "a")
	root.Spec, root.TreeID, child.TreeID = store.Spec{Trigger: &store.Trigger{}}, root.ID, root.ID
	b.createTask(root, child, queuedCall(2, "other", "a"))
	f := store.TaskFilter{Workspaces: []string{"w"}, States: []store.TaskState{store.TaskQueued, store.TaskRunning}, OfTriggers: true}
	if n, err := b.s.CountTasks(t.Context(), f, 10); n != 2 || err != nil {
		t.Errorf("%d calls, %v", n, err)
	}
}

func callsThatNoScheduleHasMade(t *testing.T, b *fixture) {
	fired, similar := queuedCall(0, "fired", "a"), queuedCall(1, "similar", "a")
	fired.IdempotencyKey, similar.IdempotencyKey = "schedule:01a22a5c-9c41-7b07-8f3e-52d6c1e07a94:7", "schedule:daily:7"
	b.createTask(fired, similar, queuedCall(2, "other", "a"))
	if n, err := b.s.CountTasks(t.Context(), store.TaskFilter{Workspaces: []string{"w"}, NotScheduled: true}, 10); n != 2 || err != nil {
		t.Errorf("%d calls, %v", n, err)
	}
}

func knownWorker(t *testing.T, b *fixture) {
	done := task(0, "done")
	done.AssignedTo = "tu::w::worker::1"
	b.createTask(done)
	if err := b.s.BeginSession(t.Context(), store.Session{Identity: "ag::w::echo::1", Address: "ag::w::echo::1", Workspace: "w", Epoch: 1}); err != nil {
		t.Fatal(err)
	}
	for identity, want := range map[string]bool{
		"ag::w::echo::1": true, "ag::w::echo::": true, "tu::w::worker::1": true, "tu::w::worker::": true, "ag::w::echo::2": false, "ag::w::ech::": false,
	} {
		if known, err := b.s.KnownWorker(t.Context(), []string{"ta::w::other::", identity}); known != want || err != nil {
			t.Errorf("%s is known: %v, %v", identity, known, err)
		}
	}
}

func tasksOfCustomers(t *testing.T, b *fixture) {
	for id, change := range map[string]func(*store.Task){
		"queued":    func(*store.Task) {},
		"second":    func(*store.Task) {},
		"running":   func(x *store.Task) { x.State = store.TaskRunning },
		"own":       func(x *store.Task) { x.State, x.Mode = store.TaskRunning, store.TaskSelf },
		"asking":    func(x *store.Task) { x.State = store.TaskWaitingInput },
		"ended":     func(x *store.Task) { x.State, x.EndedAt = store.TaskFailed, sec(1) },
		"elsewhere": func(x *store.Task) { x.Workspace = "v" },
		"other":     func(x *store.Task) { x.Customer = "b" },
	} {
		x := task(0, id)
		x.Customer = "a"
		change(&x)
		b.createTask(x)
	}
	b.createTask(queuedCall(0, "call", "a"))
	for most, want := range map[int]int{1: 1, 10: 4} {
		if n, err := b.s.IdleTasks(t.Context(), "w", "a", most); n != want || err != nil {
			t.Errorf("%d tasks of at most %d, %v", n, most, err)
		}
	}
	for skip, want := range map[string]map[string]int64{"none": {"a": 2, "b": 1}, "a": {"b": 1}} {
		got, err := b.s.CountQueuedByCustomer(t.Context(), workerPool, []string{skip}, 10)
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Error(diff, err)
		}
	}
	running, err := b.s.RunningCalls(t.Context(), workerPool.Pool)
	if diff := cmp.Diff([]store.RunningCall{{ID: "running", RootID: "running", RootCaller: "a", Workspace: "w", IsTask: true}}, running); diff != "" || err != nil {
		t.Error(diff, err)
	}
}
