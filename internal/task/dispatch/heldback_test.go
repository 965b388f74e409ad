package dispatch_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

const shortRetention = time.Minute

func withShortRetention(t *testing.T, test func(*testing.T, *dispatching)) {
	withDispatching(t, func(o *task.Options) { o.Retention, o.Keep = shortRetention, store.Retention{Tasks: time.Hour}.Fixed }, test)
}

func (d *dispatching) wantStates(want store.TaskState, ids ...string) {
	d.t.Helper()
	for _, id := range ids {
		if got := tasktest.Stored(d.t, d.Cluster, id); got.State != want {
			d.t.Errorf("the task for %q (call: %v) is %s, want %s", got.Target, got.IsCall(), got.State, want)
		}
	}
}

func TestPausedTimeCountsTowardsNoExpiry(t *testing.T) {
	t.Parallel()
	// The first pause ends just before the work would expire, so no sweep has seen it.
	for _, paused := range []time.Duration{shortRetention - 5*time.Second, 5 * shortRetention / 2} {
		t.Run(paused.String(), func(t *testing.T) {
			withShortRetention(t, func(_ *testing.T, d *dispatching) {
				d.control(echoTasks, tasksPaused)
				ann := d.caller(d.a, "ann")
				held := []string{ann.call(echo, "a"), ann.call(echoTasks, "b"), ann.taskFor("", echo, "c"), ann.taskFor("", echoTasks, "d")}
				other := ann.taskFor("", "tb::w::other", "e")
				time.Sleep(paused)
				d.control(echoTasks, store.AgentControl{})
				time.Sleep(shortRetention - time.Second)
				d.wantStates(store.TaskQueued, held...)
				d.wantStates(store.TaskFailed, other)
				time.Sleep(5 * time.Second)
				d.wantStates(store.TaskFailed, held...)
			})
		})
	}
}

func TestAPauseOfOnlyCallsLetsTasksExpire(t *testing.T) {
	withShortRetention(t, func(_ *testing.T, d *dispatching) {
		d.control(echo, store.AgentControl{Paused: true})
		ann := d.caller(d.a, "ann")
		call, plain := ann.call(echo, "a"), ann.taskFor("", echo, "b")
		time.Sleep(shortRetention / 2)
		d.control(echo, store.AgentControl{})
		time.Sleep(shortRetention/2 + 5*time.Second)
		d.wantStates(store.TaskQueued, call)
		d.wantStates(store.TaskFailed, plain)
	})
}

func TestALimitStopsTheExpiryWhileItsPoolHasAWorker(t *testing.T) {
	withShortRetention(t, func(_ *testing.T, d *dispatching) {
		d.control(echoTasks, store.AgentControl{Running: 1, LimitsTasks: true})
		ann, w := d.caller(d.a, "ann"), d.slotWorker(d.b, echo, 16)
		running, waiting := ann.taskFor("", echoTasks, "a"), ann.taskFor("", echoTasks, "b")
		d.wantReceived(w, "a")
		d.operate(w, running, opClaim)
		time.Sleep(2 * shortRetention)
		d.wantStates(store.TaskQueued, waiting)
		w.End(true)
		time.Sleep(shortRetention + 5*time.Second)
		d.wantStates(store.TaskFailed, waiting)
	})
}
