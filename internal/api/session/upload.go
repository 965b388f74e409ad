package session

import (
	"context"
	"errors"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Downlink is a stream on which only the gateway sends. The client's frames arrive through
// [Manager.Upload]. Its Recv returns the init frame, and then the end of the stream.
type Downlink interface {
	Stream
	// Decode decodes an uploaded frame. The error is a [MalformedError].
	Decode(frame []byte) (*aetherv1.UpstreamMessage, error)
	// Unpack returns the encoded frames of an uploaded batch, or none if the upload is no batch.
	Unpack(upload []byte) ([][]byte, *MalformedError)
	// Enter counts an authenticated stream against its user's limit until the stream ends. An error
	// is the status of the stream.
	Enter(identity auth.Identity) error
	// Written returns how many bytes the connection has taken, or 0 if that is unknown.
	Written() int64
}

// Upload is a frame for a session that arrives in its own request.
type Upload struct {
	SessionID string
	Sequence  uint64
	Frame     []byte // an encoded aether.v1.UpstreamMessage
}

// Requester is the unverified sender of a request, such as an [Upload].
type Requester struct {
	Authorization []string // the values of the authorization metadata
	Transport     auth.Transport
}

// errNoSession returns the same status for an unknown session, an ended one and another
// principal's, so that guessing ids reveals nothing.
func errNoSession() error {
	return status.Error(codes.NotFound, "this principal has no such session; subscribe again")
}

// Upload passes a frame to its session, on any gateway. It returns an encoded
// aether.v1.BrowserReply with the responses that a gRPC client would get on its stream. It waits
// for them up to [replyTimeout]. The end of ctx ends the wait, but not the handling of the frame.
// The error is the status of the request.
func (m *Manager) Upload(ctx context.Context, c Requester, u Upload) ([]byte, error) {
	m.stats.Uploads.Add(1)
	reply, err := m.upload(ctx, c, u)
	if err != nil {
		m.stats.UploadsFailed.Add(1)
		m.auditUploadRejected(c, err)
	}
	return reply, err
}

func (m *Manager) upload(ctx context.Context, c Requester, u Upload) ([]byte, error) {
	if wait := m.o.Failures.Admit(c.Transport.Peer); wait > 0 {
		return nil, m.throttled(wait)
	}
	request := auth.Request{Authorization: c.Authorization, Transport: c.Transport}
	s := m.uploadSession(u.SessionID)
	if s != nil {
		if err := m.checkOwner(ctx, request, s.claimedID); err != nil {
			return nil, err
		}
		return s.upload(ctx, u)
	}
	// Authenticate before searching other gateways for the session.
	credential, err := m.o.Verifier.VerifyRequest(ctx, request)
	switch {
	case errors.Is(err, auth.ErrNoCredential):
		if _, _, err := m.o.Verifier.Authenticate(ctx, request, auth.Identity{Kind: acl.User, UserID: "nobody", Window: "none"}); err == nil {
			return nil, errNoSession() // anonymous logins are allowed, so this is not a failed one
		}
		return nil, m.authFailure(c.Transport, err)
	case err != nil:
		return nil, m.authFailure(c.Transport, err)
	}
	return m.relayToOwner(ctx, c, credential, u)
}

// uploadSession returns the local session with an id if it accepts uploads, or nil.
func (m *Manager) uploadSession(id string) *Session {
	if s := m.session(id); s != nil && s.uploads != nil {
		return s
	}
	return nil
}

// checkOwner checks that a request has a credential for the session's identity.
func (m *Manager) checkOwner(ctx context.Context, request auth.Request, claim auth.Identity) error {
	if claim.Kind == acl.User {
		claim.Workspace = "" // the user may have switched workspaces
	}
	_, credential, err := m.o.Verifier.Authenticate(ctx, request, claim)
	if err == nil {
		err = m.revoked(credential, claim.String())
	}
	switch {
	case err == nil:
		m.o.Failures.Succeeded(request.Transport.Peer)
		return nil
	case errors.Is(err, auth.ErrNotCovered):
		if err := m.authFailure(request.Transport, err); status.Code(err) == codes.ResourceExhausted {
			return err
		}
		return errNoSession()
	}
	return m.authFailure(request.Transport, err)
}

// upload handles an authenticated upload in the order of its sequence number, and waits for its
// responses.
func (s *Session) upload(ctx context.Context, u Upload) ([]byte, error) {
	s.noteFrame() // also if it must wait for an earlier upload
	collector, duplicate, rejection := s.uploads.begin(ctx, s.ended, u.Sequence, u.Frame)
	switch {
	case rejection != nil && rejection.Retryable: // fail the request, so that the client retries the same sequence number
		return nil, retryStatus(rejection.GRPC(), jobRetry, rejection.Message)
	case rejection != nil:
		s.recordRejection("send", s.id, rejection)
		return replyOf(router.ErrorFrame("", rejection)), nil
	case collector == nil:
		return nil, s.awaitTeardown(ctx)
	case !duplicate && !s.handleUpload(u.Frame, collector):
		return nil, s.awaitTeardown(ctx)
	}
	select {
	case <-collector.done:
		return collector.encoded(), nil
	default:
	}
	select {
	case <-collector.done:
		return collector.encoded(), nil
	case <-s.tornDown:
	case <-ctx.Done():
		return nil, status.FromContextError(ctx.Err()).Err()
	}
	select {
	case <-collector.done:
		return collector.encoded(), nil
	default:
		return nil, status.Error(codes.Unavailable, "the session has ended before the frame was answered")
	}
}

// awaitTeardown returns the status of an upload whose session or context has ended. It waits for the
// teardown, so that a client that learns of the end finds its identity free.
func (s *Session) awaitTeardown(ctx context.Context) error {
	timeout := time.NewTimer(releaseTimeout)
	defer timeout.Stop()
	select {
	case <-s.tornDown:
	case <-timeout.C:
	case <-ctx.Done():
		return status.FromContextError(ctx.Err()).Err()
	}
	return errNoSession()
}

// handleUpload handles the frame or batch whose turn it is. It reports false, and does nothing, if
// the session has ended.
func (s *Session) handleUpload(encoded []byte, collector *replyCollector) (handled bool) {
	defer collector.release()
	defer s.uploads.end()
	s.guard(func() {
		h, frames := &frameHandler{s, collector}, [][]byte{encoded}
		if s.batches != nil {
			switch batch, bad := s.downlink.Unpack(encoded); {
			case bad != nil:
				handled = h.accept(nil, bad)
				return
			case batch != nil: // its responses go on the stream, so that a slow one delays no other
				h.collector, frames = nil, batch
			}
		}
		for _, b := range frames {
			frame, err := s.downlink.Decode(b)
			bad, _ := errors.AsType[*MalformedError](err)
			if !h.accept(frame, bad) {
				return
			}
			handled = true
		}
	})
	return handled
}

// replyOf encodes an aether.v1.BrowserReply of one frame.
func replyOf(frame []byte) []byte {
	collector := replyCollector{}
	collector.add(frame)
	return collector.reply
}

// findTimeout bounds the lookup of a session that another gateway may hold.
const findTimeout = 5 * time.Second

// relayToOwner checks that a credential covers the session's identity, and relays the upload to the
// gateway that holds the session.
func (m *Manager) relayToOwner(ctx context.Context, c Requester, credential *auth.Credential, u Upload) ([]byte, error) {
	if u.SessionID == "" || len(u.SessionID) > presence.MaxSessionID {
		return nil, errNoSession()
	}
	finding, cancel := context.WithTimeout(ctx, findTimeout)
	defer cancel()
	holding, err := m.o.Presence.Find(finding, u.SessionID)
	switch {
	case errors.Is(err, presence.ErrNotFound), errors.Is(err, presence.ErrInvalid):
		return nil, errNoSession()
	case err != nil:
		return nil, unavailable(time.Second, "the session's location is temporarily unknown")
	case holding.Ended || holding.SessionID != u.SessionID || len(holding.Names) == 0:
		return nil, errNoSession()
	}
	identity, ok := auth.ParseIdentity(address.LeasedIdentity(holding.Names[0]))
	if !ok {
		return nil, errNoSession()
	}
	_, err = credential.Bind(identity)
	if err == nil {
		err = m.revoked(credential, identity.String())
	}
	switch {
	case errors.Is(err, auth.ErrNotCovered):
		if err := m.authFailure(c.Transport, err); status.Code(err) == codes.ResourceExhausted {
			return nil, err
		}
		return nil, errNoSession()
	case err != nil:
		return nil, m.authFailure(c.Transport, err)
	}
	m.o.Failures.Succeeded(c.Transport.Peer)
	return m.relay(ctx, holding.Names[0], u)
}
