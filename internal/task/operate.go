package task

import (
	"context"
	"errors"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// retryAfter is the delay that a client is advised to wait after a store error.
const retryAfter = time.Second

// Operate applies a caller's operation to a task. The response contains any error.
func (s *Service) Operate(ctx context.Context, c *Caller, op *aetherv1.TaskOperation) *aetherv1.TaskOperationResponse {
	response := &aetherv1.TaskOperationResponse{RequestId: op.GetRequestId()}
	t, err := s.operate(ctx, c, op)
	if err != nil {
		response.Error, response.Message = err.Error(), err.Message
		s.recordRejection(c, "task "+opName(op.GetOp()), op.GetTaskId(), err)
		return response
	}
	response.Success = true
	if !op.GetOmitTask() {
		response.Task, response.Message = s.Info(t), "the task is "+stateText(t.State)
	}
	return response
}

func opName(op aetherv1.TaskOperation_OpType) string {
	return strings.ToLower(strings.TrimPrefix(op.String(), "OP_TYPE_"))
}

// recordRejection records a rejected request in the audit log, unless the server is at fault.
func (s *Service) recordRejection(c *Caller, action, target string, err *wireerr.Error) {
	if entry, ok := wireerr.Lookup(err.Code); ok && entry.Fault == wireerr.Server {
		return
	}
	s.o.Audit.Record(audit.Event{
		Kind: audit.Refusal, Actor: c.Identity, Action: action, Target: target, Outcome: audit.Refused, Reason: string(err.Code), Detail: err.Message,
	})
}

func (s *Service) operate(ctx context.Context, c *Caller, op *aetherv1.TaskOperation) (*store.Task, *wireerr.Error) {
	switch {
	case !known(aetherv1.TaskOperation_OpType_name, int32(op.GetOp())):
		return nil, wireerr.New(wireerr.InvalidArgument, "op %d of a task is unknown", op.GetOp())
	case op.GetTaskId() == "":
		return nil, wireerr.New(wireerr.InvalidArgument, "task_id is empty")
	case len(op.GetTaskId()) > maxID:
		return nil, noTask()
	case len(op.GetOperationId()) > maxID:
		return nil, wireerr.New(wireerr.InvalidArgument, "operation_id has %d bytes; the limit is %d", len(op.GetOperationId()), maxID)
	case op.GetAttempt() < 0:
		return nil, wireerr.New(wireerr.InvalidArgument, "attempt is negative")
	case op.GetQuestion() != 0 && (op.GetOp() != aetherv1.TaskOperation_OP_TYPE_RESUME || len(op.GetEvents()) == 0):
		return nil, wireerr.New(wireerr.InvalidArgument, "only a RESUME with an INPUT event names a question")
	}
	op, readErr := s.pauseAsWait(ctx, c, op)
	if readErr != nil {
		return nil, readErr
	}
	if err := s.checkEvents(op); err != nil {
		return nil, err
	}
	if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_CLAIM {
		return s.claim(ctx, c, op)
	}
	s.awaitStored(ctx, c, op.GetTaskId(), nil)
	if c.Worker != nil && op.GetTurn() != 0 && op.GetOp() == aetherv1.TaskOperation_OP_TYPE_COMPLETE {
		s.workers.setReporting(c.Worker, op.GetTaskId(), true)
		defer s.workers.setReporting(c.Worker, op.GetTaskId(), false)
	}
	var wait *Wait
	if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR {
		// prepareWait writes, so a retry must not reach it.
		if t, ok, err := s.o.Store.Task(ctx, op.GetTaskId()); err == nil && ok && applied(&t, digestOf(c, op)) {
			return &t, nil
		}
		var err *wireerr.Error
		if wait, err = s.prepareWait(ctx, c, op); err != nil {
			return nil, err
		}
	}
	var before store.Task
	decide := s.once(c, op, func(t *store.Task) error {
		before = *t
		return s.permitted(ctx, c, op.GetOp(), t, func(has role) error {
			if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_RESUME {
				if err := s.checkQuestion(ctx, t, op); err != nil {
					return err
				}
			}
			return s.apply(t, op, has, c, wait)
		})
	})
	after, err := s.changeWith(ctx, op.GetTaskId(), s.workers.row(op.GetTaskId()), decide, func(t *store.Task) ([]store.TaskEvent, error) { return s.eventsOf(ctx, c, op, t) })
	if errors.Is(err, errFinal) {
		return s.createSuccessor(ctx, op.GetTaskId())
	}
	if err != nil {
		return nil, s.rejection(err)
	}
	if !c.is(before.AssignedTo) && !c.is(before.Holder) {
		s.stopWorker(&before, &after)
	}
	return &after, nil
}

// change is Change with errors for clients.
func (s *Service) change(ctx context.Context, id string, decide func(*store.Task) error) (*store.Task, *wireerr.Error) {
	t, err := s.Change(ctx, id, decide)
	if err != nil {
		return nil, s.rejection(err)
	}
	return &t, nil
}

// rejection converts the error of a change into an error for the client. It returns nil for
// nil.
func (s *Service) rejection(err error) *wireerr.Error {
	rejected, isWire := errors.AsType[*wireerr.Error](err)
	switch {
	case err == nil, isWire:
		return rejected
	case errors.Is(err, store.ErrNotFound):
		return noTask()
	case errors.Is(err, ErrInvalidTransition):
		return wireerr.New(wireerr.InvalidArgument, "%s", strings.TrimPrefix(err.Error(), ErrInvalidTransition.Error()+": ")).Because(err)
	case errors.Is(err, store.ErrActive):
		return wireerr.New(wireerr.InvalidArgument, "another launch of the identity is active")
	}
	return s.storeError(err)
}

// apply makes the transition of an operation.
func (s *Service) apply(t *store.Task, op *aetherv1.TaskOperation, has role, c *Caller, wait *Wait) error {
	now, why := s.o.Now(), diagnostic.Clean(op.GetReason(), diagnostic.MaxReason)
	switch op.GetOp() {
	case aetherv1.TaskOperation_OP_TYPE_RETRY:
		return retry(t, why, now)
	case aetherv1.TaskOperation_OP_TYPE_CANCEL:
		return Move(t, Cancel, why, now)
	case aetherv1.TaskOperation_OP_TYPE_COMPLETE:
		return Move(t, Complete, why, now)
	case aetherv1.TaskOperation_OP_TYPE_FAIL:
		if op.GetFinal() {
			return Move(t, Fail, cmpOr(why, "it failed"), now)
		}
		return s.failAfter(t, cmpOr(why, "it failed"), op.GetRetryAfterMs())
	case aetherv1.TaskOperation_OP_TYPE_PAUSE:
		if t.Launch != "" && t.State == store.TaskAssigned {
			return invalidTransition(Pause, t.State) // an orchestrator is launching its worker
		}
		if t.IsCall() && t.AssignedTo != "" && !t.State.Over() {
			return wireerr.New(wireerr.InvalidArgument, "a call that has a worker cannot be paused")
		}
		return Move(t, Pause, why, now)
	case aetherv1.TaskOperation_OP_TYPE_RESUME:
		if interjects(t, op) {
			return nil
		}
		return resume(t, why, now)
	case aetherv1.TaskOperation_OP_TYPE_WAIT_FOR:
		return s.await(t, wait, why, now)
	case aetherv1.TaskOperation_OP_TYPE_REJECT:
		if t.IsCall() && op.GetFinal() && t.State == store.TaskRunning {
			err := Move(t, Fail, why, now)
			t.State = store.TaskRejected
			return err
		}
		if t.IsCall() && op.GetTurn() != 0 {
			return Move(t, Requeue, why, now)
		}
		return s.reject(t, has, c, why, now)
	}
	return invalidTransition(0, t.State)
}

// retry begins a new attempt of an ended task. It returns errFinal if the task needs a
// successor instead.
func retry(t *store.Task, why string, now time.Time) error {
	if t.State.Over() && t.Grant.GrantID != "" {
		return wireerr.New(wireerr.GrantInvalid, "the task ran under a grant that ended with it: create a new task under a grant")
	}
	t.Missed = ""
	final := t.State.Over() && t.IsCall() && t.Type == TypeA2A
	if err := Move(t, Retry, why, now); err != nil || !final {
		return err
	}
	return errFinal
}

// resume continues a suspended task. It queues a task whose holder is absent.
func resume(t *store.Task, why string, now time.Time) error { return Move(t, Resume, why, now) }

// reject handles REJECT. A launch that its orchestrator declines is retried, and a pool task
// goes to another worker. Any other task ends as rejected, as does every task that a manager
// rejects.
func (s *Service) reject(t *store.Task, has role, c *Caller, why string, now time.Time) error {
	switch {
	case has&manager == 0 && t.Launch != "" && !c.is(t.Target):
		return s.fail(t, cmpOr(why, "the orchestrator declined to launch it"))
	case has&manager == 0 && t.Mode == store.TaskPool:
		if err := Move(t, Requeue, why, now); err != nil {
			return err
		}
		t.Missed = addMissed(t.Missed, c.Identity)
		return nil
	}
	return Move(t, Reject, why, now)
}

// maxMissed bounds the workers in [store.Task.Missed]. The oldest is dropped, and may get the
// task again.
const maxMissed = 32

func addMissed(list, identity string) string {
	all := append(strings.Fields(list), identity)
	if len(all) > maxMissed {
		all = all[len(all)-maxMissed:]
	}
	return strings.Join(all, " ")
}

// claim handles CLAIM. A worker takes a task that is queued for it or its pool, or begins one
// that it was assigned. An orchestrator confirms a launch. Of concurrent claims one wins.
func (s *Service) claim(ctx context.Context, c *Caller, op *aetherv1.TaskOperation) (*store.Task, *wireerr.Error) {
	decide := s.once(c, op, func(t *store.Task) error {
		if s.roles(c, t) == 0 && !s.claimable(c, t) {
			return noTask()
		}
		now := s.o.Now()
		switch {
		case t.Launch != "" && c.is(t.Holder) && (t.State == store.TaskAssigned || t.State == store.TaskStarting):
			return markStarting(t, now)
		case t.State == store.TaskQueued && s.claimable(c, t):
			if err := Move(t, Assign, "", now); err != nil {
				return err
			}
			t.Launch = ""
		case t.State == store.TaskAssigned && c.is(t.AssignedTo):
			if t.Launch != "" {
				return invalidTransition(Run, t.State) // a launched worker begins by connecting
			}
		case t.State == store.TaskRunning && !t.IsCall() && t.AssignedTo == c.Identity && c.instance() != "" && (t.Launch != "" || t.HolderInstance != c.instance()):
			// The task launched the caller, or the caller inherited it.
			s.hold(t, c)
			return nil
		case t.State == store.TaskAssigned || t.State == store.TaskRunning || t.State == store.TaskStarting:
			return wireerr.New(wireerr.InvalidArgument, "the task is already claimed")
		}
		if err := Move(t, Run, "", now); err != nil {
			return err
		}
		t.AssignedTo, t.Wait = c.Identity, ""
		s.hold(t, c)
		return nil
	})
	if t := s.awaitStored(ctx, c, op.GetTaskId(), decide); t != nil {
		return t, nil
	}
	return s.change(ctx, op.GetTaskId(), decide)
}

// hold makes the caller's session the holder of a task, and its process the one
// that works on the attempt.
func (s *Service) hold(t *store.Task, c *Caller) {
	Adopt(t, c.Identity, c.Session, s.o.Presence.Self().ID, s.o.Now())
	t.HolderInstance = c.instance()
}

// markStarting records that the orchestrator has claimed a launch. The start deadline stays.
func markStarting(t *store.Task, now time.Time) error {
	if t.State == store.TaskStarting {
		return ErrUnchanged
	}
	due := t.DueAt
	if err := Move(t, Launch, "", now); err != nil {
		return err
	}
	t.DueAt = due
	return nil
}

// claimable reports whether the caller may take a queued task: it is the target, a worker of
// the pool, or the creator of a self-assigned task.
func (s *Service) claimable(c *Caller, t *store.Task) bool {
	if !c.covers(t.Workspace) {
		return false
	}
	switch t.Mode {
	case store.TaskPool:
		switch c.Principal.Kind {
		case acl.Agent, acl.UniqueTask, acl.Task, acl.Service:
			return c.Implementation != "" && c.Implementation == t.Implementation
		}
	case store.TaskTargeted:
		return t.Target == c.Identity
	case store.TaskSelf:
		return c.is(t.Creator)
	}
	return false
}
