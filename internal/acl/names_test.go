package acl_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/acltest"
)

func TestNamesOfActions(t *testing.T) {
	t.Parallel()
	for _, a := range acl.Actions() {
		if got, ok := acl.ParseAction(a.String()); !ok || got != a || !a.Known() {
			t.Errorf("%s: %v, %v", a, got, ok)
		}
	}
	for _, s := range []string{"", "unknown", "SEND", "send ", "kv"} {
		if a, ok := acl.ParseAction(s); ok || a != acl.ActionUnknown {
			t.Errorf("%q is action %s", s, a)
		}
	}
	for _, e := range []acl.Effect{acl.Allow, acl.Deny} {
		if got, ok := acl.ParseEffect(e.String()); !ok || got != e {
			t.Errorf("%s: %v, %v", e, got, ok)
		}
	}
	if e, ok := acl.ParseEffect("none"); ok || e != acl.NoEffect || acl.NoEffect.String() != "none" {
		t.Error("none is an effect")
	}
}

// Stored rules hold these names, so none may change.
func TestActionsListsEveryAction(t *testing.T) {
	t.Parallel()
	const want = "[send observe kv:read kv:write task:manage grant:issue status:read call]"
	if got := fmt.Sprint(acl.Actions()); got != want {
		t.Errorf("the actions are %s", got)
	}
}

func TestKindsListsEveryKind(t *testing.T) {
	t.Parallel()
	const want = "[agent unique_task non_unique_task user workflow_engine metrics_bridge orchestrator service bridge]"
	if got := fmt.Sprint(acltest.Kinds()); got != want {
		t.Errorf("the kinds are %s", got)
	}
	for _, k := range []acl.Kind{acl.KindUnknown, acl.Bridge + 1, 255} {
		if k.Known() || k.String() != "unknown" {
			t.Errorf("kind %d is known as %s", k, k)
		}
	}
}

func TestEachReasonHasItsOwnText(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{"": true, "unknown reason": true}
	for r := range acl.ReasonExpired + 1 {
		if seen[r.String()] {
			t.Errorf("reason %d has the text %q", r, r)
		}
		seen[r.String()] = true
	}
	if got := (acl.ReasonExpired + 1).String(); got != "unknown reason" {
		t.Errorf("an unknown reason has the text %q", got)
	}
}
