package card

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Entry is a card with its owner.
type Entry struct {
	store.CardKey
	// Address is that of a joined server or of a pool, or the one that [Registry.Lookup] was given.
	// It is zero for an operator's card for all workspaces.
	Address   address.Address
	Card      *aetherv1.AgentCard
	UpdatedBy string
	UpdatedAt time.Time
}

// Registry reads and writes cards in the store, without a cache. It is safe for concurrent use.
// Its errors are of type [*wireerr.Error].
type Registry struct {
	Store store.Cards
	// BaseURL is the prefix of the agents' URLs. It has no final slash.
	BaseURL string
	// AllowPublic permits public cards.
	AllowPublic bool
	Logger      *slog.Logger // may be nil
}

// URL returns the URL at which an entry's agent is called, or "".
func (r *Registry) URL(e *Entry) string {
	switch {
	case e.Address.IsZero():
		return ""
	case e.Card.GetProtocol() == aetherv1.AgentCard_PROTOCOL_MCP:
		return URL(r.BaseURL, "mcp", e.Address)
	}
	return URL(r.BaseURL, "a2a", e.Address)
}

// Public reports whether an entry can be read without a credential.
func (r *Registry) Public(e *Entry) bool { return r.AllowPublic && e.Card.GetPublic() }

// Announce stores the card with which an identity connects. An unchanged card causes no write.
// Announce logs and drops a card for which the storage quota has no room.
func (r *Registry) Announce(ctx context.Context, by address.Address, c *aetherv1.AgentCard) error {
	summary, rejected := encode(c)
	switch p := by.Prefix(); {
	case rejected != nil:
		return rejected
	case p != address.PrefixAgent && p != address.PrefixUniqueTask && p != address.PrefixTask:
		return invalid("only agents and tasks have one")
	case joined(c) && p == address.PrefixTask:
		return invalid("a joined server needs an ag or tu address")
	}
	own := store.CardKey{Workspace: by.Workspace(), Implementation: by.Implementation(), Specifier: by.Specifier()}
	next := store.Card{CardKey: own, Summary: summary, Document: c.GetDocument(), UpdatedBy: by.String()}
	if !joined(c) {
		next.Specifier = ""
	}
	stored, err := r.Store.CardsOf(ctx, own.Workspace, own.Implementation, own.Specifier)
	if err != nil {
		return r.storeError(err)
	}
	// An agent that replaces a joined server at its address must not keep that server's card.
	if !joined(c) && slices.ContainsFunc(stored, func(s store.Card) bool { return s.CardKey == own && s.UpdatedBy == by.String() }) {
		if _, err := r.Store.RemoveCards(ctx, own); err != nil {
			return r.storeError(err)
		}
	}
	unchanged := func(s store.Card) bool {
		return s.CardKey == next.CardKey && bytes.Equal(s.Summary, summary) && bytes.Equal(s.Document, next.Document) && (!joined(c) || s.UpdatedBy == next.UpdatedBy)
	}
	if !slices.ContainsFunc(stored, unchanged) {
		_, err = r.Store.PutCard(ctx, next)
	}
	// The agent must be able to connect and finish the work of a full workspace.
	if err != nil && wireerr.From(err).Code == wireerr.QuotaExceeded {
		if r.Logger != nil {
			r.Logger.Warn("the card exceeds the workspace's storage quota and is not stored", "identity", by.String())
		}
		return nil
	}
	return r.storeError(err)
}

// Put stores an operator's card for an implementation. An empty workspace means all.
func (r *Registry) Put(ctx context.Context, workspace, implementation, by string, c *aetherv1.AgentCard) (Entry, error) {
	summary, rejected := encode(c)
	if rejected != nil {
		return Entry{}, rejected
	}
	if joined(c) {
		return Entry{}, invalid("an operator's card has no protocol")
	}
	if _, err := address.TaskBroadcast(cmp.Or(workspace, "any"), implementation); err != nil {
		return Entry{}, invalid("%v", err)
	}
	key := store.CardKey{Workspace: workspace, Implementation: implementation, Operator: true}
	stored, err := r.Store.PutCard(ctx, store.Card{CardKey: key, Summary: summary, UpdatedBy: by})
	if err != nil {
		return Entry{}, r.storeError(err)
	}
	return r.decode(&stored)
}

// Remove removes the card of a joined server, or without a specifier those of an implementation.
func (r *Registry) Remove(ctx context.Context, workspace, implementation, specifier string) error {
	key := store.CardKey{Workspace: workspace, Implementation: implementation, Specifier: specifier}
	operators := key
	operators.Operator = true
	n, err := r.Store.RemoveCards(ctx, key, operators)
	if err == nil && n == 0 {
		return wireerr.New(wireerr.NotFound, "there is no such card; `gateway agents list` shows the cards")
	}
	return r.storeError(err)
}

