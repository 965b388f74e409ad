package taskevent

import (
	"encoding/binary"
	"encoding/json"
	"hash/crc32"
	"maps"
	"slices"
	"strconv"
	"sync"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// A call's readers are usually on the gateway that created it, its home. The last two bytes of the
// call's id identify that gateway, which gets the call's updates without asking. Any other gateway
// with a reader sends a watch to all gateways, and renews it at each poll.

const (
	kindWatch = "task.watch"
	// watchPolls is the number of polls that a watch outlasts.
	watchPolls = 3
	// maxWatched is the number of tasks in one notice.
	maxWatched = 256
)

// NewID returns the id of a task whose home is this gateway.
func (s *Service) NewID() (string, error) {
	id, err := uuid.NewV7()
	binary.BigEndian.PutUint16(id[14:], tagOf(s.self))
	return id.String(), err
}

func tagOf(gateway string) uint16 { return uint16(crc32.ChecksumIEEE([]byte(gateway))) }

// isHome reports whether a gateway is a task's home. Two gateways with one tag are both its home.
func isHome(gateway, id string) bool {
	tag, err := strconv.ParseUint(id[max(len(id)-4, 0):], 16, 16)
	return err == nil && uint16(tag) == tagOf(gateway)
}

// readers is the set of the kinds of a task's subscriptions on a gateway.
type readers uint8

const (
	statusReaders readers = 1 << iota
	storedReaders
	liveReaders
	// unknownReaders stands for a home that has not reported. It includes every kind, and equals no report.
	unknownReaders readers = 0xff
)

func (h *hub) readers(id string) (r readers) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for x := range h.tasks[id] {
		switch {
		case x.live != nil:
			r |= liveReaders
		case x.request.GetSkipOutput():
			r |= statusReaders
		default:
			r |= storedReaders
		}
	}
	return r
}

// watch is a gateway's report of its readers.
type watch struct {
	Readers map[string]readers `json:"readers,omitempty"` // by task id
	// Joined reports that one of them is new.
	Joined bool `json:"joined,omitempty"`
	// Follows asks for the transitions of all tasks, because a follower also gets those of new children.
	Follows bool `json:"follows,omitempty"`
}

type watcher struct {
	readers readers
	until   int
}

// watchers holds the watches of the other gateways, whose subscriptions bound it. It counts time in polls.
type watchers struct {
	mu        sync.Mutex
	now       int
	tasks     index[string, watcher] // by task id and gateway
	following map[string]int         // the end of each gateway's Follows
	recent    map[string]int         // by task id: when this gateway last sent an update
	// followsUntil is when this gateway stops renewing its own Follows.
	followsUntil int
}

func (ws *watchers) init() { ws.following, ws.recent = map[string]int{}, map[string]int{} }

// Join reports a new subscription to the gateways that may write the task. holder is the gateway of its
// worker, or empty. It does not block.
func (s *Service) Join(id, holder string) {
	s.o.OnReader(id)
	if !isHome(s.self, id) {
		holder = "" // all gateways
	} else if holder == "" || holder == s.self {
		return
	}
	s.sendWatch(holder, watch{Readers: map[string]readers{id: s.hub.readers(id)}, Joined: true})
}

func (s *Service) sendWatch(to string, w watch) {
	if s.newOutbox() != nil {
		payload, _ := json.Marshal(w)                 // it has only strings and numbers
		_ = s.o.Presence.Send(to, kindWatch, payload) // the poll replaces a lost notice
	}
}

func (s *Service) onWatch(n presence.Notice) {
	var w watch
	if json.Unmarshal(n.Payload, &w) != nil {
		return
	}
	if w.Follows {
		s.AddFollowing(n.From)
	}
	ws, out := &s.watchers, &outbox{s: s}
	for id, r := range w.Readers {
		ws.mu.Lock()
		before, known := ws.tasks[id][n.From]
		ws.tasks.put(id, n.From, watcher{r, ws.now + watchPolls})
		_, recent := ws.recent[id]
		ws.mu.Unlock()
		home := isHome(n.From, id)
		if recent && !home && before.readers == 0 && r != 0 { // an update may have crossed the watch
			out.put(n.From, &update{ID: id, Stored: true})
		}
		if w.Joined || (known || !home) && r&^before.readers != 0 {
			s.o.OnReader(id)
		}
	}
	out.send()
}

// AddFollowing makes this gateway send all transitions to another one, for some polls.
func (s *Service) AddFollowing(gateway string) {
	ws := &s.watchers
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.following[gateway] = ws.now + watchPolls
}

// Following returns the other gateways that may have followers, of which "" means all.
func (s *Service) Following() []string {
	switch out := s.newOutbox(); {
	case out == nil:
		return nil
	case !out.informed:
		return []string{""}
	}
	ws := &s.watchers
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return slices.DeleteFunc(slices.Collect(maps.Keys(ws.following)), func(gateway string) bool { return gateway == s.self })
}

// PrepareFollow precedes [Service.Follow]. Unless the other gateways already send all transitions here,
// it calls ask, which makes them call [Service.AddFollowing].
func (s *Service) PrepareFollow(ask func()) {
	ws := &s.watchers
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if ws.followsUntil <= ws.now {
		ws.mu.Unlock()
		ask()
		ws.mu.Lock()
	}
	ws.followsUntil = ws.now + watchPolls
}

// renewWatches repeats this gateway's watches, and drops those that others have not repeated.
func (s *Service) renewWatches() {
	if _, certain := s.o.Presence.Instances(); !certain {
		return
	}
	if s.watchers.advance(len(s.followers.followed()) > 0) {
		s.sendWatch("", watch{Follows: true})
	}
	foreign := slices.DeleteFunc(slices.Collect(maps.Keys(s.hub.subscribers())), func(id string) bool { return isHome(s.self, id) })
	for ids := range slices.Chunk(foreign, maxWatched) {
		w := watch{Readers: make(map[string]readers, len(ids))}
		for _, id := range ids {
			w.Readers[id] = s.hub.readers(id)
		}
		s.sendWatch("", w)
	}
}

// advance counts a poll, and reports whether this gateway still needs all transitions.
func (ws *watchers) advance(hasFollowers bool) bool {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if ws.now++; hasFollowers {
		ws.followsUntil = ws.now + watchPolls
	}
	maps.DeleteFunc(ws.following, func(_ string, until int) bool { return until < ws.now })
	maps.DeleteFunc(ws.recent, func(_ string, sent int) bool { return sent+1 < ws.now })
	for id, gateways := range ws.tasks {
		for gateway, w := range gateways {
			if w.until < ws.now {
				ws.tasks.remove(id, gateway)
			}
		}
	}
	return ws.followsUntil > ws.now
}

// Audience returns the kinds of a task's readers on all gateways, as its worker needs them.
func (s *Service) Audience(id string) aetherv1.Audience {
	all := s.hub.readers(id)
	if out := s.newOutbox(); out != nil {
		if !out.informed {
			return aetherv1.Audience_AUDIENCE_UNSPECIFIED
		}
		for _, r := range out.watching(id) {
			all |= r
		}
	}
	switch {
	case all&liveReaders == 0:
		return aetherv1.Audience_AUDIENCE_STORED
	case all&storedReaders == 0:
		return aetherv1.Audience_AUDIENCE_LIVE
	}
	return aetherv1.Audience_AUDIENCE_UNSPECIFIED
}
