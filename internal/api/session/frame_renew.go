package session

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"google.golang.org/grpc/codes"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/base/bucket"
	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// renewals queues a session's requests to replace its credential. They run in order beside the
// receive loop, because each may fetch a key and store a membership. Their number and rate are
// bounded. A request above either bound is rejected, and the session keeps its credential.
type renewals struct {
	queue fifo.Queue[renewal]

	mu     sync.Mutex
	tokens bucket.Bucket
}

type renewal struct {
	presented auth.Presented
	handler   *frameHandler
}

const (
	maxRenewals = 4 // queued requests
	// renewalBurst and renewalRefill limit the rate. They allow more than any credential's lifetime
	// needs, and too few for guessing.
	renewalBurst   = 10
	renewalRefill  = time.Second
	renewalTimeout = 10 * time.Second
	// renewalFrame identifies the frame in an error's details, because it has no request id.
	renewalFrame = "reauthenticate"
)

// allow takes a token, and reports false if there is none.
func (r *renewals) allow(now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.tokens.Take(bucket.Rate{PerSecond: 1 / renewalRefill.Seconds(), Burst: renewalBurst}, now)
}

// put queues a request, and reports false if the queue is full. See [fifo.Queue.Put] for start.
func (r *renewals) put(p renewal, start func()) bool {
	return r.queue.Put(p, maxRenewals, start) == nil
}

// reauthenticate queues a new credential. The session keeps the old one until the new one is
// verified, and responds then.
func (s *frameHandler) reauthenticate(f *aetherv1.Reauthenticate) {
	if !s.renewals.allow(s.m.o.Now()) {
		s.tooManyRenewals()
		return
	}
	presented, err := auth.FromMetadataAndInit(nil, f.GetCredentials())
	if err == nil && len(presented.Token()) > auth.MaxToken {
		err = auth.ErrTokenTooLarge
	}
	if err != nil {
		s.rejectRenewal(err)
		return
	}
	s.collector.hold()
	start := func() { s.m.wg.Go(func() { s.guard(s.runRenewals) }) }
	if !s.renewals.put(renewal{presented, s}, start) {
		s.collector.release()
		s.tooManyRenewals()
	}
}

// tooManyRenewals rejects a renewal without logging, because a client could flood the log.
func (s *frameHandler) tooManyRenewals() {
	s.m.stats.ReauthenticationsRefused.Add(1)
	s.reject("", wireerr.New(wireerr.RateLimited, "too many credential renewals").After(renewalRefill).With("frame", renewalFrame))
}

// runRenewals runs the queued renewals until none is left.
func (s *Session) runRenewals() {
	for r := range s.renewals.queue.All() {
		if err := r.handler.renewWith(r.presented); err != nil {
			r.handler.rejectRenewal(err)
		}
		r.handler.collector.release()
	}
}

func (s *frameHandler) renewWith(presented auth.Presented) error {
	ctx, cancel := context.WithTimeout(s.st.Context(), renewalTimeout)
	defer cancel()
	claim := s.claimedID
	if s.kind == acl.User {
		claim.Workspace = "" // the user may have switched; checkCovers checks the current workspace
	}
	principal, credential, err := s.m.verifyRenewal(ctx, presented, claim)
	if err != nil {
		return err
	}
	now := s.m.o.Now()
	h := newHeldCredential(credential, now)
	if now.UnixNano() >= h.expires {
		return auth.ErrExpired // the leeway applies only to connecting
	}
	if s.kind == acl.WorkflowEngine && !sameScope(s.principal.Workspaces, principal.Workspaces) {
		// Its leases are on the event addresses of these workspaces.
		return wireerr.New(wireerr.PermissionDenied, "the credential is for other workspaces; a workflow engine must reconnect to change them")
	}
	if s.kind.IsBridge() && (s.principal.Confined() || principal.Confined()) && !sameScope(s.principal.Workspaces, principal.Workspaces) {
		// Its subscriptions to metrics and tasks were checked against these workspaces.
		return wireerr.New(wireerr.PermissionDenied, "the credential is for other workspaces; a bridge must reconnect to change them")
	}
	s.handling.Lock()
	err = s.checkCovers(&principal)
	s.handling.Unlock()
	if err != nil {
		return err
	}
	if err := s.m.recordMembership(ctx, &principal, s.claimedID, credential.ExpiresAt); err != nil {
		return wireerr.New(wireerr.Unavailable, "the membership could not be stored").After(time.Second)
	}
	return s.replaceCredential(h, &principal)
}

