package access

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Continuing returns the caller as which a service over HTTP continues earlier work. Its stored calls may
// have another owner, the [machine.Actor.FormerOwner]. If that owner has the idempotency key or the conversation, the
// result is a copy of c that acts as that owner. Otherwise, and with an error, it is c. key and contextID may be empty.
func (s *Service) Continuing(ctx context.Context, c *Caller, workspace, key, contextID string) (*Caller, *wireerr.Error) {
	owner := s.Actor(c).FormerOwner()
	if owner == "" {
		return c, nil
	}
	var found bool
	var err error
	if key != "" {
		_, found, err = s.o.Store.ExistingTask(ctx, &store.Task{Owner: owner, Workspace: workspace, IdempotencyKey: key})
	}
	if contextID != "" && !found && err == nil {
		found, err = s.o.Conversations.Exists(ctx, store.ConversationKey{Workspace: workspace, Owner: owner, ContextID: contextID})
	}
	if !found || err != nil {
		return c, s.o.Errors.Rejection(err)
	}
	former := *c
	former.asFormer = true
	return &former, nil
}
