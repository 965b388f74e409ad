//go:build integration

package sim

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

const (
	shopName = "shop"
	shopPool = "tb::w::" + shopName
	// shopSlots lets one replica run all orders at once.
	shopSlots = 64
	buyer     = "fred"
	// ponderLimit bounds the time that the buyer takes for a reply. It lets a restarted gateway ask again first.
	ponderLimit = 40 * time.Second
	// invoiceBytes exceeds max_payload, so an invoice is stored as a file.
	invoiceBytes = 1_000_001
	// childSuffix follows the key of an order in the request of its child.
	childSuffix = " child"
)

// order is the plan of one purchase. It does not change.
type order struct {
	key     string
	created time.Time
	// delay is the handler's sleep. stopAfter is the time from the buyer's reply to a cancellation; 0 is never.
	delay, stopAfter time.Duration
	// delegated orders are performed by a child. invoiced ones store a file.
	delegated, invoiced bool
}

// orders is the workload of payments. A handler quotes a price, asks the buyer, and charges. No two
// quotes are equal, so a call that loses its quote asks another question. One replica has no faults
// and enough slots, so no call has a reason to wait.
type orders struct {
	*run
	lastPrice atomic.Int64
	// byKey has each *order, and ids the id of its call. stepsBegun has the names of the steps that have run.
	byKey, ids, stepsBegun sync.Map
	// reading counts the orders that the buyer has not read to their end.
	reading atomic.Int64
}

func newOrders(r *run) workload { return &orders{run: r} }

func (l *orders) start() {
	for i := range 3 {
		l.supervise(program{
			name: fmt.Sprint(shopName, i), scope: shopPool, recovery: graceRecovery, pause: 10 * time.Second, steady: i == 0,
			options: func(*process) client.Options { return client.Options{Identity: client.AgentReplica("w", shopName)} },
			main: func(p *process) {
				handler := func(ctx context.Context, c *client.Call) error { return l.handle(ctx, p, c) }
				_ = p.client.Serve(p.Context(), handler, client.ServeResumable(), client.ServeConcurrency(shopSlots))
			},
		})
	}
	l.supervise(program{
		name: buyer, scope: buyer, steady: true, main: l.buy,
		options: func(*process) client.Options { return client.Options{Identity: client.User(buyer, "1")} },
	})
	l.clients.Go(l.watchWaits)
}

func (l *orders) handle(ctx context.Context, p *process, c *client.Call) (err error) {
	key, isChild := strings.CutSuffix(c.Text, childSuffix)
	stored, _ := l.byKey.Load(key)
	o := stored.(*order)
	l.turns.begin(c)
	p.note("begins %s (%s), attempt %d, turn %d", c.Text, c.ID, c.Attempt, c.Turn())
	defer func() { p.note("ends %s: %v", c.Text, err) }()
	if c.Attempt > 1 && !l.timeline.rolledBack(o.created, time.Now()) {
		l.violate("a fault costs a resumable call no attempt", "%s is in attempt %d", c.Text, c.Attempt)
	}
	if o.delegated && !isChild {
		_, err = c.Relay(ctx, shopPool, key+childSuffix)
		return err
	}
	return checkout{l, p, c, o}.perform(ctx)
}

// checkout is one run of an order's handler.
type checkout struct {
	*orders
	p     *process
	call  *client.Call
	order *order
}

func (x checkout) perform(ctx context.Context) error {
	if err := x.call.Sleep(ctx, x.order.delay); err != nil {
		return err
	}
	price, err := x.step(ctx, "quote", func() []byte { return fmt.Append(nil, x.lastPrice.Add(1)) })
	if err != nil {
		return err
	}
	fmt.Fprintf(x.call, "quoted %s; ", price)
	if x.order.invoiced {
		invoice, err := x.step(ctx, "invoice", func() []byte { return make([]byte, invoiceBytes) })
		if err != nil {
			return err
		}
		if len(invoice) != invoiceBytes {
			x.violate("a step returns its stored result", "%s has an invoice of %d bytes", x.order.key, len(invoice))
		}
	}
	question := fmt.Sprintf("Pay %s?", price)
	reply, err := x.call.Ask(ctx, question)
	if err != nil {
		return err
	}
	if reply.Text != replyTo(question) {
		x.violate("an approval covers only its own question", "%s asked %q and got %q", x.order.key, question, reply.Text)
	}
	x.compute()
	charged, err := x.step(ctx, "charge", func() []byte { return price })
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(x.call, "charged %s", charged)
	return err
}

