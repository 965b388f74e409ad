package dispatch

import (
	"encoding/json"
	"slices"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

// If a gateway has answered that it has no room for a call, asking it again for each queued call would be
// wasted. The asking gateway watches it instead, and gets a notice once it has a slot that the queue has not
// filled. A search that skips watched gateways and finds no worker ends with one notice to all. That makes up for
// a late or lost notice of room, and for a watched gateway whose workers have left.
//
// A gateway that has too many watchers does not confirm a watch, so it is asked each time.

const (
	kindWanted = "task.wanted" // a call has found no worker
	kindRoom   = "task.room"   // the sender may be asked again
	// maxWatchers bounds the watchers of a pool. Further gateways keep asking.
	maxWatchers = 1024
)

// wantedNotice is the payload of kindWanted. Full are the gateways that the sender believes to have workers, but no room.
type wantedNotice struct {
	Pool store.Pool `json:"pool"`
	Full []string   `json:"full,omitempty"`
}

// roomNotice is the payload of kindRoom. Wanted marks the answer to kindWanted.
type roomNotice struct {
	Pool   store.Pool `json:"pool"`
	Wanted bool       `json:"wanted,omitempty"`
}

// addWatcher reports whether a gateway is now among the watchers.
func (r *route) addWatcher(gateway string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.watchers) < maxWatchers && !slices.Contains(r.watchers, gateway) {
		r.watchers = append(r.watchers, gateway)
	}
	return slices.Contains(r.watchers, gateway)
}

// reportRoom ends the watches of a pool if a local worker has room. Otherwise the next free slot serves the
// pool, which calls reportRoom again.
func (d *Dispatcher) reportRoom(pool store.Pool) {
	r := d.routes.of(pool)
	r.mu.Lock()
	watched := len(r.watchers) > 0
	r.mu.Unlock()
	if !watched {
		return
	}
	if best, _ := d.workers.bestOfPool(candidateRequest{Pool: pool, Calls: true}); best.Identity == "" {
		return
	}
	r.mu.Lock()
	watchers := r.watchers
	r.watchers = nil
	r.mu.Unlock()
	for _, gateway := range watchers {
		_ = d.o.Presence.Send(gateway, kindRoom, encode(roomNotice{Pool: pool})) // kindWanted replaces a lost notice
	}
}

// onWanted answers a gateway that has skipped this one by mistake.
func (d *Dispatcher) onWanted(n presence.Notice) {
	var wanted wantedNotice
	if json.Unmarshal(n.Payload, &wanted) != nil {
		return
	}
	best, present := d.workers.bestOfPool(candidateRequest{Pool: wanted.Pool, Calls: true})
	if best.Identity != "" || !present && slices.Contains(wanted.Full, d.o.Presence.Self().ID) {
		_ = d.o.Presence.Send(n.From, kindRoom, encode(roomNotice{Pool: wanted.Pool, Wanted: true})) // servePools replaces a lost notice
	}
}

// onRoom ends the watch of a gateway, and repeats a search that may have missed its room.
func (d *Dispatcher) onRoom(n presence.Notice) {
	var room roomNotice
	if json.Unmarshal(n.Payload, &room) != nil {
		return
	}
	r := d.routes.of(room.Pool)
	r.mu.Lock()
	r.notices++
	r.gateways[n.From] = lastResponse{}
	waiting := room.Wanted || r.retrying
	if waiting {
		delete(r.gateways, n.From) // the next search asks it first
	}
	r.mu.Unlock()
	if waiting {
		d.later.servePool(poolQueue{pool: room.Pool, calls: true})
	}
}
