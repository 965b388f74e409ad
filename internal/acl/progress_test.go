package acl_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/acltest"
)

func TestOnlyAgentsTasksAndServicesReportProgress(t *testing.T) {
	t.Parallel()
	reporters := map[acl.Kind]bool{acl.Agent: true, acl.UniqueTask: true, acl.Task: true, acl.Service: true}
	for _, kind := range acltest.Kinds() {
		want := acl.ReasonKind
		if reporters[kind] {
			want = acl.ReasonNone
		}
		for _, rules := range []acl.Rules{nil, fixedEffect(acl.NoEffect), fixedEffect(acl.Allow)} {
			if d := acl.DecideProgress(senderIn(t, kind.String(), "own"), parse(t, "pg::own"), rules); d != decision(want) {
				t.Errorf("%s, with the rules %v: %+v", kind, rules, d)
			}
		}
	}
}

func TestProgressStaysInTheWorkspaceAndObeysDenyRules(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"agent", "unique_task", "non_unique_task", "service"} {
		for to, want := range map[string]acl.Reason{"pg::own": acl.ReasonRule, "pg::other": acl.ReasonWorkspace, "ga::own": acl.ReasonNoAddress} {
			if d := acl.DecideProgress(senderIn(t, kind, "own"), parse(t, to), denying("pg::own")); d != decision(want) {
				t.Errorf("%s to %s: %+v, want %q", kind, to, d, want)
			}
		}
	}
	if d := acl.DecideProgress(nil, parse(t, "pg::own"), nil); d != decision(acl.ReasonUnknownSender) {
		t.Errorf("no principal: %+v", d)
	}
}

func TestTheRecipientOfProgressIsInTheWorkspace(t *testing.T) {
	t.Parallel()
	p := senderIn(t, "agent", "own")
	memberships := lapsing{members{"here": {"own"}, "there": {"other"}}, map[string]acl.Lapse{"recent": acl.InGrace, "gone": acl.Expired}}
	// Each recipient has its result without a deny rule, and that with one.
	for to, want := range map[string][2]acl.Reason{
		"ag::own::i::s":   {acl.ReasonNone, acl.ReasonRule},
		"tu::own::i::s":   {acl.ReasonNone, acl.ReasonRule},
		"ta::own::i::s":   {acl.ReasonNone, acl.ReasonRule},
		"us::here::1":     {acl.ReasonNone, acl.ReasonRule},
		"uw::here::own":   {acl.ReasonNone, acl.ReasonRule},
		"us::recent::1":   {acl.ReasonNone, acl.ReasonRule},
		"us::gone::1":     {acl.ReasonExpired, acl.ReasonRule},
		"ag::other::i::s": {acl.ReasonWorkspace, acl.ReasonWorkspace},
		"us::there::1":    {acl.ReasonNotMember, acl.ReasonNotMember},
		"uw::there::own":  {acl.ReasonNotMember, acl.ReasonNotMember},
		"sv::i::s":        {acl.ReasonKind, acl.ReasonKind},
		"br::i::s":        {acl.ReasonKind, acl.ReasonKind},
		"ga::own":         {acl.ReasonKind, acl.ReasonKind},
		"tb::own::i":      {acl.ReasonKind, acl.ReasonKind},
	} {
		for _, rules := range []acl.Rules{nil, fixedEffect(acl.NoEffect), fixedEffect(acl.Allow)} {
			if d := acl.DecideRecipient(p, parse(t, to), "own", memberships, rules); d != decision(want[0]) {
				t.Errorf("%s, with the rules %v: %+v, want %q", to, rules, d, want[0])
			}
		}
		if d := acl.DecideRecipient(p, parse(t, to), "own", memberships, denying(to)); d != decision(want[1]) {
			t.Errorf("%s, with a deny rule: %+v, want %q", to, d, want[1])
		}
	}
	if acl.DecideRecipient(p, parse(t, "us::here::1"), "own", nil, nil).Allowed {
		t.Error("a user is reached without any memberships")
	}
}
