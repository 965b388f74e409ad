package workspace

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/cache"
)

// Members caches the memberships. A membership comes from a verified token and lasts as long as
// that token, or from an operator's override. Members is safe for concurrent use.
type Members struct {
	now      func() time.Time
	store    store.Members // may be nil
	registry *Registry
	announce func(context.Context) // may be nil
	grace    Grace

	graceHeldBack atomic.Bool // see [Grace.Applies]

	refreshing chan struct{} // holds a value during a refresh

	mu     sync.RWMutex
	users  memberships
	cursor store.Cursor
	// removals holds the [Removal.Seen] of the users with [store.OverrideOut].
	removals map[Loss]time.Time
	// joining counts, by user, the calls of Learn whose new memberships are not yet announced.
	joining map[string]int
}

var _ acl.Members = (*Members)(nil)

// SetAnnouncer sets the function that waits until the other gateways have refreshed their caches.
// It is called before the first [Members.Learn].
func (m *Members) SetAnnouncer(announce func(context.Context)) { m.announce = announce }

// Learn records the memberships of a verified token, in the store first. It announces a new
// membership before it returns, so that no gateway denies the reply to the user's first message.
func (m *Members) Learn(ctx context.Context, user string, workspaces []string, until time.Time) error {
	if len(workspaces) == 0 {
		return nil
	}
	joins := m.announce != nil && m.beginJoin(user, workspaces)
	if joins {
		defer m.endJoin(user)
	}
	if m.store != nil {
		if err := m.store.LearnMembership(ctx, user, workspaces, until); err != nil {
			return err
		}
	}
	m.mu.Lock()
	for _, ws := range workspaces {
		known := m.users.get(user, ws)
		if known.Until.Before(until) {
			known.User, known.Workspace, known.Until, known.ChangedAt = user, ws, until, m.now()
			m.users.set(known)
		}
	}
	m.mu.Unlock()
	if joins {
		m.announce(ctx)
	}
	return nil
}

// beginJoin reports whether other gateways may lack one of a user's memberships. If so, the caller
// must call endJoin.
func (m *Members) beginJoin(user string, workspaces []string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	isNew := func(ws string) bool { return !m.users.get(user, ws).Until.After(now) }
	if m.joining[user] == 0 && !slices.ContainsFunc(workspaces, isNew) {
		return false
	}
	m.joining[user]++
	return true
}

func (m *Members) endJoin(user string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.joining[user]--
	if m.joining[user] == 0 {
		delete(m.joining, user)
	}
}

// Refresh loads the changes from the store. Concurrent calls run one after another.
func (m *Members) Refresh(ctx context.Context) error {
	if m.store == nil {
		return nil
	}
	select {
	case m.refreshing <- struct{}{}:
		defer func() { <-m.refreshing }()
	case <-ctx.Done():
		return ctx.Err()
	}
	m.checkGrace(ctx)
	for {
		m.mu.RLock()
		cursor := m.cursor
		m.mu.RUnlock()
		changes, next, err := m.store.MembershipChanges(ctx, cursor, cache.PageSize)
		if errors.Is(err, store.ErrCursor) && cursor != 0 {
			return m.reload(ctx)
		}
		if err != nil {
			return err
		}
		m.apply(m.users, changes, next)
		if len(changes) < cache.PageSize {
			return nil
		}
	}
}

// reload replaces the cache after the database was replaced or restored. Removed users stay
// removed until the new cache is complete.
func (m *Members) reload(ctx context.Context) error {
	all, next, err := cache.Pages(ctx, 0, m.store.MembershipChanges)
	if err == nil {
		m.apply(memberships{}, all, next)
		m.registry.version.Add(1) // an override may be missing now
	}
	return err
}

// apply adds changes to base, makes the result the cache, and reports newly removed users.
func (m *Members) apply(base memberships, changes []store.Membership, next store.Cursor) {
	var lost []Loss
	m.mu.Lock()
	for _, c := range changes {
		if c.Override == store.OverrideOut && m.users.get(c.User, c.Workspace).Override != store.OverrideOut {
			lost = append(lost, Loss{User: c.User, Workspace: c.Workspace})
		}
		if c.Override != m.users.get(c.User, c.Workspace).Override {
			m.registry.version.Add(1)
		}
		base.set(c)
		if who := (Loss{User: c.User, Workspace: c.Workspace}); c.Override == store.OverrideOut {
			m.removals[who] = m.now()
		}
	}
	m.users, m.cursor = base, next
	maps.DeleteFunc(m.removals, func(who Loss, _ time.Time) bool {
		return base.get(who.User, who.Workspace).Override != store.OverrideOut
	})
	m.mu.Unlock()
	for _, l := range lost {
		m.registry.reportLoss(l)
	}
}

