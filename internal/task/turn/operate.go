package turn

import (
	"cmp"
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Operate applies a caller's operation to a task. The response contains any error.
func (s *Service) Operate(ctx context.Context, c *access.Caller, op *aetherv1.TaskOperation) *aetherv1.TaskOperationResponse {
	response := &aetherv1.TaskOperationResponse{RequestId: op.GetRequestId()}
	t, err := s.operate(ctx, c, op)
	if err != nil {
		response.Error, response.Message = err.Error(), err.Message
		s.o.Errors.RecordRejection(c.Identity, "task "+taskwire.OpName(op.GetOp()), op.GetTaskId(), err)
		return response
	}
	response.Success = true
	// An approver may reply without a role, and sees nothing of the call.
	if !op.GetOmitTask() && (op.GetOp() != aetherv1.TaskOperation_OP_TYPE_RESUME || s.o.Access.Roles(c, t) != 0) {
		response.Task, response.Message = s.o.Queries.InfoAfterChange(t), "the task is "+machine.StateText(t.State)
		// Any other operation has needed a role that sees the whole task, even if the operation has ended that role.
		if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_CANCEL {
			response.Task = s.o.Queries.Redact(c, t, response.Task)
		}
	}
	return response
}

func (s *Service) operate(ctx context.Context, c *access.Caller, op *aetherv1.TaskOperation) (*store.Task, *wireerr.Error) {
	return s.operateWith(ctx, c, op, nil)
}

// operateWith stores a record of the journal, which may be nil, together with the operation.
func (s *Service) operateWith(ctx context.Context, c *access.Caller, op *aetherv1.TaskOperation, record *store.JournalRecord) (*store.Task, *wireerr.Error) {
	switch {
	case !taskwire.KnownEnum(aetherv1.TaskOperation_OpType_name, int32(op.GetOp())):
		return nil, wireerr.New(wireerr.InvalidArgument, "op %d of a task is unknown", op.GetOp())
	case op.GetTaskId() == "":
		return nil, wireerr.New(wireerr.InvalidArgument, "task_id is empty")
	case len(op.GetTaskId()) > taskwire.MaxID:
		return nil, machine.NoTask()
	case len(op.GetOperationId()) > taskwire.MaxID:
		return nil, wireerr.New(wireerr.InvalidArgument, "operation_id has %d bytes; the limit is %d", len(op.GetOperationId()), taskwire.MaxID)
	case op.GetAttempt() < 0:
		return nil, wireerr.New(wireerr.InvalidArgument, "attempt is negative")
	case (op.GetQuestion() != 0 || op.GetQuestionToken() != "") && (op.GetOp() != aetherv1.TaskOperation_OP_TYPE_RESUME || len(op.GetEvents()) == 0):
		return nil, wireerr.New(wireerr.InvalidArgument, "only a RESUME with an INPUT event names a question")
	}
	op, readErr := s.o.Waits.PauseAsWait(ctx, c, op)
	if readErr != nil {
		return nil, readErr
	}
	if err := s.checkEvents(op); err != nil {
		return nil, err
	}
	result, invalid := taskevent.ResultOfOperation(op, s.o.MaxPayload())
	if invalid != nil {
		return nil, invalid
	}
	in := &machine.Operation{By: s.o.Access.Actor(c), Request: op, Version: journal.FirstVersion(record)}
	claimed := c.Worker.JoinFirstWrite(ctx, in)
	if claimed != nil {
		return claimed, nil
	}
	if c.Worker != nil && op.GetTurn() != 0 && op.GetOp() == aetherv1.TaskOperation_OP_TYPE_COMPLETE {
		done := c.Worker.EndingTurn(op.GetTaskId())
		defer done()
	}
	if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR {
		// PrepareWait writes, so a retry must not reach it.
		if t, err := s.o.Writer.Read(ctx, op.GetTaskId()); err == nil && in.AppliedTo(&t) {
			return &t, nil
		}
		if err := s.o.Waits.PrepareWait(ctx, c, in); err != nil {
			return nil, err
		}
	}
	if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_RESUME && len(op.GetEvents()) > 0 {
		return s.o.Waits.Reply(ctx, in)
	}
	if record == nil { // otherwise the journal has found its predecessor
		if err := s.o.Writer.CheckRecords(ctx, op); err != nil {
			return nil, s.o.Errors.Rejection(err)
		}
	}
	if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_COMPLETE {
		if err := s.o.Writer.CheckDetached(ctx, op.GetTaskId()); err != nil {
			return nil, s.o.Errors.Rejection(err)
		}
	}
	if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_COMPLETE || op.GetOp() == aetherv1.TaskOperation_OP_TYPE_FAIL {
		s.writeLastReport(ctx, op.GetTaskId())
	}
	update := writer.Update{
		Record:  record,
		Written: s.o.Writer.WrittenBeforeEnd(op),
		Cached:  s.cachedTask(op),
		Input: func(t *store.Task) (machine.Input, error) {
			return in, cmp.Or(s.o.Waits.ReadQuestions(ctx, t, in), s.readWroteState(ctx, t, in), s.checkRetry(ctx, t, in))
		},
		Events: func(t *store.Task) ([]store.TaskEvent, error) { return s.o.Waits.EventsOf(ctx, in, t) },
	}
	if !result.IsZero() {
		return s.completeWith(ctx, op.GetTaskId(), update, result)
	}
	t, rejected := s.Request(ctx, op.GetTaskId(), update)
	return t, s.o.Access.WaitIfFull(ctx, c, op, rejected)
}

// readWroteState tells the state machine whether a call has changed its conversation's state. The machine needs that
// only to decide whether a caller other than the worker may complete the call.
func (s *Service) readWroteState(ctx context.Context, t *store.Task, in *machine.Operation) error {
	if in.Request.GetOp() != aetherv1.TaskOperation_OP_TYPE_COMPLETE || !t.InConversation() || s.o.Machine.Roles(in.By, t).Finishes() {
		return nil
	}
	wrote, err := s.o.Store.HasDraftState(ctx, t.ID)
	in.WroteState = wrote
	return err
}

// checkRetry applies [Options.CheckRetry]. It leaves a repeated or a denied operation to the state machine.
func (s *Service) checkRetry(ctx context.Context, t *store.Task, in *machine.Operation) error {
	op := in.Request.GetOp()
	if op != aetherv1.TaskOperation_OP_TYPE_RETRY || !t.IsCall() || !t.State.Over() || in.AppliedTo(t) {
		return nil
	}
	if permitted := s.o.Machine.Roles(in.By, t).Permits(op) == nil; !permitted {
		return nil
	}
	return s.o.CheckRetry(ctx, t)
}

// cachedTask returns the last known revision of a task that is not a call, to save the read before its first claim
// or its completion. Otherwise it returns nil. The cache may lack a confirmed notice, which these two changes
// replace with a new one. An operation without an id reads first: a stalled store could commit its write late, and
// its retry would then be rejected.
func (s *Service) cachedTask(op *aetherv1.TaskOperation) *store.Task {
	switch t := s.o.Dispatcher.Assigned(op.GetTaskId()); {
	case t == nil || t.IsCall() || op.GetOperationId() == "":
	case op.GetOp() == aetherv1.TaskOperation_OP_TYPE_COMPLETE, op.GetOp() == aetherv1.TaskOperation_OP_TYPE_CLAIM && t.State == store.TaskAssigned:
		return t
	}
	return nil
}

// Request makes the change that a client or an operator asks for.
func (s *Service) Request(ctx context.Context, id string, u writer.Update) (*store.Task, *wireerr.Error) {
	u.Cached = cmp.Or(u.Cached, s.o.Writer.CachedCall(id))
	t, err := s.o.Writer.Update(ctx, id, u)
	switch {
	case errors.Is(err, machine.ErrFinal):
		return s.o.Creation.CreateSuccessor(ctx, id)
	case err != nil:
		return nil, s.o.Errors.Rejection(err)
	}
	return &t, nil
}

// Apply applies a caller's operation to a task, and returns only its error. It serves callers without a session.
func (s *Service) Apply(ctx context.Context, c *access.Caller, op *aetherv1.TaskOperation) *wireerr.Error {
	_, err := s.operate(ctx, c, op)
	if err != nil {
		s.o.Errors.RecordRejection(c.Identity, "task "+taskwire.OpName(op.GetOp()), op.GetTaskId(), err)
	}
	return err
}
