package task

import (
	"cmp"
	"context"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Append stores output of a task whose turn the caller owns, and returns its last seq.
func (s *Service) Append(ctx context.Context, c *Caller, r *aetherv1.AppendTaskEvents) (uint64, *wireerr.Error) {
	return s.appendWith(ctx, c, r, nil)
}

// appendWith is [Service.Append] with a [taskevent.Write.Commit].
func (s *Service) appendWith(ctx context.Context, c *Caller, r *aetherv1.AppendTaskEvents, commit taskevent.CommitFunc) (uint64, *wireerr.Error) {
	switch {
	case r.GetTaskId() == "" || len(r.GetTaskId()) > maxID:
		return 0, machine.NoTask()
	case r.GetTurn() == 0:
		return 0, wireerr.New(wireerr.InvalidArgument, "turn is 0")
	}
	if err := taskevent.CheckOutput(r.GetEvents(), s.o.Router.MaxPayload()); err != nil {
		return 0, err
	}
	if len(r.GetEvents()) > 0 { // with an empty append, any handler only asks whether it still has its turn
		if err := s.endHold(ctx, c, r); err != nil {
			return 0, s.rejection(err)
		}
	}
	if err := s.attachOutput(ctx, c, r); err != nil {
		return 0, s.rejection(err)
	}
	w := taskevent.Write{Turn: r.GetTurn(), Offset: r.GetOffset(), Events: r.GetEvents(), Commit: commit}
	resumable := false
	last, err := s.events.Append(ctx, r.GetTaskId(), c.Session, w, func(t *store.Task) error {
		resumable = t.Replay.Required
		return s.machine.MayWrite(s.actor(c), t, r.GetTurn())
	})
	switch {
	case resumable && err == nil:
		s.noteOutput(r.GetTaskId(), int64(w.Turn), int64(w.Offset)+int64(len(w.Events)), last)
	case resumable:
		err = s.continueAfterHole(ctx, r.GetTaskId(), err)
	}
	if err == nil && w.Offset == 0 && len(w.Events) > 0 {
		s.stats.noteFirstOutput(s.cachedCall(r.GetTaskId()), s.o.Now())
	}
	return uint64(last), s.rejection(err)
}

// checkEvents validates the events of an operation.
func (s *Service) checkEvents(op *aetherv1.TaskOperation) *wireerr.Error {
	if len(op.GetEvents()) == 0 {
		return nil
	}
	switch op.GetOp() {
	case aetherv1.TaskOperation_OP_TYPE_RESUME:
		return taskevent.CheckInput(op.GetEvents(), s.o.Router.MaxPayload())
	case aetherv1.TaskOperation_OP_TYPE_COMPLETE, aetherv1.TaskOperation_OP_TYPE_FAIL, aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, aetherv1.TaskOperation_OP_TYPE_REJECT:
		if op.GetTurn() == 0 {
			return wireerr.New(wireerr.InvalidArgument, "an operation with output needs its turn")
		}
		return taskevent.CheckOutput(op.GetEvents(), s.o.Router.MaxPayload())
	}
	return wireerr.New(wireerr.InvalidArgument, "%s takes no events", opName(op.GetOp()))
}

// eventsOf returns the rows that an operation adds to a task, which it takes as it
// was before the transition.
func (s *Service) eventsOf(ctx context.Context, in *machine.Operation, t *store.Task) ([]store.TaskEvent, error) {
	op := in.Request
	w := taskevent.Write{Events: op.GetEvents(), Selection: in.Selection, Standing: in.Questions.Standing != ""}
	switch kind := op.GetOp(); {
	case len(w.Events) == 0:
		// A client can repeat only these without limit, and each adds a status event.
		releases := kind == aetherv1.TaskOperation_OP_TYPE_REJECT && t.Replay.Required && t.State == store.TaskRunning
		if kind != aetherv1.TaskOperation_OP_TYPE_RETRY && kind != aetherv1.TaskOperation_OP_TYPE_PAUSE && kind != aetherv1.TaskOperation_OP_TYPE_WAIT_FOR && !releases {
			return nil, nil
		}
		if kind == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR { // the quota cuts any reason but a question
			w.Transition = proto.Size(op.GetWaitSpec()) + min(len(op.GetReason()), diagnostic.MaxReason)
			if in.Wait.Child != nil {
				w.Transition += len(in.Text) + proto.Size(in.Wait.Question.Wire())
			}
		}
	case kind != aetherv1.TaskOperation_OP_TYPE_RESUME:
		w.Turn, w.Offset = op.GetTurn(), op.GetOffset()
		if w.Offset == 0 {
			s.stats.noteFirstOutput(t, s.o.Now())
		}
	default:
		w.By, w.Operation, w.Interjected = cmp.Or(in.Approver, in.By.Author()), in.Digest(), in.Interjected
	}
	if err := s.attachFiles(ctx, in.By, t, store.FileOfCall, w.Events...); err != nil {
		return nil, err
	}
	return s.events.Prepare(ctx, t, w)
}

// SubscribeEvents streams the stored events of a task that the caller may see,
// until [Service.UnsubscribeEvents] or [Service.Forget].
func (s *Service) SubscribeEvents(ctx context.Context, c *Caller, r *aetherv1.SubscribeTaskEvents, sink taskevent.Sink) (*aetherv1.SubscribeTaskEventsResponse, *wireerr.Error) {
	if response := s.SubscribeNew(c, r, sink); response != nil {
		return response, nil
	}
	t, rejected := s.visible(ctx, c, r.GetTaskId())
	if rejected != nil {
		return nil, rejected
	}
	last, err := s.events.Last(ctx, t.ID)
	if err != nil {
		return nil, s.rejection(err)
	}
	if err := s.events.Subscribe(c.Session, waitingParent(c, r, t), r, last, sink, s.readableBy(c)); err != nil {
		return nil, err
	}
	if r.GetUntil() != aetherv1.SubscribeTaskEvents_UNTIL_STORED {
		s.events.Join(t.ID, t.HolderGateway)
	}
	return s.subscribed(c, r, t, last.Seq), nil
}

// SubscribeNew is [Service.SubscribeEvents] for a call that the caller's session has just created.
// It does not block. It returns nil if the subscription needs the store.
func (s *Service) SubscribeNew(c *Caller, r *aetherv1.SubscribeTaskEvents, sink taskevent.Sink) *aetherv1.SubscribeTaskEventsResponse {
	if t, last := s.events.SubscribeExpected(c.Session, r, sink, s.readableBy(c)); t != nil {
		return s.subscribed(c, r, t, last)
	}
	return nil
}

func (s *Service) readableBy(c *Caller) func(*store.Task) bool {
	return func(t *store.Task) bool { return s.roles(c, t) != 0 }
}

// waitingParent returns the call whose handler waits while a subscription lasts, or "".
func waitingParent(c *Caller, r *aetherv1.SubscribeTaskEvents, t *store.Task) string {
	if c.Worker == nil || r.GetUntil() == aetherv1.SubscribeTaskEvents_UNTIL_STORED {
		return ""
	}
	return linkedParent(t)
}

func (s *Service) subscribed(c *Caller, r *aetherv1.SubscribeTaskEvents, t *store.Task, last int64) *aetherv1.SubscribeTaskEventsResponse {
	if waitingParent(c, r, t) != "" {
		s.events.Await(c.Session, r.GetSubscriptionId(), t.ParentID)
		c.Worker.BeginWait(t)
	}
	response := &aetherv1.SubscribeTaskEventsResponse{RequestId: r.GetRequestId(), LastSeq: uint64(last)}
	if !r.GetOmitTask() {
		response.Task = s.Info(t)
	}
	return response
}

// UnsubscribeEvents ends a subscription of [Service.SubscribeEvents].
func (s *Service) UnsubscribeEvents(session, id string) { s.events.Unsubscribe(session, id) }

// Events returns a page of a task's events to an operator.
func (s *Service) Events(ctx context.Context, id string, after uint64) (store.TaskEventPage, *wireerr.Error) {
	page, err := s.events.Read(ctx, id, int64(min(after, 1<<60)))
	return page, s.rejection(err)
}
