package policy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestWarnings(t *testing.T) {
	t.Parallel()
	others := []*policy.Rule{
		compiled(t, 1, rule("deny", "ag::w::i::*", "send", "ag::w::*", "subtree")),
		compiled(t, 2, rule("allow", "ag::w::i::1", "send", "br::*::*", "strict")),
		compiled(t, 3, rule("deny", "ag::*", "observe", "*::*", "subtree")),
		compiled(t, 4, rule("allow", "us::u::*", "send", "sv::*", "subtree")),
	}
	cases := []struct {
		r     store.Rule
		codes []string
		about []int64
	}{
		{rule("allow", "ag::w::i::2", "send", "sv::i::s", "strict"), nil, nil},
		{rule("deny", "ag::w::*::*", "send", "ga::*", "strict"), nil, nil},
		{rule("deny", "*::*", "send", "*::*", "subtree"), []string{policy.Contradicts}, []int64{2, 4}},
		{rule("deny", "ag::w::*", "send", "ga::w", "strict"), []string{policy.MeantAsSubtree, policy.MatchesNothing}, nil},
		{rule("deny", "wfe::*", "send", "ag::w::*", "strict"), []string{policy.MeantAsSubtree, policy.MatchesNothing}, nil},
		{rule("deny", "wfe::*", "send", "*::w::*", "strict"), []string{policy.MeantAsSubtree, policy.Bypass}, nil},
		{rule("deny", "*", "send", "ga::w", "strict"), []string{policy.MatchesNothing}, nil},
		{rule("deny", "*", "send", "ga::w", "subtree"), []string{policy.MatchesNothing}, nil},
		{rule("deny", "wfe::*", "send", "ga", "subtree"), []string{policy.MatchesNothing}, nil},
		{rule("deny", "wfe::*", "send", "ga::w::x", "subtree"), []string{policy.MatchesNothing}, nil},
		{rule("deny", "wfe::*", "kv:read", "w::*", "strict"), []string{policy.MeantAsSubtree}, nil},
		{rule("allow", "ag::w::i::1", "send", "pg::w", "strict"), []string{policy.OpensNothing}, nil},
		{rule("allow", "ag::w::j::1", "send", "metric::*", "subtree"), []string{policy.OpensNothing}, nil},
		{rule("allow", "us::v::*", "send", "event::w", "strict"), []string{policy.OpensNothing}, nil},
		{rule("allow", "*::v::*", "send", "event::w", "subtree"), nil, nil},
		{rule("allow", "wfe::1", "send", "event::w", "strict"), nil, nil},
		{rule("allow", "metrics::1", "send", "sv::i::s", "strict"), nil, nil},
		{rule("allow", "ag::w::i::1", "send", "ag::w::i::s", "strict"), []string{policy.Contradicts}, []int64{1}},
		{rule("deny", "ag::w::i::1", "send", "br::slack::1", "strict"), []string{policy.Contradicts}, []int64{2}},
		{rule("deny", "ag::w::i::1", "send", "ag::w::i::s", "strict"), []string{policy.Covered, policy.Bypass}, []int64{1}},
		{rule("deny", "ag::w::i::1", "observe", "br::slack::1", "strict"), []string{policy.Covered}, []int64{3}},
	}
	for _, c := range cases {
		var codes []string
		var about []int64
		for _, w := range policy.Warnings(compiled(t, 99, c.r), others) {
			codes, about = append(codes, w.Code), append(about, w.Rules...)
			if w.Text == "" {
				t.Errorf("%s has no text", w.Code)
			}
		}
		if !slices.Equal(codes, c.codes) || !slices.Equal(about, c.about) {
			t.Errorf("%+v: %v about %v, want %v about %v", c.r, codes, about, c.codes, c.about)
		}
	}
	if w := policy.Warnings(others[2], others); len(w) != 0 {
		t.Errorf("a rule beside itself: %v", w)
	}
	var many []*policy.Rule
	for id := range int64(50) {
		many = append(many, compiled(t, id+1, rule("allow", "*::*", "send", "sv::*", "subtree")))
	}
	if w := policy.Warnings(compiled(t, 99, rule("deny", "us::u::*", "send", "sv::i::s", "strict")), many); len(w) != 1 || len(w[0].Rules) != 10 ||
		!strings.Contains(w[0].Text, "50 other rules") {
		t.Errorf("many contradictions: %v", w)
	}
}

