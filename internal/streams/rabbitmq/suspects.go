package rabbitmq

import (
	"sync"
	"time"
)

// suspectFor is how long after a failed login an endpoint is used only as a last resort.
const suspectFor = 10 * time.Second

// suspects are the endpoints with a recent failed login. A dead node behind a proxy occupies one of
// the few login slots for a whole timeout. Calls that wait for the live nodes to elect a leader
// must not queue up behind it. The zero value is ready to use, and safe for concurrent use.
type suspects struct {
	mu    sync.Mutex
	until map[int]time.Time // by the endpoint's index
}

// record records the result of a login.
func (s *suspects) record(endpoint int, err error) {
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

// order returns the indexes of count endpoints in rotation from first, with the suspects last.
// healthy is the number of the others.
func (s *suspects) order(first, count int) (order []int, healthy int) {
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
