package orchestrator

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// An unclaimed launch gets its reason once. It uses up no attempt, and goes to the first
// matching orchestrator.
func TestUnclaimedLaunchGetsAReason(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	var ahead atomic.Int64
	s := w.gateway("a", func(o *Options) {
		o.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	})
	w.register(s, "echo")
	w.orchestrator(s, "of another profile", "other")
	s.Trigger(echo, "us::u::1", "w")
	queued := w.state(echo, store.TaskQueued, 1)
	if queued.Reason != "" {
		t.Errorf("a new launch has the reason %q", queued.Reason)
	}
	ahead.Store(int64(unclaimedAfter + time.Second))
	s.reportUnclaimed()
	reported := w.state(echo, store.TaskQueued, 1)
	if !strings.Contains(reported.Reason, "profile process") {
		t.Errorf("the reason is %q", reported.Reason)
	}
	s.reportUnclaimed()
	if again := w.state(echo, store.TaskQueued, 1); again.Rev != reported.Rev {
		t.Error("the same reason was written again")
	}
	if _, err := s.o.Registry.Remove(context.Background(), "echo", ""); err != nil {
		t.Fatal(err)
	}
	w.register(s, "other") // an empty registry disables the service
	eventually(t, func() bool { _, ok := s.o.Registry.Find("echo", "w"); return !ok }, "removed")
	s.reportUnclaimed()
	if x := w.state(echo, store.TaskQueued, 1); !strings.Contains(x.Reason, "no longer registered") {
		t.Errorf("the reason is %q", x.Reason)
	}
	w.register(s, "echo")
	if a := w.orchestrator(s, "1", "process").next(); a.GetTaskId() != queued.ID {
		t.Errorf("assigned %s, want %s", a.GetTaskId(), queued.ID)
	}
	if x := w.state(echo, store.TaskAssigned, 1); x.Reason != "" {
		t.Errorf("the assigned launch still has the reason %q", x.Reason)
	}
}
