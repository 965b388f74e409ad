package policy_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

func TestEffectAllocatesNothing(t *testing.T) {
	s := policy.NewSet(manyRules(t, 10_000))
	p := principalOf(t, testSenders[0])
	orc := principalOf(t, testSenders[8])
	var to []address.Address
	for _, a := range policytest.Addresses(testWorkspaces, testUsers) {
		to = append(to, parse(t, a))
	}
	if n := testing.AllocsPerRun(50, func() {
		for _, a := range to {
			acl.DecideWith(p, a, nil, s)
			acl.DecideWith(orc, a, nil, s)
		}
	}); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

// manyRules returns n rules in a realistic mix, which does not change with n. They name
// agents, implementations and workspaces, and target services, bridges, other workspaces and
// single addresses.
func manyRules(t testing.TB, n int) []*policy.Rule {
	t.Helper()
	shapes := []struct{ effect, principal, address, grammar string }{
		{"allow", "ag::own::impl::%d", "br::slack::%d", "strict"},
		{"deny", "ag::own::impl::%d", "ag::own::secret::%d", "strict"},
		{"allow", "ag::w%d::*::*", "sv::billing::%d", "strict"},
		{"deny", "us::user%d::*", "ag::own::impl%d::*", "strict"},
		{"allow", "ag::own::impl%d::*", "ag::other%d::*", "subtree"},
		{"deny", "*::w%d::*", "ga::w%d", "subtree"},
		{"allow", "sv::svc%d::*", "ag::x%d::impl::*", "strict"},
		{"deny", "ta::own::job%d::*", "*::own::impl::%d", "strict"},
		{"allow", "wfe::%d", "event::w%d", "strict"},
		{"deny", "orc::impl::%d", "tu::own::*::%d", "strict"},
	}
	var list []*policy.Rule
	for i := range n {
		s := shapes[i%len(shapes)]
		k := i / len(shapes)
		list = append(list, compiled(t, int64(i+1), rule(s.effect, fmt.Sprintf(s.principal, k), "send", fmt.Sprintf(s.address, k), s.grammar)))
	}
	return list
}

// BenchmarkDecide makes the same decisions with up to 10,000 rules. Each decision matches a
// rule that all the sets share, or none.
func BenchmarkDecide(b *testing.B) {
	agent, err := policy.PrincipalOf("ag::own::impl::0")
	if err != nil {
		b.Fatal(err)
	}
	var to []address.Address
	for _, s := range []string{"br::slack::0", "ag::own::secret::0", "ag::own::impl::0", "ga::own", "sv::billing::0", "ag::other0::i::s", "br::none::x", "tb::own::impl"} {
		to = append(to, parse(b, s))
	}
	for _, n := range []int{0, 10, 100, 1000, 10_000} {
		var s acl.Rules
		if n > 0 {
			s = policy.NewSet(manyRules(b, n))
		}
		b.Run(fmt.Sprintf("%d rules", n), func(b *testing.B) {
			b.ReportAllocs()
			i := 0
			for b.Loop() {
				acl.DecideWith(agent, to[i%len(to)], nil, s)
				i++
			}
		})
	}
}

func BenchmarkNewSet(b *testing.B) {
	rules := manyRules(b, 10_000)
	b.ReportAllocs()
	for b.Loop() {
		policy.NewSet(rules)
	}
}

// BenchmarkParseDecideMatch measures the checks on each message: parsing the address, deciding
// with access rules, and matching a subject filter.
func BenchmarkParseDecideMatch(b *testing.B) {
	sender, err := policy.PrincipalOf("ag::own::impl::0")
	if err != nil {
		b.Fatal(err)
	}
	rules := policy.NewSet(manyRules(b, 1000))
	filter, err := subject.Compile(subject.Segmented, "llm.*.response.#")
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	for b.Loop() {
		to, err := address.Parse("ag::own::impl::1")
		if err != nil || !acl.DecideWith(sender, to, nil, rules).Allowed || !filter.Match("llm.v1.response.chunk.anthropic.delta") {
			b.Fatal("denied")
		}
	}
}
