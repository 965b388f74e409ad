package dispatch_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

const (
	backend = "ag::w::backend::1"

	opClaim    = aetherv1.TaskOperation_OP_TYPE_CLAIM
	opComplete = aetherv1.TaskOperation_OP_TYPE_COMPLETE
	opFail     = aetherv1.TaskOperation_OP_TYPE_FAIL
)

var tasksPaused = store.AgentControl{Paused: true, PausesTasks: true, PauseReason: "the provider is down"}

// withEachTaskQueue runs a test for each way in which a task can wait. No sweep hides a queue that is not served.
func withEachTaskQueue(t *testing.T, test func(t *testing.T, d *dispatching, to string)) {
	t.Parallel()
	for name, x := range map[string]struct {
		to        string
		configure func(*task.Options)
	}{"target": {echo, tasktest.NoSweeps}, "pool": {echoTasks, tasktest.NoSweeps}, "fair pool": {echoTasks, fairQueues}} {
		t.Run(name, func(t *testing.T) {
			withDispatching(t, x.configure, func(t *testing.T, d *dispatching) { test(t, d, x.to) })
		})
	}
}

// taskFor creates a task with a viewer, which may be empty.
func (r requester) taskFor(viewer, to, text string) string {
	r.t.Helper()
	request := plainTask(to, text)
	request.Viewer = viewer
	return tasktest.CreateTask(r.t, r.Session, request)
}

func (d *dispatching) operate(s *tasktest.Session, id string, ops ...aetherv1.TaskOperation_OpType) {
	d.t.Helper()
	for _, op := range ops {
		if err := tasktest.Operate(d.t, s, op, id); err != nil {
			d.t.Fatal(op, err)
		}
	}
}

// wantReceived checks the payloads of a worker's new assignments, in alphabetical order.
func (d *dispatching) wantReceived(w *tasktest.Session, want ...string) {
	d.t.Helper()
	if got := slices.Sorted(slices.Values(received(w))); !slices.Equal(got, want) {
		d.t.Errorf("%s got %q, want %q", w.Identity, got, want)
	}
}

func (d *dispatching) wantRunnable(to string, want store.TaskCount) {
	d.t.Helper()
	q := store.CallQueue{Target: to}
	if to == echoTasks {
		q = store.CallQueue{Pool: store.Pool{Workspace: "w", Implementation: "echo"}}
	}
	controls := d.a.Tasks.Controls()
	queued, _ := d.Store.CountQueued(d.t.Context(), q, 100)
	if got, err := controls.Runnable(d.t.Context(), q, queued, 100); got != want || err != nil {
		d.t.Errorf("%+v could run, want %+v: %v", got, want, err)
	}
	if held := controls.HoldsAll(d.t.Context(), q); held != (want == store.TaskCount{}) {
		d.t.Errorf("the controls hold all: %v", held)
	}
}

func TestPausedTasksWaitWithTheReasonAndKeepTheirOrder(t *testing.T) {
	withEachTaskQueue(t, func(t *testing.T, d *dispatching, to string) {
		w, ann := d.slotWorker(d.a, echo, 8), d.caller(d.b, "ann")
		running := ann.taskFor("", to, "running")
		d.wantReceived(w, "running")
		d.control(echoTasks, tasksPaused)
		d.operate(w, running, opClaim, opComplete)
		ann.taskFor("", to, "first")
		id := ann.taskFor("", to, "second")
		w.WantNone(sweeps)
		ann.wantReason(id, to+" is paused: the provider is down")
		d.wantRunnable(to, store.TaskCount{})
		if err := tasktest.Operate(t, w, opClaim, id); err == nil {
			t.Error("a worker has claimed a paused task by its id")
		}
		d.control(echoTasks, store.AgentControl{})
		if got := received(w); !slices.Equal(got, []string{"first", "second"}) {
			t.Errorf("after the pause, the worker got %q", got)
		}
	})
}

// lateReads delays a gateway's reads of queues, and delays those of payloads further.
type lateReads struct{ tappedTasks }

func (s lateReads) QueuedTasks(ctx context.Context, f store.TaskFilter, limit int) ([]store.Task, error) {
	time.Sleep(10 * time.Millisecond)
	return s.tappedTasks.QueuedTasks(ctx, f, limit)
}

