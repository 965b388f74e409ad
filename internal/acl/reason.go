package acl

import (
	"fmt"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Reason is the cause of a denial.
type Reason uint8

// The reasons.
const (
	ReasonNone          Reason = iota
	ReasonUnknownSender        // the sender's kind is unknown
	ReasonNoAddress            // there is no target address
	ReasonKind                 // the matrix forbids this kind and prefix
	ReasonStoredForm           // a client sent to metric::receiver0
	ReasonNoWorkspace          // the sender is in no workspace, or its credential covers none
	ReasonWorkspace            // the sender cannot reach the address's workspace
	ReasonNotMember            // the target user is in no workspace that the sender can reach
	ReasonRule                 // a deny rule matches
	ReasonUnlisted             // auth.user_agents does not list the agent
	ReasonCallRule             // a deny rule with the action call matches
	ReasonReserved             // the agent has allow rules with the action call, and none matches
	ReasonExpired              // the target user's membership has expired

	reasonEnd
)

var reasonTexts = [reasonEnd]string{
	ReasonNone:          "allowed",
	ReasonUnknownSender: "the sender's kind is unknown",
	ReasonNoAddress:     "there is no target address",
	ReasonKind:          "senders of this kind may not send to addresses of this kind",
	ReasonStoredForm:    "metrics are sent to metric::* or metric::{workspace}",
	ReasonNoWorkspace:   "the sender has no current workspace",
	ReasonWorkspace:     "the address is in another workspace",
	ReasonNotMember:     "the target user is not a member of any workspace that the sender can access",
	ReasonRule:          "a rule denies it",
	ReasonUnlisted:      "users may reach only the agents in auth.user_agents",
	ReasonCallRule:      "a call rule denies this user the agent",
	ReasonReserved:      "call rules allow the agent only to other users",
	ReasonExpired:       "the target user's membership has expired",
}

// String returns a generic description for logs.
func (r Reason) String() string {
	if r < reasonEnd {
		return reasonTexts[r]
	}
	return "unknown reason"
}

// targetNames describes the receivers of each prefix, for error messages.
var targetNames = map[address.Prefix]string{
	address.PrefixAgent:         "agents",
	address.PrefixUniqueTask:    "unique tasks",
	address.PrefixTask:          "tasks",
	address.PrefixTaskBroadcast: "the workers of an implementation",
	address.PrefixUser:          "users' windows",
	address.PrefixUserWorkspace: "a user's windows in a workspace",
	address.PrefixAllAgents:     "all agents of a workspace",
	address.PrefixAllUsers:      "all users of a workspace",
	address.PrefixProgress:      "progress addresses",
	address.PrefixEvent:         "event addresses",
	address.PrefixMetric:        "metric addresses",
	address.PrefixService:       "services",
	address.PrefixBridge:        "bridges",
}

// Message returns the client's error text for a denial, or "" if the decision allows.
func (d Decision) Message(p *Principal, a address.Address) string {
	if d.Allowed {
		return ""
	}
	if p == nil {
		p = &Principal{}
	}
	switch d.Reason {
	case ReasonUnlisted, ReasonCallRule, ReasonReserved:
		if a.Prefix() == address.PrefixAllAgents {
			return fmt.Sprintf("%s reaches every agent of the workspace: %s", a, d.Reason)
		}
		return fmt.Sprintf("%s: %s", a, d.Reason)
	case ReasonKind:
		text := fmt.Sprintf("%s may not send to %s (%s)", p.Kind.plural(), targetNames[a.Prefix()], a.Prefix())
		if a.Prefix() == address.PrefixProgress {
			text += "; use a progress report instead"
		}
		return text + allowHint(p, a)
	case ReasonNoWorkspace:
		if p.Kind.WorkspaceScoped() {
			return "the sender has no current workspace; switch to one first"
		}
		return "the sender's credential covers no workspace"
	case ReasonWorkspace:
		if p.Kind.WorkspaceScoped() {
			return fmt.Sprintf("the address is in workspace %q, the sender in %q", a.Workspace(), p.Workspace)
		}
		if a.Workspace() == "" {
			return fmt.Sprintf("%s is in no workspace, so a sender whose credential names workspaces needs an access rule that allows it", a) + allowHint(p, a)
		}
		return fmt.Sprintf("the address is in workspace %q, which the sender's credential does not cover", a.Workspace())
	case ReasonExpired:
		return fmt.Sprintf("the membership of user %q has expired with the user's last token; "+
			"workspaces.member_grace sets how much longer the gateway stores messages to a user", a.UserID())
	case ReasonNotMember:
		if p.Kind.WorkspaceScoped() {
			return fmt.Sprintf("user %q is not a member of workspace %q", a.UserID(), p.Workspace)
		}
		return fmt.Sprintf("user %q is not a member of a workspace that the sender's credential covers", a.UserID())
	}
	return d.Reason.String()
}
