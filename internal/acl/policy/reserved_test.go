package policy

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
)

func TestEveryFormOfCallRuleReservesAnAgent(t *testing.T) {
	t.Parallel()
	hr := parse(t, "tb::shop::hr")
	for _, pattern := range []string{"tb::shop::hr", "tb::shop::*", "tb::*::hr", "tb::*::*"} {
		b := bookWith(t, nil, "allow us::maria::* call "+pattern)
		maria, tom := b.DecideCall(acl.Person{Name: "maria"}, hr), b.DecideCall(acl.Person{Name: "tom"}, hr)
		if !maria.Allowed || tom.Reason != acl.ReasonReserved {
			t.Errorf("%s: the named user gets %v, and another %v", pattern, maria, tom)
		}
	}
}

func TestUnloadedBookClosesAgentsAndKeys(t *testing.T) {
	t.Parallel()
	b := NewBook(&memory{}, 0, nil)
	if !b.Unlisted(acl.Person{Name: "tom"}, parse(t, "tb::shop::hr")) || b.EffectOn("us::tom::1", acl.ActionSend, "key") != acl.Deny {
		t.Error("a book that has not read its rules allows a request")
	}
}
