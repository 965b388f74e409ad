package grants

import (
	"context"
	"math"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The parties to a grant can renew it, up to its renewal limit.
func TestGrantRenewals(t *testing.T) {
	t.Parallel()
	w := newWorld()
	s, u, a, b := w.service(t, nil), w.caller(t, userU, "w"), w.caller(t, agentA), w.caller(t, agentB)
	now := w.clock().Unix()
	id := s.mustGrant(t, u, exchangeOp(func(r *aetherv1.AuthorityGrantExchangeRequest) { r.ExpiresAt, r.RenewableUntil = now+100, now+200 })).GetGrantId()
	renew := func(c *Caller, at int64, by int32) *aetherv1.AuthorityGrantResponse {
		t.Helper()
		return s.mustOperate(t, c, &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_RENEW, RenewRequest: &aetherv1.ACLRenewAuthorityGrantRequest{GrantId: id, ExpiresAt: at, ExtendSeconds: by}})
	}
	for _, c := range []struct {
		as   *Caller
		at   int64
		by   int32
		code string
		want int64
	}{
		{b, now + 150, 0, "ERR_NOT_FOUND", 0},
		{a, 0, 0, "ERR_INVALID_ARGUMENT", 0},
		{a, now + 150, 50, "ERR_INVALID_ARGUMENT", 0},
		{a, 0, -5, "ERR_INVALID_ARGUMENT", 0},
		{a, 0, math.MinInt32, "ERR_INVALID_ARGUMENT", 0},
		{a, -5, 0, "ERR_INVALID_ARGUMENT", 0},
		{a, math.MaxInt64, 0, "ERR_INVALID_ARGUMENT", 0},
		{a, 0, math.MaxInt32, "ERR_GRANT_INVALID", 0},
		{a, now + 201, 0, "ERR_GRANT_INVALID", 0},
		{a, now + 100, 0, "ERR_INVALID_ARGUMENT", 0},
		{a, now + 50, 0, "ERR_INVALID_ARGUMENT", 0},
		{a, now + 150, 0, "", now + 150},
		{u, 0, 50, "", now + 200},
		{u, 0, 1, "ERR_GRANT_INVALID", 0},
	} {
		response := renew(c.as, c.at, c.by)
		if response.GetError() != c.code || c.want != 0 && (response.GetGrant().GetExpiresAt() != c.want || response.GetGrant().GetRenewedAt() == 0) {
			t.Errorf("to %d or by %d: %v", c.at-now, c.by, response)
		}
	}
	w.advance(200 * time.Second)
	if response := renew(u, now+300, 0); response.GetError() != "ERR_GRANT_INVALID" {
		t.Errorf("expired and renewed: %v", response)
	}
}

// A revoked credential voids its grants at once. The revocation becomes permanent only after
// revokeVoidAfter.
func TestRevokedCredentialEndsItsGrants(t *testing.T) {
	t.Parallel()
	w := newWorld()
	s, u, a := w.service(t, nil), w.caller(t, userU, "w"), w.caller(t, agentA)
	notices := make(chan []Revoked, 10)
	s.OnRevoked(func(list []Revoked) { notices <- list })
	id := s.mustGrant(t, u, exchangeOp(nil)).GetGrantId()
	set := func(void bool) {
		w.mu.Lock()
		w.void["proof of "+userU] = void
		w.mu.Unlock()
		s.Recheck()
	}
	for _, c := range []struct {
		void bool
		want string
	}{{true, "ERR_GRANT_INVALID"}, {false, ""}} {
		set(c.void)
		if code := s.trySend(t, a, id, "ga::w", "w"); code != c.want {
			t.Errorf("void %v: %q", c.void, code)
		}
	}
	w.advance(time.Minute)
	set(true)
	if list := <-notices; len(list) != 1 || list[0].ID != id || list[0].Delegate != agentA || list[0].Subject != "u" {
		t.Errorf("notified of %+v", list)
	}
	set(false)
	if code := s.trySend(t, a, id, "ga::w", "w"); code != "ERR_GRANT_INVALID" {
		t.Errorf("revoked: %q", code)
	}
}

