package kv

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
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

func TestUserWithoutAScopeIsRejected(t *testing.T) {
	t.Parallel()
	b, c := newFixture(t, nil), agent("w", "a", "1")
	c.Foreign = true
	op := put("k", "v")
	b.do(c, op)
	op.UserId = "u"
	b.rejected(c, op, wireerr.InvalidArgument, "user_id")
	op.Scope = aetherv1.KVOperation_SCOPE_GLOBAL
	b.do(c, op)
}
