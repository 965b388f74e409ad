package dispatch

import (
	"context"
	"encoding/json"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/store"
)

// A worker runs the tasks that are not calls in the order of their arrival. So their assignments are stored at
// once, to share a commit, but delivered in the order of their queue.

const (
	// kindAssignGroup asks a gateway to assign tasks to its workers. The response has the ids of those that it has assigned.
	kindAssignGroup = "task.group"
	// maxGroupBytes bounds the payloads that are delivered at once, because a session takes no assignment while its
	// client has a megabyte to read. A task with more than its share of this is assigned alone.
	maxGroupBytes = 512 << 10
)

// seatedTask is a queued task with the worker that should get it.
type seatedTask struct {
	offer
	Identity string `json:"identity"`
}

// beginRound waits until no other round assigns tasks of the worker's own queue, and reports false if ctx ends first.
// A round skips the tasks that another has reserved, so it would otherwise deliver later ones before those.
func (w *Worker) beginRound(ctx context.Context) bool {
	select {
	case w.round <- struct{}{}:
		return true
	case <-ctx.Done():
		return false
	}
}

func (w *Worker) endRound() { <-w.round }

// assignToSeats assigns each task to the seat with its index, and reports for each whether its worker has got it.
func (d *Dispatcher) assignToSeats(ctx context.Context, tasks []store.Task, seats []candidate) []bool {
	groups, index := map[string][]seatedTask{}, map[string]int{}
	for i, seat := range seats {
		groups[seat.gateway] = append(groups[seat.gateway], seatedTask{offerOf(&tasks[i]), seat.Identity})
		index[tasks[i].ID] = i
	}
	results := make([]bool, len(tasks))
	var gateways sync.WaitGroup
	for gateway, group := range groups {
		gateways.Go(func() {
			assigned := d.assignGroupAt(ctx, gateway, group)
			for _, t := range group {
				results[index[t.ID]] = slices.Contains(assigned, t.ID)
			}
		})
	}
	gateways.Wait()
	for i, assigned := range results { // the writes have ended in any order
		if assigned {
			d.noteServed(&tasks[i], d.o.Now())
		}
	}
	return results
}

// assignGroupAt is [Dispatcher.assignGroup] on any gateway.
func (d *Dispatcher) assignGroupAt(ctx context.Context, gateway string, group []seatedTask) (assigned []string) {
	if gateway == d.o.Presence.Self().ID {
		return d.assignGroup(ctx, group)
	}
	response, err := d.o.Peers.Call(ctx, gateway, kindAssignGroup, encode(group))
	if err == nil {
		_ = json.Unmarshal(response, &assigned) // the next read of the queue shows what remains
	}
	return assigned
}

func (d *Dispatcher) handleAssignGroup(ctx context.Context, request []byte) []byte {
	var group []seatedTask
	if json.Unmarshal(request, &group) != nil || len(group) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	// With a read for each task, their writes would miss each other's commit.
	rows, err := d.o.Store.Tasks(ctx, store.TaskFilter{IDs: idsOf(group)}, store.TaskPage{}, len(group))
	d.o.LogFailure("reading the tasks of a group failed", err)
	byID := make(map[string]*store.Task, len(rows))
	for i := range rows {
		byID[rows[i].ID] = &rows[i]
	}
	for i := range group {
		group[i].row = byID[group[i].ID]
	}
	return encode(d.assignGroup(ctx, group))
}

func idsOf(group []seatedTask) []string {
	ids := make([]string, len(group))
	for i, t := range group {
		ids[i] = t.ID
	}
	return ids
}

// assignGroup assigns tasks to workers of this gateway, and returns the ids of those that it has delivered.
func (d *Dispatcher) assignGroup(ctx context.Context, group []seatedTask) (assigned []string) {
	payloads := d.smallPayloads(ctx, group)
	for len(group) > 0 {
		n := len(group)
		if large := slices.IndexFunc(group, func(t seatedTask) bool { return payloads[t.ID] == nil }); large >= 0 {
			n = max(large, 1)
		}
		delivered := d.assignTogether(ctx, d.reserveGroup(ctx, group[:n]), payloads)
		assigned, group = append(assigned, delivered...), group[n:]
		if len(delivered) < n {
			break // the remaining tasks must not overtake
		}
	}
	return assigned
}

// smallPayloads returns the payloads of those tasks of a group that can be assigned together.
func (d *Dispatcher) smallPayloads(ctx context.Context, group []seatedTask) map[string][]byte {
	if len(group) < 2 {
		return nil
	}
	payloads, err := d.o.Store.SmallPayloads(ctx, idsOf(group), maxGroupBytes/len(group))
	d.o.LogFailure("reading the payloads of tasks failed", err)
	return payloads
}

// reserveGroup returns the reservations of the tasks whose workers have room.
func (d *Dispatcher) reserveGroup(ctx context.Context, group []seatedTask) (reserved []reservation) {
	ready := map[string]*Worker{} // nil for a worker that takes nothing
	for _, t := range group {
		if _, known := ready[t.Identity]; known {
			continue
		}
		w := d.workers.find(t.Identity)
		if w != nil && !d.workers.adopted(w) && !d.adoptAll(ctx, []*Worker{w}) {
			w = nil
		}
		ready[t.Identity] = w
	}
	// Under one lock, a slot that becomes free cannot go to a later task after an earlier one has found none.
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	for _, t := range group {
		w := ready[t.Identity]
		if w == nil {
			continue
		}
		x := w.reserve(t.offer)
		if x != nil {
			reserved = append(reserved, reservation{t.offer, w, x})
		}
	}
	return reserved
}

// assignTogether stores assignments at once, and delivers them in order. A delivery reads a payload that is missing.
func (d *Dispatcher) assignTogether(ctx context.Context, reserved []reservation, payloads map[string][]byte) (assigned []string) {
	tasks, errs := make([]store.Task, len(reserved)), make([]error, len(reserved))
	var writes sync.WaitGroup
	for i, r := range reserved {
		writes.Go(func() { tasks[i], _, errs[i] = d.storeAssignment(ctx, r) })
	}
	writes.Wait()
	for i, r := range reserved {
		tasks[i].Payload = payloads[r.offer.ID]
		delivered := d.finishAssignment(ctx, r, &tasks[i], "", errs[i])
		if delivered {
			assigned = append(assigned, r.offer.ID)
		}
	}
	return assigned
}
