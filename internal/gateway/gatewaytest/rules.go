package gatewaytest

import (
	"context"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/store"
)

func storeRule(r policytest.Rule) store.Rule {
	return store.Rule{Effect: r.Effect, Principal: r.Principal, Action: r.Action, Address: r.Address, Grammar: r.Grammar}
}

// AddRule adds a rule at a gateway, and returns a function that removes it.
func AddRule(t *testing.T, g *Gateway, r policytest.Rule) (remove func(*Gateway)) {
	t.Helper()
	added, err := g.Router.Rules().Add(context.Background(), storeRule(r))
	if err != nil {
		t.Fatalf("%+v: %v", r, err)
	}
	return func(g *Gateway) {
		if _, _, err := g.Router.Rules().Remove(context.Background(), added.Rule.ID); err != nil {
			t.Error(err)
		}
	}
}
