package store

import (
	"context"
	"time"
)

// Override is an operator's decision on a membership. It takes precedence over tokens.
type Override int

const (
	// NoOverride leaves the membership to the user's tokens.
	NoOverride Override = iota
	// OverrideIn makes the user a member, with or without a token.
	OverrideIn
	// OverrideOut excludes the user, even with a valid token.
	OverrideOut
)

func (r Override) String() string {
	switch r {
	case NoOverride:
		return "none"
	case OverrideIn:
		return "in"
	case OverrideOut:
		return "out"
	}
	return "unknown"
}

// Membership is the state of a user in a workspace.
type Membership struct {
	User, Workspace string
	// Until is the latest expiry of the user's verified tokens for the workspace, or zero if
	// there was none.
	Until    time.Time
	Override Override
	// EndedOverrides counts the overrides that an operator has replaced or cleared. It thus shows a removal
	// even after the user was admitted again.
	EndedOverrides int64
	// CancelsTasks reports that the user is removed, and that her tasks end with her calls. It is false for a
	// removal by release 1.0.0, whose operator could rely on those tasks going on.
	CancelsTasks bool
	// ChangedAt is when Until or Override last changed.
	ChangedAt time.Time
}

// Member reports whether the user is a member at a time. An override takes precedence. A token
// is invalid from the instant of its expiry.
func (m Membership) Member(now time.Time) bool {
	switch m.Override {
	case NoOverride:
		return now.Before(m.Until)
	case OverrideIn:
		return true
	}
	return false
}

// Cursor is the number of the last change that a reader has seen. The zero value is the
// beginning.
type Cursor int64

// Members stores the memberships of workspaces.
//
// Changes are numbered in the order in which they become visible, so a gateway can keep its
// cache current by reading the changes after a [Cursor]. The numbering serialises the writers.
type Members interface {
	// LearnMembership records the workspaces of a user's verified token. It keeps the later of
	// two expiry times, and keeps overrides. A token without new information causes no write
	// and takes no lock. until is rounded down to milliseconds, and ignored unless it is after
	// 1970.
	LearnMembership(ctx context.Context, user string, workspaces []string, until time.Time) error
	// OverrideMembership sets or, with [NoOverride], clears an override. It returns
	// [ErrNotFound] for a deleted workspace and [ErrOverride] for an unknown value.
	OverrideMembership(ctx context.Context, user, workspace string, r Override) error
	// MembershipsOf returns all of a user's memberships, ordered by workspace. It includes
	// expired and excluded ones.
	MembershipsOf(ctx context.Context, user string) ([]Membership, error)
	// Overrides returns the memberships with the given override, ordered by workspace and user.
	Overrides(ctx context.Context, r Override) ([]Membership, error)
	// MembershipChanges returns the current state of up to limit memberships that changed after
	// the cursor, in the order of their last change, and the next cursor. limit is at least 1.
	// Fewer results than limit mean that the reader has caught up.
	//
	// After [ErrCursor] the reader must clear its cache and start from 0. So must a reader that
	// has paused for longer than [Members.ExpireMemberships] keeps ended memberships. The
	// reader drops expired memberships itself.
	MembershipChanges(ctx context.Context, after Cursor, limit int) ([]Membership, Cursor, error)
	// ExpireMemberships deletes the memberships without an override that ended and last changed
	// before a time, and returns their number.
	ExpireMemberships(ctx context.Context, before time.Time) (int64, error)
}
