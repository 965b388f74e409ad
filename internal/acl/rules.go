package acl

import "github.com/aether-gateway/gateway/internal/wire/address"

// Rules are an operator's access rules. An implementation must be safe for concurrent use and,
// like [Members], must not block.
type Rules interface {
	// Effect returns the verdict on p performing the action on a. It returns Deny if it cannot
	// evaluate the rules.
	Effect(p *Principal, action Action, a address.Address) Effect
	// Unlisted reports whether auth.user_agents keeps a user from an address of agents.
	Unlisted(who Person, a address.Address) bool
	// NamesRole reports whether a call rule allows a role the agent at an address, or any agent if the address is zero.
	NamesRole(role string, a address.Address) bool
	// DecideCall applies the rules with the action call to a person and an address of agents.
	DecideCall(who Person, a address.Address) Decision
}

// refine applies the rules to the default decision. A deny rule always wins. An allow rule
// lifts a denial only if that is openable. The call rules come last, so their denial means that
// all other checks have passed.
func refine(p *Principal, a address.Address, d Decision, m Members, rules Rules) Decision {
	effect := rules.Effect(p, ActionSend, a)
	opened := effect == Allow && openable(p, a, d.Reason, m)
	switch {
	case effect == Deny:
		return deny(ReasonRule)
	case !d.Allowed && !opened:
		return d
	case p.Kind == User && !p.Represented && effect != Allow && ReachesAgents(a) && rules.Unlisted(p.Person(), a):
		return deny(ReasonUnlisted)
	}
	return DecideFor(p.Person(), a, rules)
}

// openable reports whether an allow rule may lift a denial. A rule can open services, bridges,
// and the prefixes of the sender's matrix row in other workspaces. It cannot open progress,
// the stored form of metrics, or another workspace's metrics.
func openable(p *Principal, a address.Address, r Reason, m Members) bool {
	switch r {
	case ReasonKind:
		return a.Prefix() == address.PrefixService || a.Prefix() == address.PrefixBridge
	case ReasonWorkspace:
		return Openable(a.Prefix())
	case ReasonNoWorkspace:
		// A user without a workspace must choose one first.
		if p.Kind.WorkspaceScoped() || !Openable(a.Prefix()) {
			return false
		}
		return a.Prefix() != address.PrefixUser || memberSomewhere(a.UserID(), m)
	case ReasonNotMember, ReasonExpired:
		// A user who is barred from the sender's workspace stays unreachable from it.
		return memberSomewhere(a.UserID(), m) && !m.Barred(a.UserID(), p.Workspace)
	}
	return false
}

func memberSomewhere(user string, m Members) bool { return reachUserInAny(user, All(), m).Allowed }

// Openable reports whether an allow rule can open addresses with this prefix.
func Openable(p address.Prefix) bool {
	return p != 0 && p != address.PrefixProgress && p != address.PrefixMetric
}

// CanOpen reports whether an allow rule can open addresses with this prefix to a kind. It can
// open services and bridges to any kind, and another workspace's addresses to the kinds that
// have the prefix in their matrix row.
func CanOpen(k Kind, p address.Prefix) bool {
	return p == address.PrefixService || p == address.PrefixBridge || Openable(p) && inMatrix(k, p)
}

// Permit applies the rules to an action whose default decision is base. A deny rule always
// wins, and an allow rule allows the action. An unknown principal or action is denied. rules
// may be nil.
func Permit(p *Principal, action Action, a address.Address, base Decision, rules Rules) Decision {
	if p == nil || !p.Kind.Known() || !action.Known() {
		return deny(ReasonUnknownSender)
	}
	if rules == nil {
		return base
	}
	switch rules.Effect(p, action, a) {
	case Deny:
		return deny(ReasonRule)
	case Allow:
		return allow()
	}
	return base
}

// DecideMetrics checks the deny rules for a workspace's metrics. Callers use it when only the
// message names the workspace, so that [DecideWith] cannot see it.
func DecideMetrics(p *Principal, workspace string, rules Rules) Decision {
	if rules == nil {
		return allow()
	}
	a, err := address.Metric(workspace)
	if err != nil || rules.Effect(p, ActionSend, a) == Deny {
		return deny(ReasonRule)
	}
	return allow()
}
