package grants

import (
	"context"
	"math"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestInvalidGrantRequestsAreRejected(t *testing.T) {
	t.Parallel()
	w := newWorld()
	s, u := w.service(t, nil), w.caller(t, userU, "w", "v")
	w.out[[2]string{"u", "v"}] = true
	now := w.clock().Unix()
	type wireRequest = aetherv1.AuthorityGrantExchangeRequest
	pattern := func(kind string, patterns ...string) func(*wireRequest) {
		return func(r *wireRequest) {
			r.ResourceScope = []*aetherv1.ACLAuthorityGrantResourceScopeEntry{{ResourceType: kind, Patterns: patterns}}
		}
	}
	for name, c := range map[string]struct {
		change func(*wireRequest)
		code   string
	}{
		"another client's session":  {func(r *wireRequest) { r.SourceSessionId = "session of another" }, "ERR_PERMISSION_DENIED"},
		"uncovered workspace":       {func(r *wireRequest) { r.WorkspaceScope = []string{"x"} }, "ERR_GRANT_INVALID"},
		"lost membership":           {func(r *wireRequest) { r.WorkspaceScope = []string{"w", "v"} }, "ERR_GRANT_INVALID"},
		"all workspaces":            {func(r *wireRequest) { r.WorkspaceScope = []string{"*"} }, "ERR_GRANT_INVALID"},
		"invalid workspace name":    {func(r *wireRequest) { r.WorkspaceScope = []string{"a b"} }, "ERR_INVALID_ARGUMENT"},
		"too many workspaces":       {func(r *wireRequest) { r.WorkspaceScope = make([]string, maxWorkspaces+1) }, "ERR_INVALID_ARGUMENT"},
		"unknown operation":         {func(r *wireRequest) { r.OperationScope = []string{"send", "sned"} }, "ERR_INVALID_ARGUMENT"},
		"unknown level":             {func(r *wireRequest) { r.MaxAccessLevel = 25 }, "ERR_INVALID_ARGUMENT"},
		"a negative level":          {func(r *wireRequest) { r.MaxAccessLevel = math.MinInt32 }, "ERR_INVALID_ARGUMENT"},
		"negative hops":             {func(r *wireRequest) { r.RemainingHops = -1 }, "ERR_INVALID_ARGUMENT"},
		"too many hops":             {func(r *wireRequest) { r.RemainingHops = math.MaxInt32 }, "ERR_INVALID_ARGUMENT"},
		"hops without may_delegate": {func(r *wireRequest) { r.MayDelegate = false }, "ERR_INVALID_ARGUMENT"},
		"expired":                   {func(r *wireRequest) { r.ExpiresAt = now }, "ERR_INVALID_ARGUMENT"},
		"negative expiry":           {func(r *wireRequest) { r.ExpiresAt = -1 }, "ERR_INVALID_ARGUMENT"},
		"expiry out of range":       {func(r *wireRequest) { r.ExpiresAt = math.MaxInt64 }, "ERR_INVALID_ARGUMENT"},
		"too long":                  {func(r *wireRequest) { r.ExpiresAt = now + 31*24*3600 }, "ERR_INVALID_ARGUMENT"},
		"renewable for too long":    {func(r *wireRequest) { r.RenewableUntil = now + 31*24*3600 }, "ERR_INVALID_ARGUMENT"},
		"renewable into the past":   {func(r *wireRequest) { r.RenewableUntil = now + 1 }, "ERR_INVALID_ARGUMENT"},
		"unknown audience type":     {func(r *wireRequest) { r.AudienceType = "everybody" }, "ERR_INVALID_ARGUMENT"},
		"wrong audience type":       {func(r *wireRequest) { r.AudienceType = "service" }, "ERR_INVALID_ARGUMENT"},
		"an audience without name":  {func(r *wireRequest) { r.AudienceId = "" }, "ERR_INVALID_ARGUMENT"},
		"an audience without type":  {func(r *wireRequest) { r.AudienceType = "" }, "ERR_INVALID_ARGUMENT"},
		"a pattern as an audience":  {func(r *wireRequest) { r.AudienceId = "ag::w::i::*" }, "ERR_INVALID_ARGUMENT"},
		"unknown session":           {func(r *wireRequest) { r.AudienceType, r.AudienceId = "session", "none" }, "ERR_GRANT_INVALID"},
		"unknown resource type":     {pattern("file", "x"), "ERR_INVALID_ARGUMENT"},
		"no pattern":                {pattern("address"), "ERR_INVALID_ARGUMENT"},
		"a wildcard in a segment":   {pattern("address", "ag::w::bot*"), "ERR_INVALID_ARGUMENT"},
		"an empty pattern":          {pattern("address", ""), "ERR_INVALID_ARGUMENT"},
		"a long reason":             {func(r *wireRequest) { r.Reason = strings.Repeat("x", maxReason+1) }, "ERR_INVALID_ARGUMENT"},
		"too much metadata":         {func(r *wireRequest) { r.Metadata = map[string]string{"k": strings.Repeat("x", maxMetaBytes)} }, "ERR_INVALID_ARGUMENT"},
		"a zero byte":               {func(r *wireRequest) { r.Metadata = map[string]string{"k": "\x00"} }, "ERR_INVALID_ARGUMENT"},
		"a pool as an audience":     {func(r *wireRequest) { r.AudienceType, r.AudienceId = "task", "tb::w::i" }, "ERR_INVALID_ARGUMENT"},
		"an audience without an id": {func(r *wireRequest) { r.AudienceType, r.AudienceId = "task", "" }, "ERR_INVALID_ARGUMENT"},
	} {
		if response := s.mustOperate(t, u, exchangeOp(c.change)); response.GetError() != c.code {
			t.Errorf("%s: %v, want %s", name, response, c.code)
		}
	}
	for _, op := range []aetherv1.AuthorityGrantOperation_OpType{0, 1, 3, 7, 8, 9, -1} {
		if response := s.mustOperate(t, u, &aetherv1.AuthorityGrantOperation{Op: op}); response.GetError() != "ERR_INVALID_ARGUMENT" {
			t.Errorf("op %d without a request: %v", op, response)
		}
	}
	own := s.mustOperate(t, u, &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_LIST_GRANTS_ON_ME})
	if own.GetTotal() != 0 {
		t.Errorf("rejected requests created grants: %v", own)
	}
}

