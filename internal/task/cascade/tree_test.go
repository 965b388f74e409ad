package cascade_test

import (
	"context"
	"strconv"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestEndOfACallCancelsItsTreeWithinASecond(t *testing.T) {
	for name, end := range map[string]func(*treeTurn){
		"cancelled": func(x *treeTurn) { x.f.want(x.f.cancel(x.f.user, x.id), "") },
		"completed": (*treeTurn).complete,
		"failed":    (*treeTurn).fail,
		"cancelled without a worker": func(x *treeTurn) {
			x.s.End(false)
			x.f.want(x.f.cancel(x.f.user, x.id), "")
		},
	} {
		t.Run(name, func(t *testing.T) {
			withForest(t, tasktest.NoSweeps, func(f *forest) {
				root := f.root(f.serve(f.a, "ag::w::planner::1", false))
				workers := []*tasktest.Session{f.serve(f.b, "ag::w::helper::1", false), f.serve(f.a, "ag::w::helper::2", false)}
				var cancelled []string
				x := root
				for level := range 16 {
					cancelled = append(cancelled, x.call(linkChild, "tb::w::offline", ""), x.call(linkChild, workers[level%2].Identity, ""))
					x = f.run(workers[level%2])
				}
				x.ask()
				root.call(linkDetached, workers[0].Identity, "detached")
				detached := f.run(workers[0])
				spared := []string{detached.call(linkChild, "tb::w::offline", ""), root.call(linkPlain, "tb::w::offline", "")}

				end(root)
				time.Sleep(time.Second)
				f.wantState(store.TaskCancelled, cancelled...)
				f.wantState(store.TaskRunning, detached.id)
				f.wantState(store.TaskQueued, spared...)
			})
		})
	}
}

func TestCancellationReachesMoreThanAPageOfChildren(t *testing.T) {
	withForest(t, tasktest.NoSweeps, func(f *forest) {
		root := f.root(f.serve(f.a, "ag::w::planner::1", false))
		var children []string
		for i := range 201 {
			children = append(children, root.call(linkChild, "tb::w::offline", strconv.Itoa(i)))
		}
		root.complete()
		time.Sleep(time.Second)
		f.wantState(store.TaskCancelled, children...)
	})
}

func TestChildrenRunOnBetweenAttemptsAndEndWithTheLast(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		root := f.pooledRoot(f.serve(f.a, "ag::w::planner::1", false))
		child := root.call(linkChild, "tb::w::offline", "")
		root = root.handOver("ag::w::planner::2").handOver("ag::w::planner::3")
		root.s.End(false)
		time.Sleep(20 * time.Second)
		f.wantState(store.TaskQueued, child)
		time.Sleep(15 * time.Second) // the grace window ends
		f.wantState(store.TaskFailed, root.id)
		f.wantState(store.TaskCancelled, child)
	})
}

// countHook runs a function between the check of a new child's parent and the child's write.
type countHook struct {
	hookedStore
	between *func()
}

type hookedStore = store.Tasks

func (h countHook) CountChildren(ctx context.Context, tree string, most int) (int, error) {
	if *h.between != nil {
		(*h.between)()
	}
	return h.hookedStore.CountChildren(ctx, tree, most)
}

func TestChildThatIsStoredAfterItsParentsEndIsCancelled(t *testing.T) {
	var between func()
	withForest(t, func(o *task.Options) { o.Maintenance, o.Store = nil, countHook{o.Store, &between} }, func(f *forest) {
		planner := f.serve(f.b, "ag::w::planner::1", false)
		root := f.root(planner)
		between = func() { f.want(f.cancel(f.user, root.id), "") }
		f.wantState(store.TaskCancelled, root.call(linkChild, "tb::w::offline", ""))

		root = f.root(planner)
		between = func() {
			f.want(wireerr.From(f.a.Tasks.Cascades.EraseTrees(f.t.Context(), []string{root.id}, cascade.EraseCleanups)), "")
		}
		id := root.call(linkDetached, "tb::w::offline", "")
		time.Sleep(time.Second)
		if _, ok, err := f.Store.Task(f.t.Context(), id); ok || err != nil {
			f.t.Errorf("the child of an erased call exists: %v, %v", ok, err)
		}
	})
}