// compute is code between two steps that ignores its context. A freeze does the most harm here.
func (x checkout) compute() {
	d := x.dice(x.p.Name + x.order.key)
	if d.IntN(3) == 0 {
		x.p.inviteFreeze()
	}
	time.Sleep(upTo(d, 3*time.Second))
}

func (x checkout) step(ctx context.Context, name string, effect func() []byte) ([]byte, error) {
	x.p.AwaitThaw()
	return client.RunStep(ctx, x.call, name, func(context.Context, *client.Call) ([]byte, error) {
		x.p.note("runs %s of %s", name, x.order.key)
		x.checkHeld(x.p, x.call, x.order.key+" "+name)
		x.checkRepeat(name)
		time.Sleep(upTo(x.dice(x.order.key+name), 2*time.Second))
		return effect(), nil
	})
}

// buy is the main function of the buyer.
func (l *orders) buy(p *process) {
	p.spawn(func() { l.answerForgotten(p) })
	d := l.dice(p.Name)
	for n := 0; world.Sleep(l.work, upTo(d, 10*time.Second)); n++ {
		o := newOrder(d, fmt.Sprint("o", n))
		l.byKey.Store(o.key, o)
		l.reading.Add(1)
		p.spawn(func() {
			defer l.reading.Add(-1)
			text, err := l.purchase(p, o)
			p.note("has read %s: %q, error %v", o.key, text, err)
			if p.Alive() {
				l.checkOutcome(o, text, err)
			}
		})
	}
}

func newOrder(d *rand.Rand, key string) *order {
	o := &order{key: key, created: time.Now(), delay: upTo(d, 8*time.Second), delegated: d.IntN(4) == 0, invoiced: d.IntN(8) == 0}
	if d.IntN(3) == 0 {
		o.stopAfter = time.Millisecond + upTo(d, 2*time.Second)
	}
	return o
}

// purchase makes a call and reads it to its end. Each reply names the question that the buyer has read.
func (l *orders) purchase(p *process, o *order) (string, error) {
	ctx, d := p.Context(), l.dice(o.key)
	options := oneOf(d, nil, []client.CallOption{client.WithLiveOutput()})
	answer, err := p.client.Call(ctx, shopPool, o.key, options...)
	if err != nil {
		return "", err
	}
	p.note("calls %s as %s", o.key, answer.ID)
	l.ids.Store(o, answer.ID)
	for {
		text, err := answer.Text(ctx)
		if client.CodeOf(err) != client.CodeNeedsInput {
			return text, err
		}
		question, _ := errors.AsType[*client.Error](err)
		world.Sleep(ctx, upTo(d, ponderLimit))
		err = answer.Reply(ctx, replyTo(question.Message))
		p.note("replies to %q in %s: error %v", question.Message, o.key, err)
		if client.CodeOf(err) == client.CodeStaleQuestion {
			l.tally.add("orders: replies to a lost question", 1)
		}
		if err == nil && o.stopAfter > 0 {
			world.Sleep(ctx, o.stopAfter)
			p.note("cancels %s: error %v", o.key, answer.Cancel(ctx))
		}
	}
}

// answerForgotten replies to old questions. A restore can open a call again that the buyer has read to its end.
func (l *orders) answerForgotten(p *process) {
	for world.Sleep(p.Context(), 10*time.Second) {
		for q, err := range p.client.Questions(p.Context(), "") {
			if err == nil && time.Since(q.Asked) > ponderLimit {
				p.note("replies to the old question %q: error %v", q.Text, q.Reply(p.Context(), replyTo(q.Text)))
			}
		}
	}
}
