package query

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// SubscribeEvents streams the stored events of a task that the caller may see,
// until [Service.UnsubscribeEvents] or [Service.Forget].
func (s *Service) SubscribeEvents(ctx context.Context, c *access.Caller, r *aetherv1.SubscribeTaskEvents, sink taskevent.Sink) (*aetherv1.SubscribeTaskEventsResponse, *wireerr.Error) {
	if response := s.SubscribeNew(c, r, sink); response != nil {
		return response, nil
	}
	t, rejected := s.o.Access.Visible(ctx, c, r.GetTaskId())
	if rejected != nil {
		return nil, rejected
	}
	last, err := s.o.Events.Last(ctx, t.ID)
	if err != nil {
		return nil, s.o.Errors.Rejection(err)
	}
	if err := s.o.Events.Subscribe(c.Session, waitingParent(c, r, t), r, last, sink, s.o.Access.ReadableBy(c)); err != nil {
		return nil, err
	}
	if r.GetUntil() != aetherv1.SubscribeTaskEvents_UNTIL_STORED {
		s.o.Events.Join(t.ID, t.HolderGateway)
	}
	return s.subscribed(c, r, t, last.Seq), nil
}

// SubscribeNew streams the events of a call that the caller's session has just created, from memory. It does not
// block. If it returns nil, the subscription needs the store, and the caller uses [Service.SubscribeEvents].
func (s *Service) SubscribeNew(c *access.Caller, r *aetherv1.SubscribeTaskEvents, sink taskevent.Sink) *aetherv1.SubscribeTaskEventsResponse {
	if t, last := s.o.Events.SubscribeExpected(c.Session, r, sink, s.o.Access.ReadableBy(c)); t != nil {
		return s.subscribed(c, r, t, last)
	}
	return nil
}

// waitingParent returns the call whose handler waits while a subscription lasts, or "".
func waitingParent(c *access.Caller, r *aetherv1.SubscribeTaskEvents, t *store.Task) string {
	if c.Worker == nil || r.GetUntil() == aetherv1.SubscribeTaskEvents_UNTIL_STORED {
		return ""
	}
	return taskwire.LinkedParent(t)
}

func (s *Service) subscribed(c *access.Caller, r *aetherv1.SubscribeTaskEvents, t *store.Task, last int64) *aetherv1.SubscribeTaskEventsResponse {
	if waitingParent(c, r, t) != "" {
		s.o.Events.Await(c.Session, r.GetSubscriptionId(), t.ParentID)
		c.Worker.BeginWait(t)
	}
	response := &aetherv1.SubscribeTaskEventsResponse{RequestId: r.GetRequestId(), LastSeq: uint64(last)}
	if !r.GetOmitTask() {
		response.Task = s.Info(t)
	}
	return response
}

// UnsubscribeEvents ends a subscription of [Service.SubscribeEvents].
func (s *Service) UnsubscribeEvents(session, id string) { s.o.Events.Unsubscribe(session, id) }
