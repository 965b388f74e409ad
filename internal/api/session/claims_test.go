package session

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/aether-gateway/gateway/internal/wire/budget"
)

func TestOneSmallRequestWaitsForItsClaim(t *testing.T) {
	t.Parallel()
	var c claims
	var started []string
	request := func(name, taskID string, size int) {
		c.after(taskID, size, func() { started = append(started, name) })
	}
	c.begin("a")
	request("large", "a", maxFollowerBytes+1)
	request("first", "a", maxFollowerBytes)
	c.begin("a") // a repeated claim
	request("second", "a", 1)
	request("of another task", "b", 1)
	c.end("a")
	c.end("a")
	request("late", "a", 1)
	if want := []string{"large", "second", "of another task", "first", "late"}; !slices.Equal(started, want) {
		t.Errorf("started %q, want %q", started, want)
	}
}

// measuredStream reports a size for the current frame.
type measuredStream struct {
	Stream
	size int
}

func (s *measuredStream) FrameSize() int       { return s.size }
func (*measuredStream) ChargeTo(*budget.Claim) {}
func (*measuredStream) AfterSent(func())       {}

func TestRequestThatWaitsForAClaimIsChargedForItsOwnFrame(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		const small, beyondTheBudget = 100, 1 << 30
		s := r.connect(serviceOf("w"))
		takeFrames(s)
		stream := &measuredStream{Stream: s.st}
		s.st, s.memory = stream, budget.New(beyondTheBudget/2).Claim("worker")
		for _, c := range []struct {
			name           string
			own, next      int
			runs, rejected int
		}{
			{name: "before a large frame", own: small, next: beyondTheBudget, runs: 1},
			{name: "in a large frame", own: beyondTheBudget, next: small, rejected: 1},
		} {
			runs := 0
			s.claims.begin("task")
			stream.size = c.own
			s.enqueueAfterClaim("task", "read", small, func(context.Context) { runs++ })
			rejected := takeFrames(s)
			if runs > 0 {
				t.Errorf("%s: the request has run before the end of the claim", c.name)
			}
			stream.size = c.next
			s.claims.end("task")
			rejected += takeFrames(s)
			if runs != c.runs || rejected != c.rejected {
				t.Errorf("%s: %d runs and %d rejections, want %d and %d", c.name, runs, rejected, c.runs, c.rejected)
			}
		}
	})
}

func TestRequestThatFindsTheQueueFullAfterItsClaimIsRejectedAndFreed(t *testing.T) {
	withRig(t, func(t *testing.T, r *rig) {
		const share = 1 << 20
		s := r.connect(serviceOf("w"))
		takeFrames(s)
		s.memory = budget.New(2 * share).Claim("worker")
		s.claims.begin("task")
		s.enqueueAfterClaim("task", "read", maxFollowerBytes, func(context.Context) { t.Error("the rejected request has run") })
		unblock := make(chan struct{})
		for s.enqueue(1, func(context.Context) { <-unblock }) == nil {
			synctest.Wait()
		}
		s.claims.end("task")
		if rejections := takeFrames(s); rejections != 1 {
			t.Errorf("%d rejections, want 1", rejections)
		}
		if s.memory.Grow(share) == nil {
			t.Error("the queued requests are not charged")
		}
		close(unblock)
		synctest.Wait()
		if err := s.memory.Grow(share); err != nil {
			t.Errorf("the rejected request is still charged: %v", err)
		}
	})
}
