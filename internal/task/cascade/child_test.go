package cascade_test

import (
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// pooledRoot lets the user call the pool of a worker, with three attempts.
func (f *forest) pooledRoot(s *tasktest.Session) *treeTurn {
	f.t.Helper()
	r := f.callTo("tb::w::"+s.Implementation, "root")
	r.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: 3}
	f.call(f.user, r)
	return f.run(s)
}

// handOver fails an attempt, and lets another replica run the next one.
func (x *treeTurn) handOver(identity string) *treeTurn {
	f := x.f
	f.t.Helper()
	f.want(x.s.Node.Tasks.Turns.ServeCalls(&x.s.Caller, &aetherv1.ServeCalls{}), "")
	x.fail()
	return f.run(f.serve(f.b, identity, x.GetCall().GetResumable()))
}

func TestAnotherReplicaGetsTheSameChildren(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		calls := func(x *treeTurn) []string {
			second, keyed := x.request(linkChild, "tb::w::bank", "charge"), x.request(linkChild, "tb::w::bank", "charge")
			second.Call.Parent.Ordinal, keyed.IdempotencyKey = 1, "order"
			return []string{
				x.call(linkChild, "tb::w::bank", "charge"), f.call(x.s, second), f.call(x.s, keyed),
				x.call(linkDetached, "tb::w::bank", "refund"), x.call(linkChild, "tb::w::mail", "charge"),
			}
		}
		root := f.pooledRoot(f.serve(f.a, "ag::w::planner::1", false))
		first := calls(root)
		if distinct := slices.Compact(slices.Sorted(slices.Values(first))); len(distinct) != len(first) {
			f.t.Fatalf("different requests share a child: %q", first)
		}
		root = root.handOver("ag::w::planner::2")
		if again := calls(root); !slices.Equal(again, first) {
			f.t.Errorf("the replay has %q, want %q", again, first)
		}
		f.wantState(store.TaskQueued, first...)

		other := f.pooledRoot(root.s)
		if id := other.call(linkChild, "tb::w::bank", "charge"); id == first[0] {
			f.t.Error("two parents share a child")
		}
		keyed := other.request(linkChild, "tb::w::bank", "charge")
		keyed.IdempotencyKey = "order"
		_, err := f.try(other.s, keyed)
		f.want(err, wireerr.KeyReused)
	})
}

func TestAHandlersKeyGivesNoCallerTheCallOfAnother(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		worker, ann, bob := f.serve(f.a, "ag::w::planner::1", false), f.user, f.a.NewSession("us::bob::tab")
		worker.Replica = true // its calls without a link then belong to the pool too
		bobs, _ := address.Parse(bob.Identity)
		bob.Principal, bob.Worker = acl.Principal{Kind: acl.User, Address: bobs, Workspace: "w"}, nil
		serve := func(caller *tasktest.Session) *treeTurn {
			f.call(caller, f.callTo("tb::w::planner", "root"))
			return f.run(worker)
		}
		balance := func(x *treeTurn) (string, *wireerr.Error) {
			r := x.request(linkPlain, "tb::w::bank", "balance")
			r.IdempotencyKey = "balance"
			return f.try(worker, r)
		}
		forAnn := serve(ann)
		first, err := balance(forAnn)
		f.want(err, "")
		stopped := serve(bob)
		f.want(f.cancel(bob, stopped.id), "") // its handler's calls then get no link
		for _, x := range []*treeTurn{serve(bob), serve(f.serve(f.a, "ag::w::other::1", false)), stopped} {
			_, err = balance(x)
			f.want(err, wireerr.KeyReused)
		}

		f.want(f.cancel(ann, forAnn.id), "")
		for _, x := range []*treeTurn{serve(ann), forAnn} {
			if id, err := balance(x); err != nil || id != first {
				f.t.Errorf("Ann gets %q, %v; want her call %s", id, err, first)
			}
		}
	})
}

