//go:build integration

package acl_test

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// grantor sends grant requests for a peer.
type grantor struct {
	*gatewaytest.Peer
	t *testing.T
	n int
}

func (g *grantor) ask(op *aetherv1.AuthorityGrantOperation) *aetherv1.AuthorityGrantResponse {
	g.t.Helper()
	g.n++
	op.RequestId = fmt.Sprint("g", g.n)
	g.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_AuthorityGrantOp{AuthorityGrantOp: op}})
	return g.Until(func(m *aetherv1.DownstreamMessage) bool {
		return m.GetAuthorityGrant().GetRequestId() == op.GetRequestId()
	}).GetAuthorityGrant()
}

// must sends a request and expects a grant.
func (g *grantor) must(op *aetherv1.AuthorityGrantOperation) *aetherv1.ACLAuthorityGrantInfo {
	g.t.Helper()
	answer := g.ask(op)
	if !answer.GetSuccess() || answer.GetGrant().GetGrantId() == "" {
		g.t.Fatalf("%v: %v", op, answer)
	}
	return answer.GetGrant()
}

// exchangeFor returns a request for a grant that an agent may delegate twice.
func exchangeFor(agent string) *aetherv1.AuthorityGrantOperation {
	return &aetherv1.AuthorityGrantOperation{
		Op: aetherv1.AuthorityGrantOperation_OP_TYPE_EXCHANGE,
		ExchangeRequest: &aetherv1.AuthorityGrantExchangeRequest{
			WorkspaceScope: []string{"w"}, OperationScope: []string{"send"}, AudienceType: "agent", AudienceId: agent, MayDelegate: true, RemainingHops: 2,
			ResourceScope: []*aetherv1.ACLAuthorityGrantResourceScopeEntry{{ResourceType: "address", Patterns: []string{"ag::w::*", "event::w"}}},
		},
	}
}

func deriveFor(parent, agent string) *aetherv1.AuthorityGrantOperation {
	return &aetherv1.AuthorityGrantOperation{
		Op: aetherv1.AuthorityGrantOperation_OP_TYPE_DERIVE,
		DeriveRequest: &aetherv1.AuthorityGrantDeriveRequest{
			ParentGrantId: parent, Delegate: &aetherv1.PrincipalRef{PrincipalType: "agent", PrincipalId: agent},
		},
	}
}

func onGrant(op aetherv1.AuthorityGrantOperation_OpType, id string) *aetherv1.AuthorityGrantOperation {
	return &aetherv1.AuthorityGrantOperation{Op: op, GrantId: id}
}

const (
	getGrant    = aetherv1.AuthorityGrantOperation_OP_TYPE_GET
	revokeGrant = aetherv1.AuthorityGrantOperation_OP_TYPE_REVOKE
	myGrants    = aetherv1.AuthorityGrantOperation_OP_TYPE_LIST_MY_GRANTS
	grantsOnMe  = aetherv1.AuthorityGrantOperation_OP_TYPE_LIST_GRANTS_ON_ME
)

// under returns a message that is sent under a grant.
func under(grant, to, id string) *aetherv1.SendMessage {
	m := gatewaytest.Chat(to, id, id)
	m.Authorization = &aetherv1.AuthorizationContext{GrantId: grant, AuthorityMode: "on_behalf_of", Subject: &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: "u"}}
	return m
}

