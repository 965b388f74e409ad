//go:build integration

package state

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const senderAddress = "ag::" + world.Workspace + "::sender::1"

type account struct {
	Balance int      `json:"balance"`
	Fired   []string `json:"fired,omitempty"`
}

type accountTx = agent.Tx[account]

type alarm struct {
	Name  string
	After time.Duration
}

// bank is the agent of an account. A test can add handlers to it.
type bank struct {
	*agent.Agent
	state *agent.State[account]
	// returning runs at the end of each handler that changes the account.
	returning func(*accountTx)
}

func newBank(opts ...agent.StateOption) *bank {
	b := &bank{Agent: agent.New(), returning: func(*accountTx) {}}
	b.state = agent.NewState[account](b.Agent, opts...)
	agent.OnTx(b.state, "deposit", func(_ context.Context, tx *accountTx, amount int) (int, error) {
		defer b.returning(tx)
		tx.State.Balance += amount
		return tx.State.Balance, nil
	})
	agent.OnTx(b.state, "withdraw", func(_ context.Context, tx *accountTx, amount int) (int, error) {
		defer b.returning(tx)
		tx.State.Balance -= amount
		tx.Send(senderAddress, "paid", amount)
		tx.Send(senderAddress, "left", tx.State.Balance)
		if tx.State.Balance < 0 {
			return 0, client.Drop(errors.New("the balance is too low"))
		}
		return tx.State.Balance, nil
	})
	agent.OnTx(b.state, "alarm", func(_ context.Context, tx *accountTx, a alarm) (none, error) {
		defer b.returning(tx)
		if a.After == 0 {
			tx.StopTimer(a.Name)
		} else {
			tx.SetTimer(a.Name, time.Now().Add(a.After))
		}
		return none{}, nil
	})
	agent.OnTx(b.state, "read", func(_ context.Context, tx *accountTx, _ none) (account, error) {
		tx.ReadOnly()
		return tx.State, nil
	})
	b.state.OnTimer("ring.*", func(_ context.Context, tx *accountTx) error {
		defer b.returning(tx)
		tx.State.Fired = append(tx.State.Fired, tx.Timer)
		tx.Send(senderAddress, tx.Timer, tx.State.Balance)
		return nil
	})
	return b
}

// on adds a handler without a payload or a result.
func (b *bank) on(subject string, handler func(*accountTx) error) {
	agent.OnTx(b.state, subject, func(_ context.Context, tx *accountTx, _ none) (none, error) { return none{}, handler(tx) })
}

func (s *scene) wantAccount(want string) {
	s.t.Helper()
	s.want("the account", s.request("read", none{}), want)
}
