package kv

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/acltest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

// fixture is a service on an embedded store, with a clock that the test can advance.
type fixture struct {
	t     *testing.T
	s     *Service
	store store.KV
	ahead atomic.Int64
	rules rules
}

// rules maps "action name" to an effect.
type rules map[string]acl.Effect

func (r rules) EffectOn(_ string, action acl.Action, name string) acl.Effect {
	return r[action.String()+" "+name]
}

// memberList lists the users of workspace w.
type memberList []string

func (p memberList) InWorkspace(user, ws string) bool { return ws == "w" && slices.Contains(p, user) }

func (p memberList) Lapse(_, _ string) acl.Lapse { return acl.NoLapse }

func (p memberList) LapseInAny(string, acl.WorkspaceSet) acl.Lapse { return acl.NoLapse }

func (p memberList) InAny(user string, set acl.WorkspaceSet) bool {
	return set.Covers("w") && slices.Contains(p, user)
}

func (p memberList) Barred(string, string) bool { return false }

type spaces []string

func (s spaces) Check(name string) (uint32, bool) { return 0, slices.Contains(s, name) }

func newFixture(t *testing.T, change func(*Options)) *fixture {
	t.Helper()
	b := &fixture{t: t, rules: rules{}}
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "aether.db"))
	now := func() time.Time { return time.Now().Add(time.Duration(b.ahead.Load())) }
	st, err := sqlite.Open(context.Background(), file, sqlite.Options{Now: now})
	if err != nil {
		t.Fatal(err)
	}
	b.store = st
	o := Options{Store: st, Rules: b.rules, Members: memberList{"u"}, Spaces: spaces{"w", "x"}, CheckpointTTL: time.Hour}
	if change != nil {
		change(&o)
	}
	b.s = New(o)
	t.Cleanup(func() {
		_ = file.Close()
	})
	return b
}

func agent(ws, impl, spec string) *Caller {
	a, err := address.Agent(ws, impl, spec)
	if err != nil {
		panic(err)
	}
	return &Caller{Principal: acl.Principal{Kind: acl.Agent, Address: a, Workspace: ws, Workspaces: acl.Workspaces(ws)}, Identity: a.String(), Implementation: impl}
}

func service(impl string, covers acl.WorkspaceSet) *Caller {
	a, err := address.Service(impl, "1")
	if err != nil {
		panic(err)
	}
	return &Caller{Principal: acl.Principal{Kind: acl.Service, Address: a, Workspaces: covers}, Identity: a.String(), Implementation: impl}
}

func (b *fixture) try(c *Caller, op *aetherv1.KVOperation) (*aetherv1.KVResponse, *wireerr.Error) {
	o, err := b.s.Prepare(c, op)
	if err != nil {
		return nil, err
	}
	return o.Run(context.Background())
}

func (b *fixture) do(c *Caller, op *aetherv1.KVOperation) *aetherv1.KVResponse {
	b.t.Helper()
	r, err := b.try(c, op)
	if err != nil {
		b.t.Fatalf("%v: %v", op, err)
	}
	if !r.GetSuccess() {
		b.t.Fatalf("%v: no success", op)
	}
	return r
}

func (b *fixture) rejected(c *Caller, op *aetherv1.KVOperation, code wireerr.Code, text string) {
	b.t.Helper()
	r, err := b.try(c, op)
	if err == nil || err.Code != code || !strings.Contains(err.Message, text) {
		b.t.Errorf("%.200v: %.100v, %v, want %s with %q", op, r, err, code, text)
	}
}

func put(key, value string) *aetherv1.KVOperation {
	return &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_PUT, Key: key, Value: []byte(value)}
}

func get(key string) *aetherv1.KVOperation { return &aetherv1.KVOperation{Key: key} }

func (b *fixture) value(c *Caller, key, want string) {
	b.t.Helper()
	if got := b.do(c, get(key)).GetValue(); string(got) != want {
		b.t.Errorf("%s is %.60q, want %.60q", key, got, want)
	}
}

func op(kind aetherv1.KVOperation_OpType, key string) *aetherv1.KVOperation {
	return &aetherv1.KVOperation{Op: kind, Key: key}
}

var a = agent("w", "i", "1")

func TestPutGetDelete(t *testing.T) {
	t.Parallel()
	b := newFixture(t, nil)
	if r := b.do(a, get("k")); r.GetValue() != nil {
		t.Errorf("a missing key: %v", r)
	}
	b.do(a, put("k", "v"))
	b.value(a, "k", "v")
	big := strings.Repeat("x", MaxValue)
	b.do(a, put(strings.Repeat("k", MaxKey), big))
	b.value(a, strings.Repeat("k", MaxKey), big)
	b.do(a, put("k", ""))
	b.value(a, "k", "")
	if !b.do(a, op(aetherv1.KVOperation_OP_TYPE_DELETE, "k")).GetApplied() || b.do(a, op(aetherv1.KVOperation_OP_TYPE_DELETE, "k")).GetApplied() {
		t.Error("DELETE did not apply exactly once")
	}
}

