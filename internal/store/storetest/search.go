package storetest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var allStates = []store.TaskState{
	store.TaskQueued, store.TaskAssigned, store.TaskStarting, store.TaskRunning, store.TaskWaitingInput, store.TaskWaitingAuthority,
	store.TaskWaitingDependency, store.TaskHibernated, store.TaskCompleted, store.TaskFailed, store.TaskCancelled, store.TaskRejected,
}

// variedCalls returns calls in all states. Three of them share each time of creation.
func variedCalls(n int) (calls []*store.TaskWrite) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(values ...string) string { return values[random.IntN(len(values))] }
	for i := range n {
		c := task(i/3, fmt.Sprintf("%03d", i))
		c.Owner = pick("us::ann::", "sv::web#ann", "sv::app#ann", "sv::web#bob", "")
		c.RootCaller, c.ContextID, c.RootID = c.Owner, pick("", "c", "d"), pick(c.ID, "root")
		c.Workspace, c.Implementation = pick("w", "x"), pick("worker", "other")
		c.Target, c.AssignedTo = pick("", "a", "b"), pick("", "a", "b")
		c.State = allStates[i%len(allStates)]
		if c.State.Over() {
			c.EndedAt = c.CreatedAt
		}
		calls = append(calls, &store.TaskWrite{Task: c, Create: true})
	}
	return calls
}

// searchEqualsList compares the pages and totals of a search with a plain list, for each pair of conditions.
func searchEqualsList(t *testing.T, b *fixture) {
	calls := variedCalls(96)
	if err := b.s.SaveTasks(t.Context(), calls); err != nil {
		t.Fatal(err)
	}
	conditions := []func(*store.TaskFilter){
		func(f *store.TaskFilter) { f.Person = "ann" },
		func(f *store.TaskFilter) { f.RootCaller = "sv::web#ann" },
		func(f *store.TaskFilter) { f.ContextID = "c" },
		func(f *store.TaskFilter) { f.Implementation = "worker" },
		func(f *store.TaskFilter) { f.Target = "a" },
		func(f *store.TaskFilter) { f.Workspaces = []string{"w"} },
		func(f *store.TaskFilter) { f.RootIDs = []string{"root", "001"} },
		func(f *store.TaskFilter) { f.Active = true },
		func(f *store.TaskFilter) { f.States = []store.TaskState{store.TaskFailed, store.TaskRunning} },
		func(f *store.TaskFilter) {
			f.CreatedAfter, f.CreatedBefore = calls[9].Task.CreatedAt, calls[60].Task.CreatedAt.Add(time.Millisecond)
		},
	}
	b.wantSearchLikeList(store.TaskFilter{Calls: true})
	for i, first := range conditions {
		for _, second := range conditions[i:] {
			f := store.TaskFilter{Calls: true}
			first(&f)
			second(&f)
			b.wantSearchLikeList(f)
		}
	}
}

func (b *fixture) wantSearchLikeList(f store.TaskFilter) {
	b.t.Helper()
	const limit, most = 20, 40
	rest, err := b.s.Tasks(b.t.Context(), f, store.TaskPage{}, 1000)
	if err != nil || len(rest) == 0 {
		b.t.Fatalf("%+v matches nothing: %v", f, err)
	}
	wantTotal, after := min(len(rest), most), store.TaskPage{}
	for want := range slices.Chunk(rest, limit) {
		got, total, err := b.s.SearchTasks(b.t.Context(), f, after, limit, most)
		if err != nil || total != wantTotal || !slices.EqualFunc(got, want, func(x, y store.Task) bool { return x.ID == y.ID }) {
			b.t.Fatalf("after %q, %+v finds %d of %d tasks, want %d of %d in the order of the list: %v", after.ID, f, len(got), total, len(want), wantTotal, err)
		}
		after = store.TaskPage{CreatedAt: got[len(got)-1].CreatedAt, ID: got[len(got)-1].ID}
	}
}

func endUsersMatchByWholeName(t *testing.T, b *fixture) {
	for i, caller := range []string{"sv::app#änn", "sv::web#änn", "sv::web#x#änn", "sv::web#joänn"} {
		c := linked(caller, "", "")
		c.RootCaller, c.State = caller, allStates[i]
		b.createTask(c)
	}
	for name, want := range map[string][]string{"änn": {"sv::app#änn", "sv::web#änn"}, "x#änn": {"sv::web#x#änn"}, "longer than any root caller": nil} {
		b.wantCalls(store.TaskFilter{Person: name}, want...)
		got, err := b.s.EndUsersNamed(t.Context(), name, 9)
		if err != nil || !slices.Equal(got, want) {
			t.Errorf("the end users named %s are %q, want %q: %v", name, got, want, err)
		}
	}
}
