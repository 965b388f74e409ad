package admin

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/kv/agentstate"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// An erasure deletes the states that agents keep in the person's scope. A notice about one of her tasks, or a message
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

// retireStates removes the tasks that would launch some agents for their timers. It also supersedes the records that
// they have stored before their program had agent.ForUser, which would otherwise take the place of the erased ones.
func (s *Service) retireStates(ctx context.Context, agents []address.Address) error {
	for _, a := range agents {
		if err := agentstate.Supersede(ctx, s.o.Store, a); err != nil {
			return err
		}
		if _, err := s.o.Tasks.Operator.Erase(ctx, store.TaskFilter{Creator: a.String(), Type: store.TimerTaskType}); err != nil {
			return err
		}
	}
	return nil
}