func TestSweepCancelsTheTreeThatADeadGatewayLeft(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		root, helper := f.root(f.serve(f.a, "ag::w::planner::1", false)), f.serve(f.b, "ag::w::helper::1", false)
		child := root.call(linkChild, helper.Identity, "")
		below := f.run(helper).call(linkChild, "tb::w::offline", "")
		f.endSilently(root.id)
		f.a.Kill()
		time.Sleep(5 * time.Second)
		f.wantState(store.TaskCancelled, child, below)
	})
}

func TestNoHandlerStartsBelowAnEndedCall(t *testing.T) {
	withForest(t, tasktest.NoSweeps, func(f *forest) {
		root, helper := f.root(f.serve(f.a, "ag::w::planner::1", false)), f.serve(f.b, "ag::w::helper::1", false)
		root.call(linkChild, helper.Identity, "running")
		running := f.run(helper)
		root.call(linkChild, helper.Identity, "assigned")
		assigned, queued := f.assigned(helper), root.call(linkChild, "tb::w::late", "")
		f.wantState(store.TaskQueued, queued)
		f.endSilently(root.id)

		f.want(assigned.do(aetherv1.TaskOperation_OP_TYPE_CLAIM, nil), wireerr.TurnEnded)
		f.serve(f.b, "ag::w::late::1", false).WantNone(time.Second)
		f.wantState(store.TaskCancelled, assigned.id, queued)
		_, err := f.try(helper, running.request(linkDetached, "tb::w::late", ""))
		f.want(err, wireerr.TurnEnded)

		f.want(f.retry(root.s, queued), wireerr.InvalidArgument)
		_, err = f.a.Tasks.Operator.Command(f.t.Context(), queued, machine.Command{Event: machine.Retry})
		f.want(err, wireerr.InvalidArgument)
		f.wantState(store.TaskCancelled, queued)
	})
}

func TestErasingATreeRemovesAllItsChildren(t *testing.T) {
	withForest(t, tasktest.NoSweeps, func(f *forest) {
		root, helper := f.root(f.serve(f.a, "ag::w::planner::1", false)), f.serve(f.b, "ag::w::helper::1", false)
		root.call(linkChild, helper.Identity, "completed")
		completed := f.run(helper)
		completed.call(linkDetached, helper.Identity, "")
		detached := f.run(helper)
		completed.complete()
		plain := detached.call(linkPlain, "tb::w::offline", "")
		if err := f.a.Tasks.Cascades.EraseTrees(f.t.Context(), []string{root.id}, cascade.EraseCleanups); err != nil {
			f.t.Fatal(err)
		}
		if left, err := f.Store.Tasks(f.t.Context(), store.TaskFilter{}, store.TaskPage{}, 10); err != nil || len(left) != 1 || left[0].ID != plain {
			f.t.Errorf("%d calls are left, %v", len(left), err)
		}
		if open, err := f.Store.OpenTasks(f.t.Context(), "w"); open != 1 {
			f.t.Errorf("%d tasks count as open, %v", open, err)
		}
	})
}

func TestReleasedParentKeepsItsConversationBusy(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		planner := f.serve(f.a, "ag::w::planner::1", true)
		say := func() string {
			r := f.callTo(planner.Identity, "book")
			r.ContextId = "chat"
			return f.call(f.user, r)
		}
		first := say()
		root := f.run(planner)
		child := root.call(linkChild, "tb::w::bank", "charge")
		root.end(aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: []string{child}})
		second := say()
		planner.WantNone(time.Minute)
		f.run(f.serve(f.b, "ag::w::bank::1", false)).complete()
		for _, want := range []string{first, second} {
			x := f.run(planner)
			if x.id != want {
				f.t.Fatalf("%s runs, want %s", x.id, want)
			}
			x.complete()
		}
	})
}
