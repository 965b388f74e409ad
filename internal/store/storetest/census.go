package storetest

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/store"
)

var censusTests = []test{
	{"PendingSegments", pendingSegments},
	{"CountRetries", countRetries},
	{"TaskQueues", taskQueues},
	{"FailingWork", failingWork},
	{"SilentTasks", silentTasks},
	{"RetryErrors", retryErrors},
	{"TasksByID", tasksByID},
}

func pendingSegments(t *testing.T, b *fixture) {
	b.index(segment("a", 1, 2), segment("a", 3, 5), segment("a", 6, 8), segment("b", 1, 4))
	b.commit(at("a", "a", 4, 1), at("c", "c", 5, 1))
	b.replay("c", 1, 1)
	var all []store.PendingSegment
	for after := (store.PendingSegment{}); ; after = all[len(all)-1] {
		page, err := b.s.PendingSegments(t.Context(), after, 1)
		if err != nil {
			t.Fatal(err)
		}
		if len(page) == 0 {
			break
		}
		all = append(all, page...)
	}
	want := []store.PendingSegment{
		{Address: "a", Last: 5, Data: []byte{0, 5, 0xff}, Committed: 4},
		{Address: "a", Last: 8, Data: []byte{0, 8, 0xff}, Committed: 4},
		{Address: "b", Last: 4, Data: []byte{0, 4, 0xff}, Committed: -1},
	}
	if diff := cmp.Diff(want, all); diff != "" {
		t.Error(diff)
	}
	if got, err := b.s.RangeAddresses(t.Context(), "c", 10); err != nil || !slices.Equal(got, []string{"c"}) {
		t.Errorf("the addresses with a range are %q, %v", got, err)
	}
}

func countRetries(t *testing.T, b *fixture) {
	b.commit(at("a", "a", 4, 1), at("z", "z", 4, 1))
	for _, address := range []string{"a", "unread", "tb::w::i", "z"} {
		if err := b.s.ChangeRetries(t.Context(), store.LogRef{}, address, []store.Retry{{Position: 3}, {Position: 4}, {Position: 5}}, nil); err != nil {
			t.Fatal(err)
		}
	}
	counts, err := b.s.CountRetries(t.Context(), "a", "unread")
	got := map[string]int64{}
	for _, c := range counts {
		got[c.Address] = c.Retries
		if c.OldestMS <= 0 || c.First != 3 {
			t.Errorf("%+v has no time, or the wrong first position", c)
		}
	}
	if diff := cmp.Diff(map[string]int64{"a": 2, "tb::w::i": 3}, got); diff != "" || err != nil {
		t.Errorf("%v %s", err, diff)
	}
}

func taskQueues(t *testing.T, b *fixture) {
	running := task(0, "running")
	running.State = store.TaskRunning
	backoff := task(1, "first")
	backoff.DueAt = sec(100)
	b.createTask(running, task(2, "second"), backoff, launch(3, "launch", "ag::w::worker::1"))
	got, err := b.s.TaskQueues(t.Context())
	slices.SortFunc(got, func(a, b store.TaskQueue) int { return strings.Compare(a.Target, b.Target) })
	queuedAt := func(i int) int64 { return task(i, "").ChangedAt.UnixMilli() }
	want := []store.TaskQueue{
		{Workspace: "w", Implementation: "worker", Mode: store.TaskPool, Tasks: 2, OldestMS: queuedAt(1), OldestReadyMS: queuedAt(2)},
		{Workspace: "w", Implementation: "worker", Target: "ag::w::worker::1", Mode: store.TaskStart, Tasks: 1, OldestMS: queuedAt(3), OldestReadyMS: queuedAt(3)},
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v %s", err, diff)
	}
}

