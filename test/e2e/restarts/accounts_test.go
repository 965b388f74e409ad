//go:build integration

package restarts

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"strings"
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
	Orders         map[string]order `json:",omitempty"`
}

// An order expires at its deadline unless it is paid.
type order struct {
	Payments int
	Expired  bool
}

// orderTerms is the payload that places or pays an order.
type orderTerms struct {
	ID  string
	Due time.Time
}

// payment is the reply to a payment.
type payment struct{ Accepted, HasReceipt bool }

// stored is the state of a release. The second release has added receipts.
type stored[A any] struct {
	account
	Archive A
}

type (
	firstArchive  struct{}
	secondArchive struct {
		Receipts map[string]bool `json:",omitempty"`
	}
)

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
func failOnce[T any](tx *agent.Tx[T]) error {
	if crc32.ChecksumIEEE([]byte(tx.Key()))%20 != 0 {
		return nil
	}
	if _, again := failedKeys.LoadOrStore(tx.Key(), true); again {
		return nil
	}
	return errors.New("a planned failure")
}

func newAccount[A any](agent.Address) *agent.Agent {
	a := agent.New()
	state := agent.NewState[stored[A]](a)
	handleOrders(state)
	onTransfer := func(subject string, apply func(*agent.Tx[stored[A]], transfer)) {
		agent.OnTx(state, subject, func(_ context.Context, tx *agent.Tx[stored[A]], t transfer) (struct{}, error) {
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
	onTransfer("pay", func(tx *agent.Tx[stored[A]], t transfer) {
		tx.State.Balance -= t.Amount
		tx.State.Sent[t.To]++
		tx.Send(t.To, "credit", transfer{Sequence: tx.State.Sent[t.To], Amount: t.Amount})
	})
	onTransfer("credit", func(tx *agent.Tx[stored[A]], t transfer) { tx.State.Balance += t.Amount })
	onTransfer("plan", func(tx *agent.Tx[stored[A]], t transfer) { tx.SetTimer("interest", t.Due) })
	state.OnTimer("interest", func(_ context.Context, tx *agent.Tx[stored[A]]) error {
		if input.Exists(crashFile) {
			_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
		}
		tx.State.Balance += interest
		tx.State.Firings++
		return failOnce(tx)
	})
	agent.OnTx(state, "read", func(_ context.Context, tx *agent.Tx[stored[A]], _ struct{}) (stored[A], error) {
		tx.ReadOnly()
		return tx.State, nil
	})
	return a
}

func handleOrders[A any](state *agent.State[stored[A]]) {
	change := func(tx *agent.Tx[stored[A]], id string, o order) {
		if tx.State.Orders == nil {
			tx.State.Orders = map[string]order{}
		}
		tx.State.Orders[id] = o
	}
	agent.OnTx(state, "order.place", func(_ context.Context, tx *agent.Tx[stored[A]], terms orderTerms) (struct{}, error) {
		if tx.State.Orders[terms.ID].Payments == 0 { // the payment has another sender, so it can come first
			tx.SetTimer("expire."+terms.ID, terms.Due)
		}
		return struct{}{}, failOnce(tx)
	})
	agent.OnTx(state, "order.pay", func(_ context.Context, tx *agent.Tx[stored[A]], terms orderTerms) (payment, error) {
		o := tx.State.Orders[terms.ID]
		if o.Expired {
			return payment{}, nil
		}
		o.Payments++
		change(tx, terms.ID, o)
		tx.StopTimer("expire." + terms.ID)
		archive, hasReceipts := any(&tx.State.Archive).(*secondArchive)
		if hasReceipts {
			if archive.Receipts == nil {
				archive.Receipts = map[string]bool{}
			}
			archive.Receipts[terms.ID] = true
		}
		return payment{Accepted: true, HasReceipt: hasReceipts}, failOnce(tx)
	})
	state.OnTimer("expire.*", func(_ context.Context, tx *agent.Tx[stored[A]]) error {
		id := strings.TrimPrefix(tx.Timer, "expire.")
		change(tx, id, order{Payments: tx.State.Orders[id].Payments, Expired: true})
		return failOnce(tx)
	})
}

func runAccounts() error {
	create := newAccount[firstArchive]
	if os.Getenv("RELEASE") == "2" {
		create = newAccount[secondArchive]
	}
	idle, err := time.ParseDuration(os.Getenv("IDLE"))
	if err != nil {
		return err
	}
	return agent.Host(context.Background(), accounts, agent.HostOptions{Idle: idle}, create)
}
