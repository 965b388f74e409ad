package dispatch

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// The RPCs that examine and end a deadlock.
const (
	kindOccupancy = "task.occupancy" // describe the slots of your workers of a queue
	kindAwaited   = "task.awaited"   // return the children that a call waits for
	kindRelease   = "task.release"   // ask the worker of a waiting call for its slot
)

// maxSample bounds the waiters that a gateway reports for a queue, and the children of each.
const maxSample = 8

func sampleOf(ids []string) []string { return ids[:min(len(ids), maxSample)] }

// demand is a queue, and what its call needs.
type demand struct {
	Queue store.CallQueue `json:"queue"`
	needs
	plainTask bool // it is not a call; only an [Explainer] distinguishes that
}

func demandOf(t *store.Task) demand { return demand{t.Queue(), needsOf(t), !t.IsCall()} }

// occupancy describes the workers of a demand. Each of the first three flags implies the one before.
type occupancy struct {
	// Online reports a connected worker, Serving one that serves calls, and Fitting one that meets the demand.
	Online  bool `json:"online,omitempty"`
	Serving bool `json:"serving,omitempty"`
	Fitting bool `json:"fitting,omitempty"`
	// Tools reports a worker with [Worker.OnlyTools] that serves calls.
	Tools bool `json:"tools,omitempty"`
	// Newest is the highest version that a serving handler has announced, or 0.
	Newest int32 `json:"newest,omitempty"`
	// Silent reports a worker that would meet the demand, but does not respond.
	Silent bool `json:"silent,omitempty"`
	// Free reports that such a worker has a free slot. Working also covers a slot whose handler does not wait.
	Free    bool `json:"free,omitempty"`
	Working bool `json:"working,omitempty"`
	// Waiters is a sample of the calls that keep the slots, unless Working. It omits lenders.
	Waiters []waiter `json:"waiters,omitempty"`
	// partial reports that a gateway which may have further workers was not heard.
	partial bool
}

// waiter is a call whose handler waits for children.
type waiter struct {
	ID        string   `json:"id"`
	Root      string   `json:"root"`
	Gateway   string   `json:"gateway"`
	Resumable bool     `json:"resumable,omitempty"`
	Children  []string `json:"children"`
}

// rootOf returns a call's farthest known ancestor, or the call itself.
func rootOf(t *store.Task) string { return append(slices.Clip(t.Spec.Ancestors), t.ID)[0] }

// eachWorker calls f for the local workers of a queue. The caller holds ws.mu.
func (ws *workers) eachWorker(q store.CallQueue, f func(*Worker)) {
	if w := ws.byIdentity[q.Target]; w != nil {
		f(w)
	}
	for w := range ws.pools[q.Pool.Implementation] {
		if w.serves(q) {
			f(w)
		}
	}
}

// occupancy describes the local workers of a demand. Without waits, it counts every handler as working.
func (ws *workers) occupancy(need demand, waits bool) (o occupancy) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.eachWorker(need.Queue, func(w *Worker) {
		serves := w.servesCalls() && (!w.OnlyTools || need.Queue.Target != "") // the calls that wait in a pool are rarely for tools
		o.Online, o.Serving, o.Tools = true, o.Serving || serves, o.Tools || w.OnlyTools && w.servesCalls()
		if versions := w.Versions(); versions.Announced && serves {
			o.Newest = max(o.Newest, versions.Newest())
		}
		if !serves || !w.fits(need.needs) {
			return
		}
		if w.silent && need.Queue.Target == "" {
			o.Silent = true
			return
		}
		c := &w.lanes[laneCalls]
		o.Fitting, o.Free = true, o.Free || c.used < c.limit
		if o.Working = o.Working || o.Free || !waits || c.lingering > 0; o.Working {
			return
		}
		awaited := w.d.readers.Awaited(w.Session)
		for _, id := range slices.Sorted(maps.Keys(w.slots)) {
			switch x, children := w.slots[id], awaited[id]; {
			case x.lane != laneCalls || x.borrower != nil:
			case len(children) == 0 || x.row == nil:
				o.Working = true
			case len(o.Waiters) < maxSample:
				o.Waiters = append(o.Waiters, waiter{id, rootOf(x.row), x.row.HolderGateway, x.row.Replay.Resumable, sampleOf(children)})
			}
		}
	})
	if o.Working {
		o.Waiters = nil
	}
	return o
}

// localOccupancy is [Dispatcher.occupancyOf] without the other gateways. It does not block.
func (d *Dispatcher) localOccupancy(need demand, waits bool) occupancy {
	o := d.workers.occupancy(need, waits)
	if need.Queue.Target != "" {
		o.partial = !o.Online && d.presenceOf(need.Queue.Target) != machine.Offline
	} else {
		list, certain := d.o.Presence.Instances()
		o.partial = len(list) > 1 || !certain
	}
	return o
}

// occupancyOf describes the workers of a demand on all gateways.
func (d *Dispatcher) occupancyOf(ctx context.Context, need demand) occupancy {
	o := d.localOccupancy(need, true)
	if !o.partial || o.Working {
		o.partial = false // other workers cannot change the result
		return o
	}
	responses, certain := d.o.Peers.CallAll(ctx, kindOccupancy, encode(need))
	o = occupancy{partial: !certain}
	for _, r := range responses {
		var other occupancy
		if r.Err != nil || json.Unmarshal(r.Payload, &other) != nil {
			o.partial = true
		}
		o.Online, o.Serving, o.Fitting = o.Online || other.Online, o.Serving || other.Serving, o.Fitting || other.Fitting
		o.Free, o.Working, o.Silent = o.Free || other.Free, o.Working || other.Working, o.Silent || other.Silent
		o.Waiters, o.Newest, o.Tools = append(o.Waiters, other.Waiters...), max(o.Newest, other.Newest), o.Tools || other.Tools
	}
	slices.SortFunc(o.Waiters, func(a, b waiter) int { return cmp.Compare(a.ID, b.ID) })
	o.Waiters = o.Waiters[:min(len(o.Waiters), maxSample)]
	return o
}

func (d *Dispatcher) handleOccupancy(_ context.Context, request []byte) []byte {
	var need demand
	if json.Unmarshal(request, &need) != nil {
		return nil
	}
	return encode(d.workers.occupancy(need, true))
}

// awaitedBy returns a sample of the calls that an open call waits for.
func (d *Dispatcher) awaitedBy(ctx context.Context, t *store.Task) (ids []string) {
	if t.State != store.TaskRunning || t.HolderGateway == "" {
		ids = machine.Dependencies(t)
	} else if response, err := d.o.Peers.Call(ctx, t.HolderGateway, kindAwaited, []byte(t.ID)); err != nil || json.Unmarshal(response, &ids) != nil {
		return nil
	}
	return sampleOf(ids)
}

func (d *Dispatcher) handleAwaited(_ context.Context, id []byte) []byte {
	w, _ := d.workers.holderOf(string(id))
	if w == nil {
		return nil
	}
	children := d.readers.Awaited(w.Session)[string(id)]
	return encode(sampleOf(children))
}

// releaseRequest asks for the slot of Parent, if that still waits for Child.
type releaseRequest struct {
	Parent string `json:"parent"`
	Child  string `json:"child"`
}

func (d *Dispatcher) handleRelease(_ context.Context, request []byte) []byte {
	var q releaseRequest
	if json.Unmarshal(request, &q) == nil {
		d.askForSlot(q.Parent, q.Child, mustLeave)
	}
	return nil
}
