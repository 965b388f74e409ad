package kv

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func deleteEnds(prefix string) *aetherv1.KVOperation {
	return op(aetherv1.KVOperation_OP_TYPE_DELETE_ENDS, prefix)
}

func TestEndsAreOutsideTheLimitsOfKeys(t *testing.T) {
	t.Parallel()
	b := newFixture(t, func(o *Options) { o.Keys = 1 })
	for _, key := range []string{"aether.ends/g/0", "aether.ends/g/1", "aether.ends/gg/0", "k"} {
		b.do(a, put(key, "v"))
	}
	b.do(a, deleteEnds("aether.ends/g/"))
	b.value(a, "aether.ends/g/1", "")
	b.value(a, "aether.ends/gg/0", "v")
	b.rejected(a, put("another", "v"), wireerr.QuotaExceeded, "quota")

	// No storage quota covers a key outside all workspaces.
	global := func(key string) *aetherv1.KVOperation {
		return &aetherv1.KVOperation{Op: aetherv1.KVOperation_OP_TYPE_PUT, Scope: aetherv1.KVOperation_SCOPE_GLOBAL, Key: key}
	}
	b.do(a, global("aether.ends/g/0"))
	b.rejected(a, global("aether.ends/g/1"), wireerr.QuotaExceeded, "quota")
}

func TestDeleteEndsDeletesNoOtherKeys(t *testing.T) {
	t.Parallel()
	b := newFixture(t, nil)
	for _, prefix := range []string{"k/", "aether.", "aether.ends/", "aether.ends/g"} {
		b.rejected(a, deleteEnds(prefix), wireerr.InvalidArgument, "aether.ends/GROUP/")
	}
	b.rules["kv:write workspace::w::i::aether.ends/g/"] = acl.Deny
	b.rejected(a, deleteEnds("aether.ends/g/"), wireerr.PermissionDenied, "a rule denies")
}
