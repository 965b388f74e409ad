package limits

import "context"

// PendingMove is a session's switch to another workspace. The session counts in both workspaces
// until Commit or Cancel. A nil [Account] has a nil PendingMove.
type PendingMove struct {
	a             *Account
	workspaceName string
	to            *bucket // nil without a limit
}

// Move prepares the session's switch to another workspace, or to none if workspace is empty. Like
// [Limiter.Open], it waits briefly for the shared counters. It returns a [*SessionsError] if the
// workspace is at its session limit.
func (a *Account) Move(ctx context.Context, workspace string) (*PendingMove, error) {
	if a == nil {
		return nil, nil
	}
	l := a.l
	m := &PendingMove{a: a, workspaceName: workspace}
	if workspace == "" || l.o.Workspace.none() && l.o.WorkspaceSessions <= 0 {
		return m, nil
	}
	var done chan struct{}
	l.mu.Lock()
	if a.closed {
		l.mu.Unlock()
		return nil, ErrClosed
	}
	m.to = l.acquire(Workspace, workspace, l.o.Workspace)
	m.to.sessions++
	if l.o.Counters != nil {
		done = make(chan struct{})
		l.waiters = append(l.waiters, roundWaiter{[]*bucket{m.to}, done})
	}
	l.mu.Unlock()
	var err error
	if done != nil {
		err = l.awaitRound(ctx, done)
	}
	if err == nil {
		err = l.checkSessionLimit(m.to, l.o.WorkspaceSessions)
	}
	if err != nil {
		m.Cancel()
		return nil, err
	}
	return m, nil
}

// Commit makes the new workspace the account's own. It must not run concurrently with
// [Account.Take].
func (m *PendingMove) Commit() {
	if m == nil {
		return
	}
	l := m.a.l
	l.mu.Lock()
	old := m.a.workspace
	if m.a.closed {
		old = m.to // Close has released the old workspace, so only the reservation is left
	} else {
		m.a.workspace, m.a.workspaceName = m.to, m.workspaceName
	}
	if old != nil {
		l.release(old, 1)
	}
	l.mu.Unlock()
	m.reportSessions()
}

// Cancel leaves the account in its old workspace.
func (m *PendingMove) Cancel() {
	if m == nil || m.to == nil {
		return
	}
	l := m.a.l
	l.mu.Lock()
	l.release(m.to, 1)
	l.mu.Unlock()
	m.reportSessions()
}

// reportSessions requests a round, so that other gateways learn the new session counts.
func (m *PendingMove) reportSessions() {
	if m.a.l.o.Counters != nil {
		m.a.l.requestRound()
	}
}
