package kv

import (
	"context"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// preparePurge validates PURGE_IDENTITY. Purging another identity needs an allow rule.
func (o *Operation) preparePurge() *wireerr.Error {
	c := o.caller
	if err := c.checkKind(); err != nil {
		return err
	}
	o.target = o.op.GetTargetIdentity()
	own := o.target == "" || o.target == c.Identity
	if own {
		o.target = c.Identity
	}
	if len(o.target) > maxIdentity || !strings.Contains(o.target, "::") { // rejects a bare user id
		return wireerr.New(wireerr.InvalidArgument, "target_identity must be an identity such as ag::workspace::impl::spec")
	}
	o.place.name = "identity::" + o.target
	if err := o.s.permitted(c, o.place.name, acl.ActionKVWrite); err != nil {
		return err
	}
	if !own && (o.s.o.Rules == nil || o.s.o.Rules.EffectOn(c.Identity, acl.ActionKVWrite, o.place.name) != acl.Allow) {
		return wireerr.New(wireerr.PermissionDenied, "the keys of another identity are not accessible, unless a rule allows kv:write on identity::IDENTITY")
	}
	return nil
}

// maxIdentity exceeds the size of any identity string.
const maxIdentity = 1024

// purge removes all keys and checkpoints of an identity, and returns their number.
func (o *Operation) purge(ctx context.Context) (*aetherv1.KVResponse, *wireerr.Error) {
	var n int64
	var err error
	if c := o.caller; o.target == c.Identity && c.Principal.Kind == acl.WorkflowEngine && !c.Principal.Workspaces.IsAll() {
		n, err = o.s.purgeEngine(ctx, c)
	} else {
		n, err = o.s.o.Store.PurgeKV(ctx, o.target)
	}
	if err != nil {
		return nil, o.s.storeError("PURGE_IDENTITY", err, true)
	}
	return &aetherv1.KVResponse{Success: true, CounterValue: n, Applied: n > 0}, nil
}