func TestDerivedGrantIsNeverWider(t *testing.T) {
	t.Parallel()
	w := newWorld()
	s, u, a, b := w.service(t, nil), w.caller(t, userU, "w"), w.caller(t, agentA), w.caller(t, agentB)
	now := w.clock().Unix()
	parent := s.mustGrant(t, u, exchangeOp(func(r *aetherv1.AuthorityGrantExchangeRequest) {
		r.OperationScope, r.MaxAccessLevel, r.ExpiresAt, r.RenewableUntil = []string{"send"}, 20, now+100, now+200
		r.ResourceScope = []*aetherv1.ACLAuthorityGrantResourceScopeEntry{{ResourceType: "topic", Patterns: []string{"ag::w::i::*", "ga::w"}}}
	})).GetGrantId()
	type wireRequest = aetherv1.AuthorityGrantDeriveRequest
	patterns := func(list ...string) func(*wireRequest) {
		return func(r *wireRequest) {
			r.ResourceScope = []*aetherv1.ACLAuthorityGrantResourceScopeEntry{{ResourceType: "address", Patterns: list}}
		}
	}
	for name, c := range map[string]struct {
		delegate string
		change   func(*wireRequest)
		code     string
	}{
		"a workspace":          {agentB, func(r *wireRequest) { r.WorkspaceScope = []string{"v"} }, "ERR_GRANT_INVALID"},
		"all workspaces":       {agentB, func(r *wireRequest) { r.WorkspaceScope = []string{"*"} }, "ERR_GRANT_INVALID"},
		"an operation":         {agentB, func(r *wireRequest) { r.OperationScope = []string{"send", "kv:read"} }, "ERR_GRANT_INVALID"},
		"all operations":       {agentB, func(r *wireRequest) { r.OperationScope = []string{"*"} }, "ERR_GRANT_INVALID"},
		"the level":            {agentB, func(r *wireRequest) { r.MaxAccessLevel = 30 }, "ERR_GRANT_INVALID"},
		"all addresses":        {agentB, patterns("*"), "ERR_GRANT_INVALID"},
		"more addresses":       {agentB, patterns("ag::w::*"), "ERR_GRANT_INVALID"},
		"another address":      {agentB, patterns("ag::w::i::b", "ga::v"), "ERR_GRANT_INVALID"},
		"the expiry":           {agentB, func(r *wireRequest) { r.ExpiresAt = now + 101 }, "ERR_GRANT_INVALID"},
		"the renewal":          {agentB, func(r *wireRequest) { r.RenewableUntil = now + 201 }, "ERR_GRANT_INVALID"},
		"renewal out of range": {agentB, func(r *wireRequest) { r.RenewableUntil = math.MaxInt64 }, "ERR_INVALID_ARGUMENT"},
		"the hops":             {agentB, func(r *wireRequest) { r.MayDelegate, r.RemainingHops = true, 3 }, "ERR_GRANT_INVALID"},
		"the audience":         {agentB, func(r *wireRequest) { r.AudienceType, r.AudienceId = "agent", agentC }, "ERR_GRANT_INVALID"},
		"no delegate":          {"", nil, "ERR_INVALID_ARGUMENT"},
		"no identity":          {"ag::w::i", nil, "ERR_INVALID_ARGUMENT"},
		"back to itself":       {agentA, nil, "ERR_GRANT_INVALID"},
		"back to the subject":  {"", func(r *wireRequest) { r.Delegate = &aetherv1.PrincipalRef{PrincipalType: "USER", PrincipalId: "u"} }, "ERR_GRANT_INVALID"},
		"the subject's window": {"", func(r *wireRequest) {
			r.Delegate = &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: "us::u::w9"}
		}, "ERR_GRANT_INVALID"},
	} {
		if response := s.mustOperate(t, a, deriveOp(parent, c.delegate, c.change)); response.GetError() != c.code {
			t.Errorf("%s: %v, want %s", name, response, c.code)
		}
	}
	if response := s.mustOperate(t, b, deriveOp(parent, agentC, nil)); response.GetError() != "ERR_GRANT_INVALID" || !strings.Contains(response.GetMessage(), "no such grant") {
		t.Errorf("of another principal's grant: %v", response)
	}
	// A child may be as wide as its parent, and inherits the fields that the request omits.
	child := s.mustGrant(t, a, deriveOp(parent, agentB, func(r *wireRequest) {
		r.MayDelegate, r.RemainingHops, r.ExpiresAt, r.RenewableUntil = true, 2, now+100, now+200
	}))
	if got := child.GetResourceScope(); len(got) != 1 || len(got[0].GetPatterns()) != 2 || child.GetMaxAccessLevel() != 20 || child.GetOperationScope()[0] != "send" || child.GetWorkspaceScope()[0] != "w" {
		t.Errorf("derived %v", child)
	}
	target := s.mustGrant(t, b, &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_DERIVE_FOR_TARGET, DeriveForTargetRequest: &aetherv1.AuthorityGrantDeriveForTargetRequest{
		ParentGrantId: child.GetGrantId(), Target: &aetherv1.PrincipalRef{PrincipalType: "agent", PrincipalId: agentC},
	}})
	c := w.caller(t, agentC)
	for to, want := range map[string]string{"ag::w::i::x": "", "ga::w": "", "ag::w::other::x": "ERR_GRANT_INVALID", "gu::w": "ERR_GRANT_INVALID"} {
		if code := s.trySend(t, c, target.GetGrantId(), to, "w"); code != want {
			t.Errorf("to %s: %q, want %q", to, code, want)
		}
	}
	// The whole chain expires with its root.
	w.advance(100 * time.Second)
	if code := s.trySend(t, c, target.GetGrantId(), "ga::w", "w"); code != "ERR_GRANT_INVALID" {
		t.Errorf("expired: %q", code)
	}
}

