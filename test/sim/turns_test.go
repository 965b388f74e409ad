//go:build integration

package sim

import (
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// staleLimit is how long after the loss of its call a worker may still begin a step. It trusts a
// confirmation for one second, and a slow confirmation may take four.
const staleLimit = 5 * time.Second

// turns records when the handlers of resumable calls began. It is safe for concurrent use.
type turns struct {
	mu    sync.Mutex
	began map[string]map[uint64]time.Time // by call and turn
}

func (l *turns) begin(c *client.Call) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.began == nil {
		l.began = map[string]map[uint64]time.Time{}
	}
	if l.began[c.ID] == nil {
		l.began[c.ID] = map[uint64]time.Time{}
	}
	l.began[c.ID][c.Turn()] = time.Now()
}

// replacedAt returns when the first later turn of a call began, or forever.
func (l *turns) replacedAt(c *client.Call) time.Time {
	l.mu.Lock()
	defer l.mu.Unlock()
	first := forever
	for turn, began := range l.began[c.ID] {
		if turn > c.Turn() && began.Before(first) {
			first = began
		}
	}
	return first
}

// checkHeld checks that a worker which begins a step still has its call.
func (r *run) checkHeld(p *process, c *client.Call, step string) {
	const promise = "a worker begins no step of a call that it has lost"
	t, found, err := r.w.Database.Store().Task(context.Background(), c.ID)
	if err != nil || !found || !p.Alive() {
		return
	}
	now, replaced := time.Now(), r.turns.replacedAt(c)
	switch {
	case t.State.Over() && now.Sub(t.EndedAt) > staleLimit:
		r.violate(promise, "%s began %s at %s; the call was %s at %s", p.Name, step, clock(now), t.State, clock(t.EndedAt))
	case now.Sub(replaced) > staleLimit && !r.timeline.rolledBack(t.CreatedAt, now):
		r.violate(promise, "%s began %s at %s; a later turn began at %s", p.Name, step, clock(now), clock(replaced))
	}
}
