package session

import (
	"context"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Measuring is a [Stream] that knows the memory of a decoded frame, which can far exceed its encoded size.
type Measuring interface {
	Stream
	// FrameSize returns the bytes that the last frame holds, unless that was a send, an ack or a heartbeat.
	FrameSize() int
	// ChargeTo sets the claim for the frames after the first, which the stream releases. No Recv is running.
	ChargeTo(*budget.Claim)
	// AfterSent calls a function once the last message above [LargeFrame] has left the process, or its
	// connection has closed. Only the pump calls it.
	AfterSent(func())
}

// claimMemory makes the session's claims for a caller. Unread frames have a budget of their own, so that
// they throttle no request of another caller.
func (s *Session) claimMemory(caller string) {
	memory := s.m.o.Memory
	s.memory, s.unread = memory.Claim(caller), newUnread(memory, caller)
	if s.uploads != nil {
		s.uploads.memory = memory.Claim("cached for " + caller)
	}
	if st, ok := s.st.(Measuring); ok {
		st.ChargeTo(memory.Claim(caller))
	}
}

// releaseMemory ends the charges for requests. The mailbox and the transport end those for unread frames.
func (s *Session) releaseMemory() {
	s.memory.Release()
	if s.uploads != nil {
		s.uploads.memory.Release()
	}
}

// charge charges the client for the current frame, which stays in memory after the receive loop has
// moved on and holds at least size bytes. It returns the charged size, for [Session.free]. The end
// of the session frees any remaining charge.
func (s *frameHandler) charge(size int) (int, *wireerr.Error) {
	if st, ok := s.st.(Measuring); ok {
		size = max(size, st.FrameSize())
	}
	return size, s.memory.Grow(int64(size))
}

func (s *Session) free(size int) { s.memory.Adjust(-int64(size)) }

// Claim returns an empty claim on a requester's share of the memory budget. All requesters without
// a valid credential have one share together.
func (m *Manager) Claim(ctx context.Context, c Requester) *budget.Claim {
	if m.o.Failures.Admit(c.Transport.Peer) > 0 {
		return m.o.Memory.Claim("")
	}
	credential, err := m.o.Verifier.VerifyRequest(ctx, auth.Request{Authorization: c.Authorization, Transport: c.Transport})
	if err != nil {
		return m.o.Memory.Claim("")
	}
	// Only a user's principal affects the source, and an operator has none.
	principal, _ := credential.Bind(credential.Identity(""))
	return m.o.Memory.Claim(credential.Source(&principal))
}
