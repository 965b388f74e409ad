package orchestrator

import (
	"errors"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
)

// Whenever an orchestrator dies, the identity gets one launch and one worker, and only an
// attempt that reached the orchestrator counts. The start deadline is an hour, so no case
// depends on it.
func TestOrchestratorKilledAtEachStep(t *testing.T) {
	t.Parallel()
	// second checks that another orchestrator completes the launch.
	second := func(t *testing.T, w *world, s *Service, first *aetherv1.TaskAssignment, attempt int32) {
		t.Helper()
		next := w.orchestrator(s, "2", "process").next()
		if first != nil && next.GetTaskId() != first.GetTaskId() {
			t.Errorf("another task: %s, %s", first.GetTaskId(), next.GetTaskId())
		}
		w.state(echo, store.TaskAssigned, attempt)
		if _, _, err := w.connect(s, next, "of the second"); err != nil {
			t.Fatal(err)
		}
		w.state(echo, store.TaskRunning, attempt)
		if n := len(w.launches(echo)); n != 1 {
			t.Errorf("%d launches", n)
		}
	}
	rejected := func(t *testing.T, w *world, s *Service, a *aetherv1.TaskAssignment) {
		t.Helper()
		if _, _, err := w.connect(s, a, "of the first"); !errors.Is(err, auth.ErrTaskToken) {
			t.Errorf("a worker with the dead attempt's token: %v", err)
		}
	}

	t.Run("before it claims", func(t *testing.T) {
		t.Parallel()
		w, a, b := twoGateways(t)
		w.orchestrator(a, "1", "process").disconnect(false)
		a.Trigger(echo, "us::u::1", "w")
		w.state(echo, store.TaskQueued, 1)
		second(t, w, b, nil, 1)
	})
	t.Run("after the claim is stored, before it is delivered", func(t *testing.T) {
		t.Parallel()
		w, a, b := twoGateways(t)
		dead := make(chan struct{})
		var first *testOrchestrator
		first = w.orchestratorWith(a, "1", func(*aetherv1.TaskAssignment) bool {
			w.hold(first.id, false)
			first.leave(false)
			close(dead)
			return false
		})
		a.Trigger(echo, "us::u::1", "w")
		<-dead
		w.state(echo, store.TaskQueued, 1)
		second(t, w, b, nil, 1)
	})
	t.Run("after the claim, before the process starts", func(t *testing.T) {
		t.Parallel()
		w, a, b := twoGateways(t)
		first, got := claimed(w, a)
		first.disconnect(false)
		second(t, w, b, got, 2)
		rejected(t, w, b, got)
	})
	t.Run("after the process has started, before that connects", func(t *testing.T) {
		t.Parallel()
		w, a, b := twoGateways(t)
		first, got := claimed(w, a)
		first.disconnect(false)
		w.state(echo, store.TaskQueued, 2)
		rejected(t, w, b, got) // its process is alive, and connects too late
		second(t, w, b, got, 2)
	})
	t.Run("after the worker has connected", func(t *testing.T) {
		t.Parallel()
		w, a, b := twoGateways(t)
		first, got := claimed(w, a)
		if _, _, err := w.connect(b, got, "of the first"); err != nil {
			t.Fatal(err)
		}
		first.disconnect(false)
		w.orchestrator(b, "2", "process").wantNone(resumeWait + 300*time.Millisecond)
		w.state(echo, store.TaskRunning, 1)
	})
	t.Run("before it reports a failed start", func(t *testing.T) {
		t.Parallel()
		w, a, b := twoGateways(t)
		first, got := claimed(w, a)
		first.disconnect(true) // the process has exited, and so has the orchestrator
		second(t, w, b, got, 2)
	})
}
