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
)

// Downlink is a stream on which only the gateway sends: frames of its client come
// by [Manager.Upload]. Its Recv returns the init frame, and then the end of the
// stream.
type Downlink interface {
	Stream
	// Decode reads a frame that came by a call of its own. The error is a
	// [MalformedError].
	Decode(frame []byte) (*aetherv1.UpstreamMessage, error)
	// Enter takes a place among the streams of a user for a stream that has been
	// authenticated, until it ends; an error is the status of the stream.
	Enter(identity auth.Identity) error
}

// Upload is a frame for a session, by a call of its own.
type Upload struct {
	SessionID string
	Sequence  uint64
	Frame     []byte // an encoded aether.v1.UpstreamMessage
}

// Call is who makes an [Upload], as far as it is known before anything is
// checked.
type Call struct {
	Authorization []string // the values of the metadata of that name
	Transport     auth.Transport
}

// errNoSession is the answer for sessions that are not there, are over, or are
// somebody else's: whoever guesses an id learns nothing.
func errNoSession() error {
	return status.Error(codes.NotFound, "this principal has no such session; subscribe again")
}

// Upload has the session act on a frame, whichever gateway holds it, and returns
// an encoded aether.v1.BrowserReply: what Connect would answer to the frame. It
// waits for the answers that the frame asks for, see [answerWithin]; ctx ends the
// wait, not what is done. The error is the status of the call.
func (m *Manager) Upload(ctx context.Context, c Call, u Upload) ([]byte, error) {
	m.stats.Uploads.Add(1)
	reply, err := m.upload(ctx, c, u)
	if err != nil {
		m.stats.UploadsFailed.Add(1)
		m.uploadRefused(c, err)
	}
	return reply, err
}

func (m *Manager) upload(ctx context.Context, c Call, u Upload) ([]byte, error) {
	if wait := m.o.Failures.Admit(c.Transport.Peer); wait > 0 {
		return nil, m.slowed(wait)
	}
	shown := auth.Shown{Authorization: c.Authorization, Transport: c.Transport}
	s := m.uploader(u.SessionID)
	if s != nil {
		if err := m.owns(ctx, shown, s.claim); err != nil {
			return nil, err
		}
		return s.upload(ctx, u)
	}
	// Whether it is anywhere is not looked for without a credential.
	credential, err := m.o.Verifier.Shown(ctx, shown)
	switch {
	case errors.Is(err, auth.ErrNoCredential):
		if _, _, err := m.o.Verifier.Authenticate(ctx, shown, auth.Identity{Kind: acl.User, UserID: "nobody", Window: "none"}); err == nil {
			return nil, errNoSession() // nobody needs one here
		}
		return nil, m.refusal(c.Transport, err)
	case err != nil:
		return nil, m.refusal(c.Transport, err)
	}
	return m.elsewhere(ctx, c, credential, u)
}

// uploader returns a session of this gateway that takes frames by calls, nil if
// there is none with that id.
func (m *Manager) uploader(id string) *Session {
	if s := m.session(id); s != nil && s.uploads != nil {
		return s
	}
	return nil
}

// owns checks that a call shows a credential for the session's identity.
func (m *Manager) owns(ctx context.Context, shown auth.Shown, claim auth.Identity) error {
	if claim.Kind == acl.User {
		claim.Workspace = "" // where the user is by now, the session knows
	}
	_, credential, err := m.o.Verifier.Authenticate(ctx, shown, claim)
	if err == nil {
		err = m.revoked(credential, claim.String())
	}
	switch {
	case err == nil:
		m.o.Failures.Succeeded(shown.Transport.Peer)
		return nil
	case errors.Is(err, auth.ErrNotCovered):
		if err := m.refusal(shown.Transport, err); status.Code(err) == codes.ResourceExhausted {
			return err
		}
		return errNoSession()
	}
	return m.refusal(shown.Transport, err)
}

// upload has the session act on a frame whose sender has been checked.
func (s *Session) upload(ctx context.Context, u Upload) ([]byte, error) {
	a, again, refused := s.uploads.begin(ctx, s.ended, u.Sequence, u.Frame)
	switch {
	case refused != nil && refused.Retryable: // it is the call that failed: the frame keeps its number
		return nil, hinted(refused.GRPC(), jobRetry, refused.Message)
	case refused != nil:
		s.record("send", s.id, refused)
		return replyOf(router.ErrorFrame("", refused)), nil
	case a == nil:
		return nil, s.missed(ctx)
	case !again && !s.act1(u.Frame, a):
		return nil, s.missed(ctx)
	}
	select {
	case <-a.done:
		return a.encoded(), nil
	default:
	}
	select {
	case <-a.done:
		return a.encoded(), nil
	case <-s.left:
	case <-ctx.Done():
		return nil, status.FromContextError(ctx.Err()).Err()
	}
	select {
	case <-a.done:
		return a.encoded(), nil
	default:
		return nil, status.Error(codes.Unavailable, "the session has ended before the frame was answered")
	}
}

// missed is the status of a call that has come too late, or was given up. Who is
// told that the session is over finds its identity free.
func (s *Session) missed(ctx context.Context) error {
	timeout := time.NewTimer(releaseTimeout)
	defer timeout.Stop()
	select {
	case <-s.left:
	case <-timeout.C:
	case <-ctx.Done():
		return status.FromContextError(ctx.Err()).Err()
	}
	return errNoSession()
}

// act1 acts on one frame, whose turn it is. It reports false if the session has
// ended; nothing is done then.
func (s *Session) act1(encoded []byte, a *answers) (acted bool) {
	defer a.release()
	defer s.uploads.end()
	s.guard(func() {
		frame, err := s.downlink.Decode(encoded)
		bad, malformed := errors.AsType[*MalformedError](err)
		if !malformed {
			bad = nil
		}
		acted = (&exchange{s, a}).take(frame, bad)
	})
	return acted
}

// replyOf encodes an aether.v1.BrowserReply of one frame.
func replyOf(frame []byte) []byte {
	a := answers{}
	a.add(frame)
	return a.reply
}

// findTimeout bounds the look for a session that another gateway may hold.
const findTimeout = 5 * time.Second

// elsewhere hands a frame to the gateway that holds its session.
func (m *Manager) elsewhere(ctx context.Context, c Call, credential *auth.Credential, u Upload) ([]byte, error) {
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
	identity, ok := auth.ParseIdentity(holding.Names[0])
	if !ok {
		return nil, errNoSession()
	}
	_, err = credential.Bind(identity)
	if err == nil {
		err = m.revoked(credential, identity.String())
	}
	switch {
	case errors.Is(err, auth.ErrNotCovered):
		if err := m.refusal(c.Transport, err); status.Code(err) == codes.ResourceExhausted {
			return nil, err
		}
		return nil, errNoSession()
	case err != nil:
		return nil, m.refusal(c.Transport, err)
	}
	m.o.Failures.Succeeded(c.Transport.Peer)
	return m.relay(ctx, identity, u)
}
