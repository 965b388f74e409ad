package dispatch

import (
	"context"
	"encoding/json"

	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/store"
)

// The RPCs between gateways.
const (
	kindCandidate = "task.willing" // return your best worker of a pool
	kindAssign    = "task.hand"    // assign a task to one of your workers
	kindProcess   = "task.process" // return the client instance of the worker that holds a task
	kindRecall    = "task.recall"  // return a task to its worker, which is connected to you
)

// offer has the fields of a queued task that decide whether a worker has room for it.
type offer struct {
	ID   string         `json:"id"`
	Mode store.TaskMode `json:"mode,omitempty"`
	Call bool           `json:"call,omitempty"`
	// New reports that the task may not be the next of its queue: it was just created, or another
	// gateway has chosen it.
	New bool `json:"new,omitempty"`
	needs

	row     *store.Task // a recent revision, or nil
	profile string      // set if the task is offered to an orchestrator as a launch
}

func (o offer) lane() lane {
	if o.profile != "" {
		return laneLaunches
	}
	return laneOf(o.Call)
}

func offerOf(t *store.Task) offer {
	return offer{ID: t.ID, Mode: t.Mode, Call: t.IsCall(), needs: needsOf(t), row: t}
}

type assignRequest struct {
	offer
	Identity string `json:"identity"`
	// Row saves the worker's gateway the reads of a small task. Only the same Build uses it, because
	// another one may have other fields.
	Row   *store.Task `json:"row,omitempty"`
	Build string      `json:"build,omitempty"`
}

// The bounds of [assignRequest.Row], in bytes. Its JSON must fit into a notice.
const (
	maxCarriedPayload = 32 << 10
	maxCarriedSpec    = 4 << 10
)

func carriable(t *store.Task) bool {
	return (t.IsCall() || t.Mode == store.TaskPool) && t.Rev <= 1 && len(t.Payload) <= maxCarriedPayload && len(t.Spec.Encode()) <= maxCarriedSpec
}

func newAssignRequest(o offer, identity string) assignRequest {
	q := assignRequest{offer: o, Identity: identity}
	if t := o.row; t != nil && carriable(t) && !t.IsChild() { // a child's revision does not cover its parent
		q.Row, q.Build = t, version.String()
	}
	return q
}

// handleAssign assigns a task to a local worker for another gateway.
func (d *Dispatcher) handleAssign(ctx context.Context, request []byte) []byte {
	var q assignRequest
	if json.Unmarshal(request, &q) != nil {
		return nil
	}
	if q.Build == version.String() {
		q.row = q.Row
	}
	if w := d.workers.find(q.Identity); w != nil && d.assignLocal(ctx, q.offer, w) {
		return []byte("ok")
	}
	return nil
}

// handleRecall returns a task to its local worker for another gateway.
func (d *Dispatcher) handleRecall(ctx context.Context, request []byte) []byte {
	var q assignRequest
	if json.Unmarshal(request, &q) != nil {
		return nil
	}
	w := d.workers.find(q.Identity)
	if w == nil {
		return nil
	}
	d.adopt(ctx, q.ID, w)
	return []byte("ok")
}

// assignTo assigns a task to a worker on any gateway.
func (d *Dispatcher) assignTo(ctx context.Context, t offer, c candidate) bool {
	if c.gateway == d.o.Presence.Self().ID {
		w := d.workers.find(c.Identity)
		return w != nil && d.assignLocal(ctx, t, w)
	}
	response, err := d.o.Peers.Call(ctx, c.gateway, kindAssign, encode(newAssignRequest(t, c.Identity)))
	assigned := err == nil && len(response) > 0
	if assigned {
		d.noteServed(t.row, d.o.Now())
	}
	return assigned
}

// assignTarget assigns a task to its target. online reports that the target is or may be online.
func (d *Dispatcher) assignTarget(ctx context.Context, target string, t offer) (assigned, online bool) {
	if w := d.workers.find(target); w != nil {
		return d.assignLocal(ctx, t, w), true
	}
	online, certain := d.o.Presence.Held(target)
	if !online {
		return false, !certain
	}
	entry, ok := d.o.Presence.Lookup(target)
	if !ok || entry.Instance == d.o.Presence.Self().ID {
		return false, true // it is just connecting, and adoptNew will serve its queue
	}
	return d.assignTo(ctx, t, candidate{Identity: target, gateway: entry.Instance}), true
}

// encode returns the JSON of a request or a response between gateways.
func encode(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		panic("dispatch: a request cannot be encoded: " + err.Error())
	}
	return b
}
