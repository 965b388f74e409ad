package storetest

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var treeTests = []test{
	{"ChildShowsItsParent", childShowsItsParent},
	{"ChildrenOfCalls", childrenOfCalls},
	{"ChildrenAreListedToTheParentsWorker", childrenAreListedToTheParentsWorker},
	{"EndedParents", endedParents},
	{"ExpiringCalls", expiringCalls},
	{"ChildrenExpireAfterTheirParent", childrenExpireAfterTheirParent},
}

// linked returns a queued call with a link to a parent in the tree "root", or a root if parent is empty.
func linked(id, parent string, link store.TaskLink) store.Task {
	t := task(0, id)
	t.Owner, t.TreeID, t.ParentID, t.Link = t.Creator, id, parent, link
	if t.IsChild() {
		t.TreeID = "root"
	}
	return t
}

func (b *fixture) endCalls(at time.Time, ids ...string) {
	b.t.Helper()
	for _, id := range ids {
		b.change(id, func(t *store.Task) { t.State, t.EndedAt = store.TaskCompleted, at })
	}
}

// wantCalls checks the ids that a filter matches, in alphabetical order.
func (b *fixture) wantCalls(f store.TaskFilter, want ...string) {
	b.t.Helper()
	if got := slices.Sorted(slices.Values(b.listed(f))); !slices.Equal(got, want) {
		b.t.Errorf("%+v matches %q, want %q", f, got, want)
	}
}

func childShowsItsParent(t *testing.T, b *fixture) {
	b.createTask(linked("root", "", ""), linked("child", "root", store.LinkDetached), linked("plain", "root", store.LinkPlain))
	want := func(id string, want store.TaskParent) {
		t.Helper()
		got := b.task(id).Parent
		if got.Worker != want.Worker || !got.DeadlineAt.Equal(want.DeadlineAt) || got.Ended != want.Ended || got.Missing != want.Missing {
			t.Errorf("the parent of %s is %+v, want %+v", id, got, want)
		}
	}
	want("child", store.TaskParent{})
	at := time.UnixMilli(1_900_000_000_001)
	b.change("root", func(t *store.Task) { t.State, t.AssignedTo, t.DeadlineAt = store.TaskRunning, "ag::w::a::1", at })
	want("child", store.TaskParent{Worker: "ag::w::a::1", DeadlineAt: at})
	b.endCalls(at, "root")
	want("child", store.TaskParent{Worker: "ag::w::a::1", DeadlineAt: at, Ended: true})
	want("plain", store.TaskParent{})
	if err := b.s.DeleteTasks(t.Context(), []string{"root", "unknown"}); err != nil {
		t.Fatal(err)
	}
	want("child", store.TaskParent{Ended: true, Missing: true})
}

func childrenOfCalls(t *testing.T, b *fixture) {
	b.createTask(linked("root", "", ""), linked("open", "root", store.LinkChild), linked("ended", "root", store.LinkChild),
		linked("detached", "root", store.LinkDetached), linked("plain", "root", store.LinkPlain), linked("unchecked", "root", ""),
		linked("below", "open", store.LinkDetached))
	b.endCalls(time.Now(), "ended")
	b.wantCalls(store.TaskFilter{ChildrenOf: []string{"root", "open"}}, "below", "detached", "ended", "open")
	b.wantCalls(store.TaskFilter{ChildrenOf: []string{"root", "open"}, Attached: true}, "open")
	if got, _, err := b.s.AwaitedTasks(t.Context(), []string{"root", "open"}); err != nil || !slices.Equal(got, []string{"root"}) {
		t.Errorf("the calls with children to cancel are %q, %v", got, err)
	}
	for most, want := range map[int]int{2: 2, 10: 4} {
		if got, err := b.s.CountChildren(t.Context(), "root", most); err != nil || got != want {
			t.Errorf("%d children of at most %d, %v", got, most, err)
		}
	}
}

func childrenAreListedToTheParentsWorker(_ *testing.T, b *fixture) {
	child := linked("child", "root", store.LinkChild)
	child.Creator = "ag::w::a::1"
	b.createTask(linked("root", "", ""), child)
	first, second := []string{"ag::w::a::1"}, []string{"ag::w::a::2"}
	b.change("root", func(t *store.Task) { t.State, t.AssignedTo = store.TaskRunning, first[0] })
	b.wantCalls(store.TaskFilter{SeenBy: first}, "child", "root")
	b.wantCalls(store.TaskFilter{SeenBy: second, ParentID: "root"})
	b.change("root", func(t *store.Task) { t.AssignedTo = second[0] })
	b.wantCalls(store.TaskFilter{SeenBy: first})
	b.wantCalls(store.TaskFilter{SeenBy: []string{"ag::w::a::3"}, SharedBy: []string{"ag::w::a::"}, SharedOwner: child.Owner})
	b.wantCalls(store.TaskFilter{SeenBy: second, ParentID: "root"}, "child")
}

func endedParents(t *testing.T, b *fixture) {
	b.createTask(linked("a", "", ""), linked("b", "", ""), linked("c", "", ""),
		linked("a1", "a", store.LinkChild), linked("b1", "b", store.LinkChild), linked("b2", "b", store.LinkChild),
		linked("c1", "c", store.LinkDetached), linked("c2", "c", store.LinkChild), linked("d1", "d", store.LinkChild))
	b.endCalls(time.Now(), "b", "c", "c2")
	if got, next, err := b.s.EndedParents(t.Context(), "", 2); err != nil || next != "b" || !slices.Equal(got, []string{"b"}) {
		t.Errorf("the first page is %q, %q, %v", got, next, err)
	}
	if got, next, err := b.s.EndedParents(t.Context(), "b", 2); err != nil || next != "" || !slices.Equal(got, []string{"d"}) {
		t.Errorf("the second page is %q, %q, %v", got, next, err)
	}
}

func expiringCalls(t *testing.T, b *fixture) {
	at := time.UnixMilli(1_900_000_000_000)
	for id, after := range map[string]time.Duration{"ended": -2 * time.Second, "second": 0, "first": -time.Second, "later": time.Millisecond} {
		call := linked(id, "", "")
		call.DeadlineAt = at.Add(after)
		b.createTask(call)
	}
	b.createTask(linked("never", "", ""))
	b.endCalls(at, "ended")
	if got, err := b.s.ExpiringCalls(t.Context(), at, 10); err != nil || len(got) != 2 || got[0].ID != "first" || got[1].ID != "second" {
		t.Errorf("the expiring calls are %+v, %v", got, err)
	}
}

func childrenExpireAfterTheirParent(t *testing.T, b *fixture) {
	b.createTask(linked("root", "", ""), linked("child", "root", store.LinkChild), linked("plain", "root", store.LinkPlain),
		linked("detached", "root", store.LinkDetached), linked("below", "detached", store.LinkChild))
	old := time.Now().Add(-time.Hour)
	want := func(ids ...string) {
		t.Helper()
		for range 3 { // a run may remove only one level
			if _, err := b.s.ExpireTasks(t.Context(), old.Add(time.Second), store.Retention{}); err != nil {
				t.Fatal(err)
			}
		}
		b.wantCalls(store.TaskFilter{}, ids...)
	}
	b.endCalls(old, "child", "plain", "below")
	want("below", "child", "detached", "root")
	b.endCalls(old, "root")
	want("below", "detached")
	b.endCalls(old, "detached")
	want()
}
