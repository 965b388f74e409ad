package machine

import (
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// permission is what an operation requires of its actor.
type permission struct {
	// roles may do the operation. Other roles are denied, and without a role the task does not exist.
	roles Role
	// sends marks an operation that can make the task's worker run or read. It is checked as a send,
	// unless it ends the task.
	sends bool
}

// permissions lists every operation but CLAIM, which [Claimable] decides. An operation that is
// missing here is denied.
var permissions = map[aetherv1.TaskOperation_OpType]permission{
	aetherv1.TaskOperation_OP_TYPE_RETRY:    {Creator | Subject | Manager, true},
	aetherv1.TaskOperation_OP_TYPE_RESUME:   {Creator | Assignee | Subject | Manager, true},
	aetherv1.TaskOperation_OP_TYPE_FAIL:     {Creator | Assignee | Subject | Manager, true}, // another attempt may follow
	aetherv1.TaskOperation_OP_TYPE_WAIT_FOR: {Assignee | Manager, true},                     // the wait may end by itself
	aetherv1.TaskOperation_OP_TYPE_REJECT:   {Assignee | Manager, true},                     // the task may be assigned again
	aetherv1.TaskOperation_OP_TYPE_CANCEL:   {Creator | Assignee | Subject | Manager | Viewer | Sibling, false},
	aetherv1.TaskOperation_OP_TYPE_COMPLETE: {Creator | Assignee | Subject | Manager, false},
	aetherv1.TaskOperation_OP_TYPE_PAUSE:    {Creator | Assignee | Subject | Manager, false},
}

// Permits checks that one of the roles may do an operation.
func (r Role) Permits(op aetherv1.TaskOperation_OpType) *wireerr.Error {
	switch {
	case r == 0:
		return NoTask()
	case r&permissions[op].roles != 0:
		return nil
	case r == Viewer:
		return wireerr.New(wireerr.PermissionDenied, "the task's viewer may only get, follow and cancel it")
	case r == Sibling:
		return wireerr.New(wireerr.PermissionDenied, "another replica has created the task, so this one may only get, follow and cancel it")
	case r == Watcher:
		return wireerr.New(wireerr.PermissionDenied, "the task's watchers may only get and follow it")
	case op == aetherv1.TaskOperation_OP_TYPE_RETRY:
		return wireerr.New(wireerr.PermissionDenied, "only the task's creator or an operator may retry it")
	case op == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR:
		return wireerr.New(wireerr.PermissionDenied, "only the task's worker can make it wait")
	}
	return wireerr.New(wireerr.PermissionDenied, "only the task's worker or an operator may do this")
}

// Finishes reports whether one of the roles may complete any call.
func (r Role) Finishes() bool { return r&(Assignee|Manager) != 0 }

// mayComplete keeps a caller from completing a call in the middle of its handler, which would commit
// half of its changes to the conversation's state.
func mayComplete(t *store.Task, has Role, wroteState bool) *wireerr.Error {
	if has.Finishes() || t.State.Over() || !t.Replay.Resumable && !wroteState {
		return nil
	}
	return wireerr.New(wireerr.PermissionDenied, "only its worker or an operator may complete a call that is resumable or has changed its state; cancel it instead")
}

// staysOpen reports whether the task, or its successor, is open after a transition that returned err.
func (c *Change) staysOpen(err error) bool {
	return errors.Is(err, ErrFinal) || err == nil && !c.Task.State.Over()
}

// maySend checks that a principal may send to the task's worker, with the rules and memberships of
// this moment. A creator that acts under a grant also needs that grant.
func (c *Change) maySend(p *acl.Principal, isCreator bool) *wireerr.Error {
	t := &c.Task
	worker, addressed := WorkerAddress(t)
	to, d := worker, c.m.Decide(p, worker)
	if spec := &t.Spec; t.Mode == store.TaskSelf || t.Target == t.Creator || spec.TokenFor != "" || spec.Outlives != nil {
		// The creator runs the task itself, so only a rule can deny this.
		to, d = address.Address{}, acl.Decision{Allowed: true}
		if addressed {
			d = acl.Permit(p, acl.ActionSend, worker, d, c.m.Rules)
		}
	}
	if t.Delayed() {
		d = c.decideDelayed(p, d)
	}
	// A call rule keeps a user from making calls. One that she has made already may go on, and take her replies.
	goesOn := d.ByCallRule() && t.IsCall() && !c.Before.State.Over()
	if !d.Allowed && !goesOn {
		return wireerr.New(wireerr.PermissionDenied, "%s", d.Message(p, worker))
	}
	if isCreator && t.Grant.GrantID != "" {
		c.GrantCheck = &to
	}
	return nil
}

// creatorMaySend checks a change that makes a task run without a request of its creator, such as an operator's retry.
// The task runs in the creator's name, so the creator must still be allowed to send to its worker. A launch without
// work sends nothing, and needs no check.
func (c *Change) creatorMaySend() *wireerr.Error {
	t := &c.Task
	if t.Mode == store.TaskStart || c.m.Creator == nil {
		return nil
	}
	p, err := c.m.Creator(t.Creator, t.Workspace)
	if err != nil {
		return err
	}
	p.Roles = keptRoles(t, p.Person())
	if p.Kind == acl.Bridge {
		p.Workspaces = acl.Workspaces(t.Spec.BridgeWorkspaces...) // a bridge that names none is exempt
	}
	if err := c.maySend(p, true); err != nil {
		return wireerr.New(err.Code, "the task runs in the name of its creator %s, who is denied: %s", t.Creator, err.Message)
	}
	return nil
}

// BridgeWorkspaces returns the workspaces to which a bridge is confined, for the later checks of its
// task. They matter only if the worker's address names no workspace, because any other is in the task's.
func BridgeWorkspaces(creator *acl.Principal, worker address.Address) []string {
	if creator.Kind != acl.Bridge || creator.Workspaces.IsAll() || worker.IsZero() || worker.Workspace() != "" {
		return nil
	}
	return creator.Workspaces.Names()
}

// MayWrite rejects output from any process but the one that runs a turn.
func (m *Machine) MayWrite(a Actor, t *store.Task, turn uint64) error {
	if m.Roles(a, t)&Assignee != 0 && t.State == store.TaskRunning && uint64(t.Turn) == turn &&
		t.AssignedTo == a.Identity && t.HolderInstance == a.Instance {
		return nil
	}
	return m.turnEnded(a, t, turn)
}

func (m *Machine) turnEnded(a Actor, t *store.Task, turn uint64) error {
	if m.Roles(a, t) == 0 && !Claimable(a, t) {
		return NoTask()
	}
	return wireerr.New(wireerr.TurnEnded, "the sender does not hold turn %d: the task is %s in turn %d", turn, StateText(t.State), t.Turn)
}

// mayAddEvents checks the reply or the output that an operation carries.
func (c *Change) mayAddEvents(o *Operation, has Role) error {
	switch {
	case len(o.Request.GetEvents()) == 0:
	case o.Request.GetOp() != aetherv1.TaskOperation_OP_TYPE_RESUME:
		return c.m.MayWrite(o.By, c.Before, o.Request.GetTurn())
	case has&(Creator|Subject) == 0:
		return wireerr.New(wireerr.PermissionDenied, "only the task's creator or subject may give it input")
	}
	return nil
}
