package orchestrator

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"sync"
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
	// maxLaunchers bounds the launchers that a gateway remembers. Further ones work, but are not listed.
	maxLaunchers = 10_000
)

// Launcher is an orchestrator that runs the replicas of one address, as its last report describes it.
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
}

type sighting struct {
	Launcher
	at, wantedAt time.Time
}

// launchers holds the launchers of all gateways, by identity. Nothing is stored, because they repeat their reports.
type launchers struct {
	mu sync.Mutex
	by map[string]sighting
}

// put records a launcher, and reports whether the other gateways need it.
func (ls *launchers) put(l Launcher, now time.Time) bool {
	ls.mu.Lock()
	defer ls.mu.Unlock()
	was, known := ls.by[l.Identity]
	if !known {
		maps.DeleteFunc(ls.by, func(_ string, x sighting) bool { return now.Sub(x.at) > launcherTTL })
	}
	if was.Launcher == l && now.Sub(was.at) < announceEvery || !known && len(ls.by) >= maxLaunchers {
		return false
	}
	ls.by[l.Identity] = sighting{l, now, was.wantedAt}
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

func (s *Service) announce(l Launcher) {
	if payload, err := json.Marshal(l); err == nil && s.launchers.put(l, s.o.Now()) {
		_ = s.o.Presence.Send("", kindLauncher, payload) // the next announcement replaces a lost one
	}
}

func (s *Service) onLauncher(n presence.Notice) {
	var l Launcher
	if json.Unmarshal(n.Payload, &l) == nil {
		s.launchers.put(l, s.o.Now())
	}
}

func (s *Service) onWanted(n presence.Notice) { s.launchers.want(string(n.Payload), s.o.Now()) }

// Launchers returns the connected launchers of an address, or of all if it is empty. They are ordered by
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
	for _, l := range s.Launchers(address) {
		failure, ok = cmp.Or(failure, l.Failure), true
	}
	return failure, ok
}
