//go:build integration

package sim

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// stepLimit bounds a connect or an operator's request.
const stepLimit = 10 * time.Second

// inboxActor is the sender, the consumer and the operator of one address. It takes one step at a time, so the ledger
// knows their order.
type inboxActor struct {
	*inboxes
	inbox *inbox
	// forwarder also waits for each message. It may be nil.
	forwarder *inbox
	to        string
	options   client.Options
	from      *client.Client
	// It takes random steps, and then last, which may be nil. The usage is checked after that, and before undo.
	steps      []inboxStep
	last, undo inboxStep
	// stays is how its consumer is connected during that check.
	stays  attendance
	random *rand.Rand
	// users counts the users that it has played. The last one is its consumer, if that is a user.
	users     int
	userSince time.Time
}

type inboxStep func(*inboxActor)

type attendance int

const (
	offline attendance = iota
	// withoutHandler leaves every message open.
	withoutHandler
	withHandler
)

// introduce gives the consumer a stored position, unless it takes no steps.
func (a *inboxActor) introduce() {
	if len(a.steps) == 0 || a.inbox.unread || a.from == nil {
		return
	}
	a.session(a.options, func(c *client.Client) {
		a.send(a.from)
		a.read(c, true)
	})
}

// act sends more than it reads, until ctx ends.
func (a *inboxActor) act(ctx context.Context) {
	for world.Sleep(ctx, upTo(a.random, 8*time.Second)) {
		for i := a.random.IntN(2); i < 2 && a.from != nil; i++ {
			a.send(a.from)
		}
		if len(a.steps) > 0 && a.random.IntN(3) == 0 {
			oneOf(a.random, a.steps...)(a)
		}
	}
	if a.last != nil {
		a.last(a)
	}
}

func (a *inboxActor) send(from *client.Client) *letter {
	m := a.ledger.write(a.random.IntN(200), a.inbox, a.forwarder)
	a.post(from, m, client.WithSubject("letter.key"))
	return m
}

// post repeats a message until it has a final answer.
func (a *inboxActor) post(from *client.Client, m *letter, option client.SendOption) {
	for {
		_, err := from.Send(a.ctx, a.to, []byte(m.payload), client.WithMessageID(m.id), option)
		if client.SafeToRetry(err) && from.Err() == nil && world.Sleep(a.ctx, resendPause) {
			continue
		}
		a.ledger.answer(m, err)
		return
	}
}

// session connects a process for the duration of use, unless a fault prevents that.
func (a *inboxActor) session(o client.Options, use func(*client.Client)) {
	host := a.w.Host(a.inbox.name)
	defer host.Crash()
	ctx, cancel := context.WithTimeout(a.ctx, stepLimit)
	defer cancel()
	o.MaxUnacked = oneOf(a.random, 0, 1, 4)
	c, err := host.Connect(ctx, a.observed(o), oneOf(a.random, a.w.Gateways...))
	if err != nil {
		return
	}
	use(c)
	if a.storm != nil && a.mayHave(clientFaults) && a.random.IntN(4) == 0 {
		a.countFault("client crash")
		return
	}
	a.leave(c)
}

func (l *inboxes) leave(c *client.Client) {
	closing, stop := context.WithTimeout(l.ctx, closeLimit)
	defer stop()
	_ = c.Close(closing) // the ledger allows for lost acks
	time.Sleep(time.Second)
}

// observed lets the ledger see every delivery and gap notice.
func (a *inboxActor) observed(o client.Options) client.Options {
	o.DedupeWindow, o.WaitForIdentity = -1, time.Minute
	o.OnNotice = func(n client.Notice) {
		// A user also hears of the broadcasts that she cannot recover, which are no part of her inbox.
		if gap, ok := n.(client.Gap); ok && gap.Reason != "reconnected" {
			a.ledger.noteGap(a.inbox, gap)
		}
	}
	return o
}

// read acknowledges or nacks the next message, if one arrives.
func (a *inboxActor) read(c *client.Client, ack bool) {
	ctx, cancel := context.WithTimeout(a.ctx, 3*time.Second)
	defer cancel()
	m, err := c.Receive(ctx)
	if err != nil {
		return
	}
	a.ledger.deliver(a.inbox, string(m.Payload), ack)
	world.Sleep(a.ctx, upTo(a.random, oneOf(a.random, time.Millisecond, time.Second, 15*time.Second)))
	if ack {
		m.Ack()
	} else {
		m.NackAfter("the model is down", oneOf(a.random, time.Second, 90*time.Second))
	}
}

// visit reads a few messages slowly, and leaves some of them as retries.
func (a *inboxActor) visit() {
	a.session(a.options, func(c *client.Client) {
		for range 1 + a.random.IntN(3) {
			a.read(c, a.random.IntN(3) > 0)
		}
	})
}

// drain connects a consumer that acknowledges everything.
func (a *inboxActor) drain() { a.connect(withHandler) }

func (a *inboxActor) connect(how attendance) *client.Client {
	o := a.observed(a.options)
	if how == withHandler {
		o.Handler = func(_ context.Context, m *client.Message) error {
			a.ledger.deliver(a.inbox, string(m.Payload), true)
			return nil
		}
	}
	return a.w.Host(a.inbox.name).MustConnect(o, oneOf(a.random, a.w.Gateways...))
}

// ask is a run of a program that only makes requests. It leaves every other message open, which may fill its window.
func (a *inboxActor) ask() {
	a.session(a.options, func(c *client.Client) {
		for range 1 + a.random.IntN(4) {
			ctx, cancel := context.WithTimeout(a.ctx, stepLimit)
			_, err := c.Request(ctx, a.responder().Address(), nil)
			cancel()
			if err == nil {
				a.tally.add("inboxes: replies", 1)
			}
			world.Sleep(a.ctx, upTo(a.random, oneOf(a.random, time.Millisecond, 8*time.Second)))
		}
	})
}

func (a *inboxActor) responder() client.Identity { return client.Agent("w", "responder", a.inbox.name) }

// respond connects the agent that answers the actor's requests.
func (a *inboxActor) respond() {
	host := a.w.Host(a.inbox.name + "'s responder")
	from := host.MustConnect(client.Options{Identity: client.Agent("w", "replier", a.inbox.name)})
	host.MustConnect(client.Options{Identity: a.responder(), Handler: func(_ context.Context, request *client.Message) error {
		correlation := map[string]string{client.CorrelationID: request.Metadata[client.CorrelationID]}
		a.post(from, a.ledger.writeReply(a.inbox), client.WithMetadata(correlation))
		return nil
	}})
}
