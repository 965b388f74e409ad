package deploys

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"sync"
	"syscall"
	"time"

	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/base/input"
)

// This file is the program of the hosts in bank_test.go.

const (
	accounts = "account"
	// While crashFile exists, a host kills itself in its first timer's handler.
	crashFile = "crash"
	interest  = 7
)

type account struct {
	Balance int
	// Sent and Received have the last sequence number for each address.
	Sent, Received map[string]int `json:",omitempty"`
	Disorders      []string       `json:",omitempty"`
	Firings        int
}

// transfer is the payload of every message that changes an account.
type transfer struct {
	Sequence, Amount int
	To               string    // of an order to pay
	Due              time.Time // of the timer
}

func accountAddress(i int) string { return fmt.Sprint("ag::", workspace, "::", accounts, "::", i) }

// failedKeys has the messages and timers that have failed in this process.
var failedKeys sync.Map

// failOnce fails one handler in twenty, after it has made its changes.
func failOnce(tx *agent.Tx[account]) error {
	if crc32.ChecksumIEEE([]byte(tx.Key()))%20 != 0 {
		return nil
	}
	if _, again := failedKeys.LoadOrStore(tx.Key(), true); again {
		return nil
	}
	return errors.New("a planned failure")
}

func newAccount(agent.Address) *agent.Agent {
	a := agent.New()
	state := agent.NewState[account](a)
	onTransfer := func(subject string, apply func(*agent.Tx[account], transfer)) {
		agent.OnTx(state, subject, func(_ context.Context, tx *agent.Tx[account], t transfer) (struct{}, error) {
			s, sender := &tx.State, tx.Message.Source
			if s.Received == nil {
				s.Received = map[string]int{}
			}
			if s.Sent == nil {
				s.Sent = map[string]int{}
			}
			if t.Sequence != s.Received[sender]+1 {
				s.Disorders = append(s.Disorders, fmt.Sprintf("%d after %d from %s", t.Sequence, s.Received[sender], sender))
			}
			s.Received[sender] = t.Sequence
			apply(tx, t)
			return struct{}{}, failOnce(tx)
		})
	}
	onTransfer("pay", func(tx *agent.Tx[account], t transfer) {
		tx.State.Balance -= t.Amount
		tx.State.Sent[t.To]++
		tx.Send(t.To, "credit", transfer{Sequence: tx.State.Sent[t.To], Amount: t.Amount})
	})
	onTransfer("credit", func(tx *agent.Tx[account], t transfer) { tx.State.Balance += t.Amount })
	onTransfer("plan", func(tx *agent.Tx[account], t transfer) { tx.SetTimer("interest", t.Due) })
	state.OnTimer("interest", func(_ context.Context, tx *agent.Tx[account]) error {
		if input.Exists(crashFile) {
			_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
		}
		tx.State.Balance += interest
		tx.State.Firings++
		return failOnce(tx)
	})
	agent.OnTx(state, "read", func(_ context.Context, tx *agent.Tx[account], _ struct{}) (account, error) {
		tx.ReadOnly()
		return tx.State, nil
	})
	return a
}

func runAccounts() error {
	return agent.Host(context.Background(), accounts, agent.HostOptions{}, newAccount)
}
