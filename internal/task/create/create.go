package create

import (
	"cmp"
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// TypeStart is the type of the tasks that only launch an identity. Clients cannot create them.
const TypeStart = "start"

// The values of CreateTaskResponse.status, in addition to the task states.
const (
	statusAssigned  = "assigned"
	statusTriggered = "orchestration_triggered"
	statusPool      = "pending_pool"
)

// CreateFor creates a task for a caller.
func (s *Service) CreateFor(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest) (*aetherv1.CreateTaskResponse, *wireerr.Error) {
	return s.CreateWithHistory(ctx, c, r, nil)
}

// CreateWithHistory creates a call whose caller supplies the earlier chat messages, oldest first. A call with a
// context id disregards them.
func (s *Service) CreateWithHistory(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest, history []conversation.Exchange) (*aetherv1.CreateTaskResponse, *wireerr.Error) {
	response := &aetherv1.CreateTaskResponse{RequestId: r.GetRequestId()}
	if err := s.createFor(ctx, c, r, history, response); err != nil {
		if parent := r.GetCall().GetParent(); links[parent.GetLink()] != store.LinkPlain {
			err = s.o.Access.WaitIfFull(ctx, c, parent, err)
		}
		s.o.Errors.RecordToolRejection(c.Identity, "create task", cmp.Or(r.GetTargetAgentId(), r.GetTargetImplementation()), s.rejectedTool(ctx, c, r), err)
		return &aetherv1.CreateTaskResponse{RequestId: r.GetRequestId(), ErrorCode: string(err.Code), ErrorMessage: err.Message}, err
	}
	response.Success = true
	return response, nil
}

func (s *Service) createFor(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest, history []conversation.Exchange, response *aetherv1.CreateTaskResponse) *wireerr.Error {
	n, err := s.prepare(ctx, c, r, history)
	if err != nil {
		return err
	}
	if n.task.IsChild() {
		earlier, err := s.earlierChild(ctx, r, n.parent, n.task)
		if err != nil {
			return err
		}
		if earlier != nil {
			s.o.Writer.NoteChild(n.parent, earlier)
			describe(earlier, response)
			return nil
		}
	}
	ctx = s.enterSequence(ctx, n)
	defer n.release()
	if err := s.checkLimits(ctx, n); err != nil {
		return err
	}
	if err := s.attachGrant(ctx, n); err != nil {
		return err
	}
	if err := s.persist(ctx, n); err != nil {
		return err
	}
	if !n.created {
		if err := s.checkRetry(ctx, n); err != nil {
			return err
		}
	}
	s.announce(ctx, n, response)
	describe(&n.stored, response)
	response.NoticeFollows = n.noticeFollows
	if t := &n.stored; t.Mode == store.TaskPool && !t.IsCall() && (n.created || t.ID == n.firstID) {
		response.Status, response.AssignedTo = statusPool, "" // clients expect this even if a worker was idle
	}
	return nil
}

// startOrQueue stores a client's task. If a worker has room, the task is stored as assigned to it. Otherwise the
// caller must dispatch it.
func (s *Service) startOrQueue(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) (stored store.Task, created, assigned bool, err error) {
	var started *dispatch.Started
	if r.GetTargetIdentity() == "" && !machine.IsCleanup(t) && !t.Delayed() && writer.PlaceOf(ctx) == nil { // with an identity, the creator starts the worker itself
		started, err = s.o.Dispatcher.Start(ctx, c.Session, t)
		if err != nil {
			return store.Task{}, false, false, err
		}
	}
	if started == nil {
		stored, created, err = s.Create(ctx, *t)
		return stored, created, false, err
	}
	if started.Elsewhere {
		s.open.add(t.Workspace)
		s.o.Events.Created(&started.Task)
	}
	return started.Task, started.Created, true, nil
}

// describe puts a stored task into the response to its creation.
func describe(t *store.Task, response *aetherv1.CreateTaskResponse) {
	response.TaskId, response.AssignedTo, response.AuthorityGrantId, response.Status = t.ID, t.AssignedTo, t.Grant.GrantID, statusOf(t)
}

// recordStart records a new task in the audit. Calls are as frequent as messages, and a record for
// each would use up the audit's rate for tasks. A caller's calls to an address thus share one a second, and so do
// its tasks if the audit omits the completed ones.
func (s *Service) recordStart(ctx context.Context, c *access.Caller, t *store.Task, to address.Address, payload []byte) {
	e := audit.Event{Kind: audit.Task, Actor: c.Identity, Outcome: audit.OK}
	switch {
	case t.IsCall():
		e.Action, e.Target, e.Detail = "call", to.String(), t.ID
		e.Tool = audit.ToolFor(card.RequestedTool(ctx, s.o.Store, t.Queue(), payload), machine.RootCallerOf(t))
	case s.o.AuditOmitsCompleted:
		e.Action, e.Target, e.Detail = "create task", cmp.Or(machine.QueueAddress(t), c.Identity), t.ID
	default:
		e.Action, e.Target, e.Detail = "create task", t.ID, string(t.Mode)+" "+cmp.Or(t.Target, t.Implementation)
	}
	s.o.Audit.Record(e)
}

// rejectedTool returns the [audit.Event.Tool] of a request that has not become a call.
func (s *Service) rejectedTool(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest) string {
	pool := store.Pool{Workspace: cmp.Or(r.GetWorkspace(), c.Principal.Workspace), Implementation: r.GetTargetImplementation()}
	tool := card.RequestedTool(ctx, s.o.Store, store.CallQueue{Target: r.GetTargetAgentId(), Pool: pool}, r.GetPayload())
	if id := r.GetCall().GetParent().GetTaskId(); tool != "" && id != "" {
		if parent, err := s.o.Access.Visible(ctx, c, id); err == nil {
			return audit.ToolFor(tool, machine.RootCallerOf(parent))
		}
	}
	return audit.ToolFor(tool, cmp.Or(s.o.Access.Person(c), c.Identity))
}

// sameRequest reports whether two tasks have the same idempotency key.
func sameRequest(a, b *store.Task) bool {
	sameOwner := cmp.Or(a.Owner, a.Creator) == cmp.Or(b.Owner, b.Creator)
	return a.IdempotencyKey != "" && a.IdempotencyKey == b.IdempotencyKey && sameOwner || a.SharedKey != "" && a.SharedKey == b.SharedKey
}

// statusOf returns CreateTaskResponse.status for a new task.
func statusOf(t *store.Task) string {
	switch {
	case t.State == store.TaskQueued && t.Mode == store.TaskPool:
		return statusPool
	case t.State == store.TaskQueued && t.Launch != "", t.State == store.TaskStarting,
		t.State == store.TaskAssigned && t.Launch != "" && t.AssignedTo != t.Launch:
		return statusTriggered
	case t.State == store.TaskAssigned:
		return statusAssigned
	}
	return string(t.State)
}

// setFirstState sets the initial state of a new task. A creator's own task is assigned at once. A task
// for an offline, launchable identity becomes its launch.
func (s *Service) setFirstState(c *access.Caller, t *store.Task) error {
	switch err := s.initialise(t); {
	case err != nil:
		return err
	case machine.IsCleanup(t):
		return s.o.Writer.ChangeUnstored(t, machine.AwaitParent{})
	case t.Mode == store.TaskSelf:
		return s.o.Writer.ChangeUnstored(t, machine.AssignWorker{To: s.o.Access.Actor(c).Holder})
	case s.o.Dispatcher.BeginsAsLaunch(t):
		return s.o.Writer.ChangeUnstored(t, machine.BecomeLaunch{})
	}
	return nil
}

// issueToken issues the token for a task whose creator starts the worker itself. The creator
// is assigned the task, as an orchestrator would be.
func (s *Service) issueToken(ctx context.Context, c *access.Caller, t *store.Task, response *aetherv1.CreateTaskResponse) {
	token, hash := s.o.NewToken()
	stored, err := s.o.Writer.Change(ctx, t.ID, machine.IssueToken{Creator: s.o.Access.Actor(c).Holder, TokenHash: hash})
	if err != nil {
		s.o.Errors.LogFailure("storing a task's token failed", err)
		return // the task stays queued, and the response has no token
	}
	*t, response.TaskToken = stored, token
}
