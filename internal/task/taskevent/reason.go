package taskevent

import (
	"context"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// explainAfter is how long a call is queued before its readers get the reason. A worker that starts
// together with its caller has that time to connect.
const explainAfter = 2 * time.Second

// QueueReason says why a call is queued, or that it waits for room.
type QueueReason struct {
	Text string
	// Unknown reports that the call's target is not registered and has never connected.
	Unknown bool
	// Turn is that of a running call, and otherwise 0. A reader drops its reason when the call's status changes.
	Turn int64
}

// LongQueued reports whether a call has been queued for so long that its readers get the reason.
func LongQueued(t *store.Task, now time.Time) bool {
	return t.IsCall() && t.State == store.TaskQueued && now.Sub(t.ChangedAt) >= explainAfter
}

func (x *subscription) wantsReason() bool { return x.request.GetExplainQueue() }

func (s *Service) needsReason(t *store.Task, readers []*subscription) bool {
	waits := LongQueued(t, s.o.Now()) || s.o.RoomReason != nil && s.o.RoomReason(t) != ""
	return waits && slices.ContainsFunc(readers, (*subscription).wantsReason)
}

// explainQueues queues the reasons of calls for the readers that do not have them.
func (s *Service) explainQueues(calls []*store.Task, readers map[string][]*subscription) {
	if len(calls) == 0 || s.o.ExplainQueues == nil {
		return
	}
	ctx, cancel := context.WithTimeout(s.ctx, storeTimeout)
	defer cancel()
	reasons := s.o.ExplainQueues(ctx, calls)
	s.hub.mu.Lock()
	defer s.hub.mu.Unlock()
	for _, t := range calls {
		reason := reasons[t.ID]
		for _, x := range readers[t.ID] {
			if reason.Text != "" && x.wantsReason() && x.failure == nil && x.reason != reason {
				x.reason, x.newReason = reason, true
				s.hub.enqueue(x)
			}
		}
	}
}

// takeReason returns a reason once, and otherwise nil. The caller holds hub.mu.
func (x *subscription) takeReason() *QueueReason {
	if !x.newReason {
		return nil
	}
	x.newReason = false
	return new(x.reason)
}

// sendReason sends a reason, unless the sink is full or the subscriber has seen a queued call start since.
func (s *Service) sendReason(x *subscription, reason *QueueReason) {
	started := x.last.Kind == store.EventStatus && x.last.Name != string(store.TaskQueued)
	if x.sink.Ready() && (reason.Turn != 0 || !started) {
		x.send(&aetherv1.TaskEventBatch{QueueReason: reason.Text, TargetUnknown: reason.Unknown})
		return
	}
	s.hub.mu.Lock()
	defer s.hub.mu.Unlock()
	x.reason = QueueReason{} // the next poll tries again
}
