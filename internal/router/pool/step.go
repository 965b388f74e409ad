package pool

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/store"
)

// A gateway whose workers are busy lets the others claim first. It waits yieldPerJob for
// each job of its least loaded worker, and at most maxYield.
const (
	yieldPerJob = 200 * time.Microsecond
	maxYield    = 5 * time.Millisecond
)

// step runs a round if one is needed. It returns the time until the next step is due
// without an event; 0 means at once.
func (p *Pool) step(ctx context.Context) time.Duration {
	if len(p.workers) == 0 {
		p.stopReading()
	}
	pl := p.newPlan()
	p.dropClaimed(pl.free)
	if p.reader != nil && p.queue.worthFilling() {
		p.reader.Resume()
	}
	now := time.Now()
	due := p.roundDue(pl, now)
	if due.After(now) {
		p.bidOnRoom(pl)
		return due.Sub(now)
	}
	if load := pl.leastLoad(); load > 0 && p.elsewhere.Load() > 0 && !p.changes.urgent {
		delay.Sleep(ctx, min(time.Duration(load)*yieldPerJob, maxYield))
	}
	if err := p.round(ctx); err != nil {
		p.failed(ctx, err)
	}
	return 0
}

// roundDue returns the time at which the pool needs its next round.
func (p *Pool) roundDue(pl *plan, now time.Time) time.Time {
	unread := len(p.workers) > 0 && p.reader == nil
	if p.changes.urgent || unread || p.stale.Load() {
		return now
	}
	due := p.known.pollAt
	earlier := func(t time.Time) {
		if t.Before(due) {
			due = t
		}
	}
	if len(p.changes.done) > 0 {
		earlier(p.changes.doneAt.Add(ackDelay))
	}
	if pl.free == 0 {
		return due
	}
	if p.woken.Load() && p.known.retries.Due > 0 {
		return now
	}
	if p.woken.Load() && pl.takesAny(p.queue.Items()) {
		earlier(p.claimDue(pl, now))
	}
	if next := p.known.retries.NextMS; next != 0 {
		earlier(time.UnixMilli(next))
	}
	return due
}

// failed handles a round that may or may not have been committed.
func (p *Pool) failed(ctx context.Context, err error) {
	if ctx.Err() != nil || errors.Is(err, errRewound) {
		return
	}
	if errors.Is(err, store.ErrOtherLog) { // this gateway learns of the reset within seconds
		delay.Sleep(ctx, storeRetry)
		return
	}
	_, due := p.warnings.Allow(loglimit.Rate{Every: pollInterval}, time.Now())
	if due {
		p.m.o.Logger.Warn("a pool cannot update its state; retrying", "pool", p.address, "error", err)
	}
	p.changes.urgent = true
	p.answerJoins(err)
	delay.Sleep(ctx, storeRetry)
}

// answerJoins reports the result of a round to the workers that wait for it. A worker that
// receives an error leaves.
func (p *Pool) answerJoins(err error) {
	var waiting []*Worker
	for _, w := range p.workers {
		if !w.answered {
			w.answered, w.recorded = true, err == nil
			waiting = append(waiting, w)
		}
	}
	if len(waiting) == 0 {
		return
	}
	p.queue.Remove(0, p.newPlan().free)
	p.stale.Store(true) // the next round looks for their jobs
	for _, w := range waiting {
		w.joined <- err
	}
}

// startReading opens the reader at the stored floor, once the log is known to reach it.
func (p *Pool) startReading(ctx context.Context, state *store.PoolState) error {
	if err := p.checkFloor(ctx, state.Floor); err != nil {
		return err
	}
	p.reader = p.log.Read(p, state)
	return nil
}

func (p *Pool) stopReading() {
	if p.reader != nil {
		p.reader.Close()
		p.reader = nil
		p.queue.Remove(len(p.queue.Items()), 0)
	}
}