// The limit applies to each subject separately.
func TestGrantsPerSubjectAreBounded(t *testing.T) {
	t.Parallel()
	w := newWorld()
	s := w.service(t, func(o *Options) { o.MaxPerSubject = 20 })
	u, v := w.caller(t, userU, "w"), w.caller(t, "us::v::1", "w")
	batch := &aetherv1.AuthorityGrantBatchExchangeRequest{}
	for range 21 {
		batch.Requests = append(batch.Requests, exchangeOp(nil).GetExchangeRequest())
	}
	op := &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_BATCH_EXCHANGE, BatchExchangeRequest: batch}
	if response := s.mustOperate(t, u, op); response.GetError() != "ERR_QUOTA_EXCEEDED" || len(response.GetGrants()) != 0 {
		t.Errorf("21 of 20: %v", response)
	}
	batch.Requests = batch.Requests[:20]
	if response := s.mustOperate(t, u, op); !response.GetSuccess() || len(response.GetGrants()) != 20 || response.GetTotal() != 20 {
		t.Errorf("20 of 20: %v", response.GetMessage())
	}
	if response := s.mustOperate(t, u, exchangeOp(nil)); response.GetError() != "ERR_QUOTA_EXCEEDED" {
		t.Errorf("the 21st: %v", response)
	}
	s.mustGrant(t, v, exchangeOp(nil))
	for _, n := range []int{0, maxBatch + 1} {
		batch.Requests = make([]*aetherv1.AuthorityGrantExchangeRequest, n)
		if response := s.mustOperate(t, u, op); response.GetError() != "ERR_INVALID_ARGUMENT" {
			t.Errorf("%d: %v", n, response)
		}
	}
	list := func(limit, offset int32) *aetherv1.AuthorityGrantResponse {
		t.Helper()
		return s.mustOperate(t, u, &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_LIST_GRANTS_ON_ME, ListRequest: &aetherv1.AuthorityGrantListRequest{Limit: limit, Offset: offset}})
	}
	if all, page := list(0, 0), list(7, 15); all.GetTotal() != 20 || len(all.GetGrants()) != 20 || len(page.GetGrants()) != 5 {
		t.Errorf("listed %d of %d, and %d", len(all.GetGrants()), all.GetTotal(), len(page.GetGrants()))
	}
	if list(-1, 0).GetError() != "ERR_INVALID_ARGUMENT" || list(0, -1).GetError() != "ERR_INVALID_ARGUMENT" {
		t.Error("negative numbers were accepted")
	}
}

