package rabbitmq

import (
	"sync"
	"time"
)

// suspectFor is how long an endpoint at which a login has failed is asked only if
// no other one lets the driver in.
const suspectFor = 10 * time.Second

// suspects are the endpoints at which a login has failed lately. A dead node behind
// a proxy costs a whole time-out, and one of the few places for logins; openings
// that wait for the living ones to elect a leader must not queue up there. The zero
// value is ready, and safe for concurrent use.
type suspects struct {
	mu    sync.Mutex
	until map[int]time.Time // by the endpoint's index
}

// note records how a login went.
func (s *suspects) note(endpoint int, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		delete(s.until, endpoint)
		return
	}
	if s.until == nil {
		s.until = map[int]time.Time{}
	}
	s.until[endpoint] = time.Now().Add(suspectFor)
}

// order returns the indexes of count endpoints, round from first, the suspects last;
// sound is how many come before those.
func (s *suspects) order(first, count int) (order []int, sound int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var last []int
	for i := range count {
		if n := (first + i) % count; time.Now().Before(s.until[n]) {
			last = append(last, n)
		} else {
			order = append(order, n)
		}
	}
	return append(order, last...), len(order)
}
