package store

import (
	"context"
	"time"
)

// Revoked is the kind of thing that a revocation names.
type Revoked string

// The kinds. An API key has its own [APIKey.RevokedAt] instead.
const (
	// RevokedToken is one token, by its id (the claim jti) or its fingerprint.
	RevokedToken Revoked = "token"
	// RevokedSubject is all credentials of a subject (the claim sub).
	RevokedSubject Revoked = "subject"
	// RevokedUser is all credentials of a user (the claim user).
	RevokedUser Revoked = "user"
	// RevokedIdentity is all credentials, when they are used for one identity.
	RevokedIdentity Revoked = "identity"
	// RevokedErased is all credentials of an erased user. It also withdraws their earlier messages. If its ID is
	// the address of an agent whose state was erased with a user, it withdraws only that agent's messages to itself.
	RevokedErased Revoked = "erased"
	// RevokedWorkspace takes a workspace from the credentials that name it. Only [Workspaces.DeleteWorkspace] stores it.
	RevokedWorkspace Revoked = "workspace"
)

// Valid reports whether r is a kind that [Revocations.Revoke] takes.
func (r Revoked) Valid() bool {
	switch r {
	case RevokedToken, RevokedSubject, RevokedUser, RevokedIdentity, RevokedErased:
		return true
	}
	return false
}

// Revocation invalidates credentials before they expire.
type Revocation struct {
	What Revoked
	// ID is the token's id or fingerprint, the subject, the user, the identity or the workspace.
	ID string
	// Before exempts the credentials that were issued after it. It does not apply to
	// [RevokedToken].
	Before time.Time
	// Until is the time by which all affected credentials have expired, so that the revocation
	// can be deleted. Zero keeps it permanently.
	Until time.Time
	// Reason and By are for the audit log. At is the time at which it was stored.
	Reason, By string
	At         time.Time
}

// MaxRevocations bounds the number of revocations, because each gateway caches all. Those of deleted workspaces do not
// count: they never expire, and must not keep an operator from revoking a credential.
const MaxRevocations = 100_000

// Revocations stores revocations. Changes are numbered as in [Members]. A revocation cannot be
// undone; the principal needs a new credential.
type Revocations interface {
	// Revoke stores a revocation. If one with the same kind and id exists, the later Before and
	// the later Until are kept. It returns [ErrRevoked] for an invalid revocation and [ErrFull]
	// beyond [MaxRevocations].
	Revoke(ctx context.Context, r Revocation) error
	// RevocationChanges is like [Members.MembershipChanges]. Cursor 0 lists all revocations.
	RevocationChanges(ctx context.Context, after Cursor, limit int) ([]Revocation, Cursor, error)
	// ExpireRevocations deletes the revocations whose Until is before a time, and returns their
	// number. The deletion is not a change; caches drop them themselves.
	ExpireRevocations(ctx context.Context, before time.Time) (int64, error)
}
