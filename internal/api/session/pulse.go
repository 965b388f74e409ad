package session

import (
	"context"
	"crypto/subtle"
	"slices"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// A pulse is a proof of life that arrives beside the stream, on any gateway. Its ticket has the
// form GATEWAY/SESSION/SECRET. A pulse only keeps the session: the scheduler never learns of it.

const (
	// kindPulse carries a ticket to its session's gateway. An empty response rejects it.
	kindPulse = "session.pulse"
	// maxPulseTicket bounds a ticket, in bytes.
	maxPulseTicket = 256
	// maxRelayedPulses bounds the pulses that wait for other gateways. Further ones are rejected.
	maxRelayedPulses = 256
)

// pulseTicket returns the ticket for the ConnectionAck, or "" if the client has promised nothing.
func (s *Session) pulseTicket() string {
	if s.liveness.secret == "" {
		return ""
	}
	return s.m.o.Presence.Self().ID + "/" + s.id + "/" + s.liveness.secret
}

func errPulseTicket() error {
	return status.Error(codes.Unauthenticated, "the pulse ticket is invalid, or its session has ended")
}

// Pulse records a proof of life for a session of any gateway. The error is the status of the request.
func (m *Manager) Pulse(ctx context.Context, ticket string) error {
	if len(ticket) > maxPulseTicket {
		return errPulseTicket()
	}
	gateway, _, _ := strings.Cut(ticket, "/")
	if gateway != m.o.Presence.Self().ID {
		return m.relayPulse(ctx, gateway, ticket)
	}
	accepted := m.notePulse(ticket)
	if !accepted {
		return errPulseTicket()
	}
	return nil
}

// notePulse records the pulse of a local session. It reports false if no session has the ticket.
func (m *Manager) notePulse(ticket string) bool {
	_, rest, _ := strings.Cut(ticket, "/")
	id, secret, _ := strings.Cut(rest, "/")
	s := m.session(id)
	if s == nil || secret == "" || subtle.ConstantTimeCompare([]byte(secret), []byte(s.liveness.secret)) != 1 {
		return false
	}
	s.liveness.lastPulse.Store(m.uptime.Load())
	return true
}

func (m *Manager) relayPulse(ctx context.Context, gateway, ticket string) error {
	live, certain := m.o.Presence.Instances()
	known := slices.ContainsFunc(live, func(i presence.Instance) bool { return i.ID == gateway })
	switch {
	case !known && certain, m.o.Peers == nil:
		return errPulseTicket()
	case !known:
		return unavailable(time.Second, "the session's location is temporarily unknown")
	}
	select {
	case m.pulsePermits <- struct{}{}:
		defer func() { <-m.pulsePermits }()
	default:
		return unavailable(time.Second, "too many pulses wait for other gateways")
	}
	response, err := m.o.Peers.Call(ctx, gateway, kindPulse, []byte(ticket))
	switch {
	case err != nil:
		return unavailable(time.Second, "the gateway that holds the session does not respond")
	case len(response) == 0:
		return errPulseTicket()
	}
	return nil
}

// relayedPulse handles a request of kindPulse.
func (m *Manager) relayedPulse(_ context.Context, ticket []byte) []byte {
	accepted := m.notePulse(string(ticket))
	if !accepted {
		return nil
	}
	return []byte("accepted")
}
