package dispatch_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// withEachSweptTaskQueue is withEachTaskQueue with the periodic jobs, which end backoffs.
func withEachSweptTaskQueue(t *testing.T, test func(t *testing.T, d *dispatching, to string)) {
	t.Parallel()
	for name, to := range map[string]string{"target": echo, "pool": echoTasks, "fair pool": echoTasks} {
		t.Run(name, func(t *testing.T) {
			withDispatching(t, func(o *task.Options) { o.FairQueues = name == "fair pool" }, func(t *testing.T, d *dispatching) { test(t, d, to) })
		})
	}
}

// queueWithAttempts creates a task for each text, and returns their ids.
func (d *dispatching) queueWithAttempts(to string, attempts int32, texts ...string) (ids []string) {
	creator := d.caller(d.b, backend)
	for _, text := range texts {
		r := plainTask(to, text)
		r.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: attempts, InitialDelayMs: 1, MaxDelayMs: 1}
		ids = append(ids, tasktest.CreateTask(d.t, creator.Session, r))
	}
	return ids
}

// queueSuspects creates tasks that have lost two workers, and begin their third attempt.
func (d *dispatching) queueSuspects(to string, attempts int32, texts ...string) []string {
	ids := d.queueWithAttempts(to, attempts, texts...)
	for _, id := range ids {
		d.rewrite(id, func(t *store.Task) { t.Attempt, t.Replay.Losses = 3, store.SuspectLosses })
	}
	return ids
}

// claimAll claims the tasks that a worker has got after two seconds.
func (d *dispatching) claimAll(w *tasktest.Session) (running []*aetherv1.TaskAssignment) {
	for time.Sleep(2 * time.Second); len(w.Assignments) > 0; {
		a := w.Next()
		d.operate(w, a.GetTaskId(), opClaim)
		running = append(running, a)
	}
	return running
}

// crashWithTasks is [dispatching.crash] for a worker of tasks.
func (d *dispatching) crashWithTasks(w *tasktest.Session, running []*aetherv1.TaskAssignment) *tasktest.Session {
	w.End(false)
	for _, a := range running {
		if _, err := d.a.Tasks.Writer.Change(d.t.Context(), a.GetTaskId(), machine.WorkerExited{Identity: w.Identity, Session: w.Worker.Session}); err != nil {
			d.t.Fatal(err)
		}
	}
	time.Sleep(2 * time.Second) // the backoffs end
	return d.slotWorker(d.a, echo, 16)
}

func isPoison(a *aetherv1.TaskAssignment) bool { return string(a.GetPayload()) == "poison" }

func TestTasksThatCrashTheirWorkersFailAlone(t *testing.T) {
	withEachSweptTaskQueue(t, func(t *testing.T, d *dispatching, to string) {
		texts := []string{"a", "poison", "b", "c", "poison", "d", "e"}
		ids, w := d.queueWithAttempts(to, 3, texts...), d.slotWorker(d.a, echo, 16)
		for running := d.claimAll(w); len(running) > 0; running = d.claimAll(w) {
			if slices.ContainsFunc(running, isPoison) {
				w = d.crashWithTasks(w, running)
				continue
			}
			for _, a := range running {
				d.operate(w, a.GetTaskId(), opComplete)
			}
		}
		for i, id := range ids {
			want := store.TaskCompleted
			if texts[i] == "poison" {
				want = store.TaskFailed
			}
			if got := tasktest.Stored(t, d.Cluster, id); got.State != want {
				t.Errorf("the task %q is %s, want %s", texts[i], got.State, want)
			}
		}
	})
}

func TestSuspectTasksRunTogetherAfterTheHarmfulOneHasFailed(t *testing.T) {
	withEachSweptTaskQueue(t, func(t *testing.T, d *dispatching, to string) {
		d.queueSuspects(to, 3, "poison")
		d.queueSuspects(to, 4, "a", "b", "c")
		w := d.slotWorker(d.a, echo, 16)
		running := d.claimAll(w)
		if len(running) != 1 {
			t.Fatalf("%d suspects run, want 1", len(running))
		}
		d.wantReceived(d.crashWithTasks(w, running), "a", "b", "c")
	})
}

func TestASuspectTaskKeepsOthersFromItsWorkerForALimitedTime(t *testing.T) {
	t.Parallel()
	for attempts, patience := range map[int32]time.Duration{4: time.Minute, 3: 5 * time.Minute} {
		t.Run(patience.String(), func(t *testing.T) {
			withDispatching(t, nil, func(t *testing.T, d *dispatching) {
				ids := d.queueSuspects(echoTasks, attempts, "long", "next")
				w := d.slotWorker(d.a, echo, 16)
				d.claimAll(w)
				w.WantNone(patience - time.Second)
				waiting := tasktest.Stored(t, d.Cluster, ids[1])
				if reason := d.a.Tasks.Dispatcher().Reason(&waiting); !strings.Contains(reason, "lost several workers") {
					t.Errorf("the reason is %q", reason)
				}
				time.Sleep(4 * time.Second)
				d.wantReceived(w, "next")
			})
		})
	}
}

func TestTheEndOfASuspectTaskStartsTheNextAtOnce(t *testing.T) {
	withEachTaskQueue(t, func(_ *testing.T, d *dispatching, to string) {
		ids := d.queueSuspects(to, 3, "first", "next")
		w := d.slotWorker(d.a, echo, 16)
		d.wantReceived(w, "first")
		d.operate(w, ids[0], opClaim, opComplete)
		d.wantReceived(w, "next")
	})
}

func TestQueuedSuspectsDelayNoOtherTask(t *testing.T) {
	withEachTaskQueue(t, func(_ *testing.T, d *dispatching, to string) {
		d.queueSuspects(to, 3, slices.Repeat([]string{"suspect"}, store.MaxCallsWanted+4)...)
		failing := d.queueWithAttempts(to, 1, "ordinary")[0]
		w := d.slotWorker(d.a, echo, 16)
		d.wantReceived(w, "ordinary", "suspect")
		// The other gateway queues it again.
		d.operate(w, failing, opClaim, opFail)
		d.operate(d.caller(d.b, backend).Session, failing, aetherv1.TaskOperation_OP_TYPE_RETRY)
		d.wantReceived(w, "ordinary")
	})
}

// The handler of the call may be waiting for that task.
func TestASuspectCallAndASuspectTaskShareAWorkerOnlyAfterThePatience(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		d.rewrite(d.caller(d.b, "ann").call(echo, "call"), func(call *store.Task) { call.Replay.Required, call.Replay.Losses = true, store.SuspectLosses })
		d.queueSuspects(echo, 3, "task")
		w := d.server(d.a, echo, resumableSlots(16))
		first := w.Next() // either may come first
		if err := w.Node.Tasks.Turns.Apply(t.Context(), &w.Caller, &aetherv1.TaskOperation{Op: opClaim, TaskId: first.GetTaskId()}); err != nil {
			t.Fatal(err)
		}
		w.WantNone(59 * time.Second)
		time.Sleep(4*time.Minute + 5*time.Second)
		if len(w.Assignments) != 1 {
			t.Error("the second suspect did not run")
		}
	})
}
