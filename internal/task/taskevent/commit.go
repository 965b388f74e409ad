package taskevent

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// pending is a batch of events and the result of its statement.
type pending struct {
	events []store.TaskEvent
	stored bool
	err    error
}

// commit stores a batch together with those of other tasks, and reports false if
// its first seq is not the next.
func (s *Service) commit(ctx context.Context, events []store.TaskEvent) (bool, error) {
	p, bytes := &pending{events: events}, 0
	for i := range events {
		bytes += int(events[i].Size())
	}
	if err := s.commits.Do(ctx, events[0].TaskID, bytes, p); err != nil {
		return false, err
	}
	return p.stored, p.err
}

// flush stores a group in one statement. The ids of a group fit into a notice.
func (s *Service) flush(group []*pending) {
	batches := make([][]store.TaskEvent, len(group))
	for i, p := range group {
		batches[i] = p.events
	}
	ctx, cancel := context.WithTimeout(s.ctx, storeTimeout)
	defer cancel()
	stored, err := s.o.Store.AppendTaskEvents(ctx, batches)
	ids := make([]string, len(group))
	for i, p := range group {
		ids[i] = p.events[0].TaskID
		p.stored, p.err = err == nil && stored[i], err
		if p.stored {
			s.hub.offer(p.events)
		} else {
			s.wake(ids[i]) // an earlier try of the statement may have stored it
		}
	}
	s.notify(ids)
}
