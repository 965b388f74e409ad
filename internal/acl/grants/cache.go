package grants

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// pageSize is the number of changes that one store query returns.
	pageSize = 1000
	// A gateway that has not refreshed for reloadAfter reloads the whole cache, because it may have
	// missed a revocation. The store guarantees to report the end of a grant only for
	// [store.GrantRetention].
	reloadAfter = store.GrantRetention / 2
)

// grantCache holds the valid and the recently ended grants. The store's limits bound its size.
type grantCache struct {
	refreshing store.Lock // serialises refreshes

	mu     sync.RWMutex
	loaded bool
	grants map[string]*entry
	// bySession maps a session id to the grants that end with that session.
	bySession map[string]map[string]struct{}
	cursor    store.Cursor
	asOf      time.Time // time of the last refresh
	pruned    time.Time // time of the last prune
}

// put adds or replaces a grant. The caller holds mu.
func (c *grantCache) put(e *entry) {
	c.grants[e.ID] = e
	if e.AudienceType != audienceSession || !e.terms.WhileActive {
		return
	}
	if !e.RevokedAt.IsZero() {
		c.unbind(e)
		return
	}
	if c.bySession[e.AudienceID] == nil {
		c.bySession[e.AudienceID] = map[string]struct{}{}
	}
	c.bySession[e.AudienceID][e.ID] = struct{}{}
}

func (c *grantCache) unbind(e *entry) {
	if ids := c.bySession[e.AudienceID]; ids != nil {
		delete(ids, e.ID)
		if len(ids) == 0 {
			delete(c.bySession, e.AudienceID)
		}
	}
}

// pruneInterval is the minimum time between two prunes.
const pruneInterval = time.Minute

// prune removes the grants that ended more than [store.GrantRetention] ago. The caller holds mu.
func (c *grantCache) prune(now time.Time) {
	if now.Sub(c.pruned) < pruneInterval {
		return
	}
	c.pruned = now
	cutoff := now.Add(-store.GrantRetention)
	for id, e := range c.grants {
		if e.ExpiresAt.Before(cutoff) || !e.RevokedAt.IsZero() && e.RevokedAt.Before(cutoff) {
			delete(c.grants, id)
			c.unbind(e)
		}
	}
}

// find returns a cached grant, or nil.
func (s *Service) find(id string) *entry {
	s.cache.mu.RLock()
	defer s.cache.mu.RUnlock()
	return s.cache.grants[id]
}

// refresh applies the store's changes to the cache, and reports revocations to the
// [Service.OnRevoked] callback.
func (s *Service) refresh(ctx context.Context) error {
	c := &s.cache
	if err := c.refreshing.Acquire(ctx); err != nil {
		return err
	}
	defer c.refreshing.Release()
	now := s.o.Now()
	c.mu.RLock()
	reload, after := c.loaded && now.Sub(c.asOf) > reloadAfter, c.cursor
	c.mu.RUnlock()
	if reload {
		after = 0
	}
	changes, next, err := s.changes(ctx, after)
	if errors.Is(err, store.ErrCursor) && after != 0 {
		// The database was replaced or restored from a backup.
		reload = true
		changes, next, err = s.changes(ctx, 0)
	}
	if err != nil {
		return err
	}
	revoked := s.apply(changes, reload)
	c.mu.Lock()
	c.loaded, c.cursor, c.asOf = true, next, now
	c.mu.Unlock()
	if len(revoked) > 0 {
		s.notifyRevoked(revoked)
	}
	return nil
}

func (s *Service) changes(ctx context.Context, after store.Cursor) (all []store.Grant, next store.Cursor, err error) {
	for next = after; ; {
		var page []store.Grant
		if page, next, err = s.o.Store.GrantChanges(ctx, next, pageSize); err != nil {
			return nil, after, err
		}
		all = append(all, page...)
		if len(page) < pageSize {
			return all, next, nil
		}
	}
}

// apply adds changes to the cache, or replaces its content if reload is set. It returns the
// cached grants that the changes revoke.
func (s *Service) apply(changes []store.Grant, reload bool) (revoked []*entry) {
	compiled := make([]*entry, 0, len(changes))
	for _, g := range changes {
		compiled = append(compiled, s.entryOf(g))
	}
	s.cache.mu.Lock()
	defer s.cache.mu.Unlock()
	old := s.cache.grants
	if reload || old == nil {
		s.cache.grants, s.cache.bySession = make(map[string]*entry, len(compiled)), map[string]map[string]struct{}{}
	}
	for _, e := range compiled {
		if previous := old[e.ID]; previous != nil && previous.RevokedAt.IsZero() && !e.RevokedAt.IsZero() {
			revoked = append(revoked, e)
		}
		s.cache.put(e)
	}
	s.cache.prune(s.o.Now())
	return revoked
}

// entryOf compiles a stored grant. The entry is void if the grant is unreadable, or its credential is revoked.
func (s *Service) entryOf(g store.Grant) *entry {
	e, err := compile(g)
	if err != nil {
		// Fail closed: an older version of the grant must not stay valid.
		s.o.Logger.Error("unreadable grant in the database; denying its use", "grant", g.ID, "error", err)
		e = &entry{Grant: g, unreadable: true}
	}
	e.void.Store(e.unreadable || s.isVoid(e))
	return e
}

// isVoid reports whether the credential that issued the grant has been revoked.
func (s *Service) isVoid(e *entry) bool {
	return s.o.Revoked != nil && e.terms.Proof != nil && s.o.Revoked(e.terms.Proof, e.terms.Identity)
}

// revokeVoidAfter is the minimum age at which a void grant is revoked permanently. A younger grant
// may come from an API key that this gateway has not loaded yet.
const revokeVoidAfter = 30 * time.Second

// Recheck voids the grants whose issuing credential has been revoked. They are denied at once,
// and revoked in the store soon after. The gateway calls Recheck when credentials change, and
// each sweep calls it too.
func (s *Service) Recheck() {
	s.cache.mu.RLock()
	var voided []string
	now := s.o.Now()
	for id, e := range s.cache.grants {
		if e.unreadable || !e.RevokedAt.IsZero() || !now.Before(e.ExpiresAt) {
			continue
		}
		void := s.isVoid(e)
		e.void.Store(void)
		if void && now.Sub(e.CreatedAt) > revokeVoidAfter {
			voided = append(voided, id)
		}
	}
	s.cache.mu.RUnlock()
	if len(voided) == 0 {
		return
	}
	s.enqueue(func(ctx context.Context) { s.revokeAll(ctx, voided, "the credential that issued it was revoked") })
}

// revokeAll revokes grants on the gateway's own initiative. If the store fails, a later sweep retries.
func (s *Service) revokeAll(ctx context.Context, ids []string, reason string) {
	if len(ids) == 0 {
		return
	}
	if _, err := s.o.Store.RevokeGrants(ctx, ids, "", reason); err != nil {
		if ctx.Err() == nil {
			s.o.Logger.Warn("revoking grants failed; retrying", "grants", len(ids), "reason", reason, "error", err)
		}
		return
	}
	_ = s.refresh(ctx) // on failure, the change feed refreshes the cache
}

// lookupInterval is the minimum time between two refreshes caused by cache misses.
const lookupInterval = 50 * time.Millisecond

// Lookup refreshes the cache. If it returns nil, a grant that the cache lacks did not exist when
// Lookup was called.
func (s *Service) Lookup(ctx context.Context) error { return s.lookups.Lookup(ctx) }
