package store

import (
	"context"
	"time"
)

// APIKey is a stored API key. It does not contain the secret.
type APIKey struct {
	// ID identifies the key and is part of its text. Name is a label, which a revoked or
	// expired key may share with another.
	ID, Name string
	// Salt and Hash verify the secret.
	Salt, Hash []byte
	// Claims are the key's claims, as a JSON object.
	Claims               string
	CreatedBy, RevokedBy string
	// ExpiresAt is zero for a key that does not expire, RevokedAt for one that is not revoked,
	// and UsedAt for one that was never used. UsedAt is coarse.
	CreatedAt, ExpiresAt, RevokedAt, UsedAt time.Time
}

// KeyUse is the last use of a key.
type KeyUse struct {
	ID string
	At time.Time
}

// KeyCursor is a position in the list of keys: the creation time and id of the last key read.
// The zero value is the beginning.
type KeyCursor struct {
	CreatedAt time.Time
	ID        string
}

// MaxAPIKeys bounds the number of keys, because each gateway caches all. Expired and revoked
// keys count until [APIKeys.ExpireAPIKeys] deletes them.
const MaxAPIKeys = 10_000

// APIKeys stores API keys. Changes are numbered as in [Members].
type APIKeys interface {
	// CreateAPIKey stores a new key. It skips a known id, so it is safe to retry. It returns
	// [ErrFull] beyond [MaxAPIKeys], and a [NameError] if a valid key has the same name.
	CreateAPIKey(ctx context.Context, key APIKey) error
	// RevokeAPIKey permanently revokes a key. It is idempotent, and returns [ErrNotFound] for
	// an unknown key.
	RevokeAPIKey(ctx context.Context, id, by string) error
	// APIKeys returns all keys, including expired and revoked ones, in the order of their
	// creation.
	APIKeys(ctx context.Context) ([]APIKey, error)
	// APIKeysAfter returns up to limit of those keys after a cursor.
	APIKeysAfter(ctx context.Context, after KeyCursor, limit int) ([]APIKey, error)
	// UseAPIKeys records when keys were used. It ignores unknown keys and times before the
	// recorded one. A use is not a numbered change.
	UseAPIKeys(ctx context.Context, uses []KeyUse) error
	// APIKeyChanges is like [Members.MembershipChanges].
	APIKeyChanges(ctx context.Context, after Cursor, limit int) ([]APIKey, Cursor, error)
	// ExpireAPIKeys deletes the keys that expired or were revoked before a time, and returns
	// their number. The deletion is not a change; caches drop such keys themselves.
	ExpireAPIKeys(ctx context.Context, before time.Time) (int64, error)
}
