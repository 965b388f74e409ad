package dispatch_test

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

const agentA, agentB = "ag::w::a::1", "ag::w::b::1"

// discardedEvents is a sink that keeps nothing.
type discardedEvents struct{}

func (discardedEvents) Ready() bool                   { return true }
func (discardedEvents) Send(*aetherv1.TaskEventBatch) {}

// link makes a call with the turn as its parent.
func (c claimed) link(link aetherv1.CallParent_Link, to, text string) string {
	c.by.t.Helper()
	r := callTo(to, text)
	r.Call.Parent = &aetherv1.CallParent{TaskId: c.GetTaskId(), Turn: c.GetTurn(), Link: link}
	return tasktest.CreateTask(c.by.t, c.by.Session, r)
}

func (c claimed) child(to, text string) string {
	return c.link(aetherv1.CallParent_LINK_CHILD, to, text)
}

// await subscribes to the events of calls, as a handler does that waits for them.
func (w *callServer) await(ids ...string) {
	w.t.Helper()
	for _, id := range ids {
		r := &aetherv1.SubscribeTaskEvents{TaskId: id, SubscriptionId: id}
		if _, err := w.Node.Tasks.Queries.SubscribeEvents(w.t.Context(), &w.Caller, r, discardedEvents{}); err != nil {
			w.t.Fatal(err)
		}
		synctest.Wait()
	}
}

// waitFor makes a child and waits for it.
func (c claimed) waitFor(to, text string) string {
	c.by.t.Helper()
	id := c.child(to, text)
	c.by.await(id)
	return id
}

// wantBorrowed starts the worker's only assignment.
func (w *callServer) wantBorrowed(text string) claimed {
	w.t.Helper()
	c := w.start()
	if c.text() != text || !c.GetCall().GetBorrowed() || len(w.Assignments) > 0 {
		w.t.Fatalf("%s got %v and %d more, want %q in a borrowed slot", w.Identity, c.TaskAssignment, len(w.Assignments), text)
	}
	return c
}

// sweeps is long enough for every periodic repair.
const sweeps = 7 * time.Second

func TestCallsThatFillAPoolAndCallItAllFinish(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		const pool, each = "tb::w::echo", 8
		serve := &aetherv1.ServeCalls{Concurrency: each}
		workers := []*callServer{d.server(d.a, echo, serve), d.server(d.b, "ag::w::echo::2", serve)}
		var roots []claimed
		for range 2 * each {
			d.caller(d.a, "ann").call(pool, "root")
		}
		for _, w := range workers {
			for range each {
				roots = append(roots, w.start())
			}
		}
		d.caller(d.a, "bob").call(pool, "bob")
		for i, root := range roots {
			root.by.await(root.link(aetherv1.CallParent_Link(i%3), pool, "child"))
			child := root.by.wantBorrowed("child")
			child.waitFor(pool, "grandchild")
			root.by.wantBorrowed("grandchild").complete()
			child.complete()
		}
		roots[0].complete()
		if next := workers[0].start(); next.text() != "bob" || next.GetCall().GetBorrowed() {
			t.Errorf("the free slot went to %v", next.TaskAssignment)
		}
	})
}

func TestSlotIsLentToOneAwaitedChildAtATime(t *testing.T) {
	withEachQueue(t, func(_ *testing.T, d *dispatching, to string) {
		w := d.server(d.a, echo, oneAtATime())
		d.caller(d.b, "ann").call(to, "root", "next")
		root := w.start()
		ignored, first, second := root.child(to, "ignored"), root.child(to, "first"), root.child(to, "second")
		w.WantNone(sweeps)
		w.await(first, second)
		running := w.wantBorrowed("first")
		w.WantNone(sweeps)
		running.complete()
		w.wantBorrowed("second").complete()
		w.WantNone(sweeps)
		w.await(ignored)
		w.wantBorrowed("ignored")
	})
}

func TestBorrowerKeepsTheSlotOfALenderThatEnds(t *testing.T) {
	withEachQueue(t, func(_ *testing.T, d *dispatching, to string) {
		w := d.server(d.a, echo, oneAtATime())
		d.caller(d.b, "ann").call(to, "root", "next")
		root := w.start()
		w.await(root.link(aetherv1.CallParent_LINK_DETACHED, to, "detached"))
		detached := w.wantBorrowed("detached")
		root.complete()
		w.WantNone(sweeps)
		detached.complete()
		w.wantRun("next")
	})
}

func TestChildTakesAFreeSlotBeforeItBorrows(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		first := d.server(d.a, echo, oneAtATime())
		d.caller(d.a, "ann").call("tb::w::echo", "root")
		root, second := first.start(), d.server(d.b, "ag::w::echo::2", oneAtATime())
		root.waitFor("tb::w::echo", "child")
		second.wantRun("child")
	})
}

