package dispatch

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A gateway assigns launches only to its own hosts. So that all hosts share the agents, each gateway ranks all hosts
// alike for a launch. It leaves the launch to another gateway for a moment if that one has the best host.

const (
	// NoHost is the reason of a queued hosted launch.
	NoHost = "no host has taken it: none is connected, has room, or has a credential that covers the agent"

	// awaitsTrial is that of a suspect; see hostsuspect.go.
	awaitsTrial = "no host has taken it: its work has lost several hosts in a row, and a host starts only a few such agents at a time"

	// kindHosts is the notice with the [hostOffer] of each host of a gateway that has room. It is repeated every
	// second, and is valid for hostsTTL. It has at most maxOffers, and the other hosts only get their own gateway's launches.
	kindHosts = "orchestrator.hosts"
	hostsTTL  = 3 * time.Second
	maxOffers = 32
	// hostPatience is how long a launch waits for a better host at another gateway.
	hostPatience = 250 * time.Millisecond
)

// WhyNoHost returns the reason of a queued hosted launch.
func WhyNoHost(launch *store.Task) string {
	if lossesOf(launch) > 0 {
		return awaitsTrial
	}
	return NoHost
}

// Coverage describes the agents that an orchestrator's credential lets it host.
type Coverage struct {
	Implementation string
	// Specifiers returns the credential's pattern, and Includes checks one agent. Neither blocks.
	Specifiers func() string
	Includes   func(address.Address) bool
}

// HostCapacity is a host's report of its room.
type HostCapacity struct {
	// Free is the number of agents that it can add. It can add Idle more by closing others.
	Free, Idle int
}

// hostRoom is the last capacity of a host, and the number of launches that this capacity does not reflect yet.
type hostRoom struct {
	HostCapacity
	given int
}

// hostOffer is a host that has room.
type hostOffer struct {
	Identity string `json:"identity"`
	// Group is the same for hosts whose credentials cover the same agents.
	Group string `json:"group"`
	// Free is false if the host would have to close an idle agent.
	Free bool `json:"free"`
}

// precedes reports whether a host is the better one for a launch. A hash spreads the launches evenly, and gives the
// next launch of an agent a new chance to avoid a broken host.
func (o hostOffer) precedes(other hostOffer, launch string) bool {
	if o.Free != other.Free {
		return o.Free
	}
	own, others := sha256.Sum256([]byte(launch+o.Identity)), sha256.Sum256([]byte(launch+other.Identity))
	return slices.Compare(own[:], others[:]) < 0
}

// hostOffer describes an orchestrator that has room. One that does not report has no limit. The caller holds workers.mu.
func (w *Worker) hostOffer() hostOffer {
	group := sha256.Sum256(fmt.Appendln(nil, w.Coverage.Implementation, w.Principal.Workspaces.String(), w.Coverage.Specifiers()))
	return hostOffer{Identity: w.Identity, Group: fmt.Sprintf("%x", group[:8]), Free: w.host == nil || w.host.Free > w.host.given}
}

// ReportHost records the capacity of a host. received has the launches that the host has counted in it, of those whose
// agents have not connected. ReportHost does not block.
func (w *Worker) ReportHost(capacity HostCapacity, received []string) {
	ws := &w.d.workers
	ws.mu.Lock()
	defer ws.mu.Unlock()
	inFlight := w.countSlots(func(x *slot) bool { return x.lane == laneLaunches && !slices.Contains(received, x.id) })
	before := w.host
	w.host = &hostRoom{capacity, inFlight}
	if before == nil || before.Free+before.Idle <= before.given {
		w.launchBacklog.passed++
		w.d.later.serveLaunches()
	}
	w.d.later.announceHosts()
}

// returnHostRoom undoes the count of a launch that has not reached its orchestrator.
func (ws *workers) returnHostRoom(w *Worker, launch string) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w.host != nil {
		w.host.given--
	}
	delete(w.trials.open, launch)
}

