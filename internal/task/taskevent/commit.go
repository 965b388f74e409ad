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

// commit admits a batch to the quota, and stores it together with those of other tasks. It reports
// false if its first seq is not the next. custom is [Write.Commit].
func (s *Service) commit(ctx context.Context, after *head, events []store.TaskEvent, custom CommitFunc) (bool, error) {
	total := events[len(events)-1].Bytes
	done, err := s.o.Reserve(ctx, after.task.Workspace, total-after.last.Bytes, total)
	if err != nil {
		return false, err
	}
	defer done()
	p := &pending{events: events}
	if custom != nil {
		p.stored, p.err = custom(events)
		s.announce([]*pending{p})
	} else if err := s.commits.Do(ctx, events[0].TaskID, int(Size(events)), p); err != nil {
		return false, err
	}
	if p.stored && s.o.OnOutput != nil {
		s.o.OnOutput(after.task, events)
	}
	return p.stored, p.err
}

// flush stores a group in one statement.
func (s *Service) flush(group []*pending) {
	batches := make([][]store.TaskEvent, len(group))
	for i, p := range group {
		batches[i] = p.events
	}
	ctx, cancel := context.WithTimeout(s.ctx, storeTimeout)
	defer cancel()
	stored, err := s.o.Store.AppendTaskEvents(ctx, batches)
	for i, p := range group {
		p.stored, p.err = err == nil && stored[i], err
	}
	s.announce(group)
}

// announce passes the results of a group to the readers.
func (s *Service) announce(group []*pending) {
	out := s.newOutbox()
	for _, p := range group {
		u := &update{ID: p.events[0].TaskID, Stored: true} // an earlier try of the statement may have stored it
		if p.stored {
			u.Events = p.events
		}
		s.apply(u, nil)
		out.addAppend(u)
	}
	out.send()
}
