package grants

import (
	"context"
	"fmt"
	"math"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxBatch is the maximum number of requests in a batch exchange.
	maxBatch = 64
	// A list returns listLimit grants by default and maxList at most. It ends early at maxListBytes.
	listLimit, maxList = 100, 1000
	maxListBytes       = 1 << 20
	// cacheHint is the number of seconds for which a client may cache a response. A revocation
	// takes up to that long to reach all gateways.
	cacheHint = 2
)

// Operate runs a client's grant operation. The response includes any error, which Operate also
// returns for the audit log.
func (s *Service) Operate(ctx context.Context, c *Caller, op *aetherv1.AuthorityGrantOperation) (*aetherv1.AuthorityGrantResponse, *wireerr.Error) {
	response, err := s.operate(ctx, c, op)
	if response == nil {
		response = &aetherv1.AuthorityGrantResponse{}
	}
	response.RequestId, response.Success = op.GetRequestId(), err == nil
	if err != nil {
		response.Error, response.Message = string(err.Code), err.Message
	} else {
		response.CacheHintTtlSeconds = cacheHint
	}
	return response, err
}

func (s *Service) operate(ctx context.Context, c *Caller, op *aetherv1.AuthorityGrantOperation) (*aetherv1.AuthorityGrantResponse, *wireerr.Error) {
	switch op.GetOp() {
	case aetherv1.AuthorityGrantOperation_OP_TYPE_EXCHANGE:
		if op.GetExchangeRequest() == nil {
			return nil, errArgument("exchange_request is missing")
		}
		g, err := s.exchange(ctx, c, op.GetExchangeRequest())
		return s.addAndRespond(ctx, "grant exchange", g, err)
	case aetherv1.AuthorityGrantOperation_OP_TYPE_BATCH_EXCHANGE:
		return s.batch(ctx, c, op.GetBatchExchangeRequest())
	case aetherv1.AuthorityGrantOperation_OP_TYPE_DERIVE:
		r := op.GetDeriveRequest()
		if r == nil {
			return nil, errArgument("derive_request is missing")
		}
		g, err := s.derive(ctx, c, r.GetParentGrantId(), fromDerive(r), r.GetDelegate())
		return s.addAndRespond(ctx, "grant derive", g, err)
	case aetherv1.AuthorityGrantOperation_OP_TYPE_DERIVE_FOR_TARGET:
		r := op.GetDeriveForTargetRequest()
		if r == nil || r.GetTarget() == nil {
			return nil, errArgument("derive_for_target_request with its target is missing")
		}
		g, err := s.derive(ctx, c, r.GetParentGrantId(), fromDeriveForTarget(r), r.GetTarget())
		return s.addAndRespond(ctx, "grant derive", g, err)
	case aetherv1.AuthorityGrantOperation_OP_TYPE_GET:
		g, err := s.visibleGrant(ctx, c, op.GetGrantId())
		return s.respond(g, err)
	case aetherv1.AuthorityGrantOperation_OP_TYPE_RENEW:
		return s.renew(ctx, c, op.GetRenewRequest())
	case aetherv1.AuthorityGrantOperation_OP_TYPE_REVOKE:
		return s.revoke(ctx, c, op.GetGrantId())
	case aetherv1.AuthorityGrantOperation_OP_TYPE_LIST_MY_GRANTS:
		ids := []string{c.Principal.Name()}
		if own := refOf(c.Principal); own.id != ids[0] {
			ids = append(ids, own.id)
		}
		return s.list(ctx, store.GrantFilter{Delegates: ids}, op.GetListRequest())
	case aetherv1.AuthorityGrantOperation_OP_TYPE_LIST_GRANTS_ON_ME:
		own := refOf(c.Principal)
		return s.list(ctx, store.GrantFilter{SubjectType: own.kind, SubjectID: own.id}, op.GetListRequest())
	}
	return nil, errArgument("op %d is unknown", op.GetOp())
}

func (s *Service) addAndRespond(ctx context.Context, action string, g store.Grant, err *wireerr.Error) (*aetherv1.AuthorityGrantResponse, *wireerr.Error) {
	if err == nil {
		err = s.add(ctx, action, g)
	}
	return s.respond(&g, err)
}

