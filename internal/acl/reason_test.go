package acl_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/acltest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestADenialSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	agent := &acl.Principal{Kind: acl.Agent, Workspace: "own"}
	service := &acl.Principal{Kind: acl.Service, Workspaces: acl.Workspaces("own")}
	engine := &acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.Workspaces("own")}
	confined := &acl.Principal{Kind: acl.Bridge, Workspaces: acl.Workspaces("own")}
	memberships := lapsing{lapses: map[string]acl.Lapse{"gone": acl.Expired}}
	for _, c := range []struct {
		p        *acl.Principal
		to, want string
	}{
		{agent, "pg::own", "agents may not send to progress addresses (pg); use a progress report instead"},
		{agent, "sv::i::s", "agents may not send to services (sv)"},
		{agent, "ga::other", `the address is in workspace "other", the sender in "own"`},
		{agent, "us::bob::w", `user "bob" is not a member of workspace "own"`},
		{agent, "us::gone::w", `the membership of user "gone" has expired with the user's last token; ` +
			"workspaces.member_grace sets how much longer the gateway stores messages to a user"},
		{agent, "metric::receiver0", "metrics are sent to metric::* or metric::{workspace}"},
		{service, "ga::other", `the address is in workspace "other", which the sender's credential does not cover`},
		{engine, "us::bob::w", `user "bob" is not a member of a workspace that the sender's credential covers`},
		{confined, "sv::i::s", "sv::i::s is in no workspace, so a sender whose credential names workspaces needs an access rule that allows it"},
		{&acl.Principal{Kind: acl.User}, "ga::own", "the sender has no current workspace; switch to one first"},
		{&acl.Principal{Kind: acl.Service}, "ga::own", "the sender's credential covers no workspace"},
		{&acl.Principal{Kind: acl.MetricsBridge}, "ga::own", "metrics bridges may not send to all agents of a workspace (ga)"},
		{&acl.Principal{Kind: acl.Bridge}, "ga::own", ""},
	} {
		a := parse(t, c.to)
		if got := acl.DecideWith(c.p, a, memberships, nil).Message(c.p, a); got != c.want {
			t.Errorf("%s to %s: %q, want %q", c.p.Kind, c.to, got, c.want)
		}
	}
}

func TestADenialOfAPersonNamesOnlyTheAddress(t *testing.T) {
	t.Parallel()
	user := senderIn(t, "user", "own")
	for _, r := range []acl.Reason{acl.ReasonUnlisted, acl.ReasonCallRule, acl.ReasonReserved} {
		for to, start := range map[string]string{"tb::own::i": "tb::own::i: ", "ga::own": "ga::own reaches every agent of the workspace: "} {
			if got := decision(r).Message(user, parse(t, to)); got != start+r.String() {
				t.Errorf("%q, want %q", got, start+r.String())
			}
		}
	}
}

func TestADenialHasWordsForEverySenderAndPrefix(t *testing.T) {
	t.Parallel()
	senders := []*acl.Principal{nil, {Kind: acl.Bridge + 1}}
	for _, kind := range acltest.Kinds() {
		senders = append(senders, &acl.Principal{Kind: kind})
	}
	for _, p := range senders {
		for _, prefix := range address.Prefixes() {
			text := decision(acl.ReasonKind).Message(p, parse(t, targets[prefix.String()]))
			sender, receiver, _ := strings.Cut(text, " may not send to ")
			if sender == "" || receiver == "" || strings.HasPrefix(receiver, " ") {
				t.Errorf("%+v to %s: %q", p, prefix, text)
			}
		}
	}
}

func TestADenialSuggestsARuleOnlyForAServiceOrBridge(t *testing.T) {
	t.Parallel()
	confined := senderIn(t, "bridge", "own")
	agent := senderIn(t, "agent", "own")
	for _, c := range []struct {
		from     *acl.Principal
		to, want string
	}{
		{agent, "sv::web::1", "gateway rule add allow --principal 'ag::own::i::*' --address 'sv::web::*'"},
		{agent, "br::web::1", "gateway rule add allow --principal 'ag::own::i::*' --address 'br::web::*'"},
		{confined, "sv::web::1", "gateway rule add allow --principal 'br::i::*' --address 'sv::web::*'"},
		{&acl.Principal{Kind: acl.WorkflowEngine, Identity: "wfe::1"}, "sv::web::1", "gateway rule add allow --principal 'wfe::1' --address 'sv::web::*'"},
		{agent, "pg::own", ""},
		{senderIn(t, "service", "own"), "gu::own", ""},
		{senderIn(t, "user", "own"), "sv::web::1", ""},
		{&acl.Principal{Kind: acl.Task, Workspace: "own"}, "sv::web::1", ""}, // it has no name yet
	} {
		to := parse(t, c.to)
		text := acl.DecideWith(c.from, to, nil, nil).Message(c.from, to)
		if _, got, _ := strings.Cut(text, "; an operator can allow it with: "); got != c.want || text == "" {
			t.Errorf("%s to %s: %q, want the command %q", c.from.Kind, to, text, c.want)
		}
	}
}

func TestARuleCommandQuotesNamesForTheShell(t *testing.T) {
	t.Parallel()
	const want = `gateway rule add deny --principal 'us::o'\''neil::*' --address 'sv::$HOME::*'`
	if got := acl.RuleCommand(acl.Deny, "us::o'neil::*", "sv::$HOME::*"); got != want {
		t.Errorf("the command is %s", got)
	}
}
