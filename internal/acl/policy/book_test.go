package policy_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestBookFailsClosed(t *testing.T) {
	t.Parallel()
	m := &memory{err: errors.New("store is down")}
	b := policy.NewBook(m, 0, nil)
	bridge, to := principalOf(t, testSenders[10]), parse(t, "ga::own")
	denied := func() bool { return !acl.DecideWith(bridge, to, nil, b).Allowed }
	if !denied() || b.Set() != nil {
		t.Error("a send is allowed before the first load")
	}
	if err := b.Refresh(context.Background()); err == nil || !denied() {
		t.Error("a send is allowed after a failed first load")
	}
	m.fail(nil)
	if err := b.Refresh(context.Background()); err != nil || denied() {
		t.Errorf("an empty rule set denies a send: %v", err)
	}
	if policy.NewBook(nil, 0, nil).Set() == nil || policy.NewBook(nil, 0, nil).Refresh(context.Background()) != nil {
		t.Error("a Book without a store is not loaded")
	}
}

func TestADenyRuleThatCannotHoldIsRejected(t *testing.T) {
	t.Parallel()
	for text, advice := range map[string]string{
		"deny ag::own::* send ga::own":           "subtree",
		"deny us::ann::* send ag::shop":          "matches nothing",
		"deny us::ann send ga::w":                "matches nothing",
		"deny us::ann::tab send ga::w":           "us::ann::*",
		"deny us::ann::tab kv:read global::a::k": "us::ann::*",
	} {
		b := policy.NewBook(&memory{}, 0, nil)
		_, err := b.Add(t.Context(), ruleOf(text))
		if _, isInvalid := errors.AsType[*policy.InvalidError](err); !isInvalid || !strings.Contains(err.Error(), advice) {
			t.Errorf("%s: %v", text, err)
		}
		if _, err := policy.Compile(ruleOf(text)); err != nil {
			t.Errorf("%s: a stored rule does not load: %v", text, err)
		}
		if _, err := b.Add(t.Context(), ruleOf(strings.Replace(text, "deny", "allow", 1))); err != nil {
			t.Errorf("%s: an allow rule, which fails closed, gets %v", text, err)
		}
	}
}

func TestADenyRuleThatCanHoldIsAccepted(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"deny us::ann::* send ga::w", "deny sv::web::1 send ga::w", "deny us::* send ga::w subtree"} {
		if _, err := policy.NewBook(&memory{}, 0, nil).Add(t.Context(), ruleOf(text)); err != nil {
			t.Errorf("%s: %v", text, err)
		}
	}
}

func TestBookFollowsTheStore(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	m := &memory{}
	here, there := policy.NewBook(m, 0, nil), policy.NewBook(m, 0, nil)
	agent, to := principalOf(t, testSenders[0]), parse(t, "ga::own")
	for _, b := range []*policy.Book{here, there} {
		if err := b.Refresh(ctx); err != nil {
			t.Fatal(err)
		}
	}
	expect := func(what string, b *policy.Book, want bool) {
		t.Helper()
		if got := acl.DecideWith(agent, to, nil, b).Allowed; got != want {
			t.Errorf("%s: %v", what, got)
		}
	}
	added, err := here.Add(ctx, rule("deny", "ag::own::*", "send", "ga::own", "subtree"))
	if err != nil || !added.New || len(added.Warnings) != 0 {
		t.Fatalf("%+v, %v", added, err)
	}
	expect("where it was added", here, false)
	expect("elsewhere, before the notice", there, true)
	if err := there.Refresh(ctx); err != nil {
		t.Fatal(err)
	}
	expect("elsewhere", there, false)
	again, err := there.Add(ctx, rule("deny", "ag::own::*", "send", "ga::own", "subtree"))
	if err != nil || again.New || again.Rule.ID != added.Rule.ID {
		t.Errorf("again: %+v, %v", again, err)
	}
	// During a store outage, the cached rules stay in force.
	m.fail(errors.New("store is down"))
	if err := there.Refresh(ctx); err == nil {
		t.Error("the refresh succeeded during the outage")
	}
	expect("during the outage", there, false)
	if _, err := there.Add(ctx, rule("allow", "ag::own::*", "send", "br::*", "subtree")); err == nil {
		t.Error("a rule was added during the outage")
	}
	m.fail(nil)
	if r, found, err := there.Remove(ctx, added.Rule.ID); !found || err != nil || !r.Same(added.Rule) {
		t.Errorf("%+v, %v, %v", r, found, err)
	}
	expect("where it was removed", there, true)
	if _, found, err := there.Remove(ctx, added.Rule.ID); found || err != nil {
		t.Errorf("removed again: %v, %v", found, err)
	}
	if err := here.Refresh(ctx); err != nil {
		t.Fatal(err)
	}
	expect("where it was added", here, true)
}

// An allow rule that does not compile is skipped. A deny rule that does not compile fails the refresh.
func TestBookWithRulesThatDoNotCompile(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	m := &memory{}
	b := policy.NewBook(m, 0, nil)
	if _, err := b.Add(ctx, rule("deny", "ag::own::*", "send", "ga::own", "subtree")); err != nil {
		t.Fatal(err)
	}
	m.rules = append(m.rules, rule("allow", "*::*", "fly", "*::*", "subtree"))
	m.version++
	if err := b.Refresh(ctx); err != nil || len(b.Set().Rules()) != 1 {
		t.Errorf("%d rules, %v", len(b.Set().Rules()), err)
	}
	m.rules = append(m.rules[1:], rule("deny", "*::*", "send", "*::*", "future grammar"))
	m.version++
	if err := b.Refresh(ctx); err == nil || len(b.Set().Rules()) != 1 || !errors.Is(err, b.Trouble()) {
		t.Errorf("%d rules, %v, %v", len(b.Set().Rules()), err, b.Trouble())
	}
	m.rules = m.rules[:1]
	if err := b.Refresh(ctx); err != nil || b.Trouble() != nil {
		t.Errorf("%v, %v", err, b.Trouble())
	}
}

