package dispatch_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func manySlots() *aetherv1.ServeCalls { return &aetherv1.ServeCalls{Concurrency: 64} }

// control replaces the pause and the limits of an address.
func (d *dispatching) control(to string, want store.AgentControl) {
	d.t.Helper()
	a, _ := address.Parse(to)
	want.Pool = store.Pool{Workspace: a.Workspace(), Implementation: a.Implementation()}
	if !strings.HasPrefix(to, "tb::") {
		want.Target = to
	}
	if _, err := d.b.Tasks.Controls().Change(d.t.Context(), want.Pool, want.Target, func(c *store.AgentControl) { *c = want }); err != nil {
		d.t.Fatal(err)
	}
	synctest.Wait()
}

// startAll claims all calls that some workers have got.
func startAll(workers ...*callServer) (calls []claimed) {
	synctest.Wait()
	for _, w := range workers {
		for len(w.Assignments) > 0 {
			calls = append(calls, w.start())
		}
	}
	return calls
}

func TestPausedCallsWaitWithTheReason(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		w, ann := d.server(d.a, echo, oneAtATime()), d.caller(d.a, "ann")
		ann.call(to, "running")
		running := w.start()
		d.control(echoPool, store.AgentControl{Paused: true, PauseReason: "the provider is down"})
		running.complete()
		id := ann.call(to, "first", "second")
		w.WantNone(sweeps)
		ann.wantReason(id, to+" is paused: the provider is down")
		if err := tasktest.Operate(t, w.Session, aetherv1.TaskOperation_OP_TYPE_CLAIM, id); err == nil {
			t.Error("a worker has claimed a paused call by its id")
		}
		d.control(echoPool, store.AgentControl{})
		w.wantRun("first", "second")
	})
}

func TestPauseOfOneAgentLeavesItsPoolAlone(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(_ *testing.T, d *dispatching) {
		w, ann := d.server(d.a, echo, manySlots()), d.caller(d.b, "ann")
		d.control(echo, store.AgentControl{Paused: true})
		ann.call(echo, "direct")
		ann.call(echoPool, "pool")
		w.wantRun("pool")
		d.control(echo, store.AgentControl{})
		w.wantRun("direct")
	})
}

func TestLimitHoldsAcrossGatewaysAndQueues(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(t *testing.T, d *dispatching) {
		const limit, other = 3, "ag::w::echo::2"
		workers := []*callServer{d.server(d.a, echo, manySlots()), d.server(d.b, other, manySlots())}
		d.control(echoPool, store.AgentControl{Running: limit})
		ann, bob := d.caller(d.a, "ann"), d.caller(d.b, "bob")
		for _, to := range []string{echoPool, echo, other} {
			bob.call(to, "1", "2", "3")
			ann.wantReason(ann.call(to, "4"), "is at its limit of running calls (3 in all)")
		}
		var running []claimed
		for left := 12; left > 0; left-- {
			running = append(running, startAll(workers...)...)
			if len(running) != min(left, limit) {
				t.Fatalf("%d of %d calls run", len(running), left)
			}
			running[0].complete()
			running = running[1:]
		}
	})
}

func TestCallersAtTheirLimitHoldUpNoOther(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		const callers = store.MaxCallers + 2
		w := d.server(d.a, echo, manySlots())
		d.control(to, store.AgentControl{Paused: true})
		for i := range callers {
			d.caller(d.b, fmt.Sprint("user", i)).call(to, fmt.Sprint(i), fmt.Sprint(i))
		}
		d.control(to, store.AgentControl{PerCaller: 1})
		running := startAll(w)
		if len(running) != callers {
			t.Fatalf("%d calls of %d callers run", len(running), callers)
		}
		running[3].complete()
		w.wantRun(running[3].text())
		w.WantNone(sweeps)
	})
}

func TestChildrenRunOneAtATimeInTheirParentsPlace(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		w := d.server(d.a, echo, manySlots())
		d.control(to, store.AgentControl{Running: 1, PerCaller: 1})
		d.caller(d.b, "ann").call(to, "parent", "next")
		parent := w.start()
		w.await(parent.child(to, "child 1"), parent.child(to, "child 2"))
		for range 2 {
			child := w.start()
			w.WantNone(sweeps)
			child.complete()
		}
		w.WantNone(sweeps)
		parent.complete()
		w.wantRun("next")
	})
}

func TestParentsThatWaitWithoutACycleKeepTheLimit(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		front, middle, tool := d.server(d.a, agentA, manySlots()), d.server(d.b, agentB, manySlots()), d.server(d.a, echo, oneAtATime())
		d.control(agentB, store.AgentControl{Running: 1})
		d.caller(d.a, "bob").call(echo, "long")
		tool.start()
		d.caller(d.a, "ann").call(agentA, "1", "2")
		for _, root := range startAll(front) {
			root.waitFor(agentB, "middle")
		}
		middle.start().waitFor(echo, "queued")
		middle.WantNone(sweeps)
	})
}

func TestIdleParentGivesUpItsPlaceInALimit(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		w := d.server(d.a, echo, resumableSlots(8))
		d.control(echoPool, store.AgentControl{Running: 1})
		d.caller(d.b, "ann").call(echoPool, "parent", "next")
		parent := w.start()
		child := parent.waitFor("ag::w::offline::1", "child")
		time.Sleep(sweeps)
		parent.leaveFor(child)
		w.wantRun("next")
	})
}

// Agents call each other at random, and get their limits while the roots already run.
func TestTreesNeverDeadlockOnLimits(t *testing.T) {
	t.Parallel()
	for seed := range uint64(4) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			withDispatching(t, nil, func(t *testing.T, d *dispatching) {
				random, pools := rand.New(rand.NewPCG(seed, 1)), []string{"tb::w::a", "tb::w::b"}
				workers := []*callServer{d.server(d.a, agentA, manySlots()), d.server(d.b, agentB, manySlots())}
				for _, pool := range pools {
					d.caller(d.a, "ann").call(pool, "r")
					d.caller(d.b, "bob").call(pool, "r")
					d.control(pool, store.AgentControl{Running: 1 + random.Int32N(2), PerCaller: random.Int32N(2)})
				}
				var running []claimed
				children := map[string][]string{}
				isOpen := func(id string) bool { return !tasktest.Stored(t, d.Cluster, id).State.Over() }
				for progressAt := time.Now(); time.Since(progressAt) < 2*sweeps; time.Sleep(time.Second) {
					for _, call := range startAll(workers...) {
						running, progressAt = append(running, call), time.Now()
						for i := range 3 - len(call.text()) { // a root has two children, and each of those has one
							child := call.waitFor(pools[random.IntN(2)], fmt.Sprint(call.text(), i))
							children[call.GetTaskId()] = append(children[call.GetTaskId()], child)
						}
					}
					running = slices.DeleteFunc(running, func(call claimed) bool {
						done := !slices.ContainsFunc(children[call.GetTaskId()], isOpen)
						if done {
							call.complete()
						}
						return done
					})
					if len(running) == 0 {
						return
					}
				}
				t.Fatalf("%d calls wait for ever", len(running))
			})
		})
	}
}