func TestNewAttemptMakesOnlyFailedChildrenAgain(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		root, bank := f.pooledRoot(f.serve(f.a, "ag::w::planner::1", true)), f.serve(f.b, "ag::w::bank::1", false)
		children := map[string]*treeTurn{}
		for _, name := range []string{"completed", "running", "failed", "cancelled"} {
			root.call(linkChild, bank.Identity, name)
			children[name] = f.run(bank)
		}
		replay := func(attempts map[string]int32) {
			f.t.Helper()
			for name, x := range children {
				if id := root.call(linkChild, bank.Identity, name); id != x.id || f.row(id).Attempt != max(attempts[name], 1) {
					f.t.Fatalf("the %s child is %+v", name, f.row(id))
				}
			}
		}
		children["completed"].complete()
		children["failed"].fail()
		f.want(f.cancel(root.s, children["cancelled"].id), "")
		replay(nil)

		root = root.handOver("ag::w::planner::2")
		replay(map[string]int32{"failed": 2, "cancelled": 2})
		// Within an attempt, every replay sees the failure that the handler has seen.
		f.run(bank).fail()
		f.run(bank).fail()
		children["running"].fail()
		replay(map[string]int32{"failed": 2, "cancelled": 2})
		bank.WantNone(5 * time.Second)
	})
}

func TestFailedChildWithAGrantIsReplaced(t *testing.T) {
	withForest(t, func(o *task.Options) { o.Grants = &tasktest.Grants{} }, func(f *forest) {
		call := func(x *treeTurn) string {
			r := x.request(linkChild, "tb::w::bank", "")
			r.Authorization = &aetherv1.AuthorizationContext{}
			return f.call(x.s, r)
		}
		root := f.pooledRoot(f.serve(f.a, "ag::w::planner::1", false))
		first := call(root)
		f.want(f.cancel(root.s, first), "")
		root = root.handOver("ag::w::planner::2")
		if second := call(root); second == first || call(root) != second {
			f.t.Error("the new attempt did not make exactly one new child")
		}
	})
}

func TestTurnAfterAReplyIsAReplayOnlyIfResumable(t *testing.T) {
	for _, resumable := range []bool{false, true} {
		t.Run(strconv.FormatBool(resumable), func(t *testing.T) {
			withForest(t, nil, func(f *forest) {
				root := f.pooledRoot(f.serve(f.a, "ag::w::planner::1", resumable))
				before := root.call(linkChild, "tb::w::bank", "")
				wait := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT}
				if resumable {
					wait.Key = "question"
				}
				root.end(aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, wait)
				f.want(f.reply(f.user, root.id), "")
				root = f.run(root.s)
				after := root.call(linkChild, "tb::w::bank", "")
				if (after == before) != resumable {
					f.t.Errorf("the child was %s, and is %s", before, after)
				}
				if root.handOver("ag::w::planner::2").call(linkChild, "tb::w::bank", "") != after {
					f.t.Error("a new attempt of the second turn made another child")
				}
			})
		})
	}
}

// endsSink passes on how a subscription ends.
type endsSink chan string

func (endsSink) Ready() bool { return true }

func (s endsSink) Send(b *aetherv1.TaskEventBatch) {
	if b.GetEnd() != aetherv1.TaskEventBatch_END_UNSPECIFIED {
		s <- b.GetErrorCode()
	}
}

func TestChildBelongsToTheHolderOfItsParent(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		first, bank := f.serve(f.a, "ag::w::planner::1", false), f.serve(f.a, "ag::w::bank::1", false)
		root := f.pooledRoot(first)
		id := root.call(linkChild, bank.Identity, "")
		child := f.run(bank) // its gateway has cached the child
		subscribe := func(s *tasktest.Session) (endsSink, *wireerr.Error) {
			sink := make(endsSink, 1)
			_, err := s.Node.Tasks.Queries.SubscribeEvents(f.t.Context(), &s.Caller, &aetherv1.SubscribeTaskEvents{TaskId: id, SubscriptionId: "s"}, sink)
			return sink, err
		}
		former, err := subscribe(first)
		f.want(err, "")
		holder := root.handOver("ag::w::planner::2").s
		current, err := subscribe(holder)
		f.want(err, "")
		time.Sleep(10 * time.Second)
		if len(current) > 0 || len(former) == 0 || <-former != string(wireerr.NotFound) {
			f.t.Error("the subscriptions did not follow the holder")
		}
		for _, s := range []*tasktest.Session{first, f.user, holder} {
			listed, _ := tasktest.List(f.t, s, &aetherv1.TaskFilter{ParentTaskId: root.id})
			if f.reads(s, id) != (s == holder) || slices.Contains(listed, id) != (s == holder) {
				f.t.Errorf("%s reads the child: %v, and lists %q", s.Identity, f.reads(s, id), listed)
			}
		}
		f.want(f.cancel(first, id), wireerr.NotFound)
		f.want(f.cancel(f.user, id), wireerr.NotFound)
		child.ask()
		f.want(f.reply(first, id), wireerr.NotFound)
		f.want(f.reply(holder, id), "")
		f.want(f.cancel(holder, id), "")
		_, err = f.a.Tasks.Operator.Find(f.t.Context(), id)
		f.want(err, "")
	})
}