// Each scope is shared by exactly the callers with the same implementation, workspace, user or
// identity.
func TestScopes(t *testing.T) {
	t.Parallel()
	b := newFixture(t, nil)
	type view struct {
		caller *Caller
		user   string
		ws     string
	}
	in := func(c *Caller, user string) view { return view{c, user, ""} }
	other := agent("w", "j", "1")
	twin := agent("w", "i", "2")
	elsewhere := agent("x", "i", "1")
	sv := view{service("i", acl.All()), "u", "w"}
	svx := view{service("i", acl.All()), "u", "x"}
	for scope, c := range map[aetherv1.KVOperation_Scope]struct{ shares, apart []view }{
		aetherv1.KVOperation_SCOPE_GLOBAL:                {[]view{in(twin, ""), in(elsewhere, ""), sv, svx}, []view{in(other, "")}},
		aetherv1.KVOperation_SCOPE_WORKSPACE:             {[]view{in(twin, ""), sv}, []view{in(elsewhere, ""), in(other, ""), svx}},
		aetherv1.KVOperation_SCOPE_UNSPECIFIED:           {[]view{in(twin, ""), sv}, []view{in(elsewhere, ""), in(other, ""), svx}},
		aetherv1.KVOperation_SCOPE_USER:                  {[]view{in(twin, "u"), in(elsewhere, "u"), sv}, []view{in(twin, "v"), in(other, "u")}},
		aetherv1.KVOperation_SCOPE_USER_WORKSPACE:        {[]view{in(twin, "u"), sv}, []view{in(twin, "v"), in(other, "u"), in(elsewhere, "u"), svx}},
		aetherv1.KVOperation_SCOPE_GLOBAL_EXCLUSIVE:      {nil, []view{in(twin, ""), in(elsewhere, ""), in(other, ""), sv}},
		aetherv1.KVOperation_SCOPE_WORKSPACE_EXCLUSIVE:   {nil, []view{in(twin, ""), in(elsewhere, ""), in(other, ""), sv}},
		aetherv1.KVOperation_SCOPE_USER_SHARED:           {[]view{in(twin, "u"), in(other, "u"), sv, svx}, nil},
		aetherv1.KVOperation_SCOPE_USER_WORKSPACE_SHARED: {[]view{in(twin, "u"), in(other, "u"), sv}, []view{in(twin, "v"), in(elsewhere, "u"), svx}},
		aetherv1.KVOperation_SCOPE_WORKSPACE_SHARED:      {[]view{in(twin, ""), in(other, ""), sv}, []view{in(elsewhere, ""), svx}},
	} {
		ask := func(v view, kind aetherv1.KVOperation_OpType) *aetherv1.KVOperation {
			return &aetherv1.KVOperation{Op: kind, Scope: scope, Key: "k", UserId: v.user, Workspace: v.ws, Value: []byte("of " + scope.String())}
		}
		b.do(a, ask(in(a, "u"), aetherv1.KVOperation_OP_TYPE_PUT))
		for i, v := range append(c.shares, in(a, "u")) {
			if got := b.do(v.caller, ask(v, aetherv1.KVOperation_OP_TYPE_GET)).GetValue(); string(got) != "of "+scope.String() {
				t.Errorf("%v: %d does not see it: %q", scope, i, got)
			}
		}
		for i, v := range c.apart {
			if got := b.do(v.caller, ask(v, aetherv1.KVOperation_OP_TYPE_GET)).GetValue(); got != nil {
				t.Errorf("%v: %d sees %q", scope, i, got)
			}
		}
		// No other scope shows the key.
		b.do(a, ask(in(a, "u"), aetherv1.KVOperation_OP_TYPE_DELETE))
		for other := range scopeNames {
			if r := b.do(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_LIST, Scope: other, UserId: "u"}); len(r.GetKeys()) > 0 {
				t.Errorf("%v shows %q of %v", other, r.GetKeys(), scope)
			}
		}
	}
}

