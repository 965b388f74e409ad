package dispatch

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
)

// A worker's gateway addresses its reports by the task in its slot; see [Dispatcher.Running]. A new creator changes
// no state, so no transition brings that copy up to date.

const (
	kindRefresh    = "task.refresh"
	refreshTimeout = 500 * time.Millisecond
)

// Refresh makes the gateway of a task's worker read the task again, after this gateway has added a creator. If that
// fails, the other gateway notices the new revision at its next reconciliation.
func (d *Dispatcher) Refresh(ctx context.Context, t *store.Task) {
	if t.State.Over() || t.HolderGateway == "" || t.HolderGateway == d.o.Presence.Self().ID {
		return
	}
	defer permit.Yield(ctx)()
	ctx, cancel := context.WithTimeout(ctx, refreshTimeout)
	defer cancel()
	_, _ = d.o.Peers.Call(ctx, t.HolderGateway, kindRefresh, []byte(t.ID))
}

func (d *Dispatcher) handleRefresh(ctx context.Context, id []byte) []byte {
	ctx, cancel := context.WithTimeout(ctx, storeTimeout)
	defer cancel()
	t, found, err := d.o.Store.Task(ctx, string(id))
	d.o.LogFailure("reading a task that has a new creator failed", err)
	if found {
		d.workers.refresh(&t)
	}
	return nil
}

// refresh replaces the task in a slot with a later revision. It adds no slot, because the task may have ended since the read.
func (ws *workers) refresh(t *store.Task) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w := ws.holders[t.ID]; w != nil && w.Session == t.HolderSession && t.AssignedTo == w.Identity && !t.State.Over() {
		ws.confirm(w, t)
	}
}
