// Package policytest is a test oracle for send permissions. It implements the matrix, the
// workspace rule and access rules from their definitions, for clarity and not for speed. It
// shares no code with the implementation under test.
//
// It also generates test input: valid addresses, malformed addresses and rules.
package policytest

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Sender describes a principal with plain strings.
type Sender struct {
	Kind     string // as on the wire: agent, unique_task, ...
	Identity string
	// Workspace is the current workspace of an agent, task or user, or "".
	Workspace string
	// Covers lists the workspaces of the credential, for the other kinds.
	Covers []string
	// App is the app_workspace of the sender's metrics. It is "" for a sender with a Workspace.
	App string
}

// Rule is an access rule in text form.
type Rule struct{ Effect, Principal, Action, Address, Grammar string }

// World holds the workspace memberships.
type World struct {
	// Members and Barred map each user to workspaces. Barred overrides Members.
	Members, Barred map[string][]string
}

// The outcomes of a send.
const (
	Stored  = "stored"
	Denied  = "ERR_PERMISSION_DENIED"
	BadName = "ERR_INVALID_TOPIC"
)

// Outcome returns the expected outcome of a send.
func (w World) Outcome(s Sender, to string, rules []Rule) string {
	if !Valid(to) {
		return BadName
	}
	forms := []string{to}
	if to == "metric::*" || to == "metric::receiver0" {
		ws := s.Workspace
		if ws == "" {
			ws = s.App
		}
		forms = append(forms, "metric::"+ws)
	}
	allowed, denied := false, false
	for _, r := range rules {
		if r.Action != "send" || !Matches(r.Grammar, r.Principal, s.Identity) {
			continue
		}
		for _, form := range forms {
			if Matches(r.Grammar, r.Address, form) {
				allowed = allowed || r.Effect == "allow"
				denied = denied || r.Effect == "deny"
			}
		}
	}
	if !denied && (w.byDefault(s, to) || allowed && w.openable(s, to)) {
		return Stored
	}
	return Denied
}

// cells are the prefixes to which each kind may send.
var cells = map[string]string{
	"agent":           "ag ga tu ta tb us uw gu event metric",
	"unique_task":     "ag ga tu ta tb us uw gu event metric",
	"non_unique_task": "ag ga tu ta tb us uw gu event metric",
	"user":            "ag ga tu ta tb us uw gu",
	"workflow_engine": "ag ga tu ta tb us uw gu event metric",
	"metrics_bridge":  "",
	"orchestrator":    "ag tu ta tb ga",
	"service":         "ag tu ta tb ga",
	"bridge":          "ag ga tu ta tb us uw gu event metric pg sv br",
}

func hasCell(kind, prefix string) bool { return slices.Contains(strings.Fields(cells[kind]), prefix) }

func scoped(kind string) bool {
	return slices.Contains([]string{"agent", "unique_task", "non_unique_task", "user"}, kind)
}

// reach returns the workspaces that a sender can reach.
func reach(s Sender) []string {
	if !scoped(s.Kind) {
		return s.Covers
	}
	if s.Workspace == "" {
		return nil
	}
	return []string{s.Workspace}
}

// byDefault applies the matrix and the workspace rule.
func (w World) byDefault(s Sender, to string) bool {
	part := strings.Split(to, "::")
	if !hasCell(s.Kind, part[0]) {
		return false
	}
	switch {
	case s.Kind == "bridge" && len(s.Covers) == 0:
		return true
	case to == "metric::receiver0":
		return s.Kind == "bridge"
	case part[0] == "sv" || part[0] == "br":
		return false
	case to == "metric::*":
		return len(reach(s)) > 0
	case part[0] == "us":
		return slices.ContainsFunc(reach(s), func(ws string) bool { return w.member(part[1], ws) })
	}
	return slices.Contains(reach(s), workspaceOf(to))
}

func (w World) member(user, ws string) bool {
	return slices.Contains(w.Members[user], ws) && !slices.Contains(w.Barred[user], ws)
}

// openable reports whether an allow rule can open the address. Rules can open services,
// bridges and other workspaces.
func (w World) openable(s Sender, to string) bool {
	part := strings.Split(to, "::")
	switch {
	case part[0] == "sv" || part[0] == "br":
		return true
	case part[0] == "pg" || part[0] == "metric" || !hasCell(s.Kind, part[0]):
		return false
	case scoped(s.Kind) && s.Workspace == "":
		return false
	case part[0] == "uw":
		return !slices.Contains(w.Barred[part[1]], s.Workspace)
	case part[0] != "us":
		return true
	}
	somewhere := slices.ContainsFunc(w.Members[part[1]], func(ws string) bool { return w.member(part[1], ws) })
	return somewhere && (s.Workspace == "" || !slices.Contains(w.Barred[part[1]], s.Workspace))
}

func workspaceOf(address string) string {
	part := strings.Split(address, "::")
	if part[0] == "uw" {
		return part[2]
	}
	return part[1]
}

// Matches reports whether a rule's pattern matches a name.
func Matches(grammar, pattern, name string) bool {
	p, n := strings.Split(pattern, "::"), strings.Split(name, "::")
	if grammar == "subtree" && len(p) > 1 && p[len(p)-1] == "*" {
		if len(n) < len(p) {
			return false
		}
		n = n[:len(p)]
	}
	if len(p) != len(n) {
		return false
	}
	for i := range p {
		if p[i] != "*" && p[i] != n[i] {
			return false
		}
	}
	return true
}

// depth is the number of segments for each prefix.
var depth = map[string]int{
	"ag": 4, "tu": 4, "ta": 4, "tb": 3, "us": 3, "uw": 3, "ga": 2, "gu": 2, "pg": 2, "event": 2, "metric": 2, "sv": 3, "br": 3,
}

var reserved = regexp.MustCompile(`^receiver[0-9]+$`)

// Valid reports whether a string is an address.
func Valid(address string) bool {
	if address == "metric::*" || address == "metric::receiver0" {
		return true
	}
	part := strings.Split(address, "::")
	if len(part) < 2 || depth[part[0]] != len(part) || utf8.RuneCountInString(address) > 256 || !utf8.ValidString(address) {
		return false
	}
	for _, s := range part[1:] {
		bad := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) || strings.ContainsRune("*#>", r) }
		if s == "" || len(s) > 128 || strings.ContainsFunc(s, bad) || s[0] == ':' || s[len(s)-1] == ':' {
			return false
		}
	}
	named := !slices.Contains([]string{"us", "sv", "br"}, part[0]) // the address names a workspace
	return !named || !reserved.MatchString(workspaceOf(address))
}
