package wait

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/google/uuid"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Reply applies a RESUME with an input.
func (s *Service) Reply(ctx context.Context, in *machine.Operation) (*store.Task, *wireerr.Error) {
	if in.Request.GetOperationId() == "" { // the id shows whether this reply has reached a descendant
		in.Request = proto.CloneOf(in.Request)
		in.Request.OperationId = uuid.NewString()
	}
	id, retry, interjects := in.Request.GetTaskId(), true, false
	u := writer.Update{
		Input: func(t *store.Task) (machine.Input, error) {
			if err := s.ReadQuestions(ctx, t, in); err != nil {
				return nil, err
			}
			return in, s.readStanding(ctx, t, in)
		},
		Events: func(t *store.Task) ([]store.TaskEvent, error) {
			if machine.AskedFor(t) != nil {
				return nil, errAskedBelow
			}
			retry, interjects = false, t.Phase() != store.PhaseAsking && t.State != store.TaskWaitingAuthority && in.Questions.Standing == nil
			return s.EventsOf(ctx, in, t)
		},
	}
	t, err := s.o.Writer.Update(ctx, id, u)
	if errors.Is(err, errAskedBelow) {
		retry = false
		if err = s.passDown(ctx, &t, in); err == nil {
			t, err = s.o.Writer.Update(ctx, id, u) // it succeeds without a change if this reply has won
		}
	}
	if errors.Is(err, errAskedBelow) {
		return nil, wireerr.New(wireerr.StaleQuestion, "the question is already answered or closed: the call waits at another question")
	}
	rejected := s.o.Errors.Rejection(err)
	if !retry && !interjects {
		s.recordReply(&t, in, rejected)
	}
	if rejected != nil {
		return nil, rejected
	}
	s.wakeAbove(ctx, t)
	return &t, nil
}

// recordReply records a permitted reply in the audit log. A write that the store has not confirmed
// may have taken effect, so such a reply is recorded too.
func (s *Service) recordReply(t *store.Task, in *machine.Operation, err *wireerr.Error) {
	e := audit.Event{Kind: audit.Task, Actor: in.By.Identity, Action: "reply", Target: in.Request.GetTaskId(), Outcome: audit.OK, Detail: replyDetail(in)}
	var approval struct {
		ToolCall struct{ Name string } `json:"tool_call"`
	}
	_ = json.Unmarshal(machine.WireQuestion(in.Answered).GetData(), &approval) // any other question names no tool
	e.Tool = audit.ToolFor(approval.ToolCall.Name, machine.RootCallerOf(t))
	if e.Tool != "" && in.Selection != nil { // the audit log outlives the call
		e.Detail += fmt.Sprintf(", with the choice %q", in.Selection.Choice)
	}
	if err != nil {
		if !taskwire.ServerFault(err) {
			return // see RecordRejection
		}
		e.Outcome, e.Reason, e.Detail = audit.Failed, string(err.Code), e.Detail+"; the reply may have been stored"
	}
	s.o.Audit.Record(e)
}

// replyDetail describes a reply for the audit log. It has none of the reply's content.
func replyDetail(in *machine.Operation) string {
	detail := "the open question"
	if id := in.Request.GetQuestion(); id != 0 {
		detail = fmt.Sprintf("question %d", id)
	}
	if in.By.EndUser != "" {
		detail += fmt.Sprintf(", for end user %q", in.By.EndUser)
	}
	return detail
}

// ReadQuestions reads what the state machine must know of a task's questions, into in. For a RESUME, that is which
// question is open and which one the reply names. For a WAIT_FOR, it is an earlier wait at the same question.
func (s *Service) ReadQuestions(ctx context.Context, t *store.Task, in *machine.Operation) (err error) {
	in.Questions = machine.Questions{}
	var e store.TaskEvent
	switch r := in.Request; {
	case r.GetOp() == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR:
		err = cmp.Or(s.applySuccessors(ctx, t, in.Wait), s.continueShowing(ctx, t, in))
	case r.GetOp() != aetherv1.TaskOperation_OP_TYPE_RESUME, in.By.Person() == "" && s.o.Machine.Roles(in.By, t) == 0 && !machine.AsksRootCaller(t):
	case r.GetQuestion() != 0:
		e, err = s.o.Writer.OpenQuestion(ctx, t.ID)
		in.Questions.Open = uint64(e.Seq)
		if err == nil && r.GetQuestion() != in.Questions.Open {
			e, err = s.o.Events.At(ctx, t.ID, int64(min(r.GetQuestion(), 1<<60)))
			in.Questions.Named = machine.QuestionOf(e.Wait())
		}
	case len(r.GetEvents()) == 0 && t.IsCall() && t.Phase() == store.PhaseAsking:
		_, in.Questions.Replied, err = s.o.Store.LastTaskEvent(ctx, t.ID, store.EventInput)
	}
	return err
}
