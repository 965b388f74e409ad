package storetest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/store"
)

func queuedTasks(t *testing.T, b *fixture) {
	low, old, young, later, over, other := task(0, "low"), task(1, "old"), task(2, "young"), task(3, "later"), task(4, "over"), task(5, "other")
	old.Priority, young.Priority, later.DueAt, over.State, other.Implementation = 40, 40, sec(1), store.TaskAssigned, "x"
	b.createTask(low, old, young, later, over, other)
	all, err := b.s.QueuedTasks(context.Background(), store.TaskFilter{Workspaces: []string{"w"}, Implementation: "worker"}, 10)
	if diff := cmp.Diff([]string{"old", "young", "low"}, ids(all)); diff != "" || err != nil {
		t.Error(diff, err)
	}
	pools, err := b.s.QueuedPools(context.Background(), store.Pool{}, 10)
	if diff := cmp.Diff([]store.Pool{{Workspace: "w", Implementation: "worker"}, {Workspace: "w", Implementation: "x"}}, pools); diff != "" || err != nil {
		t.Error(diff, err)
	}
	pools, err = b.s.QueuedPools(context.Background(), pools[0], 10)
	if len(pools) != 1 || pools[0].Implementation != "x" || err != nil {
		t.Error(pools, err)
	}
	for i, target := range []string{"c", "a", "a", "d"} {
		x := task(10+i, fmt.Sprint("targeted", i))
		x.Mode, x.Target = store.TaskTargeted, target
		b.createTask(x)
	}
	b.change("targeted3", func(x *store.Task) { x.State, x.HolderGateway, x.Turn = store.TaskRunning, "g", 3 })
	targets, err := b.s.QueuedTargets(context.Background(), "", 10)
	if diff := cmp.Diff([]string{"a", "c"}, targets); diff != "" || err != nil {
		t.Error(diff, err)
	}
	if targets, err = b.s.QueuedTargets(context.Background(), "a", 10); !slices.Equal(targets, []string{"c"}) || err != nil {
		t.Error(targets, err)
	}
	b.change("targeted0", func(x *store.Task) { x.AssignedTo, x.State = "z", store.TaskAssigned })
	assigned, err := b.s.AssignedTasks(context.Background(), []string{"z", "a", "none"}, 10)
	if diff := cmp.Diff([]string{"targeted0"}, ids(assigned)); diff != "" || err != nil {
		t.Error(diff, err)
	}
	if targets, err = b.s.TargetsWithQueue(context.Background(), []string{"z", "a", "c", "none"}); !slices.Equal(targets, []string{"a"}) || err != nil {
		t.Error(targets, err)
	}
	if assignments, err := b.s.TaskAssignments(context.Background(), "g"); !slices.Equal(assignments, []store.TaskAssignment{{ID: "targeted3", Rev: 2, RunningTurn: 3}}) || err != nil {
		t.Error(assignments, err)
	}
	all, err = b.s.TasksQueuedBefore(context.Background(), young.ChangedAt, 10)
	if diff := cmp.Diff([]string{"low", "old"}, ids(all)); diff != "" || err != nil {
		t.Error(diff, err)
	}
	elsewhere := task(20, "elsewhere")
	elsewhere.Workspace, elsewhere.Implementation = "x", "a"
	b.createTask(elsewhere)
	pools, err = b.s.QueuedPools(context.Background(), store.Pool{Workspace: "w", Implementation: "worker"}, 10)
	if diff := cmp.Diff([]store.Pool{{Workspace: "w", Implementation: "x"}, {Workspace: "x", Implementation: "a"}}, pools); diff != "" || err != nil {
		t.Error(diff, err)
	}
	if held, err := b.s.TaskGateways(context.Background()); !slices.Equal(held, []string{"g"}) || err != nil {
		t.Error(held, err)
	}
}

