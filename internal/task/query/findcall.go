package query

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// CallQuery selects among a caller's own calls. The zero value selects all.
type CallQuery struct {
	// Key is an idempotency key. If it is set, the other fields have no effect.
	Key string
	// ContextID selects the calls of a conversation, and Label those with this correlation id.
	ContextID, Label string
	// CreatedAfter bounds the search for a label, which has no index.
	CreatedAfter time.Time
}

// FindCall returns the outline of the caller's newest call that matches, or nil.
func (s *Service) FindCall(ctx context.Context, c *access.Caller, workspace string, q CallQuery) (*Snapshot, *wireerr.Error) {
	c, rejected := s.o.Access.Continuing(ctx, c, workspace, q.Key, q.ContextID)
	if rejected != nil {
		return nil, rejected
	}
	t, found, err := s.newestCall(ctx, s.o.Access.Actor(c), workspace, q)
	if err != nil || !found || !t.IsCall() || s.o.Access.Roles(c, &t) == 0 {
		return nil, s.o.Errors.Rejection(err)
	}
	return s.outline(&t), nil
}

func (s *Service) newestCall(ctx context.Context, a machine.Actor, workspace string, q CallQuery) (t store.Task, found bool, err error) {
	if q.Key != "" {
		return s.o.Store.ExistingTask(ctx, &store.Task{Owner: a.Owner(), Workspace: workspace, IdempotencyKey: q.Key})
	}
	f := store.TaskFilter{Workspaces: []string{workspace}, RootCaller: a.Owner(), Roots: true, Calls: true}
	if q.ContextID != "" {
		f = conversation.CallsOf(store.ConversationKey{Workspace: workspace, Owner: a.ConversationOwner(), ContextID: q.ContextID})
	}
	f.CorrelationID, f.CreatedAfter = q.Label, q.CreatedAfter
	calls, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, 1)
	if len(calls) == 0 {
		return store.Task{}, false, err
	}
	return calls[0], true, nil
}

// UnknownTarget reports whether an agent or a pool is not registered and has never connected. It reports
// false if the gateway cannot tell.
func (s *Service) UnknownTarget(ctx context.Context, c *access.Caller, to address.Address) bool {
	t := &store.Task{Owner: s.o.Access.Actor(c).Owner(), Workspace: to.Workspace(), Implementation: to.Implementation(), Mode: store.TaskPool, State: store.TaskQueued}
	if to.Prefix() != address.PrefixTaskBroadcast {
		t.Mode, t.Target = store.TaskTargeted, to.String()
	}
	return dispatch.TargetUnknown(t, s.o.Dispatcher.Explainer(false).Reason(ctx, t))
}
