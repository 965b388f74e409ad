package dispatch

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
func (d *Dispatcher) Drain() {
	d.uptime.mu.Lock()
	defer d.uptime.mu.Unlock()
	d.uptime.draining = true
}

// accepting reports whether the gateway accepts connections, and since when.
func (d *Dispatcher) accepting() (since time.Time, ok bool) {
	ok = d.o.Accepting()
	u := &d.uptime
	u.mu.Lock()
	defer u.mu.Unlock()
	suspended := !u.checked.IsZero() && time.Since(u.checked) > suspendedAfter
	u.checked = time.Now()
	if ok = ok && !u.draining; !ok || suspended {
		u.since = d.o.Now()
	}
	return u.since, ok
}

// interrupted reports whether the gateway stopped accepting connections after a
// time, and clients have not had a full grace window to reconnect since.
func (d *Dispatcher) interrupted(after time.Time) bool {
	since, ok := d.accepting()
	return !ok || after.Before(since.Truncate(time.Millisecond)) && d.o.Now().Before(since.Add(d.o.Machine.Grace))
}