func launchers(t *testing.T, b *fixture) {
	for i, x := range []struct {
		launchType, creator, profile string
		state                        store.TaskState
	}{
		{"replica", "launcher", "a profile", store.TaskAssigned},
		{"replica", "", "host", store.TaskRunning},
		{"replica", "", "host", store.TaskAssigned},
		{"replica", "", "a former host", store.TaskQueued},
		{"replica", "a former launcher", "", store.TaskCompleted},
		{"another type", "a sender", "", store.TaskRunning},
	} {
		made := launch(i, fmt.Sprint(i), fmt.Sprint("ag::w::worker::", i))
		made.Type, made.Creator, made.Profile, made.State = x.launchType, x.creator, x.profile, x.state
		if x.state.Over() {
			made.EndedAt = made.CreatedAt
		}
		b.createTask(made)
	}
	got, err := b.s.Launchers(t.Context(), "replica")
	slices.Sort(got)
	if !slices.Equal(got, []string{"host", "launcher"}) || err != nil {
		t.Errorf("the launchers are %q, %v", got, err)
	}
}

func openTasks(t *testing.T, b *fixture) {
	ctx := context.Background()
	want := func(want int) {
		t.Helper()
		if n, err := b.s.OpenTasks(ctx, "w"); n != want || err != nil {
			t.Errorf("%d open tasks, %v; want %d", n, err, want)
		}
	}
	want(0)
	ended, other := task(2, "ended"), task(3, "other")
	ended.EndedAt, other.Workspace = sec(1), "v"
	b.createTask(task(0, "a"), task(1, "b"), ended, other)
	want(2)
	b.change("a", func(x *store.Task) {
		x.State, x.HolderInstance, x.Operations = store.TaskRunning, "instance", "op1 op2"
	})
	if x := b.task("a"); x.HolderInstance != "instance" || x.Operations != "op1 op2" {
		t.Errorf("%+v", x)
	}
	want(2)
	b.change("a", func(x *store.Task) { x.EndedAt = sec(2) })
	want(1)
	b.change("ended", func(x *store.Task) { x.EndedAt = time.Time{} })
	want(2)
	if _, err := b.s.ExpireTasks(ctx, sec(3), store.Retention{}); err != nil {
		t.Fatal(err)
	}
	want(2)
}

func dueTasks(t *testing.T, b *fixture) {
	a, c, d := task(0, "a"), task(0, "c"), task(0, "d")
	a.DueAt, c.DueAt = sec(20), sec(10)
	b.createTask(a, c, d)
	for _, x := range []struct {
		now   time.Time
		limit int
		want  []string
	}{{sec(9), 9, nil}, {sec(10), 9, []string{"c"}}, {sec(30), 9, []string{"c", "a"}}, {sec(30), 1, []string{"c"}}} {
		all, err := b.s.DueTasks(context.Background(), x.now, x.limit)
		if diff := cmp.Diff(x.want, ids(all)); diff != "" || err != nil {
			t.Error(diff, err)
		}
	}
}

func markNotified(t *testing.T, b *fixture) {
	ctx := context.Background()
	notified := task(0, "notified")
	notified.NotifiedRev = 1
	b.createTask(notified, task(1, "pending"))
	before := task(100, "").CreatedAt
	want := func(want ...string) {
		t.Helper()
		all, err := b.s.UnnotifiedTasks(ctx, before, 10)
		if diff := cmp.Diff(want, ids(all), emptyTasks); diff != "" || err != nil {
			t.Error(diff, err)
		}
	}
	want("pending")
	b.change("notified", func(x *store.Task) { x.State = store.TaskRunning })
	want("notified", "pending")
	for _, rev := range []int64{2, 1} { // an older revision changes nothing
		if err := b.s.MarkNotified(ctx, map[string]int64{"notified": rev}); err != nil {
			t.Error(err)
		}
	}
	want("pending")
	if x := b.task("notified"); x.NotifiedRev != 2 || x.Rev != 2 {
		t.Errorf("%+v", x)
	}
}

func taskWaiters(t *testing.T, b *fixture) {
	ctx := context.Background()
	for id, on := range map[string][]string{"w1": {"a", "b", "a"}, "w2": {"a"}, "w3": {"c"}} {
		if err := b.s.WaitTask(ctx, id, on); err != nil {
			t.Fatal(err)
		}
	}
	want := func(on, after string, want ...string) {
		t.Helper()
		got, err := b.s.TaskWaiters(ctx, on, after, 10)
		if diff := cmp.Diff(want, got, emptyTasks); diff != "" || err != nil {
			t.Error(diff, err)
		}
	}
	want("a", "", "w1", "w2")
	want("a", "w1", "w2")
	want("b", "", "w1")
	want("none", "")
	if err := b.s.WaitTask(ctx, "w1", []string{"c"}); err != nil {
		t.Fatal(err)
	}
	want("a", "", "w2")
	want("c", "", "w1", "w3")
}