func TestNames(t *testing.T) {
	t.Parallel()
	c := newWorld().caller(t, agentA)
	self := &aetherv1.PrincipalRef{PrincipalType: "agent", PrincipalId: agentA}
	other := &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: "u"}
	long := &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: strings.Repeat("u", 1<<20)}
	for i, c2 := range []struct {
		a     *aetherv1.AuthorizationContext
		named bool
		code  string
	}{
		{nil, false, ""},
		{&aetherv1.AuthorizationContext{}, false, ""},
		{&aetherv1.AuthorizationContext{AuthorityMode: "direct"}, false, ""},
		{&aetherv1.AuthorizationContext{Subject: self}, false, ""},
		{&aetherv1.AuthorizationContext{Subject: other}, false, "ERR_GRANT_INVALID"},
		{&aetherv1.AuthorizationContext{AuthorityMode: "on_behalf_of"}, false, "ERR_GRANT_INVALID"},
		{&aetherv1.AuthorizationContext{GrantId: "g", AuthorityMode: "direct"}, false, "ERR_INVALID_ARGUMENT"},
		{&aetherv1.AuthorizationContext{GrantId: strings.Repeat("g", maxID+1)}, false, "ERR_GRANT_INVALID"},
		{&aetherv1.AuthorizationContext{GrantId: "g", Subject: long}, false, "ERR_INVALID_ARGUMENT"},
		{&aetherv1.AuthorizationContext{GrantId: "g", AuthorityMode: "whatever"}, true, ""},
	} {
		named, err := ActsOnBehalf(c.Principal, c2.a)
		code := ""
		if err != nil {
			code = string(err.Code)
		}
		if named != c2.named || code != c2.code {
			t.Errorf("%d: %v, %q", i, named, code)
		}
	}
}

// During an outage, cached grants stay valid and all other requests fail with a retryable error.
func TestGrantsDuringAStoreOutage(t *testing.T) {
	t.Parallel()
	w := newWorld()
	failing := &failingStore{}
	s := w.service(t, func(o *Options) { failing.inner = o.Store; o.Store = failing })
	u, a := w.caller(t, userU, "w"), w.caller(t, agentA)
	id := s.mustGrant(t, u, exchangeOp(nil)).GetGrantId()
	failing.down.Store(true)
	if code := s.trySend(t, a, id, "ga::w", "w"); code != "" {
		t.Errorf("a cached grant: %q", code)
	}
	if err := s.Lookup(context.Background()); err == nil {
		t.Error("the lookup succeeded")
	}
	for name, op := range map[string]*aetherv1.AuthorityGrantOperation{
		"exchange": exchangeOp(nil), "derive": deriveOp("gr_none", agentB, nil), "get": {Op: aetherv1.AuthorityGrantOperation_OP_TYPE_GET, GrantId: id},
		"list": {Op: aetherv1.AuthorityGrantOperation_OP_TYPE_LIST_MY_GRANTS},
	} {
		if response := s.mustOperate(t, u, op); response.GetError() != "ERR_UNAVAILABLE" {
			t.Errorf("%s: %v", name, response)
		}
	}
}

func TestSweepEndsOrphanedGrants(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	w := newWorld()
	over := map[string]bool{}
	s := w.service(t, func(o *Options) {
		o.TaskEnded = func(_ context.Context, id string) (bool, error) { return over[id], nil }
	})
	u, a, b := w.caller(t, userU, "w"), w.caller(t, agentA), w.caller(t, agentB)
	id := s.mustGrant(t, u, exchangeOp(nil)).GetGrantId()
	task, err := s.ForTask(ctx, a, &aetherv1.AuthorizationContext{GrantId: id}, Task{ID: "t", Workspace: "w", Delegate: agentB})
	if err != nil {
		t.Fatal(err)
	}
	session := s.mustGrant(t, u, exchangeOp(func(r *aetherv1.AuthorityGrantExchangeRequest) {
		r.AudienceType, r.AudienceId, r.ValidWhileAudienceActive = "session", b.Session, true
	})).GetGrantId()
	for name, c := range map[string]struct {
		grant string
		end   func()
	}{
		"task":    {task.GrantID, func() { over["t"] = true; w.advance(2 * time.Minute) }},
		"session": {session, func() { w.mu.Lock(); delete(w.sessions, b.Session); w.mu.Unlock() }},
	} {
		s.sweep(t.Context())
		if code := s.trySend(t, b, c.grant, "ga::w", "w"); code != "" {
			t.Errorf("%s: %q while it lasts", name, code)
		}
		c.end()
		s.sweep(t.Context())
		if code := s.trySend(t, b, c.grant, "ga::w", "w"); code != "ERR_GRANT_INVALID" {
			t.Errorf("%s: %q when it has ended", name, code)
		}
	}
}
