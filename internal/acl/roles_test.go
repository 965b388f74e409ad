package acl_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestRolesCountOnlyInTheirWorkspaces(t *testing.T) {
	t.Parallel()
	scope, local := acl.Workspaces("shop", "lab"), map[string][]string{"shop": {"hr", "staff"}, "uncovered": {"boss"}}
	for _, c := range []struct {
		name  string
		roles *acl.Roles
		want  string // in shop, lab and uncovered
	}{
		{"common and local", acl.NewRoles(scope, []string{"staff", "guest"}, local), "[hr staff guest] [staff guest] []"},
		{"only common", acl.NewRoles(scope, []string{"staff"}, nil), "[staff] [staff] []"},
		{"only local", acl.NewRoles(scope, nil, local), "[hr staff] [] []"},
		{"kept by stored work", acl.RolesIn("lab", []string{"hr"}), "[] [hr] []"},
		{"duplicate and invalid", acl.NewRoles(scope, []string{"a", "", "a", "b\n"}, map[string][]string{"lab": {"\xff"}}), "[a] [a] []"},
		{"none", nil, "[] [] []"},
	} {
		if got := fmt.Sprint(c.roles.In("shop"), c.roles.In("lab"), c.roles.In("uncovered")); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

// The send path skips its work on roles if the pointer is nil.
func TestNoRolesAreNil(t *testing.T) {
	t.Parallel()
	if acl.NewRoles(acl.All(), nil, nil) != nil || acl.RolesIn("shop", nil) != nil {
		t.Error("a user without roles has some")
	}
}

func TestARoleIsALineOfText(t *testing.T) {
	t.Parallel()
	longest := strings.Repeat("r", acl.MaxRoleBytes)
	for name, want := range map[string]bool{
		"hr": true, "Équipe RH": true, "https://example.com/roles:hr": true, longest: true,
		"": false, longest + "r": false, "a\nb": false, "a\x7f": false, "a\xff": false, "a\ufffd": false,
	} {
		if acl.ValidRole(name) != want {
			t.Errorf("%q is valid: %t", name, !want)
		}
	}
}

// roleRules maps each role to the one address that a call rule allows it.
type roleRules struct {
	fixedRules
	opens map[string]string
}

func (r roleRules) NamesRole(role string, a address.Address) bool {
	to, named := r.opens[role]
	return named && (a.IsZero() || a.String() == to)
}

func TestWorkPrefersTheRolesThatItNeeds(t *testing.T) {
	t.Parallel()
	var spare []string
	for i := range acl.MaxRoles {
		spare = append(spare, fmt.Sprint("r", i))
	}
	const team = "ag::shop::team::own"
	rules := roleRules{opens: map[string]string{"opening": team, "named": "tb::shop::other"}}
	tooMany := slices.Concat(spare, []string{"named", "opening", "own"})
	atTheLimit := tooMany[3:]
	for _, c := range []struct {
		name  string
		roles []string
		to    address.Address
		rules acl.Rules
		want  []string
	}{
		{"at the limit", atTheLimit, parse(t, team), rules, atTheLimit},
		{"too many", tooMany, parse(t, team), rules, slices.Concat([]string{"own", "opening", "named"}, spare[:acl.MaxRoles-3])},
		{"no rules", tooMany, parse(t, team), nil, slices.Concat([]string{"own"}, spare[:acl.MaxRoles-1])},
		{"no address", tooMany, address.Address{}, rules, slices.Concat([]string{"named", "opening"}, spare[:acl.MaxRoles-2])},
	} {
		roles := acl.RolesIn("shop", c.roles)
		if got := roles.Kept("shop", c.to, c.rules); !slices.Equal(got, c.want) {
			t.Errorf("%s: the work keeps %q, want %q", c.name, got, c.want)
		}
		if got := roles.Kept("lab", c.to, c.rules); len(got) > 0 {
			t.Errorf("%s: work in another workspace keeps %q", c.name, got)
		}
	}
}