func successors(t *testing.T, b *fixture) {
	ctx := context.Background()
	over := task(0, "over")
	over.EndedAt = sec(1)
	b.createTask(over, task(0, "moved"), task(0, "named"), task(0, "other"))
	for _, err := range []error{
		b.s.SetSuccessor(ctx, "over", []string{"maria"}, "hal"),
		b.s.SetSuccessor(ctx, "moved", []string{"maria", "bob"}, "hal"),
		b.s.SetSuccessor(ctx, "moved", []string{"maria"}, "gus"),
		b.s.WaitTask(ctx, "named", []string{"us::gus"}),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if diff := cmp.Diff([]string{"named", "moved"}, b.listed(store.TaskFilter{Awaits: "us::gus", OrSuccessor: "gus"})); diff != "" {
		t.Error(diff)
	}
	if _, err := b.s.ExpireTasks(ctx, sec(3), store.Retention{}); err != nil {
		t.Fatal(err)
	}
	for id, want := range map[string]map[string]string{"over": {}, "moved": {"maria": "gus", "bob": "hal"}} {
		got, err := b.s.Successors(ctx, id)
		if diff := cmp.Diff(want, got); diff != "" || err != nil {
			t.Error(id, diff, err)
		}
	}
}

func beatTasks(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"), task(0, "c"))
	for _, beats := range [][]store.TaskBeat{
		{{ID: "a", At: sec(5)}, {ID: "none", At: sec(5)}, {ID: "a", At: sec(3)}}, {{ID: "a", At: sec(4)}},
	} {
		if err := b.s.BeatTasks(context.Background(), beats); err != nil {
			t.Fatal(err)
		}
	}
	if a, c := b.task("a"), b.task("c"); !a.HeartbeatAt.Equal(sec(5)) || !c.HeartbeatAt.IsZero() || a.Rev != 1 {
		t.Errorf("%+v, %+v", a, c)
	}
	beatReports(t, b)
	// UpdateTask does not overwrite a heartbeat.
	b.change("a", func(x *store.Task) { x.HeartbeatAt = sec(1) })
	if a := b.task("a"); !a.HeartbeatAt.Equal(sec(5)) {
		t.Errorf("%+v", a)
	}
}

// beatReports checks that the last report is kept, charged, and deleted with its task.
func beatReports(t *testing.T, b *fixture) {
	used := func() int64 {
		usage, err := b.s.UsageOf(t.Context(), b.task("a").Workspace)
		if err != nil {
			t.Fatal(err)
		}
		return usage[store.UsageTasks]
	}
	without := used()
	b.createTask(task(0, "reports"))
	silent := used()
	for _, c := range []struct {
		at           int64
		report, want string
	}{
		{5, "first\x00report", "first\x00report"}, {6, "", "first\x00report"}, {4, "older", "first\x00report"}, {6, "last", "last"}, {6, "last", "last"},
	} {
		beats := []store.TaskBeat{{ID: "reports", At: sec(c.at), Report: []byte(c.report)}, {ID: "a", At: sec(5)}}
		if err := b.s.BeatTasks(t.Context(), beats); err != nil {
			t.Fatal(err)
		}
		b.change("reports", func(x *store.Task) { x.LastReport = nil })
		if got, charged := b.task("reports").LastReport, used()-silent; string(got) != c.want || charged != int64(len(c.want)) {
			t.Errorf("after %+v: %q, with %d bytes charged", c, got, charged)
		}
	}
	b.change("reports", func(x *store.Task) { x.State, x.EndedAt = store.TaskCompleted, sec(7) })
	if _, err := b.s.ExpireTasks(t.Context(), sec(100), store.Retention{}); err != nil || used() != without {
		t.Errorf("%d bytes remain charged, %v", used()-without, err)
	}
}

func expireTasks(t *testing.T, b *fixture) {
	ctx := context.Background()
	over, fresh := task(0, "over"), task(0, "fresh")
	over.EndedAt, fresh.EndedAt = sec(1), sec(3)
	b.createTask(over, fresh, task(0, "active"))
	for _, id := range []string{"over", "active"} {
		if err := b.s.WaitTask(ctx, id, []string{"x"}); err != nil {
			t.Fatal(err)
		}
	}
	if n, err := b.s.ExpireTasks(ctx, sec(3), store.Retention{}); n != 1 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
	if diff := cmp.Diff([]string{"fresh", "active"}, b.listed(store.TaskFilter{})); diff != "" {
		t.Error(diff)
	}
	if got, err := b.s.TaskWaiters(ctx, "x", "", 10); err != nil || !slices.Equal(got, []string{"active"}) {
		t.Error(got, err)
	}
}

func purgeTasks(t *testing.T, b *fixture) {
	ctx := context.Background()
	if _, _, err := b.s.CreateWorkspace(ctx, "w", "op"); err != nil {
		t.Fatal(err)
	}
	other := task(0, "other")
	other.Workspace = "v"
	b.createTask(task(0, "a"), other)
	b.appendEvents(b.following("a", string(make([]byte, 5000))))
	b.change("a", func(t *store.Task) { t.State = store.TaskRunning })
	if n, err := b.s.PurgeWorkspaces(ctx); n != 0 || err != nil {
		t.Error(n, err)
	}
	if _, err := b.s.DeleteWorkspace(ctx, "w"); err != nil {
		t.Fatal(err)
	}
	if _, err := b.s.PurgeWorkspaces(ctx); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{"other"}, b.listed(store.TaskFilter{})); diff != "" {
		t.Error(diff)
	}
	if n, err := b.s.OpenTasks(ctx, "w"); n != 0 || err != nil {
		t.Errorf("%d open tasks in the purged workspace, %v", n, err)
	}
	if usage := b.usage("w"); len(usage) > 0 {
		t.Errorf("the purged workspace has %v bytes", usage)
	}
	b.wantHistory("a")
	b.wantHistory("other", "1 status queued")
}

