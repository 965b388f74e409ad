package dispatch_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// crash ends a worker as its launcher would, and returns the next replica.
func (d *dispatching) crash(w *callServer, running ...claimed) *callServer {
	w.End(false)
	for _, c := range running {
		if _, err := d.a.Tasks.Writer.Change(d.t.Context(), c.GetTaskId(), machine.WorkerExited{Identity: w.Identity, Session: w.Worker.Session}); err != nil {
			d.t.Fatal(err)
		}
	}
	synctest.Wait()
	return d.server(d.a, echo, resumableSlots(16))
}

func (w *callServer) startAll() (running []claimed) {
	for synctest.Wait(); len(w.Assignments) > 0; {
		running = append(running, w.start())
	}
	return running
}

func TestCallThatCrashesItsWorkersFailsAlone(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		w := d.server(d.a, echo, resumableSlots(16))
		want := map[string]store.TaskState{
			d.caller(d.b, "bob").call(to, "harmless"):   store.TaskCompleted,
			d.caller(d.b, "alice").call(to, "poison"):   store.TaskFailed,
			d.caller(d.b, "carol").call(to, "harmless"): store.TaskCompleted,
		}
		for running := w.startAll(); len(running) > 0; running = w.startAll() {
			if slices.ContainsFunc(running, func(c claimed) bool { return c.text() == "poison" }) {
				w = d.crash(w, running...)
				continue
			}
			for _, c := range running {
				c.complete()
			}
		}
		for id, state := range want {
			if call := tasktest.Stored(t, d.Cluster, id); call.State != state {
				t.Errorf("the call of %s is %s, want %s", call.Creator, call.State, state)
			}
		}
	})
}

func TestQueuedSuspectsDelayNoOtherCall(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		ann := d.caller(d.b, "ann")
		for range 2 * store.MaxCallsWanted {
			d.rewrite(ann.call(to, "suspect"), func(call *store.Task) { call.Replay.Required, call.Replay.Losses = true, 2 })
		}
		ann.call(to, "ordinary")
		running := d.server(d.a, echo, resumableSlots(16)).startAll()
		if len(running) != 2 || running[1].text() != "ordinary" {
			t.Errorf("the worker runs %d calls, want one suspect and the ordinary call", len(running))
		}
	})
}

func TestSuspectThatWaitsForAnotherMakesProgress(t *testing.T) {
	t.Parallel()
	for name, leaves := range map[string]bool{"parent leaves": true, "parent cannot leave": false} {
		t.Run(name, func(t *testing.T) {
			withEachQueue(t, func(_ *testing.T, d *dispatching, to string) {
				w := d.server(d.a, echo, resumableSlots(16))
				d.caller(d.b, "ann").call(to, "parent")
				parent := w.start()
				time.Sleep(time.Millisecond)
				child := parent.child(to, "child")
				w = d.crash(w, parent, w.start())
				w = d.crash(w, w.startAll()...)
				parent = w.start()
				w.await(child)
				w.WantNone(2 * time.Second)
				if leaves {
					parent.leaveFor(child)
				}
				if w.finishFor(15*time.Second) == 0 {
					d.t.Error("the child did not run")
				}
			})
		})
	}
}

func TestSuspectsRunTogetherAfterTheHarmfulCallHasFailed(t *testing.T) {
	withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
		w := d.server(d.a, echo, resumableSlots(16))
		d.caller(d.b, "ann").call(to, "poison", "a", "b", "c")
		for range 5 {
			w = d.crash(w, w.startAll()...)
		}
		if n := len(w.startAll()); n != 3 {
			t.Errorf("%d of the 3 harmless calls run", n)
		}
	})
}