// reserveHost takes a slot of the best local host for a launch. The slot is nil if none has room, or if the launch is
// left to another gateway for now. It is also nil for a new launch that could pass a queued one.
func (d *Dispatcher) reserveHost(launch offer) reservation {
	t := launch.row
	agent, ok := addressOf(t.Target)
	if !ok {
		return reservation{}
	}
	losses := lossesOf(t)
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	var best *Worker
	var bestOffer hostOffer
	for _, w := range d.workers.orchestrators {
		takesPart := w.host != nil || w.announces(launch.profile)
		if !takesPart || w.Coverage.Includes == nil || !w.Coverage.Includes(agent) || w.declines(store.TaskStart, laneLaunches) {
			continue
		}
		if w.trials.needsTrial(t, losses) && !w.trials.admit(losses) {
			continue
		}
		if o := w.hostOffer(); best == nil || o.precedes(bestOffer, t.ID) {
			best, bestOffer = w, o
		}
	}
	if best == nil || launch.New && best.launchBacklog.passed != best.launchBacklog.served {
		return reservation{}
	}
	if now := d.o.Now(); now.Sub(t.ChangedAt) < hostPatience && d.hosts.haveBetter(bestOffer, t.ID, now) {
		d.serveLaunchesAfterPatience()
		return reservation{}
	}
	r := reservation{offer: launch, worker: best}
	r.slot = best.reserve(r.offer)
	if r.slot != nil && best.host != nil {
		best.host.given++
	}
	if r.slot != nil && best.trials.needsTrial(t, losses) {
		best.beginTrial(t, losses)
	}
	return r
}

func (d *Dispatcher) serveLaunchesAfterPatience() {
	if d.hosts.waiting.CompareAndSwap(false, true) {
		time.AfterFunc(hostPatience, func() {
			d.hosts.waiting.Store(false)
			d.later.serveLaunches()
		})
	}
}

// hostFilters returns a filter for the launches of each local host that has room.
func (ws *workers) hostFilters() (filters []store.TaskFilter) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	for _, w := range ws.orchestrators {
		if w.host != nil && !w.declines(store.TaskStart, laneLaunches) {
			filters = append(filters, store.TaskFilter{Implementation: w.Coverage.Implementation, Workspaces: w.Principal.Workspaces.Names()})
		}
	}
	return filters
}

// peerHosts has the hosts of the other gateways. Its lock is a leaf.
type peerHosts struct {
	mu        sync.Mutex
	byGateway map[string]hostSighting
	// announced is this gateway's last notice.
	announced hostSighting
	// waiting is set while a timer runs for the launches that are left to other gateways.
	waiting atomic.Bool
}

type hostSighting struct {
	offers []hostOffer
	at     time.Time
}

// haveBetter reports whether another gateway has a host that covers the same agents as a local one, and precedes it.
func (p *peerHosts) haveBetter(local hostOffer, launch string, now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, seen := range p.byGateway {
		better := func(o hostOffer) bool { return o.Group == local.Group && o.precedes(local, launch) }
		if now.Sub(seen.at) < hostsTTL && slices.ContainsFunc(seen.offers, better) {
			return true
		}
	}
	return false
}

func (d *Dispatcher) onHosts(n presence.Notice) {
	var offers []hostOffer
	if json.Unmarshal(n.Payload, &offers) != nil {
		return
	}
	p, now := &d.hosts, d.o.Now()
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.byGateway == nil {
		p.byGateway = map[string]hostSighting{}
	}
	maps.DeleteFunc(p.byGateway, func(_ string, seen hostSighting) bool { return now.Sub(seen.at) >= hostsTTL })
	p.byGateway[n.From] = hostSighting{offers, now}
}

// announceHosts sends this gateway's offers if they have changed, or are due to be repeated.
func (d *Dispatcher) announceHosts() {
	var offers []hostOffer
	d.workers.mu.Lock()
	for _, w := range d.workers.orchestrators {
		if w.host != nil && w.room(store.TaskStart, laneLaunches) > 0 && len(offers) < maxOffers {
			offers = append(offers, w.hostOffer())
		}
	}
	d.workers.mu.Unlock()
	p, now := &d.hosts, d.o.Now()
	p.mu.Lock()
	due := !slices.Equal(offers, p.announced.offers) || len(offers) > 0 && now.Sub(p.announced.at) >= hostsTTL/3
	if due {
		p.announced = hostSighting{offers, now}
	}
	p.mu.Unlock()
	if due {
		_ = d.o.Presence.Send("", kindHosts, encode(offers)) // without it, the other gateways prefer their own hosts
	}
}
