package policy_test

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestUserAgents(t *testing.T) {
	t.Parallel()
	ann, byGrant := inShop(t, "us::ann::1"), inShop(t, "us::ann::1")
	byGrant.Represented = true
	for _, c := range []struct {
		listed policy.UserAgents
		from   *acl.Principal
		to     string
		want   bool
	}{
		{nil, ann, "ga::shop", true},
		{policy.UserAgents{}, ann, "tb::shop::reports", false},
		{policy.UserAgents{}, ann, "gu::shop", true},
		{policy.UserAgents{}, byGrant, "tb::shop::reports", true},
		{policy.UserAgents{}, inShop(t, "us::maria::1"), "tb::shop::reports", true},
		{policy.UserAgents{}, inShop(t, "sv::web::1#ann"), "tb::shop::reports", true},
		{policy.UserAgents{}, inShop(t, "ag::shop::assistant::1"), "ga::shop", true},
		{policy.UserAgents{"lab::reports", "shop::assistant"}, ann, "tb::shop::reports", false},
		{policy.UserAgents{"*::reports"}, ann, "ag::shop::reports::1", true},
		{policy.UserAgents{"*::reports"}, ann, "ag::lab::reports::1", false},
		{policy.UserAgents{"shop::*"}, ann, "tb::shop::reports", true},
		{policy.UserAgents{"shop::*"}, ann, "ga::shop", false},
	} {
		b := bookWith(t, c.listed, "allow us::maria::* send tb::shop::reports")
		if d := acl.DecideWith(c.from, parse(t, c.to), nil, b); d.Allowed != c.want {
			t.Errorf("with %q, %s to %s: %+v", c.listed, c.from.Name(), c.to, d)
		}
	}
}

func TestAPlaceholderOpensOneKindOfAddress(t *testing.T) {
	t.Parallel()
	set := bookWith(t, policy.UserAgents{
		"*::account::{user}", "ag::shop::wallet::{user}", "tu::shop::report::{user}", "ag::cart::{user}", "tu::list::{user}", "shop::open",
	})
	for to, want := range map[string]bool{
		"ag::shop::account::ann": true, "tu::shop::account::ann": false, "ag::shop::account::bob": false, "tb::shop::account": false,
		"ag::shop::wallet::ann": true, "tu::shop::wallet::ann": false,
		"tu::shop::report::ann": true, "ag::shop::report::ann": false, "tu::shop::report::bob": false, "tb::shop::report": false,
		"ag::ag::cart::ann": true, "tu::ag::cart::ann": false, "ag::shop::cart::ann": false, // the workspace is named ag
		"ag::tu::list::ann": true, "tu::tu::list::ann": false, // the workspace is named tu
		"ag::shop::open::bob": true, "tu::shop::open::bob": true,
	} {
		a, err := address.Parse(to)
		if opens := !set.Unlisted(acl.Person{Name: "ann"}, a); opens != want || err != nil {
			t.Errorf("%s: open is %t, %v", to, opens, err)
		}
	}
}

func TestOnlyAUserHasOwnInstances(t *testing.T) {
	t.Parallel()
	b, bot := bookWith(t, policy.UserAgents{"shop::a::{user}", "shop::a::{role}"}), inShop(t, "ag::shop::bot::1")
	bot.Roles = acl.RolesIn("shop", []string{"hr"})
	if got := b.OwnInstances(bot, parse(t, "tb::shop::a")); len(got) > 0 {
		t.Errorf("an agent has %v", got)
	}
}

func TestOwnInstances(t *testing.T) {
	t.Parallel()
	b, ann := bookWith(t, policy.UserAgents{"shop::a::{user}", "shop::*::{role}", "tu::shop::b::{role}"}), inShop(t, "us::ann::1")
	ann.Roles = acl.RolesIn("shop", []string{"hr", "*", "a::b", "ann"})
	for of, want := range map[string]string{
		"tb::shop::a": "[ag::shop::a::ann ag::shop::a::hr]", "tu::shop::b::1": "[tu::shop::b::hr tu::shop::b::ann]", "tb::lab::a": "[]",
		"tu::shop::a::1": "[]",
	} {
		if got := fmt.Sprint(b.OwnInstances(ann, parse(t, of))); got != want {
			t.Errorf("of %s: %s", of, got)
		}
	}
}

func TestOwnInstancesFollowTheirPlaceholder(t *testing.T) {
	t.Parallel()
	b, ann := bookWith(t, policy.UserAgents{"shop::account::{user}", "shop::team::{role}", "shop::open"}), inShop(t, "us::ann::1")
	ann.Roles = acl.RolesIn("shop", []string{"hr"})
	for of, want := range map[string]string{
		"tb::shop::account": "[ag::shop::account::ann]", "tb::shop::team": "[ag::shop::team::hr]", "tb::shop::open": "[]",
	} {
		if got := fmt.Sprint(b.OwnInstances(ann, parse(t, of))); got != want {
			t.Errorf("of %s: %s", of, got)
		}
	}
}

func TestOnlyAUserEntryGivesAnAgent(t *testing.T) {
	t.Parallel()
	shared := policy.UserAgents{"shop::desk", "shop::team::{role}"}
	list := append(policy.UserAgents{"*::account::{user}", "tu::shop::report::{user}"}, shared...)
	if !list[:1].GivesAny() || shared.GivesAny() || policy.UserAgents(nil).GivesAny() {
		t.Error("GivesAny must report exactly the lists with a {user} entry")
	}
	for name, want := range map[string]bool{"account": true, "report": true, "desk": false, "team": false, "other": false} {
		if list.GivesImplementation(name) != want {
			t.Errorf("the implementation %s: want %t", name, want)
		}
	}
	if !(policy.UserAgents{"shop::*::{user}"}).GivesImplementation("other") {
		t.Error("a wildcard does not cover an implementation")
	}
	for agent, want := range map[string]bool{
		"ag::lab::account::ann": true, "ag::lab::account::bob": false, "tu::lab::account::ann": false,
		"tu::shop::report::ann": true, "ag::shop::report::ann": false, "tu::lab::report::ann": false,
		"ag::shop::desk::ann": false, "ag::shop::team::ann": false,
	} {
		if list.Gives("ann", parse(t, agent)) != want {
			t.Errorf("%s: want %t", agent, want)
		}
	}
}
