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
	// A drain expects to need endingTime for each session, up to maxDrainTime.
	endingTime, maxDrainTime = 750 * time.Microsecond, 15 * time.Second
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
		// New messages wait for the next session. They would delay the drain, and many would be delivered twice.
		s.sub.Stop()
		if s.kind == acl.User {
			users = append(users, s)
		} else {
			workers = append(workers, s)
		}
	}
	all := slices.Concat(workers, users)
	pace := drainPace{places: make(chan struct{}, maxEnding), patience: patienceFor(ctx, len(all))}
	expected := min(time.Duration(len(all))*endingTime, maxDrainTime)
	m.drainTime.Store(int64(expected))
	// The users return afterwards. Their new sessions would slow the servers down while the drain,
	// which has a deadline, needs them.
	turn, interval := time.Now().Add(expected), m.reconnectInterval(len(users))
	for i, s := range all {
		if i == len(workers) && len(all) > maxEnding {
			// Workers return at once. The crowd must not delay the release of their leases.
			waiting, cancel := context.WithTimeout(ctx, pace.patience)
			_ = awaitTeardowns(waiting, workers) // a slow worker ends beside the users
			cancel()
		}
		pace.await(ctx, s)
		after := rand.N(reconnectWithin)
		if s.kind == acl.User { // a worker must return within its grace window
			after += max(time.Until(turn), 0)
			turn = turn.Add(interval)
		}
		s.recovery.request() // the next gateway then needs less of its cache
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

// lastWrite returns the context of an ended session's commit or release. During a drain these writes
// queue behind those of the other sessions, so they get the drain's time too.
func (s *Session) lastWrite() (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithoutCancel(s.st.Context()), releaseTimeout+time.Duration(s.m.drainTime.Load()))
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
