package gateway

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/grants"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func (g *Gateway) startTasks(o Options) {
	g.Tasks = task.New(task.Options{
		Store: o.Store, Router: g.Router, Rules: g.Router.Rules(), Peers: g.Peers, Presence: o.Presence, Audit: g.Audit, Logger: o.Logger, Now: o.Now,
		Exists: g.Router.Workspaces().Exists, Creator: g.creator, WorkspacesOf: g.Router.Members().WorkspacesOf, Removed: g.Router.Members().Removals, Grants: taskGrants{g.Grants}, Maintenance: g.Maintenance,
		Accepting: g.accepting, Reserve: g.Quota.ReserveEvents, HasRoom: g.Quota.HasRoom, Emit: g.Router.Emit, ErasedSince: g.Router.Workspaces().ErasedSince,
		NewToken: auth.NewTaskToken, Grace: o.TaskGrace, StartDeadline: o.StartDeadline, Retention: o.TaskRetention, Keep: retentionSource(o),
		Settings: o.Settings, Files: g.Files, ClaimWait: o.ClaimWait, Shares: o.Store.Shares(),
		Feed: o.Store, Tracer: o.Tracer, PendingTrace: g.Router.Inspector().FirstTraceparent, CallbackBase: o.Frontend.CallbackBase(),
		Search: o.Search, OnServe: whenBusyWarning(o),
	})
}

// creator implements [task.Options.Creator].
func (g *Gateway) creator(identity, workspace string) (*acl.Principal, *wireerr.Error) {
	p, err := policy.PrincipalOf(identity, workspace)
	switch {
	case err != nil:
		return nil, wireerr.New(wireerr.InvalidPrincipal, "the task's creator: %v", err)
	case p.Kind == acl.User && g.Router.Members().Barred(p.Address.UserID(), workspace):
		return nil, wireerr.New(wireerr.PermissionDenied, "the task's creator %s is no longer a member of workspace %q", identity, workspace)
	}
	return p, nil
}

// accepting reports whether a new session could begin now. An outage of the log does not prevent
// that, so the timers of tasks go on.
func (g *Gateway) accepting() bool {
	for _, loaded := range [...]<-chan struct{}{g.Router.Serving(), g.Trust.Known()} {
		select {
		case <-loaded:
		default:
			return false
		}
	}
	return g.Presence.Status() == nil && g.Router.CanSubscribe()
}

// taskGrants adapts the grants to [task.Grants].
type taskGrants struct{ *grants.Service }

// ForTask implements [task.Grants].
func (g taskGrants) ForTask(ctx context.Context, c *access.Caller, a *aetherv1.AuthorizationContext, t *store.Task, to address.Address) (store.TaskGrant, *wireerr.Error) {
	delegate := t.Target
	if t.Mode == store.TaskSelf {
		delegate = c.Identity
	}
	return g.Service.ForTask(ctx, &grants.Caller{Principal: &c.Principal, Session: c.Session}, a, grants.Task{
		ID: t.ID, Workspace: t.Workspace, To: to, Delegate: delegate, StartAt: t.DelayedUntil,
	})
}
