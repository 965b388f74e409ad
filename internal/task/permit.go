package task

import (
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// permission is what an operation requires of its caller.
type permission struct {
	// roles may do the operation. Other roles are denied, and without a role the task does not exist.
	roles role
	// sends marks an operation that can make the task's worker run or read. It is checked as a send,
	// unless it ends the task.
	sends bool
}

// permissions lists every operation but CLAIM, which [Service.claimable] decides. An operation that
// is missing here is denied.
var permissions = map[aetherv1.TaskOperation_OpType]permission{
	aetherv1.TaskOperation_OP_TYPE_RETRY:    {creator | subject | manager, true},
	aetherv1.TaskOperation_OP_TYPE_RESUME:   {creator | assignee | subject | manager, true},
	aetherv1.TaskOperation_OP_TYPE_FAIL:     {creator | assignee | subject | manager, true}, // another attempt may follow
	aetherv1.TaskOperation_OP_TYPE_WAIT_FOR: {assignee | manager, true},                     // the wait may end by itself
	aetherv1.TaskOperation_OP_TYPE_REJECT:   {assignee | manager, true},                     // the task may be assigned again
	aetherv1.TaskOperation_OP_TYPE_CANCEL:   {creator | assignee | subject | manager, false},
	aetherv1.TaskOperation_OP_TYPE_COMPLETE: {creator | assignee | subject | manager, false},
	aetherv1.TaskOperation_OP_TYPE_PAUSE:    {creator | assignee | subject | manager, false},
}

// permitted applies an operation to a task between its permission checks.
func (s *Service) permitted(ctx context.Context, c *Caller, op aetherv1.TaskOperation_OpType, t *store.Task, apply func(role) error) error {
	has, needs := s.roles(c, t), permissions[op]
	switch {
	case has == 0:
		return noTask()
	case has&needs.roles != 0:
	case op == aetherv1.TaskOperation_OP_TYPE_RETRY:
		return wireerr.New(wireerr.PermissionDenied, "only the task's creator or an operator may retry it")
	default:
		return wireerr.New(wireerr.PermissionDenied, "only the task's worker or an operator may do this")
	}
	works := has&assignee != 0 && !t.State.Over() // a worker sends nothing to itself
	err := apply(has)
	if needs.sends && !works && staysOpen(t, err) {
		if denied := s.maySend(ctx, &c.Principal, has&creator != 0, t); denied != nil {
			return denied
		}
	}
	return err
}

// staysOpen reports whether a task, or its successor, is open after a change that returned err.
func staysOpen(t *store.Task, err error) bool {
	return errors.Is(err, errFinal) || err == nil && !t.State.Over()
}

// maySend checks that a principal may send to the worker of a task, with the rules and memberships of
// this moment. A creator that acts under a grant also needs that grant.
func (s *Service) maySend(ctx context.Context, p *acl.Principal, isCreator bool, t *store.Task) *wireerr.Error {
	worker, addressed := s.workerAddress(t)
	to, d := worker, s.o.Router.Decide(p, worker)
	if t.Mode == store.TaskSelf || t.Target == t.Creator || specOf(t).TokenFor != "" {
		// The creator runs the task itself, so only a rule can deny this.
		to, d = address.Address{}, acl.Decision{Allowed: true}
		if addressed {
			d = acl.Permit(p, acl.ActionSend, worker, d, s.o.Rules)
		}
	}
	if !d.Allowed {
		return wireerr.New(wireerr.PermissionDenied, "%s", d.Message(p, worker))
	}
	if !isCreator || t.Grant.GrantID == "" || s.grants() == nil {
		return nil
	}
	return s.grants().CheckTask(ctx, t.Grant.GrantID, t.Workspace, to)
}

// creatorMaySend checks an operator's change, which runs a task in its creator's name like the replay
// of a dead letter. A launch carries no request.
func (s *Service) creatorMaySend(ctx context.Context, t *store.Task) *wireerr.Error {
	if t.Mode == store.TaskStart || s.o.Creator == nil {
		return nil
	}
	p, err := s.o.Creator(t.Creator, t.Workspace)
	if err != nil {
		return err
	}
	err = s.maySend(ctx, p, true, t)
	if err != nil && err.Code == wireerr.PermissionDenied {
		return wireerr.New(err.Code, "the task runs in the name of its creator %s, who is denied: %s", t.Creator, err.Message)
	}
	return err
}
