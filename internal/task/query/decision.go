package query

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Decision is what has become of a question. It has no note and no free text, because those are for the caller.
// The zero value is a question that has closed without a reply.
type Decision struct {
	// Open reports that the question still waits for the reader.
	Open bool
	// At is the time of the reply, or zero.
	At time.Time
	// By is the author of the reply. Choice is empty if the question has no choices.
	By, Choice string
}

// QuestionName names a question of a call. An empty Token matches any.
type QuestionName struct {
	Workspace, Call, Token string
	ID                     uint64
}

// Decision returns what has become of a question, for the call's owner and for those whom the question has asked.
// For any other caller the call does not exist.
func (s *Service) Decision(ctx context.Context, c *access.Caller, name QuestionName) (Decision, *wireerr.Error) {
	t, rejected := s.o.Access.AnyCall(ctx, name.Call)
	if rejected != nil {
		return Decision{}, rejected
	}
	a := s.o.Access.Actor(c)
	own := a.IsOwner(t.Owner) && s.o.Machine.Roles(a, t)&machine.Creator != 0
	mayRead := func(e *store.TaskEvent) bool {
		return taskevent.Asks(e) && (own || s.o.Machine.Approves(a, t, machine.QuestionOf(e.Wait())))
	}
	asked, err := s.o.Events.At(ctx, t.ID, int64(min(name.ID, 1<<60)))
	if err != nil {
		return Decision{}, s.o.Errors.Rejection(err)
	}
	otherToken := name.Token != "" && name.Token != machine.TokenOf(asked.Wait())
	if t.Workspace != name.Workspace || otherToken || !mayRead(&asked) {
		return Decision{}, machine.NoTask()
	}
	open, err := s.o.Writer.OpenQuestion(ctx, t.ID)
	if err != nil {
		return Decision{}, s.o.Errors.Rejection(err)
	}
	if sameQuestion(&asked, &open) {
		return Decision{Open: mayRead(&open)}, nil
	}
	reply, err := s.replyTo(ctx, t.ID, &asked)
	if err != nil || reply == nil {
		return Decision{}, s.o.Errors.Rejection(err)
	}
	decision := Decision{At: reply.At, By: reply.Detail.By}
	if choices := machine.WireQuestion(machine.QuestionOf(asked.Wait())).GetChoices(); slices.Contains(choices, string(reply.Data)) {
		decision.Choice = string(reply.Data)
	}
	return decision, nil
}

// sameQuestion reports whether an event shows a question, which a wake or a reassignment repeats with its token.
func sameQuestion(asked, e *store.TaskEvent) bool {
	token := machine.TokenOf(asked.Wait())
	return e.Seq == asked.Seq || token != "" && token == machine.TokenOf(e.Wait())
}

// replyTo returns the reply to a question, or nil if it has none.
func (s *Service) replyTo(ctx context.Context, id string, asked *store.TaskEvent) (*store.TaskEvent, error) {
	last, _, err := s.o.Store.LastTaskEvent(ctx, id, store.EventInput)
	for after, page := asked.Seq, (store.TaskEventPage{More: true}); err == nil && page.More && after < last.Seq; {
		page, err = s.o.Events.Read(ctx, id, after)
		for i := range page.Events {
			e := &page.Events[i]
			after = e.Seq
			switch {
			case e.Kind == store.EventInput && !e.Detail.Interjected:
				return e, nil
			case e.Kind == store.EventStatus && e.Name == string(store.TaskWaitingInput) && !sameQuestion(asked, e):
				return nil, nil
			}
		}
	}
	return nil, err
}
