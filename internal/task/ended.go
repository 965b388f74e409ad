package task

import (
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/chore"
	"github.com/aether-gateway/gateway/internal/task/conversation"
)

const (
	// maxEnded is how many ended tasks one statement looks up.
	maxEnded = 1000
	// endedEvery is the time between two lookups while tasks keep ending.
	endedEvery = 25 * time.Millisecond
)

// ended holds the ended tasks whose dependents are not looked up yet. Few tasks have
// dependents, so one statement covers many.
type ended struct {
	mu      sync.Mutex
	ids     []string                // at most chore.MaxQueued; further ones are dropped and left to the recheck of the waiting task
	threads map[string]store.Thread // for those of ids that [conversation.Ended]

	unpacked unpacked
}

// noteEnded wakes the dependents of a task, cancels its children and packs its output soon. It does not block.
func (s *Service) noteEnded(t *store.Task) {
	e, id := &s.ended, t.ID
	e.unpacked.add(id)
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.ids) >= chore.MaxQueued {
		s.stats.Dropped.Add(1)
		return
	}
	e.ids = append(e.ids, id)
	if conversation.Ended(t) {
		if e.threads == nil {
			e.threads = map[string]store.Thread{}
		}
		e.threads[id] = t.Thread()
	}
	s.findAwaitedLater()
}

func (s *Service) findAwaited(ctx context.Context) {
	e := &s.ended
	e.mu.Lock()
	n := min(len(e.ids), maxEnded)
	ids := e.ids[:n:n]
	e.ids = e.ids[n:]
	threads := map[string]store.Thread{}
	for _, id := range ids {
		if thread, ok := e.threads[id]; ok {
			threads[id] = thread
			delete(e.threads, id)
		}
	}
	if len(e.ids) > 0 {
		s.findAwaitedLater()
	}
	e.mu.Unlock()
	awaited, unread, err := s.o.Store.AwaitedTasks(ctx, ids)
	s.errors.LogFailure("reading the dependents of ended tasks failed", err)
	for _, id := range unread {
		s.logUnreadLater(id)
	}
	for _, id := range awaited {
		s.followEndLater(id)
		if thread, ok := threads[id]; ok {
			s.conversations.Arrange(thread)
		}
	}
	if n > 1 && n < maxEnded {
		delay.Sleep(ctx, endedEvery)
	}
}

// followEnd cancels the children of an ended task, and checks the tasks that wait for it.
func (s *Service) followEnd(ctx context.Context, id string) {
	s.errors.LogFailure("cancelling the children of a call failed", s.Cascades.CancelChildren(ctx, id))
	s.Waits.WakeWaiters(ctx, id)
}