// InWorkspace implements [acl.Members].
func (m *Members) InWorkspace(user, workspace string) bool {
	m.mu.RLock()
	known, ok := m.users.find(user, workspace)
	m.mu.RUnlock()
	return ok && known.Member(m.now()) && m.registry.Exists(workspace)
}

// InAny implements [acl.Members].
func (m *Members) InAny(user string, set acl.WorkspaceSet) bool {
	m.mu.RLock()
	defer m.mu.RUnlock()
	now := m.now()
	for _, known := range m.users[user] {
		if set.Covers(known.Workspace) && known.Member(now) && m.registry.Exists(known.Workspace) {
			return true
		}
	}
	return false
}

// WorkspacesOf returns the workspaces of which a user is a member.
func (m *Members) WorkspacesOf(user string) (names []string) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	now := m.now()
	for _, known := range m.users[user] {
		if known.Member(now) && m.registry.Exists(known.Workspace) {
			names = append(names, known.Workspace)
		}
	}
	return names
}

// Added reports whether an operator has added a user to a workspace.
func (m *Members) Added(user, workspace string) bool {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.users.get(user, workspace).Override == store.OverrideIn
}

// Barred implements [acl.Members]. It reports whether an operator has removed a user.
func (m *Members) Barred(user, workspace string) bool {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.users.get(user, workspace).Override == store.OverrideOut
}

// BarredFromUser reports whether the other user receives the messages of some workspaces, and an operator
// has removed the user from all of those.
func (m *Members) BarredFromUser(user, other string) (barred bool) {
	m.mu.RLock()
	defer m.mu.RUnlock()
	now := m.now()
	for _, known := range m.users[other] {
		receives := known.Member(now) && m.registry.Exists(known.Workspace) || m.lapseOf(known) == acl.InGrace
		if !receives {
			continue
		}
		if m.users.get(user, known.Workspace).Override != store.OverrideOut {
			return false
		}
		barred = true
	}
	return barred
}

// EndedOverrides returns [store.Membership.EndedOverrides].
func (m *Members) EndedOverrides(user, workspace string) int64 {
	m.mu.RLock()
	defer m.mu.RUnlock()
	return m.users.get(user, workspace).EndedOverrides
}

// Removal is a user whom an operator has removed from a workspace.
type Removal struct {
	User, Workspace string
	// Seen is when this gateway loaded the membership's last change.
	Seen time.Time
	// CancelsTasks is that of [store.Membership].
	CancelsTasks bool
}

// Removals lists the users for which [Members.Barred] holds.
func (m *Members) Removals() []Removal {
	m.mu.RLock()
	defer m.mu.RUnlock()
	list := make([]Removal, 0, len(m.removals))
	for who, seen := range m.removals {
		list = append(list, Removal{who.User, who.Workspace, seen, m.users.get(who.User, who.Workspace).CancelsTasks})
	}
	return list
}

// removed is Barred for a name in an envelope. It does not allocate.
func (m *Members) removed(user string, workspace []byte) bool {
	m.mu.RLock()
	defer m.mu.RUnlock()
	_, found := m.removals[Loss{User: user, Workspace: string(workspace)}]
	return found
}

// MayEnter reports whether a user may enter a workspace with a credential that covers a set of
// workspaces. An override takes precedence. The user's other credentials do not count.
func (m *Members) MayEnter(user, workspace string, covered acl.WorkspaceSet) bool {
	return !m.Barred(user, workspace) && (covered.Covers(workspace) || m.Added(user, workspace)) && m.registry.Exists(workspace)
}

// DropExpired removes the memberships without an override from the cache, rememberLapses after the end of their grace.
func (m *Members) DropExpired() {
	m.mu.Lock()
	defer m.mu.Unlock()
	oldest := m.now().Add(-m.grace.Period - rememberLapses)
	m.users.deleteFunc(func(known store.Membership) bool { return known.Override == store.NoOverride && !known.Member(oldest) })
}

// keepMemberships is how long the store keeps a membership after its last token has expired.
const keepMemberships = 90 * 24 * time.Hour

// Jobs returns the periodic work on the store.
func (m *Members) Jobs() []maintenance.Job {
	if m.store == nil {
		return nil
	}
	return []maintenance.Job{{Name: "expire memberships", Every: time.Hour, Elected: true, Run: func(ctx context.Context) error {
		_, err := m.store.ExpireMemberships(ctx, m.now().Add(-keepMemberships))
		return err
	}}}
}
