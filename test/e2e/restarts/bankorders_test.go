//go:build release

package restarts

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	"github.com/aether-gateway/gateway/internal/auth"
)

// This file has the customers' side of the orders in bank_test.go.

// paymentTime is the time from an order to its deadline. Each fault outlasts it.
const paymentTime = 3 * time.Second

// placedOrder is what a customer knows of her order.
type placedOrder struct {
	orderTerms
	account int
	pays    bool
	inTime  bool // the gateway confirmed her payment before the deadline
	reply   payment
}

// shop has the orders of each round, by account.
type shop struct{ rounds [][]*placedOrder }

// newCashier connects another process of the program that pays.
func (b *bank) newCashier() (c *client.Client) {
	b.persist(func(ctx context.Context) (err error) {
		c, err = client.Connect(ctx, client.Options{
			Addr: b.gateways[1].GRPC, Others: []string{b.gateways[0].GRPC}, Identity: client.Task(workspace, "cashier"), WaitForLog: true,
			Token:    b.Token(b.t, auth.Claims{Kind: auth.KindTask, Workspaces: []string{workspace}, Impl: "cashier"}),
			OnNotice: func(client.Notice) {}, // it ignores late replies
		})
		return err
	})
	if b.t.Failed() {
		b.t.FailNow()
	}
	b.t.Cleanup(func() { _ = c.Close(b.t.Context()) })
	return c
}

// placeOrders gives each account an order at a random moment of the period. Three in four are paid, by a process that
// does not wait for the reply, and that sends again after each error.
func (b *bank) placeOrders(period time.Duration) (orders []*placedOrder) {
	cashier := b.newCashier()
	for i := range b.want {
		o := &placedOrder{orderTerms: orderTerms{ID: fmt.Sprint(len(b.shop.rounds))}, account: i, pays: b.random.IntN(4) > 0}
		orders = append(orders, o)
		wait := time.Duration(b.random.Int64N(int64(period)))
		b.sending.Go(func() {
			time.Sleep(wait)
			o.Due = time.Now().Add(paymentTime)
			b.persist(func(ctx context.Context) error {
				_, err := agent.Send(ctx, b.teller, accountAddress(i), "order.place", o.orderTerms, client.WithMessageID("order "+o.ID))
				return err
			})
			if !o.pays {
				return
			}
			b.persist(func(ctx context.Context) error {
				_, err := agent.Send(ctx, cashier, accountAddress(i), "order.pay", o.orderTerms, client.WithRequestKey(o.ID))
				return err
			})
			o.inTime = time.Now().Before(o.Due)
		})
	}
	b.shop.rounds = append(b.shop.rounds, orders)
	return orders
}

// repeatPayments learns the outcome of each payment, from a new process.
func (b *bank) repeatPayments(orders []*placedOrder) {
	cashier := b.newCashier()
	for _, o := range orders {
		if !o.pays {
			continue
		}
		b.sending.Go(func() {
			b.persist(func(ctx context.Context) (err error) {
				o.reply, err = agent.Request[payment](ctx, cashier, accountAddress(o.account), "order.pay", o.orderTerms, client.WithRequestKey(o.ID))
				return err
			})
		})
	}
	b.sending.Wait()
}

// check compares an account with what its customer knows. settled is false while an unpaid order has not expired.
// Only the second release shows the receipts.
func (s *shop) check(account int, got *stored[secondArchive], showsReceipts bool) (settled bool, _ error) {
	settled = true
	for _, round := range s.rounds {
		placed := round[account]
		switch o := got.Orders[placed.ID]; {
		case placed.inTime && o.Expired:
			return false, fmt.Errorf("order %s was paid in time, and has expired", placed.ID)
		case placed.reply.Accepted && o != order{Payments: 1}, !placed.reply.Accepted && o.Payments > 0:
			return false, fmt.Errorf("order %s is %+v, and the reply to its payment %+v", placed.ID, o, placed.reply)
		case showsReceipts && got.Archive.Receipts[placed.ID] != placed.reply.HasReceipt:
			return false, fmt.Errorf("the receipts are %v, and the reply to payment %s was %+v", got.Archive.Receipts, placed.ID, placed.reply)
		case !placed.reply.Accepted && !o.Expired:
			settled = false
		}
	}
	return settled, nil
}

// summarise fails a run in which a check had nothing to find.
func (s *shop) summarise(t *testing.T) {
	var orders, inTime, receipts int
	for _, round := range s.rounds {
		for _, o := range round {
			orders++
			if o.inTime {
				inTime++
			}
			if o.reply.HasReceipt {
				receipts++
			}
		}
	}
	t.Logf("%d orders, %d paid in time, %d with a receipt of the second release", orders, inTime, receipts)
	if inTime == 0 || receipts == 0 {
		t.Error("the run has no payment in time, or no receipt")
	}
}