func TestKeyPermissions(t *testing.T) {
	t.Parallel()
	b := newFixture(t, nil)
	for _, kind := range acltest.Kinds() {
		c := &Caller{Principal: acl.Principal{Kind: kind, Workspace: "w", Workspaces: acl.Workspaces("w")}, Identity: "x::" + kind.String(), Implementation: "i"}
		switch kind {
		case acl.User, acl.Orchestrator, acl.Bridge:
			b.rejected(c, get("k"), wireerr.InvalidPrincipal, "no keys")
			if _, err := b.s.PrepareCheckpoint(c, &aetherv1.CheckpointOperation{Key: "k"}); err == nil || err.Code != wireerr.InvalidPrincipal {
				t.Errorf("checkpoints of %s: %v", kind, err)
			}
			b.rejected(c, op(aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY, ""), wireerr.InvalidPrincipal, "no keys")
		default:
			b.do(c, put("of "+kind.String(), "v"))
		}
	}
	// Workflow engines and metrics bridges have their own keys.
	engine := &Caller{Principal: acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.Workspaces("w")}, Identity: "wfe::1", Implementation: "i"}
	if keys := b.do(engine, op(aetherv1.KVOperation_OP_TYPE_LIST, "")).GetKeys(); len(keys) != 1 || keys[0] != "of workflow_engine" {
		t.Errorf("an engine sees %q", keys)
	}
	named := func(ws string) *aetherv1.KVOperation { return &aetherv1.KVOperation{Key: "k", Workspace: ws} }
	b.do(a, named("w"))
	b.rejected(a, named("x"), wireerr.PermissionDenied, "another workspace")
	b.rejected(service("i", acl.All()), named(""), wireerr.InvalidArgument, "workspace is missing")
	b.rejected(service("i", acl.Workspaces("w", "x")), named(""), wireerr.InvalidArgument, "workspace is missing")
	b.do(service("i", acl.Workspaces("w")), named(""))
	b.rejected(service("i", acl.Workspaces("w")), named("x"), wireerr.PermissionDenied, "cover")
	b.rejected(service("i", acl.WorkspaceSet{}), named("w"), wireerr.PermissionDenied, "cover")
	b.rejected(service("i", acl.All()), named("gone"), wireerr.NotFound, "does not exist")
	shared := func(user string) *aetherv1.KVOperation {
		return &aetherv1.KVOperation{Key: "k", UserId: user, Scope: aetherv1.KVOperation_SCOPE_USER_SHARED}
	}
	b.do(a, shared("u"))
	b.rejected(a, shared("stranger"), wireerr.PermissionDenied, "not a member")
	b.rejected(agent("x", "i", "1"), shared("u"), wireerr.PermissionDenied, "not a member")
	b.do(service("i", acl.Workspaces("w")), shared("u"))
	b.rejected(service("i", acl.Workspaces("x")), shared("u"), wireerr.PermissionDenied, "not a member")
}

func TestBadInput(t *testing.T) {
	t.Parallel()
	b := newFixture(t, nil)
	long := strings.Repeat("é", MaxKey/2)
	b.do(a, put(long, "v"))
	b.rejected(a, put(long+"x", "v"), wireerr.PayloadTooLarge, "513 bytes; the limit is 512")
	b.rejected(a, put("k", strings.Repeat("v", MaxValue+1)), wireerr.PayloadTooLarge, "1048577 bytes")
	b.rejected(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_COMPARE_AND_SET, Key: "k", ExpectedValue: make([]byte, MaxValue+1)}, wireerr.PayloadTooLarge, "expected_value")
	b.rejected(a, put("", "v"), wireerr.InvalidArgument, "key is missing")
	b.rejected(a, put("a\x00b", "v"), wireerr.InvalidArgument, "zero byte")
	b.rejected(a, op(99, "k"), wireerr.InvalidArgument, "op 99")
	b.rejected(a, op(-1, "k"), wireerr.InvalidArgument, "op -1")
	for _, scope := range []aetherv1.KVOperation_Scope{9, 100, -1, 258} {
		b.rejected(a, &aetherv1.KVOperation{Key: "k", Scope: scope}, wireerr.InvalidArgument, "is unknown")
	}
	for ttl, text := range map[int64]string{-1: "negative", -1 << 63: "negative", maxTTL + 1: "hundred", 1<<63 - 1: "hundred"} {
		o := put("k", "v")
		o.Ttl = ttl
		b.rejected(a, o, wireerr.InvalidArgument, text)
	}
	for _, user := range []string{"", "a b", "us::u::1", strings.Repeat("u", 200), "*"} {
		b.rejected(a, &aetherv1.KVOperation{Key: "k", UserId: user, Scope: aetherv1.KVOperation_SCOPE_USER}, wireerr.InvalidArgument, "user_id")
	}
	b.rejected(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_LIST, Limit: -1}, wireerr.InvalidArgument, "limit")
	b.rejected(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_INCREMENT, Key: "n", DeltaValue: -1}, wireerr.InvalidArgument, "delta_value")
	b.rejected(a, op(aetherv1.KVOperation_OP_TYPE_SET_ADD, "s"), wireerr.InvalidArgument, "value is missing")
	b.rejected(a, &aetherv1.KVOperation{Key: "k", TargetIdentity: "ag::w::i::2"}, wireerr.PermissionDenied, "another identity")
	b.rejected(a, &aetherv1.KVOperation{Key: "k", Authorization: &aetherv1.AuthorizationContext{GrantId: "g"}}, wireerr.GrantInvalid, "no such grant")
	b.value(a, "k", "")
}

