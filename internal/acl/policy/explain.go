package policy

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Explanation describes why a send is allowed or denied.
type Explanation struct {
	// Decision is the result with the rules. Text is its error message, or "".
	Decision acl.Decision
	Text     string
	// Before and BeforeText are the same without the rules.
	Before     acl.Decision
	BeforeText string
	// ThroughAgents reports that the send is denied, but that an agent may call the address for this person.
	ThroughAgents bool
	// Rules lists all matching rules, including overruled ones: those for sends, and then those for calls.
	Rules []*Rule
}

// Explain returns the decision on p sending to a, with the rules involved.
func (s *Set) Explain(p *acl.Principal, a address.Address, m acl.Members) Explanation {
	e := Explanation{Decision: acl.DecideWith(p, a, m, s), Before: acl.DecideWith(p, a, m, &Set{userAgents: s.userAgents})}
	e.Text, e.BeforeText = e.Decision.Message(p, a), e.Before.Message(p, a)
	target := a.String()
	if a.IsMetricAny() && p.Workspace != "" {
		target = "metric::" + p.Workspace
	}
	who := p.Person()
	e.Rules = append(s.Matching(p.Name(), acl.ActionSend, target), s.callRulesFor(who, a)...)
	// Rules for sends and auth.user_agents check only the direct sender, so an agent could still make the call.
	onlyDirect := e.Decision.Reason == acl.ReasonRule || e.Decision.Reason == acl.ReasonUnlisted
	isAgent := acl.ReachesAgents(a) && a.Prefix() != address.PrefixAllAgents
	if onlyDirect && isAgent && who != (acl.Person{}) {
		indirect := s.DecideCall(who, a)
		e.ThroughAgents = indirect.Allowed
		if !indirect.Allowed {
			e.Text += "; other agents may not call it for this user either: " + indirect.Reason.String()
		}
	}
	if !e.Decision.Allowed && s.separates(p, a) {
		e.Text += "; an operator has removed the user from the workspace, so no allow rule applies"
	}
	return e
}

// Matching lists the rules that match a principal, an action and a target, by id.
func (s *Set) Matching(principal string, action acl.Action, target string) (list []*Rule) {
	for _, r := range s.rules {
		if r.Matches(principal, action, target) {
			list = append(list, r)
		}
	}
	slices.SortFunc(list, func(a, b *Rule) int { return cmp.Compare(a.ID, b.ID) })
	return list
}

// PrincipalOf builds a principal from an identity string, without authenticating it.
// workspaces are those that its credential covers, and a user is in the first one. Agents and
// tasks ignore them, because their identity names the workspace.
func PrincipalOf(identity string, workspaces ...string) (*acl.Principal, error) {
	for _, ws := range workspaces {
		if err := address.ValidWorkspace(ws); ws != "*" && err != nil {
			return nil, fmt.Errorf("workspace %.64q: %w", ws, err)
		}
	}
	p := &acl.Principal{Workspaces: acl.Workspaces(workspaces...)}
	if slices.Contains(workspaces, "*") {
		p.Workspaces = acl.All()
	}
	var parts [maxSegments]string
	n := split(identity, &parts)
	if kind, ok := unaddressed[parts[0]]; ok && n == kind.segments {
		for _, part := range parts[1:n] {
			if err := address.ValidSegment(part); err != nil {
				return nil, fmt.Errorf("identity %.64q: %w", identity, err)
			}
		}
		p.Kind, p.Identity = kind.kind, identity
		return p, nil
	}
	a, err := address.Parse(identity)
	if err != nil {
		return nil, fmt.Errorf("identity %.64q: %w", identity, err)
	}
	p.Address = a
	switch a.Prefix() {
	case address.PrefixAgent:
		p.Kind = acl.Agent
	case address.PrefixUniqueTask:
		p.Kind = acl.UniqueTask
	case address.PrefixTask:
		p.Kind = acl.Task
	case address.PrefixUser:
		p.Kind = acl.User
		if len(workspaces) > 0 && workspaces[0] != "*" {
			p.Workspace = workspaces[0]
		}
	case address.PrefixService:
		p.Kind = acl.Service
	case address.PrefixBridge:
		p.Kind = acl.Bridge
	default:
		return nil, fmt.Errorf("identity %.64q: not a valid identity; identities look like ag::workspace::implementation::specifier", identity)
	}
	if ws := a.Workspace(); ws != "" {
		p.Workspace, p.Workspaces = ws, acl.Workspaces(ws)
	}
	return p, nil
}

// unaddressed maps the prefixes of identities without an address to their kinds.
var unaddressed = map[string]struct {
	kind     acl.Kind
	segments int
}{
	"orc":     {acl.Orchestrator, 3},
	"wfe":     {acl.WorkflowEngine, 2},
	"metrics": {acl.MetricsBridge, 2},
}
