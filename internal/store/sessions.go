package store

import (
	"context"
	"time"
)

// Session is a session that reads an address under a lease.
type Session struct {
	Identity, Address string
	// Workspace is the workspace whose quota counts the session's record.
	Workspace string
	// Epoch is the fencing token of the lease.
	Epoch uint64
}

// Resumption is the stored state from which a session reads its address.
type Resumption struct {
	// Position is the committed position, if Known.
	Position uint64
	Known    bool
	// Retries are ordered by position. They include those that Position has passed.
	Retries []Retry
}

// Sessions records the newest session on each address, in the table marks.
type Sessions interface {
	// BeginSession records a session. From then on no older epoch changes the
	// committed position. It returns [ErrFenced] if a newer epoch has begun. It may be
	// retried.
	BeginSession(ctx context.Context, s Session) error
	// ResumeSession is BeginSession that also returns the state after the session has begun.
	ResumeSession(ctx context.Context, s Session) (Resumption, error)
	// KeepUnread precedes the BeginSession of an operator. If no consumer has read the address, it records that this
	// session is none either, until one with a newer epoch begins. It stores position 0 if there is no position.
	KeepUnread(ctx context.Context, s Session) error
	// TouchSessions renews the records and committed positions of running sessions, so
	// that those of an idle one do not expire. It skips a session that has a successor.
	TouchSessions(ctx context.Context, sessions []Session) error
	// ExpireSessions removes the records that were last begun or touched before a time,
	// and returns their number.
	ExpireSessions(ctx context.Context, before time.Time) (int64, error)
	// HasAddress reports whether an address has a record or a stored backlog, and so counts in its workspace's quota.
	HasAddress(ctx context.Context, address string) (bool, error)
	// CountSessions returns the number of records by workspace.
	CountSessions(ctx context.Context) (map[string]int64, error)
}
