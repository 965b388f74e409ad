package orchestrator

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// firstRetry and maxRetry bound the exponential backoff after a failed lookup or write.
	firstRetry = time.Second
	maxRetry   = 30 * time.Second
	// unknownRetry is the delay before a check runs again after an inconclusive backlog lookup.
	unknownRetry = 10 * time.Second
	// maxUnknown is the number of inconclusive backlog lookups after which a check assumes that
	// there is a backlog.
	maxUnknown = 3
	// endDelay lets the directory learn that a session has ended.
	endDelay = 50 * time.Millisecond
	// settleDelay is how long after a session's end a message can still be stored by a gateway
	// whose directory showed the receiver as online.
	settleDelay = presence.MaxStaleness + 6*time.Second
	// settleStep groups the second checks of the sessions that have ended within that time, so that they share
	// their statements.
	settleStep = time.Second
)

// Enabled reports whether any implementation is registered, or any launcher reports. It takes no lock.
func (s *Service) Enabled() bool { return !s.o.Registry.Empty() || s.launchers.anyScope.Load() }

// Trigger reports that a message was stored for an address that has no receiver on this
// gateway. For a pool it reports that the pool has no worker and may have a backlog. An
// empty sender means that there is no new message. It does not block.
func (s *Service) Trigger(to, sender string) {
	s.wakeFor(to)
	byPattern := s.servedByPattern(to)
	_, entry, ok := s.launchable(to)
	if !ok && !byPattern {
		return
	}
	s.stats.Triggered.Add(1)
	if byPattern && sender != "" {
		s.offer(waiterOf(to, sender))
		return
	}
	if ok && entry.Hosted && sender != "" {
		s.requestHosted(check{identity: to, sender: sender, fresh: true, priority: s.priorityOf(to, sender)})
		return
	}
	s.checks.add(to, sender, s.dueTime(priorityLive), time.Time{})
}

// CheckBacklog implements [dispatch.Launcher]. Messages may have been stored while the identity still
// counted as online (delivery rule L6). It therefore checks twice: at once for this gateway's
// messages, and after settleDelay for those of other gateways.
func (s *Service) CheckBacklog(identity string) {
	if _, _, ok := s.launchable(identity); !ok && !s.servedByPattern(identity) {
		return
	}
	now := s.o.Now()
	s.checks.add(identity, "", now.Add(endDelay), now.Add(settleDelay+settleStep).Truncate(settleStep))
}

// launchable parses an identity and returns its registry entry. ok is false if it cannot be
// launched.
func (s *Service) launchable(identity string) (a address.Address, i *store.Implementation, ok bool) {
	if s.o.Registry.Empty() {
		return a, nil, false
	}
	a, err := address.Parse(identity)
	if err != nil || !canLaunch(a) {
		return a, nil, false
	}
	i, ok = s.o.Registry.Find(a.Implementation(), a.Workspace())
	return a, i, ok && (!i.Hosted || isNamed(a)) // hosts run no pools
}

// runChecks runs the due checks until the service closes.
func (s *Service) runChecks() {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-timer.C:
		case <-s.checks.wake:
		}
		for {
			list, after := s.checks.take(s.o.Now())
			if len(list) == 0 {
				timer.Reset(min(max(after, 5*time.Millisecond), time.Second))
				break
			}
			s.runBatch(list)
			if s.ctx.Err() != nil {
				return
			}
		}
		if s.checks.overflowed() {
			s.Sweep()
		}
	}
}

// runBatch runs checks concurrently, after one backlog lookup for all of them.
func (s *Service) runBatch(list []check) {
	for i := range list {
		// Only Unread knows whether a pool has a worker on any gateway.
		list[i].fresh = list[i].fresh && !isPool(list[i].identity)
	}
	found := s.lookUpBacklogs(list)
	var all sync.WaitGroup
	for _, k := range list {
		var request permit.Request
		if !request.Acquire(s.ctx, s.permits) {
			break
		}
		all.Go(func() {
			defer request.Release()
			later := s.runCheck(request.Context(s.ctx), k, found)
			s.checks.done(k.identity, s.o.Now(), later)
		})
	}
	all.Wait()
}

// backlogs is the result of [Backlog.Unread], which was called at asOf.
type backlogs struct {
	asOf            time.Time
	unread, unknown map[string]bool
	queued          []string // the hosted identities that have queued tasks
	err             error
}

// lookUpBacklogs looks up the identities that may be offline and have no fresh message.
func (s *Service) lookUpBacklogs(list []check) (f backlogs) {
	var ask []string
	for _, k := range list {
		if k.fresh || s.servedByPattern(k.identity) {
			continue
		}
		if held, certain := s.o.Presence.Held(k.identity); !held || !certain {
			ask = append(ask, k.identity)
		}
	}
	if len(ask) == 0 {
		return backlogs{}
	}
	ctx, cancel := s.storeContext()
	defer cancel()
	f.asOf = s.o.Now()
	f.unread, f.unknown, f.err = s.o.Backlog.Unread(ctx, ask)
	hosted := slices.DeleteFunc(ask, func(identity string) bool { return !s.hosted(identity) })
	if f.err == nil && len(hosted) > 0 {
		f.queued, f.err = s.o.Store.TargetsWithQueue(ctx, hosted)
	}
	return f
}

// runCheck launches an identity if it is offline and has a backlog. It returns the delay before
// the check must be repeated, or 0 if it is finished.
func (s *Service) runCheck(ctx context.Context, k check, found backlogs) time.Duration {
	if s.servedByPattern(k.identity) {
		return s.checkPattern(k)
	}
	a, entry, ok := s.launchable(k.identity)
	if !ok {
		return 0
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	held, certain := s.o.Presence.Held(k.identity)
	switch {
	case held && certain:
		return 0 // the end of its session triggers another check
	case !certain:
		return backoff(k.tries)
	case entry.Hosted:
		return s.checkHosted(ctx, k, a, found)
	}
	read, err := s.readAt(ctx, k.identity)
	if err != nil {
		return backoff(k.tries)
	}
	if !k.fresh {
		switch {
		case found.err != nil:
			return backoff(k.tries)
		case found.unknown[k.identity] && k.tries < maxUnknown:
			return unknownRetry
		case !found.unread[k.identity] && !found.unknown[k.identity]:
			return 0
		}
		switch remaining, err := s.cooldown(ctx, k, read, found.asOf); {
		case errors.Is(err, errLaunchActive):
			return 0
		case err != nil:
			return backoff(k.tries)
		case remaining > 0:
			return remaining
		}
	}
	_, err = s.createLaunch(ctx, a, k.sender, store.Spec{ReadAt: read}, s.o.Budgets)
	return s.retryDelay(k, err)
}

// retryDelay returns the delay before a check runs again, after its launch had an error. It is 0 for none.
func (s *Service) retryDelay(k check, err error) time.Duration {
	switch d, deferred := errors.AsType[deferral](err); {
	case err == nil:
		return 0
	case deferred:
		s.stats.OverBudget.Add(1)
		s.checks.deferBy(k.identity, d.budget, s.o.Now())
		return max(d.until.Sub(s.o.Now()), time.Millisecond)
	case s.ctx.Err() == nil:
		s.o.Logger.Warn("storing a launch failed; retrying", "identity", k.identity, "error", err)
	}
	return backoff(k.tries)
}

func backoff(tries int) time.Duration {
	return delay.Exponential{First: firstRetry, Max: maxRetry}.Delay(tries)
}

func isPool(target string) bool {
	a, err := address.Parse(target)
	return err == nil && a.Prefix() == address.PrefixTaskBroadcast
}