func TestAncestorOnAnotherGatewayLendsOnlyWhileAllBetweenWait(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		a, b := d.server(d.a, agentA, oneAtATime()), d.server(d.b, agentB, &aetherv1.ServeCalls{Concurrency: 2})
		d.caller(d.a, "ann").call(agentA, "root")
		root := a.start()
		leftID := root.child(agentB, "left")
		left := b.start()
		left.waitFor(agentA, "below left")
		a.WantNone(sweeps)
		a.await(leftID)
		running := a.wantBorrowed("below left")

		root.waitFor(agentB, "right")
		right := b.start()
		unread := right.child(agentA, "unread")
		right.waitFor(agentA, "below right")
		running.complete()
		a.wantBorrowed("below right").complete()
		a.WantNone(sweeps)
		b.await(unread)
		a.wantBorrowed("unread")
	})
}

func TestSweepLendsASlotAfterALostRequest(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		a, b := d.server(d.a, agentA, oneAtATime()), d.server(d.b, agentB, oneAtATime())
		d.caller(d.a, "ann").call(agentA, "root")
		a.start().waitFor(agentB, "child")
		child := b.start()
		d.NoticesLost.Store(true)
		child.waitFor(agentA, "grandchild")
		a.WantNone(sweeps)
		d.NoticesLost.Store(false)
		time.Sleep(sweeps)
		a.wantBorrowed("grandchild")
	})
}

func TestRejectedBorrowerReturnsAfterAPause(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		w := d.server(d.a, echo, oneAtATime())
		d.caller(d.a, "ann").call(echo, "root")
		w.start().waitFor(echo, "child")
		claimed{w.Next(), w}.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_REJECT})
		w.WantNone(time.Second / 2)
		time.Sleep(sweeps)
		w.wantBorrowed("child")
	})
}

func TestReconnectedWorkerStillRunsOneBorrowerAtATime(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		w := d.server(d.a, echo, oneAtATime())
		d.caller(d.a, "ann").call(echo, "root")
		root := w.start()
		first, second := root.waitFor(echo, "first"), root.waitFor(echo, "second")
		running := w.wantBorrowed("first")
		w.End(false)
		w = d.server(d.b, echo, oneAtATime())
		running.by = w
		w.await(first, second)
		w.WantNone(sweeps)
		running.waitFor(echo, "grandchild")
		w.wantBorrowed("grandchild").complete()
		running.complete()
		time.Sleep(sweeps)
		w.wantBorrowed("second")
	})
}

// crossed starts a call of each of two agents, and lets each wait for a child that needs the other.
func (d *dispatching) crossed(resumable bool) (onA, onB claimed, forB, forA string) {
	a, b := d.server(d.a, agentA, &aetherv1.ServeCalls{Concurrency: 1, Resumable: resumable}), d.server(d.b, agentB, oneAtATime())
	d.caller(d.a, "ann").call(agentA, "root of a")
	d.caller(d.a, "bob").call(agentB, "root of b", "next root of b")
	onA, onB = a.start(), b.start()
	forB = onA.waitFor(agentB, "for b")
	time.Sleep(sweeps)
	if len(a.released) > 0 {
		d.t.Error("a parent was released without a cycle")
	}
	return onA, onB, forB, onB.waitFor(agentA, "for a")
}

func TestResumableParentIsReleasedFromACycle(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		onA, onB, forB, _ := d.crossed(true)
		a, b := onA.by, onB.by
		if len(a.released) == 0 || len(b.released) > 0 {
			t.Fatalf("%d and %d requests for a release", len(a.released), len(b.released))
		}
		if r := <-a.released; r.GetTaskId() != onA.GetTaskId() || r.GetTurn() != onA.GetTurn() {
			t.Fatalf("the request is %v", r)
		}
		a.Node.Tasks.Queries.UnsubscribeEvents(a.Caller.Session, forB)
		onA.do(&aetherv1.TaskOperation{
			Op:       aetherv1.TaskOperation_OP_TYPE_WAIT_FOR,
			WaitSpec: &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: []string{forB}, WakeOnAny: true},
		})
		a.wantRun("for a")
		onB.complete()
		b.wantRun("for b", "next root of b")
		a.wantRun("root of a")
	})
}

