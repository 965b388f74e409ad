package mcpjoin

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/connector/join"
)

// seating has seats whose servers are sessions, and knows which of those are open.
type seating struct {
	*seats
	t     *testing.T
	lives map[string]context.Context // of each caller's last session
}

func withSeats(t *testing.T, limit int, test func(*seating)) {
	synctest.Test(t, func(t *testing.T) {
		server := join.NewServer(join.ServerOptions{})
		defer server.Close()
		s := &seating{t: t, lives: map[string]context.Context{}}
		s.seats = &seats{shared: &seat{server: server}, limit: limit, own: map[string]*seat{}, spawn: func(own *seat, owner string) *join.Server {
			return server.Session(func(_, life context.Context) (<-chan struct{}, error) {
				if open := s.open(); len(open) >= limit {
					t.Errorf("the session of %s begins beside those of %q", owner, open)
				}
				s.lives[owner] = life
				own.link.Store(&link{})
				return nil, nil
			})
		}}
		test(s)
	})
}

func (s *seating) open() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.lives)), func(owner string) bool { return s.lives[owner].Err() != nil })
}

// begin begins a caller's request, a second after the last step.
func (s *seating) begin(owner string) (end func()) {
	s.t.Helper()
	time.Sleep(time.Second)
	_, release, err := s.acquire(s.t.Context(), host{owner: owner})
	if err != nil {
		s.t.Fatalf("%s: %v", owner, err)
	}
	return func() {
		time.Sleep(time.Second)
		release()
	}
}

func (s *seating) wantOpen(owners ...string) {
	s.t.Helper()
	if open := s.open(); !slices.Equal(open, owners) {
		s.t.Errorf("%q have a session, want %q", open, owners)
	}
}

func (s *seating) wantNoSeat(owner string) {
	s.t.Helper()
	if _, _, err := s.acquire(s.t.Context(), host{owner: owner}); !errors.Is(err, errSeatsTaken) {
		s.t.Errorf("%s gets %v, want %v", owner, err, errSeatsTaken)
	}
}

func TestAFurtherCallerEvictsTheSeatThatHasBeenIdleLongest(t *testing.T) {
	withSeats(t, 3, func(s *seating) {
		endAnn := s.begin("ann")
		s.begin("bob")()
		s.begin("cy")()
		endAnn() // her request began first, but has ended last
		s.begin("di")()
		s.wantOpen("ann", "cy", "di")
		s.begin("bob")()
		s.wantOpen("ann", "bob", "di")
	})
}

func TestABusySeatIsNotEvicted(t *testing.T) {
	withSeats(t, 2, func(s *seating) {
		endAnn, endBob := s.begin("ann"), s.begin("bob")
		defer endAnn()
		s.wantNoSeat("cy")
		endBob()
		endLegacyHost := s.secondOf("bob").server.Hold()
		s.wantNoSeat("cy")
		endLegacyHost()
		s.begin("cy")()
		s.wantOpen("ann", "cy")
	})
}

func TestPerCallerKeepsAnIdleSeatUntilItsServerStops(t *testing.T) {
	withSeats(t, 1, func(s *seating) {
		s.neverEvicts = true
		s.begin("ann")()
		s.wantNoSeat("bob")
		time.Sleep(time.Hour)
		s.begin("bob")()
		s.wantOpen("bob")
	})
}
