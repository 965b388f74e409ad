package policy

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// BenchmarkParseDecideMatch measures the checks on each message: parsing the address, deciding
// with access rules, and matching a subject filter.
func BenchmarkParseDecideMatch(b *testing.B) {
	sender, err := PrincipalOf("ag::own::impl::0")
	if err != nil {
		b.Fatal(err)
	}
	rules := NewSet(manyRules(b, 1000))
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
