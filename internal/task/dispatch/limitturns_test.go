package dispatch_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// controlEverywhere replaces the control of tb::*::implementation.
func (d *dispatching) controlEverywhere(implementation string, want store.AgentControl) {
	d.t.Helper()
	want.Pool = store.Pool{Workspace: store.AllWorkspaces, Implementation: implementation}
	if _, err := d.b.Tasks.Controls().Change(d.t.Context(), want.Pool, "", func(c *store.AgentControl) { *c = want }); err != nil {
		d.t.Fatal(err)
	}
	time.Sleep(time.Second)
}

// bossOf returns an agent of a workspace, whose requests to echoPool go to the pool of that workspace.
func (d *dispatching) bossOf(workspace string) requester {
	return d.caller(d.a, "ag::"+workspace+"::boss::1")
}

// queueIn creates n tasks for the pool of a workspace. Their payload is its name.
func (d *dispatching) queueIn(workspace string, n int) (lastID string) {
	for range n {
		lastID = d.bossOf(workspace).taskFor("", echoTasks, workspace)
	}
	return lastID
}

func TestPauseOfAllWorkspacesHoldsEachQueueUntilItEnds(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(_ *testing.T, d *dispatching) {
		const agent = "ag::third::echo::1"
		service, worker, other := d.service(d.a, "1"), d.server(d.b, agent, manySlots()), d.slotWorker(d.a, "ag::first::other::1", 1)
		d.controlEverywhere("echo", tasksPaused)
		d.bossOf("first").wantReason(d.queueIn("first", 1), "tb::first::echo is paused: the provider is down")
		d.queueIn("second", 1)
		d.bossOf("third").call(agent, "call")
		d.bossOf("first").taskFor("", "tb::w::other", "another implementation")
		d.wantReceived(other, "another implementation")
		d.wantReceived(service)
		d.wantReceived(worker.Session)

		d.controlEverywhere("echo", store.AgentControl{})
		d.wantReceived(worker.Session, "call")
		d.finishNext(service)
		d.finishNext(service)
	})
}

func TestLimitCountsAllWorkspacesTogether(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(t *testing.T, d *dispatching) {
		const limit = 3
		workers := []*callServer{d.server(d.a, "ag::first::echo::1", manySlots()), d.server(d.b, "ag::second::echo::1", manySlots())}
		d.controlEverywhere("echo", store.AgentControl{Running: limit})
		for _, workspace := range []string{"first", "second"} {
			boss := d.bossOf(workspace)
			boss.call(echoPool, "1", "2", "3")
			time.Sleep(time.Second)
			boss.wantReason(boss.call("ag::"+workspace+"::echo::1", "4", "5", "6"), "(3 in all workspaces together)")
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

func TestOwnLimitOfAWorkspaceCountsNoOtherWorkspace(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(_ *testing.T, d *dispatching) {
		first, second := d.slotWorker(d.a, "ag::first::echo::1", 8), d.slotWorker(d.b, "ag::second::echo::1", 8)
		d.controlEverywhere("echo", store.AgentControl{Running: 4, LimitsTasks: true})
		d.control("tb::second::echo", store.AgentControl{Running: 1, LimitsTasks: true})
		d.queueIn("first", 2)
		d.wantReceived(first, "first", "first")
		d.queueIn("second", 2)
		d.wantReceived(second, "second")
	})
}

// Reading a queue takes a while here. During that time, the large workspace asks for each place that becomes free.
// It asks later if the service is on another gateway, because the turns of two gateways would race for the place.
func TestWorkspacesTakeTurnsUnderTheirLimit(t *testing.T) {
	t.Parallel()
	for name, x := range map[string]struct {
		replicas int
		limit    int32
	}{"the limit is full": {replicas: 3, limit: 1}, "the service is full": {replicas: 1, limit: 3}, "both are full": {replicas: 1, limit: 1}} {
		for _, far := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", on another gateway=", far), func(t *testing.T) {
				var costs queueCosts
				withDispatching(t, costs.configure, func(t *testing.T, d *dispatching) {
					var replicas []*tasktest.Session
					for i := range x.replicas {
						replicas = append(replicas, d.service(map[bool]*tasktest.Node{false: d.a, true: d.b}[far], fmt.Sprint(i)))
					}
					d.controlEverywhere("echo", store.AgentControl{Running: x.limit, LimitsTasks: true})
					for _, workspace := range []string{"large", "large", "medium", "small"} {
						d.queueIn(workspace, 4)
						time.Sleep(time.Second)
					}
					var order []string
					for range 12 {
						time.Sleep(time.Second)
						busy := slices.DeleteFunc(slices.Clone(replicas), func(w *tasktest.Session) bool { return len(w.Assignments) == 0 })
						if len(busy) != 1 {
							t.Fatalf("after %q, %d tasks run", order, len(busy))
						}
						order = append(order, d.runNext(busy[0]))
						if far {
							time.Sleep(time.Second)
						}
						d.queueIn("large", 1)
					}
					all := strings.Join(order, " ")
					if strings.Count(all, "medium") != 4 || strings.Count(all, "small") != 4 {
						t.Errorf("the order is %s", all)
					}
				})
			})
		}
	}
}

