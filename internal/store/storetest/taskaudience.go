package storetest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// paged returns the ids of a short list, which it reads in pages of one task.
func (b *fixture) paged(f store.TaskFilter) (ids []string) {
	b.t.Helper()
	for after := (store.TaskPage{}); len(ids) < 20; {
		page, err := b.s.Tasks(b.t.Context(), f, after, 1)
		succeeds(b.t, err)
		if len(page) == 0 {
			break
		}
		ids, after = append(ids, page[0].ID), store.TaskPage{CreatedAt: page[0].CreatedAt, ID: page[0].ID}
	}
	return ids
}

// The tasks are created in the reverse order of their ids, as concurrent ones can be.
func pagesOfAUsersTasks(t *testing.T, b *fixture) {
	const ann, bob, bot = "us::ann::", "us::bob::", "ag::w::bot::1"
	var hers []string
	for i, x := range []struct {
		creator, worker, owner, rootCaller, subject string
		isHers                                      bool
	}{
		{creator: ann + "1", isHers: true},
		{creator: ann + "a:b", worker: ann + "a:b", subject: "ann", isHers: true},
		{creator: bob + "1", worker: ann + "2", isHers: true},
		{creator: ann + "3", owner: ann, rootCaller: ann, isHers: true},
		{creator: ann + "3", owner: ann, rootCaller: bob, isHers: true},
		{creator: bot, subject: "ann", isHers: true},
		{creator: bot, owner: bot, rootCaller: ann},
		{creator: "us::ann:x::1", worker: "us::anna::1"},
	} {
		made := task(20-i, fmt.Sprint("task ", i))
		made.Creator, made.AssignedTo, made.Owner, made.RootCaller = x.creator, x.worker, x.owner, x.rootCaller
		made.Grant.SubjectType, made.Grant.SubjectID = "user", x.subject
		b.createTask(made)
		if x.isHers {
			hers = append(hers, made.ID)
		}
	}
	for _, viewer := range []string{"", "ann"} { // the second list is in the order of the ids
		f := store.TaskFilter{SeenBy: []string{ann}, Subjects: [][2]string{{"user", "ann"}}, Workspaces: []string{"w"}, OrViewer: viewer}
		if listed, paged := b.listed(f), b.paged(f); !slices.Equal(listed, hers) || !slices.Equal(paged, hers) {
			t.Errorf("with the viewer %q, her list is %q, and her pages are %q", viewer, listed, paged)
		}
		slices.Reverse(hers)
	}
}

func taskViewers(t *testing.T, b *fixture) {
	for i, x := range [][3]string{{"1 own", "us::ann::1", ""}, {"2 viewed", "a", "ann"}, {"3 both", "us::ann::1", "ann"}, {"4 other", "a", "bob"}, {"4 other", "a", "ann"}} {
		w := &store.TaskWrite{Task: task(i, x[0]), Create: true, Viewer: x[2]}
		w.Task.Creator = x[1]
		succeeds(t, store.SaveAlone(t.Context(), b.s, w))
	}
	for _, f := range []store.TaskFilter{{SeenBy: []string{"us::ann::"}, Workspaces: []string{"w"}}, {Around: "us::ann::"}} {
		f.OrViewer = "ann"
		n, err := b.s.CountTasks(t.Context(), f, 10)
		if got := b.listed(f); !slices.Equal(got, []string{"3 both", "2 viewed", "1 own"}) || n != 3 || err != nil {
			t.Errorf("her list is %q, with the count %d, %v", got, n, err)
		}
		if paged := b.paged(f); !slices.Equal(paged, b.listed(f)) {
			t.Errorf("her pages are %q", paged)
		}
		if f.Type = "another type"; len(b.listed(f)) > 0 {
			t.Error("her list ignores its filter")
		}
	}
	succeeds(t, b.s.DeleteTasks(t.Context(), []string{"3 both"}))
	_, err := b.s.PurgeTaskEvents(t.Context(), 100)
	succeeds(t, err)
	b.createTask(task(0, "3 both"))
	if got := b.listed(store.TaskFilter{Viewer: "ann"}); !slices.Equal(got, []string{"2 viewed"}) {
		t.Errorf("she views %q", got)
	}
}

func privateReports(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"), task(1, "b"))
	ctx, before := t.Context(), b.usage("w")[store.UsageTasks]
	for _, beat := range []store.TaskBeat{
		{ID: "a", At: sec(1), Private: []byte("replaced"), Recipient: "bob"},
		{ID: "a", At: sec(3), Private: []byte("kept"), Recipient: "ann"},
		{ID: "a", At: sec(2), Private: []byte("overtaken"), Recipient: "ann"},
		{ID: "a", At: sec(4)},
		{ID: "b", At: sec(1), Private: []byte("his"), Recipient: "bob"},
		{ID: "missing", At: sec(1), Private: []byte("none"), Recipient: "ann"},
	} {
		succeeds(t, b.s.BeatTasks(ctx, []store.TaskBeat{beat}))
	}
	hers, err := b.s.PrivateReportsTo(ctx, "ann", "", 10)
	if len(hers) != 1 || string(hers[0].Report) != "kept" || err != nil {
		t.Errorf("her reports are %q, %v", hers, err)
	}
	b.wantUsage("w", store.UsageTasks, before+int64(len("kept"+"his")))
	succeeds(t, b.s.DeletePrivateReports(ctx, "ann"))
	left, err := b.s.PrivateReports(ctx, []string{"a", "b"})
	if len(left) != 1 || left["b"].Recipient != "bob" || err != nil {
		t.Errorf("the reports %q remain, %v", left, err)
	}
	succeeds(t, b.s.DeleteTasks(ctx, []string{"a", "b"}))
	b.wantUsage("w", store.UsageTasks, 0)
}

func taskEnds(t *testing.T, b *fixture) {
	other := task(0, "other")
	other.Workspace = "v"
	b.createTask(task(0, "full"), other)
	for i, id := range []string{"full", "full", "full", "other"} {
		b.change(id, func(x *store.Task) {
			x.State, x.Attempt, x.Reason, x.EndedAt, x.AnnounceEnd = store.TaskFailed, int32(i+1), fmt.Sprint(id, i+1), sec(int64(i)), true
		})
	}
	claim := func(at int64, limit int, want ...string) []store.TaskEnd {
		t.Helper()
		ends, err := b.s.ClaimTaskEnds(t.Context(), sec(at), 10*time.Second, limit)
		if !slices.EqualFunc(ends, want, func(e store.TaskEnd, reason string) bool { return e.Reason == reason }) || err != nil {
			t.Errorf("at %d s: got %v, %v; want %q", at, ends, err, want)
		}
		return ends
	}
	claim(9, 10)
	claim(20, 2, "full1", "other4") // the backlog of one workspace does not delay the other
	succeeds(t, b.s.DeleteTaskEnds(t.Context(), claim(21, 10, "full2", "full3")))
	succeeds(t, b.s.DeleteTasks(t.Context(), []string{"other"}))
	claim(40, 10, "full1")
}