func agentOf(t *testing.T, g *gatewaytest.Gateway, spec string) *grantor {
	t.Helper()
	return &grantor{Peer: gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", spec)), t: t}
}

func userOf(t *testing.T, g *gatewaytest.Gateway, user string) *grantor {
	t.Helper()
	return &grantor{Peer: gatewaytest.MustDial(t, g.Addr, g.UserToken(user, "w"), gatewaytest.UserInit(user, "1")), t: t}
}

// A user lets an agent act on their behalf. The receiver sees the subject, and a send needs the
// permissions of both.
func TestActingOnBehalf(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	user, agent, other := userOf(t, g, "u"), agentOf(t, g, "1"), agentOf(t, g, "2")
	grant := user.must(exchangeFor(gatewaytest.Echo))
	if grant.GetSubject().GetPrincipalId() != "u" || grant.GetDelegate().GetPrincipalId() != gatewaytest.Echo || grant.GetRootGrantId() != grant.GetGrantId() {
		t.Errorf("made %v", grant)
	}
	if code := gatewaytest.SendCode(agent.Peer, under(grant.GetGrantId(), "ag::w::echo::2", "one")); code != "" {
		t.Fatalf("under the grant: %s", code)
	}
	m := other.Message()
	want := &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: "u"}
	if !proto.Equal(m.GetOnBehalfSubject(), want) || m.GetSourceTopic() != gatewaytest.Echo {
		t.Errorf("delivered %v", m)
	}
	if code := gatewaytest.SendCode(agent.Peer, gatewaytest.Chat("ag::w::echo::2", "two", "two")); code != "" {
		t.Fatalf("without a grant: %s", code)
	}
	if m := other.Message(); m.GetOnBehalfSubject() != nil {
		t.Errorf("delivered %v", m)
	}
	forged := under(grant.GetGrantId(), "ag::w::echo::2", "x")
	forged.Authorization.Subject.PrincipalId = "somebody"
	direct := under(grant.GetGrantId(), "ag::w::echo::2", "x")
	direct.Authorization.AuthorityMode = "direct"
	none := under("", "ag::w::echo::2", "x")
	for name, c := range map[string]struct {
		as   *grantor
		m    *aetherv1.SendMessage
		code string
	}{
		"denied to the user":        {agent, event(under(grant.GetGrantId(), "event::w", "x")), "ERR_GRANT_INVALID"},
		"outside the patterns":      {agent, under(grant.GetGrantId(), "ga::w", "x"), "ERR_GRANT_INVALID"},
		"denied to the agent":       {agent, under(grant.GetGrantId(), "sv::i::s", "x"), "ERR_PERMISSION_DENIED"},
		"another workspace":         {agent, under(grant.GetGrantId(), "ag::v::echo::2", "x"), "ERR_PERMISSION_DENIED"},
		"another principal's grant": {other, under(grant.GetGrantId(), gatewaytest.Echo, "x"), "ERR_GRANT_INVALID"},
		"no such grant":             {agent, under("gr_none", gatewaytest.Echo, "x"), "ERR_GRANT_INVALID"},
		"another subject":           {agent, forged, "ERR_GRANT_INVALID"},
		"for itself":                {agent, direct, "ERR_INVALID_ARGUMENT"},
		"for another without grant": {agent, none, "ERR_GRANT_INVALID"},
	} {
		if code := gatewaytest.SendCode(c.as.Peer, c.m); code != c.code {
			t.Errorf("%s: %q, want %s", name, code, c.code)
		}
	}
	// To other principals the grant appears not to exist.
	for _, op := range []*aetherv1.AuthorityGrantOperation{onGrant(getGrant, grant.GetGrantId()), onGrant(revokeGrant, grant.GetGrantId()), deriveFor(grant.GetGrantId(), "ag::w::echo::9")} {
		mine := other.ask(op)
		nothing := proto.CloneOf(op)
		nothing.GrantId = "gr_none"
		if nothing.GetDeriveRequest() != nil {
			nothing.DeriveRequest.ParentGrantId = "gr_none"
		}
		if none := other.ask(nothing); mine.GetSuccess() || mine.GetError() != none.GetError() || mine.GetMessage() != none.GetMessage() {
			t.Errorf("%v: %v, and of none %v", op.GetOp(), mine, none)
		}
	}
	// A grant depends on its subject's permissions, so removing the user from the workspace voids
	// it.
	check(t, g.Router.Workspaces().SetOverride(context.Background(), "w", "u", store.OverrideOut))
	testwait.Eventually(t, "the removal of the user", func() bool {
		return gatewaytest.SendCode(agent.Peer, under(grant.GetGrantId(), "ag::w::echo::2", "late")) == "ERR_GRANT_INVALID"
	})
}

func event(m *aetherv1.SendMessage) *aetherv1.SendMessage {
	m.MessageType = aetherv1.MessageType_MESSAGE_TYPE_EVENT
	return m
}

