package query

import (
	"math"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// NewOutline returns a call that the caller has just created, from memory and without its request and events. Its
// state may be an earlier one. The result is nil if the call must be read from the store.
func (s *Service) NewOutline(c *access.Caller, id string) *Snapshot {
	if t := s.o.Events.Expected(c.Session, id); t != nil && s.o.Access.Roles(c, t) != 0 {
		return s.outline(t)
	}
	return nil
}

// KeepAnswer collects the events of a call that the caller has just created with a payload. It precedes the
// subscription. completed ends that, and returns the filled snapshot if the call has completed and all its
// events are in memory. Otherwise it returns nil.
func (s *Service) KeepAnswer(c *access.Caller, id string, payload []byte) (completed func() *Snapshot) {
	take := s.o.Events.Keep(c.Session, id)
	return func() *Snapshot {
		known, events := take()
		if known == nil || s.o.Access.Roles(c, known) == 0 {
			return nil
		}
		t, last := *known, events[len(events)-1]
		if last.Kind != store.EventStatus || last.Name != string(store.TaskCompleted) || last.Attempt != t.Attempt {
			return nil
		}
		t.State, t.Reason, t.ChangedAt, t.EndedAt = store.TaskCompleted, string(last.Data), last.At, last.At
		folded, err := taskevent.Fold(sourceOf(events), &t, last.Seq, math.MaxInt)
		if err != nil {
			return nil
		}
		x := s.outline(&t)
		x.Request, x.Events, x.LastSeq = conversation.RequestOf(&t, payload), folded.Events, uint64(folded.LastSeq)
		return x
	}
}

// sourceOf yields copies, because subscriptions share the events.
func sourceOf(events []store.TaskEvent) store.EventSource {
	return func(take func(*store.TaskEvent) bool) error {
		for _, e := range events {
			if !take(&e) {
				break
			}
		}
		return nil
	}
}
