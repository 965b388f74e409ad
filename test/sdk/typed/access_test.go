//go:build integration

package typed

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestAllowOpensOneAddressToOneUser(t *testing.T) {
	g, ctx := start(t, "--config", "../../../examples/app/gateway.yaml"), t.Context()
	alice, bob := g.Connect(t, client.User("alice", "tab")), g.Connect(t, client.User("bob", "tab"))
	for _, user := range []string{"", "*", "bob::tab"} {
		wantError(t, g.Issuer.Allow(ctx, user, office), client.CodeInvalidArgument, "user id")
	}
	wantError(t, g.Issuer.Allow(ctx, "bob", office, "ag::demo::office::*"), client.CodeInvalidArgument, "exact address")
	must(t, g.Issuer.Allow(ctx, "alice", office))

	_, err := alice.Send(ctx, office, nil)
	must(t, err)
	_, err = alice.Send(ctx, office+"0", nil)
	wantError(t, err, client.CodePermissionDenied, "")
	_, err = bob.Send(ctx, office, nil)
	wantError(t, err, client.CodePermissionDenied, "")
	if rules := g.Command(t, "rule", "list", "--timeout", "1m"); strings.Count(rules, "allow") != 1 {
		t.Errorf("the rules are:\n%s", rules)
	}
}
