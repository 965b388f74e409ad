package grants

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A denialCase begins with a user's grant to agentA, with which that agent may reach agentB. A test changes one
// thing. It checks the denial's text, because another check would often deny the same request.
type denialCase struct {
	*replayStory
	acl.Rules
	// deniedAddress is the address for which a rule denies everything.
	deniedAddress string
	// found replaces the result of a session's lookup.
	found         *presence.SessionInfo
	authorization *aetherv1.AuthorizationContext
}

type exchangeRequest = aetherv1.AuthorityGrantExchangeRequest

func newDenialCase(t *testing.T) *denialCase {
	d := &denialCase{replayStory: &replayStory{world: newWorld(), t: t, sender: agentA, to: agentB, workspace: "w"}}
	d.s = d.service(t, func(o *Options) { o.Members, o.Rules, o.Presence = d, d, d })
	d.reissue(userU, nil)
	return d
}

func (d *denialCase) Effect(_ *acl.Principal, _ acl.Action, a address.Address) acl.Effect {
	if a.String() == d.deniedAddress {
		return acl.Deny
	}
	return acl.NoEffect
}

func (d *denialCase) Find(ctx context.Context, id string) (presence.SessionInfo, error) {
	if d.found != nil {
		return *d.found, nil
	}
	return d.world.Find(ctx, id)
}

func (d *denialCase) use(grant string) {
	d.grant, d.authorization = grant, &aetherv1.AuthorizationContext{GrantId: grant}
}

func (d *denialCase) reissue(subject string, change func(*exchangeRequest)) {
	d.use(d.s.mustGrant(d.t, d.caller(d.t, subject, "w"), exchangeOp(change)).GetGrantId())
}

// passOn lets the sender delegate its grant to agentC, which becomes the sender.
func (d *denialCase) passOn() {
	d.use(d.s.mustGrant(d.t, d.caller(d.t, d.sender, "w"), deriveOp(d.grant, agentC, nil)).GetGrantId())
	d.sender = agentC
}

func (d *denialCase) operate(by string, op *aetherv1.AuthorityGrantOperation) *wireerr.Error {
	_, err := d.s.Operate(d.t.Context(), d.caller(d.t, by, "w"), op)
	return err
}

// try uses the grant in one way.
func (d *denialCase) try(way string) (err *wireerr.Error) {
	ctx, c := d.t.Context(), d.caller(d.t, d.sender, "w")
	to, _ := address.Parse(d.to) // an empty text is no address
	switch way {
	case "send":
		_, _, err = d.s.Authorize(c.Principal, c.Session, d.authorization, to, d.workspace)
	case "http":
		_, _, err = d.s.AuthorizeHTTP(c.Principal, c.Session, d.authorization, to, d.workspace)
	case "other":
		_, err = d.s.AuthorizeUse(ctx, &Use{
			Actor: c.Principal, Session: c.Session, Authorization: d.authorization,
			Operation: OperationTaskCreate, Level: LevelWrite, Workspace: d.workspace, To: to,
		})
	case "create":
		_, err = d.s.ForTask(ctx, c, d.authorization, Task{ID: "task", Workspace: d.workspace, To: to})
	case "run":
		err = d.s.CheckTask(ctx, d.grant, d.workspace, to)
	default:
		d.t.Fatalf("unknown way %q", way)
	}
	return err
}

// wantDenial expects an error that contains a text, or no error if that is empty.
func wantDenial(t *testing.T, what string, err *wireerr.Error, text string) {
	t.Helper()
	if (err == nil) != (text == "") || err != nil && !strings.Contains(err.Message, text) {
		t.Errorf("%s: got %v, want %q", what, err, text)
	}
}

