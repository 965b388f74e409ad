package dispatch

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// Only a worker knows whether it still works on a task. The store disagrees with it after a restore
// has undone the task's end, and no timeout applies while the worker is connected. So the gateway
// lists long-running tasks to their workers, which fail those that they do not have.

const (
	// quietRounds is the number of reconciliations after which an unchanged task is listed. They
	// count only while the store works, so a worker has had the time to repeat a lost claim.
	quietRounds = 10
	// maxListed bounds one frame. The other tasks follow in the next round.
	maxListed = 1024
)

// quiet counts the reconciliations that have found a task at one revision.
type quiet struct {
	rev    int64
	rounds int
}

// listRunning sends each worker its tasks that have been quiet for quietRounds. If a restore
// has brought an assignment back, it makes the next reconciliation send that assignment again. A resumable
// call does not wait for quietRounds, because that adoption ends the turn whose writes are lost.
func (ws *workers) listRunning(assignments []store.TaskAssignment) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	lists := map[*Worker]map[string]uint64{}
	for _, h := range assignments {
		w := ws.sessions[h.Session]
		if w == nil || w.slots[h.ID] == nil {
			continue
		}
		x := w.slots[h.ID]
		q := &x.quiet
		if q.rev != h.Rev {
			*q = quiet{rev: h.Rev}
		}
		q.rounds++
		if h.Rev < x.rev && (q.rounds >= quietRounds || q.rounds > 1 && x.row != nil && x.row.Replay.Resumable) {
			x.announced = false // the store has gone back, perhaps to an assignment
		}
		if q.rounds < quietRounds || len(lists[w]) == maxListed {
			continue
		}
		q.rounds = 0
		if x.lane == laneCalls && x.row != nil && x.row.State == store.TaskAssigned {
			// If a restore has undone the claim, the worker has ignored the assignment as a duplicate of a
			// turn that it may have dropped since.
			x.announced = false
		}
		if h.RunningTurn == 0 || !w.WantsRunning {
			continue
		}
		if lists[w] == nil {
			lists[w] = map[string]uint64{}
		}
		lists[w][h.ID] = uint64(h.RunningTurn)
	}
	for w, turns := range lists {
		w.Notify(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_RunningTasks{RunningTasks: &aetherv1.RunningTasks{Turns: turns}}})
	}
}
