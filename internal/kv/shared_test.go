package kv

import (
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
)

func TestSharedScopesSpanImplementations(t *testing.T) {
	t.Parallel()
	b := newFixture(t, func(o *Options) { o.SharedScopes = true })
	for scope, want := range map[aetherv1.KVOperation_Scope]string{
		aetherv1.KVOperation_SCOPE_GLOBAL: "vv", aetherv1.KVOperation_SCOPE_WORKSPACE: "v", aetherv1.KVOperation_SCOPE_UNSPECIFIED: "v",
		aetherv1.KVOperation_SCOPE_USER: "", aetherv1.KVOperation_SCOPE_WORKSPACE_EXCLUSIVE: "",
	} {
		write, read := put(scope.String(), "v"), get(scope.String())
		write.Scope, write.UserId, read.Scope, read.UserId = scope, "u", scope, "u"
		b.do(agent("w", "a", "1"), write)
		if got := string(b.do(agent("w", "b", "1"), read).GetValue()) + string(b.do(agent("x", "b", "1"), read).GetValue()); got != want {
			t.Errorf("%s: another implementation reads %q in two workspaces; want %q", scope, got, want)
		}
	}
}

func TestUserThatTheScopeIgnoresIsLogged(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	b := newFixture(t, func(o *Options) { o.Logger = slog.New(slog.NewTextHandler(&log, nil)) })
	for _, c := range []struct {
		scope    aetherv1.KVOperation_Scope
		user     string
		warnings int
	}{
		{aetherv1.KVOperation_SCOPE_UNSPECIFIED, "", 0},
		{aetherv1.KVOperation_SCOPE_USER, "u", 0},
		{aetherv1.KVOperation_SCOPE_UNSPECIFIED, "u", 1},
		{aetherv1.KVOperation_SCOPE_GLOBAL, "u", 2},
	} {
		op := put("k", "v")
		op.Scope, op.UserId = c.scope, c.user
		session := agent("w", "a", "1")
		session.Warned = new(atomic.Bool)
		b.do(session, op)
		b.do(session, op)
		if got := strings.Count(log.String(), "all users share its scope"); got != c.warnings {
			t.Errorf("%v with user %q: %d warnings, want %d", c.scope, c.user, got, c.warnings)
		}
	}
}

func TestOneClientHidesNoOtherWarningOfALapsedRule(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	b := newFixture(t, func(o *Options) {
		o.SharedScopes, o.Logger = true, slog.New(slog.NewTextHandler(&log, nil))
		o.Rules = rules{"kv:write global::noisy::k": acl.Deny, "kv:write global::quiet::k": acl.Deny}
	})
	op := put("k", "v")
	op.Scope = aetherv1.KVOperation_SCOPE_GLOBAL
	for range 30 {
		b.do(agent("w", "noisy", "1"), op)
	}
	b.do(agent("w", "quiet", "1"), op)
	if strings.Count(log.String(), "global::noisy") == 30 || !strings.Contains(log.String(), "global::quiet") {
		t.Errorf("want some warnings about noisy, and one about quiet:\n%s", &log)
	}
}

func TestRuleThatSharedScopesDisableIsLogged(t *testing.T) {
	t.Parallel()
	var log strings.Builder
	b := newFixture(t, func(o *Options) {
		o.SharedScopes, o.Logger = true, slog.New(slog.NewTextHandler(&log, nil))
		o.Rules = rules{"kv:write global::a::k::1": acl.Deny, "kv:write workspace::w::a::k::1": acl.Deny}
	})
	for scope, want := range map[aetherv1.KVOperation_Scope]string{
		aetherv1.KVOperation_SCOPE_GLOBAL:    "old_prefix=global::a new_prefix=global\n",
		aetherv1.KVOperation_SCOPE_WORKSPACE: "old_prefix=workspace::w::a new_prefix=workspace_shared::w\n",
	} {
		for _, key := range []string{"k::1", "k::2"} {
			log.Reset()
			op := put(key, "v")
			op.Scope = scope
			b.do(agent("w", "a", "1"), op)
			if strings.Contains(log.String(), want) != (key == "k::1") {
				t.Errorf("%v, key %s: the log has %q", scope, key, &log)
			}
		}
	}
}
