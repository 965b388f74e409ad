package dispatch

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
)

// candidate is a gateway's best worker for a pool task. Identity is empty if the gateway has
// workers of the pool, but none with room.
type candidate struct {
	Identity string `json:"identity"`
	Rank     int    `json:"rank"`
	// Preference goes before Rank, and the highest is best; see [Worker.preference].
	Preference int32 `json:"preference,omitempty"`
	// Room is the number of tasks that the gateway's fitting workers can take, and Workers counts those with room.
	Room    int `json:"room,omitempty"`
	Workers int `json:"workers,omitempty"`
	// NoFiles reports that the worker cannot fetch files.
	NoFiles bool `json:"no_files,omitempty"`
	// HasTools reports that one of the gateway's workers of the pool has [Worker.OnlyTools].
	HasTools bool `json:"has_tools,omitempty"`
	// Watched confirms [candidateRequest.Watcher]. Vacant adds that the gateway has no worker of the pool.
	Watched bool `json:"watched,omitempty"`
	Vacant  bool `json:"vacant,omitempty"`
	// Serving answers [candidateRequest.Server]: the gateway is serving the queue, and will read it once more. The
	// response then has no other field.
	Serving bool `json:"serving,omitempty"`
	// Seats has a candidate for each of the gateway's best free slots, if the request asks for them.
	Seats   []candidate `json:"seats,omitempty"`
	gateway string
	worker  *Worker // nil on other gateways
}

// candidateRequest describes a task that needs a worker. Missed are the identities that have rejected it.
type candidateRequest struct {
	Pool   store.Pool `json:"pool"`
	Missed []string   `json:"missed,omitempty"`
	Calls  bool       `json:"calls,omitempty"`
	// Silent are the identities whose attempts have failed, oldest first.
	Silent []string `json:"silent,omitempty"`
	needs
	// Seats is the number of free slots to list.
	Seats int `json:"seats,omitempty"`
	// Files narrows the pool to the workers that serve calls, can fetch files and have not rejected the task.
	Files bool `json:"files,omitempty"`
	// Untried narrows it to the handlers that have not held the call.
	Untried bool `json:"untried,omitempty"`
	// OnlyTools, if set, narrows it to the workers with that value of [Worker.OnlyTools].
	OnlyTools *bool `json:"only_tools,omitempty"`
	// Watcher is the asking gateway, if it watches those that have no room; see watch.go.
	Watcher string `json:"watcher,omitempty"`
	// Server is the asking gateway, if it is about to read the queue of the pool's tasks; see taskqueue.go.
	Server string `json:"server,omitempty"`
}

// narrowed reports whether the request omits some workers of the pool.
func (q *candidateRequest) narrowed() bool { return q.Files || q.Untried || q.OnlyTools != nil }

// ordinary reports whether the request is for a call that any worker with room takes.
func (q *candidateRequest) ordinary() bool {
	return q.Calls && q.needs == needs{} && !q.Files && len(q.Missed) == 0
}

// bestOfPool returns the local worker that meets a request, has room and is the best. Its
// Identity is empty if there is none. present reports whether the pool has any local worker.
func (ws *workers) bestOfPool(q candidateRequest) (best candidate, present bool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return ws.bestOfPoolLocked(q)
}

func (ws *workers) bestOfPoolLocked(q candidateRequest) (best candidate, present bool) {
	var withRoom []*Worker
	for w := range ws.pools[q.Pool.Implementation] {
		if !acl.CoversWorkspace(&w.Principal, q.Pool.Workspace) || q.OnlyTools != nil && *q.OnlyTools != w.OnlyTools {
			continue
		}
		if q.Files && (!w.Files || !w.servesCalls() || slices.Contains(q.Missed, w.Identity)) {
			continue
		}
		if q.Untried && (!w.triesHeld(q.Missed) || !w.fits(q.needs)) {
			continue
		}
		present, best.HasTools = true, best.HasTools || w.OnlyTools
		if !q.Calls && w.Principal.Kind == acl.Service && !w.takeTurn(q.Pool.Workspace) {
			continue
		}
		if !q.Calls && !w.adopted {
			continue // its earlier tasks may fill its slots, and later tasks would overtake the ones that it then declines
		}
		if !w.accepts(q.needs, laneOf(q.Calls)) || w.declines(store.TaskPool, laneOf(q.Calls)) || slices.Contains(q.Missed, w.Identity) {
			continue
		}
		best.Room += w.room(store.TaskPool, laneOf(q.Calls))
		best.Workers++
		if q.Seats > 0 {
			withRoom = append(withRoom, w)
		}
		if c := w.seat(&q, 0); best.Identity == "" || bestFirst(c, best) < 0 {
			best.Identity, best.Preference, best.Rank, best.NoFiles, best.worker = c.Identity, c.Preference, c.Rank, c.NoFiles, w
		}
	}
	best.Seats = seatsOf(withRoom, &q)
	return best, present
}

