package grants

import (
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// replayStory is a send of agent A for the user, under a grant that lasts an hour.
type replayStory struct {
	*world
	t                 *testing.T
	s                 *Service
	grant, sender, to string
	workspace         string
	subject           []byte
	sent              time.Time
	removed           bool
}

func (r *replayStory) Barred(string, string) bool { return r.removed }

func (r *replayStory) issue(user, delegate string) string {
	op := exchangeOp(func(x *aetherv1.AuthorityGrantExchangeRequest) { x.AudienceId = delegate })
	return r.s.mustGrant(r.t, r.caller(r.t, user, "w"), op).GetGrantId()
}

func (r *replayStory) revoke(id string) {
	if _, _, err := r.s.Revoke(r.t.Context(), id, "ops", ""); err != nil {
		r.t.Fatal(err)
	}
}

// later lets every grant expire and leave the cache.
func (r *replayStory) later() {
	r.advance(24 * time.Hour)
	if err := r.s.refresh(r.t.Context()); err != nil {
		r.t.Fatal(err)
	}
}

func (r *replayStory) deriveForC() {
	r.s.mustGrant(r.t, r.caller(r.t, agentA), deriveOp(r.grant, agentC, nil))
	r.sender = agentC
}

func (r *replayStory) purge() {
	r.advance(keepEnded + 2*time.Hour)
	if err := r.s.expire(r.t.Context()); err != nil {
		r.t.Fatal(err)
	}
}

func (r *replayStory) revokeCredential() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.void["proof of "+userU] = true
}

func TestCheckReplay(t *testing.T) {
	t.Parallel()
	type story = *replayStory
	for _, c := range []struct {
		name, denial string
		then         func(story)
	}{
		{"valid", "", func(story) {}},
		{"expired", "", story.later},
		{"derived and expired", "", func(r story) { r.deriveForC(); r.later() }},
		{"a second replay", "", func(r story) { r.later(); r.sent = r.clock() }},
		{"a lapsed membership", "", func(r story) { r.later(); r.out[[2]string{"u", "w"}] = true }},
		{"valid with a lapsed membership", "", func(r story) { r.out[[2]string{"u", "w"}] = true }},
		{"revoked and issued again", "", func(r story) { r.revoke(r.grant); r.later(); r.issue(userU, agentA) }},
		{"revocations of other parties", "", func(r story) { r.revoke(r.issue(userU, agentC)); r.revoke(r.issue("us::v::1", agentA)); r.later() }},
		{"a revocation before the send", "", func(r story) {
			r.revoke(r.issue(userU, agentA))
			r.advance(time.Second)
			r.sent = r.clock()
			r.later()
		}},
		{"revoked", "revoked", func(r story) { r.revoke(r.grant) }},
		{"revoked after its expiry", "revoked", func(r story) { r.later(); r.revoke(r.grant) }},
		{"a later grant revoked", "revoked", func(r story) { r.later(); r.revoke(r.issue(userU, agentA)) }},
		{"a revoked credential", "revoked", func(r story) { r.later(); r.revokeCredential() }},
		{"derived from a revoked credential", "revoked", func(r story) { r.deriveForC(); r.later(); r.revokeCredential() }},
		{"a removal", "removed", func(r story) { r.later(); r.removed = true }},
		{"valid with a removal", "removed", func(r story) { r.removed = true }},
		{"denied to the subject", "lacks permission", func(r story) { r.later(); r.to = "event::w" }},
		{"no longer stored", "no grant", story.purge},
		{"only a later grant that has expired", "no grant", func(r story) { r.purge(); r.issue(userU, agentA); r.later() }},
		{"another sender", "no grant", func(r story) { r.sender = agentC }},
		{"another subject", "no grant", func(r story) { r.subject = r.s.find(r.issue("us::v::1", agentC)).onBehalf }},
		{"outside the terms", "no grant", func(r story) { r.later(); r.to, r.workspace = "ag::x::i::b", "x" }},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := &replayStory{world: newWorld(), t: t, sender: agentA, to: agentB, workspace: "w"}
			r.s = r.service(t, func(o *Options) { o.Members = r })
			r.grant = r.issue(userU, agentA)
			r.subject, r.sent = r.s.find(r.grant).onBehalf, r.clock()
			c.then(r)
			to, err := address.Parse(r.to)
			if err != nil {
				t.Fatal(err)
			}
			denied := r.s.CheckReplay(t.Context(), r.caller(t, r.sender).Principal, r.subject, to, r.workspace, r.sent)
			if (denied == nil) != (c.denial == "") || denied != nil && !strings.Contains(denied.Message, c.denial) {
				t.Errorf("got %v, want %q", denied, c.denial)
			}
		})
	}
}
