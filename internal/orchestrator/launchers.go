package orchestrator

import (
	"cmp"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

const (
	// kindLauncher is the notice with a [Launcher]. kindWanted has an identity that an HTTP call waits for.
	kindLauncher = "orchestrator.launcher"
	kindWanted   = "orchestrator.wanted"
	// An unchanged launcher is announced every announceEvery, and forgotten after launcherTTL without a report.
	announceEvery = 2 * time.Second
	launcherTTL   = 7 * time.Second
	// maxLaunchers bounds the launchers that a gateway remembers. Further ones are not listed, and serve no pattern.
	maxLaunchers = 10_000
)

// Launcher is an orchestrator that runs the replicas of one [Scope], as its last report describes it.
type Launcher struct {
	Identity string `json:"identity"`
	Address  string `json:"address"`
	Min      uint32 `json:"min"`
	Max      uint32 `json:"max"`
	// Replicas counts its processes, and Online those that are connected.
	Replicas uint32 `json:"replicas"`
	Online   uint32 `json:"online"`
	// Failure is its latest one. Only operators may see more than the first line.
	Failure string `json:"failure,omitempty"`
	// Blocking is empty unless the launcher is full, and identities wait for it.
	Blocking []BlockingTask `json:"blocking,omitempty"`
}

type sighting struct {
	Launcher
	at, wantedAt time.Time
	// wake is set while a launcher of this gateway can be asked to report.
	wake func()
}

// launchers holds the launchers of all gateways, by identity. Nothing is stored, because they repeat their reports.
type launchers struct {
	mu sync.Mutex
	by map[string]sighting
	// seenAt has the latest sighting for each address or pattern. anyScope reports whether it has an entry, and
	// anyPattern whether it has a pattern.
	seenAt               map[string]time.Time
	anyScope, anyPattern atomic.Bool
	wokenAt              map[string]time.Time // by address
}

// forgetSilent removes the launchers that have stopped reporting.
func (ls *launchers) forgetSilent(now time.Time) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	maps.DeleteFunc(ls.by, func(_ string, x sighting) bool { return now.Sub(x.at) > launcherTTL })
	maps.DeleteFunc(ls.seenAt, func(_ string, at time.Time) bool { return now.Sub(at) > launcherTTL })
	maps.DeleteFunc(ls.wokenAt, func(_ string, at time.Time) bool { return now.Sub(at) >= wakeEvery })
	ls.anyScope.Store(len(ls.seenAt) > 0)
	ls.anyPattern.Store(slices.ContainsFunc(slices.Collect(maps.Keys(ls.seenAt)), isPattern))
}

func isPattern(scope string) bool { return strings.HasSuffix(scope, anySpecifier) }

// servedByPattern reports whether the launcher of a pattern serves an identity. The identity's own launcher
// takes precedence.
func (s *Service) servedByPattern(identity string) bool {
	ls := &s.launchers
	if !ls.anyPattern.Load() {
		return false
	}
	now := s.o.Now()
	ls.mu.Lock()
	defer ls.mu.Unlock()
	return now.Sub(ls.seenAt[patternOf(identity)]) <= launcherTTL && now.Sub(ls.seenAt[identity]) > launcherTTL
}

// hasOwnLauncher reports whether a launcher serves only this identity. After its start, a gateway knows no launchers,
// so the answer can be false until their next reports.
func (s *Service) hasOwnLauncher(identity string) bool {
	now := s.o.Now()
	s.launchers.mu.Lock()
	defer s.launchers.mu.Unlock()
	return now.Sub(s.launchers.seenAt[identity]) <= launcherTTL
}

// put records a launcher, and reports whether the other gateways need it.
func (ls *launchers) put(l Launcher, now time.Time) bool {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	was, known := ls.by[l.Identity]
	if reflect.DeepEqual(was.Launcher, l) && now.Sub(was.at) < announceEvery || !known && len(ls.by) >= maxLaunchers {
		return false
	}
	ls.by[l.Identity] = sighting{Launcher: l, at: now, wantedAt: was.wantedAt}
	ls.seenAt[l.Address] = now
	ls.anyScope.Store(true)
	if isPattern(l.Address) {
		ls.anyPattern.Store(true)
	}
	return true
}

// want records that an HTTP call waits for an identity.
func (ls *launchers) want(identity string, now time.Time) {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	for key, x := range ls.by {
		if x.Address == identity {
			x.wantedAt = now
			ls.by[key] = x
		}
	}
}

func (ls *launchers) wanted(launcher string, now time.Time) bool {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	return now.Sub(ls.by[launcher].wantedAt) < 2*launchPoll
}

// announce records a launcher, and notifies the other gateways if that is due. The next announcement replaces a lost one.
func (s *Service) announce(l Launcher) (due bool) {
	due = s.launchers.put(l, s.o.Now())
	if due {
		s.notify(kindLauncher, l)
	}
	return due
}

func (s *Service) onLauncher(n presence.Notice) {
	var l Launcher
	if json.Unmarshal(n.Payload, &l) == nil {
		s.launchers.put(l, s.o.Now())
	}
}

func (s *Service) onWanted(n presence.Notice) { s.launchers.want(string(n.Payload), s.o.Now()) }

// Launchers returns the connected launchers of an address or a pattern, or of all if it is empty. They are ordered by
// address and identity.
func (s *Service) Launchers(address string) (list []Launcher) {
	now := s.o.Now()
	s.launchers.mu.Lock()
	defer s.launchers.mu.Unlock()
	for _, x := range s.launchers.by {
		if (address == "" || x.Address == address) && now.Sub(x.at) <= launcherTTL {
			list = append(list, x.Launcher)
		}
	}
	slices.SortFunc(list, func(a, b Launcher) int {
		return cmp.Or(cmp.Compare(a.Address, b.Address), cmp.Compare(a.Identity, b.Identity))
	})
	return list
}

// Supervised implements [dispatch.Launcher].
func (s *Service) Supervised(address string) (failure string, ok bool) {
	if s.servedByPattern(address) {
		address = patternOf(address)
	}
	for _, l := range s.Launchers(address) {
		failure, ok = cmp.Or(failure, l.Failure), true
	}
	return failure, ok
}
