package auth

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
)

// A schedule outlives the restart that turns workspaces.isolate on.
func TestTheRecordOfABridgeKeepsItsLimit(t *testing.T) {
	t.Parallel()
	before := &Verifier{}
	for named, want := range map[string]bool{"demo": true, "*": true, "other": false} {
		record, err := before.credential(&Claims{Kind: KindBridge, Workspaces: []string{named}, Impl: "i", Spec: "1"}, TypeToken).Record("demo", nil)
		if err != nil {
			t.Fatal(err)
		}
		c, err := before.WithIsolation(true).FromRecord(record)
		if err != nil {
			t.Fatal(err)
		}
		if p, err := c.Bind(c.Identity("demo")); err != nil || acl.CoversWorkspace(&p, "demo") != want {
			t.Errorf("a bridge of %s is %+v, %v", named, p, err)
		}
	}
}