func taskTexts(t *testing.T, b *fixture) {
	ctx := context.Background()
	for i, text := range oddStrings {
		x := task(i, fmt.Sprint(i))
		x.Type, x.Creator, x.IdempotencyKey, x.Spec.Viewer, x.Reason, x.ContextID = text, text, text, text, text, text
		b.createTask(x)
		if got := b.listed(store.TaskFilter{Type: text, Creator: text, ContextID: text}); text != "" && len(got) != 1 {
			t.Errorf("%q: %v", text, got)
		}
	}
	for _, bad := range []string{"a\x00b", "\xff"} {
		x := task(0, "bad")
		x.Creator = bad
		if _, _, err := CreateTask(ctx, b.s, x); !errors.Is(err, store.ErrText) {
			t.Errorf("create %q: %v", bad, err)
		}
		_, _, taskErr := b.s.Task(ctx, bad)
		_, listErr := b.s.Tasks(ctx, store.TaskFilter{SeenBy: []string{bad}}, store.TaskPage{}, 1)
		_, pageErr := b.s.Tasks(ctx, store.TaskFilter{}, store.TaskPage{ID: bad}, 1)
		_, waitErr := b.s.TaskWaiters(ctx, bad, "", 1)
		for what, err := range map[string]error{
			"task": taskErr, "list": listErr, "page": pageErr, "waiters": waitErr, "wait": b.s.WaitTask(ctx, "a", []string{bad}),
			"beat": b.s.BeatTasks(ctx, []store.TaskBeat{{ID: bad}}), "notified": b.s.MarkNotified(ctx, map[string]int64{bad: 1}),
		} {
			if !errors.Is(err, store.ErrText) {
				t.Errorf("%s %q: %v", what, bad, err)
			}
		}
	}
	for what, spoil := range map[string]func(*store.Task){
		"attempts": func(x *store.Task) { x.MaxAttempts = 0 },
		"state":    func(x *store.Task) { x.State = "unknown" },
		"mode":     func(x *store.Task) { x.Mode = "unknown" },
	} {
		x := task(0, "range")
		spoil(&x)
		if _, _, err := CreateTask(ctx, b.s, x); !errors.Is(err, store.ErrRange) {
			t.Errorf("%s: %v", what, err)
		}
	}
}