// Gateways share grants through PostgreSQL. A new grant is valid at the other gateway at once, and
// sends keep their order. A revocation voids the grant and its derived grants everywhere within two
// seconds.
func TestGrantsOnTwoGateways(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	// With a log each, the gateways would keep resetting each other's backlog index.
	database, sharedLog := testservices.PostgresLike(t, gatewaytest.MigrateUp), gatewaytest.Shared(t)
	start := func() *gatewaytest.Gateway {
		s, err := postgres.Open(ctx, database.URL(), postgres.Options{})
		check(t, err)
		t.Cleanup(func() { _ = s.Close() })
		return gatewaytest.Start(t, sharedLog, func(o *gateway.Options) {
			o.Store = s
		})
	}
	a, b := start(), start()
	user := userOf(t, a, "u")
	first, second, reader := agentOf(t, b, "1"), agentOf(t, b, "2"), agentOf(t, b, "4")
	third := agentOf(t, a, "3")
	const to, toReader = "ag::w::echo::3", "ag::w::echo::4"

	// The message under the grant waits for the lookup, and later messages wait behind it.
	grant := user.must(exchangeFor(gatewaytest.Echo))
	first.Send(under(grant.GetGrantId(), toReader, "1"))
	first.Send(gatewaytest.Chat(toReader, "2", "2"))
	first.Send(under(grant.GetGrantId(), toReader, "3"))
	for i := 1; i <= 3; i++ {
		m := reader.Message()
		if string(m.GetPayload()) != fmt.Sprint(i) || (m.GetOnBehalfSubject() == nil) != (i == 2) {
			t.Fatalf("message %d: %v", i, m)
		}
	}
	passOn := deriveFor(grant.GetGrantId(), "ag::w::echo::2")
	passOn.DeriveRequest.MayDelegate = true
	derived := first.must(passOn)
	last := second.must(deriveFor(derived.GetGrantId(), to))
	if last.GetSubject().GetPrincipalId() != "u" || last.GetRootGrantId() != grant.GetGrantId() || last.GetMayDelegate() {
		t.Errorf("derived %v", last)
	}
	if code := gatewaytest.SendCode(third.Peer, under(last.GetGrantId(), "ag::w::echo::7", "at the other gateway")); code != "" {
		t.Errorf("derived at the other gateway: %s", code)
	}
	if answer := third.ask(deriveFor(last.GetGrantId(), "ag::w::echo::8")); answer.GetError() != "ERR_GRANT_INVALID" {
		t.Errorf("a hop too many: %v", answer)
	}
	if answer := second.ask(deriveFor(derived.GetGrantId(), gatewaytest.Echo)); answer.GetError() != "ERR_GRANT_INVALID" {
		t.Errorf("delegated back to an earlier delegate: %v", answer)
	}

	if revoked := user.must(onGrant(revokeGrant, grant.GetGrantId())); !revoked.GetRevoked() {
		t.Errorf("revoked %v", revoked)
	}
	// One refresh of the cache brings the revocation of the grant and of its derived grants. The
	// feed's tests cover how soon that refresh happens.
	for _, g := range []*gatewaytest.Gateway{a, b} {
		check(t, g.Grants.Lookup(ctx))
	}
	for peer, id := range map[*grantor]string{first: grant.GetGrantId(), second: derived.GetGrantId(), third: last.GetGrantId()} {
		peer.Send(under(id, "ag::w::echo::7", "revoked"))
		var told *aetherv1.AuthorityGrantRevocation
		code := ""
		peer.Until(func(m *aetherv1.DownstreamMessage) bool {
			if m.GetAuthorityGrantRevocation().GetGrantId() == id {
				told = m.GetAuthorityGrantRevocation()
			}
			if m.GetReceipt() != nil || m.GetError() != nil {
				code = cmp.Or(m.GetError().GetCode(), "stored")
			}
			return told != nil && code != ""
		})
		if code != "ERR_GRANT_INVALID" {
			t.Errorf("revoked, and looked up: %s", code)
		}
		if !told.GetCascade() || told.GetRootGrantId() != grant.GetGrantId() || told.GetRevokedAt() == 0 {
			t.Errorf("told %v", told)
		}
	}
	if answer := user.ask(onGrant(revokeGrant, grant.GetGrantId())); !answer.GetSuccess() {
		t.Errorf("revoked once more: %v", answer)
	}

	// Revoking the user's credential voids the grants that were issued with it.
	other := user.must(exchangeFor(gatewaytest.Echo))
	testwait.Eventually(t, "the grant is known", func() bool {
		return gatewaytest.SendCode(first.Peer, under(other.GetGrantId(), "ag::w::echo::7", "before")) == ""
	})
	check(t, a.Trust.Revoke(ctx, store.Revocation{What: store.RevokedUser, ID: "u"}))
	testwait.Eventually(t, "the grant is void", func() bool {
		return gatewaytest.SendCode(first.Peer, under(other.GetGrantId(), "ag::w::echo::7", fmt.Sprint(time.Now().UnixNano()))) == "ERR_GRANT_INVALID"
	})
}

