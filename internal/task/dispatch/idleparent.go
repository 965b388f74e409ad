package dispatch

import (
	"context"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A parent keeps its slot while it waits for its children, because leaving costs it a replay. But children
// may sleep or stay queued for days. So when calls wait for the worker, the dispatcher asks each resumable
// parent without a running child for its slot.

const (
	// idleAfter is how long a child must have been without a worker to count as idle.
	idleAfter = time.Second
	// maxIdleReads bounds the reads of children in one round. Each round takes the parents in another order.
	maxIdleReads = 64
)

// waitingParent is a resumable call that keeps a slot while it reads other calls.
type waitingParent struct {
	id       string
	children []string // a sample
	// blocksSuspects reports that the parent is a suspect, and that another one waits for its worker.
	blocksSuspects bool
}

// releaseIdleParents asks the parents for their slots that keep queued calls from this gateway's workers,
// and those that keep a conversation busy although all their children are [machine.Parked].
func (d *Dispatcher) releaseIdleParents(ctx context.Context) error {
	search := idleSearch{d: d, queued: map[store.CallQueue]bool{}}
	crowded, blocking := d.workers.waitingParents()
	for w, parents := range crowded {
		pool := store.Pool{Workspace: w.Principal.Workspace, Implementation: w.Implementation}
		wanted := search.hasCalls(ctx, store.CallQueue{Pool: pool}) || search.hasCalls(ctx, store.CallQueue{Target: w.Identity})
		if !wanted {
			continue
		}
		for _, parent := range parents {
			idle := parent.blocksSuspects || search.allIdle(ctx, parent.children)
			if idle {
				d.askForSlot(parent.id, parent.children[0], mayDecline)
			}
		}
	}
	search.reads, search.onlyParked = 0, true
	for parent, children := range blocking {
		// In its first round, a parent may still relay its children's earlier output.
		if slices.Equal(children, d.blocking[parent]) && search.allIdle(ctx, sampleOf(children)) {
			d.askForSlot(parent, children[0], mayPark)
		}
	}
	d.blocking = blocking
	return search.err
}

// waitingParents returns the waiting parents of the workers that are full or limited. It omits a
// parent that has lent its slot, because its borrower would keep that. blocking has the awaited children
// of each parent on any worker that keeps a conversation busy, or whose own parent may do so.
func (ws *workers) waitingParents() (parents map[*Worker][]waitingParent, blocking map[string][]string) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	parents, blocking = map[*Worker][]waitingParent{}, map[string][]string{}
	seen := map[*Worker]bool{}
	for _, w := range ws.holders {
		if seen[w] || !w.resumable.Load() {
			continue
		}
		seen[w] = true
		full := w.lanes[laneCalls].used >= w.lanes[laneCalls].limit || w.d.o.Controls.Restricts(store.CallQueue{Target: w.Identity}, true)
		for id, children := range w.d.readers.Awaited(w.Session) {
			x := w.slots[id]
			if x != nil && x.row != nil && (x.row.Gate != "" || x.row.IsChild()) {
				blocking[id] = children
			}
			if x != nil && x.borrower == nil && (full || x.suspect && w.declinedSuspect) {
				parents[w] = append(parents[w], waitingParent{id, sampleOf(children), x.suspect && w.declinedSuspect})
			}
		}
	}
	return parents, blocking
}

// idleSearch holds the reads of one round. After a failure of the store, it reads and finds nothing more.
type idleSearch struct {
	d          *Dispatcher
	queued     map[store.CallQueue]bool
	reads      int
	err        error
	onlyParked bool // no other child counts as idle
}

// hasCalls reports whether a queue has a call that waits only for a worker.
func (s *idleSearch) hasCalls(ctx context.Context, queue store.CallQueue) bool {
	if _, known := s.queued[queue]; !known && s.err == nil {
		var heads store.CallHeads
		heads, s.err = s.d.o.Store.NextCalls(ctx, store.CallSelection{CallQueue: queue})
		s.queued[queue] = len(heads.Callers) > 0
	}
	return s.queued[queue]
}

// allIdle reports whether no handler works on any of some children. A running child is idle if it only
// waits for idle children of its own.
func (s *idleSearch) allIdle(ctx context.Context, ids []string) bool {
	s.reads++
	if len(ids) == 0 || s.reads > maxIdleReads || s.err != nil {
		return false
	}
	var children []store.Task
	children, s.err = s.d.o.Store.Tasks(ctx, store.TaskFilter{IDs: ids, Active: true}, store.TaskPage{}, len(ids))
	for i := range children {
		switch child := &children[i]; {
		case child.Phase() == store.PhaseAsking: // it would wake its parent at once
			return false
		case s.d.o.Now().Sub(child.ChangedAt) < idleAfter, s.onlyParked && !machine.Parked(child):
			return false
		case child.State == store.TaskRunning:
			grandchildren := s.d.awaitedBy(ctx, child)
			if !s.allIdle(ctx, grandchildren) {
				return false
			}
		}
	}
	return slices.ContainsFunc(children, func(t store.Task) bool { return t.IsChild() }) // a handler cannot leave a plain call
}

// urgency says whether a worker may decline a request for a slot.
type urgency uint8

const (
	mayDecline urgency = iota
	mustLeave          // the release ends a deadlock
	mayPark            // the release frees a conversation
)

// askForSlot sends a ReleaseCall to the local worker of a resumable parent, if that still waits for a child.
func (d *Dispatcher) askForSlot(parent, child string, u urgency) {
	w, t := d.workers.holderOf(parent)
	if t == nil || !t.Replay.Resumable || w.Notify == nil || !d.readers.Awaits(w.Session, child) {
		return
	}
	request := &aetherv1.ReleaseCall{TaskId: t.ID}
	switch u {
	case mustLeave:
		request.Turn = uint64(t.Turn)
	case mayPark:
		request.ParkedTurn = uint64(t.Turn)
	case mayDecline:
		request.OptionalTurn = uint64(t.Turn)
	}
	w.Notify(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ReleaseCall{ReleaseCall: request}})
}
