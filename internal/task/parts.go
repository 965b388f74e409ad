package task

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/notify"
	"github.com/aether-gateway/gateway/internal/task/operator"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/task/turn"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// newParts builds the parts in their order. Each gets only parts that come before it.
func (s *Service) newParts() {
	o := s.o
	s.Notices = notify.New(notify.Options{
		Errors: s.errors,
		Events: s.events, Traces: s.traces,
		Store: o.Store, Presence: o.Presence, Now: o.Now, Notify: o.Router.Notify, MaxPayload: o.Router.MaxPayload, Emit: o.Emit,
		ErasedSince: o.ErasedSince,
	})
	s.Writer = writer.New(s.ctx, writer.Options{
		Notices: s.Notices,
		Machine: &s.machine, Dispatcher: s.dispatcher, Events: s.events, Controls: s.controls, Stats: &s.stats,
		Store: o.Store, Logger: o.Logger, Now: o.Now,
		Permit: s.permitChange, RunEffects: s.runEffects,
	})
	s.Access = access.New(access.Options{
		Errors: s.errors, Writer: s.Writer,
		Machine: &s.machine, Conversations: s.conversations, RoomWaits: s.RoomWaits,
		Store: o.Store, Presence: o.Presence, Files: o.Files, Exists: o.Exists,
	})
	s.Cascades = cascade.New(cascade.Options{
		Errors: s.errors, Writer: s.Writer,
		Machine: &s.machine, Controls: s.controls, Chores: s.chores, Stats: &s.stats,
		Store: o.Store, Audit: o.Audit, Logger: o.Logger, Now: o.Now, Removed: o.Removed,
	})
	s.Waits = wait.New(wait.Options{
		Errors: s.errors, Writer: s.Writer, Access: s.Access, Cascades: s.Cascades,
		Machine: &s.machine, Dispatcher: s.dispatcher, Events: s.events, Journals: s.journals, Inputs: s.inputs, Chores: s.chores,
		Stats: &s.stats,
		Store: o.Store, Files: o.Files, Audit: o.Audit, Now: o.Now, MaxPayload: o.Router.MaxPayload, Exists: o.Exists,
		CallbackBase: o.CallbackBase, Settings: o.Settings,
	})
	s.Creation = create.New(create.Options{
		Errors: s.errors, Notices: s.Notices, Writer: s.Writer, Access: s.Access, Cascades: s.Cascades, Waits: s.Waits,
		Machine: &s.machine, Dispatcher: s.dispatcher, Events: s.events, Conversations: s.conversations, Controls: s.controls, Index: s.index,
		Traces: s.traces, Stats: &s.stats,
		Store: o.Store, Files: o.Files, Grants: o.Grants, Rules: o.Rules, Shares: o.Shares, Audit: o.Audit, Logger: o.Logger,
		Now: o.Now, Decide: o.Router.Decide, MaxPayload: o.Router.MaxPayload, Emit: o.Emit, NewToken: o.NewToken,
		Settings: o.Settings, PendingTrace: o.PendingTrace,
	})
	s.Queries = query.New(query.Options{
		Errors: s.errors, Writer: s.Writer, Access: s.Access, Waits: s.Waits,
		Machine: &s.machine, Dispatcher: s.dispatcher, Events: s.events, Conversations: s.conversations, Controls: s.controls, Index: s.index,
		Traces: s.traces,
		Store:  o.Store, Peers: o.Peers, Presence: o.Presence, Now: o.Now, Grace: o.Grace, Settings: o.Settings,
	})
	s.Turns = turn.New(turn.Options{
		Errors: s.errors, Writer: s.Writer, Access: s.Access, Cascades: s.Cascades, Waits: s.Waits, Creation: s.Creation,
		Queries: s.Queries, Notices: s.Notices, RoomWaits: s.RoomWaits,
		Machine: &s.machine, Dispatcher: s.dispatcher, Events: s.events, Journals: s.journals, Conversations: s.conversations, Inputs: s.inputs,
		Traces: s.traces, Stats: &s.stats,
		CheckRetry: func(ctx context.Context, t *store.Task) error { return s.Operator.CheckClientsRetry(ctx, t) },
		Store:      o.Store, Now: o.Now, MaxPayload: o.Router.MaxPayload, MaxSteps: o.MaxSteps, OnServe: o.OnServe,
	})
	s.Operator = operator.New(operator.Options{
		Errors: s.errors, Writer: s.Writer, Access: s.Access, Cascades: s.Cascades, Waits: s.Waits, Queries: s.Queries, Turns: s.Turns,
		Dispatcher: s.dispatcher, Events: s.events, Journals: s.journals, Conversations: s.conversations, Controls: s.controls,
		Store: o.Store,
	})
}
