package session

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/durationpb"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// leaseNames returns the names that a session must hold exclusively: its identity and, for a
// workflow engine, its event addresses.
func leaseNames(p *acl.Principal, identity string) []string {
	names := []string{identity}
	if p.Kind == acl.WorkflowEngine {
		if p.Workspaces.IsAll() {
			return append(names, "event::*")
		}
		for _, ws := range p.Workspaces.Names() {
			names = append(names, "event::"+ws)
		}
	}
	return names
}

// claimLease takes the session's lease. The names must be free, unless resume is the id of the
// session that holds them or held them recently (delivery rules L4, L5).
func (m *Manager) claimLease(ctx context.Context, s *Session, resume string) (presence.ClaimResult, error) {
	var err error
	if s.home, err = m.o.KV.Home(ctx, &s.principal); err != nil {
		m.o.Logger.Warn("reading the name of a workflow engine failed", "identity", s.identity, "error", err)
		return presence.ClaimResult{}, errNoLease(err)
	}
	result, err := m.o.Presence.Claim(ctx, presence.Claim{SessionID: s.id, Names: leaseNames(&s.principal, address.LeaseName(s.identity, s.home)), Resume: resume})
	switch {
	case err == nil:
		s.lease, s.resumed = result.Lease, result.Resumed
		s.unconfirmed.Store(result.Resumed)
		return result, nil
	case errors.Is(err, presence.ErrHeld):
		// Do not name the holder, because a session id is its client's secret.
		return result, status.Errorf(codes.AlreadyExists, "DuplicateIdentityError: identity (%s) is connected already", s.identity)
	case errors.Is(err, presence.ErrInvalid):
		return result, status.Error(codes.InvalidArgument, "the identity cannot be leased: it has too many workspaces or is too long")
	}
	m.o.Logger.Warn("acquiring a lease failed", "identity", s.identity, "error", err)
	return result, errNoLease(err)
}

// errNoLease returns the status of a connection while leases are unavailable.
func errNoLease(err error) error {
	var unavailableErr *presence.UnavailableError
	after := time.Duration(0)
	if errors.As(err, &unavailableErr) {
		after = unavailableErr.RetryAfter
	}
	return unavailable(after, "identity leases are temporarily unavailable; reconnect")
}

// unavailable returns a [retryStatus] with the code Unavailable.
func unavailable(after time.Duration, format string, args ...any) error {
	return retryStatus(codes.Unavailable, after, fmt.Sprintf(format, args...))
}

// retryStatus returns a status with a retry delay. It adds up to 50% of jitter, so that clients do
// not reconnect all at once.
func retryStatus(code codes.Code, after time.Duration, text string) error {
	return exactRetryStatus(code, after+rand.N(max(after, 0)/2+1), text)
}

// exactRetryStatus is [retryStatus] without jitter.
func exactRetryStatus(code codes.Code, after time.Duration, text string) error {
	st := status.New(code, text)
	if after > 0 {
		if with, err := st.WithDetails(&errdetails.RetryInfo{RetryDelay: durationpb.New(after)}); err == nil {
			st = with
		}
	}
	return st.Err()
}

// resumeID returns the id of the session that a client wants to resume, or "" if the id is too
// long to be one.
func resumeID(init *aetherv1.InitConnection) string {
	id := init.GetResumeSessionId()
	if len(id) > presence.MaxSessionID {
		return ""
	}
	return id
}

// releaseTimeout bounds the final commit of a session, and the release of its lease.
const releaseTimeout = 2 * time.Second

// release frees a session's lease and its place in the session limits.
func (m *Manager) release(s *Session) {
	s.account.Close()
	ctx, cancel := s.lastWrite()
	defer cancel()
	if err := m.o.Presence.Release(ctx, s.lease); err != nil {
		m.o.Logger.Warn("releasing a lease failed", "identity", s.identity, "error", err)
	}
}

// takeoverTimeout is how long a new session waits for the teardown of a local session that has lost
// the same names.
const takeoverTimeout = 3 * time.Second

