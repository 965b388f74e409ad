package dispatch

import (
	"cmp"
	"encoding/json"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

// A gateway remembers which gateways have workers of a pool. It compares a few of them for each
// call, and asks the remaining gateways only if those have no room. An outdated route therefore affects
// only the balance of the load.

const (
	// kindFirstWorker is the notice that a gateway has its first worker of a pool. An empty workspace means all.
	kindFirstWorker = "task.hosting"
	// maxRoutes bounds the routes. A forgotten one is learned again.
	maxRoutes = 4096
	// maxCompared is the number of other gateways with workers that are compared for a call.
	maxCompared = 3
	// These are multiplied by the number of gateways, so that the rate of requests does not depend on it.
	// vacancyTTL is how long a gateway without workers or a watched one is not asked, and searchBackoff
	// the pause after no gateway had room.
	vacancyTTL    = 3 * time.Second
	searchBackoff = 10 * time.Millisecond
)

// routes holds the route of each pool. Its lock is a leaf.
type routes struct {
	mu     sync.Mutex
	byPool fifo.Map[store.Pool, *route]
}

func (rs *routes) init() { rs.byPool = fifo.New[store.Pool, *route](maxRoutes) }

func (rs *routes) of(pool store.Pool) *route {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	r, ok := rs.byPool.Get(pool)
	if !ok {
		r = &route{gateways: map[string]lastResponse{}, placed: map[string]placements{}, pins: map[string]pin{}, next: rand.IntN(1 << 16)}
		r.tasks.serving = make(chan struct{}, 1)
		rs.byPool.Put(pool, r)
	}
	return r
}

// matching returns the known routes of a notice's pool.
func (rs *routes) matching(pool store.Pool) []*route {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if pool.Workspace == "" {
		return slices.Collect(rs.byPool.Values())
	}
	if r, ok := rs.byPool.Get(pool); ok {
		return []*route{r}
	}
	return nil
}

func (rs *routes) onFirstWorker(n presence.Notice) {
	var pool store.Pool
	if json.Unmarshal(n.Payload, &pool) != nil {
		return
	}
	for _, r := range rs.matching(pool) {
		r.mu.Lock()
		delete(r.gateways, n.From)
		r.notices++
		r.mu.Unlock()
	}
}

// route is what this gateway knows about a pool in the cluster. Its lock is a leaf.
type route struct {
	// backlog is set from when this gateway queues a call until it has emptied the queue.
	backlog atomic.Bool
	// tasks is the state of the queue of the pool's other tasks.
	tasks taskQueue
	// turns is used only in the route of [store.AllWorkspaces].
	turns limitTurns
	// servedAt is the [limitTurns.clock] of the pool's latest assignment under a control of all workspaces.
	servedAt atomic.Uint64

	mu       sync.Mutex
	gateways map[string]lastResponse // the other gateways; a missing one must be asked
	placed   map[string]placements
	pins     map[string]pin // by gateway
	watchers []string       // the gateways that wait for kindRoom from this one
	notices  int            // counts those of kindFirstWorker and kindRoom
	next     int            // rotates the gateways that are compared
	searchAt time.Time      // the end of the searchBackoff
	retrying bool           // a timer runs until searchAt
}

// lastResponse is what a gateway has last said about the pool. In the zero value, it has workers and is not watched.
type lastResponse struct{ vacantUntil, watchedUntil time.Time }

// placements counts the new calls that this gateway has passed to another one.
type placements struct{ begun, ended int }

// search is the plan of one search for a worker.
type search struct {
	first, rest  []string // the other gateways, in the order in which they are asked
	full, vacant []string // the watched ones, with and without workers
	watches      bool     // the search skips watched gateways, and begins to watch those without room
	notices      int
}

func (x *search) gateways() time.Duration {
	return time.Duration(1 + len(x.first) + len(x.rest) + len(x.full) + len(x.vacant))
}

// plan puts the unknown gateways and up to limit of those with workers first. others must be sorted.
func (r *route) plan(others []string, limit int, watches bool) (x search) {
	x.watches = watches
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.gateways) > 2*len(others) { // most have stopped
		clear(r.gateways)
		maps.DeleteFunc(r.placed, func(_ string, p placements) bool { return p.begun == p.ended })
	}
	var withWorkers []string
	now := time.Now()
	r.expirePins(now)
	for _, gateway := range others {
		h, known := r.gateways[gateway]
		switch skip := watches && now.Before(h.watchedUntil); {
		case skip && h.vacantUntil.IsZero():
			x.full = append(x.full, gateway)
		case skip:
			x.vacant = append(x.vacant, gateway)
		case known && h.vacantUntil.IsZero():
			withWorkers = append(withWorkers, gateway)
		case now.Before(h.vacantUntil):
			x.rest = append(x.rest, gateway)
		default:
			x.first = append(x.first, gateway)
		}
	}
	r.next++
	first := r.next % max(len(withWorkers), 1)
	withWorkers = slices.Concat(withWorkers[first:], withWorkers[:first])
	slices.SortStableFunc(withWorkers, func(a, b string) int { return cmp.Compare(r.pins[b].Oldest, r.pins[a].Oldest) })
	for i, gateway := range withWorkers {
		if i < limit {
			x.first = append(x.first, gateway)
		} else {
			x.rest = append(x.rest, gateway)
		}
	}
	x.notices = r.notices
	return x
}