// seat returns the worker as a candidate, after it has taken some further tasks. The caller holds workers.mu.
func (w *Worker) seat(q *candidateRequest, taken int) candidate {
	return candidate{Identity: w.Identity, Preference: w.preference(q), Rank: w.rank(q.Calls) + taken*rankPerTask, NoFiles: !w.Files}
}

// seatsOf returns the best free slots of some workers, in the order in which single assignments
// would take them. The caller holds workers.mu.
func seatsOf(workers []*Worker, q *candidateRequest) (seats []candidate) {
	type offer struct {
		seat         candidate
		worker       *Worker
		taken, total int
	}
	byBestSeat := func(a, b offer) int { return bestFirst(a.seat, b.seat) }
	offers := make([]offer, 0, len(workers)) // the next seat of each worker
	for _, w := range workers {
		if room := w.room(store.TaskPool, laneOf(q.Calls)); room > 0 {
			offers = append(offers, offer{seat: w.seat(q, 0), worker: w, total: room})
		}
	}
	slices.SortFunc(offers, byBestSeat)
	offers = offers[:min(len(offers), q.Seats)]
	for len(offers) > 0 && len(seats) < q.Seats {
		best := offers[0]
		seats, offers = append(seats, best.seat), offers[1:]
		if best.taken++; best.taken < best.total {
			best.seat = best.worker.seat(q, best.taken)
			place, _ := slices.BinarySearchFunc(offers, best, byBestSeat)
			offers = slices.Insert(offers, place, best)
		}
	}
	return seats
}

func bestFirst(a, b candidate) int {
	return cmp.Or(cmp.Compare(b.Preference, a.Preference), a.Rank-b.Rank, cmp.Compare(a.Identity, b.Identity))
}

// handleCandidate returns this gateway's candidate. The response is empty if the pool has no
// worker here, unless it confirms a watch.
func (d *Dispatcher) handleCandidate(_ context.Context, request []byte) []byte {
	var q candidateRequest
	if json.Unmarshal(request, &q) != nil {
		return nil
	}
	if q.Server != "" && d.routes.of(q.Pool).tasks.precedes(d.o.Presence.Self().ID < q.Server) {
		d.later.servePool(poolQueue{pool: q.Pool})
		return encode(candidate{Serving: true})
	}
	best, present := d.workers.bestOfPool(q)
	if q.Watcher != "" && best.Identity == "" { // a vacant gateway will send kindFirstWorker
		best.Watched, best.Vacant = !present || d.routes.of(q.Pool).addWatcher(q.Watcher), !present
	}
	if present || best.Watched {
		return encode(best)
	}
	return nil
}

// announceFirstWorker notifies the other gateways of the first local worker of a pool.
func (d *Dispatcher) announceFirstWorker(w *Worker) {
	pool := store.Pool{Workspace: w.Principal.Workspace, Implementation: w.Implementation}
	if w.Principal.Kind == acl.Service {
		pool.Workspace = ""
	}
	_ = d.o.Presence.Send("", kindFirstWorker, encode(pool)) // vacancyTTL replaces a lost notice
}

// otherGateways returns the sorted ids of the live gateways, without this one.
func (d *Dispatcher) otherGateways() (ids []string, certain bool) {
	list, certain := d.o.Presence.Instances()
	for _, g := range list {
		if g.ID != d.o.Presence.Self().ID {
			ids = append(ids, g.ID)
		}
	}
	slices.Sort(ids)
	return ids, certain
}

// survey collects the candidates of one search.
type survey struct {
	search
	request candidateRequest
	route   *route
	found   []candidate // best first
	present bool        // the pool has a worker, or may have one
}

