package httpapi

import (
	"context"
	"slices"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// PublicCard returns an address's card if it can be read without a credential.
func (f *Frontend) PublicCard(ctx context.Context, a address.Address) (card.Entry, bool) {
	s := f.services.Load()
	if s == nil || !s.Cards.AllowPublic {
		return card.Entry{}, false
	}
	ctx, cancel := forStore(ctx)
	defer cancel()
	e, err := s.Cards.Lookup(ctx, a)
	return e, err == nil && s.Cards.Public(&e)
}

// Card returns an address's card. It is ERR_PERMISSION_DENIED if the caller may not send to the
// address, whether or not it has a card.
func (c *Caller) Card(ctx context.Context, a address.Address) (card.Entry, error) {
	if err := c.CheckSend(a); err != nil {
		return card.Entry{}, err
	}
	return c.readCard(ctx, a)
}

// CheckSend is ERR_PERMISSION_DENIED if the caller may not send to an address. It audits the denial.
func (c *Caller) CheckSend(a address.Address) error {
	if d := c.s.Router.Decide(&c.Principal, a); !d.Allowed {
		return c.denied("send", a.String(), wireerr.New(wireerr.PermissionDenied, "%s", d.Message(&c.Principal, a)))
	}
	return nil
}

// CardForReply is like [Caller.Card], but ignores call rules, which leave open calls their replies.
func (c *Caller) CardForReply(ctx context.Context, a address.Address) (card.Entry, error) {
	if c.s.Router.Decide(&c.Principal, a).ByCallRule() {
		return c.readCard(ctx, a)
	}
	return c.Card(ctx, a)
}

func (c *Caller) readCard(ctx context.Context, a address.Address) (card.Entry, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	e, err := c.s.Cards.Lookup(ctx, a)
	if err != nil {
		return e, err
	}
	c.card.Store(&card.Entry{Address: a, Card: &aetherv1.AgentCard{Protocol: e.Card.GetProtocol(), MaxAttempts: e.Card.GetMaxAttempts()}})
	return e, asError(c.charge.hold(int64(proto.Size(e.Card))))
}

// knownCard returns the protocol and the attempts of a card. It needs no read after [Caller.Card].
func (c *Caller) knownCard(ctx context.Context, a address.Address) (card.Entry, error) {
	if e := c.card.Load(); e != nil && e.Address == a {
		return *e, nil
	}
	return c.Card(ctx, a)
}

// Cards returns the cards of the route's workspace whose targets the caller may send to, without
// their documents. If the caller may not send to a pool, it gets its own instances of that agent, and
// the one that announced the card.
// A handler that keeps the result must charge it with [Hold].
func (c *Caller) Cards(ctx context.Context) ([]card.Entry, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	all, err := c.s.Cards.In(ctx, c.workspace)
	var visible []card.Entry
	for _, e := range all {
		for _, a := range c.targetsOf(&e) {
			e.Address = a
			visible = append(visible, e)
		}
	}
	return visible, err
}

// targetsOf returns the addresses under which the caller sees a card.
func (c *Caller) targetsOf(e *card.Entry) []address.Address {
	announcer, err := address.Parse(e.UpdatedBy)
	switch {
	case c.MaySend(e.Address):
		return []address.Address{e.Address}
	case e.Specifier != "": // the card of a joined server describes no other instance
		return nil
	case err != nil || e.Operator || announcer.Prefix() == address.PrefixTask:
		return c.reachable(e.Address)
	}
	return c.reachable(announcer)
}

// reachable returns an address and the caller's own instances of its agent, as far as the caller may send to them.
func (c *Caller) reachable(a address.Address) []address.Address {
	list := c.s.Router.Rules().OwnInstances(&c.Principal, a)
	if !slices.Contains(list, a) {
		list = append(list, a)
	}
	return slices.DeleteFunc(list, func(to address.Address) bool { return !c.MaySend(to) })
}

// MaySend reports whether the caller may send to an address. It records no denial.
func (c *Caller) MaySend(a address.Address) bool { return c.s.Router.Decide(&c.Principal, a).Allowed }
