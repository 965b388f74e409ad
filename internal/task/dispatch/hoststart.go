package dispatch

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A hosted launch that is stored as already assigned saves a write, and the read of the queue. It must not pass the
// launches that wait for its host. So a host has a backlog from when it joins or has no room, until this gateway has
// offered it the whole queue. Meanwhile, new launches are queued.

// newTokenTrust is how long the token of a new launch is valid without a read. Another gateway may have ended the
// launch, which [Dispatcher.revokeTokens] would take as long to notice.
const newTokenTrust = time.Second

// StartHosted stores a new launch as assigned to a host of this gateway, and delivers it. If assigned is false, it has
// done nothing, and the caller must queue the launch. created is false if the identity has another launch.
func (d *Dispatcher) StartHosted(ctx context.Context, t store.Task) (assigned, created bool, err error) {
	entry := d.Launcher().Implementation(t.Workspace, t.Implementation)
	if entry == nil || !entry.Hosted || lossesOf(&t) > 0 {
		return false, false, nil
	}
	t.State, t.Attempt, t.MaxAttempts, t.ChangedAt = store.TaskQueued, 1, 1, t.CreatedAt
	r := d.reserveHost(offer{ID: t.ID, New: true, row: &t, profile: entry.Profile})
	if r.slot == nil {
		return false, false, nil
	}
	token, hash := d.o.NewToken()
	err = d.tasks.ChangeUnstored(&t, machine.AssignOrchestrator{To: r.worker.holder(), Profile: entry.Profile, TokenHash: hash})
	if err == nil {
		t, created, err = d.tasks.Create(ctx, t)
	}
	outcome := err
	if err == nil && !created {
		outcome = store.ErrActive
	}
	d.finishAssignment(ctx, r, &t, token, outcome)
	if err != nil { // the write may have succeeded, and the launch would then wait for its start deadline
		d.later.requeue(ownedTurn{worker: r.worker, id: r.offer.ID})
	}
	return true, created, err
}

// NewLaunchWithToken returns the hosted launch with a token's hash, if this gateway has just assigned it.
func (d *Dispatcher) NewLaunchWithToken(hash string) (launch store.Task, found bool) {
	now := d.o.Now()
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	for _, w := range d.workers.orchestrators {
		for _, x := range w.slots {
			if t := x.launchRow; t != nil && t.TokenHash == hash {
				return *t, machine.IsHosted(t) && now.Sub(t.ChangedAt) < newTokenTrust
			}
		}
	}
	return store.Task{}, false
}

// launchBacklogs returns the state of each orchestrator's backlog, before a read of the queue.
func (ws *workers) launchBacklogs() map[*Worker]uint64 {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	passed := make(map[*Worker]uint64, len(ws.orchestrators))
	for _, w := range ws.orchestrators {
		passed[w] = w.launchBacklog.passed
	}
	return passed
}

// settleLaunchBacklogs follows the assignment of the launches that such a read has found. If those were the whole queue,
// it ends the backlog of each orchestrator that has declined none.
func (ws *workers) settleLaunchBacklogs(before map[*Worker]uint64, wholeQueue bool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	for w, passed := range before {
		if wholeQueue {
			w.launchBacklog.served = passed
		} else {
			w.launchBacklog.passed++
		}
	}
}