// beginSurvey plans a search, and adds this gateway's candidate.
func (d *Dispatcher) beginSurvey(q candidateRequest) *survey {
	best, present := d.workers.bestOfPool(q)
	others, certain := d.otherGateways()
	if !q.ordinary() || q.narrowed() {
		q.Watcher = ""
	}
	v := &survey{request: q, route: d.routes.of(q.Pool), present: present || !certain}
	if best.Identity != "" {
		best.gateway = d.o.Presence.Self().ID
		v.found = append(v.found, best)
		single := q.Seats == 0 || !q.Calls && best.Room == 1
		if best.Rank == 0 && single && best.Preference >= v.route.bestPreference(&q) { // no other gateway can have a better one
			return v
		}
	}
	limit := len(others)
	if q.Calls {
		limit = maxCompared
	}
	v.search = v.route.plan(others, limit, q.Watcher != "")
	v.present = v.present || len(v.full) > 0
	return v
}

// compareTimeout bounds the wait for other gateways while a local worker could take a task that is not a call, or while
// its creator waits. A gateway that has just died would otherwise stall each round and each creation.
const compareTimeout = 100 * time.Millisecond

// askGateways adds the candidates of some gateways to a survey.
func (d *Dispatcher) askGateways(ctx context.Context, v *survey, gateways []string) {
	if !v.request.Calls && len(v.found) > 0 && len(gateways) > 0 && len(v.request.Silent) == 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, compareTimeout)
		defer cancel()
	}
	var mu sync.Mutex
	var calls sync.WaitGroup
	for _, gateway := range gateways {
		calls.Go(func() {
			response, err := d.o.Peers.Call(ctx, gateway, kindCandidate, encode(v.request))
			c := candidate{gateway: gateway}
			decoded := err == nil && json.Unmarshal(response, &c) == nil
			hasWorkers := err != nil || len(response) > 0 && !c.Vacant
			if !v.request.narrowed() {
				v.route.learn(&v.search, gateway, hasWorkers, &c)
			}
			mu.Lock()
			defer mu.Unlock()
			v.present = v.present || hasWorkers
			if decoded && (c.Identity != "" || c.Serving) {
				v.found = append(v.found, c)
			}
		})
	}
	calls.Wait()
	slices.SortFunc(v.found, bestFirst)
}

// candidates returns the candidates of some gateways, best first. If there is none, a free slot, a notice or a timer
// serves the pool again. absent reports that the pool certainly has no worker.
func (d *Dispatcher) candidates(ctx context.Context, q candidateRequest) (all []candidate, absent bool) {
	v := d.beginSurvey(q)
	d.askGateways(ctx, v, v.first)
	if len(v.found) > 0 {
		return v.found, false
	}
	if !v.present { // a launch needs certainty
		v.rest, v.vacant = append(v.rest, v.vacant...), nil
	}
	// In a large cluster, a full pool would make each ordinary call reach every gateway. Such searches back off.
	skipped := len(v.full) + len(v.vacant)
	limited := q.ordinary() && len(v.rest)+skipped > maxCompared
	if limited {
		postponed := v.route.postpone(&v.search, func() { d.later.servePool(poolQueue{pool: q.Pool, calls: true}) })
		if postponed {
			return nil, false
		}
	}
	d.askGateways(ctx, v, v.rest)
	if limited && len(v.found) == 0 {
		v.route.backOff(&v.search)
	}
	if skipped > 0 && len(v.found) == 0 {
		_ = d.o.Presence.Send("", kindWanted, encode(wantedNotice{Pool: q.Pool, Full: v.full})) // servePools replaces a lost notice
	}
	return v.found, !v.present
}

// placeInPool returns the gateway that should store a new call or task of a pool, or "" if it must be queued.
// The caller calls done when that gateway has responded.
func (d *Dispatcher) placeInPool(ctx context.Context, pool store.Pool, call bool) (gateway string, done func()) {
	r := d.routes.of(pool)
	if call && r.backlog.Load() || !call && r.tasks.hasBacklog() {
		return "", func() {}
	}
	return r.place(func() []candidate {
		v := d.beginSurvey(candidateRequest{Pool: pool, Calls: call})
		switch {
		case len(v.first) == 1 && len(v.found) == 0: // there is no choice
			return []candidate{{gateway: v.first[0]}}
		case len(v.first) > 0:
			defer permit.Yield(ctx)()
			timeout := compareTimeout
			if call {
				timeout = delegateTimeout
			}
			ctx, cancel := context.WithTimeout(ctx, timeout)
			defer cancel()
			d.askGateways(ctx, v, v.first)
		}
		return v.found
	})
}
