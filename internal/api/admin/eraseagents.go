package admin

import (
	"context"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/kv/agentstate"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// An erasure deletes the states of the person's [ownAgents]. A notice about one of her tasks, or a message
// that such an agent has sent to itself, would begin a new state. So the agent's address is revoked as an erased user's id
// is, which withdraws only its own earlier messages to itself. Those of other senders stay, because they may carry money.

// erasedMessagesMargin covers the time in which the broker closes and removes a segment.
const erasedMessagesMargin = 2 * time.Hour

// withdrawOwnMessages withdraws the messages that some agents have got from their own addresses so far.
func (s *Service) withdrawOwnMessages(ctx context.Context, agents []address.Address) error {
	r := store.Revocation{What: store.RevokedErased, Reason: erasedReason, By: operatorOf(ctx).Name}
	if s.o.LogRetention > 0 { // the log removes a message within twice that time
		r.Until = s.o.Now().Add(2*s.o.LogRetention + erasedMessagesMargin)
	}
	for _, a := range agents {
		r.ID = a.String()
		if err := s.o.Credentials.Revoke(ctx, r); err != nil {
			return err
		}
	}
	return nil
}

// retireStates removes the tasks of some agents' timers and groups. It also supersedes the records that
// they have stored before their program had agent.ForUser, which would otherwise take the place of the erased ones.
func (s *Service) retireStates(ctx context.Context, agents []address.Address) error {
	for _, a := range agents {
		if err := agentstate.Supersede(ctx, s.o.Store, a); err != nil {
			return err
		}
		for _, f := range []store.TaskFilter{
			{Creator: a.String(), Type: store.TimerTaskType},
			{Keyed: store.KeyedTasks{Creator: a.String(), Workspace: a.Workspace(), Prefix: store.GroupKeyPrefix}},
		} {
			_, err := s.o.Tasks.Operator.Erase(ctx, f)
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// purgeAgents deletes all stored keys of some agents, and counts them. An agent reads its own state once in a session,
// so it must reconnect. purgeAgents reports each one that may have missed that, because a repetition would not find it.
func (s *Service) purgeAgents(ctx context.Context, agents []address.Address, x *erasure) error {
	for _, a := range agents {
		n, err := s.o.Store.PurgeKV(ctx, a.String())
		if x.erased.Keys += n; err != nil {
			return err
		}
		_, err = s.kick(ctx, &adminv1.KickSessionRequest{Target: a.String(), Reason: "its state was erased", Reconnect: true})
		if err != nil && status.Code(err) != codes.NotFound {
			x.ofAgents = append(x.ofAgents, &adminv1.RemainingData{What: "the state of " + a.String() + " in its memory, if it runs", Until: "it reconnects"})
		}
	}
	return nil
}