func (s *Service) respond(g *store.Grant, err *wireerr.Error) (*aetherv1.AuthorityGrantResponse, *wireerr.Error) {
	if err != nil {
		return nil, err
	}
	return &aetherv1.AuthorityGrantResponse{Grant: Info(g)}, nil
}

// batch exchanges several grants. A rejected request does not affect the others. With
// stop_on_first_error, batch stores only the grants before the first rejection.
func (s *Service) batch(ctx context.Context, c *Caller, r *aetherv1.AuthorityGrantBatchExchangeRequest) (*aetherv1.AuthorityGrantResponse, *wireerr.Error) {
	n := len(r.GetRequests())
	if n == 0 || n > maxBatch {
		return nil, errArgument("batch_exchange_request has %d requests; expected 1 to %d", n, maxBatch)
	}
	var list []store.Grant
	var first *wireerr.Error
	var rejected []string
	for i, one := range r.GetRequests() {
		g, err := s.exchange(ctx, c, one)
		if err == nil {
			list = append(list, g)
			continue
		}
		rejected = append(rejected, fmt.Sprintf("request %d: %s", i+1, err.Message))
		if first == nil {
			first = err
		}
		if r.GetStopOnFirstError() {
			break
		}
	}
	if err := s.add(ctx, "grant exchange", list...); err != nil {
		return nil, err
	}
	response := &aetherv1.AuthorityGrantResponse{Total: int32(len(list))}
	for i := range list {
		response.Grants = append(response.Grants, Info(&list[i]))
	}
	if first != nil {
		first = wireerr.New(first.Code, "%s", strings.Join(rejected, "; "))
	}
	return response, first
}

// visibleGrant returns a grant that the caller may see: as its subject, delegate or issuer, or as
// the delegate of an ancestor. Any other caller gets "not found".
func (s *Service) visibleGrant(ctx context.Context, c *Caller, id string) (*store.Grant, *wireerr.Error) {
	if id == "" || len(id) > maxID {
		return nil, errNotFound()
	}
	g, ok, err := s.o.Store.Grant(ctx, id)
	switch {
	case isInvalidText(err):
		return nil, errNotFound()
	case err != nil:
		return nil, s.storeFailed(err)
	case !ok || !s.isPartyTo(&g, c):
		return nil, errNotFound()
	}
	return &g, nil
}

func errNotFound() *wireerr.Error { return wireerr.New(wireerr.NotFound, "there is no such grant") }

// isPartyTo reports whether the caller may see a grant; see [Service.visibleGrant].
func (s *Service) isPartyTo(g *store.Grant, c *Caller) bool {
	p := c.Principal
	if refersTo(g.SubjectType, g.SubjectID, p) || refersTo(g.DelegateType, g.DelegateID, p) || g.IssuedBy == p.Name() {
		return true
	}
	for e, depth := s.find(g.ParentID), 0; e != nil && depth <= MaxDepth; e, depth = s.find(e.ParentID), depth+1 {
		if refersTo(e.DelegateType, e.DelegateID, p) {
			return true
		}
	}
	return false
}

// renew extends the expiry of a grant that is visible to the caller.
func (s *Service) renew(ctx context.Context, c *Caller, r *aetherv1.ACLRenewAuthorityGrantRequest) (*aetherv1.AuthorityGrantResponse, *wireerr.Error) {
	switch {
	case r == nil:
		return nil, errArgument("renew_request is missing")
	case r.GetExpiresAt() != 0 && r.GetExtendSeconds() != 0:
		return nil, errArgument("renew_request has both expires_at and extend_seconds")
	case r.GetExpiresAt() == 0 && r.GetExtendSeconds() <= 0:
		return nil, errArgument("renew_request needs expires_at or extend_seconds")
	}
	if err := checkTime("expires_at", r.GetExpiresAt()); err != nil {
		return nil, err
	}
	g, err := s.visibleGrant(ctx, c, r.GetGrantId())
	if err != nil {
		return nil, err
	}
	until := time.Unix(r.GetExpiresAt(), 0)
	if r.GetExtendSeconds() != 0 {
		until = g.ExpiresAt.Add(time.Duration(r.GetExtendSeconds()) * time.Second)
	}
	if until.After(g.RenewableUntil) && until.Sub(g.RenewableUntil) < time.Second {
		until = g.RenewableUntil // clients see whole seconds
	}
	renewed, done, storeErr := s.o.Store.RenewGrant(ctx, g.ID, until)
	switch {
	case storeErr != nil:
		return nil, s.storeFailed(storeErr)
	case !done:
		return nil, s.renewalError(g, until)
	}
	s.record(c.Principal.Name(), "grant renew", &renewed)
	_ = s.refresh(ctx) // on failure, the change feed refreshes the cache
	return s.respond(&renewed, nil)
}

