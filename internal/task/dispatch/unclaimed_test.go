package dispatch_test

import (
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

const echoPool = "tb::w::echo"

// finishFor claims and completes each call that the worker gets for some time, and returns their number.
func (w *callServer) finishFor(d time.Duration) (finished int) {
	for end := time.After(d); ; finished++ {
		select {
		case a := <-w.Assignments:
			c := claimed{a, w}
			c.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM})
			c.complete()
		case <-end:
			return finished
		}
	}
}

// claimNext reports whether the worker's claim of its oldest assignment succeeds.
func (w *callServer) claimNext() bool {
	a := w.Next()
	op := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: a.GetTaskId(), Turn: a.GetTurn()}
	return w.Node.Tasks.Turns.Apply(w.t.Context(), &w.Caller, op) == nil
}

func resumableSlots(n uint32) *aetherv1.ServeCalls {
	return &aetherv1.ServeCalls{Concurrency: n, Resumable: true}
}

func TestCallsLeaveAWorkerThatHangs(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		hung, healthy := d.server(d.a, echo, resumableSlots(16)), d.server(d.b, "ag::w::echo::2", resumableSlots(16))
		hung.Worker.Notify = func(m *aetherv1.DownstreamMessage) { t.Errorf("%v would keep an SDK from claiming", m) }
		ann := d.caller(d.b, "ann")
		var ids []string
		for range 10 {
			ids = append(ids, ann.call(echoPool, ""))
		}
		if n := healthy.finishFor(5 * time.Second); n != 10 || len(hung.Assignments) != 5 {
			t.Fatalf("%d calls finished in 5 s, and the hung worker got %d", n, len(hung.Assignments))
		}
		for _, id := range ids {
			if call := tasktest.Stored(t, d.Cluster, id); call.Attempt != 1 || call.Replay.Losses != 0 {
				t.Errorf("a call is at attempt %d with %d losses", call.Attempt, call.Replay.Losses)
			}
		}
		time.Sleep(time.Minute)
		ann.call(echoPool, "a", "b")
		if n := healthy.finishFor(time.Millisecond); n != 2 {
			t.Fatalf("the healthy worker got %d of 2 later calls", n)
		}
		for range 5 {
			if hung.claimNext() {
				t.Fatal("a late claim succeeded")
			}
		}
		ann.call(echoPool, "again")
		hung.wantRun("again")
	})
}

func TestHungWorkerIsFoundAlthoughItsCallersGiveUpFirst(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		d.server(d.a, echo, oneAtATime())
		healthy, ann := d.server(d.b, "ag::w::echo::2", oneAtATime()), d.caller(d.a, "ann")
		cancel := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: ann.call(echoPool, "impatient")}
		if err := d.a.Tasks.Turns.Apply(t.Context(), &ann.Caller, cancel); err != nil {
			t.Fatal(err)
		}
		time.Sleep(5 * time.Second)
		ann.call(echoPool, "next")
		healthy.wantRun("next")
	})
}

func TestWorkerThatIsAlwaysSlowStillRunsCalls(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		w := d.server(d.a, echo, oneAtATime())
		d.caller(d.b, "ann").call(to, "")
		for range 3 {
			time.Sleep(10 * time.Second)
			if w.claimNext() {
				return
			}
		}
		t.Error("each claim came too late")
	})
}

func TestClaimThatWaitsForTheStoreKeepsItsCall(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		w := d.server(d.a, echo, oneAtATime())
		id := d.caller(d.b, "ann").call(echoPool, "")
		synctest.Wait()
		other := d.server(d.b, "ag::w::echo::2", oneAtATime())
		w.Worker.Heard(&aetherv1.TaskOperation{TaskId: id, Turn: 1})
		other.WantNone(10 * time.Second)
		if other.finishFor(10*time.Second) != 1 {
			t.Error("the call stayed with a worker that never repeated its claim")
		}
	})
}

func TestCallOfAHungWorkerCountsAsWaiting(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		d.server(d.a, echo, oneAtATime())
		id := d.caller(d.b, "ann").call(to, "")
		time.Sleep(70 * time.Second)
		counts, err := d.Store.CallCounts(t.Context(), time.Now())
		if err != nil || len(counts) != 1 || counts[0].OldestMS == 0 || time.Since(time.UnixMilli(counts[0].OldestMS)) < time.Minute {
			t.Errorf("the counts are %+v, error %v", counts, err)
		}
		want := map[string]string{echo: "its worker has not begun it yet", echoPool: echoPool + " is online, but does not respond"}[to]
		if got := d.b.Tasks.Queries.Explain(t.Context(), new(tasktest.Stored(t, d.Cluster, id))).GetQueueReason(); got != want {
			t.Errorf("the reason is %q, want %q", got, want)
		}
	})
}

func TestHungReplicaLooksFullToItsLauncher(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		session := d.server(d.a, echo, resumableSlots(16)).Worker.Session
		d.caller(d.b, "ann").call(echoPool, "")
		time.Sleep(5 * time.Second)
		replicas := []store.Task{{State: store.TaskRunning, HolderGateway: "a", HolderSession: session}}
		if got := d.b.Tasks.Dispatcher().Activities(t.Context(), replicas)[session]; got.Load != 16 || got.Hung {
			t.Errorf("the activity is %+v", got)
		}
	})
}

func TestHungReplicaIsReplacedOnceItHoldsNoCall(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		w, ann := d.server(d.a, echo, resumableSlots(16)), d.caller(d.b, "ann")
		hung := func() bool {
			replicas := []store.Task{{State: store.TaskRunning, HolderGateway: "a", HolderSession: w.Worker.Session}}
			return d.b.Tasks.Dispatcher().Activities(t.Context(), replicas)[w.Worker.Session].Hung
		}
		blocking := ann.call(echoPool, "blocks")
		w.start()
		ann.call(echoPool, "waits")
		time.Sleep(35 * time.Second)
		if hung() {
			t.Error("the replica may still work on its call")
		}
		if err := d.b.Tasks.Turns.Apply(t.Context(), &ann.Caller, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: blocking}); err != nil {
			t.Fatal(err)
		}
		tasktest.Patience.Await(t, "the replica counts as hung", hung)
	})
}

func TestUnclaimedCallDoesNotKeepAReplicaAfterItsReportTimeout(t *testing.T) {
	for _, callAfter := range []time.Duration{0, 20 * time.Second} {
		t.Run(callAfter.String(), func(t *testing.T) {
			withDispatching(t, nil, func(t *testing.T, d *dispatching) {
				w := d.server(d.a, echo, oneAtATime())
				id := tasktest.CreateTask(t, w.Session, &aetherv1.CreateTaskRequest{TaskType: "export", ReportTimeoutMs: 2000})
				if err := tasktest.Operate(t, w.Session, aetherv1.TaskOperation_OP_TYPE_CLAIM, id); err != nil {
					t.Fatal(err)
				}
				time.Sleep(callAfter)
				d.caller(d.b, "ann").call(echo, "")
				time.Sleep(time.Minute)
				replicas := []store.Task{{State: store.TaskRunning, HolderGateway: "a", HolderSession: w.Worker.Session}}
				if got := d.b.Tasks.Dispatcher().Activities(t.Context(), replicas)[w.Worker.Session]; !got.Hung {
					t.Errorf("the activity is %+v", got)
				}
			})
		})
	}
}
