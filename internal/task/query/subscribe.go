package query

import (
	"context"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// kindFollow is the RPC that asks for all transitions. A gateway that misses followTimeout gets the
	// request again at the next poll.
	kindFollow    = "task.follow"
	followTimeout = 250 * time.Millisecond
)

func (s *Service) handleFollow(_ context.Context, gateway []byte) []byte {
	s.o.Events.AddFollowing(string(gateway))
	return nil
}

// Subscribe starts or ends a subscription to a task's status. If the task last changed after
// the requested start time, the subscriber gets that change at once; earlier changes are not
// replayed. send must not block.
func (s *Service) Subscribe(ctx context.Context, c *access.Caller, op *aetherv1.TaskSubscriptionOperation, send func(*aetherv1.TaskEvent)) *aetherv1.TaskSubscriptionOperationResponse {
	response := &aetherv1.TaskSubscriptionOperationResponse{
		ClientRequestId: op.GetClientRequestId(), TaskId: op.GetTaskId(), SubscriptionId: op.GetSubscriptionId(),
	}
	var err *wireerr.Error
	switch op.GetOp() {
	case aetherv1.TaskSubscriptionOperation_OP_TYPE_SUBSCRIBE:
		response.SubscriptionId, err = s.subscribe(ctx, c, op, send)
	case aetherv1.TaskSubscriptionOperation_OP_TYPE_UNSUBSCRIBE:
		err = s.o.Events.Unfollow(c.Session, op)
	default:
		err = wireerr.New(wireerr.InvalidArgument, "op %d of a subscription is unknown", op.GetOp())
	}
	response.Success = err == nil
	if err != nil {
		response.Error = err.Error()
	}
	return response
}

func (s *Service) subscribe(ctx context.Context, c *access.Caller, op *aetherv1.TaskSubscriptionOperation, send func(*aetherv1.TaskEvent)) (string, *wireerr.Error) {
	if op.GetStartTimestampUnixMs() < 0 {
		return "", wireerr.New(wireerr.InvalidArgument, "start_timestamp_unix_ms is negative")
	}
	s.o.Events.PrepareFollow(func() {
		ctx, cancel := context.WithTimeout(ctx, followTimeout)
		defer cancel()
		s.o.Peers.CallAll(ctx, kindFollow, []byte(s.o.Presence.Self().ID))
	})
	t, err := s.o.Access.Followable(ctx, c, op.GetTaskId())
	if err != nil {
		return "", err
	}
	if id := op.GetSubscriptionId(); len(id) > taskwire.MaxID {
		return "", wireerr.New(wireerr.InvalidArgument, "subscription_id has %d bytes; the limit is %d", len(id), taskwire.MaxID)
	}
	tasks := []store.Task{*t}
	failed := s.revealTo(ctx, c, tasks)
	if failed != nil {
		return "", s.o.Errors.StoreError(failed)
	}
	sight := taskevent.Sight{Allowed: func(t *store.Task) bool { return s.o.Access.Follows(c, t) }, OnlyGuarded: s.o.Access.OnlyViews(c, t)}
	if sight.OnlyGuarded && s.o.Access.Actor(c).ViewingRole(t) == machine.Watcher {
		sight.Watched = t
	}
	if op.GetRecursive() {
		below, err := s.o.Store.Tasks(ctx, store.TaskFilter{ParentID: t.ID, Descendants: true}, store.TaskPage{}, taskevent.MaxFollowed)
		if err != nil {
			return "", s.o.Errors.StoreError(err)
		}
		tasks = append(tasks, withoutHidden(sight, below)...)
	}
	return s.o.Events.Follow(c.Session, op, tasks, sight, send)
}

// withoutHidden removes the tasks that a follower may not see, and their descendants.
func withoutHidden(sight taskevent.Sight, tasks []store.Task) []store.Task {
	parents, hidden := make(map[string]string, len(tasks)), map[string]bool{}
	for i := range tasks {
		t := &tasks[i]
		parents[t.ID], hidden[t.ID] = t.ParentID, !sight.Shows(t)
	}
	return slices.DeleteFunc(tasks, func(t store.Task) bool {
		id := t.ID
		for id != "" && !hidden[id] {
			id = parents[id]
		}
		return id != ""
	})
}

// RecheckWatcher ends the subscriptions for which a user has needed a role that her renewed credential lacks.
func (s *Service) RecheckWatcher(c *access.Caller) {
	s.o.Events.Unwatch(c.Session, func(t *store.Task) bool { return s.o.Access.Actor(c).ViewingRole(t) == 0 })
}

// Forget ends the subscriptions of a session.
func (s *Service) Forget(session string) { s.o.Events.Forget(session) }
