package store

import (
	"context"
	"time"
)

// Grant lets a delegate act for a subject.
type Grant struct {
	// RootID is the first grant of the delegation chain. A root grant has its own id there, an
	// empty ParentID and Depth 0.
	ID, RootID, ParentID string
	Depth                int32
	// SubjectType and SubjectID name the principal on whose behalf the delegate acts: a kind
	// and an identity, or the bare id of a user.
	SubjectType, SubjectID string
	// DelegateType and DelegateID name the delegate in the same way. Both are empty while a
	// task has no worker yet.
	DelegateType, DelegateID string
	// IssuedBy is an identity or an operator's name.
	IssuedBy string
	// AudienceType and AudienceID bind the grant to a session, a task or a principal. If they
	// are empty, it is bound only to the delegate.
	AudienceType, AudienceID string
	// Workspaces are the workspaces that it names. Deleting any of them revokes it.
	Workspaces []string
	// Terms are its permissions, as a JSON object of package grants.
	Terms     string
	CreatedAt time.Time

	// The methods of [Grants] change the remaining fields.

	// A renewal moves ExpiresAt, up to RenewableUntil.
	ExpiresAt, RenewableUntil, RenewedAt time.Time
	RevokedAt                            time.Time
	RevokedBy, RevokeReason              string
}

// GrantFilter selects grants. An empty field matches all.
type GrantFilter struct {
	SubjectType, SubjectID string
	// Delegates matches a grant whose delegate has one of these ids.
	Delegates                []string
	AudienceType, AudienceID string
	// Ended includes revoked and expired grants.
	Ended bool
}

// MaxGrants bounds the number of grants, because each gateway caches all valid ones.
const MaxGrants = 50_000

// GrantRetention is how long a revoked or expired grant is kept, so that every gateway that
// reaches the database sees its end.
const GrantRetention = time.Hour

// Grants stores grants. Its methods are safe to retry. Changes are numbered as in [Members].
type Grants interface {
	// AddGrants stores new grants atomically, and sets their CreatedAt. It skips a grant that
	// already exists. It returns [ErrNotFound] if a parent is missing, revoked or expired. It
	// returns [ErrFull] if there would be more than [MaxGrants], or more than limit for one
	// subject. To make room for a subject, it deletes that subject's grants that ended more
	// than [GrantRetention] ago.
	AddGrants(ctx context.Context, list []Grant, limit int) error
	// Grant returns a grant, even one that has ended. ok is false if there is none.
	Grant(ctx context.Context, id string) (g Grant, ok bool, err error)
	// Grants returns up to limit grants after skipping offset, newest first, and the total
	// number of matches.
	Grants(ctx context.Context, f GrantFilter, offset, limit int) (list []Grant, total int, err error)
	// RenewGrant extends a valid grant and returns the result. done is false, and nothing
	// changes, if the grant has ended, or if until is not after its expiry, is after
	// RenewableUntil, or is after its parent's expiry.
	RenewGrant(ctx context.Context, id string, until time.Time) (g Grant, done bool, err error)
	// RevokeGrants permanently revokes grants and all grants derived from them. It skips
	// unknown ids and revoked grants, and returns the number that it revoked.
	RevokeGrants(ctx context.Context, ids []string, by, reason string) (int, error)
	// RevokeGrantsOf is RevokeGrants for all grants with an audience.
	RevokeGrantsOf(ctx context.Context, audienceType, audienceID, by, reason string) (int, error)
	// DelegateGrants transfers the valid grants of an audience to another delegate, and returns
	// their number.
	DelegateGrants(ctx context.Context, audienceType, audienceID, delegateType, delegateID string) (int, error)
	// GrantChanges is like [Members.MembershipChanges], and includes revoked grants.
	GrantChanges(ctx context.Context, after Cursor, limit int) ([]Grant, Cursor, error)
	// ExpireGrants deletes the grants that ended before a time, and returns their number. The
	// deletion is not a change; caches drop such grants themselves.
	ExpireGrants(ctx context.Context, before time.Time) (int64, error)
}
