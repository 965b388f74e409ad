package dispatch

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/control"
)

// A control can cover an implementation in all workspaces. The workspaces take turns at the room under its limit, so
// that a busy one cannot take each place that becomes free. The one whose last assignment is oldest goes first. Each
// gateway has its own turns, and stores nothing, so the order is only approximate if several gateways assign at once.

// limitTurns belongs to an implementation. Its lock is a leaf.
type limitTurns struct {
	clock atomic.Uint64 // counts the assignments

	mu      sync.Mutex
	current string          // the workspace whose queues are being served, or ""
	asking  map[string]bool // the workspaces that have seen room out of turn
}

// ask reports whether a workspace has the turn. Otherwise it gets one in the next pass.
func (t *limitTurns) ask(workspace string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.current == workspace {
		return true
	}
	if t.asking == nil {
		t.asking = map[string]bool{}
	}
	t.asking[workspace] = true
	return false
}

// addAsking adds the workspaces that wait for a turn to a set.
func (t *limitTurns) addAsking(workspaces map[string]bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	maps.Copy(workspaces, t.asking)
}

// passTo gives the turn to a workspace, or with "" to none.
func (t *limitTurns) passTo(workspace string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.current = workspace
	delete(t.asking, workspace)
}

// claimSharedRoom reports whether a pool may take the room that all workspaces share. Otherwise the pool is served in
// its turn.
func (d *Dispatcher) claimSharedRoom(pool store.Pool) bool {
	hasTurn := d.routes.of(pool.Everywhere()).turns.ask(pool.Workspace)
	if !hasTurn {
		d.later.serveWorkspaces(pool.Everywhere())
	}
	return hasTurn
}

// serveWorkspaces gives each workspace a turn, until their limit is full. shared is a pool of [store.AllWorkspaces].
func (d *Dispatcher) serveWorkspaces(ctx context.Context, shared store.Pool) {
	turns, limitsTasks := &d.routes.of(shared).turns, d.o.Controls.LimitsTasks(shared)
	workspaces := d.queuedWorkspaces(ctx, shared.Implementation)
	turns.addAsking(workspaces)
	servedAt := map[store.Pool]uint64{}
	for workspace := range workspaces {
		pool := store.Pool{Workspace: workspace, Implementation: shared.Implementation}
		servedAt[pool] = d.routes.of(pool).servedAt.Load()
	}
	for _, pool := range slices.SortedFunc(maps.Keys(servedAt), func(a, b store.Pool) int { return cmp.Compare(servedAt[a], servedAt[b]) }) {
		room, err := d.o.Controls.Room(ctx, store.CallQueue{Pool: shared}, !limitsTasks)
		d.o.LogFailure("counting the running work of all workspaces failed", err)
		if err != nil || room.Free() == 0 {
			return
		}
		turns.passTo(pool.Workspace)
		d.serveRestricted(ctx, restrictedPool{pool: pool, tasks: limitsTasks})
		turns.passTo("")
	}
}

// releaseWorkspaces serves what an earlier control of all workspaces has held back.
func (d *Dispatcher) releaseWorkspaces(ctx context.Context, shared store.Pool) {
	for workspace := range d.queuedWorkspaces(ctx, shared.Implementation) {
		d.controlsChanged(store.Pool{Workspace: workspace, Implementation: shared.Implementation})
	}
}

// queuedWorkspaces returns the workspaces that have a queue for an implementation's pool or for one of its agents.
func (d *Dispatcher) queuedWorkspaces(ctx context.Context, implementation string) map[string]bool {
	workspaces := map[string]bool{}
	add := func(pool store.Pool) {
		if pool.Implementation == implementation {
			workspaces[pool.Workspace] = true
		}
	}
	poolsErr := eachQueue(ctx, d.o.Store.QueuedPools, add)
	targetsErr := eachQueue(ctx, d.o.Store.QueuedTargets, func(target string) { add(control.PoolOf(store.CallQueue{Target: target})) })
	d.o.LogFailure("listing the queues of all workspaces failed", errors.Join(poolsErr, targetsErr))
	return workspaces
}
