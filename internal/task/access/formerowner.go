package access

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Continuing finds the owner under which a service over HTTP goes on with earlier work. Older releases stored its
// calls under another owner, the [machine.Actor.FormerOwner]. If that has the idempotency key or the conversation,
// the result acts as that owner. Otherwise, and with an error, it is the caller itself. key and contextID may be
// empty.
func (s *Service) Continuing(ctx context.Context, c *Caller, workspace, key, contextID string) (*Caller, *wireerr.Error) {
	if !c.HTTPService {
		return c, nil
	}
	owner, found := s.Actor(c).FormerOwner(), false
	var err error
	if owner != "" && key != "" {
		_, found, err = s.o.Store.ExistingTask(ctx, &store.Task{Owner: owner, Workspace: workspace, IdempotencyKey: key})
	}
	if owner != "" && contextID != "" && !found && err == nil {
		found, err = s.o.Conversations.Exists(ctx, store.ConversationKey{Workspace: workspace, Owner: owner, ContextID: contextID})
	}
	if !found || err != nil {
		return c, s.o.Errors.Rejection(err)
	}
	former := *c
	former.asFormer = true
	return &former, nil
}
