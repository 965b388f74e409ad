package grants

import (
	"bytes"
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// clockSkew is how much later than a send its grant may seem to be created, if another gateway has issued it.
const clockSkew = time.Minute

// CheckReplay decides whether p may repeat a send that it made on behalf of a subject. A stored message names
// neither its grant nor its session, so any valid grant that covers the send permits it. So does one that has merely
// expired, unless a grant of this subject and sender has been revoked since. The error is PermissionDenied, or
// Unavailable if the store fails.
func (s *Service) CheckReplay(ctx context.Context, p *acl.Principal, onBehalf []byte, to address.Address, workspace string, sent time.Time) *wireerr.Error {
	u := &Use{Actor: p, Operation: acl.ActionSend.String(), Level: LevelWrite, Workspace: workspace, To: to, replay: true}
	if s.cacheCovers(u, onBehalf) {
		return nil
	}
	held, err := s.storedGrants(ctx, p, onBehalf)
	if err != nil {
		return unavailable(err)
	}
	const advice = "; `gateway grant issue` issues a new one"
	why := "no grant covers the send" + advice
	for _, e := range held {
		valid := s.checkChain(e, u) == nil
		if !valid && (e.checkCovers(u) != nil || e.CreatedAt.After(sent.Add(clockSkew))) {
			continue
		}
		intact, err := s.chainIntact(ctx, e, u)
		if err != nil {
			return unavailable(err)
		}
		// An earlier replay was sent after the expiry, so the revocations since then count too.
		revoked := func(other *entry) bool { return other.revokedSince(sent) || other.revokedSince(e.ExpiresAt) }
		if !intact || !valid && slices.ContainsFunc(held, revoked) {
			why = "a grant of this subject and sender was revoked" + advice
			continue
		}
		denied := s.checkSubjectPermission(e, u)
		if denied == nil {
			return nil
		}
		why = denied.Message
		break
	}
	return wireerr.New(wireerr.PermissionDenied, "%s", why)
}

// cacheCovers reports whether a valid grant in the cache permits u. It scans the whole cache, but needs no store.
func (s *Service) cacheCovers(u *Use, onBehalf []byte) bool {
	var held []*entry
	s.cache.mu.RLock()
	for _, e := range s.cache.grants {
		if bytes.Equal(e.onBehalf, onBehalf) && refersTo(e.DelegateType, e.DelegateID, u.Actor) {
			held = append(held, e)
		}
	}
	s.cache.mu.RUnlock()
	return slices.ContainsFunc(held, func(e *entry) bool {
		return s.checkChain(e, u) == nil && s.checkSubjectPermission(e, u) == nil
	})
}

// storedGrants reads the grants of a subject to a delegate, including those that have ended, newest first.
func (s *Service) storedGrants(ctx context.Context, delegate *acl.Principal, onBehalf []byte) (held []*entry, _ error) {
	var subject aetherv1.PrincipalRef
	if err := proto.Unmarshal(onBehalf, &subject); err != nil {
		return nil, err
	}
	list, _, err := s.o.Store.Grants(ctx, store.GrantFilter{
		SubjectType: subject.GetPrincipalType(), SubjectID: subject.GetPrincipalId(), Delegates: []string{delegate.Name(), refOf(delegate).id}, Ended: true,
	}, 0, store.MaxGrants)
	for _, g := range list {
		held = append(held, s.entryOf(g))
	}
	return held, err
}

// chainIntact reports whether a grant and its stored ancestors are unrevoked and cover u. They may have expired.
func (s *Service) chainIntact(ctx context.Context, e *entry, u *Use) (bool, error) {
	for range MaxDepth + 1 {
		covers := e.checkCovers(u) == nil
		if !e.RevokedAt.IsZero() || e.void.Load() || !covers {
			break
		}
		if e.ParentID == "" {
			return true, nil
		}
		parent, found, err := s.o.Store.Grant(ctx, e.ParentID)
		if err != nil || !found {
			return false, err
		}
		e = s.entryOf(parent)
	}
	return false, nil
}

// revokedSince reports whether the grant was revoked at t or later. The revocation of its credential has
// no time until a sweep stores it, so that counts if the grant lasted beyond t.
func (e *entry) revokedSince(t time.Time) bool {
	if e.RevokedAt.IsZero() {
		return e.void.Load() && e.ExpiresAt.After(t)
	}
	return !e.RevokedAt.Before(t)
}