// renewalError explains why the store rejected a renewal.
func (s *Service) renewalError(g *store.Grant, until time.Time) *wireerr.Error {
	switch {
	case !g.RevokedAt.IsZero():
		return errGrantInvalid("the grant was revoked")
	case !s.o.Now().Before(g.ExpiresAt):
		return errGrantInvalid("the grant has expired")
	case until.After(g.RenewableUntil):
		return errGrantInvalid("the grant may be renewed until %s at the latest", formatTime(g.RenewableUntil))
	case !until.After(g.ExpiresAt):
		return errArgument("the grant is already valid until %s", formatTime(g.ExpiresAt))
	}
	return errGrantInvalid("the grant would outlive its parent, or has just ended")
}

// revoke ends a grant and its descendants. Any caller that may see the grant may revoke it,
// including the delegate.
func (s *Service) revoke(ctx context.Context, c *Caller, id string) (*aetherv1.AuthorityGrantResponse, *wireerr.Error) {
	g, err := s.visibleGrant(ctx, c, id)
	if err != nil {
		return nil, err
	}
	by := c.Principal.Name()
	n, storeErr := s.o.Store.RevokeGrants(ctx, []string{g.ID}, by, "revoked by "+by)
	if storeErr != nil {
		return nil, s.storeFailed(storeErr)
	}
	_ = s.refresh(ctx) // on failure, the change feed refreshes the cache
	if n > 0 {
		s.o.Audit.Record(audit.Event{Kind: audit.Grant, Actor: by, Action: "grant revoke", Target: g.ID, Outcome: audit.OK, Detail: fmt.Sprintf("including derived grants: %d", n)})
	}
	if revoked, ok, err := s.o.Store.Grant(ctx, g.ID); err == nil && ok {
		g = &revoked
	} else {
		g.RevokedAt = s.o.Now()
	}
	return s.respond(g, nil)
}

func (s *Service) list(ctx context.Context, f store.GrantFilter, r *aetherv1.AuthorityGrantListRequest) (*aetherv1.AuthorityGrantResponse, *wireerr.Error) {
	limit, offset := int(r.GetLimit()), int(r.GetOffset())
	switch {
	case limit < 0 || offset < 0:
		return nil, errArgument("limit and offset must not be negative")
	case len(r.GetAudienceType())+len(r.GetAudienceId()) > 2048:
		return nil, errArgument("the audience is too long")
	case limit == 0:
		limit = listLimit
	}
	f.AudienceType, f.AudienceID, f.Ended = strings.ToLower(r.GetAudienceType()), r.GetAudienceId(), r.GetIncludeRevoked()
	list, total, err := s.o.Store.Grants(ctx, f, offset, min(limit, maxList))
	if err != nil {
		if isInvalidText(err) {
			return nil, errArgument("a string is not valid UTF-8 or contains a zero byte")
		}
		return nil, s.storeFailed(err)
	}
	response, size := &aetherv1.AuthorityGrantResponse{Total: int32(min(total, math.MaxInt32))}, 0
	for i := range list {
		info := Info(&list[i])
		if size += proto.Size(info); size > maxListBytes {
			break // the client reads the rest with a higher offset
		}
		response.Grants = append(response.Grants, info)
	}
	return response, nil
}