func TestWokenParentBorrowsTheSlotOfItsOwnParent(t *testing.T) {
	withEachQueue(t, func(_ *testing.T, d *dispatching, to string) {
		w := d.server(d.a, echo, &aetherv1.ServeCalls{Concurrency: 1, Resumable: true})
		d.caller(d.b, "ann").call(to, "root")
		w.start().waitFor(to, "child")
		child := w.wantBorrowed("child")
		child.do(&aetherv1.TaskOperation{
			Op:       aetherv1.TaskOperation_OP_TYPE_WAIT_FOR,
			WaitSpec: &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: []string{child.child(to, "grandchild")}, WakeOnAny: true},
		})
		time.Sleep(sweeps / 2)
		w.wantBorrowed("grandchild").complete()
		time.Sleep(time.Second / 2)
		w.wantBorrowed("child")
	})
}

func TestReasonNamesACycleOfOtherParents(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		onA, onB, forB, forA := d.crossed(false)
		onA.by.WantNone(sweeps)
		onA.by.wantReason(forB, "cycle: "+strings.Join([]string{agentB, agentA, agentB}, " -> "))
		onB.by.wantReason(forA, "cycle: "+strings.Join([]string{agentA, agentB, agentA}, " -> "))
		if n := len(onA.by.released) + len(onB.by.released) + len(onB.by.Assignments); n > 0 {
			t.Errorf("the workers got %d frames", n)
		}
	})
}

func TestBranchesOfOneTreeCannotDeadlock(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		top, a, b := d.server(d.a, echo, oneAtATime()), d.server(d.a, agentA, oneAtATime()), d.server(d.b, agentB, oneAtATime())
		d.caller(d.a, "ann").call(echo, "root")
		root := top.start()
		root.waitFor(agentA, "left")
		root.waitFor(agentB, "right")
		left, right := a.start(), b.start()
		left.waitFor(agentB, "for b")
		right.waitFor(agentA, "for a")
		running := b.wantBorrowed("for b")
		a.WantNone(sweeps)
		running.complete()
		left.complete()
		a.wantRun("for a")
	})
}

func TestBorrowerThatWaitsForOtherWorkIsNoCycle(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		a, b := d.server(d.a, agentA, &aetherv1.ServeCalls{Concurrency: 1, Resumable: true}), d.server(d.b, agentB, oneAtATime())
		d.caller(d.a, "ann").call(agentA, "root")
		root := a.start()
		root.waitFor(agentA, "first")
		a.wantBorrowed("first").waitFor(agentB, "slow")
		b.start()
		second := root.waitFor(agentA, "second")
		a.WantNone(sweeps)
		if reason := a.reason(second); len(a.released) > 0 || reason != agentA+" is busy" {
			t.Errorf("%d requests for a release, and the reason %q", len(a.released), reason)
		}
	})
}

func TestChildOfAnOlderTreePrecedesTheCallersNewerRoots(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		a, ann := d.server(d.a, agentA, oneAtATime()), d.caller(d.b, "ann")
		ann.call(agentA, "root")
		ann.call(agentB, "newer root")
		d.caller(d.b, "bob").call(agentB, "bob")
		a.start().child(agentB, "child")
		d.server(d.b, agentB, oneAtATime()).wantRun("bob", "child", "newer root")
	})
}

func TestPriorityOfAChildOrdersOnlyTheCallsOfItsUser(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		a := d.server(d.a, agentA, oneAtATime())
		d.caller(d.b, "bob").call(agentB, "bob")
		d.caller(d.b, "ann").call(agentA, "root")
		root, urgent := a.start(), callTo(agentB, "child")
		urgent.Priority = aetherv1.TaskPriority_TASK_PRIORITY_PREEMPT
		urgent.Call.Parent = &aetherv1.CallParent{TaskId: root.GetTaskId(), Turn: root.GetTurn(), Link: aetherv1.CallParent_LINK_CHILD}
		tasktest.CreateTask(t, a.Session, urgent)
		d.server(d.b, agentB, oneAtATime()).wantRun("bob", "child")
	})
}

func TestParentThatWaitsBehindAnUnreadSiblingIsNoDeadlock(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		a := d.server(d.a, agentA, &aetherv1.ServeCalls{Concurrency: 1, WhenBusy: aetherv1.WhenBusy_WHEN_BUSY_QUEUE})
		d.caller(d.a, "ann").call(agentA, "root")
		root := a.start()
		inConversation := func(text string) string {
			r := callTo(agentA, text)
			r.ContextId, r.Call.Parent = "chat", &aetherv1.CallParent{TaskId: root.GetTaskId(), Turn: root.GetTurn(), Link: aetherv1.CallParent_LINK_CHILD}
			return tasktest.CreateTask(a.t, a.Session, r)
		}
		inConversation("first")
		a.await(inConversation("second"))
		a.wantBorrowed("first").complete()
		a.wantBorrowed("second")
	})
}
