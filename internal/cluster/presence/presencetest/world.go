package presencetest

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// World is the suite's environment: gateways with shared leases, and their clock.
type World interface {
	// Gateways returns two started gateways that grant leases. A single-gateway implementation
	// returns the same one twice.
	Gateways() (a, b *Member)
	// Advance moves the clock. Live gateways send the heartbeats that are due.
	// In a new world, the next heartbeats are due within half of [presence.HandOverTimeout].
	Advance(d time.Duration)
	Now() time.Time
}

// Member is a gateway with its handler.
type Member struct {
	presence.Gateway
	*Handler
}

// Handler is a [presence.Handler] with scripted yields. It records its calls.
type Handler struct {
	mu     sync.Mutex
	yields map[string]func(context.Context) ([]byte, bool)
	asked  []string
	lost   map[string]error
}

var _ presence.Handler = (*Handler)(nil)

// OnYield sets how a session yields. By default it does not hand over.
func (h *Handler) OnYield(session string, f func(context.Context) ([]byte, bool)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.yields == nil {
		h.yields = map[string]func(context.Context) ([]byte, bool){}
	}
	h.yields[session] = f
}

// Yield implements [presence.Handler].
func (h *Handler) Yield(ctx context.Context, session string) ([]byte, bool) {
	h.mu.Lock()
	h.asked = append(h.asked, session)
	f := h.yields[session]
	h.mu.Unlock()
	if f == nil {
		return nil, false
	}
	return f(ctx)
}

// Lost implements [presence.Handler].
func (h *Handler) Lost(lease presence.Lease, reason error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.lost == nil {
		h.lost = map[string]error{}
	}
	if before := h.lost[lease.SessionID]; before != nil {
		reason = fmt.Errorf("lost twice: %w, %w", before, reason)
	}
	h.lost[lease.SessionID] = reason
}

// LostSession returns the reason why a session was reported lost, or nil.
func (h *Handler) LostSession(session string) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.lost[session]
}

// AwaitLost waits until a session is reported lost, and returns why. The report may follow the
// loss of the lease, from another goroutine.
func (h *Handler) AwaitLost(t *testing.T, session string) error {
	t.Helper()
	testwait.Eventually(t, "the handler has lost "+session, func() bool { return h.LostSession(session) != nil })
	return h.LostSession(session)
}

// Asked returns the sessions that were asked to yield.
func (h *Handler) Asked() []string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return append([]string(nil), h.asked...)
}

// Take makes a claim, and fails the test unless it succeeds.
func Take(t *testing.T, g presence.Registry, c presence.Claim) presence.ClaimResult {
	t.Helper()
	grant, err := g.Claim(t.Context(), c)
	if err != nil {
		t.Fatalf("claim of %q for %s: %v", c.Names, c.SessionID, err)
	}
	if grant.Lease.SessionID != c.SessionID || len(grant.Lease.Names) != len(c.Names) {
		t.Fatalf("claim of %q for %s: got %+v", c.Names, c.SessionID, grant.Lease)
	}
	if grant.Lease.Lost() {
		t.Fatalf("the lease of %s is lost at once", c.SessionID)
	}
	return grant
}

// WantHeld makes a claim, and fails the test unless it returns [presence.ErrHeld].
func WantHeld(t *testing.T, g presence.Registry, c presence.Claim) {
	t.Helper()
	grant, err := g.Claim(t.Context(), c)
	if !errors.Is(err, presence.ErrHeld) {
		t.Fatalf("claim of %q for %s: got %+v, %v, want ErrHeld", c.Names, c.SessionID, grant, err)
	}
}

func named(session string, names ...string) presence.Claim {
	return presence.Claim{SessionID: session, Names: names}
}

func resuming(resume, session string, names ...string) presence.Claim {
	return presence.Claim{SessionID: session, Names: names, Resume: resume}
}

func release(t *testing.T, g presence.Leases, lease presence.Lease) {
	t.Helper()
	if err := g.Release(t.Context(), lease); err != nil {
		t.Fatalf("release of %s: %v", lease.SessionID, err)
	}
}
