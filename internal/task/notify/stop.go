package notify

import (
	"context"
	"maps"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

const (
	// repeatStopAfter is the delay before an unconfirmed notice to a worker is repeated.
	repeatStopAfter = 5 * time.Second
	maxStops        = 4096
)

// stops holds the notices to workers that the log has not confirmed, with the time of their last send. It also holds
// those of [Service.NotifyRepeater].
type stops struct {
	mu   sync.Mutex
	sent map[*aetherv1.ProgressUpdate]time.Time // at most maxStops; further notices are sent only once
}

func (p *stops) forget(u *aetherv1.ProgressUpdate) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.sent, u)
}

// NotifyStop notifies a worker that its task was cancelled, paused or ended by another principal.
func (s *Service) NotifyStop(after *store.Task, worker string) {
	u := s.noticeOf(after, worker)
	u.Source, u.MessageId = after.Creator, ""
	s.sendStop(u)
}

func (s *Service) sendStop(u *aetherv1.ProgressUpdate) {
	s.stops.mu.Lock()
	if _, known := s.stops.sent[u]; known || len(s.stops.sent) < maxStops {
		s.stops.sent[u] = s.o.Now()
	}
	s.stops.mu.Unlock()
	s.o.Errors.LogFailure("notifying a task's worker failed", s.o.Notify(u, func() { s.stops.forget(u) }))
}

// RepeatStops repeats the notices to workers that the log has not confirmed. It drops one whose worker or creator
// has the task in another state by now, as after a resume.
func (s *Service) RepeatStops(ctx context.Context) error {
	s.stops.mu.Lock()
	sent := maps.Clone(s.stops.sent)
	s.stops.mu.Unlock()
	for u, at := range sent {
		if s.o.Now().Sub(at) < repeatStopAfter {
			continue
		}
		switch t, found, err := s.o.Store.Task(ctx, u.GetTaskId()); {
		case err != nil:
			return err
		case !found, string(t.State) != u.GetState() && knowsState(&t, u.GetRecipient()):
			s.stops.forget(u)
		default:
			s.sendStop(u)
		}
	}
	return nil
}

// knowsState reports whether an identity learns of a task's later states in another way.
func knowsState(t *store.Task, identity string) bool {
	return identity == t.AssignedTo || identity == t.Creator || machine.IsOtherCreator(t, identity)
}
