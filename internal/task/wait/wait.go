package wait

import (
	"context"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxCycleSearch bounds the tasks that the search for a dependency cycle reads, unless a tree may
// have more.
const maxCycleSearch = 1000

// PauseAsWait returns the WAIT_FOR that a worker means by a PAUSE with a reason to wait. It returns
// any other operation unchanged.
func (s *Service) PauseAsWait(ctx context.Context, c *access.Caller, op *aetherv1.TaskOperation) (*aetherv1.TaskOperation, *wireerr.Error) {
	if op.GetOp() != aetherv1.TaskOperation_OP_TYPE_PAUSE || op.GetWaitSpec().GetReason() == aetherv1.WaitReason_WAIT_REASON_UNSPECIFIED {
		return op, nil
	}
	t, ok, err := s.o.Store.Task(ctx, op.GetTaskId())
	if err != nil {
		return nil, s.o.Errors.StoreError(err)
	}
	wait := proto.CloneOf(op)
	wait.Op = aetherv1.TaskOperation_OP_TYPE_WAIT_FOR
	// A wait can release the worker, which may then retry it.
	if ok && (s.o.Access.Roles(c, &t)&machine.Assignee != 0 || (&machine.Operation{By: s.o.Access.Actor(c), Request: wait}).AppliedTo(&t)) {
		return wait, nil
	}
	return op, nil
}

// PrepareWait validates a WAIT_FOR, sets its Wait, and stores the task's dependencies and approvers.
func (s *Service) PrepareWait(ctx context.Context, c *access.Caller, in *machine.Operation) (err *wireerr.Error) {
	op := in.Request
	if in.Wait, err = machine.WaitOf(op.GetWaitSpec(), s.o.MaxTreeCalls, s.o.Now()); err != nil {
		return err
	}
	w, q := in.Wait, op.GetWaitSpec().GetQuestion()
	if err := taskevent.CheckContent(&aetherv1.StoredEvent{MediaType: q.GetMediaType(), Data: q.GetData()}, machine.MaxQuestionData); err != nil {
		return wireerr.New(err.Code, "the data of the question: %s", err.Message)
	}
	t, err := s.o.Access.Visible(ctx, c, op.GetTaskId())
	if err != nil {
		return err
	}
	if denied := s.o.Access.Roles(c, t).Permits(op.GetOp()); denied != nil {
		return denied
	}
	if op.GetWaitSpec().GetHold() != nil {
		return s.o.Errors.Rejection(s.prepareHold(ctx, c, t, in))
	}
	if err := checkEventWait(t, w); err != nil {
		return err
	}
	if err := s.checkDependencies(ctx, c, in); err != nil {
		return err
	}
	if w.HasOwnApprovers() {
		w.AskedBy, w.NotRootCaller = c.Identity, q.GetNotRootCaller()
	}
	on := slices.Clone(w.DependsOn)
	for _, user := range q.GetApprovers() {
		on = append(on, ApproverKey(user))
	}
	if w.Reason == int32(aetherv1.WaitReason_WAIT_REASON_INPUT) && machine.AsksRootCaller(t) {
		on = append(on, RootCallerKey(t.RootCaller))
	}
	// The dependencies are stored before the transition, so that no end of one is missed. A former
	// worker must not replace those of a later wait.
	if op.GetTurn() != 0 && op.GetTurn() != uint64(t.Turn) {
		return nil // the machine rejects the operation
	}
	if err := s.timeQuestion(ctx, t, in); err != nil || len(on) == 0 {
		return s.o.Errors.Rejection(err)
	}
	return s.o.Errors.Rejection(s.o.Store.WaitTask(ctx, t.ID, on))
}

// checkDependencies rejects a wait for a task that the caller may not see, and one that would never end.
func (s *Service) checkDependencies(ctx context.Context, c *access.Caller, in *machine.Operation) *wireerr.Error {
	id, on := in.Request.GetTaskId(), in.Wait.DependsOn
	switch {
	case slices.Contains(on, id):
		return wireerr.New(wireerr.InvalidArgument, "a task cannot wait for itself")
	case slices.Contains(on, ""):
		return wireerr.New(wireerr.InvalidArgument, "wait_spec: depends_on has an empty id")
	}
	found, err := s.o.Writer.ReadAll(ctx, on)
	if err != nil && !errors.Is(err, store.ErrText) {
		return s.o.Errors.StoreError(err)
	}
	if slices.ContainsFunc(on, func(other string) bool { return found[other] == nil || s.o.Access.Roles(c, found[other]) == 0 }) {
		return machine.NoTask()
	}
	if child := in.Wait.Child; child != nil {
		if err := s.copyQuestion(ctx, c, in, found[child.ID]); err != nil {
			return err
		}
	}
	return s.checkCycle(ctx, id, found)
}

// checkCycle rejects a wait whose dependencies wait for the task itself, directly or
// indirectly.
func (s *Service) checkCycle(ctx context.Context, id string, level map[string]*store.Task) *wireerr.Error {
	for seen := map[string]bool{}; len(level) > 0; {
		var next []string
		for _, t := range level {
			if t.State != store.TaskWaitingDependency {
				continue
			}
			for _, awaited := range machine.Dependencies(t) {
				if !seen[awaited] {
					seen[awaited], next = true, append(next, awaited)
				}
			}
		}
		switch {
		case seen[id]:
			return wireerr.New(wireerr.InvalidArgument, "wait_spec: the dependencies form a cycle")
		case len(seen) > max(maxCycleSearch, s.o.MaxTreeCalls):
			return wireerr.New(wireerr.InvalidArgument, "too many tasks wait for each other")
		}
		var err error
		level, err = s.o.Writer.ReadAll(ctx, next)
		if err != nil {
			return s.o.Errors.StoreError(err)
		}
	}
	return nil
}

// maxWaiters is the number of dependents that one query reads.
const maxWaiters = 200

// WakeWaiters checks the dependents of a task that has ended.
func (s *Service) WakeWaiters(ctx context.Context, id string) {
	after := ""
	for {
		waiters, err := s.o.Store.TaskWaiters(ctx, id, after, maxWaiters)
		if err != nil {
			s.o.Errors.LogFailure("reading a task's dependents failed", err)
			return
		}
		for _, waiter := range waiters {
			s.checkWait(ctx, waiter)
			after = waiter
		}
		if len(waiters) < maxWaiters {
			return
		}
	}
}

// CheckWaitLater resumes a task in the background if its wait is over. It does not block.
func (s *Service) CheckWaitLater(id string) { s.waitChore(id) }

// checkWait resumes a task if its wait is over. It only logs a failure, because a periodic check follows.
func (s *Service) checkWait(ctx context.Context, id string) {
	_, err := s.endWait(ctx, id)
	s.o.Errors.LogFailure("resuming a waiting task failed", err)
}

// endWait resumes a task if its dependencies have ended, or if the question of its child is closed. A
// resumable call also resumes when a dependency asks a question, or a callback has a body.
func (s *Service) endWait(ctx context.Context, id string) (store.Task, error) {
	var events []store.TaskEvent
	return s.o.Writer.Update(ctx, id, writer.Update{
		Input: func(t *store.Task) (in machine.Input, err error) {
			events = nil
			if child := machine.AskedFor(t); child != nil {
				in, events, err = s.childQuestionEnd(ctx, t, child)
				if !errors.Is(err, machine.ErrUnchanged) {
					return in, err
				}
			}
			arrived, err := s.inputArrived(ctx, t)
			if arrived || err != nil {
				return machine.CallbackArrived{}, err
			}
			on := machine.Dependencies(t)
			if len(on) == 0 {
				return nil, machine.ErrUnchanged
			}
			read, err := s.readDependencies(ctx, t, on)
			if err == nil && read.Open == 0 && t.Turn == 0 && machine.IsCleanup(t) {
				return s.afterParent(ctx, t)
			}
			return read, err
		},
		Events: func(*store.Task) ([]store.TaskEvent, error) { return events, nil },
	})
}

// readDependencies reads the tasks for which t waits. One that no longer exists has ended and expired.
func (s *Service) readDependencies(ctx context.Context, t *store.Task, on []string) (read machine.DependenciesRead, err error) {
	for page := range slices.Chunk(on, writer.ReadPage) {
		open, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: page, Active: true}, store.TaskPage{}, len(page))
		if err != nil {
			return read, err
		}
		for i := range open {
			if machine.Parked(&open[i]) {
				read.ParkedAt = append(read.ParkedAt, open[i].ChangedAt)
			}
		}
		read.Open += len(slices.DeleteFunc(open, func(other store.Task) bool { return t.Replay.Required && other.Phase() == store.PhaseAsking }))
	}
	return read, nil
}

// prepareHold completes the operation with which a worker holds a call.
func (s *Service) prepareHold(ctx context.Context, c *access.Caller, t *store.Task, in *machine.Operation) (err error) {
	version, err := s.o.Journals.Version(ctx, t)
	if err != nil {
		return err
	}
	in.Handler, in.Version = c.Worker.HandlerMark(), max(version, 0)
	in.Misrouted = version != t.Replay.Version && !c.Worker.Versions().Takes(version)
	in.OthersHeld, err = s.o.Dispatcher.CountHeld(ctx, t.Pool())
	return err
}

// ApproverKey is the dependency under which a call that waits for an approver is stored.
func ApproverKey(user string) string { return "us::" + user }

// RootCallerKey is the dependency under which a call is stored that asks its root's caller directly.
func RootCallerKey(owner string) string { return "root " + owner }
