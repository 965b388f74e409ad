package orchestrator

import (
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

const (
	// kindWake is the notice with the identity of a launcher that should report now.
	kindWake = "orchestrator.wake"
	// A gateway wakes a launcher of one pool or identity at most every wakeEvery.
	wakeEvery = 100 * time.Millisecond
	// tailDelay lets this gateway read a message that another one has stored.
	tailDelay = 50 * time.Millisecond
)

// setWake keeps the function that makes a launcher of this gateway report. It may be nil.
func (ls *launchers) setWake(launcher string, wake func()) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	if x, known := ls.by[launcher]; known {
		x.wake = wake
		ls.by[launcher] = x
	}
}

// wake asks a launcher of this gateway to report, at most once after each report. It returns whether it has.
func (ls *launchers) wake(launcher string) bool {
	ls.mu.Lock()
	x := ls.by[launcher]
	wake := x.wake
	if wake != nil {
		x.wake = nil
		ls.by[launcher] = x
	}
	ls.mu.Unlock()
	if wake != nil {
		wake()
	}
	return wake != nil
}

// wakeDue reports whether an address has a launcher, and its last wake-up was at least wakeEvery ago.
func (ls *launchers) wakeDue(address string, now time.Time) bool {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	if _, seen := ls.seenAt[address]; !seen || now.Sub(ls.wokenAt[address]) < wakeEvery {
		return false
	}
	ls.wokenAt[address] = now
	return true
}

// nextLauncher returns the launcher that should start the next process of a scope, or "" if all are full. It also
// counts their replicas. All gateways choose the same one, because two would start two processes for one job.
func (s *Service) nextLauncher(scope string) (identity string, replicas uint32) {
	var best uint32
	for _, l := range s.Launchers(scope) {
		replicas += l.Replicas
		rank := l.Replicas
		if l.Failure != "" {
			rank += MaxReplicas
		}
		if l.Replicas < l.Max && (identity == "" || rank < best) {
			identity, best = l.Identity, rank
		}
	}
	return identity, replicas
}

// wakeFor wakes a launcher, on any gateway, for the first replica of a pool or an identity. Further replicas need no
// wake-up, because their work must stay queued for a while. It does not block.
func (s *Service) wakeFor(address string) {
	if !s.launchers.anyScope.Load() || !s.launchers.wakeDue(address, s.o.Now()) {
		return
	}
	if launcher, replicas := s.nextLauncher(address); launcher != "" && replicas == 0 && !s.launchers.wake(launcher) {
		_ = s.o.Presence.Send("", kindWake, []byte(launcher)) // the launcher's poll replaces a lost notice
	}
}

// wakeForWaiter wakes the launcher that should serve a waiter of a pattern, if it reports to this gateway. If all are
// full, it wakes one of them, which may have an idle replica that can give way. All gateways choose the same one.
func (s *Service) wakeForWaiter(w waiter) {
	pattern := patternOf(w.Identity)
	launcher, _ := s.nextLauncher(pattern)
	if launcher == "" {
		full := s.Launchers(pattern)
		if len(full) == 0 {
			return
		}
		launcher = full[w.Sender%uint64(len(full))].Identity
	}
	s.launchers.wake(launcher)
}

// onWake wakes a launcher twice, because the notice can overtake the message that has caused it.
func (s *Service) onWake(n presence.Notice) {
	if launcher := string(n.Payload); s.launchers.wake(launcher) {
		time.AfterFunc(tailDelay, func() { s.launchers.wake(launcher) })
	}
}
