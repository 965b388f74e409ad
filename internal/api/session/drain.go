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
	// maxEnding is how many sessions a stopping gateway ends at once. The last writes of a whole
	// crowd would exceed their time limits.
	maxEnding = 256
	// minPatience and maxPatience bound how long a slow client keeps its place among them.
	minPatience, maxPatience = 100 * time.Millisecond, time.Second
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
	places, patience := make(chan struct{}, maxEnding), patienceFor(ctx, len(all))
	turn, interval := time.Now(), m.reconnectInterval(len(users))
	for _, s := range all {
		select {
		case places <- struct{}{}:
			go func() {
				s.awaitLastWrites(ctx, patience)
				<-places
			}()
		case <-ctx.Done(): // the rest ends at once
		}
		after := rand.N(reconnectWithin)
		if s.kind == acl.User { // a worker must return within its grace window
			after += max(time.Until(turn), 0)
			turn = turn.Add(interval)
		}
		s.urgent(signalFrame(aetherv1.Signal_SIGNAL_TYPE_GRACEFUL_DISCONNECT, "the gateway is shutting down", "DRAINING", after))
		s.end(cause{err: errDraining(), flush: true, receipts: true})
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

// patienceFor returns how long each of so many sessions may wait for its client before the next one
// ends too. It reserves the time that the last sends may need for their receipts.
func patienceFor(ctx context.Context, sessions int) time.Duration {
	deadline, ok := ctx.Deadline()
	if !ok {
		return maxPatience
	}
	share := (time.Until(deadline) - unreadTimeout) / time.Duration(sessions/maxEnding+1)
	return min(max(share, minPatience), maxPatience)
}

// awaitLastWrites waits for the teardown, unless the session needs longer than patience to send its last frame.
// So slow servers delay a drain, but slow clients hardly do.
func (s *Session) awaitLastWrites(ctx context.Context, patience time.Duration) {
	select {
	case <-s.tornDown:
	case <-ctx.Done():
	case <-time.After(patience):
	}
	select {
	case <-s.pumpDone:
		_ = awaitTeardowns(ctx, []*Session{s}) // Drain reports a timeout
	default:
	}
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