func failingWork(t *testing.T, b *fixture) {
	failed := func(x store.Task) store.Task {
		x.State, x.StartedAt, x.EndedAt = store.TaskFailed, x.CreatedAt, x.CreatedAt
		return x
	}
	running := func(x store.Task) store.Task {
		x.State, x.StartedAt = store.TaskRunning, x.CreatedAt
		return x
	}
	b.createTask(failed(task(0, "old task")), failed(task(2, "task")), failed(launch(0, "old", "a")),
		failed(launch(1, "first crash", "b")), failed(launch(2, "second crash", "b")), launch(3, "next try", "b"),
		failed(launch(3, "replaced", "c")), running(launch(4, "works", "c")),
		failed(launch(4, "just replaced", "d")), running(launch(6, "unproven", "d")))
	since, pool := task(1, "").CreatedAt, store.Pool{Workspace: "w", Implementation: "worker"}
	launches, err := b.s.FailingLaunches(t.Context(), since, since.Add(4*time.Second))
	want := []store.FailingLaunch{{Pool: pool, Target: "d", TaskID: "just replaced"}, {Pool: pool, Target: "b", TaskID: "second crash"}}
	if err != nil || !slices.Equal(launches, want) {
		t.Errorf("the failing launches are %v, %v", launches, err)
	}
	counts, err := b.s.TaskCounts(t.Context(), since)
	if err != nil || !slices.Equal(counts, []store.CallCount{{Pool: pool, State: store.TaskFailed, Calls: 1}}) {
		t.Errorf("the counts are %v, %v", counts, err)
	}
	if got := b.listed(store.TaskFilter{NotLaunchesOfType: "review"}); !slices.Equal(got, []string{"task", "old task"}) {
		t.Errorf("without launches: %q", got)
	}

	own := func(i int, id, target string, state store.TaskState) store.Task {
		x := task(i, id)
		x.Mode, x.Target, x.AssignedTo, x.Profile, x.State, x.EndedAt = store.TaskTargeted, target, target, "docker", state, x.CreatedAt
		return x
	}
	recovered := own(14, "recovered", "f", store.TaskCompleted)
	recovered.StartedAt = recovered.CreatedAt
	b.createTask(own(10, "first own", "e", store.TaskFailed), own(11, "second own", "e", store.TaskFailed),
		own(12, "followed", "f", store.TaskFailed), recovered, failed(own(13, "handler's error", "g", store.TaskFailed)))
	launches, err = b.s.FailingLaunches(t.Context(), task(10, "").CreatedAt, recovered.StartedAt)
	if err != nil || !slices.Equal(launches, []store.FailingLaunch{{Pool: pool, Target: "e", TaskID: "second own"}}) {
		t.Errorf("of the tasks that were their own launch, %v fail, %v", launches, err)
	}
}

func silentTasks(t *testing.T, b *fixture) {
	running := func(x store.Task) store.Task {
		x.State, x.AssignedTo = store.TaskRunning, "worker"
		return x
	}
	timer := running(task(0, "timer"))
	timer.Type = store.TimerTaskType
	b.createTask(task(0, "queued"), timer, running(launch(0, "launch", "a")), running(queuedCall(0, "call", "ann")), running(task(9, "new")),
		running(task(0, "reports")), running(task(0, "has reported")), running(task(1, "never reported")), running(task(3, "third")))
	at := func(i int) time.Time { return task(i, "").ChangedAt }
	b.noError(b.s.BeatTasks(t.Context(), []store.TaskBeat{{ID: "reports", At: at(9)}, {ID: "has reported", At: at(2)}}))
	longest, total, err := b.s.SilentTasks(t.Context(), at(5), 2)
	want := []store.SilentTask{{ID: "never reported", Worker: "worker", SinceMS: at(1).UnixMilli()}, {ID: "has reported", Worker: "worker", SinceMS: at(2).UnixMilli()}}
	if err != nil || total != 3 || !slices.Equal(longest, want) {
		t.Errorf("%d tasks are silent, beginning with %v: %v", total, longest, err)
	}
}

func retryErrors(t *testing.T, b *fixture) {
	put := func(nacks int, lastError, want string) {
		t.Helper()
		b.noError(b.s.ChangeRetries(t.Context(), store.LogRef{}, "a", []store.Retry{{Position: 1, Nacks: nacks, LastError: lastError}, {Position: 2}}, nil))
		rows, err := b.s.Retries(t.Context(), "a")
		if err != nil || len(rows) != 2 || rows[0].LastError != want {
			t.Errorf("the retries are %+v, %v; want the error %q", rows, err, want)
		}
	}
	put(1, "first", "first")
	b.noError(b.s.ForgetRetryErrors(t.Context()))
	put(1, "first", "")
	put(2, "second", "second")
	counts, err := b.s.CountFailedRetries(t.Context())
	if err != nil || len(counts) != 1 || counts[0].Retries != 1 {
		t.Errorf("the counts are %+v, %v", counts, err)
	}
}

func tasksByID(t *testing.T, b *fixture) {
	b.createTask(task(3, "a"), task(2, "b"), task(1, "c"))
	for after, want := range map[string][]string{"": {"c", "b"}, "b": {"a"}} {
		got, err := b.s.Tasks(t.Context(), store.TaskFilter{ByID: true}, store.TaskPage{ID: after}, 2)
		if err != nil || !slices.Equal(ids(got), want) {
			t.Errorf("after %q: %q, %v", after, ids(got), err)
		}
	}
}
