package trust

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
)

// key is a cached API key.
type key struct {
	stored store.APIKey
	claims auth.Claims
}

func decodeKey(k *store.APIKey) (*key, error) {
	claims, err := auth.ParseClaims(k.Claims)
	if err != nil {
		return nil, err
	}
	claims.ID, claims.IssuedAt, claims.ExpiresAt = k.ID, k.CreatedAt, k.ExpiresAt
	return &key{stored: *k, claims: claims}, nil
}

// endsAt returns the time of the key's revocation or else its expiry. Zero means never.
func (k *key) endsAt() time.Time {
	if !k.stored.RevokedAt.IsZero() {
		return k.stored.RevokedAt
	}
	return k.stored.ExpiresAt
}

// decoyKey stands in for an unknown key, so that the comparison takes the same time.
var decoyKey = store.APIKey{Salt: make([]byte, saltBytes), Hash: make([]byte, 32)}

// Find implements [auth.APIKeys].
func (c *Credentials) Find(ctx context.Context, text string) (id string, claims auth.Claims, err error) {
	id, secret, ok := parseKey(text)
	if !ok {
		return "", claims, auth.ErrAPIKey
	}
	k := c.key(id)
	if k == nil {
		if err := c.lookups.Lookup(ctx); err != nil {
			return "", claims, auth.ErrKeysUnavailable
		}
		k = c.key(id)
	}
	stored := &decoyKey
	if k != nil {
		stored = &k.stored
	}
	if !secretMatches(stored.Salt, stored.Hash, secret) || k == nil {
		return "", claims, auth.ErrAPIKey
	}
	if !stored.RevokedAt.IsZero() {
		return "", claims, &auth.EndedKeyError{ID: id}
	}
	c.uses.add(id, c.o.Now())
	return id, k.claims, nil
}

func (c *Credentials) key(id string) *key {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.keys[id]
}

// lookupInterval is the minimum time between two refreshes caused by unknown keys.
const lookupInterval = 250 * time.Millisecond

// uses buffers the last use of each key until it is stored. It has at most one entry per key.
type uses struct {
	mu sync.Mutex
	at map[string]time.Time
}

func (u *uses) add(id string, at time.Time) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.at == nil {
		u.at = map[string]time.Time{}
	}
	u.at[id] = at
}

// recordUses stores the buffered uses. It does not retry, because the next use records a newer time.
func (c *Credentials) recordUses(ctx context.Context) error {
	c.uses.mu.Lock()
	at := c.uses.at
	c.uses.at = nil
	c.uses.mu.Unlock()
	list := make([]store.KeyUse, 0, len(at))
	for id, when := range at {
		list = append(list, store.KeyUse{ID: id, At: when})
	}
	if len(list) == 0 {
		return nil
	}
	return c.o.Store.UseAPIKeys(ctx, list)
}

// NewKey is a request to create an API key.
type NewKey struct {
	// Name is a label of 1 to 128 bytes of printable text.
	Name string
	// Claims describe the identity, as in a token. The ID and the times are ignored.
	Claims auth.Claims
	// ExpiresAt is the expiry, or zero for none. A user's key must expire, because its
	// workspace memberships last as long as the key.
	ExpiresAt time.Time
	// CreatedBy names the operator, for the audit log.
	CreatedBy string
}

// ErrKey marks an invalid [NewKey], and ErrAmbiguous a name that several valid keys share. The
// errors that wrap them are worded for operators.
var (
	ErrKey       = errors.New("invalid API key request")
	ErrAmbiguous = errors.New("several API keys have the name")
)

// keyError wraps one of these errors, but replaces its text.
type keyError struct {
	text  string
	cause error
}

func (e *keyError) Error() string { return e.text }
func (e *keyError) Unwrap() error { return e.cause }

func errInvalidKey(format string, args ...any) error {
	return &keyError{fmt.Sprintf(format, args...), ErrKey}
}

const maxKeyName = 128 // bytes

func (n *NewKey) check(now time.Time) error {
	switch {
	case n.Name == "" || len(n.Name) > maxKeyName || !printable(n.Name):
		return errInvalidKey("the key's name needs 1 to %d bytes of printable text", maxKeyName)
	case len(n.Name) == idLength && isBase32(n.Name):
		// RevokeKey could not distinguish such a name from an id.
		return errInvalidKey("the key's name looks like a key id: it must not be %d characters from a to z and 2 to 7", idLength)
	case !n.ExpiresAt.IsZero() && !now.Before(n.ExpiresAt):
		return errInvalidKey("the key's expiry is in the past")
	case n.ExpiresAt.IsZero() && n.Claims.Kind == auth.KindUser:
		return errInvalidKey("a user's key needs an expiry: the memberships that it proves last as long as the key")
	}
	return nil
}

func printable(s string) bool {
	if !utf8.ValidString(s) {
		return false
	}
	for _, r := range s {
		if !unicode.IsPrint(r) {
			return false
		}
	}
	return true
}

// Key describes an API key, without its secret.
type Key struct {
	ID, Name             string
	Claims               auth.Claims
	CreatedBy, RevokedBy string
	// Each time is zero if it does not apply. UsedAt lags the use by a few seconds.
	CreatedAt, ExpiresAt, RevokedAt, UsedAt time.Time
}