func (s lateReads) TaskPayload(ctx context.Context, id string) ([]byte, error) {
	time.Sleep(100 * time.Millisecond)
	return s.tappedTasks.TaskPayload(ctx, id)
}

// Both gateways serve the queue after a resume. The worker's gateway reads it while it delivers the other's first offer.
func TestTwoGatewaysThatServeOneQueueKeepItsOrder(t *testing.T) {
	configure := func(o *task.Options) {
		tasktest.NoSweeps(o)
		if o.Presence.Self().ID == "a" {
			o.Store = lateReads{o.Store}
		}
	}
	withDispatching(t, configure, func(t *testing.T, d *dispatching) {
		w, ann := d.slotWorker(d.a, echo, 8), d.caller(d.b, "ann")
		d.control(echoTasks, tasksPaused)
		want := ann.queueTasks(echo, 3)
		w.WantNone(time.Second)
		d.control(echoTasks, store.AgentControl{})
		if got := received(w); !slices.Equal(got, want) {
			t.Errorf("the worker got %q, want %q", got, want)
		}
	})
}

func TestControlsOfCallsLeaveTasksAlone(t *testing.T) {
	withEachTaskQueue(t, func(_ *testing.T, d *dispatching, to string) {
		w, ann := d.server(d.a, echo, manySlots()), d.caller(d.b, "ann")
		d.control(echoTasks, store.AgentControl{Paused: true, Running: 1, PerCaller: 1})
		ann.queueTasks(to, 2)
		d.wantReceived(w.Session, "0", "1")
		d.control(echoTasks, store.AgentControl{Running: 1, PerCaller: 1})
		ann.call(to, "the tasks do not count")
		w.wantRun("the tasks do not count")
	})
}

func TestLimitOfTasksCountsByCustomer(t *testing.T) {
	withEachTaskQueue(t, func(_ *testing.T, d *dispatching, to string) {
		w, creator := d.slotWorker(d.a, echo, 64), d.caller(d.b, backend)
		d.control(echoTasks, store.AgentControl{Paused: true, PausesTasks: true, PerCaller: 1, LimitsTasks: true})
		ids := map[string]string{}
		for i := range 80 { // more than one read of the queue
			text := fmt.Sprint("ann ", i)
			ids[text] = creator.taskFor("ann", to, text)
		}
		for _, text := range []string{"bob 0", "bob 1"} {
			ids[text] = creator.taskFor("bob", to, text)
		}
		d.caller(d.a, "us::bob::2").taskFor("", to, "bob 2")
		creator.taskFor("", to, "backend 0")
		creator.taskFor("", to, "backend 1")
		d.control(echoTasks, store.AgentControl{PerCaller: 1, LimitsTasks: true})
		d.wantReceived(w, "ann 0", "backend 0", "bob 0")
		creator.wantReason(ids["bob 1"], to+" is at its limit of running tasks (1 per customer)")
		d.wantRunnable(to, store.TaskCount{})
		d.operate(w, ids["bob 0"], opClaim, opFail)
		d.wantReceived(w, "bob 1")
		d.operate(creator.Session, ids["ann 0"], aetherv1.TaskOperation_OP_TYPE_CANCEL)
		d.wantReceived(w, "ann 1")
	})
}

func TestOnlyTasksWithinTheLimitsAskForReplicas(t *testing.T) {
	withEachTaskQueue(t, func(t *testing.T, d *dispatching, to string) {
		w, creator := d.slotWorker(d.a, echo, 1), d.caller(d.b, backend)
		var last string
		for _, viewer := range strings.Fields("ann ann ann ann bob bob bob eve") {
			last = creator.taskFor(viewer, to, viewer)
		}
		d.wantReceived(w, "ann")
		d.wantRunnable(to, store.TaskCount{Tasks: 7})
		d.control(echoTasks, store.AgentControl{PerCaller: 2, LimitsTasks: true})
		d.wantRunnable(to, store.TaskCount{Tasks: 4})
		if reason := creator.reason(last); strings.Contains(reason, "limit") {
			t.Errorf("a task that waits for a slot says %q", reason)
		}
		d.control(echoTasks, store.AgentControl{Running: 3, LimitsTasks: true})
		d.wantRunnable(to, store.TaskCount{Tasks: 2})
	})
}

