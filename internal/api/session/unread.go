package session

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/budget"
)

// largeResponse is the size above which a response is charged to its caller, in bytes.
const largeResponse = 4 << 10

// unread charges a session's large responses until the transport has sent them. A mailbox bounds only
// its own session, and one caller can have thousands. While a caller's unread responses hold its share
// of the memory, its requests and subscriptions wait. The zero value has no limit.
type unread struct {
	claim *budget.Claim

	mu     sync.Mutex   // makes a charge and the push of its frame one step
	queued atomic.Int64 // the charged bytes in the mailbox
}

// queue pushes a response into a lane of the mailbox, or ends the session if that is full.
func (s *Session) queue(push func([]byte) bool, frame []byte) {
	if u := &s.unread; len(frame) > largeResponse {
		u.mu.Lock()
		defer u.mu.Unlock()
		u.queued.Add(int64(len(frame)))
		u.claim.Adjust(int64(len(frame)))
	}
	if !push(frame) {
		s.endSlowReader()
	}
}

// takenResponses returns the charged bytes that the pump has just taken from the mailbox.
func (s *Session) takenResponses() int64 {
	u := &s.unread
	if u.queued.Load() == 0 {
		return 0
	}
	u.mu.Lock()
	defer u.mu.Unlock()
	taken := max(u.queued.Load()-int64(s.box.Unread()), 0)
	u.queued.Add(-taken)
	return taken
}

// wroteResponses ends the charge for taken bytes, once the transport has sent them.
func (s *Session) wroteResponses(taken int64) {
	if taken == 0 {
		return
	}
	free := func() { s.unread.claim.Adjust(-taken) }
	if st, ok := s.st.(Measuring); ok {
		st.AfterSent(free)
	} else {
		free()
	}
}

// awaitShare waits until the caller's unread responses leave room, or ctx ends.
func (u *unread) awaitShare(ctx context.Context) {
	for ctx.Err() == nil && u.claim.Crowded() {
		select {
		case <-time.After(jobRetry):
		case <-ctx.Done():
		}
	}
}
