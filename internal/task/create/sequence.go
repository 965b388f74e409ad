package create

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// A session's creations can overlap, so that they share a commit; see [writer.Place]. Such a task is stored as
// queued, because it must not take a slot while an earlier one commits.

// enterSequence returns the context for the remaining stages. It has no place if the task must be created alone, which
// is so if it may start at once and its response must say that.
func (s *Service) enterSequence(ctx context.Context, n *creation) context.Context {
	place, t := writer.PlaceOf(ctx), n.task
	if place == nil {
		return ctx
	}
	waits := t.Mode == store.TaskPool || t.Delayed() || t.Mode == store.TaskTargeted && s.o.Dispatcher.MustQueue(t.Target)
	if waits && !s.mayReachLimit(n) {
		return ctx
	}
	place.AwaitEarlier(ctx)
	return writer.WithPlace(ctx, nil)
}

// mayReachLimit reports whether a limit could reject a task if it counted the creations in flight.
func (s *Service) mayReachLimit(n *creation) bool {
	workspace := n.task.Workspace
	if n.task.Delayed() && (n.caller.Principal.Kind == acl.User || s.delayed.get(workspace).n+writer.MaxSequence > s.maxDelayed()) {
		return true
	}
	return s.open.get(workspace).n+writer.MaxSequence > s.o.MaxOpen
}