func TestUseOfAGrantIsDenied(t *testing.T) {
	t.Parallel()
	const requests, all = "send http other create", "send http other create run"
	withTerms := func(change func(*exchangeRequest)) func(*denialCase) {
		return func(d *denialCase) { d.reissue(userU, change) }
	}
	offlineAudience := func(kind, identity string) func(*denialCase) {
		return func(d *denialCase) {
			id, session := identity, d.caller(d.t, identity, "w").Session
			if kind == audienceSession {
				id = session
			}
			d.reissue(userU, func(r *exchangeRequest) { r.AudienceType, r.AudienceId, r.ValidWhileAudienceActive = kind, id, true })
			d.sender = identity
			d.passOn()
			d.mu.Lock()
			defer d.mu.Unlock()
			delete(d.sessions, session)
		}
	}
	for _, c := range []struct {
		name, ways, denial string
		change             func(*denialCase)
	}{
		{"control", all, "", func(*denialCase) {}},
		{"no authorization", requests, "", func(d *denialCase) { d.authorization = nil }},
		{"unknown grant", all, "no such grant", func(d *denialCase) { d.use("unknown") }},
		{"revoked grant", all, "revoked", func(d *denialCase) { d.revoke(d.grant) }},
		{"direct mode", requests, "is direct", func(d *denialCase) { d.authorization.AuthorityMode = Direct }},
		{"another subject", requests, "does not match", func(d *denialCase) { d.authorization.Subject = ref{"user", "v"}.wire() }},
		{"its own id with another type", requests, "names no grant", func(d *denialCase) {
			d.authorization = &aetherv1.AuthorizationContext{Subject: ref{"service", agentA}.wire()}
		}},
		{"another user", requests, "no such grant", func(d *denialCase) {
			d.reissue(userU, func(r *exchangeRequest) { r.AudienceType, r.AudienceId = "user", "v" })
			d.sender = "us::x::1"
		}},
		{"another session", requests, "no such grant", func(d *denialCase) {
			d.found = &presence.SessionInfo{SessionID: "earlier", Names: []string{agentA}}
			d.reissue(userU, func(r *exchangeRequest) { r.AudienceType, r.AudienceId = audienceSession, "earlier" })
		}},
		{"another operation", requests, "does not cover", withTerms(func(r *exchangeRequest) { r.OperationScope = []string{"status:read"} })},
		{"a lower level", requests, "access level", withTerms(func(r *exchangeRequest) { r.MaxAccessLevel = LevelRead })},
		{"another workspace", requests, "does not cover workspace", func(d *denialCase) { d.workspace = "v" }},
		{"a target in another workspace", requests, "does not cover workspace", func(d *denialCase) { d.to = "ag::v::i::b" }},
		{"no workspace", requests, "certain workspaces", func(d *denialCase) { d.workspace, d.to = "", "sv::i::s" }},
		{"no address", "other create", "certain addresses", func(d *denialCase) {
			d.reissue(userU, func(r *exchangeRequest) {
				r.ResourceScope = []*aetherv1.ACLAuthorityGrantResourceScopeEntry{{ResourceType: "address", Patterns: []string{agentB}}}
			})
			d.to = ""
		}},
		{"a user in no workspace", "send other run", "subject is a user", func(d *denialCase) {
			op := exchangeOp(func(r *exchangeRequest) { r.WorkspaceScope = []string{"w", "v"} })
			d.use(d.s.mustGrant(d.t, d.caller(d.t, userU, "w", "v"), op).GetGrantId())
			d.workspace = ""
		}},
		{"a lapsed member", all, "not a member", func(d *denialCase) { d.out[[2]string{"u", "w"}] = true }},
		{"a removed member", all, "not a member", func(d *denialCase) { d.removed = true }},
		{"a subject of another workspace", "run", "no access to workspace", func(d *denialCase) {
			d.reissue(agentC, nil)
			d.workspace = "v"
		}},
		{"a target that is closed to the subject", "send http create run", "lacks permission", func(d *denialCase) { d.to = "sv::i::s" }},
		{"a rule against the subject's metrics", "send", "lacks permission", func(d *denialCase) {
			d.reissue(agentC, nil)
			d.to, d.deniedAddress = "metric::*", "metric::w"
		}},
		{"the parent's agent is offline", all, "not connected", offlineAudience("agent", agentA)},
		{"the parent's worker is offline", all, "not connected", offlineAudience("task", "tu::w::i::a")},
		{"the parent's window is closed", all, "not connected", offlineAudience(audienceSession, "us::v::1")},
	} {
		t.Run(c.name, func(t *testing.T) {
			d := newDenialCase(t)
			c.change(d)
			for way := range strings.FieldsSeq(c.ways) {
				wantDenial(t, way, d.try(way), c.denial)
			}
		})
	}
}

