package auth

import (
	"context"
	"strings"
)

// APIKeyPrefix starts every API key, and no other credential.
const APIKeyPrefix = "ak_"

// maxAPIKey is checked before the key is looked up.
const maxAPIKey = 256 // bytes

// APIKeys looks up API keys. It must be safe for concurrent use.
type APIKeys interface {
	// Find returns the id and the claims of a key. A zero ExpiresAt means that the key does
	// not expire. The error wraps ErrAPIKey for an unknown or revoked key, and ErrKeysUnavailable if
	// the keys are unavailable. The time that Find takes must not depend on how much of a
	// wrong key matches.
	//
	// The key starts with APIKeyPrefix and has at most 256 bytes. Find must not store or log it.
	Find(ctx context.Context, key string) (id string, c Claims, err error)
}

// EndedKeyError is the ErrAPIKey of a key that was revoked or has expired. The client sees the same
// text as for an unknown key. The id is for the audit log.
type EndedKeyError struct{ ID string }

func (*EndedKeyError) Error() string { return ErrAPIKey.Error() }

// Unwrap returns ErrAPIKey.
func (*EndedKeyError) Unwrap() error { return ErrAPIKey }

func isAPIKey(text string) bool { return strings.HasPrefix(text, APIKeyPrefix) }

func (v *Verifier) verifyAPIKey(ctx context.Context, key string) (*Credential, error) {
	if v.apiKeys == nil || len(key) > maxAPIKey {
		return nil, ErrAPIKey
	}
	id, claims, err := v.apiKeys.Find(ctx, key)
	if err != nil {
		return nil, err
	}
	// A key's expiry does not come from an external issuer's clock, so it gets no leeway.
	if !claims.ExpiresAt.IsZero() && !v.clock().Before(claims.ExpiresAt) {
		return nil, &EndedKeyError{ID: id}
	}
	if err := claims.check(); err != nil {
		return nil, err
	}
	c := v.issuedCredential(&claims, TypeAPIKey)
	c.KeyID = id
	return c, nil
}

// WithAPIKeys returns a copy of the Verifier that also accepts API keys.
func (v *Verifier) WithAPIKeys(keys APIKeys) *Verifier {
	clone := *v
	clone.apiKeys = keys
	return &clone
}