func TestTreeHasALimitOfDepth(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		worker := f.serve(f.a, "ag::w::loop::1", false)
		x := f.root(worker)
		for range 16 {
			x.call(linkChild, worker.Identity, "")
			x = f.run(worker)
		}
		for _, link := range []aetherv1.CallParent_Link{linkChild, linkDetached} {
			_, err := f.try(worker, x.request(link, worker.Identity, ""))
			f.want(err, wireerr.CallLimit)
		}
		x.call(linkPlain, worker.Identity, "")
	})
}

func TestConcurrentChildrenFillATreeExactly(t *testing.T) {
	withForest(t, func(o *task.Options) { o.MaxTreeCalls = 20 }, func(f *forest) {
		root := f.root(f.serve(f.a, "ag::w::planner::1", false))
		first := root.call(linkChild, "tb::w::bank", "first")
		var created, limited atomic.Int32
		var all sync.WaitGroup
		for i := range 50 {
			all.Go(func() {
				if _, err := f.try(root.s, root.request(linkChild, "tb::w::bank", strconv.Itoa(i))); err == nil {
					created.Add(1)
				} else if err.Code == wireerr.CallLimit {
					limited.Add(1)
				}
			})
		}
		all.Wait()
		synctest.Wait()
		if created.Load() != 18 || limited.Load() != 32 {
			f.t.Errorf("%d children were created, and %d reached the limit", created.Load(), limited.Load())
		}
		if root.call(linkChild, "tb::w::bank", "first") != first {
			f.t.Error("a replay in a full tree got another child")
		}
		root.call(linkPlain, "tb::w::bank", "")
	})
}

func TestPoolAnswersADetachedChildAfterItsParentHasEnded(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		root := f.pooledRoot(f.serve(f.a, "ag::w::planner::1", true))
		child := root.call(linkDetached, "tb::w::bank", "charge")
		f.run(f.serve(f.b, "ag::w::bank::1", false)).ask()
		replica, stranger := f.serve(f.b, "ag::w::planner::2", true), f.serve(f.b, "ag::w::mail::1", true)
		f.want(f.reply(replica, child), wireerr.NotFound)
		root.complete()
		f.want(f.reply(stranger, child), wireerr.NotFound)
		f.want(f.reply(replica, child), "")
	})
}

func TestNewAttemptLeavesAReplacedChildCancelled(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		calls := func(x *treeTurn) (first, second string) {
			a, b := x.request(linkChild, "tb::w::bank", "Paris"), x.request(linkChild, "tb::w::bank", "Rome")
			a.ContextId, b.ContextId = "trip", "trip"
			b.Call.Replaces = f.call(x.s, a)
			return b.GetCall().GetReplaces(), f.call(x.s, b)
		}
		root := f.pooledRoot(f.serve(f.a, "ag::w::planner::1", true))
		calls(root)
		first, second := calls(root.handOver("ag::w::planner::2"))
		f.wantState(store.TaskCancelled, first)
		f.wantState(store.TaskQueued, second)
	})
}

func TestRetriedCallOfAPlainHandlerKeepsItsReplyInAResumableOne(t *testing.T) {
	withForest(t, nil, func(f *forest) {
		old := f.serve(f.a, "ag::w::planner::1", false)
		first := f.pooledRoot(old)
		first.ask()
		f.want(f.reply(f.user, first.id), "")
		second := f.run(old)
		f.want(old.Node.Tasks.Turns.ServeCalls(&old.Caller, &aetherv1.ServeCalls{}), "")
		second.fail()
		if call := f.run(f.serve(f.b, "ag::w::planner::2", true)).GetCall(); call.GetResumable() || string(call.GetInput().GetData()) != "yes" {
			f.t.Errorf("the new attempt gets %v", call)
		}
	})
}