func TestIssueOfAGrantIsDenied(t *testing.T) {
	t.Parallel()
	d := newDenialCase(t)
	toSession := exchangeOp(func(r *exchangeRequest) { r.AudienceType, r.AudienceId = audienceSession, "s" })
	for name, found := range map[string]presence.SessionInfo{
		"an ended session":   {SessionID: "s", Names: []string{agentA}, Ended: true},
		"a replaced session": {SessionID: "next", Names: []string{agentA}},
		"no name":            {SessionID: "s"},
		"no identity":        {SessionID: "s", Names: []string{"x::y"}},
	} {
		d.found = &found
		wantDenial(t, name, d.operate(userU, toSession), "not a connected session")
	}
	wantDenial(t, "an unknown parent", d.operate(agentA, deriveOp("unknown", agentB, nil)), "no such grant")

	d.deniedAddress = agentB
	wantDenial(t, "a rule", d.operate(userU, exchangeOp(func(r *exchangeRequest) { r.AudienceId = agentB })), "no grant may be issued")
	wantDenial(t, "a rule against a derived grant", d.operate(agentA, deriveOp(d.grant, agentB, nil)), "no grant may be issued")

	d.reissue(userU, func(r *exchangeRequest) { r.RemainingHops = 1 })
	further := deriveOp(d.grant, agentC, func(r *aetherv1.AuthorityGrantDeriveRequest) { r.MayDelegate = true })
	wantDenial(t, "a hop beyond the last", d.operate(agentA, further), "remaining_hops")
	d.passOn()
	wantDenial(t, "no hop", d.operate(agentC, deriveOp(d.grant, "ag::w::i::d", nil)), "may not be delegated")

	service := d.caller(t, "sv::i::s")
	service.Principal.Workspaces = acl.Workspaces()
	_, err := d.s.Operate(t.Context(), service, exchangeOp(nil))
	wantDenial(t, "no workspace", err, "covers no workspace")
	wider := exchangeOp(func(r *exchangeRequest) { r.WorkspaceScope = []string{"v"} })
	wantDenial(t, "another workspace", d.operate("sv::i::s", wider), "does not cover")

	d.removed = true
	wantDenial(t, "a removed user", d.operate(userU, exchangeOp(nil)), "not a member")
}

// An agent's own tasks need no hop, so only the depth ends their chain.
func TestChainOfOwnTasksEndsAfterEightGrants(t *testing.T) {
	t.Parallel()
	d := newDenialCase(t)
	for i, denial := range append(make([]string, 8), "already has 8 grants") {
		g, err := d.s.ForTask(t.Context(), d.caller(t, agentA), d.authorization, Task{ID: fmt.Sprint(i), Workspace: "w", Delegate: agentA})
		wantDenial(t, fmt.Sprint("task ", i), err, denial)
		d.use(g.GrantID)
	}
}