// A grant that is bound to a session ends with it, and so do its derived grants.
func TestGrantEndsWithItsSession(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	user, first, second := userOf(t, g, "u"), agentOf(t, g, "1"), agentOf(t, g, "2")
	op := exchangeFor("")
	op.ExchangeRequest.AudienceType, op.ExchangeRequest.AudienceId = "session", first.SessionID()
	op.ExchangeRequest.ValidWhileAudienceActive = true
	grant := user.must(op)
	if grant.GetDelegate().GetPrincipalId() != gatewaytest.Echo {
		t.Errorf("made %v", grant)
	}
	derived := first.must(deriveFor(grant.GetGrantId(), "ag::w::echo::2"))
	if code := gatewaytest.SendCode(second.Peer, under(derived.GetGrantId(), "ag::w::echo::7", "1")); code != "" {
		t.Errorf("while the session lasts: %s", code)
	}
	_ = first.Leave()
	second.Until(func(m *aetherv1.DownstreamMessage) bool {
		return m.GetAuthorityGrantRevocation().GetGrantId() == derived.GetGrantId()
	})
	if code := gatewaytest.SendCode(second.Peer, under(derived.GetGrantId(), "ag::w::echo::7", "2")); code != "ERR_GRANT_INVALID" {
		t.Errorf("when it has ended: %q", code)
	}
	again := agentOf(t, g, "1")
	if code := gatewaytest.SendCode(again.Peer, under(grant.GetGrantId(), "ag::w::echo::7", "3")); code != "ERR_GRANT_INVALID" {
		t.Errorf("another session: %q", code)
	}
	own := user.ask(&aetherv1.AuthorityGrantOperation{Op: grantsOnMe, ListRequest: &aetherv1.AuthorityGrantListRequest{IncludeRevoked: true, Limit: 1}})
	if own.GetTotal() != 2 || len(own.GetGrants()) != 1 || !own.GetGrants()[0].GetRevoked() {
		t.Errorf("listed %v", own)
	}
	if mine := again.ask(&aetherv1.AuthorityGrantOperation{Op: myGrants}); mine.GetTotal() != 0 {
		t.Errorf("listed %v", mine)
	}
}

// A rule can forbid issuing grants. It does not end existing ones.
func TestRuleDeniesIssuingGrants(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	user := userOf(t, g, "u")
	_, err := g.Router.Rules().Add(context.Background(), store.Rule{Effect: "deny", Principal: "us::*::*", Action: "grant:issue", Address: "ag::w::echo::*", Grammar: "strict"})
	check(t, err)
	if answer := user.ask(exchangeFor(gatewaytest.Echo)); answer.GetError() != "ERR_PERMISSION_DENIED" {
		t.Errorf("%v", answer)
	}
	if answer := user.ask(exchangeFor("ag::w::other::1")); !answer.GetSuccess() {
		t.Errorf("another delegate: %v", answer)
	}
	stolen := exchangeFor("ag::w::other::1")
	stolen.ExchangeRequest.SourceSessionId = userOf(t, g, "v").SessionID()
	if answer := user.ask(stolen); answer.GetError() != "ERR_PERMISSION_DENIED" {
		t.Errorf("another client's session: %v", answer)
	}
	batch := &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_BATCH_EXCHANGE, BatchExchangeRequest: &aetherv1.AuthorityGrantBatchExchangeRequest{
		Requests: []*aetherv1.AuthorityGrantExchangeRequest{exchangeFor("ag::w::other::1").GetExchangeRequest(), exchangeFor(gatewaytest.Echo).GetExchangeRequest(), exchangeFor("ag::w::other::2").GetExchangeRequest()},
	}}
	if answer := user.ask(batch); answer.GetSuccess() || len(answer.GetGrants()) != 2 || answer.GetError() != "ERR_PERMISSION_DENIED" {
		t.Errorf("%v", answer)
	}
	batch.BatchExchangeRequest.StopOnFirstError = true
	if answer := user.ask(batch); answer.GetSuccess() || len(answer.GetGrants()) != 1 {
		t.Errorf("%v", answer)
	}
}

// An agent stores a user's keys on the user's behalf, within the grant's scope. The agent's own
// keys stay separate.
func TestKeysOnBehalf(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	user, agent := userOf(t, g, "u"), agentOf(t, g, "1")
	op := exchangeFor(gatewaytest.Echo)
	op.ExchangeRequest.OperationScope, op.ExchangeRequest.ResourceScope = []string{"kv:read", "kv:write"}, nil
	grant := user.must(op).GetGrantId()
	under := func(op *aetherv1.KVOperation) *aetherv1.KVOperation {
		op.Authorization = &aetherv1.AuthorizationContext{AuthorityMode: "on_behalf_of", GrantId: grant}
		return op
	}
	write, read := under(gatewaytest.KVPut("colour", "red")), under(&aetherv1.KVOperation{Key: "colour", RequestId: "r"})
	for _, op := range []*aetherv1.KVOperation{write, read} {
		op.Scope, op.UserId = aetherv1.KVOperation_SCOPE_USER_WORKSPACE, "u"
	}
	gatewaytest.KVRequest(t, agent.Peer, write)
	if answer, err := gatewaytest.KVRequest(t, agent.Peer, read); err != nil || string(answer.GetValue()) != "red" {
		t.Errorf("read %v, %v", answer, err)
	}
	if _, err := gatewaytest.KVRequest(t, agent.Peer, under(gatewaytest.KVPut("own", "x"))); err.GetDetails()["code"] != "ERR_GRANT_INVALID" {
		t.Errorf("the agents' own keys: %v", err)
	}
	user.must(onGrant(aetherv1.AuthorityGrantOperation_OP_TYPE_REVOKE, grant))
	if _, err := gatewaytest.KVRequest(t, agent.Peer, read); err.GetDetails()["code"] != "ERR_GRANT_INVALID" {
		t.Errorf("when it is revoked: %v", err)
	}
}

