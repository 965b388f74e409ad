package control

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// Room is what the controls of a queue allow at one moment. It only saves futile assignments, because
// [Controls.SaveAssignment] decides. It is not safe for concurrent use.
type Room struct {
	controls []store.AgentControl
	running  []store.RunningCall
	paused   bool
}

// Room reads the room of a queue. Only a limit costs a statement.
func (c *Controls) Room(ctx context.Context, q store.CallQueue, calls bool) (r *Room, err error) {
	r = &Room{controls: c.of(q, calls)}
	r.paused = slices.ContainsFunc(r.controls, isPaused)
	if len(r.controls) > 0 && !r.paused {
		r.running, err = c.o.Store.RunningCalls(ctx, r.controls[0].Pool)
	}
	return r, err
}

// Free returns how many more root calls may run, if their callers are below their own limits.
func (r *Room) Free() int {
	if r.paused {
		return 0
	}
	free := math.MaxInt
	for _, control := range r.controls {
		if control.Running == 0 {
			continue
		}
		left := int(control.Running)
		for _, call := range r.running {
			if control.Counts(call) {
				left--
			}
		}
		free = min(free, max(left, 0))
	}
	return free
}

// FullCallers returns the root callers that are at their own limit.
func (r *Room) FullCallers() (callers []string) {
	for _, control := range r.controls {
		counts := map[string]int32{}
		for _, call := range r.running {
			if !control.Counts(call) {
				continue
			}
			counts[call.RootCaller]++
			if counts[call.RootCaller] == control.PerCaller {
				callers = append(callers, call.RootCaller)
			}
		}
	}
	return callers
}

// HoldsBack reports whether a pause or a full limit keeps a queued call or task from running.
func (r *Room) HoldsBack(t *store.Task) bool { return r.paused || r.blockers(t) != nil }

// Take reports whether a call or task may run, and then counts it as running.
func (r *Room) Take(t *store.Task) bool {
	counted := slices.ContainsFunc(r.running, func(call store.RunningCall) bool { return call.ID == t.ID })
	if counted || r.HoldsBack(t) {
		return false
	}
	r.running = append(r.running, store.RunningCall{
		ID: t.ID, RootID: t.RootID, RootCaller: t.QueuedFor(), Workspace: t.Workspace, Target: t.Target, IsTask: !t.IsCall(),
	})
	return true
}

// blockers returns the calls that fill a limit for a queued call, or nil.
func (r *Room) blockers(t *store.Task) []store.RunningCall {
	ancestors := t.Spec.Ancestors
	for _, control := range r.controls {
		if calls := control.Blockers(t.QueuedFor(), r.running, ancestors); calls != nil {
			return calls
		}
	}
	return nil
}

// Relatives returns the newest calls of a queue that are in the trees of the running calls. They may
// run although the room is full.
func (c *Controls) Relatives(ctx context.Context, q store.CallQueue, r *Room) ([]store.Task, error) {
	f := store.TaskFilter{Target: q.Target}
	if q.Target == "" {
		f = store.TaskFilter{Workspaces: []string{q.Pool.Workspace}, Implementation: q.Pool.Implementation, Modes: []store.TaskMode{store.TaskPool}}
	}
	return c.queuedInTrees(ctx, r.running, f, store.MaxCallsWanted)
}

// rootsAtOnce bounds the trees of one statement.
const rootsAtOnce = 200

// queuedInTrees returns the queued calls that match a filter in the trees of some calls, up to limit for each statement.
func (c *Controls) queuedInTrees(ctx context.Context, calls []store.RunningCall, f store.TaskFilter, limit int) (queued []store.Task, err error) {
	roots := make([]string, len(calls))
	for i, call := range calls {
		roots[i] = call.RootID
	}
	slices.Sort(roots)
	// A filter on the state itself would select the index of all queued tasks.
	f.Calls, f.NotStates = true, slices.DeleteFunc(slices.Clone(machine.States()), func(s store.TaskState) bool { return s == store.TaskQueued })
	for f.RootIDs = range slices.Chunk(slices.Compact(roots), rootsAtOnce) {
		page, err := c.o.Store.Tasks(ctx, f, store.TaskPage{}, limit)
		if err != nil {
			return nil, err
		}
		queued = append(queued, page...)
	}
	return queued, nil
}

func hasWorker(t *store.Task) bool {
	return t.State == store.TaskAssigned || t.State == store.TaskStarting || t.State == store.TaskRunning
}

// Governs reports whether a change gives a worker to a restricted call or task, and so needs [Controls.SaveAssignment].
//
// Two changes of a task cannot wait, and always pass. One ends a wait during which the task has kept its worker. The
// other issues the token with which a creator starts the worker itself.
func (c *Controls) Governs(before, after *store.Task) bool {
	if hasWorker(before) || !hasWorker(after) || !c.RestrictsTask(after) {
		return false
	}
	return after.IsCall() || before.State == store.TaskQueued && after.Spec.TokenFor == ""
}

// Frees reports whether a change takes the worker from a restricted call or task, which may let another one run.
func (c *Controls) Frees(before, after *store.Task) bool {
	return hasWorker(before) && !hasWorker(after) && c.RestrictsTask(before)
}

// SaveAssignment stores the assignment of a queued call or task if its controls allow it. Otherwise the error
// wraps [machine.ErrInvalidTransition].
func (c *Controls) SaveAssignment(ctx context.Context, queued *store.Task, w *store.TaskWrite) error {
	w.Admission = &store.Admission{Exempt: queued.Spec.Ancestors}
	err := store.SaveAlone(ctx, c.o.Store, w)
	if errors.Is(err, store.ErrHeldBack) && c.MayDeadlock(queued) {
		err = c.saveIfDeadlocked(ctx, queued, w)
	}
	if errors.Is(err, store.ErrHeldBack) {
		return fmt.Errorf("%w: %s is paused or at its limit", machine.ErrInvalidTransition, machine.QueueAddress(queued))
	}
	return err
}
