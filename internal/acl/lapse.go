package acl

import "errors"

// Lapse describes a membership that has ended with the user's last token.
type Lapse uint8

// The lapses. A greater one permits more.
const (
	// NoLapse means that the user was never a member, or that an operator has removed or revoked her.
	NoLapse Lapse = iota
	// Expired means that workspaces.member_grace has passed too.
	Expired
	// InGrace means that others may still send to the user. It permits nothing else, and what they send waits
	// until she is a member again.
	InGrace
)

// ErrMembershipExpired is the cause of a progress report's error, for [errors.Is], if the report has passed
// the rules, the size limit and the quota, and is denied only because its recipient's membership has expired.
var ErrMembershipExpired = errors.New("acl: the recipient's membership has expired")

func (l Lapse) decision() Decision {
	switch l {
	case InGrace:
		return allow()
	case Expired:
		return deny(ReasonExpired)
	}
	return deny(ReasonNotMember)
}

// reachUser decides whether a user receives the messages of a workspace.
func reachUser(user, workspace string, m Members) Decision {
	switch {
	case m == nil:
		return deny(ReasonNotMember)
	case m.InWorkspace(user, workspace):
		return allow()
	}
	return m.Lapse(user, workspace).decision()
}

// reachUserInAny decides whether a user receives the messages of any workspace in a set.
func reachUserInAny(user string, set WorkspaceSet, m Members) Decision {
	switch {
	case m == nil:
		return deny(ReasonNotMember)
	case m.InAny(user, set):
		return allow()
	}
	return m.LapseInAny(user, set).decision()
}
