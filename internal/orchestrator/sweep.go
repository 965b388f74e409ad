package orchestrator

import (
	"context"
	"slices"
	"sync"
	"time"
)

const (
	// sweepInterval is the time between two periodic sweeps, which cover any missed trigger.
	sweepInterval = 5 * time.Minute
	// sweepRetry is the delay before an incomplete sweep is repeated.
	sweepRetry = 2 * time.Second
	// sweepPage is the number of addresses that one query reads.
	sweepPage = 500
)

// sweeps schedules the scans for offline identities that have a backlog but no launch. A
// trigger is missed if the store is unavailable, its gateway dies, the check queue overflows,
// or the implementation is not registered yet.
type sweeps struct {
	wake chan struct{}

	mu   sync.Mutex
	due  []time.Time // the times of the requested sweeps
	last time.Time

	live map[string]bool // the live gateways at the last tick; only sweepIfDue uses it
}

// sweptPrefixes are the address prefixes that a sweep scans.
var sweptPrefixes = [...]string{"ag::", "tu::"}

// Sweep requests a backlog scan on this gateway. It does not block.
func (s *Service) Sweep() { s.sweepIn(0) }

// maxSweeps bounds the requested sweeps. Further requests are dropped, because a pending sweep
// finds the same backlogs.
const maxSweeps = 8

func (s *Service) sweepIn(after time.Duration) {
	w := &s.sweeps
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.due) < maxSweeps {
		w.due = append(w.due, s.o.Now().Add(after))
	}
	signal(w.wake)
}

// detectDeadGateways requests sweeps after a gateway has died, because its sessions may have
// left backlogs and its pending checks are lost. The elected gateway sweeps at once, and again
// when the last messages for those sessions have been stored.
func (s *Service) detectDeadGateways() {
	list, certain := s.o.Presence.Instances()
	if !certain {
		return
	}
	live := make(map[string]bool, len(list))
	for _, i := range list {
		live[i.ID] = true
	}
	for id := range s.sweeps.live {
		if !live[id] && s.o.Maintenance.Elected() {
			s.sweepIn(0)
			s.sweepIn(settleDelay)
			break
		}
	}
	s.sweeps.live = live
}

// sweepIfDue runs a requested sweep, or the periodic one if this gateway is elected.
func (s *Service) sweepIfDue(ctx context.Context) error {
	s.detectDeadGateways()
	w, now := &s.sweeps, s.o.Now()
	w.mu.Lock()
	before := len(w.due)
	w.due = slices.DeleteFunc(w.due, func(due time.Time) bool { return !now.Before(due) })
	asked := len(w.due) < before
	regular := now.Sub(w.last) >= sweepInterval
	w.mu.Unlock()
	if s.o.Registry.Empty() || !asked && !(regular && s.o.Maintenance.Elected()) {
		return nil
	}
	w.mu.Lock()
	w.last = now
	w.mu.Unlock()
	finished, err := s.sweep(ctx)
	if !finished {
		s.sweepIn(sweepRetry)
	}
	return err
}

// sweep queues a check for every offline, launchable identity that may have a backlog.
func (s *Service) sweep(ctx context.Context) (finished bool, err error) {
	for _, prefix := range sweptPrefixes {
		for after := ""; ; {
			if !s.checks.hasRoom() {
				return false, nil
			}
			ctx, cancel := context.WithTimeout(ctx, storeTimeout)
			list, err := s.o.Backlog.Waiting(ctx, prefix, after, sweepPage)
			cancel()
			if err != nil {
				return false, err
			}
			now := s.o.Now()
			for _, identity := range list {
				if _, _, ok := s.launchable(identity); !ok {
					continue
				}
				if held, certain := s.o.Presence.Held(identity); held && certain {
					continue
				}
				s.checks.add(identity, "", now, time.Time{})
			}
			if len(list) < sweepPage {
				break
			}
			after = list[len(list)-1]
		}
	}
	return true, nil
}
