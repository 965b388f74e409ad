package acl

import "github.com/aether-gateway/gateway/internal/wire/address"

// Reports reports whether the kind may publish progress. Agents, tasks and services may.
func (k Kind) Reports() bool {
	switch k {
	case Agent, UniqueTask, Task, Service:
		return true
	}
	return false
}

// DecideProgress checks whether p may publish to the progress address a. The workspace must be
// p's own, or one that a service's credential covers. A deny rule for sending to a applies,
// but an allow rule opens no other workspace. rules may be nil.
func DecideProgress(p *Principal, a address.Address, rules Rules) Decision {
	switch {
	case p == nil || !p.Kind.Known():
		return deny(ReasonUnknownSender)
	case a.Prefix() != address.PrefixProgress:
		return deny(ReasonNoAddress)
	case !p.Kind.Reports():
		return deny(ReasonKind)
	case !CoversWorkspace(p, a.Workspace()):
		return deny(ReasonWorkspace)
	case rules != nil && rules.Effect(p, ActionSend, a) == Deny:
		return deny(ReasonRule)
	}
	return allow()
}

// DecideRecipient checks whether p may address a progress report to one recipient, or with
// uw::{user}::{workspace} to all windows of a user. The recipient must be in the workspace,
// and no rule may deny p sending to it. A deny rule is checked before [ReasonExpired] is returned,
// so that reason means that the expired membership is the only obstacle.
func DecideRecipient(p *Principal, to address.Address, workspace string, m Members, rules Rules) Decision {
	d := allow()
	switch to.Prefix() {
	case address.PrefixAgent, address.PrefixUniqueTask, address.PrefixTask:
		if to.Workspace() != workspace {
			return deny(ReasonWorkspace)
		}
	case address.PrefixUser, address.PrefixUserWorkspace:
		d = reachUser(to.UserID(), workspace, m)
		if d.Reason == ReasonNotMember {
			return d
		}
	default:
		return deny(ReasonKind)
	}
	if rules != nil && rules.Effect(p, ActionSend, to) == Deny {
		return deny(ReasonRule)
	}
	return d
}
