package task

import (
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// uptime records since when this gateway has accepted connections without an
// interruption. A gateway ends an attempt only if it accepted connections during
// the whole window in which the worker could have connected.
type uptime struct {
	mu       sync.Mutex
	since    time.Time
	draining bool
}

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
	if ok = ok && !u.draining; !ok {
		u.since = s.o.Now()
	}
	return u.since, ok
}

// Interrupted reports whether the gateway stopped accepting connections after a
// time, and clients have not had a full grace window to reconnect since.
func (s *Service) Interrupted(after time.Time) bool {
	since, ok := s.accepting()
	return !ok || after.Before(since.Truncate(time.Millisecond)) && s.o.Now().Before(since.Add(s.o.Grace))
}

// extension returns the new deadline of a due task whose window was interrupted;
// the window starts again at since. Otherwise it returns the zero time.
func (s *Service) extension(t *store.Task, since, now time.Time) time.Time {
	began, window := t.ChangedAt, s.o.Grace
	switch {
	case t.State == store.TaskQueued:
		return time.Time{} // a backoff
	case Suspended(t.State):
		w := decodeWait(t.Wait)
		if w != nil && w.woken(now) || t.Launch == "" && (w == nil || !w.timedOut(now)) {
			return time.Time{}
		}
	case t.State == store.TaskRunning:
		began = t.DisconnectedAt
	case t.Launch != "":
		window = s.o.StartDeadline
	}
	if end := since.Add(window); began.Before(since.Truncate(time.Millisecond)) && end.After(now) {
		return end
	}
	return time.Time{}
}
