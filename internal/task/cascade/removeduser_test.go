package cascade_test

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
)

// queueCallsOf makes calls of a user to a pool without workers.
func queueCallsOf(t *testing.T, n *tasktest.Node, user, ws, pool string, count int) {
	t.Helper()
	for i := range count {
		identity := fmt.Sprintf("us::%s::%d", user, i%2)
		p, err := policy.PrincipalOf(identity, ws)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := n.Tasks.Creation.CreateFor(t.Context(), &access.Caller{Identity: identity, Principal: *p}, &aetherv1.CreateTaskRequest{
			AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: pool, Call: &aetherv1.CallRequest{},
		}); err != nil {
			t.Fatal(err)
		}
	}
}

func openCallsOf(t *testing.T, c *tasktest.Cluster, user, ws string) int {
	t.Helper()
	n, err := c.Store.CountTasks(t.Context(), store.TaskFilter{Owner: "us::" + user + "::", Workspaces: []string{ws}, Active: true}, query.MaxTotal)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

func TestRemovingAUserCancelsTheirCallsAlsoIfTheGatewayDies(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		var removed atomic.Pointer[[]workspace.Removal]
		removed.Store(&[]workspace.Removal{})
		c := tasktest.NewCluster(t)
		c.Configure = func(o *task.Options) { o.Removed = func() []workspace.Removal { return *removed.Load() } }
		first := c.Start("a", 0)
		queueCallsOf(t, first, "ann", "w", "p", 2)
		queueCallsOf(t, first, "ann", "other", "p", taskwire.MaxPage)
		queueCallsOf(t, first, "anna", "w", "p", 1)
		first.Kill()
		removed.Store(&[]workspace.Removal{{User: "ann", Workspace: "w", Seen: time.Now()}})
		second := c.Start("b", 0)
		cancelled := func() bool { return openCallsOf(t, c, "ann", "w") == 0 }
		tasktest.Patience.Await(t, "her calls are cancelled", cancelled)

		queueCallsOf(t, second, "ann", "w", "p", 1)
		tasktest.Patience.Await(t, "a call that was in flight is cancelled", cancelled)

		time.Sleep(time.Minute)
		queueCallsOf(t, second, "ann", "w", "p", 1)
		removed.Store(&[]workspace.Removal{{User: "ann", Workspace: "w", Seen: time.Now()}})
		tasktest.Patience.Await(t, "a second removal cancels her calls", cancelled)
		if elsewhere, others := openCallsOf(t, c, "ann", "other"), openCallsOf(t, c, "anna", "w"); elsewhere != taskwire.MaxPage || others != 1 {
			t.Errorf("she has %d calls in another workspace, and another user has %d", elsewhere, others)
		}
	})
}

func TestARemovalCancelsEveryPageOfHerTasksUnlessAnEarlierReleaseHasMadeIt(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		var removed atomic.Pointer[[]workspace.Removal]
		removed.Store(&[]workspace.Removal{})
		c := tasktest.NewCluster(t)
		c.Configure = func(o *task.Options) { o.Removed = func() []workspace.Removal { return *removed.Load() } }
		n := c.Start("a", 0)
		for user, count := range map[string]int{"ann": taskwire.MaxPage + 1, "anna": 1, "bob": 1} {
			queueCallsOf(t, n, user, "w", "p", 1)
			for range count {
				r := &aetherv1.CreateTaskRequest{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "p"}
				if _, err := n.Tasks.Creation.CreateFor(t.Context(), tasktest.Person(user), r); err != nil {
					t.Fatal(err)
				}
			}
		}
		launch := store.Task{Workspace: "w", Mode: store.TaskStart, Creator: "us::ann::1", Implementation: "i", Target: "ag::w::i::1", Launch: "ag::w::i::1"}
		if _, _, err := n.Tasks.Creation.Create(t.Context(), launch); err != nil {
			t.Fatal(err)
		}
		removed.Store(&[]workspace.Removal{{User: "ann", Workspace: "w", Seen: time.Now(), CancelsTasks: true}, {User: "bob", Workspace: "w", Seen: time.Now()}})
		time.Sleep(40 * time.Second)
		open, err := c.Store.Tasks(t.Context(), store.TaskFilter{Active: true}, store.TaskPage{}, 10)
		var got []string
		for i := range open {
			got = append(got, fmt.Sprint(strings.Split(open[i].Creator, "::")[1], " ", open[i].Mode, " ", open[i].IsCall()))
		}
		slices.Sort(got)
		if want := []string{"ann start false", "anna pool false", "anna pool true", "bob pool false"}; err != nil || !slices.Equal(got, want) {
			t.Errorf("the open work is %q, want %q; %v", got, want, err)
		}
	})
}

func TestCancelCallsPagesThroughTheCallsThatMatch(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := tasktest.NewCluster(t)
		n := c.Start("a", 0)
		queueCallsOf(t, n, "ann", "w", "typo", taskwire.MaxPage+3)
		queueCallsOf(t, n, "bob", "w", "typo", 1)
		f := store.TaskFilter{RootCaller: "us::ann::", ByID: true}
		first, token, err := n.Tasks.Operator.CancelCalls(t.Context(), f, "", "typo")
		if err != nil {
			t.Fatal(err)
		}
		second, token, err := n.Tasks.Operator.CancelCalls(t.Context(), f, token, "typo")
		if err != nil || first.Count != taskwire.MaxPage || second.Count != 3 || token != "" {
			t.Errorf("cancelled %d and %d, with token %q: %v", first.Count, second.Count, token, err)
		}
		if ann, bob := openCallsOf(t, c, "ann", "w"), openCallsOf(t, c, "bob", "w"); ann != 0 || bob != 1 {
			t.Errorf("ann has %d open calls, and bob %d", ann, bob)
		}
	})
}

func TestRemovingAUserCancelsTheirDetachedChildren(t *testing.T) {
	var removed atomic.Pointer[[]workspace.Removal]
	removed.Store(&[]workspace.Removal{})
	withForest(t, func(o *task.Options) { o.Removed = func() []workspace.Removal { return *removed.Load() } }, func(f *forest) {
		root := f.root(f.serve(f.a, "ag::w::planner::1", true))
		child := root.call(linkDetached, "tb::w::bank", "charge")
		root.complete()
		removed.Store(&[]workspace.Removal{{User: f.user.Principal.Address.UserID(), Workspace: "w", Seen: time.Now()}})
		time.Sleep(time.Minute)
		f.wantState(store.TaskCancelled, child)
	})
}