// checkCovers returns an error if a new credential does not cover the session's workspace, unless
// an operator has added the user to it. The caller holds handling.
func (s *Session) checkCovers(p *acl.Principal) error {
	ws := s.principal.Workspace
	byOverride := s.kind == acl.User && s.m.o.Router.Members().Added(s.claimedID.UserID, ws)
	if ws != "" && !p.Workspaces.Covers(ws) && !byOverride {
		return fmt.Errorf("%w: not in workspace %q", auth.ErrNotCovered, ws)
	}
	return nil
}

// replaceCredential replaces the session's credential. Its workspaces and roles apply from the next frame on.
func (s *frameHandler) replaceCredential(h *heldCredential, p *acl.Principal) error {
	s.handling.Lock()
	defer s.handling.Unlock()
	if s.endIfExpired(s.m.o.Now()) {
		return nil // too late; the stream's status reports the expiry
	}
	if err := s.checkCovers(p); err != nil {
		return err
	}
	s.principal.Workspaces, s.principal.Roles = p.Workspaces, p.Roles
	s.sub.SetRoles(p.Roles)
	s.http.SetWorkspaces(p.Workspaces)
	if s.m.o.Tasks != nil {
		s.m.o.Tasks.Queries.RecheckWatcher(s.taskCaller(nil))
	}
	s.lifetime.held.Store(h)
	// A concurrent Recheck may have seen only the old credential.
	if s.endIfRevoked() {
		return nil
	}
	s.m.stats.Reauthenticated.Add(1)
	s.m.o.Logger.Info("reauthenticated", "identity", s.identity, "session", s.id, "credential", h.credential.String())
	if s.hasDeliveryOptions {
		s.urgent(reauthenticatedFrame(h.expiresAtMs()))
	}
	s.checkExpiry()
	return nil
}

func sameScope(a, b acl.WorkspaceSet) bool {
	return a.IsAll() == b.IsAll() && slices.Equal(a.Names(), b.Names())
}

// rejectRenewal rejects a new credential. The session keeps the old one.
func (s *frameHandler) rejectRenewal(err error) {
	s.m.stats.ReauthenticationsRefused.Add(1)
	rejection := renewalError(err)
	s.recordRejection("reauthenticate", s.id, rejection)
	s.m.o.Logger.Warn("credential renewal rejected", "identity", s.identity, "session", s.id, "code", rejection.Code, "reason", rejection.Message)
	s.reject("", rejection.With("frame", renewalFrame))
}

// renewalError converts a renewal's error to the error for the client.
func renewalError(err error) *wireerr.Error {
	if e, ok := errors.AsType[*wireerr.Error](err); ok {
		return e
	}
	var code wireerr.Code
	switch auth.Code(err) {
	case codes.Unauthenticated:
		code = wireerr.Unauthenticated
	case codes.PermissionDenied:
		code = wireerr.PermissionDenied
	case codes.InvalidArgument:
		code = wireerr.InvalidArgument
	case codes.ResourceExhausted:
		code = wireerr.RateLimited
	case codes.Unavailable:
		code = wireerr.Unavailable
	default:
		if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) {
			return wireerr.New(wireerr.Unavailable, "the credential could not be checked in time").After(time.Second)
		}
		return wireerr.From(err)
	}
	return wireerr.New(code, "%s", err.Error())
}