func TestRulesDenyKeys(t *testing.T) {
	t.Parallel()
	b := newFixture(t, nil)
	b.do(a, put("k", "v"))
	b.do(a, put("secret", "s"))
	b.rules["kv:read workspace::w::i::secret"] = acl.Deny
	b.rejected(a, get("secret"), wireerr.PermissionDenied, "kv:read")
	if keys, _ := b.list(a, &aetherv1.KVOperation{}); !slices.Equal(keys, []string{"k"}) {
		t.Errorf("listed %q", keys)
	}
	if s := b.s.Snapshot(context.Background(), a); len(s.GetWorkspaceExclusiveKv()) != 1 {
		t.Errorf("a snapshot has %v", s)
	}
	// A denied read also blocks the writes that reveal the value, but not a plain PUT.
	b.rejected(a, op(aetherv1.KVOperation_OP_TYPE_COMPARE_AND_SET, "secret"), wireerr.PermissionDenied, "kv:read")
	b.rejected(a, op(aetherv1.KVOperation_OP_TYPE_INCREMENT, "secret"), wireerr.PermissionDenied, "kv:read")
	b.do(a, put("secret", "t"))
	b.rules["kv:write workspace::w::i::k"] = acl.Deny
	for kind, actions := range requiredActions {
		if len(actions) == 1 && actions[0] == acl.ActionKVRead || kind == aetherv1.KVOperation_OP_TYPE_PURGE_IDENTITY || kind == aetherv1.KVOperation_OP_TYPE_DELETE_ENDS {
			continue
		}
		o := op(kind, "k")
		o.Value = []byte("x")
		b.rejected(a, o, wireerr.PermissionDenied, "kv:write")
	}
	b.value(a, "k", "v")
	b.rules["kv:read workspace::w::i"] = acl.Deny
	b.rejected(a, &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_LIST}, wireerr.PermissionDenied, "kv:read")
	if s := b.s.Snapshot(context.Background(), a); s.GetWorkspaceExclusiveKv() != nil || s.GetTruncated() {
		t.Errorf("a snapshot has %v", s)
	}
	for scope, name := range map[aetherv1.KVOperation_Scope]string{
		aetherv1.KVOperation_SCOPE_GLOBAL:                "global::i::k",
		aetherv1.KVOperation_SCOPE_USER:                  "user::i::u::k",
		aetherv1.KVOperation_SCOPE_USER_WORKSPACE:        "user_workspace::w::i::u::k",
		aetherv1.KVOperation_SCOPE_GLOBAL_EXCLUSIVE:      "global_exclusive::ag::w::i::1::k",
		aetherv1.KVOperation_SCOPE_WORKSPACE_EXCLUSIVE:   "workspace_exclusive::w::ag::w::i::1::k",
		aetherv1.KVOperation_SCOPE_USER_SHARED:           "user_shared::u::k",
		aetherv1.KVOperation_SCOPE_USER_WORKSPACE_SHARED: "user_workspace_shared::w::u::k",
		aetherv1.KVOperation_SCOPE_WORKSPACE_SHARED:      "workspace_shared::w::k",
	} {
		b.rules["kv:read "+name] = acl.Deny
		b.rejected(a, &aetherv1.KVOperation{Key: "k", UserId: "u", Scope: scope}, wireerr.PermissionDenied, "kv:read")
	}
	b.rules["kv:read checkpoint::ag::w::i::1::k"] = acl.Deny
	if _, err := b.s.PrepareCheckpoint(a, &aetherv1.CheckpointOperation{Op: aetherv1.CheckpointOperation_OP_TYPE_LOAD, Key: "k"}); err == nil || err.Code != wireerr.PermissionDenied {
		t.Errorf("a checkpoint: %v", err)
	}
}

func TestFailureKeepsTheCause(t *testing.T) {
	t.Parallel()
	e := Failure(wireerr.New(wireerr.Unavailable, "away").After(time.Second).With("outcome", "unknown"))
	if e.Code != wireerr.KVError || e.Message != "away" || !e.Retryable || e.RetryAfter != time.Second || e.Details["code"] != "ERR_UNAVAILABLE" || e.Details["outcome"] != "unknown" {
		t.Errorf("%+v", e)
	}
	if e := Failure(wireerr.New(wireerr.InvalidArgument, "no")); e.Retryable {
		t.Error("retryable")
	}
}
