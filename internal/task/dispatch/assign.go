package dispatch

import (
	"context"
	"slices"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// maxConcurrentReads bounds the assignments of queued tasks that read their input at once, and those of one
// chore that need a statement of their own. The assignments of calls and of hosted launches share one.
const maxConcurrentReads = 8

// reservation is a slot that is reserved for a queued task. Its slot is nil if there was no room.
type reservation struct {
	offer  offer
	worker *Worker
	slot   *slot
}

// writesAlone reports whether the assignment may need a statement of its own.
func (r reservation) writesAlone() bool {
	return r.slot != nil && !r.offer.Call && (r.offer.row == nil || !machine.IsHosted(r.offer.row))
}

// assignLocal assigns a queued task to a worker of this gateway and delivers it. It returns
// false if the worker is full, another assignment wins, or a step fails.
func (d *Dispatcher) assignLocal(ctx context.Context, t offer, w *Worker) bool {
	// The limit includes the tasks of the identity's earlier sessions.
	if !d.workers.adopted(w) && !d.adoptAll(ctx, []*Worker{w}) {
		return false
	}
	if t.Mode == store.TaskTargeted && t.lane() == laneTasks && !t.New { // another gateway is serving the queue
		if !w.beginRound(ctx) {
			return false
		}
		defer w.endRound()
	}
	x := d.workers.reserve(w, t)
	// A new task waits in the queue, behind the older ones. A suspect must not hold up those behind it.
	if x == nil && (t.New || t.Suspect) {
		d.later.serveTarget(targetQueue{identity: w.Identity, calls: t.Call})
	}
	return x != nil && d.assign(ctx, reservation{t, w, x})
}

// assignAll makes assignments concurrently, so that their writes share a statement or a commit. It
// returns the number that succeeded.
func (d *Dispatcher) assignAll(ctx context.Context, reserved []reservation) int {
	var assigned atomic.Int32
	var group errgroup.Group
	if slices.ContainsFunc(reserved, reservation.writesAlone) {
		group.SetLimit(maxConcurrentReads)
	}
	for _, r := range reserved {
		if r.slot != nil {
			group.Go(func() error {
				if d.assign(ctx, r) {
					assigned.Add(1)
				}
				return nil
			})
		}
	}
	_ = group.Wait()
	return int(assigned.Load())
}

// assign stores the assignment of a task to a reserved slot, and delivers it. An orchestrator also
// gets a new token for the worker that it will launch.
func (d *Dispatcher) assign(ctx context.Context, r reservation) (delivered bool) {
	t, token, err := d.storeAssignment(ctx, r)
	return d.finishAssignment(ctx, r, &t, token, err)
}

// storeAssignment is the first half of [Dispatcher.assign]. [Dispatcher.finishAssignment] must get its results.
func (d *Dispatcher) storeAssignment(ctx context.Context, r reservation) (t store.Task, token string, err error) {
	w := r.worker
	in := machine.Input(w.assignInput())
	if r.offer.lane() == laneLaunches {
		launch := machine.AssignOrchestrator{To: w.holder(), Profile: r.offer.profile}
		token, launch.TokenHash = d.o.NewToken()
		in = launch
	}
	if w.DefaultPending() {
		w.StoreDefault(ctx) // if this call is blocked, the default applies to all of its conversation
	}
	t, err = d.tasks.Update(ctx, r.offer.ID, r.offer.row, func(*store.Task) machine.Input { return in })
	if err == nil && t.Blocked() {
		err = machine.ErrInvalidTransition
	}
	d.o.LogFailure("assigning a task failed", err)
	return t, token, err
}

// finishAssignment delivers a stored assignment, or frees the slot of one that has failed with err.
func (d *Dispatcher) finishAssignment(ctx context.Context, r reservation, t *store.Task, token string, err error) (delivered bool) {
	w := r.worker
	if err == nil {
		d.reading <- struct{}{}
		delivered = d.deliverOrRequeue(ctx, t, w, token)
		<-d.reading
	}
	d.workers.endBusy(w, r.slot, delivered)
	if !delivered && r.offer.lane() == laneLaunches {
		d.workers.returnHostRoom(w, r.offer.ID)
	}
	if machine.LostRace(err) {
		d.workers.reservationUnused(w, r.slot)
	}
	if delivered && token != "" {
		d.o.Launches.Assigned.Add(1)
		d.o.Logger.Info("launch assigned", "task", t.ID, "identity", t.Launch, "attempt", t.Attempt, "orchestrator", w.Identity)
	}
	return delivered
}

// assignInput returns the input that gives a queued task to the worker.
func (w *Worker) assignInput() machine.AssignWorker {
	return machine.AssignWorker{
		To: w.holder(), CallAttempts: w.callAttempts.Load(), WhenBusy: w.whenBusy.gate(), Exclusive: w.whenBusy.exclusive.Load(),
		Resumable: w.resumable.Load(), Journal: w.journal.Load(), KeepsState: w.keepsState.Load(), Versions: w.Versions(),
	}
}

// deliverOrRequeue sends a new assignment, or else returns the task to its queue. token is empty
// unless the worker is an orchestrator.
func (d *Dispatcher) deliverOrRequeue(ctx context.Context, t *store.Task, w *Worker, token string) bool {
	delivered := d.deliver(ctx, t, w, func(a *aetherv1.TaskAssignment) {
		if token != "" {
			a.LaunchParams = d.launchParams(t)
			a.LaunchParams[TokenParam] = token
		}
	})
	if !delivered {
		d.workers.pause(w)
		d.requeue(ctx, w, t.ID)
	}
	return delivered
}

// requeue returns a task that a worker has not begun to its queue.
func (d *Dispatcher) requeue(ctx context.Context, w *Worker, id string) {
	_, err := d.tasks.Change(ctx, id, machine.Undelivered{Session: w.Session, Closing: w.draining.Load()})
	d.o.LogFailure("requeuing a task failed", err)
}

// deliver sends a worker the assignment of a task, and reports whether it could. amend, which may be
// nil, completes the assignment.
func (d *Dispatcher) deliver(ctx context.Context, t *store.Task, w *Worker, amend func(*aetherv1.TaskAssignment)) bool {
	a, err := d.tasks.Assignment(ctx, t)
	if err != nil {
		d.o.LogFailure("reading the input of a task failed", err)
		return false
	}
	if !w.Files && needsFiles(a) {
		return d.refuseFiles(ctx, t, w)
	}
	if a.GetCall() != nil {
		a.Call.Borrowed = d.workers.borrowed(w, t)
	}
	if amend != nil {
		amend(a)
	}
	d.workers.markSent(w, t)
	delivered := w.Deliver != nil && w.Deliver(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: a}})
	if !delivered {
		d.workers.markUnsent(w, t.ID)
	}
	return delivered
}
