package workspace

import (
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

// rememberLapses is how long a membership counts as [acl.Expired]. The cache then forgets it, to save memory.
const rememberLapses = 7 * 24 * time.Hour

// Grace lets users receive messages after their last token has expired. The zero value is no grace.
type Grace struct {
	// Period is workspaces.member_grace.
	Period time.Duration
	// Revoked reports whether a user was revoked at or after a time. It may take only leaf locks, and may be nil.
	Revoked func(user string, since time.Time) bool
}

// Lapse implements [acl.Members].
func (m *Members) Lapse(user, workspace string) acl.Lapse {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.lapseOf(m.users[user][workspace])
}

// LapseInAny implements [acl.Members].
func (m *Members) LapseInAny(user string, set acl.WorkspaceSet) (greatest acl.Lapse) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	for ws, known := range m.users[user] {
		if set.Covers(ws) {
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
	case m.now().Before(known.Until.Add(m.grace.Period)):
		return acl.InGrace
	}
	return acl.Expired
}