// Lookup returns the card that applies to an address, or ERR_NOT_FOUND.
func (r *Registry) Lookup(ctx context.Context, a address.Address) (Entry, error) {
	entries, err := r.decodeAll(r.Store.CardsOf(ctx, a.Workspace(), a.Implementation(), a.Specifier()))
	if err != nil {
		return Entry{}, err
	}
	e, ok := resolve(entries, a)
	if !ok {
		return Entry{}, wireerr.New(wireerr.NotFound,
			"%s has no card, so it cannot be called over HTTP; the agent passes one when it connects (with gateway run, start one replica), or an operator runs: gateway impl register --card", a)
	}
	return e, nil
}

// Page returns stored cards without their documents, as [store.Cards.Cards] does.
func (r *Registry) Page(ctx context.Context, workspace string, after store.CardKey, limit int) ([]Entry, error) {
	return r.decodeAll(r.Store.Cards(ctx, workspace, after, limit))
}

// In returns the cards that apply in a workspace, without their documents: one for each pool
// and each joined server.
func (r *Registry) In(ctx context.Context, workspace string) ([]Entry, error) {
	entries, err := r.Page(ctx, workspace, store.CardKey{}, 2*store.MaxCards)
	if err != nil {
		return nil, err
	}
	byImplementation := map[string][]Entry{}
	var targets []address.Address
	for _, e := range entries {
		byImplementation[e.Implementation] = append(byImplementation[e.Implementation], e)
		if e.Workspace == "" {
			e.Address, _ = address.TaskBroadcast(workspace, e.Implementation)
		}
		targets = append(targets, e.Address)
	}
	slices.SortFunc(targets, func(a, b address.Address) int { return cmp.Compare(a.String(), b.String()) })
	var all []Entry
	for _, a := range slices.Compact(targets) {
		if e, ok := resolve(byImplementation[a.Implementation()], a); ok {
			all = append(all, e)
		}
	}
	return all, nil
}

// resolve picks an address's card from those of its implementation. An operator's card overrides
// the description, but not the protocol of a joined server.
func resolve(entries []Entry, a address.Address) (Entry, bool) {
	var operator, own, announced *Entry
	for i := range entries {
		switch e := &entries[i]; {
		case e.Operator && (operator == nil || e.Workspace != ""):
			operator = e
		case e.Operator:
		case e.Specifier == "":
			announced = e
		case e.Address == a:
			own = e
		}
	}
	best := cmp.Or(operator, own, announced)
	if best == nil {
		return Entry{}, false
	}
	e := *best
	e.Address = a
	if operator != nil && own != nil {
		e.Card = proto.CloneOf(e.Card)
		e.Card.Protocol, e.Card.Document = own.Card.GetProtocol(), own.Card.GetDocument()
	}
	return e, true
}

func (r *Registry) decodeAll(stored []store.Card, err error) ([]Entry, error) {
	if err != nil {
		return nil, r.storeError(err)
	}
	entries := make([]Entry, len(stored))
	for i := range stored {
		if entries[i], err = r.decode(&stored[i]); err != nil {
			return nil, err
		}
	}
	return entries, nil
}

func (r *Registry) decode(s *store.Card) (Entry, error) {
	e := Entry{CardKey: s.CardKey, Card: &aetherv1.AgentCard{}, UpdatedBy: s.UpdatedBy, UpdatedAt: s.UpdatedAt}
	err := proto.Unmarshal(s.Summary, e.Card)
	e.Card.Name, e.Card.Document = cmp.Or(e.Card.GetName(), s.Implementation), s.Document
	switch {
	case err != nil:
	case s.Specifier != "":
		e.Address, err = address.Parse(s.UpdatedBy)
	case s.Workspace != "":
		e.Address, err = address.TaskBroadcast(s.Workspace, s.Implementation)
	}
	return e, r.storeError(err)
}

// storeError converts a store error into an error for the client. It returns nil for nil.
func (r *Registry) storeError(err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, store.ErrText):
		return invalid("a name is not valid UTF-8 or contains a zero byte")
	case errors.Is(err, store.ErrFull):
		return wireerr.New(wireerr.QuotaExceeded, "the workspace has reached its limit of %d cards; `gateway agents remove` removes one", store.MaxCards)
	case r.Logger != nil && !errors.Is(err, context.Canceled):
		r.Logger.Warn("cards are temporarily unavailable", "error", err)
	}
	return wireerr.New(wireerr.Unavailable, "cards are temporarily unavailable").After(time.Second).Because(err)
}
