package dispatch

import (
	"cmp"
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// Started is the result of [Dispatcher.Start].
type Started struct {
	// Task is the stored task. Created is false if that is an earlier one with the same idempotency key.
	Task    store.Task
	Created bool
	// Elsewhere reports that another gateway has stored it.
	Elsewhere bool
}

// Start is the short way to a worker: it stores a new task as already assigned, on the gateway of a worker
// that has room for it. session is that of the task's creator.
//
// If Start returns nil without an error, the task must wait in its queue. The caller then stores it and calls
// [Dispatcher.DispatchNew]. Start may have given t another id.
func (d *Dispatcher) Start(ctx context.Context, session string, t *store.Task) (*Started, error) {
	if startsQueued(t) || d.restricted(t) {
		return nil, nil
	}
	gateway, done := d.gatewayFor(ctx, t)
	defer done()
	switch {
	case gateway == d.o.Presence.Self().ID:
		started, err := d.createAssigned(ctx, t)
		if errors.Is(err, machine.ErrNeedsAdmission) {
			return nil, d.changeID(session, t) // the worker may have an assignment with the old one
		}
		return started, err
	case gateway != "" && carriable(t) && t.IdempotencyKey != "" && t.Launch == "":
		return d.delegate(ctx, session, t, gateway)
	}
	return nil, nil
}

// startsQueued reports whether a new task cannot be stored as assigned. The followers of a parent get each
// transition of its children that are not calls.
func startsQueued(t *store.Task) bool {
	if t.Grant.GrantID != "" || t.Spec.Files != "" || t.InConversation() && t.Spec.Replaces != "" {
		return true
	}
	return !t.IsCall() && (t.Mode != store.TaskTargeted && t.Mode != store.TaskPool || t.Launch != "" || t.ParentID != "")
}

// MustQueue reports whether this gateway knows that a new task for an identity cannot start at once.
func (d *Dispatcher) MustQueue(identity string) bool {
	w := d.workers.find(identity)
	if w == nil {
		return d.presenceOf(identity) == machine.Offline
	}
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	return w.hasBacklog(false) || w.room(store.TaskTargeted, laneTasks) <= 0
}

// gatewayFor is [Dispatcher.placeInPool] for any new task.
func (d *Dispatcher) gatewayFor(ctx context.Context, t *store.Task) (gateway string, done func()) {
	if t.Mode == store.TaskPool {
		return d.placeInPool(ctx, t.Queue().Pool, t.IsCall())
	}
	entry, _ := d.o.Presence.Lookup(t.Target)
	return cmp.Or(entry.Instance, d.o.Presence.Self().ID), func() {}
}

// DispatchNew is [Dispatcher.Dispatch] for a task that has just been stored as queued. It offers a targeted
// task to its worker before it returns, and updates t if the worker takes it.
func (d *Dispatcher) DispatchNew(ctx context.Context, t *store.Task) {
	switch {
	case t.Delayed():
	case t.Launch != "", d.restricted(t):
		d.Dispatch(t)
	case t.Mode == store.TaskTargeted:
		if t.Payload == nil {
			t.Payload = []byte{} // deliver would read it from the store
		}
		first := offerOf(t)
		first.New = true
		switch assigned, online := d.assignTarget(ctx, t.Target, first); {
		case assigned && t.IsCall(): // the response needs no more than this
			t.State, t.AssignedTo = store.TaskAssigned, t.Target
		case assigned:
			if now, ok, err := d.o.Store.Task(ctx, t.ID); err == nil && ok {
				*t = now
			}
		case !online && d.hosted(t): // the queue may begin with a delayed task, whose launch would have a low priority
			d.launchTarget(ctx, t)
			d.Dispatch(t)
		case !online && (d.launchesSeparately(t) || d.supervised(t)):
			d.Dispatch(t)
		}
	case t.Mode == store.TaskPool:
		d.Dispatch(t)
	}
}

// Dispatch schedules the assignment of a queued task. It does not block.
func (d *Dispatcher) Dispatch(t *store.Task) {
	if t.Link != "" && t.Rev > 1 { // a new call waits for the subscription of its parent
		defer d.later.findSlot(t.ID)
	}
	switch {
	case t.Launch != "":
		d.launchQueued.Store(true)
		d.later.serveLaunches()
	case t.Mode == store.TaskPool:
		if t.IsCall() {
			d.routes.of(t.Queue().Pool).backlog.Store(true)
		} else {
			d.routes.of(t.Queue().Pool).tasks.noteQueued()
		}
		d.later.servePool(poolQueue{pool: store.Pool{Workspace: t.Workspace, Implementation: t.Implementation}, calls: t.IsCall()})
	case t.Mode == store.TaskTargeted:
		d.later.serveTarget(targetQueue{identity: t.Target, calls: t.IsCall()})
	case t.Mode == store.TaskSelf:
		d.later.assignToCreator(t.ID)
	}
}

// RunEffects runs those effects of a stored change that concern queues and launches. It does not block.
func (d *Dispatcher) RunEffects(before, after *store.Task, effects machine.Effects) {
	if effects.Has(machine.LaunchFailed) {
		d.o.Logger.Warn("launch failed", "task", after.ID, "identity", before.Launch, "attempts", after.Attempt, "reason", machine.LoggedReason(after))
	}
	if effects.Has(machine.CheckBacklog) {
		d.Launcher().CheckBacklog(before.Launch)
	}
	if effects.Has(machine.FailQueued) {
		d.later.failQueued(failedLaunch{identity: after.Target, why: after.Reason})
	}
	if effects.Has(machine.ServeTarget) {
		d.later.serveBothQueues(after.Target)
	}
	if effects.Has(machine.AcquitSuspects) {
		d.later.acquit(after.Queue())
	}
	if effects.Has(machine.DoubtWorker) {
		d.later.doubt(machine.Holder{Session: before.HolderSession, Gateway: before.HolderGateway})
	}
	if machine.Suspended(after.State) && isShortWait(after) {
		d.setTimer(after)
	}
	if before.Held() != after.Held() || after.Held() && before.State == store.TaskRunning {
		d.later.offerHeld(after.Pool())
	}
	if d.o.Controls.Frees(before, after) {
		d.later.serveRestricted(restrictedPool{pool: after.Pool(), tasks: d.o.Controls.LimitsTasks(after.Pool())})
		if shared := d.o.Controls.Widest(after.Pool()); shared != after.Pool() {
			d.later.serveWorkspaces(shared)
		}
	}
	if effects.Has(machine.Dispatch) {
		d.Dispatch(after)
	}
}
