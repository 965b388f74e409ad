package wait

import (
	"cmp"
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A resumable call can wait at the question of a child, and so the question reaches the root's caller.
// Only the call whose handler has asked decides on a reply, so of two replies at different levels one
// wins. The calls above it depend on their children, and resume with a copy of that reply.

// maxPassed bounds the calls through which a question goes up.
const maxPassed = 256

// errAskedBelow means that a reply is permitted, and that its question is that of a child.
var errAskedBelow = errors.New("task: a descendant has asked the question")

// copyQuestion makes an operation ask the question of a child. If that is closed, the operation only
// returns the call to its queue.
func (s *Service) copyQuestion(ctx context.Context, c *access.Caller, in *machine.Operation, child *store.Task) *wireerr.Error {
	w := in.Wait
	if !child.IsCall() || s.o.Access.Roles(c, child)&machine.Creator == 0 {
		return wireerr.New(wireerr.PermissionDenied, "a call can only pass up the question of a call that it has made")
	}
	question, err := s.o.Writer.OpenQuestion(ctx, child.ID)
	if err != nil {
		return s.o.Errors.Rejection(err)
	}
	if in.Overtaken = uint64(question.Seq) != w.Child.Question || question.Name != string(store.TaskWaitingInput); in.Overtaken {
		return nil
	}
	in.Text, w.Child.Asker = string(question.Data), child.ID
	if below := question.Wait(); below != nil {
		w.Question, w.Child.Token = machine.QuestionForParent(below.Question, child), below.Token
		if w.Ordered { // a timer can make the call pass this question up again
			w.Token = below.Token
		}
		if below.Child != nil {
			w.Child.Asker = below.Child.Asker
		}
	}
	return nil
}

// timeQuestion precedes a WAIT_FOR. It holds the time of a question that the call's parent has yet to pass
// up, and starts that of a descendant's question which goes no further. Approvers see a question at once.
func (s *Service) timeQuestion(ctx context.Context, t *store.Task, in *machine.Operation) error {
	w := in.Wait
	if w.Reason != int32(aetherv1.WaitReason_WAIT_REASON_INPUT) || w.Question.Restricted() || in.Overtaken {
		return nil
	}
	goesUp := false
	if t.Link == store.LinkChild {
		parent, err := s.o.Writer.Read(ctx, t.ParentID)
		if err != nil {
			return taskwire.IgnoreNotFound(err)
		}
		goesUp = parent.Replay.Required
	}
	switch {
	case goesUp && w.Child == nil && w.Timeout > 0:
		machine.HoldTimeout(w, s.o.Now())
	case !goesUp && w.Child != nil:
		_, err := s.o.Writer.Change(ctx, w.Child.Asker, machine.QuestionShown{})
		return taskwire.IgnoreNotFound(err)
	}
	return nil
}

// passDown gives a reply to the descendant that has asked, unless its question is closed. It then
// resumes the calls above.
func (s *Service) passDown(ctx context.Context, top *store.Task, reply *machine.Operation) error {
	above, err := []string{top.ID}, error(nil)
	for link := machine.AskedFor(top); link != nil && len(above) < maxPassed; {
		child, question := link.ID, link
		_, err = s.o.Writer.Update(ctx, child, writer.Update{
			Input: func(t *store.Task) (machine.Input, error) {
				open, err := s.o.Writer.OpenQuestion(ctx, t.ID)
				link = machine.AskedFor(t)
				if !question.Is(&open) {
					link, open = nil, store.TaskEvent{}
				}
				return machine.PassedReply{Reply: reply, Question: question.Question, Open: uint64(open.Seq)}, err
			},
			Events: func(t *store.Task) ([]store.TaskEvent, error) { return s.EventsOf(ctx, reply, t) },
		})
		if errors.Is(err, store.ErrNotFound) {
			break
		}
		if err != nil {
			return err
		}
		if link != nil {
			above = append(above, child)
		}
	}
	for i := len(above) - 1; i >= 0; i-- {
		if _, err := s.endWait(ctx, above[i]); err != nil {
			return err
		}
	}
	return nil
}

// wakeAbove resumes the calls that wait at a question which has just got its reply, so that their
// readers do not see it again. It checks each ancestor, because a concurrent check may have resumed
// only the lower ones. A check of their dependencies makes up for a failure.
func (s *Service) wakeAbove(ctx context.Context, t store.Task) {
	for n := 0; t.Link != "" && n < maxPassed; n++ {
		parent, err := s.endWait(ctx, t.ParentID)
		if err != nil {
			return
		}
		t = parent
	}
}

// childQuestionEnd returns the input that resumes a call whose child has closed its question, and the
// child's reply as an event of the call.
func (s *Service) childQuestionEnd(ctx context.Context, t *store.Task, child *store.ChildQuestion) (machine.Input, []store.TaskEvent, error) {
	open, err := s.o.Writer.OpenQuestion(ctx, child.ID)
	switch {
	case errors.Is(err, store.ErrNotFound):
		return machine.ChildQuestionClosed{}, nil, nil
	case err != nil || child.Is(&open):
		return nil, nil, cmp.Or(err, machine.ErrUnchanged)
	}
	reply, err := s.o.Events.At(ctx, child.ID, int64(child.Question)+1)
	if err != nil || reply.Kind != store.EventInput {
		return machine.ChildQuestionClosed{}, nil, err
	}
	// An erased file must not keep the call waiting.
	if err := s.o.Files.Attach(ctx, t.ID, store.FileOfCall, reply.Detail.Files); err != nil && !taskwire.IsRejection(err) {
		return nil, nil, err
	}
	events, err := s.o.Events.Copy(ctx, t, reply)
	return machine.ChildQuestionClosed{Operation: reply.Detail.Operation}, events, err
}