func TestBookRejectsInvalidChanges(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	m := &memory{}
	b := policy.NewBook(m, 1, nil)
	var bad *policy.InvalidError
	if _, err := b.Add(ctx, rule("deny", "ag::own::::", "send", "ga::own", "strict")); !errors.As(err, &bad) || len(m.rules) != 0 {
		t.Errorf("%v, %v", err, m.rules)
	}
	if _, err := b.Add(ctx, rule("deny", "ag::own::i::s", "send", "ga::own", "strict")); err != nil {
		t.Fatal(err)
	}
	if _, err := b.Add(ctx, rule("deny", "ag::own::i::t", "send", "ga::own", "strict")); !errors.Is(err, store.ErrFull) {
		t.Errorf("%v", err)
	}
	none := policy.NewBook(nil, 0, nil)
	if _, err := none.Add(ctx, rule("deny", "ag::own::i::s", "send", "ga::own", "strict")); !errors.Is(err, policy.ErrNoStore) {
		t.Errorf("%v", err)
	}
	if _, _, err := none.Remove(ctx, 1); !errors.Is(err, policy.ErrNoStore) {
		t.Errorf("%v", err)
	}
	if list, err := none.List(ctx, 0, 10); list != nil || err != nil {
		t.Errorf("%v, %v", list, err)
	}
}

func TestBookLists(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	b := policy.NewBook(&memory{}, 0, nil)
	for _, name := range strings.Fields("a b c d e") {
		if _, err := b.Add(ctx, rule("deny", "wfe::"+name, "send", "ga::own", "strict")); err != nil {
			t.Fatal(err)
		}
	}
	var got []string
	for after := int64(0); ; {
		page, err := b.List(ctx, after, 2)
		if err != nil || len(page) > 2 || len(got) > 5 {
			t.Fatalf("after %v: %v, %v", got, page, err)
		}
		for _, r := range page {
			got, after = append(got, r.Principal), r.ID
		}
		if len(page) < 2 {
			break
		}
	}
	if strings.Join(got, " ") != "wfe::a wfe::b wfe::c wfe::d wfe::e" {
		t.Errorf("%v", got)
	}
}

func TestBookAllows(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	b := policy.NewBook(&memory{}, 0, nil)
	agent, to := principalOf(t, testSenders[0]), parse(t, "tu::own::job::1")
	if err := b.Refresh(ctx); err != nil {
		t.Fatal(err)
	}
	for _, action := range acl.Actions() {
		if action == acl.ActionCall {
			continue // it names only people; see TestCallRules
		}
		if b.Allows(agent, action, to) {
			t.Errorf("%s without a rule", action)
		}
		if _, err := b.Add(ctx, rule("allow", "ag::own::*", action.String(), "tu::own::*", "subtree")); err != nil {
			t.Fatal(err)
		}
		if !b.Allows(agent, action, to) {
			t.Errorf("%s is not allowed", action)
		}
		if _, err := b.Add(ctx, rule("deny", "ag::own::*", action.String(), "tu::own::job::1", "subtree")); err != nil {
			t.Fatal(err)
		}
		if b.Allows(agent, action, to) {
			t.Errorf("%s is allowed and denied", action)
		}
	}
}

func TestMightAllowNeedsAnAllowRuleForThePrincipalAndAction(t *testing.T) {
	t.Parallel()
	watcher := inShop(t, "ag::shop::watcher::1")
	for text, want := range map[string]bool{
		"allow ag::shop::watcher::* observe tb::shop::a": true,
		"deny ag::shop::watcher::* observe tb::shop::a":  false,
		"allow ag::shop::other::* observe tb::shop::a":   false,
		"allow ag::shop::watcher::* send tb::shop::a":    false,
		"allow ag::shop::watcher::* observe ga::shop":    false,
	} {
		if bookWith(t, nil, text).MightAllow(watcher, acl.ActionObserve, patternOf(t, "tb::*")) != want {
			t.Errorf("%s might allow it: %t", text, !want)
		}
	}
}

func TestAnAgentsRuleLetsItsReplicaObserve(t *testing.T) {
	t.Parallel()
	b, replica := bookWith(t, nil, "allow ag::shop::watcher::* observe tb::shop::a"), inShop(t, "ta::shop::watcher::"+replicaID)
	if !b.Allows(replica, acl.ActionObserve, parse(t, "tb::shop::a")) {
		t.Error("the replica may not see the pool's jobs")
	}
	if !b.MightAllow(replica, acl.ActionObserve, patternOf(t, "tb::*")) {
		t.Error("the replica may not ask to watch pools")
	}
}

func TestANewRuleIsComparedWithTheStoredOnes(t *testing.T) {
	t.Parallel()
	b := policy.NewBook(storeWith("allow wfe::* send ga::shop"), 0, nil)
	added, err := b.Add(t.Context(), ruleOf("deny wfe::1 send ga::shop"))
	if err != nil || len(added.Warnings) != 1 || added.Warnings[0].Code != policy.Contradicts {
		t.Errorf("%+v, %v", added, err)
	}
}
