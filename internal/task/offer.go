package task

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
	kindRecall    = "task.recall"  // return a task to its worker, which is connected to you
)

// offer has the fields of a queued task that decide whether a worker has room for it.
type offer struct {
	ID   string         `json:"id"`
	Mode store.TaskMode `json:"mode,omitempty"`
	Call bool           `json:"call,omitempty"`
	// New reports that the task may not be the next of its queue: it was just created, or another
	// gateway has chosen it. Resumable reports that it needs a resumable handler.
	New       bool `json:"new,omitempty"`
	Resumable bool `json:"resumable,omitempty"`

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
	return offer{ID: t.ID, Mode: t.Mode, Call: t.IsCall(), Resumable: t.Replay.Required, row: t}
}

type assignRequest struct {
	offer
	Identity string `json:"identity"`
	// Row saves the worker's gateway the reads of a small call. Only the same Build uses it, because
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
	return t.IsCall() && t.Rev <= 1 && len(t.Payload) <= maxCarriedPayload && len(t.Spec) <= maxCarriedSpec
}

func newAssignRequest(o offer, identity string) assignRequest {
	q := assignRequest{offer: o, Identity: identity}
	if t := o.row; t != nil && carriable(t) && !t.IsChild() { // a child's revision does not cover its parent
		q.Row, q.Build = t, version.String()
	}
	return q
}

func encode(v any) []byte {
	b, err := json.Marshal(v)
	if err != nil {
		panic("task: a request cannot be encoded: " + err.Error())
	}
	return b
}

// handleAssign assigns a task to a local worker for another gateway.
func (s *Service) handleAssign(ctx context.Context, request []byte) []byte {
	var q assignRequest
	if json.Unmarshal(request, &q) != nil {
		return nil
	}
	if q.Build == version.String() {
		q.row = q.Row
	}
	if w := s.workers.find(q.Identity); w != nil && s.assignLocal(ctx, q.offer, w) {
		return []byte("ok")
	}
	return nil
}

// handleRecall returns a task to its local worker for another gateway.
func (s *Service) handleRecall(ctx context.Context, request []byte) []byte {
	var q assignRequest
	if json.Unmarshal(request, &q) != nil {
		return nil
	}
	w := s.workers.find(q.Identity)
	if w == nil {
		return nil
	}
	s.adopt(ctx, q.ID, w)
	return []byte("ok")
}

// assignTo assigns a task to a worker on any gateway.
func (s *Service) assignTo(ctx context.Context, t offer, c candidate) bool {
	if c.gateway == s.o.Presence.Self().ID {
		w := s.workers.find(c.Identity)
		return w != nil && s.assignLocal(ctx, t, w)
	}
	response, err := s.o.Peers.Call(ctx, c.gateway, kindAssign, encode(newAssignRequest(t, c.Identity)))
	assigned := err == nil && len(response) > 0
	if assigned && t.Call {
		s.workers.rotation.served(t.row, s.o.Now().UnixMilli())
	}
	return assigned
}

// assignTarget assigns a task to its target. held reports that the target is or may be online.
func (s *Service) assignTarget(ctx context.Context, target string, t offer) (assigned, held bool) {
	if w := s.workers.find(target); w != nil {
		return s.assignLocal(ctx, t, w), true
	}
	held, certain := s.o.Presence.Held(target)
	if !held {
		return false, !certain
	}
	entry, ok := s.o.Presence.Lookup(target)
	if !ok || entry.Instance == s.o.Presence.Self().ID {
		return false, true // it is just connecting, and adoptNew will serve its queue
	}
	return s.assignTo(ctx, t, candidate{Identity: target, gateway: entry.Instance}), true
}
