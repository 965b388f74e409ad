package gateway

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/grants"
	"github.com/aether-gateway/gateway/internal/auth"
)

func (g *Gateway) startGrants(o Options) {
	g.Grants = grants.New(grants.Options{
		Store: o.Store, Feed: o.Store, Decide: g.Router.Decide, Rules: g.Router.Rules(), Members: g.Router.Members(), Presence: o.Presence,
		Revoked: g.proofRevoked, TaskEnded: taskEnded(o), Audit: g.Audit, Logger: o.Logger, Now: o.Now,
		MaxPerSubject: o.GrantLimits.PerSubject, Lifetime: o.GrantLimits.Lifetime, MaxLifetime: o.GrantLimits.MaxLifetime,
	})
	g.Router.SetAuthorities(g.Grants)
}

// taskEnded returns a function that reports whether a task has ended.
func taskEnded(o Options) func(context.Context, string) (bool, error) {
	return func(ctx context.Context, id string) (bool, error) {
		t, ok, err := o.Store.Task(ctx, id)
		return err == nil && (!ok || t.State.Over()), err
	}
}

// proofRevoked reports whether the credential that issued a grant is revoked.
func (g *Gateway) proofRevoked(p *grants.Proof, identity string) bool {
	c := auth.Credential{Type: auth.Type(p.Type), KeyID: p.KeyID, Fingerprint: p.Fingerprint}
	c.ID, c.Subject, c.User = p.ID, p.Subject, p.User
	if p.IssuedAt != 0 {
		c.IssuedAt = time.Unix(p.IssuedAt, 0)
	}
	// A cache that is not loaded yet must not revoke a grant permanently. The gateway is not ready
	// in that state.
	return errors.Is(g.Trust.Revoked(&c, identity), auth.ErrRevoked)
}
