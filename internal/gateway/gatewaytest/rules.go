package gatewaytest

import (
	"context"
	"math"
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
	return removalOf(t, added.Rule.ID)
}

// StoreRule is [AddRule] without the checks of a new rule, which a rule of an earlier release may fail. The caller
// must refresh the gateways' rules.
func StoreRule(t *testing.T, g *Gateway, r policytest.Rule) (remove func(*Gateway)) {
	t.Helper()
	rules, isStore := g.Members.(store.Rules)
	if !isStore {
		t.Fatal("the gateway's store has no rules")
	}
	stored, _, err := rules.AddRule(context.Background(), storeRule(r), math.MaxInt32)
	if err != nil {
		t.Fatalf("%+v: %v", r, err)
	}
	return removalOf(t, stored.ID)
}

func removalOf(t *testing.T, id int64) func(*Gateway) {
	return func(g *Gateway) {
		if _, _, err := g.Router.Rules().Remove(context.Background(), id); err != nil {
			t.Error(err)
		}
	}
}
