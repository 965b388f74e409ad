package httpapi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Approval returns a call with nothing but its target and a question of which the caller is an
// approver. Question 0 is the open one; a named one may be closed. Any other call is ERR_NOT_FOUND.
func (c *Caller) Approval(ctx context.Context, id string, question uint64) (*Call, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	call, err := c.s.Tasks.Queries.Approval(ctx, c.task, id, question)
	switch {
	case err != nil:
		return nil, err
	case call.Task.Workspace != c.workspace:
		return nil, wireerr.New(wireerr.NotFound, "there is no such task")
	}
	return call, asError(c.charge.hold(c.charge.costOf(call.Events...)))
}

// Decision returns what has become of a question of the caller's own call, or of one that has asked the caller.
// Any other question is ERR_NOT_FOUND.
func (c *Caller) Decision(ctx context.Context, id string, question uint64, token string) (query.Decision, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	decision, err := c.s.Tasks.Queries.Decision(ctx, c.task, query.QuestionName{Workspace: c.workspace, Call: id, ID: question, Token: token})
	return decision, asError(err)
}

// ReadOrApproval is [Caller.Read] for the caller's own call, and otherwise [Caller.Approval] for the
// open question. The result of the latter has no Request.
func (c *Caller) ReadOrApproval(ctx context.Context, id string) (*Call, error) {
	call, err := c.Read(ctx, id)
	if IsNotFound(err) {
		return c.Approval(ctx, id, 0)
	}
	return call, err
}

// IsAsked reports whether a question of the caller's own call is for the caller, and not only for other approvers.
func (c *Caller) IsAsked(question *aetherv1.StoredEvent) bool {
	approvers := question.GetQuestion().GetApprovers()
	return len(approvers) == 0 || slices.Contains(approvers, c.s.Tasks.Access.Person(c.task))
}

// IsNotFound reports whether an error, which may be nil, is ERR_NOT_FOUND.
func IsNotFound(err error) bool { return err != nil && wireerr.From(err).Code == wireerr.NotFound }

// IsClosed reports whether an error of [Caller.Reply], which may be nil, says that the question is not open.
func IsClosed(err error) bool {
	e := wireerr.From(err)
	return e != nil && (e.Code == wireerr.StaleQuestion || e.Code == wireerr.TurnEnded || errors.Is(err, machine.ErrNoQuestion))
}

// QuestionID returns one text for the id and the token of a question.
func QuestionID(question *aetherv1.StoredEvent) string {
	return fmt.Sprintf("%d-%s", question.GetSeq(), question.GetQuestionToken())
}

// ParseQuestionID returns an input without content for the result of [QuestionID].
func ParseQuestionID(id string) (in Input, ok bool) {
	number, token, found := strings.Cut(id, "-")
	seq, err := strconv.ParseUint(number, 10, 60)
	return Input{Question: seq, QuestionToken: token}, found && err == nil && seq > 0
}

// Reply answers a question of the caller's own call, or one that the caller names as its approver. It is
// ERR_TURN_ENDED if the caller's own call has ended.
func (c *Caller) Reply(ctx context.Context, id string, in Input) error {
	input := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, Name: in.Name, MediaType: in.MediaType, Data: in.Data, Unread: in.Unread}
	return c.withFiles(ctx, input, in.Files, func() error {
		return c.operate(ctx, &aetherv1.TaskOperation{
			Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: id, OperationId: in.Key, Interject: in.Interject, Question: in.Question,
			QuestionToken: in.QuestionToken, Events: []*aetherv1.StoredEvent{input},
		})
	})
}

// FindInput returns the seq of the caller's first input to a call that matches, or 0. A reply directly
// follows its question.
func (c *Caller) FindInput(ctx context.Context, id string, matches func(*aetherv1.StoredEvent) bool) (uint64, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	seq, err := c.s.Tasks.Queries.FindInput(ctx, c.task, id, matches)
	return seq, asError(err)
}

// Asks reports whether an event, which may be nil, is a question.
func Asks(e *aetherv1.StoredEvent) bool {
	return e.GetStatus() == aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT && !e.GetPaused() || e.GetStatus() == aetherv1.TaskStatus_TASK_STATUS_WAITING_AUTHORITY
}
