package trust

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/cache"
)

// Store is what this package needs of the store.
type Store interface {
	store.APIKeys
	store.Revocations
}

// Options configure [Keep]. Store is required.
type Options struct {
	Store Store
	// Feed triggers refreshes of the cache. If it is nil, the cache refreshes once a second.
	Feed   store.Feed
	Logger *slog.Logger
	// MemberGrace is how much longer than its credentials a revocation is kept, for [Credentials.UserRevoked].
	MemberGrace time.Duration
	// Now is the clock; default [time.Now].
	Now func() time.Time
}

// Credentials caches the API keys and revocations. It is safe for concurrent use.
type Credentials struct {
	o         Options
	refresher *cache.Cache

	refreshing store.Lock // serialises refreshes

	mu       sync.RWMutex
	known    bool
	keys     map[string]*key // by id
	revoked  map[revocationKey]store.Revocation
	cursors  cursors
	onChange func()
	// keyRevokedAt has, by user, the latest revocation of an API key.
	keyRevokedAt map[string]time.Time

	lookups *cache.Lookups
	uses    uses
}

// cursors are the cache's positions in the store's change lists.
type cursors struct{ keys, revocations store.Cursor }

// revocationKey identifies a revocation in the cache.
type revocationKey struct {
	what store.Revoked
	id   string
}

var _ auth.APIKeys = (*Credentials)(nil)

// Keep starts loading the cache. The caller must close the result.
func Keep(o Options) *Credentials {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	c := &Credentials{o: o, keys: map[string]*key{}, revoked: map[revocationKey]store.Revocation{}, keyRevokedAt: map[string]time.Time{}}
	c.lookups = cache.NewLookups(lookupInterval, c.refresh)
	c.refresher = cache.Start(cache.Options{
		Name: "API keys and revocations", Feed: o.Feed, Subjects: []store.Subject{store.SubjectKeys}, Refresh: c.refresh, Logger: o.Logger,
	})
	return c
}

// Known is closed after the first successful load of the cache.
func (c *Credentials) Known() <-chan struct{} { return c.refresher.Known() }

// OnChange sets the callback for changes to keys or revocations. Calls do not overlap.
func (c *Credentials) OnChange(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.onChange = f
}

// Close stops the background work and stores the buffered key uses. It does not close the
// store. A nil receiver ignores it.
func (c *Credentials) Close() {
	if c == nil {
		return
	}
	c.lookups.Close()
	c.refresher.Close()
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	if err := c.recordUses(ctx); err != nil && ctx.Err() == nil {
		c.o.Logger.Warn("storing the last use of API keys failed", "error", err)
	}
}

// refresh applies the store's changes to the cache.
func (c *Credentials) refresh(ctx context.Context) error {
	if err := c.refreshing.Acquire(ctx); err != nil {
		return err
	}
	defer c.refreshing.Release()
	changed, err := c.loadChanges(ctx)
	if errors.Is(err, store.ErrCursor) {
		// The database was replaced or restored from a backup. The old revocations apply until
		// the reload is complete.
		changed, err = c.reload(ctx)
	}
	if err != nil {
		return err
	}
	c.mu.Lock()
	c.known = true
	c.prune()
	f := c.onChange
	c.mu.Unlock()
	if changed && f != nil {
		f()
	}
	return nil
}

// loadChanges applies the changes after the cursors.
func (c *Credentials) loadChanges(ctx context.Context) (changed bool, err error) {
	c.mu.RLock()
	at := c.cursors
	c.mu.RUnlock()
	var keys []store.APIKey
	var revocations []store.Revocation
	keys, at.keys, err = cache.Pages(ctx, at.keys, c.o.Store.APIKeyChanges)
	if err != nil {
		return false, err
	}
	revocations, at.revocations, err = cache.Pages(ctx, at.revocations, c.o.Store.RevocationChanges)
	if err != nil {
		return false, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.apply(keys, revocations)
	c.cursors = at
	return len(keys)+len(revocations) > 0, nil
}

// reload replaces the whole cache.
func (c *Credentials) reload(ctx context.Context) (changed bool, err error) {
	var at cursors
	var keys []store.APIKey
	var revocations []store.Revocation
	keys, at.keys, err = cache.Pages(ctx, 0, c.o.Store.APIKeyChanges)
	if err != nil {
		return false, err
	}
	revocations, at.revocations, err = cache.Pages(ctx, 0, c.o.Store.RevocationChanges)
	if err != nil {
		return false, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.keys, c.revoked = map[string]*key{}, map[revocationKey]store.Revocation{}
	clear(c.keyRevokedAt)
	c.apply(keys, revocations)
	c.cursors = at
	return true, nil
}

// apply adds changes to the cache. The caller holds mu.
func (c *Credentials) apply(keys []store.APIKey, revocations []store.Revocation) {
	for i := range keys {
		k, err := decodeKey(&keys[i])
		if err != nil {
			// Fail closed: an older version of the key must not stay valid.
			c.o.Logger.Error("unreadable API key in the database; rejecting it", "key", keys[i].ID, "error", err)
			delete(c.keys, keys[i].ID)
			continue
		}
		c.keys[k.stored.ID] = k
		if user := k.claims.User; user != "" && k.stored.RevokedAt.After(c.keyRevokedAt[user]) {
			c.keyRevokedAt[user] = k.stored.RevokedAt
		}
	}
	for _, r := range revocations {
		c.revoked[revocationKey{r.What, r.ID}] = r
	}
}

// prune removes keys and revocations that ended long ago. The caller holds mu.
func (c *Credentials) prune() {
	now := c.o.Now()
	for m, r := range c.revoked {
		if !r.Until.IsZero() && now.Sub(r.Until) > keepRevocations+c.o.MemberGrace {
			delete(c.revoked, m)
		}
	}
	for id, k := range c.keys {
		if end := k.endsAt(); !end.IsZero() && now.Sub(end) > KeepKeys {
			delete(c.keys, id)
		}
	}
	maps.DeleteFunc(c.keyRevokedAt, func(_ string, at time.Time) bool { return now.Sub(at) > KeepKeys })
}

const (
	// usesInterval is how often the last uses of keys are stored, in one statement.
	usesInterval = 5 * time.Second
	// KeepKeys is how long an expired or revoked key is still listed.
	KeepKeys = 30 * 24 * time.Hour
	// keepRevocations exceeds any clock skew between gateways.
	keepRevocations = time.Hour
)

// Jobs returns the periodic work on the store.
func (c *Credentials) Jobs() []maintenance.Job {
	return []maintenance.Job{
		{Name: "store the last uses of API keys", Every: usesInterval, Run: c.recordUses},
		{Name: "expire API keys and revocations", Every: time.Hour, Elected: true, Run: c.expire},
	}
}

func (c *Credentials) expire(ctx context.Context) error {
	now := c.o.Now()
	_, err := c.o.Store.ExpireAPIKeys(ctx, now.Add(-KeepKeys))
	if err == nil {
		_, err = c.o.Store.ExpireRevocations(ctx, now.Add(-keepRevocations-c.o.MemberGrace))
	}
	return err
}