// A task's grant passes to the assigned worker and ends with the task.
func TestGrantsOfTasks(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	w := newWorld()
	s, u, a, b := w.service(t, nil), w.caller(t, userU, "w"), w.caller(t, agentA), w.caller(t, agentB)
	id := s.mustGrant(t, u, exchangeOp(nil)).GetGrantId()
	under := &aetherv1.AuthorizationContext{GrantId: id, AuthorityMode: "on_behalf_of"}
	pool, _ := address.Parse("tb::w::i")
	for grant, want := range map[string]string{id: "u", "unknown": ""} {
		if subject, err := s.SubjectOf(ctx, &aetherv1.AuthorizationContext{GrantId: grant}); err != nil || subject.SubjectID != want {
			t.Errorf("the subject of %s is %+v, %v", grant, subject, err)
		}
	}
	made, err := s.ForTask(ctx, a, under, Task{ID: "t1", Workspace: "w", To: pool})
	if err != nil || made.SubjectID != "u" || made.RootGrantID != id || made.ParentGrantID != id {
		t.Fatalf("%+v, %v", made, err)
	}
	if code := s.trySend(t, b, made.GrantID, "ga::w", "w"); code != "ERR_GRANT_INVALID" {
		t.Errorf("before it is assigned: %q", code)
	}
	if err := s.AssignTask(ctx, "t1", agentB); err != nil {
		t.Fatal(err)
	}
	if code := s.trySend(t, b, made.GrantID, "ga::w", "w"); code != "" {
		t.Errorf("when it is assigned: %q", code)
	}
	if err := s.EndTask(ctx, "t1"); err != nil {
		t.Fatal(err)
	}
	if code := s.trySend(t, b, made.GrantID, "ga::w", "w"); code != "ERR_GRANT_INVALID" {
		t.Errorf("when it has ended: %q", code)
	}
	// A delegate without hops may run the task itself, but not give it to a pool.
	last := s.mustGrant(t, a, deriveOp(id, agentB, nil)).GetGrantId()
	under = &aetherv1.AuthorizationContext{GrantId: last}
	own, _ := address.Parse(agentB)
	if _, err := s.ForTask(ctx, b, under, Task{ID: "t2", Workspace: "w", To: own, Delegate: agentB}); err != nil {
		t.Errorf("for itself: %v", err)
	}
	if _, err := s.ForTask(ctx, b, under, Task{ID: "t3", Workspace: "w", To: pool}); err == nil {
		t.Error("it was passed on to a pool")
	}
	if none, err := s.ForTask(ctx, b, nil, Task{ID: "t4", Workspace: "w"}); err != nil || none != (store.TaskGrant{}) {
		t.Errorf("without an authorization: %+v, %v", none, err)
	}
	if _, err := s.ForTask(ctx, a, &aetherv1.AuthorizationContext{GrantId: id}, Task{ID: "t5", Workspace: "v"}); err == nil {
		t.Error("in another workspace")
	}
}

