package acl

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestWhoIsConfinedAndHasNamesakes(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		p                   Principal
		confined, namesakes bool
	}{
		{Principal{Kind: WorkflowEngine, Workspaces: Workspaces("w")}, false, true},
		{Principal{Kind: Service, Workspaces: Workspaces("w")}, false, false},
		{Principal{Kind: Service, Workspaces: Workspaces("w"), Isolated: true}, true, true},
		{Principal{Kind: Service, Workspaces: All(), Isolated: true}, false, false},
		{Principal{Kind: Service, Isolated: true}, true, true},
		{Principal{Kind: Bridge, Isolated: true}, false, false},
		{Principal{Kind: Bridge, Workspaces: Workspaces("w"), Isolated: true}, true, true},
		{Principal{Kind: User, Workspaces: Workspaces("w"), Isolated: true}, true, false},
	} {
		if c.p.Confined() != c.confined || c.p.HasNamesakes() != c.namesakes {
			t.Errorf("%+v: confined %t, namesakes %t", c.p, c.p.Confined(), c.p.HasNamesakes())
		}
	}
}

func TestNoRuleOpensAnUnknownKindOrAddress(t *testing.T) {
	t.Parallel()
	allowAll := denying("nothing")
	service, _ := address.Parse("sv::i::s")
	progress, _ := address.Progress("w")
	for _, kind := range []Kind{KindUnknown, kindEnd} {
		p := &Principal{Kind: kind, Workspaces: All()}
		send, report := DecideWith(p, service, nil, allowAll), DecideProgress(p, progress, allowAll)
		if send != deny(ReasonUnknownSender) || report != send {
			t.Errorf("kind %d: a send gets %v, and a report %v", kind, send, report)
		}
	}
	if d := DecideWith(&Principal{Kind: Bridge}, address.Address{}, nil, allowAll); d != deny(ReasonNoAddress) {
		t.Errorf("no address: %v", d)
	}
	if Openable(0) || Openable(address.PrefixProgress) {
		t.Error("a rule can open progress, or an address without a prefix")
	}
}
