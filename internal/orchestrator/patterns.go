package orchestrator

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

const (
	// kindWaiting is the notice with waiters for the gateways' waitlists. kindTaken has one that got its process.
	kindWaiting = "orchestrator.waiting"
	kindTaken   = "orchestrator.taken"
	// A gateway sends at most one notice of noticeWaiters waiters every noticeEvery. Those fit even if JSON
	// escapes all their characters.
	noticeWaiters = 24
	noticeEvery   = 10 * time.Millisecond
	// Each second, a scan reads up to scanPage identities from each source, for up to scanTime. It rests for
	// scanRest at its end.
	scanPage = 200
	scanTime = 500 * time.Millisecond
	scanRest = 3 * time.Second
)

// patterns holds the identities that wait for the launchers of patterns. Nothing is stored: the gateway that stores
// work notifies the others, and a slow scan of the store finds what a notice or a full waitlist has lost.
type patterns struct {
	outbox   waitlist // the waiters of all patterns that have yet to be sent
	sendWake chan struct{}
	scanWake chan struct{}

	mu     sync.Mutex
	queues map[string]*patternQueue // by pattern, while one of its launchers reports to this gateway
}

type patternQueue struct {
	waitlist
	prefix     string
	reportedAt time.Time // [patterns.mu] guards it
	// Only scanPatterns uses the cursors.
	messages, tasks cursor
	// proposed is the need that the last report has found without starting a process.
	proposed atomic.Pointer[proposal]
}

// cursor is the progress of a scan.
type cursor struct {
	after     string
	notBefore time.Time
	// passed means that the scan has reached its end since the waitlist last aged its dropped identities.
	passed bool
}

func (p *patterns) init() {
	p.sendWake, p.scanWake, p.queues = make(chan struct{}, 1), make(chan struct{}, 1), map[string]*patternQueue{}
}

// reported returns the queue of a pattern whose launcher has just reported.
func (p *patterns) reported(pattern string, now time.Time) *patternQueue {
	p.mu.Lock()
	defer p.mu.Unlock()
	q := p.queues[pattern]
	if q == nil {
		q = &patternQueue{prefix: prefixOf(pattern)}
		q.tasks.after = q.prefix
		p.queues[pattern] = q
		signal(p.scanWake)
	}
	q.reportedAt = now
	return q
}

// queueOf returns the queue of an identity, or nil.
func (p *patterns) queueOf(identity string) *patternQueue {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.queues[patternOf(identity)]
}

// live forgets the queues without a launcher, and returns the others.
func (p *patterns) live(now time.Time) []*patternQueue {
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.DeleteFunc(p.queues, func(_ string, q *patternQueue) bool { return now.Sub(q.reportedAt) > launcherTTL })
	return slices.Collect(maps.Values(p.queues))
}

// offer puts a waiter on the waitlists of all gateways. It does not block.
func (s *Service) offer(w waiter) {
	s.enlist(s.patterns.queueOf(w.Identity), w)
	s.patterns.outbox.add(w)
	signal(s.patterns.sendWake)
}

// enlist adds a waiter to a queue, which may be nil. The first waiter wakes a launcher, and each launch does
// so for the next.
func (s *Service) enlist(q *patternQueue, w waiter) {
	if q != nil && q.add(w) {
		s.wakeForWaiter(w)
	}
}

func (s *Service) onWaiting(n presence.Notice) {
	var waiters []waiter
	if json.Unmarshal(n.Payload, &waiters) != nil {
		return
	}
	for _, w := range waiters {
		s.enlist(s.patterns.queueOf(w.Identity), w)
	}
}

func (p *patterns) onTaken(n presence.Notice) {
	var w waiter
	if json.Unmarshal(n.Payload, &w) != nil {
		return
	}
	if q := p.queueOf(w.Identity); q != nil {
		q.take(w)
	}
}

// notify sends a notice to the other gateways. They must cope with its loss.
func (s *Service) notify(kind string, content any) {
	if payload, err := json.Marshal(content); err == nil {
		_ = s.o.Presence.Send("", kind, payload)
	}
}

// sendWaiters empties the outbox until the service closes.
func (s *Service) sendWaiters() {
	for p := &s.patterns; s.ctx.Err() == nil; {
		var batch []waiter
		for w, ok := p.outbox.first(); ok && len(batch) < noticeWaiters; w, ok = p.outbox.first() {
			p.outbox.take(w)
			batch = append(batch, w)
		}
		if len(batch) > 0 {
			s.notify(kindWaiting, batch)
			delay.Sleep(s.ctx, noticeEvery)
			continue
		}
		select {
		case <-p.sendWake:
		case <-s.ctx.Done():
		}
	}
}

// Request implements [dispatch.Launcher].
func (s *Service) Request(address, sender string, delayed bool) {
	if s.servedByPattern(address) {
		s.offer(waiterOf(address, sender))
	} else if hosted := s.hosted(address); hosted && delayed {
		s.requestHosted(check{identity: address, priority: priorityDelayed}) // without a sender, it ends no deferral
	} else if hosted {
		s.requestHosted(check{identity: address, sender: sender, priority: s.priorityOf(address, sender)})
	} else {
		s.wakeFor(address)
	}
}

// scanPatterns is the periodic job that finds the work which is on no waitlist.
func (s *Service) scanPatterns(ctx context.Context) (err error) {
	s.launchers.forgetSilent(s.o.Now())
	s.patterns.outbox.ageDropped() // no scan recalls them
	for _, q := range s.patterns.live(s.o.Now()) {
		// The first cursor is empty, which makes Waiting cover the newest messages too.
		withMessages := func(ctx context.Context, after string, limit int) ([]string, error) {
			return s.o.Backlog.Waiting(ctx, q.prefix, after, limit)
		}
		err = errors.Join(err, s.scan(ctx, q, &q.tasks, s.o.Store.QueuedTargets), s.scan(ctx, q, &q.messages, withMessages))
		if q.tasks.passed && q.messages.passed {
			q.tasks.passed, q.messages.passed = false, false
			q.ageDropped()
		}
	}
	return err
}

// scan puts the next page of a sorted source on a waitlist. It skips an identity whose lookup fails, so that
// this cannot block the others.
func (s *Service) scan(ctx context.Context, q *patternQueue, c *cursor, source func(ctx context.Context, after string, limit int) ([]string, error)) error {
	if s.o.Now().Before(c.notBefore) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	page, err := source(ctx, c.after, scanPage)
	if err != nil {
		return err
	}
	page = slices.DeleteFunc(page, func(identity string) bool { return !strings.HasPrefix(identity, q.prefix) })
	began := s.o.Now()
	for _, identity := range page {
		if s.o.Now().Sub(began) > scanTime {
			return nil
		}
		c.after = identity
		if q.has(identity) {
			continue
		}
		if w, known := q.recall(identity); known {
			s.enlist(q, w)
			continue
		}
		w, wait, err := s.findWaiter(ctx, identity)
		if err != nil {
			return err
		}
		if w != nil && wait <= 0 {
			s.enlist(q, *w)
		}
	}
	if len(page) < scanPage {
		*c = cursor{after: q.prefix, notBefore: s.o.Now().Add(scanRest), passed: true}
	}
	return nil
}
