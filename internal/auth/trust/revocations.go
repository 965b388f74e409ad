package trust

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
)

// Revoked returns [auth.ErrRevoked] if the credential is revoked for the identity, which is
// empty for operators. It returns [auth.ErrKeysUnavailable] before the first load, and an
// [auth.DeletedError] if the credential covers a workspace that it has lost.
func (c *Credentials) Revoked(cr *auth.Credential, identity string) error {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if !c.known {
		return auth.ErrKeysUnavailable
	}
	// The loss of the last workspace says more than the revocation that follows it, but a lesser loss must hide none.
	lost := cr.CheckDeletions(c.deletedSince)
	if errors.Is(lost, auth.ErrRevoked) {
		return lost
	}
	if cr.Type == auth.TypeAPIKey {
		if k := c.keys[cr.KeyID]; k == nil || !k.stored.RevokedAt.IsZero() {
			return auth.ErrRevoked
		}
	}
	windows := "" // us::USER, which names all windows of a user
	if strings.HasPrefix(identity, "us::") {
		windows = identity[:strings.LastIndex(identity, "::")]
	}
	for _, m := range []revocationKey{
		{store.RevokedToken, cr.ID},
		{store.RevokedToken, cr.Fingerprint},
		{store.RevokedSubject, cr.Subject},
		{store.RevokedUser, cr.User},
		{store.RevokedIdentity, identity},
		{store.RevokedIdentity, windows},
		{store.RevokedErased, cr.User},
		{store.RevokedErased, strings.TrimPrefix(windows, "us::")},
	} {
		if m.id == "" {
			continue
		}
		r, ok := c.revoked[m]
		// Issue times are truncated to seconds, so the second of the revocation counts as
		// before it. So does a missing issue time.
		if ok && (m.what == store.RevokedToken || cr.IssuedAt.IsZero() || cr.IssuedAt.Unix() <= r.Before.Unix()) {
			return auth.ErrRevoked
		}
	}
	return lost
}

// DeletedSince implements [auth.DeletedSince].
func (c *Credentials) DeletedSince(workspace string, t time.Time) bool {
	c.mu.RLock()
	defer c.mu.RUnlock()
	return c.deletedSince(workspace, t)
}

// deletedSince is DeletedSince for a caller that holds mu.
func (c *Credentials) deletedSince(workspace string, t time.Time) bool {
	r, ok := c.revoked[revocationKey{store.RevokedWorkspace, workspace}]
	return ok && !t.After(r.Before)
}

// UserRevoked reports whether an operator has revoked a user, or an API key of the user, at or after a time.
// It also reports true before the first load. The revocation of a single token names no user, and does not count.
func (c *Credentials) UserRevoked(user string, since time.Time) bool {
	c.mu.RLock()
	defer c.mu.RUnlock()
	since = since.Truncate(time.Millisecond) // as the stored times are
	for _, m := range [...]revocationKey{
		{store.RevokedUser, user},
		{store.RevokedErased, user},
		{store.RevokedIdentity, "us::" + user},
		{store.RevokedSubject, user},
		{store.RevokedSubject, auth.KindUser + "/" + user}, // the default subject
	} {
		if r, ok := c.revoked[m]; ok && !r.Before.Before(since) {
			return true
		}
	}
	at, ok := c.keyRevokedAt[user]
	return !c.known || ok && !at.Before(since)
}

// Erased reports whether a user was erased at or after a time in Unix milliseconds.
func (c *Credentials) Erased(user []byte, ms int64) bool {
	c.mu.RLock()
	defer c.mu.RUnlock()
	r, ok := c.revoked[revocationKey{store.RevokedErased, string(user)}]
	return ok && ms <= r.Before.UnixMilli()
}

// ErrRevocation marks an invalid revocation. The errors that wrap it are worded for operators.
var ErrRevocation = errors.New("this cannot be revoked")

const maxRevocationText = 1024 // bytes per string

// Revoke rejects the matching credentials on all gateways and ends their sessions. A zero
// Before means now, except for a token. [ErrRevocation] and [store.ErrFull] are final. Any
// other error comes from the store, and the call may be retried.
func (c *Credentials) Revoke(ctx context.Context, r store.Revocation) error {
	switch {
	case !r.What.Valid():
		return fmt.Errorf("%w: it is not a token, subject, user or identity", ErrRevocation)
	case r.ID == "" || !utf8.ValidString(r.ID) || strings.ContainsRune(r.ID, 0):
		return fmt.Errorf("%w: the %s needs a name", ErrRevocation, r.What)
	case max(len(r.ID), len(r.Reason), len(r.By)) > maxRevocationText:
		return fmt.Errorf("%w: a string in it has more than %d bytes", ErrRevocation, maxRevocationText)
	}
	if r.What != store.RevokedToken && r.Before.IsZero() {
		r.Before = c.o.Now()
	}
	if now := c.o.Now(); !r.Until.IsZero() && r.Until.Before(now) {
		r.Until = now // the caches would drop it at once, but schedules still act for an expired token
	}
	if err := c.o.Store.Revoke(ctx, r); err != nil {
		return err
	}
	c.refreshAfterWrite(ctx)
	return nil
}
