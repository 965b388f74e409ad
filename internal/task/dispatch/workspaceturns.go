package dispatch

import (
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A service can be a worker of the pools of several workspaces. If those find it full, they take turns: its free
// slots are for the workspace that has waited longest, until this gateway has served that pool's queue once.
// Calls need no turns, because a service cannot serve them.

// recallAfter is how long a turn may wait for its chore before it gets another one. The queue of chores drops some.
const recallAfter = time.Second

// workspaceTurns belongs to a service. workers.mu guards it.
type workspaceTurns struct {
	waiting  []string  // the workspaces that have asked for a slot in vain; the first has the turn
	offered  bool      // the first has seen a free slot
	calledAt time.Time // when the first was last given a chore
}

// takeTurn reports whether a service has a free slot for a workspace. Otherwise the workspace waits for its turn.
// The caller holds workers.mu.
func (w *Worker) takeTurn(workspace string) bool {
	if w.d.o.Controls.SharesLimit(store.CallQueue{Pool: store.Pool{Workspace: workspace, Implementation: w.Implementation}}, false) {
		w.turns = workspaceTurns{} // the turns of the limit replace these; see limitturns.go
		return true
	}
	turns, free := &w.turns, !w.declines(store.TaskPool, laneTasks)
	if free && (len(turns.waiting) == 0 || turns.waiting[0] == workspace) {
		turns.offered = len(turns.waiting) > 0
		return true
	}
	if !slices.Contains(turns.waiting, workspace) {
		turns.waiting = append(turns.waiting, workspace)
	}
	w.lanes[laneTasks].declined = true
	if free && time.Since(turns.calledAt) >= recallAfter {
		w.serveTurn()
	}
	return false
}

// serveTurn has the queue of the first waiting workspace served. The caller holds workers.mu.
func (w *Worker) serveTurn() {
	turns := &w.turns
	turns.calledAt = time.Now()
	w.d.later.servePool(poolQueue{pool: store.Pool{Workspace: turns.waiting[0], Implementation: w.Implementation}})
}

// passTurn ends the turns of a workspace whose queue has just been served.
func (ws *workers) passTurn(pool store.Pool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	var withRoom []*Worker
	var satisfied bool // the workspace has left a slot that it could have had
	for w := range ws.pools[pool.Implementation] {
		turns := &w.turns
		if !slices.Contains(turns.waiting, pool.Workspace) {
			continue
		}
		hadTurn := turns.offered && turns.waiting[0] == pool.Workspace
		if w.room(store.TaskPool, laneTasks) > 0 {
			withRoom, satisfied = append(withRoom, w), satisfied || hadTurn
		} else if hadTurn { // it may have more work
			turns.waiting, turns.offered = append(turns.waiting[1:], pool.Workspace), false
		}
	}
	if !satisfied {
		return
	}
	// It stops waiting at every replica with room. Otherwise two idle workspaces could pass each other turns for ever.
	for _, w := range withRoom {
		turns := &w.turns
		place := slices.Index(turns.waiting, pool.Workspace)
		turns.waiting = slices.Delete(turns.waiting, place, place+1)
		turns.offered = turns.offered && place > 0
		if place == 0 && len(turns.waiting) > 0 {
			w.serveTurn()
		}
	}
}
