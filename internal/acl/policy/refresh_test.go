package policy_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
)

var errDown = errors.New("the store is down")

const denyBroadcast = "deny wfe::1 send ga::shop"

func deniesBroadcast(b *policy.Book) bool {
	return b.EffectOn("wfe::1", acl.ActionSend, "ga::shop") == acl.Deny
}

func TestAnUnloadedBookOpensNothing(t *testing.T) {
	t.Parallel()
	b := policy.NewBook(storeWith("allow *::* observe *::* subtree", "allow role::hr call tb::shop::hr"), 0, nil)
	ann, pool := inShop(t, "us::ann::1"), parse(t, "tb::shop::other")
	answers := func() map[string]bool {
		return map[string]bool{
			"Effect":     b.Effect(ann, acl.ActionSend, pool) != acl.Deny,
			"EffectOn":   b.EffectOn(ann.Name(), acl.ActionKVRead, "key") != acl.Deny,
			"Unlisted":   !b.Unlisted(ann.Person(), pool),
			"DecideCall": b.DecideCall(ann.Person(), pool).Allowed,
			"NamesRole":  b.NamesRole("hr", parse(t, "tb::shop::hr")),
			"Allows":     b.Allows(ann, acl.ActionObserve, pool),
			"MightAllow": b.MightAllow(ann, acl.ActionObserve, patternOf(t, "tb::*")),
		}
	}
	for method, open := range answers() {
		if open {
			t.Errorf("%s permits the request before the first load", method)
		}
	}
	if err := b.Trouble(); err != nil {
		t.Errorf("before the first refresh, its error is %v", err)
	}
	load(t, b)
	for method, open := range answers() {
		if !open {
			t.Errorf("%s denies the request after the first load", method)
		}
	}
}

func TestABookWithoutAStoreStillListsUserAgents(t *testing.T) {
	t.Parallel()
	b := policy.NewBook(nil, 0, policy.UserAgents{"shop::a"})
	if b.Unlisted(acl.Person{Name: "ann"}, parse(t, "tb::shop::a")) || !b.Unlisted(acl.Person{Name: "ann"}, parse(t, "tb::shop::b")) {
		t.Error("the list does not apply")
	}
}

func TestAFailedReadKeepsTheRulesAndIsRetried(t *testing.T) {
	t.Parallel()
	m := storeWith(denyBroadcast)
	b := load(t, policy.NewBook(m, 0, nil))
	m.readErr = errDown
	if _, found, err := b.Remove(t.Context(), 1); !found || err != nil {
		t.Fatalf("the rule is found: %t, %v", found, err)
	}
	if err := b.Refresh(t.Context()); !errors.Is(err, errDown) || !errors.Is(b.Trouble(), errDown) || !deniesBroadcast(b) {
		t.Errorf("the errors are %v and %v, and the old rule applies: %t", err, b.Trouble(), deniesBroadcast(b))
	}
	if list, err := b.List(t.Context(), 0, 10); !errors.Is(err, errDown) {
		t.Errorf("the list is %v, %v", list, err)
	}
	m.readErr = nil
	if deniesBroadcast(load(t, b)) || b.Trouble() != nil {
		t.Errorf("the next refresh does not apply the removal: %v", b.Trouble())
	}
}

func TestAFailedCheckOfTheVersionIsReported(t *testing.T) {
	t.Parallel()
	for _, m := range []*memory{storeWith(), storeWith(denyBroadcast)} {
		b := load(t, policy.NewBook(m, 0, nil))
		m.fail(errDown)
		if err := b.Refresh(t.Context()); !errors.Is(err, errDown) || m.reads != 1 {
			t.Errorf("%v, after %d reads", err, m.reads)
		}
		if _, found, err := b.Remove(t.Context(), 1); found || !errors.Is(err, errDown) {
			t.Errorf("a removal finds the rule: %t, %v", found, err)
		}
	}
}

func TestAStoredRuleIsConfirmedEvenIfTheRefreshFails(t *testing.T) {
	t.Parallel()
	m := &memory{readErr: errDown}
	b := policy.NewBook(m, 0, nil)
	if added, err := b.Add(t.Context(), ruleOf(denyBroadcast)); err != nil || !added.New || added.Rule.ID != 1 {
		t.Fatalf("%+v, %v", added, err)
	}
	m.readErr = nil
	if got := idsOf(load(t, b).Set().Rules()); got != "[1]" {
		t.Errorf("the next refresh finds the rules %s", got)
	}
}

// The book skips such a rule, so it must not report that the rule exists.
func TestAddingARuleFailsIfItsStoredTwinIsInvalid(t *testing.T) {
	t.Parallel()
	const text = "allow wfe::1 send ga::shop"
	m := storeWith(text)
	m.rules[0].Note = strings.Repeat("n", policy.MaxNote+1)
	_, err := policy.NewBook(m, 0, nil).Add(t.Context(), ruleOf(text))
	if _, invalid := errors.AsType[*policy.InvalidError](err); !invalid {
		t.Errorf("the error is %v", err)
	}
}

func TestASlowRefreshDoesNotUndoANewRule(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		proceed := make(chan struct{})
		m := &memory{afterRead: func() { <-proceed }}
		b := policy.NewBook(m, 0, nil)
		errs := make(chan error, 2)
		go func() { errs <- b.Refresh(t.Context()) }()
		synctest.Wait()

		cancelled, cancel := context.WithCancel(t.Context())
		cancel()
		if err := b.Refresh(cancelled); !errors.Is(err, context.Canceled) {
			t.Errorf("a refresh that cannot wait returns %v", err)
		}
		go func() {
			_, err := b.Add(t.Context(), ruleOf(denyBroadcast))
			errs <- err
		}()
		synctest.Wait()
		close(proceed)
		if err := errors.Join(<-errs, <-errs); err != nil || !deniesBroadcast(b) {
			t.Errorf("the new rule applies: %t, %v", deniesBroadcast(b), err)
		}
	})
}

func TestBookReadsOnlyWhatChanged(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	m := storeWith(denyBroadcast)
	b := policy.NewBook(m, 0, nil)
	for range 5 {
		if err := b.Refresh(ctx); err != nil {
			t.Fatal(err)
		}
	}
	if m.reads != 1 {
		t.Errorf("%d reads of unchanged rules", m.reads)
	}
	// A replaced database can have the same version.
	m.rules = nil
	if err := b.Reload(ctx); err != nil || len(b.Set().Rules()) != 0 {
		t.Errorf("%v, %v", b.Set().Rules(), err)
	}
}
