package task

import (
	"sync"
	"time"
)

// uptime records since when this gateway has accepted connections without an
// interruption. A gateway ends an attempt only if it accepted connections during
// the whole window in which the worker could have connected.
type uptime struct {
	mu       sync.Mutex
	since    time.Time
	checked  time.Time // the last call of accepting, on the monotonic clock
	draining bool
}

// suspendedAfter is the gap between two checks that shows that the process was suspended. A job
// checks every second.
const suspendedAfter = 10 * time.Second

func (u *uptime) interrupt(now time.Time) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.since = now
}

// Drain records that the gateway accepts no more connections.
func (s *Service) Drain() {
	s.uptime.mu.Lock()
	defer s.uptime.mu.Unlock()
	s.uptime.draining = true
}

// accepting reports whether the gateway accepts connections, and since when.
func (s *Service) accepting() (since time.Time, ok bool) {
	ok = s.o.Accepting()
	u := &s.uptime
	u.mu.Lock()
	defer u.mu.Unlock()
	suspended := !u.checked.IsZero() && time.Since(u.checked) > suspendedAfter
	u.checked = time.Now()
	if ok = ok && !u.draining; !ok || suspended {
		u.since = s.o.Now()
	}
	return u.since, ok
}

// interrupted reports whether the gateway stopped accepting connections after a
// time, and clients have not had a full grace window to reconnect since.
func (s *Service) interrupted(after time.Time) bool {
	since, ok := s.accepting()
	return !ok || after.Before(since.Truncate(time.Millisecond)) && s.o.Now().Before(since.Add(s.o.Grace))
}
