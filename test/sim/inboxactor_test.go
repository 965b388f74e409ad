package sim

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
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
	steps     []inboxStep
	random    *rand.Rand
	// users counts the users that it has played. The last one is its consumer, if that is a user.
	users     int
	userSince time.Time
}

type inboxStep func(*inboxActor)

// introduce gives the consumer a stored position, unless it takes no steps.
func (a *inboxActor) introduce() {
	if len(a.steps) == 0 {
		return
	}
	a.session(a.options, func(c *client.Client) {
		a.send(a.sender)
		a.read(c, true)
	})
}

// act sends more than it reads, until ctx ends.
func (a *inboxActor) act(ctx context.Context) {
	for world.Sleep(ctx, upTo(a.random, 8*time.Second)) {
		for range 1 + a.random.IntN(2) {
			a.send(a.sender)
		}
		if len(a.steps) > 0 && a.random.IntN(3) == 0 {
			oneOf(a.random, a.steps...)(a)
		}
	}
}

// send repeats a new message until it has a final answer.
func (a *inboxActor) send(from *client.Client) *letter {
	m := a.ledger.write(a.random.IntN(200), a.inbox, a.forwarder)
	for {
		_, err := from.Send(a.ctx, a.to, []byte(m.payload), client.WithMessageID(m.id), client.WithSubject("letter.key"))
		if client.SafeToRetry(err) && from.Err() == nil && world.Sleep(a.ctx, resendPause) {
			continue
		}
		a.ledger.answer(m, err)
		return m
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
	closing, stop := context.WithTimeout(a.ctx, closeLimit)
	defer stop()
	_ = c.Close(closing) // the ledger allows for lost acks
	time.Sleep(time.Second)
}

// observed lets the ledger see every delivery and gap notice.
func (a *inboxActor) observed(o client.Options) client.Options {
	o.DedupeWindow, o.WaitForIdentity = -1, time.Minute
	o.OnNotice = func(n client.Notice) {
		if gap, ok := n.(client.Gap); ok {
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
func (a *inboxActor) drain() {
	o := a.observed(a.options)
	o.Handler = func(_ context.Context, m *client.Message) error {
		a.ledger.deliver(a.inbox, string(m.Payload), true)
		return nil
	}
	a.w.Host(a.inbox.name).MustConnect(o, oneOf(a.random, a.w.Gateways...))
}

// operate makes an operator's request. One that fails may still have had its effect.
func (a *inboxActor) operate(what string, request func(context.Context, adminv1.AdminClient) error) (o operation) {
	ctx, cancel := context.WithTimeout(a.ctx, stepLimit)
	defer cancel()
	o.began = time.Now()
	err := request(ctx, oneOf(a.random, a.operators...))
	o.ended, o.succeeded = time.Now(), err == nil
	a.trace.note("%s: one of the %s ends: %v", a.inbox.name, what, err)
	if o.succeeded {
		a.tally.add("inboxes: "+what, 1)
	}
	return o
}

func (a *inboxActor) purge() {
	time.Sleep(spreadLimit)
	a.ledger.purge(a.inbox, a.operate("purges", func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.SkipMail(ctx, &adminv1.SkipMailRequest{Address: a.to, Extent: &adminv1.SkipMailRequest_All{All: true}})
		return err
	}))
}

// replay rewinds the address by up to 60% of the log, which reaches below the position that is already copied.
func (a *inboxActor) replay() {
	from := a.ledger.positionBefore(a.random.IntN(inboxStream * 6 / 10))
	a.trace.note("%s: replays from %d", a.inbox.name, from)
	a.ledger.replay(a.inbox, from, a.operate("replays", func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.ReplayMail(ctx, &adminv1.ReplayMailRequest{Address: a.to, Start: &adminv1.ReplayMailRequest_FromPosition{FromPosition: from}})
		return err
	}))
}

func (a *inboxActor) user() string { return fmt.Sprint(a.inbox.name, a.users) }

func (a *inboxActor) becomeNewUser() {
	a.users++
	a.options.Identity = client.User(a.user(), "tab")
	a.to, a.userSince = a.options.Identity.Address(), time.Now()
}

// eraseUser repeats an erasure until it succeeds, and once more after any restore that could undo it.
func (a *inboxActor) eraseUser(user string) (o operation) {
	request := func(ctx context.Context, operator adminv1.AdminClient) error {
		_, err := operator.EraseUser(ctx, &adminv1.EraseUserRequest{User: user})
		return err
	}
	for (!o.succeeded || a.timeline.rolledBack(o.began, o.ended)) && world.Sleep(a.ctx, time.Second) {
		o = a.operate("erasures", request)
		for o.succeeded && a.restoreIsComing() {
			time.Sleep(time.Second)
		}
	}
	time.Sleep(spreadLimit)
	return o
}

func (a *inboxActor) restoreIsComing() bool {
	_, coming := a.occupied.Load(faultKinds["restore"].uses)
	return coming
}

// erase erases the consumer once its oldest messages have copies, and continues as another user.
func (a *inboxActor) erase() {
	if time.Since(a.userSince) < time.Minute {
		return
	}
	a.ledger.purge(a.inbox, a.eraseUser(a.user()))
	a.becomeNewUser()
	a.introduce()
}

// hearFromErasedUser has a user send a message, and erases that user before or after the message is copied.
func (a *inboxActor) hearFromErasedUser() {
	a.users++
	var m *letter
	a.session(client.Options{Identity: client.User(a.user(), "tab")}, func(c *client.Client) { m = a.send(c) })
	if m != nil {
		world.Sleep(a.work, upTo(a.random, time.Minute))
		a.ledger.eraseSender(m, a.eraseUser(a.user()))
	}
}
