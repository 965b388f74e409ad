package kv

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
)

func TestAnEngineKeepsItsDataWhenItGainsAWorkspace(t *testing.T) {
	t.Parallel()
	b := newFixture(t, nil)
	connect := func(identity string, workspaces ...string) *Caller {
		c := &Caller{Principal: acl.Principal{Kind: acl.WorkflowEngine, Identity: identity, Workspaces: acl.Workspaces(workspaces...)}, Identity: identity}
		home, err := b.s.Home(t.Context(), &c.Principal)
		if err != nil {
			t.Fatal(err)
		}
		c.Home = home
		return c
	}
	exclusive := func(op *aetherv1.KVOperation) *aetherv1.KVOperation {
		op.Scope = aetherv1.KVOperation_SCOPE_GLOBAL_EXCLUSIVE
		return op
	}
	for identity, data := range map[string]struct {
		write func(*Caller, string)
		read  func(*Caller) []byte
	}{
		"wfe::checkpoints": {
			func(c *Caller, value string) { b.save(c, "k", value, 0) },
			func(c *Caller) []byte {
				return b.checkpoint(c, &aetherv1.CheckpointOperation{Op: aetherv1.CheckpointOperation_OP_TYPE_LOAD, Key: "k"}).GetData()
			},
		},
		"wfe::keys": {
			func(c *Caller, value string) { b.do(c, exclusive(put("k", value))) },
			func(c *Caller) []byte { return b.do(c, exclusive(get("k"))).GetValue() },
		},
	} {
		data.write(connect(identity, "w"), "first")
		data.write(connect(identity, "x"), "second")
		for want, workspaces := range map[string][]string{"first": {"a", "w"}, "second": {"a", "b", "x"}, "": {"a", "b"}} {
			if got := data.read(connect(identity, workspaces...)); string(got) != want {
				t.Errorf("%s reads %q in %q, want %q", identity, got, workspaces, want)
			}
		}
	}
}
