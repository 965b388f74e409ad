package limits

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// enqueue queues a bucket for a report. The caller has set b.queued, which prevents duplicates.
func (l *Limiter) enqueue(b *bucket) {
	l.queueMu.Lock()
	l.queue = append(l.queue, b)
	l.queueMu.Unlock()
}

// requestRound requests an early round. It does not block.
func (l *Limiter) requestRound() {
	select {
	case l.wake <- struct{}{}:
	default:
	}
}

// run runs the rounds and sweeps until Close. A single gateway only sweeps.
func (l *Limiter) run() {
	every := roundInterval
	if l.o.Counters == nil {
		every = time.Second
	}
	tick := time.NewTicker(every)
	defer tick.Stop()
	pause := time.NewTimer(minRoundInterval)
	defer pause.Stop()
	wake := l.wake
	swept := l.o.Now()
	for {
		select {
		case <-l.stop:
			if l.o.Counters != nil {
				l.lastRounds()
			}
			return
		case <-pause.C:
			wake = l.wake
			continue
		case <-l.wakeNow:
		case <-wake:
		case <-tick.C:
		}
		if l.o.Counters != nil {
			l.round(l.o.Now())
			wake = nil // ignore requests until minRoundInterval has passed
			pause.Reset(minRoundInterval)
		}
		if now := l.o.Now(); now.Sub(swept) >= time.Second {
			swept = now
			l.sweep(now)
		}
	}
}

// lastRounds report the last usage to the remaining gateways.
func (l *Limiter) lastRounds() {
	began := time.Now()
	l.round(l.o.Now())
	for l.behind && !l.lastRoundFailed && time.Since(began) < roundTimeout {
		l.round(l.o.Now())
	}
}

// roundItem is one bucket in a round.
type roundItem struct {
	b       *bucket
	usage   presence.Usage
	leaving bool
}

// round reports the due buckets to the counters and applies the response. It queues a bucket again
// if the exchange failed or the bucket is still active.
func (l *Limiter) round(now time.Time) {
	waiters, list, usages := l.collectReports(now)
	defer func() {
		for _, o := range waiters {
			close(o.done)
		}
	}()
	if len(list) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), roundTimeout*time.Duration(1+len(list)/reportsPerTimeout))
	defer cancel()
	err := l.o.Counters.Exchange(ctx, usages)
	if (err != nil) != l.lastRoundFailed {
		l.lastRoundFailed = err != nil
		if err != nil {
			l.log.Warn("sharing limits with other gateways failed; keeping the current share", "error", err)
		} else {
			l.log.Info("sharing limits with other gateways recovered")
		}
	}
	if l.behind && err == nil {
		l.requestRound()
	}
	now = l.o.Now()
	for i := range list {
		item := &list[i]
		item.b.mu.Lock()
		if err == nil {
			item.b.applyResponse(now, &item.usage)
		}
		again := err != nil || !item.b.quiet()
		enqueue := again && !item.b.queued
		item.b.queued = item.b.queued || enqueue
		item.b.mu.Unlock()
		if enqueue {
			l.enqueue(item.b)
		}
		if item.leaving && err == nil {
			l.forgetLeaving(item.b)
		}
	}
}

// collectReports builds the reports of a round. It takes the buckets of new sessions, the queued buckets
// that are due, and the next few renewable buckets, so that each is renewed within renewInterval.
func (l *Limiter) collectReports(now time.Time) ([]roundWaiter, []roundItem, []*presence.Usage) {
	l.queueMu.Lock()
	queued := l.queue
	l.queue = nil
	l.queueMu.Unlock()

	l.mu.Lock()
	defer l.mu.Unlock()
	waiters := l.waiters
	l.waiters = nil
	var list []roundItem
	listed := map[*bucket]bool{}
	add := func(b *bucket) {
		if !listed[b] && (b.refs > 0 || b.leaving) {
			listed[b] = true
			list = append(list, roundItem{b: b, leaving: b.leaving})
		}
	}
	for _, o := range waiters {
		for _, b := range o.buckets {
			add(b)
		}
	}
	var later []*bucket
	full := len(list) + maxQueuedReports
	for ; len(queued) > 0 && len(list) < full; queued = queued[1:] {
		b := queued[0]
		b.mu.Lock()
		due := b.leaving || b.reportDue(now)
		b.queued = !due
		b.mu.Unlock()
		if due {
			add(b)
		} else {
			later = append(later, b)
		}
	}
	l.behind = len(queued) > 0
	renewals := len(l.renewable)/int(renewInterval/roundInterval) + 1
	for range min(renewals, len(l.renewable)) {
		if l.renewNext >= len(l.renewable) {
			l.renewNext = 0
		}
		b := l.renewable[l.renewNext]
		l.renewNext++
		b.mu.Lock()
		due := now.Sub(b.reportedAt) >= renewInterval/2
		b.mu.Unlock()
		if due {
			add(b)
		}
	}
	l.queueMu.Lock()
	l.queue = slices.Concat(queued, later, l.queue)
	l.queueMu.Unlock()

	usages := make([]*presence.Usage, len(list))
	for i := range list {
		item := &list[i]
		item.b.mu.Lock()
		item.b.fillReport(now, &item.usage)
		item.b.mu.Unlock()
		item.usage.Holders, item.usage.Leaving = item.b.sessions, item.leaving
		usages[i] = &item.usage
	}
	return waiters, list, usages
}

// forgetLeaving drops a bucket after its last report, unless a session uses it again.
func (l *Limiter) forgetLeaving(b *bucket) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if b.refs == 0 && b.leaving {
		l.forget(b)
	}
}
