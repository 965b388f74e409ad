package workspace

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// rememberLapses is how long a membership counts as [acl.Expired]. The cache then forgets it, to save memory.
const rememberLapses = 7 * 24 * time.Hour

// Grace lets users receive messages after their last token has expired. The zero value is no grace.
type Grace struct {
	// Period is workspaces.member_grace.
	Period time.Duration
	// Revoked reports whether a user was revoked at or after a time. It may take only leaf locks, and may be nil.
	Revoked func(user string, since time.Time) bool
	// Applies, if set, holds the grace back until it has reported true once. [Members.Refresh] calls it.
	Applies func(context.Context) bool
}

// checkGrace starts the grace if it applies by now.
func (m *Members) checkGrace(ctx context.Context) {
	if m.graceHeldBack.Load() && m.grace.Applies(ctx) {
		m.graceHeldBack.Store(false)
	}
}

// Lapse implements [acl.Members].
func (m *Members) Lapse(user, workspace string) acl.Lapse {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.lapseOf(m.users.get(user, workspace))
}

// LapseInAny implements [acl.Members].
func (m *Members) LapseInAny(user string, set acl.WorkspaceSet) (greatest acl.Lapse) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	for _, known := range m.users[user] {
		if set.Covers(known.Workspace) {
			greatest = max(greatest, m.lapseOf(known))
		}
	}
	return greatest
}

func (m *Members) lapseOf(known store.Membership) acl.Lapse {
	switch {
	case known.Override != store.NoOverride, known.Until.IsZero(), !m.registry.Exists(known.Workspace):
		return acl.NoLapse
	case m.grace.Revoked != nil && m.grace.Revoked(known.User, known.ChangedAt):
		return acl.NoLapse
	case !m.graceHeldBack.Load() && m.now().Before(known.Until.Add(m.grace.Period)):
		return acl.InGrace
	}
	return acl.Expired
}

// HasLeft reports whether an identity is the window of a user who was a member of a workspace, and is none now.
// Her window keeps its address in her other workspaces, but must learn nothing more from this one.
func (m *Members) HasLeft(identity, workspace string) bool {
	window, err := address.Parse(identity)
	if err != nil || window.Prefix() != address.PrefixUser {
		return false
	}
	m.mu.RLock()
	defer m.mu.RUnlock()
	known, found := m.users.find(window.UserID(), workspace)
	return found && !known.Member(m.now())
}

// Awaited returns the [envelope.Envelope.AwaitedWorkspaces] of an admitted message to a user, whose sender reaches a
// set of workspaces. It returns nil if she is a member of one of them. own is the message's workspace, or "".
func (m *Members) Awaited(user string, reach acl.WorkspaceSet, own string) (former []string) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	now := m.now()
	for _, known := range m.users[user] {
		switch {
		case !reach.Covers(known.Workspace):
		case known.Member(now) && m.registry.Exists(known.Workspace):
			return nil
		default:
			former = append(former, known.Workspace)
		}
	}
	switch {
	case slices.Contains(former, own):
		return []string{own}
	case reach.IsAll(): // any membership admits the message, and a user who reads it has one
		return nil
	}
	return former
}

// Withholds reports whether a message waits for its receiver to be a member again. It takes only leaf locks.
func (m *Members) Withholds(v *envelope.View) bool {
	if !v.AwaitsMembership {
		return false
	}
	to, err := address.Parse(string(v.Topic))
	return err != nil || !m.InAny(to.UserID(), acl.Workspaces(v.AwaitedWorkspaces()...))
}
