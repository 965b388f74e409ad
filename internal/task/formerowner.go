package task

import (
	"cmp"
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// continuing returns the caller as its [machine.Actor.FormerOwner] if that has an idempotency key or a
// conversation. Otherwise, and with an error, it returns the caller itself. key and contextID may be empty.
func (s *Service) continuing(ctx context.Context, c *Caller, workspace, key, contextID string) (*Caller, *wireerr.Error) {
	if !c.HTTPService {
		return c, nil
	}
	owner, found := s.actor(c).FormerOwner(), false
	var err error
	if owner != "" && key != "" {
		_, found, err = s.o.Store.ExistingTask(ctx, &store.Task{Owner: owner, Workspace: workspace, IdempotencyKey: key})
	}
	if owner != "" && contextID != "" && !found && err == nil {
		found, err = s.conversations.Exists(ctx, store.ConversationKey{Workspace: workspace, Owner: owner, ContextID: contextID})
	}
	if !found || err != nil {
		return c, s.rejection(err)
	}
	former := *c
	former.asFormer = true
	return &former, nil
}

// callsOfOwners returns the next limit calls of each owner, the most recently changed first, and the
// number of calls on all pages.
func (s *Service) callsOfOwners(ctx context.Context, owners []string, f store.TaskFilter, after store.TaskPage, limit int) (calls []store.Task, total int, err error) {
	for _, owner := range owners {
		f.Owner = owner
		found, err := s.o.Store.Tasks(ctx, f, after, limit)
		if err != nil {
			return nil, 0, err
		}
		count, err := s.o.Store.CountTasks(ctx, f, MaxTotal)
		if err != nil {
			return nil, 0, err
		}
		calls, total = append(calls, found...), min(total+count, MaxTotal)
	}
	slices.SortFunc(calls, func(a, b store.Task) int { return cmp.Or(b.ChangedAt.Compare(a.ChangedAt), cmp.Compare(b.ID, a.ID)) })
	return calls, total, nil
}
