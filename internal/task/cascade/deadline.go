package cascade

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// deadlineLookahead is how far [Service.SweepDeadlines] looks for the next deadline. It exceeds the
// interval of that job, so that every deadline gets an alarm.
const deadlineLookahead = 2 * time.Second

// alarm is the timer for the earliest deadline of a call that this gateway knows. It only makes the
// failure punctual: the periodic job finds every deadline.
type alarm struct {
	mu    sync.Mutex
	at    time.Time // zero if the timer is not running
	timer *time.Timer
}

// WatchDeadline sweeps the deadlines at a time, unless that is zero or an earlier sweep is due.
func (s *Service) WatchDeadline(at time.Time) {
	if at.IsZero() {
		return
	}
	a := &s.alarm
	a.mu.Lock()
	defer a.mu.Unlock()
	if !a.at.IsZero() && !at.Before(a.at) {
		return
	}
	if a.timer != nil {
		a.timer.Stop()
	}
	a.at, a.timer = at, time.AfterFunc(at.Sub(s.o.Now()), func() {
		a.stop()
		s.sweepDeadlinesLater()
	})
}

func (a *alarm) stop() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.timer != nil {
		a.timer.Stop()
	}
	a.at, a.timer = time.Time{}, nil
}

// SweepDeadlines fails a page of the calls whose deadline has passed, and schedules the next sweep.
func (s *Service) SweepDeadlines(ctx context.Context) error {
	calls, err := s.o.Store.ExpiringCalls(ctx, s.o.Now().Add(deadlineLookahead), writer.SweepPage)
	if err != nil {
		return err
	}
	now := s.o.Now()
	if next := slices.IndexFunc(calls, func(t store.Task) bool { return t.DeadlineAt.After(now) }); next >= 0 {
		s.WatchDeadline(calls[next].DeadlineAt)
		calls = calls[:next]
	}
	if _, err := s.o.Writer.EndAll(ctx, calls, machine.Lapse{}); err != nil {
		return err
	}
	if len(calls) == writer.SweepPage {
		s.sweepDeadlinesLater()
	}
	return nil
}

// Close stops the timer for the next deadline.
func (s *Service) Close() { s.alarm.stop() }