// subscribe is [router.Router.Subscribe], but waits for a [Manager.predecessor] that still
// holds the addresses.
func (m *Manager) subscribe(ctx context.Context, s *Session, reads router.Reads) (*router.Subscription, error) {
	timeout := time.NewTimer(takeoverTimeout)
	defer timeout.Stop()
	for {
		sub, err := m.o.Router.Subscribe(ctx, s.box, reads)
		if !errors.Is(err, router.ErrTaken) {
			return sub, err
		}
		old := m.predecessor(s)
		if old == nil {
			return nil, err
		}
		select {
		case <-old.tornDown:
		case <-timeout.C:
			return nil, err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

// predecessor returns a session that has lost its lease but may still be subscribed to the addresses
// of s, or nil.
func (m *Manager) predecessor(s *Session) *Session {
	for _, old := range m.all() {
		if old != s && old.kind == s.kind && old.lease.Lost() && (old.identity == s.identity || s.kind == acl.WorkflowEngine) {
			return old
		}
	}
	return nil
}

var _ presence.Handler = (*Manager)(nil)

// yieldReserve is the part of a successor's deadline that is reserved for sending it the response.
const yieldReserve = 50 * time.Millisecond

// Yield implements [presence.Handler]. It ends a session that another connection resumes, and
// returns its final watermark for the successor (delivery rules S7, L4).
func (m *Manager) Yield(ctx context.Context, sessionID string) (watermark []byte, exact bool) {
	s := m.session(sessionID)
	if s == nil {
		return nil, false
	}
	m.stats.TakenOver.Add(1)
	s.endSuperseded()
	if deadline, ok := ctx.Deadline(); ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, deadline.Add(-yieldReserve))
		defer cancel()
	}
	select {
	case <-s.tornDown:
	case <-ctx.Done():
	}
	// The watermark is exact even before it is committed, because the successor stores it under its
	// own epoch.
	if w := s.finalWatermark.Load(); w != nil {
		return *w, *w != nil
	}
	return nil, false
}

// Lost implements [presence.Handler]. It ends a session whose lease is gone. Such a session commits
// nothing.
func (m *Manager) Lost(lease presence.Lease, why error) {
	s := m.session(lease.SessionID)
	if s == nil || s.lease.Epoch != lease.Epoch {
		return
	}
	if errors.Is(why, presence.ErrSuperseded) {
		m.stats.Superseded.Add(1)
		s.endSuperseded()
	} else {
		m.stats.Fenced.Add(1)
		s.endFenced()
	}
}

const superseded = "the session was resumed by another connection"

// endSuperseded ends the session in favour of one that resumes it (delivery rule
// L5).
func (s *Session) endSuperseded() {
	s.end(cause{
		err: status.Error(codes.Aborted, "SUPERSEDED: "+superseded), flush: true, hurry: true,
		last: signalFrame(aetherv1.Signal_SIGNAL_TYPE_FORCE_DISCONNECT, superseded, "SUPERSEDED", 0),
	})
}

// fencedRetry is the retry delay for the clients of a gateway that has fenced itself. Other
// gateways can grant the identity soon, and this one can when it has recovered.
const fencedRetry = 500 * time.Millisecond

// endFenced ends the session because the gateway could not renew its lease
// (delivery rule L2).
func (s *Session) endFenced() {
	s.end(cause{err: unavailable(fencedRetry, "the gateway could not renew its leases; reconnect"), flush: true, hurry: true})
}

// endIfLeaseLost ends the session if its lease is lost, and reports whether it is. The pump checks it before
// each batch, and the receive loop before each frame (delivery rule L2).
func (s *Session) endIfLeaseLost() bool {
	if !s.lease.Lost() {
		return false
	}
	// If the session has already ended, its first cause stays.
	if fence := s.lease.Hold.Fence(); fence.Fenced() {
		s.endFenced()
	} else {
		s.endSuperseded()
	}
	return true
}