// Only the parties to a grant can resolve it.
func TestResolveGrants(t *testing.T) {
	t.Parallel()
	w := newWorld()
	s, u, a, b := w.service(t, nil), w.caller(t, userU, "w"), w.caller(t, agentA), w.caller(t, agentB)
	id := s.mustGrant(t, u, exchangeOp(nil)).GetGrantId()
	ref := func(kind, id string) *aetherv1.PrincipalRef {
		return &aetherv1.PrincipalRef{PrincipalType: kind, PrincipalId: id}
	}
	for _, c := range []struct {
		as   *Caller
		r    *aetherv1.ResolveAuthorityRequest
		want string
	}{
		{a, &aetherv1.ResolveAuthorityRequest{GrantId: id}, ""},
		{u, &aetherv1.ResolveAuthorityRequest{GrantId: id, Actor: ref("AGENT", agentA), Subject: ref("user", "u"), AudienceType: "agent", AudienceId: agentA}, ""},
		{u, &aetherv1.ResolveAuthorityRequest{GrantId: id, Actor: ref("agent", agentB)}, "ERR_GRANT_INVALID"},
		{u, &aetherv1.ResolveAuthorityRequest{GrantId: id, Actor: ref("agent", agentA), Subject: ref("user", "v")}, "ERR_GRANT_INVALID"},
		{u, &aetherv1.ResolveAuthorityRequest{GrantId: id, Actor: ref("agent", agentA), AudienceId: agentB}, "ERR_GRANT_INVALID"},
		{u, &aetherv1.ResolveAuthorityRequest{GrantId: id, Actor: ref("agent", "x")}, "ERR_INVALID_ARGUMENT"},
		{u, &aetherv1.ResolveAuthorityRequest{GrantId: id}, "ERR_GRANT_INVALID"},
		{b, &aetherv1.ResolveAuthorityRequest{GrantId: id, Actor: ref("agent", agentA)}, "ERR_NOT_FOUND"},
		{b, &aetherv1.ResolveAuthorityRequest{GrantId: "gr_none"}, "ERR_NOT_FOUND"},
	} {
		response, _ := s.Resolve(context.Background(), c.as, c.r)
		if code, _, _ := strings.Cut(response.GetError(), ":"); code != c.want || response.GetOk() != (c.want == "") {
			t.Errorf("%v: %v", c.r, response)
		}
	}
	s.mustOperate(t, u, &aetherv1.AuthorityGrantOperation{Op: aetherv1.AuthorityGrantOperation_OP_TYPE_REVOKE, GrantId: id})
	if response, _ := s.Resolve(context.Background(), a, &aetherv1.ResolveAuthorityRequest{GrantId: id}); response.GetOk() {
		t.Error("revoked and resolved")
	}
}

// An operator issues grants for offline subjects, within the subject's own permissions.
func TestOperatorIssuesGrants(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	w := newWorld()
	s, a := w.service(t, nil), w.caller(t, agentA)
	u := &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: "u"}
	request := exchangeOp(func(r *aetherv1.AuthorityGrantExchangeRequest) { r.WorkspaceScope = []string{"w"} }).GetExchangeRequest()
	g, err := s.Issue(ctx, "op", u, request)
	if err != nil || g.IssuedBy != "op" {
		t.Fatal(g, err)
	}
	for to, want := range map[string]string{"ga::w": "", "event::w": "ERR_GRANT_INVALID"} {
		if code := s.trySend(t, a, g.ID, to, "w"); code != want {
			t.Errorf("to %s: %q", to, code)
		}
	}
	service := &aetherv1.PrincipalRef{PrincipalType: "service", PrincipalId: "sv::i::s"}
	if g, err := s.Issue(ctx, "op", service, request); err != nil || s.trySend(t, a, g.ID, "gu::w", "w") == "" || s.trySend(t, a, g.ID, "ga::w", "w") != "" {
		t.Errorf("of a service: %v, %v", g, err)
	}
	for name, c := range map[string]struct {
		subject *aetherv1.PrincipalRef
		change  func(*aetherv1.AuthorityGrantExchangeRequest)
	}{
		"no workspace":   {u, func(r *aetherv1.AuthorityGrantExchangeRequest) { r.WorkspaceScope = nil }},
		"no audience":    {u, func(r *aetherv1.AuthorityGrantExchangeRequest) { r.AudienceType, r.AudienceId = "", "" }},
		"no subject":     {nil, nil},
		"all workspaces": {u, func(r *aetherv1.AuthorityGrantExchangeRequest) { r.WorkspaceScope = []string{"*"} }},
	} {
		r := exchangeOp(c.change).GetExchangeRequest()
		if c.change == nil {
			r.WorkspaceScope = []string{"w"}
		}
		if g, err := s.Issue(ctx, "op", c.subject, r); err == nil {
			t.Errorf("%s: %v", name, g)
		}
	}
	list, total, listErr := s.List(ctx, store.GrantFilter{}, 0, 10)
	if listErr != nil || total != 2 || len(list) != 2 {
		t.Errorf("%d, %v", total, listErr)
	}
	if _, n, err := s.Revoke(ctx, g.ID, "op", "why"); n != 1 || err != nil {
		t.Error(n, err)
	}
	if _, _, err := s.Revoke(ctx, "gr_none", "op", "why"); err == nil {
		t.Error("revoked an unknown grant")
	}
}
