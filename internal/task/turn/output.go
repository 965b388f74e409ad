package turn

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Append stores output of a task whose turn the caller owns, and returns its last seq.
func (s *Service) Append(ctx context.Context, c *access.Caller, r *aetherv1.AppendTaskEvents) (uint64, *wireerr.Error) {
	if r.GetCheckPermitted() {
		if err := s.checkPermitted(ctx, c, r.GetTaskId()); err != nil {
			return 0, err
		}
	}
	last, err := s.appendWith(ctx, c, r, nil)
	if err == nil && slices.ContainsFunc(r.GetEvents(), transcript.Withdraws) {
		err = s.recordVoid(ctx, c, r, s.o.Events.VoidReplaced)
	}
	return last, err
}

// checkPermitted checks an open call against the present rules, and audits a denial.
func (s *Service) checkPermitted(ctx context.Context, c *access.Caller, id string) *wireerr.Error {
	t, err := s.o.Access.Visible(ctx, c, id)
	if err != nil {
		return err
	}
	denied := s.o.Machine.CheckOpenCall(t)
	if denied != nil {
		payload, _ := s.o.Store.TaskPayload(ctx, id) // without it, the record names only the call
		tool := card.RequestedTool(ctx, s.o.Store, t.Queue(), payload)
		s.o.Errors.RecordToolRejection(t.Creator, "continue call", id, audit.ToolFor(tool, machine.RootCallerOf(t)), denied)
	}
	return denied
}

// appendWith validates and stores output. If commit is not nil, it makes the write, so that a journal's record
// shares the transaction.
func (s *Service) appendWith(ctx context.Context, c *access.Caller, r *aetherv1.AppendTaskEvents, commit taskevent.CommitFunc) (uint64, *wireerr.Error) {
	switch {
	case r.GetTaskId() == "" || len(r.GetTaskId()) > taskwire.MaxID:
		return 0, machine.NoTask()
	case r.GetTurn() == 0:
		return 0, wireerr.New(wireerr.InvalidArgument, "turn is 0")
	}
	if err := taskevent.CheckOutput(r.GetEvents(), s.o.MaxPayload()); err != nil {
		return 0, err
	}
	if len(r.GetEvents()) > 0 { // with an empty append, any handler only asks whether it still has its turn
		if err := s.endHold(ctx, c, r); err != nil {
			return 0, s.o.Errors.Rejection(err)
		}
	}
	if err := s.attachOutput(ctx, c, r); err != nil {
		return 0, s.o.Errors.Rejection(err)
	}
	w := taskevent.Write{Turn: r.GetTurn(), Offset: r.GetOffset(), Events: r.GetEvents(), Commit: commit}
	resumable := false
	last, err := s.o.Events.Append(ctx, r.GetTaskId(), c.Session, w, func(t *store.Task) error {
		resumable = t.Replay.Required
		return s.o.Machine.MayWrite(s.o.Access.Actor(c), t, r.GetTurn())
	})
	switch {
	case resumable && err == nil:
		s.o.Writer.NoteOutput(r.GetTaskId(), int64(w.Turn), int64(w.Offset)+int64(len(w.Events)), last)
	case resumable:
		err = s.o.Writer.ContinueAfterHole(ctx, r.GetTaskId(), err)
	}
	if err == nil && w.Offset == 0 && len(w.Events) > 0 {
		s.o.Stats.NoteFirstOutput(s.o.Writer.CachedCall(r.GetTaskId()), s.o.Now())
	}
	return uint64(last), s.o.Errors.Rejection(err)
}

// checkEvents validates the events of an operation.
func (s *Service) checkEvents(op *aetherv1.TaskOperation) *wireerr.Error {
	if len(op.GetEvents()) == 0 {
		return nil
	}
	switch op.GetOp() {
	case aetherv1.TaskOperation_OP_TYPE_RESUME:
		return taskevent.CheckInput(op.GetEvents(), s.o.MaxPayload())
	case aetherv1.TaskOperation_OP_TYPE_COMPLETE, aetherv1.TaskOperation_OP_TYPE_FAIL, aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, aetherv1.TaskOperation_OP_TYPE_REJECT:
		if op.GetTurn() == 0 {
			return wireerr.New(wireerr.InvalidArgument, "an operation with output needs its turn")
		}
		return taskevent.CheckOutput(op.GetEvents(), s.o.MaxPayload())
	}
	return wireerr.New(wireerr.InvalidArgument, "%s takes no events", taskwire.OpName(op.GetOp()))
}

// attachOutput attaches the files of new output to its call, if the caller owns the turn.
func (s *Service) attachOutput(ctx context.Context, c *access.Caller, r *aetherv1.AppendTaskEvents) error {
	if !access.HasFiles(r.GetEvents()) {
		return nil
	}
	t, err := s.o.Writer.Read(ctx, r.GetTaskId())
	if err == nil {
		err = s.o.Machine.MayWrite(s.o.Access.Actor(c), &t, r.GetTurn())
	}
	if err != nil {
		return err
	}
	return s.o.Access.AttachFiles(ctx, s.o.Access.Actor(c), &t, store.FileOfCall, r.GetEvents()...)
}
