package task

import (
	"context"
	"errors"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// maxConcurrentAssigns bounds the concurrent assignments of one chore.
const maxConcurrentAssigns = 8

// reservation is a slot that is reserved for a queued task. Its slot is nil if there was no room.
type reservation struct {
	offer  offer
	worker *Worker
	slot   *slot
}

// assignLocal assigns a queued task to a worker of this gateway and delivers it. It returns
// false if the worker is full, another assignment wins, or a step fails.
func (s *Service) assignLocal(ctx context.Context, t offer, w *Worker) bool {
	// The limit includes the tasks of the identity's earlier sessions.
	if !s.workers.adopted(w) && !s.adoptAll(ctx, []*Worker{w}) {
		return false
	}
	x := s.workers.reserve(w, t)
	if x == nil && t.New && t.Call { // the call waits in the queue, behind the older ones
		s.chores.add(chore{kind: choreTarget, id: w.Identity, calls: true})
	}
	return x != nil && s.assign(ctx, reservation{t, w, x})
}

// assignAll makes assignments concurrently, so that their writes share a statement or a commit. It
// returns the number that succeeded.
func (s *Service) assignAll(ctx context.Context, reserved []reservation) int {
	var assigned atomic.Int32
	var group errgroup.Group
	group.SetLimit(maxConcurrentAssigns)
	for _, r := range reserved {
		if r.slot != nil {
			group.Go(func() error {
				if s.assign(ctx, r) {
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
func (s *Service) assign(ctx context.Context, r reservation) (delivered bool) {
	w := r.worker
	in, token := machine.Input(w.assignInput()), ""
	if r.offer.lane() == laneLaunches {
		launch := machine.AssignOrchestrator{To: w.holder(), Profile: r.offer.profile}
		token, launch.TokenHash = s.o.NewToken()
		in = launch
	}
	if w.DefaultPending() {
		w.StoreDefault(ctx) // if this call is blocked, the default applies to all of its conversation
	}
	t, err := s.update(ctx, r.offer.ID, update{input: always(in), cached: r.offer.row})
	if err == nil && t.Blocked() {
		err = machine.ErrInvalidTransition
	}
	s.logFailure("assigning a task failed", err)
	delivered = err == nil && s.deliverOrRequeue(ctx, &t, w, token)
	s.workers.endBusy(w, r.slot, delivered)
	if lostRace(err) {
		s.workers.reservationUnused(w, r.slot)
	}
	if delivered && token != "" {
		s.stats.Launches.Assigned.Add(1)
		s.o.Logger.Info("launch assigned", "task", t.ID, "identity", t.Launch, "attempt", t.Attempt, "orchestrator", w.Identity)
	}
	return delivered
}

// assignInput returns the input that gives a queued task to the worker.
func (w *Worker) assignInput() machine.AssignWorker {
	return machine.AssignWorker{To: w.holder(), CallAttempts: w.callAttempts.Load(), Resumable: w.resumable.Load(), WhenBusy: w.whenBusy.gate()}
}

// deliverOrRequeue sends a new assignment, or else returns the task to its queue. token is empty
// unless the worker is an orchestrator.
func (s *Service) deliverOrRequeue(ctx context.Context, t *store.Task, w *Worker, token string) bool {
	delivered := s.deliver(ctx, t, w, func(a *aetherv1.TaskAssignment) {
		if token != "" {
			a.LaunchParams = s.launchParams(t)
			a.LaunchParams[TokenParam] = token
		}
	})
	if !delivered {
		s.workers.pause(w)
		_, err := s.Change(ctx, t.ID, machine.Undelivered{Session: w.Session})
		s.logFailure("requeuing a task failed", err)
	}
	return delivered
}

// deliver sends a worker the assignment of a task, and reports whether it could. amend, which may be
// nil, completes the assignment.
func (s *Service) deliver(ctx context.Context, t *store.Task, w *Worker, amend func(*aetherv1.TaskAssignment)) bool {
	a, err := s.assignmentOf(ctx, t)
	if err != nil {
		s.logFailure("reading the input of a task failed", err)
		return false
	}
	if !w.Files && needsFiles(a) {
		return s.refuseFiles(ctx, t, w)
	}
	if a.GetCall() != nil {
		a.Call.Borrowed = s.workers.borrowed(w, t)
	}
	if amend != nil {
		amend(a)
	}
	s.workers.markSent(w, t.ID)
	return w.Deliver != nil && w.Deliver(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TaskAssignment{TaskAssignment: a}})
}

// assignmentOf returns a task as its worker gets it. It contains no token.
func (s *Service) assignmentOf(ctx context.Context, t *store.Task) (a *aetherv1.TaskAssignment, err error) {
	a = &aetherv1.TaskAssignment{
		TaskId: t.ID, TaskType: t.Type, AssignedTo: t.AssignedTo, AssignedAt: seconds(t.ChangedAt), Profile: t.Profile,
		TargetImplementation: t.Implementation, Workspace: t.Workspace, Payload: t.Payload, TaskClass: aetherv1.TaskClass(t.Class),
		Attempt: t.Attempt, Status: Status(t.State), Metadata: machine.SpecOf(t).Metadata,
	}
	if to, ok := addressOf(t.Target); ok {
		a.Specifier = to.Specifier()
	}
	if t.Launch == "" { // a launch needs no turn, because its token identifies the attempt
		a.Turn = uint64(t.Turn)
	}
	if w, err := s.hibernation(ctx, t); err != nil {
		return nil, err
	} else if w != nil {
		a.CheckpointKey, a.ResumeSessionId = w.CheckpointBy, w.Session
	}
	if t.Payload == nil && t.Mode != store.TaskStart { // only a new task still has its payload in memory
		a.Payload, err = s.o.Store.TaskPayload(ctx, t.ID)
		// An orchestrator can do without it: the launched worker gets it when it connects.
		if errors.Is(err, store.ErrNotFound) || err != nil && !machine.WithOrchestrator(t) {
			return nil, err
		}
	}
	a.Call, err = s.callAssignment(ctx, t)
	return a, err
}

// dispatch schedules the assignment of a queued task.
func (s *Service) dispatch(t *store.Task) {
	if t.Link != "" && t.Rev > 1 { // a new call waits for the subscription of its parent
		defer s.chores.add(chore{kind: choreBorrow, id: t.ID})
	}
	switch {
	case t.Launch != "":
		s.launchQueued.Store(true)
		s.chores.add(chore{kind: choreLaunches})
	case t.Mode == store.TaskPool:
		if t.IsCall() {
			s.routes.of(t.Queue().Pool).backlog.Store(true)
		}
		s.chores.add(chore{kind: chorePool, pool: store.Pool{Workspace: t.Workspace, Implementation: t.Implementation}, calls: t.IsCall()})
	case t.Mode == store.TaskTargeted:
		s.chores.add(chore{kind: choreTarget, id: t.Target, calls: t.IsCall()})
	case t.Mode == store.TaskSelf:
		s.chores.add(chore{kind: choreSelf, id: t.ID})
	}
}

// assignToCreator returns a requeued self-assigned task to its creator.
func (s *Service) assignToCreator(ctx context.Context, id string) {
	t, err := s.Change(ctx, id, machine.AssignCreator{})
	s.logFailure("returning a task to its creator failed", err)
	if err == nil && t.State == store.TaskAssigned {
		s.recall(ctx, &t)
	}
}
