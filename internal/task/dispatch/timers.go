package dispatch

import (
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// The sweep finds every due task, but only once a second. A timer makes the end of a call's sleep punctual. The
// gateway that stores a short sleep sets its timer, and the sweep sets that of a longer one shortly before its end.
// If more sleeps end than one page of the sweep holds, a further timer runs the sweep when that page has ended.

const (
	// timerLookahead exceeds the interval of the sweep, so that every sleep gets a timer.
	timerLookahead = 1500 * time.Millisecond
	// maxTimers bounds the timers of a gateway. Further sleeps end with the sweep.
	maxTimers = 10_000
)

// sleeper is the revision at which a call sleeps.
type sleeper struct {
	id  string
	rev int64
}

type timers struct {
	mu      sync.Mutex
	pending map[sleeper]*time.Timer // nil once they are stopped
	sweep   *time.Timer             // signals sweepNow
	// sweepNow makes the sweep run at once. It holds one signal, and drops further ones.
	sweepNow chan struct{}
}

func (ts *timers) init() {
	ts.pending, ts.sweepNow = map[sleeper]*time.Timer{}, make(chan struct{}, 1)
	ts.sweep = time.AfterFunc(time.Hour, func() {
		select {
		case ts.sweepNow <- struct{}{}:
		default:
		}
	})
	ts.sweep.Stop()
}

// sweepAfter runs the sweep after a time, in place of any earlier request.
func (ts *timers) sweepAfter(wait time.Duration) { ts.sweep.Reset(wait) }

func isShortWait(t *store.Task) bool { return t.DueAt.Sub(t.ChangedAt) < timerLookahead }

// setTimer ignores a task unless its deadline is the end of a call's sleep.
func (d *Dispatcher) setTimer(t *store.Task) {
	if w := t.Wait; !t.IsCall() || w == nil || machine.IsHold(w) || w.WakeMS != t.DueAt.UnixMilli() {
		return
	}
	ts, call := &d.timers, sleeper{t.ID, t.Rev}
	ts.mu.Lock()
	defer ts.mu.Unlock()
	if ts.pending == nil || ts.pending[call] != nil || len(ts.pending) >= maxTimers {
		return
	}
	ts.pending[call] = time.AfterFunc(t.DueAt.Sub(d.o.Now()), func() {
		ts.mu.Lock()
		defer ts.mu.Unlock()
		delete(ts.pending, call)
		d.later.endSleep(call)
	})
}

func (d *Dispatcher) endSleep(ctx context.Context, call sleeper) {
	_, err := d.tasks.Change(ctx, call.id, machine.Deadline{Rev: call.rev})
	d.o.LogFailure("waking a call failed", err)
}

func (ts *timers) stop() {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	for _, timer := range ts.pending {
		timer.Stop()
	}
	ts.sweep.Stop()
	ts.pending = nil
}