func TestWorkspaceThatCannotUseItsTurnHoldsUpNoOther(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(_ *testing.T, d *dispatching) {
		d.slotWorker(d.a, "ag::paused::echo::1", 8)
		w := d.slotWorker(d.b, "ag::served::echo::1", 8)
		d.controlEverywhere("echo", store.AgentControl{Running: 1, LimitsTasks: true})
		d.control("tb::paused::echo", tasksPaused)
		for _, workspace := range []string{"paused", "offline", "served"} {
			d.queueIn(workspace, 3)
		}
		for range 3 {
			d.finishNext(w)
		}
	})
}

func TestChildRunsInItsParentsPlaceUnderALimitOfAllWorkspaces(t *testing.T) {
	withDispatching(t, nil, func(_ *testing.T, d *dispatching) {
		w, stranger := d.server(d.a, echo, manySlots()), d.server(d.a, "ag::other::echo::1", manySlots())
		d.controlEverywhere("echo", store.AgentControl{Running: 1})
		d.bossOf("w").call(echoPool, "parent")
		parent := w.start()
		d.bossOf("other").call(echoPool, "stranger")
		parent.waitFor(echoPool, "child")
		w.wantRun("child")
		stranger.WantNone(sweeps)
		parent.complete()
		stranger.wantRun("stranger")
	})
}

// The parent in each workspace fills the limit for which the child in the other workspace waits.
func TestCycleThroughTwoWorkspacesDoesNotDeadlock(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		var workers []*callServer
		for _, identity := range []string{"ag::first::a::1", "ag::first::b::1", "ag::second::a::1", "ag::second::b::1"} {
			workers = append(workers, d.server(d.a, identity, manySlots()))
		}
		d.controlEverywhere("a", store.AgentControl{Running: 1})
		d.controlEverywhere("b", store.AgentControl{Running: 1})
		d.bossOf("first").call("ag::first::a::1", "parent")
		d.bossOf("second").call("ag::second::b::1", "parent")
		first, second := workers[0].start(), workers[3].start()
		first.waitFor("ag::first::b::1", "child")
		second.waitFor("ag::second::a::1", "child")
		time.Sleep(sweeps)
		if len(startAll(workers...)) == 0 {
			t.Error("both children wait for ever")
		}
	})
}

func TestPauseOfAllWorkspacesCountsTowardsNoExpiry(t *testing.T) {
	withShortRetention(t, func(_ *testing.T, d *dispatching) {
		d.controlEverywhere("echo", tasksPaused)
		id := d.queueIn("first", 1)
		time.Sleep(shortRetention - 5*time.Second)
		d.controlEverywhere("echo", store.AgentControl{})
		time.Sleep(shortRetention - 5*time.Second)
		d.wantStates(store.TaskQueued, id)
		time.Sleep(10 * time.Second)
		d.wantStates(store.TaskFailed, id)
	})
}

func TestLimitForEachCustomerCountsAllWorkspaces(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(_ *testing.T, d *dispatching) {
		first, second := d.slotWorker(d.a, "ag::first::echo::1", 8), d.slotWorker(d.b, "ag::second::echo::1", 8)
		d.controlEverywhere("echo", store.AgentControl{PerCaller: 1, LimitsTasks: true})
		id := d.bossOf("first").taskFor("ann", echoTasks, "ann")
		d.wantReceived(first, "ann")
		d.bossOf("second").taskFor("ann", echoTasks, "ann")
		d.bossOf("second").taskFor("bob", echoTasks, "bob")
		d.wantReceived(second, "bob")
		d.operate(first, id, opClaim, aetherv1.TaskOperation_OP_TYPE_COMPLETE)
		d.wantReceived(second, "ann")
	})
}