func TestLimitOfTasksHoldsAcrossGatewaysAndQueues(t *testing.T) {
	withDispatching(t, tasktest.NoSweeps, func(t *testing.T, d *dispatching) {
		const limit, other = 3, "ag::w::echo::2"
		workers := []*tasktest.Session{d.slotWorker(d.a, echo, 8), d.slotWorker(d.b, other, 8)}
		d.control(echoTasks, store.AgentControl{Running: limit, LimitsTasks: true})
		for _, to := range []string{echoTasks, echo, other} {
			d.caller(d.a, "ann").queueTasks(to, 2)
			d.caller(d.b, "bob").queueTasks(to, 2)
		}
		for left := 12; left > 0; left-- {
			time.Sleep(time.Second)
			if n := len(workers[0].Assignments) + len(workers[1].Assignments); n != min(left, limit) {
				t.Fatalf("%d of %d tasks run", n, left)
			}
			d.runNext(workers[slices.IndexFunc(workers, func(w *tasktest.Session) bool { return len(w.Assignments) > 0 })])
		}
	})
}

func TestCallsAndTasksShareALimitAndBothGetItsRoom(t *testing.T) {
	withEachTaskQueue(t, func(t *testing.T, d *dispatching, to string) {
		const each = 30
		w, ann := d.server(d.a, echo, manySlots()), d.caller(d.b, "ann")
		d.control(echoTasks, store.AgentControl{PerCaller: 1, LimitsTasks: true})
		ann.call(to, slices.Repeat([]string{"call"}, each)...)
		ann.queueTasks(to, each)
		var order []string
		for range 2 * each {
			if time.Sleep(time.Second); len(w.Assignments) != 1 {
				t.Fatalf("after %q, %d run", order, len(w.Assignments))
			}
			a := w.Next()
			order = append(order, string(a.GetPayload()))
			if a.GetCall() == nil {
				d.operate(w.Session, a.GetTaskId(), opClaim, opComplete)
			} else {
				w.Assignments <- a
				w.start().complete()
			}
		}
		if slices.Index(order, "0") >= each || !slices.Contains(order[1:each], "call") {
			t.Errorf("one kind has waited for all of the other: %q", order)
		}
	})
}

func TestTaskThatWaitsLeavesItsLimitAndCanContinue(t *testing.T) {
	withEachTaskQueue(t, func(_ *testing.T, d *dispatching, to string) {
		w, ann := d.slotWorker(d.a, echo, 8), d.caller(d.b, "ann")
		d.control(echoTasks, store.AgentControl{Running: 1, LimitsTasks: true})
		first := ann.taskFor("", to, "first")
		ann.taskFor("", to, "second")
		d.wantReceived(w, "first")
		d.operate(w, first, opClaim, aetherv1.TaskOperation_OP_TYPE_PAUSE)
		d.wantReceived(w, "second")
		d.operate(w, first, aetherv1.TaskOperation_OP_TYPE_RESUME, opComplete)
	})
}

func TestHeldTaskLaunchesNoWorker(t *testing.T) {
	withLaunches(t, func(t *testing.T, l *launches) {
		d := &dispatching{Cluster: l.Cluster, t: t, a: l.a, b: l.b}
		ann := d.caller(d.a, "ann")
		before := ann.taskFor("", echo, "it is a launch already")
		d.control(echoTasks, tasksPaused)
		after := ann.taskFor("", "ag::w::echo::2", "it becomes one later")
		orchestrator := l.a.Orchestrator("1")
		orchestrator.WantNone(time.Minute)
		ann.wantReason(before, "is paused")
		ann.wantReason(after, "is paused")
		if launches := l.Launches("ag::w::echo::2"); len(launches) > 0 {
			t.Errorf("a paused task has taken its target's launch: %v", launches)
		}

		d.control(echoTasks, store.AgentControl{Running: 1, LimitsTasks: true})
		first := orchestrator.Next()
		d.operate(orchestrator, first.GetTaskId(), opClaim)
		orchestrator.WantNone(sweeps)
		ann.wantReason(map[string]string{before: after, after: before}[first.GetTaskId()], "at its limit")
		d.operate(l.a.MustLaunch(first), first.GetTaskId(), opComplete)
		orchestrator.Next()
	})
}
