package session

import (
	"context"
	"crypto/hkdf"
	"crypto/sha256"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
)

const (
	// recoveryWindow is how long a client may be offline and still recover its broadcasts.
	recoveryWindow = 2 * time.Minute
	// ticketInterval is the longest time between two tickets. A ticket is valid for that much longer
	// than the window, because it may be that old when the connection breaks.
	ticketInterval = 15 * time.Second
)

// recovery issues the tickets with which a client recovers its broadcasts in its next session. It is nil
// without the extension urn:aether:recovery.
type recovery struct {
	s     *Session
	key   []byte
	first []byte // the ticket of the ConnectionAck

	// mu is held from the reading of the bookmarks until their ticket is queued, and during a workspace
	// switch. So a ticket is always for the workspace that the client has last heard of.
	mu       sync.Mutex
	issuedAt atomic.Int64 // the manager's uptime at the last ticket
	due      atomic.Bool  // the pump issues a ticket before its next batch
	// outdated reports that the last ticket precedes queued frames, so that the pump issues another once
	// it has written them. Only the pump uses it.
	outdated bool
}

// ticketKey returns the key that signs the tickets of all gateways.
func (m *Manager) ticketKey(ctx context.Context) ([]byte, error) {
	if key := m.recoveryKey.Load(); key != nil {
		return *key, nil
	}
	secret, err := m.o.SharedSecret(ctx)
	if err != nil {
		return nil, err
	}
	key, err := hkdf.Key(sha256.New, []byte(secret), nil, ticketFormat, sha256.Size)
	if err == nil {
		m.recoveryKey.Store(&key)
	}
	return key, err
}

// prepareRecovery adds a client's cursor, which may be nil, to what a new session reads.
func (s *Session) prepareRecovery(ctx context.Context, cursor *aetherv1.RecoveryCursor, reads *router.Reads) error {
	if !s.hasDeliveryOptions || !s.negotiated(extensionRecovery) {
		return nil
	}
	key, err := s.m.ticketKey(ctx)
	if err != nil {
		s.m.o.Logger.Warn("the key of recovery tickets could not be read", "error", err)
		return unavailable(time.Second, "the key of recovery tickets could not be read; reconnect")
	}
	s.recovery, reads.Recover = &recovery{s: s, key: key}, true
	if cursor == nil {
		return nil
	}
	reads.Received = &router.Received{Positions: cursor.GetPositions()}
	at, bookmarks, ok := s.ticketHolder(*s.location.Load()).verify(key, cursor.GetTicket())
	erased := s.kind == acl.User && s.m.o.Router.Workspaces().ErasedSince(s.claimedID.UserID, at)
	if ok && !erased && s.m.o.Now().Sub(at) <= recoveryWindow+ticketInterval {
		reads.Received.Bookmarks = bookmarks
	}
	return nil
}

func (s *Session) ticketHolder(at location) ticketHolder {
	return ticketHolder{s.identity, at, s.m.o.Router.Members().EndedOverrides(s.claimedID.UserID, at.workspace)}
}

// begin makes the first ticket. The session has subscribed, and has no pump yet.
func (r *recovery) begin() {
	if r != nil {
		r.first = r.current()
		r.outdated = r.s.box.HasBroadcasts()
	}
}

// ticket returns a ticket for the bookmarks of a workspace, or nil without the extension.
func (r *recovery) ticket(at location, bookmarks []broadcast.Bookmark) []byte {
	if r == nil {
		return nil
	}
	r.issuedAt.Store(r.s.m.uptime.Load())
	return r.s.ticketHolder(at).sign(r.key, r.s.m.o.Now(), bookmarks)
}

// current returns a ticket for the bookmarks as they are, or nil without the extension.
func (r *recovery) current() []byte {
	if r == nil {
		return nil
	}
	return r.ticket(*r.s.location.Load(), r.s.sub.Bookmarks())
}

// request asks the pump for a new ticket.
func (r *recovery) request() {
	if r != nil {
		r.due.Store(true)
		r.s.box.Nudge()
	}
}

// intervalPassed reports whether the periodic ticket is due. A busy session needs it too, because one of
// its addresses may be quiet.
func (r *recovery) intervalPassed() bool {
	return r != nil && r.s.m.uptime.Load()-r.issuedAt.Load() >= (min(r.s.heartbeat, ticketInterval)-watchInterval).Milliseconds()
}

// renew queues a heartbeat with a new ticket, if one is due, and reports whether it did. The pump calls it
// when it has written all frames that it has taken.
func (r *recovery) renew() bool {
	if r == nil {
		return false
	}
	if r.outdated && !r.s.box.HasBroadcasts() {
		r.outdated = false
		r.due.Store(true)
	}
	if !r.due.Swap(false) {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.s.sub.AdvanceBookmarks()
	r.outdated = r.s.box.HasBroadcasts()
	r.s.urgent(heartbeatFrame(r.s.m.o.Now(), r.current()))
	return true
}