func (k *key) describe() Key {
	s := &k.stored
	return Key{
		ID: s.ID, Name: s.Name, Claims: k.claims, CreatedBy: s.CreatedBy, RevokedBy: s.RevokedBy,
		CreatedAt: s.CreatedAt, ExpiresAt: s.ExpiresAt, RevokedAt: s.RevokedAt, UsedAt: s.UsedAt,
	}
}

// CreateKey creates an API key. The returned text cannot be recovered later. Errors wrap
// [ErrKey], auth.ErrClaims, [store.ErrFull], or a [store.NameError] if a valid key has the
// name. Any other error comes from the store, and the call may be retried.
func (c *Credentials) CreateKey(ctx context.Context, n NewKey) (text string, made Key, err error) {
	if err := n.check(c.o.Now()); err != nil {
		return "", Key{}, err
	}
	id, secret := randomText(idBytes), randomText(secretBytes)
	claims, err := auth.FormatClaims(n.Claims)
	switch {
	case err != nil:
		return "", Key{}, err
	case len(claims) > auth.MaxToken:
		return "", Key{}, errInvalidKey("the key's claims have %d bytes; the limit is %d", len(claims), auth.MaxToken)
	}
	salt := make([]byte, saltBytes)
	rand.Read(salt) //nolint:errcheck // it never fails
	stored := store.APIKey{
		ID: id, Name: n.Name, Salt: salt, Hash: hashOf(salt, secret), Claims: claims,
		CreatedBy: n.CreatedBy, CreatedAt: c.o.Now(), ExpiresAt: n.ExpiresAt,
	}
	if err := c.o.Store.CreateAPIKey(ctx, stored); err != nil {
		return "", Key{}, err
	}
	c.refreshAfterWrite(ctx)
	k, err := decodeKey(&stored)
	if err != nil {
		return "", Key{}, err
	}
	return keyText(id, secret), k.describe(), nil
}

// refreshAfterWrite applies this gateway's own change at once. If that fails, the change feed
// applies it, as on the other gateways.
func (c *Credentials) refreshAfterWrite(ctx context.Context) { _ = c.refresh(ctx) }

// ListKeys returns up to limit keys after a cursor, in order of creation. It includes recently
// expired and revoked keys.
func (c *Credentials) ListKeys(ctx context.Context, after store.KeyCursor, limit int) ([]Key, error) {
	all, err := c.o.Store.APIKeysAfter(ctx, after, limit)
	return describeAll(all), err
}

func describeAll(all []store.APIKey) []Key {
	list := make([]Key, 0, len(all))
	for i := range all {
		k, err := decodeKey(&all[i])
		if err != nil {
			k = &key{stored: all[i]}
		}
		list = append(list, k.describe())
	}
	return list
}

// RevokeKey revokes a key and ends its sessions on all gateways. A name selects the valid key
// with that name, or else the newest one. alreadyRevoked reports that the call changed
// nothing. Errors wrap [store.ErrNotFound] or [ErrAmbiguous]. Any other error comes from the
// store, and the call may be retried.
func (c *Credentials) RevokeKey(ctx context.Context, idOrName, by string) (k Key, alreadyRevoked bool, err error) {
	all, err := c.o.Store.APIKeys(ctx)
	if err != nil {
		return Key{}, false, err
	}
	if k, err = choose(describeAll(all), idOrName, c.o.Now()); err != nil {
		return Key{}, false, err
	}
	alreadyRevoked = !k.RevokedAt.IsZero()
	if err := c.o.Store.RevokeAPIKey(ctx, k.ID, by); err != nil {
		return Key{}, false, err
	}
	c.refreshAfterWrite(ctx)
	if !alreadyRevoked {
		k.RevokedBy, k.RevokedAt = by, c.o.Now()
	}
	return k, alreadyRevoked, nil
}

// choose returns the key that an id or name selects. all must be in order of creation.
func choose(all []Key, idOrName string, now time.Time) (Key, error) {
	var last Key
	var valid []string
	for _, k := range all {
		switch {
		case k.ID == idOrName:
			return k, nil
		case k.Name != idOrName:
		case k.RevokedAt.IsZero() && (k.ExpiresAt.IsZero() || now.Before(k.ExpiresAt)):
			valid, last = append(valid, k.ID), k
		case len(valid) == 0:
			last = k
		}
	}
	switch {
	case last.ID == "":
		return Key{}, fmt.Errorf("no API key %.128q: %w", idOrName, store.ErrNotFound)
	case len(valid) > 1:
		return Key{}, &keyError{fmt.Sprintf("%d valid keys are named %.128q: %s; specify one by its id", len(valid), idOrName, joinIDs(valid)), ErrAmbiguous}
	}
	return last, nil
}

// joinIDs lists the first 20 ids and counts the rest.
func joinIDs(ids []string) string {
	const limit = 20
	if len(ids) <= limit {
		return strings.Join(ids, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(ids[:limit], ", "), len(ids)-limit)
}
