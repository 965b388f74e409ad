package task

import (
	"context"
	"sync"
	"time"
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
	mu  sync.Mutex
	ids []string // at most maxChores; further ones are dropped and left to the recheck of the waiting task

	unpacked unpacked
}

// noteEnded wakes the dependents of a task, cancels its children and packs its output soon. It does not block.
func (s *Service) noteEnded(id string) {
	e := &s.ended
	e.unpacked.add(id)
	e.mu.Lock()
	defer e.mu.Unlock()
	if len(e.ids) >= maxChores {
		s.stats.Dropped.Add(1)
		return
	}
	e.ids = append(e.ids, id)
	s.chores.add(chore{kind: choreEnded})
}

func (s *Service) findAwaited(ctx context.Context) {
	e := &s.ended
	e.mu.Lock()
	n := min(len(e.ids), maxEnded)
	ids := e.ids[:n:n]
	e.ids = e.ids[n:]
	if len(e.ids) > 0 {
		s.chores.add(chore{kind: choreEnded})
	}
	e.mu.Unlock()
	awaited, err := s.o.Store.AwaitedTasks(ctx, ids)
	s.logFailure("reading the dependents of ended tasks failed", err)
	for _, id := range awaited {
		s.chores.add(chore{kind: choreWake, id: id})
	}
	if n > 1 && n < maxEnded {
		select {
		case <-time.After(endedEvery):
		case <-ctx.Done():
		}
	}
}