func TestGrantIsClosedToStrangersAndAfterItsEnd(t *testing.T) {
	t.Parallel()
	d := newDenialCase(t)
	root := d.grant
	resolve := func(audienceType string) *wireerr.Error {
		_, err := d.s.Resolve(t.Context(), d.caller(t, agentA), &aetherv1.ResolveAuthorityRequest{GrantId: root, AudienceType: audienceType})
		return err
	}
	renew := func(id string) *wireerr.Error {
		return d.operate(agentA, &aetherv1.AuthorityGrantOperation{
			Op: aetherv1.AuthorityGrantOperation_OP_TYPE_RENEW, RenewRequest: &aetherv1.ACLRenewAuthorityGrantRequest{GrantId: id, ExtendSeconds: 60},
		})
	}
	wantDenial(t, "its audience", resolve("agent"), "")
	wantDenial(t, "another audience", resolve("service"), "audience does not match")
	wantDenial(t, "a renewal beyond the limit", renew(root), "at the latest")

	d.passOn()
	revoke := &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_REVOKE, GrantId: d.grant}
	wantDenial(t, "a stranger's revocation", d.operate(agentB, revoke), "no such grant")
	wantDenial(t, "the issuer's revocation", d.operate(agentA, revoke), "")
	wantDenial(t, "a renewal after the revocation", renew(d.grant), "revoked")

	d.later()
	wantDenial(t, "a renewal after the expiry", renew(root), "expired")
	if resolve("") == nil {
		t.Error("a grant resolves a day after its expiry")
	}
}

func TestDamagedGrantsPermitNothing(t *testing.T) {
	t.Parallel()
	for _, text := range []string{`{"workspaces":["w"]} {}`, `{"workspaces":[]}`, `{"workspaces":["w"],"hops":-1}`} {
		_, err := parseTerms(text)
		if err == nil {
			t.Errorf("the terms %s are accepted", text)
		}
	}
	d := newDenialCase(t)
	stored, _, err := d.s.o.Store.Grant(t.Context(), d.grant)
	if err != nil {
		t.Fatal(err)
	}
	for _, parent := range []string{"missing", "itself"} {
		stored.ID, stored.ParentID = "itself", parent
		d.s.apply([]store.Grant{stored}, false)
		d.use(stored.ID)
		wantDenial(t, "the parent is "+parent, d.try("send"), "no longer exists")
	}
}

// Each of these revocations is seen by only one of the checks of a replay.
func TestReplayIsDeniedAfterARevocation(t *testing.T) {
	t.Parallel()
	for name, story := range map[string]func(*denialCase){
		"of the grant, before the send": func(d *denialCase) {
			d.revoke(d.grant)
			d.advance(time.Second)
			d.sent = d.clock()
		},
		"of the credential, before a second replay": func(d *denialCase) {
			d.later()
			d.revokeCredential()
			d.sent = d.clock()
		},
		"of another grant, before the expiry": func(d *denialCase) { d.revoke(d.issue(userU, agentA)) },
		"of another grant, before a second replay": func(d *denialCase) {
			d.later()
			d.revoke(d.issue(userU, agentA))
			d.advance(time.Second)
			d.sent = d.clock()
		},
		"of another grant's credential": func(d *denialCase) {
			d.issue("us::u::w2", agentA)
			d.later()
			d.mu.Lock()
			defer d.mu.Unlock()
			d.void["proof of us::u::w2"] = true
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := newDenialCase(t)
			d.subject, d.sent = d.s.find(d.grant).onBehalf, d.clock()
			story(d)
			d.later()
			to, _ := address.Parse(d.to)
			wantDenial(t, "the replay", d.s.CheckReplay(t.Context(), d.caller(t, agentA).Principal, d.subject, to, "w", d.sent), "revoked")
		})
	}
}

// A task's grant counts as active without a connected audience. The id of a session looks like that of a task.
func TestGrantOfASessionIsNotBoundToATask(t *testing.T) {
	t.Parallel()
	e := &entry{Grant: store.Grant{AudienceType: audienceSession, AudienceID: "0198c0de"}}
	if e.boundToTask() {
		t.Error("the grant would outlast its session")
	}
}
