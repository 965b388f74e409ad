package policytest

import (
	"slices"
	"strings"
)

// User describes a user in her current workspace.
type User struct {
	ID, Workspace string
	// Roles has her roles in each workspace.
	Roles map[string][]string
}

// Reaches reports whether the user may reach a valid ag, tu, ta or tb address. userAgents is the
// setting auth.user_agents, or nil.
func (u User) Reaches(to string, userAgents []string, rules []Rule) bool {
	sender := Sender{Kind: "user", Identity: "us::" + u.ID + "::win", Workspace: u.Workspace}
	opens := func(r Rule) bool {
		return r.Effect == "allow" && r.Action == "send" && Matches(r.Grammar, r.Principal, sender.Identity) && Matches(r.Grammar, r.Address, to)
	}
	listed := userAgents == nil || slices.ContainsFunc(userAgents, func(entry string) bool { return u.lists(entry, to) })
	return World{}.Outcome(sender, to, rules) == Stored && (listed || slices.ContainsFunc(rules, opens)) && u.mayCall(to, rules)
}

// lists reports whether an entry of auth.user_agents opens an address to the user.
func (u User) lists(entry, to string) bool {
	pattern, part := strings.Split(entry, "::"), strings.Split(to, "::")
	prefix := "ag"
	if len(pattern) == 4 {
		prefix, pattern = pattern[0], pattern[1:]
	}
	switch {
	case !Matches("strict", pattern[0]+"::"+pattern[1], part[1]+"::"+part[2]):
		return false
	case len(pattern) == 2:
		return true
	case part[0] != prefix:
		return false
	case pattern[2] == "{user}":
		return part[3] == u.ID
	}
	return slices.Contains(u.Roles[part[1]], part[3])
}

// mayCall applies the call rules.
func (u User) mayCall(to string, rules []Rule) bool {
	part := strings.Split(to, "::")
	names := []string{"us::*::*", "us::" + u.ID + "::*"}
	for _, role := range u.Roles[part[1]] {
		names = append(names, "role::"+role)
	}
	reserved, allowed := false, false
	for _, r := range rules {
		if r.Action != "call" || !Matches(r.Grammar, r.Address, "tb::"+part[1]+"::"+part[2]) {
			continue
		}
		named := slices.Contains(names, r.Principal)
		if r.Effect == "allow" {
			reserved, allowed = true, allowed || named
		} else if named {
			return false
		}
	}
	return allowed || !reserved
}
