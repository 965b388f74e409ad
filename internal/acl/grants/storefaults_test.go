package grants

import (
	"cmp"
	"context"
	"errors"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// changedStore alters what a store returns, and accepts no new grants once a parent has ended.
type changedStore struct {
	realStore
	listFailure, readFailure error
	missing, parentEnded     bool
	terms                    string
}

type realStore = store.Grants

func (s *changedStore) Grants(ctx context.Context, f store.GrantFilter, offset, limit int) ([]store.Grant, int, error) {
	list, total, err := s.realStore.Grants(ctx, f, offset, limit)
	return list, total, cmp.Or(s.listFailure, err)
}

func (s *changedStore) Grant(ctx context.Context, id string) (store.Grant, bool, error) {
	g, found, err := s.realStore.Grant(ctx, id)
	g.Terms = cmp.Or(s.terms, g.Terms)
	return g, found && !s.missing, cmp.Or(s.readFailure, err)
}

func (s *changedStore) AddGrants(ctx context.Context, list []store.Grant, limit int) error {
	if s.parentEnded {
		return store.ErrNotFound
	}
	return s.realStore.AddGrants(ctx, list, limit)
}

func storyOn(t *testing.T, changed *changedStore) *replayStory {
	r := &replayStory{world: newWorld(), t: t}
	r.s = r.service(t, func(o *Options) { changed.realStore, o.Store = o.Store, changed })
	r.grant = r.issue(userU, agentA)
	r.subject, r.sent = r.s.find(r.grant).onBehalf, r.clock()
	return r
}

func TestReplayNeedsItsWholeStoredChain(t *testing.T) {
	t.Parallel()
	down := errors.New("the store is down")
	to, _ := address.Parse(agentB)
	for name, c := range map[string]struct {
		changed *changedStore
		denial  string
	}{
		"control":              {&changedStore{}, ""},
		"an unreadable list":   {&changedStore{listFailure: down}, "unavailable"},
		"an unreadable parent": {&changedStore{readFailure: down}, "unavailable"},
		"a missing parent":     {&changedStore{missing: true}, "revoked"},
		"a narrower parent":    {&changedStore{terms: `{"workspaces":["v"],"level":20,"as":"us::u::w1"}`}, "revoked"},
	} {
		r := storyOn(t, c.changed)
		r.deriveForC()
		r.later()
		wantDenial(t, name, r.s.CheckReplay(t.Context(), r.caller(t, agentC).Principal, r.subject, to, "w", r.sent), c.denial)
	}
}

func TestNoGrantDerivesFromOneThatAnotherGatewayHasJustRevoked(t *testing.T) {
	t.Parallel()
	changed := &changedStore{}
	r := storyOn(t, changed)
	changed.parentEnded = true
	_, err := r.s.Operate(t.Context(), r.caller(t, agentA), deriveOp(r.grant, agentC, nil))
	wantDenial(t, "the derived grant", err, "no longer valid")
}