// A task that an agent creates for a user carries a grant. Its worker acts for the user under that
// grant until the task ends.
func TestTaskActsForItsSubject(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	user, agent, other := userOf(t, g, "u"), agentOf(t, g, "1"), agentOf(t, g, "2")
	op := exchangeFor(gatewaytest.Echo)
	op.ExchangeRequest.OperationScope = nil
	grant := user.must(op)
	create := &aetherv1.CreateTaskRequest{
		TaskType: "job", Workspace: "w", AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: "ag::w::echo::2", RequestId: "t",
		Authorization: &aetherv1.AuthorizationContext{AuthorityMode: "on_behalf_of", GrantId: grant.GetGrantId()},
	}
	agent.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: create}})
	made := agent.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetCreateTask() != nil }).GetCreateTask()
	if !made.GetSuccess() || made.GetAuthorityGrantId() == "" || made.GetAuthorityGrantId() == grant.GetGrantId() {
		t.Fatalf("created %v", made)
	}
	if code := gatewaytest.SendCode(other.Peer, under(made.GetAuthorityGrantId(), "ag::w::echo::7", "at work")); code != "" {
		t.Errorf("the task's worker: %s", code)
	}
	if code := gatewaytest.SendCode(agent.Peer, under(made.GetAuthorityGrantId(), "ag::w::echo::7", "not its own")); code != "ERR_GRANT_INVALID" {
		t.Errorf("the task's creator: %q", code)
	}
	// The user can see and end the task that runs on their behalf.
	user.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: &aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: made.GetTaskId(), RequestId: "c",
	}}})
	if done := user.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskOp() != nil }).GetTaskOp(); !done.GetSuccess() || done.GetTask().GetSubjectId() != "u" {
		t.Errorf("cancelled %v", done)
	}
	other.Until(func(m *aetherv1.DownstreamMessage) bool {
		return m.GetAuthorityGrantRevocation().GetGrantId() == made.GetAuthorityGrantId()
	})
	if code := gatewaytest.SendCode(other.Peer, under(made.GetAuthorityGrantId(), "ag::w::echo::7", "when it has ended")); code != "ERR_GRANT_INVALID" {
		t.Errorf("when it has ended: %q", code)
	}
	// The task's grant has ended, so the task cannot be retried.
	gatewaytest.ExpectRejected(t, (&gatewaytest.TaskClient{Peer: agent.Peer}).Op(gatewaytest.OpRetry, made.GetTaskId()), "ERR_GRANT_INVALID")
	create.RequestId, create.TargetAgentId, create.Authorization.GrantId = "u", "ag::w::echo::3", "gr_none"
	agent.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: create}})
	if refused := agent.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetCreateTask() != nil }).GetCreateTask(); refused.GetErrorCode() != "ERR_GRANT_INVALID" {
		t.Errorf("under no grant: %v", refused)
	}
}

func TestAuditNamesEachRefusedGrant(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	user, agent := userOf(t, g, "u"), agentOf(t, g, "1")
	narrow, revoked := user.must(exchangeFor(gatewaytest.Echo)).GetGrantId(), user.must(exchangeFor(gatewaytest.Echo)).GetGrantId()
	user.must(onGrant(revokeGrant, revoked))
	for _, id := range []string{narrow, revoked, "gr_unknown"} {
		gatewaytest.SendCode(agent.Peer, under(id, "us::u::1", id))
	}
	operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	for _, want := range []string{"the grant does not cover the address (" + narrow + ")", "the grant was revoked (" + revoked + ")", "there is no such grant"} {
		testwait.Eventually(t, want, func() bool {
			page, _ := operator.ListAudit(t.Context(), &adminv1.ListAuditRequest{Kind: "refusal"})
			return slices.ContainsFunc(page.GetRecords(), func(r *adminv1.AuditRecord) bool { return r.GetDetail() == want })
		})
	}
}