// learn records a gateway's response in a search.
func (r *route) learn(x *search, gateway string, hasWorkers bool, c *candidate) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var h lastResponse
	if old := r.gateways[gateway]; !x.watches && c.Identity == "" && hasWorkers == old.vacantUntil.IsZero() {
		h.watchedUntil = old.watchedUntil // the response says nothing about the watch
	}
	until := time.Now().Add(x.gateways() * vacancyTTL)
	current := x.notices == r.notices // otherwise a notice may have outdated the response
	if c.Watched && current {
		h.watchedUntil = until
	}
	if !hasWorkers {
		h.vacantUntil = until
	}
	if hasWorkers || current {
		r.gateways[gateway] = h
	}
}

// backOff records that a search has found no room on any gateway.
func (r *route) backOff(x *search) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.searchAt = time.Now().Add(x.gateways() * searchBackoff)
}

// postpone reports whether the backoff lasts. It then calls one retry at its end. A search that a notice has
// outdated is not postponed.
func (r *route) postpone(x *search, retry func()) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if x.notices != r.notices {
		return false
	}
	wait := time.Until(r.searchAt)
	if wait > 0 && !r.retrying {
		r.retrying = true
		time.AfterFunc(wait, func() {
			r.mu.Lock()
			r.retrying = false
			r.mu.Unlock()
			retry()
		})
	}
	return wait > 0
}

// place returns the gateway of the best candidate that find returns, or "". It counts concurrent placements as
// load, because a burst of calls would otherwise go to one gateway. The caller calls done when the call is stored.
func (r *route) place(find func() []candidate) (gateway string, done func()) {
	r.mu.Lock()
	before := maps.Clone(r.placed)
	r.mu.Unlock()
	all := find()
	if len(all) == 0 {
		return "", func() {}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	rank := func(c candidate) int {
		return c.Rank + max(r.placed[c.gateway].begun-before[c.gateway].ended, 0)/max(c.Workers, 1)*rankPerTask
	}
	gateway = slices.MinFunc(all, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(b.Preference, a.Preference), cmp.Compare(rank(a), rank(b)))
	}).gateway
	r.placed[gateway] = placements{r.placed[gateway].begun + 1, r.placed[gateway].ended}
	return gateway, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.placed[gateway] = placements{r.placed[gateway].begun, r.placed[gateway].ended + 1}
	}
}
