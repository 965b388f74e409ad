package session

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
)

const (
	// reconnectWithin is the shortest period over which the clients of a stopping gateway spread
	// their reconnects.
	reconnectWithin = 2 * time.Second
	// drainWave is how many sessions a stopping gateway ends at once. The last writes of a whole
	// crowd would exceed their time limits.
	drainWave = 500
	// maxWaveWait bounds how long a slow client delays the next wave.
	maxWaveWait = time.Second
)

// Drain asks every client to reconnect, ends all sessions, and waits for them until ctx ends. The
// manager rejects new sessions from now on.
func (m *Manager) Drain(ctx context.Context) error {
	if m.o.Tasks != nil {
		m.o.Tasks.Dispatcher().Drain()
	}
	m.mu.Lock()
	m.draining = true
	m.mu.Unlock()

	// Workers go first, because they get no more work here.
	var workers, users []*Session
	for _, s := range m.all() {
		if s.kind == acl.User {
			users = append(users, s)
		} else {
			workers = append(workers, s)
		}
	}
	all := slices.Concat(workers, users)
	waves := slices.Collect(slices.Chunk(all, drainWave))
	turn, interval := time.Now(), m.reconnectInterval(len(users))
	for i, wave := range waves {
		for _, s := range wave {
			after := rand.N(reconnectWithin)
			if s.kind == acl.User { // a worker must return within its grace window
				after += max(time.Until(turn), 0)
				turn = turn.Add(interval)
			}
			s.urgent(signalFrame(aetherv1.Signal_SIGNAL_TYPE_GRACEFUL_DISCONNECT, "the gateway is shutting down", "DRAINING", after))
			s.end(cause{err: errDraining(), flush: true, receipts: true})
		}
		awaitWave(ctx, wave, len(waves)-i)
	}
	return awaitTeardowns(ctx, all)
}

// reconnectInterval returns the time between the reconnects of two users that the other gateways can
// admit, if they have this gateway's rate. No user waits longer than after a rejection.
func (m *Manager) reconnectInterval(users int) time.Duration {
	gateways, _ := m.o.Presence.Instances()
	others := max(len(gateways)-1, 1)
	return min(m.admission.interval()/time.Duration(others), maxAdmissionWait/time.Duration(max(users, 1)))
}

// awaitWave waits for the first of the remaining waves, for at most its share of the time. It
// reserves the time that the last wave's sends may need for their receipts.
func awaitWave(ctx context.Context, wave []*Session, remaining int) {
	limit := maxWaveWait
	if deadline, ok := ctx.Deadline(); ok {
		limit = min(limit, (time.Until(deadline)-unreadTimeout)/time.Duration(remaining))
	}
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	_ = awaitTeardowns(ctx, wave) // Drain waits for the slow sessions at its end
}

func awaitTeardowns(ctx context.Context, sessions []*Session) error {
	for _, s := range sessions {
		select {
		case <-s.tornDown:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	return nil
}
