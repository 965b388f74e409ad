package session

import (
	"context"
	"sync"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/wire/budget"
)

// LargeFrame is the size above which a frame is charged to its caller until it has left the
// process, in bytes. The transport queues one message of any size for each stream, and keeps it
// after the session has ended.
const LargeFrame = 64 << 10

// unread holds a caller's shares of the memory for the frames that its clients have not read. They
// are separate, so that queued frames never block the writes that free them, and a queued delivery
// never blocks a request. The zero value has no limit.
type unread struct {
	caller  string
	mailbox delivery.Shares
	sending *budget.Claim // the large frames in the transport
}

func newUnread(memory *budget.Budget, caller string) unread {
	return unread{
		caller:  caller,
		mailbox: delivery.Shares{Responses: memory.Claim("unread by " + caller).Unread(), Oversize: memory.Claim("queued for " + caller).Unread()},
		sending: memory.Claim("sending to " + caller).Unread(),
	}
}

// crowded reports whether the caller's unread responses hold their share. Its requests and
// subscriptions then wait.
func (u *unread) crowded() bool { return u.mailbox.Responses.Crowded() }

// awaitShare waits until the caller's unread responses leave room, or ctx ends.
func (u *unread) awaitShare(ctx context.Context) {
	for ctx.Err() == nil && u.crowded() {
		delay.Sleep(ctx, jobRetry)
	}
}

// sendLarge sends a message above LargeFrame. It first waits while the caller's other large frames
// hold their share.
func (s *Session) sendLarge(out outgoing) error {
	st, ok := s.st.(Measuring)
	if !ok {
		return s.sendOut(out)
	}
	key := frameKey{caller: s.unread.caller, first: new(byte)} // matches no other frame
	if _, ok := s.st.(Sharing); ok && out.shared {
		key.first = &out.frames[0][0]
	}
	for {
		if free, ok := s.m.largeFrames.charge(key, out.size(), s.unread.sending); ok {
			err := s.sendOut(out)
			st.AfterSent(free)
			return err
		}
		if !delay.Sleep(st.Context(), jobRetry) {
			return st.Context().Err()
		}
	}
}

// largeFrames charges the large frames in the transport. A shared frame is not copied, so a caller
// pays for it once, however many of its sessions send it. The zero value is ready to use, and safe
// for concurrent use.
type largeFrames struct {
	mu     sync.Mutex
	frames map[frameKey]*heldFrame
}

type heldFrame struct {
	claim   *budget.Claim // of the first session that sent it
	streams int
}

// frameKey identifies a caller's frame by its memory address.
type frameKey struct {
	caller string
	first  *byte
}

// charge charges a frame until free is called. It reports false if the caller's share is full.
func (l *largeFrames) charge(key frameKey, size int, claim *budget.Claim) (free func(), ok bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	held := l.frames[key]
	if held == nil {
		if claim.Crowded() {
			return nil, false
		}
		held = &heldFrame{claim: claim}
		held.claim.Adjust(int64(size))
		if l.frames == nil {
			l.frames = map[frameKey]*heldFrame{}
		}
		l.frames[key] = held
	}
	held.streams++
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		if held.streams--; held.streams == 0 {
			held.claim.Adjust(-int64(size))
			delete(l.frames, key)
		}
	}, true
}