func TestDenyRuleWarnsOfABypass(t *testing.T) {
	t.Parallel()
	others := []*policy.Rule{
		compiled(t, 1, rule("deny", "us::*::*", "send", "tb::closed::*", "strict")),
		compiled(t, 2, rule("deny", "us::dave::tab", "send", "tb::w::*", "strict")),
		compiled(t, 3, rule("deny", "us::dave::*", "observe", "tb::w::*", "strict")),
		compiled(t, 4, rule("allow", "us::dave::*", "send", "tb::w::*", "strict")),
	}
	for _, c := range []struct{ address, grammar, want string }{
		{"ag::w::*::*", "strict", "'tb::w::*'"},
		{"tu::w::ops::1", "strict", "'tb::w::ops'"},
		{"*::w::ops::*", "strict", "'tb::w::ops'"},
		{"ta::*", "subtree", "'tb::*::*' --grammar subtree"},
		{"*::w::*", "subtree", ""},
		{"ag::closed::ops::*", "strict", ""},
		{"sv::w::*", "subtree", ""},
		{"tb::w::ops", "strict", "'ag::w::ops::*'"},
		{"tb::*", "subtree", "'ag::*::*::*' --grammar subtree"},
	} {
		var got string
		for _, w := range policy.Warnings(compiled(t, 99, rule("deny", "us::dave::*", "send", c.address, c.grammar)), others) {
			if w.Code == policy.Bypass {
				got = w.Text
			}
		}
		if (got == "") != (c.want == "") || got != "" && !strings.HasSuffix(got, "rule add deny --principal 'us::dave::*' --address "+c.want+"`") {
			t.Errorf("%s: the warning is %q, want the address %s", c.address, got, c.want)
		}
	}
}

// warningsOf returns the warnings with one code about the last of the rules, beside all of them.
func warningsOf(t *testing.T, code string, rules ...string) (list []policy.Warning) {
	t.Helper()
	all := bookWith(t, nil, rules...).Set().Rules()
	for _, w := range policy.Warnings(all[len(all)-1], all) {
		if w.Code == code {
			list = append(list, w)
		}
	}
	return list
}

func TestOnlyTheFirstAllowRuleWarnsThatItReservesAnAgent(t *testing.T) {
	t.Parallel()
	const allowAnn = "allow us::ann::* call tb::shop::hr"
	for _, c := range []struct {
		rules []string
		want  int
	}{
		{[]string{allowAnn}, 1},
		{[]string{"allow us::bob::* call tb::shop::billing", allowAnn}, 1},
		{[]string{"deny us::bob::* call tb::shop::hr", allowAnn}, 1},
		{[]string{"allow us::bob::* send tb::shop::hr", allowAnn}, 1},
		{[]string{"allow us::bob::* call tb::shop::*", allowAnn}, 0},
		{[]string{"deny us::ann::* call tb::shop::hr"}, 0},
		{[]string{"allow us::ann::* send tb::shop::hr"}, 0},
	} {
		if got := warningsOf(t, policy.Reserves, c.rules...); len(got) != c.want {
			t.Errorf("%q: %v", c.rules, got)
		}
	}
}

func TestAWarningSaysForWhomARuleOpensNothing(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"allow wfe::1 send pg::w":      `no rule can allow access to the address "pg::w"`,
		"allow us::v::* send event::w": `no rule can allow access to the address "event::w" for senders such as "us::v::*"`,
		"allow wfe::1 send pg::w::x":   "", // it matches nothing, which has its own warning
		"allow wfe::1 observe pg::w":   "",
		"deny wfe::1 send pg::w":       "",
	} {
		var got string
		for _, w := range warningsOf(t, policy.OpensNothing, text) {
			got += w.Text
		}
		if got != want {
			t.Errorf("%s: %q, want %q", text, got, want)
		}
	}
}

func TestAWarningCountsTheRelatedRules(t *testing.T) {
	t.Parallel()
	const allowOne, denyOne = "allow wfe::1 send ga::w", "deny wfe::1 send ga::w"
	const allowAll, denyAll = "allow wfe::* send ga::w", "deny wfe::* send ga::w"
	for _, c := range []struct {
		code  string
		rules []string
		start string
	}{
		{policy.Contradicts, []string{allowAll, denyOne}, "another rule allows some of what this rule denies"},
		{policy.Contradicts, []string{denyAll, denyOne, allowOne}, "2 other rules deny some of what this rule allows"},
		{policy.Covered, []string{denyAll, denyOne}, "another rule has the same effect"},
	} {
		if got := warningsOf(t, c.code, c.rules...); len(got) != 1 || !strings.HasPrefix(got[0].Text, c.start) {
			t.Errorf("%q: %v", c.rules, got)
		}
	}
	unordered := []*policy.Rule{compiled(t, 5, ruleOf(allowAll)), compiled(t, 2, ruleOf(allowOne))}
	if got := policy.Warnings(compiled(t, 9, ruleOf(denyOne)), unordered); len(got) != 1 || fmt.Sprint(got[0].Rules) != "[2 5]" {
		t.Errorf("the warnings are %v", got)
	}
}

func TestOnlyADenyRuleForSendsWarnsOfABypass(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]int{
		"deny us::ann::* send ag::w::i::s":      1,
		"allow us::ann::tab send ag::w::i::s":   0,
		"deny us::ann::tab observe ag::w::i::s": 0,
		"deny sv::web::1 send ga::w":            0,
		"deny us::ann send ga::w":               0,
		"deny wfe::1 send ag::w::i::s":          1,
	} {
		if got := warningsOf(t, policy.Bypass, text); len(got) != want {
			t.Errorf("%s: %v", text, got)
		}
	}
	// The rule closes its own bypass, even if the list of the others lacks it.
	if got := policy.Warnings(compiled(t, 1, ruleOf("deny us::ann::* send *::w::* subtree")), nil); len(got) > 0 {
		t.Errorf("the warnings are %v", got)
	}
}
