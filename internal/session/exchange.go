package session

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// exchange is one frame of the client and what it is answered. The answers go on
// the stream, or, for a frame that came by a call of its own, into that call's
// reply.
type exchange struct {
	*Session
	to *answers // nil: on the stream
}

// take acts on a frame, or rejects one that is malformed or has an unknown field.
// It reports false if the session has ended; nothing is done then.
func (s *exchange) take(frame *aetherv1.UpstreamMessage, bad *MalformedError) bool {
	if bad != nil {
		return s.act(func() { s.refuse(bad.RequestID, bad.refusal()) })
	}
	if unknown := unknownIn(frame); unknown != nil {
		return s.act(func() { s.rejectUnknown(frame, unknown) })
	}
	if frame.GetSwitchWorkspace() != nil && len(frame.GetBatch()) == 0 {
		return s.switchWorkspace(frame.GetSwitchWorkspace())
	}
	return s.act(func() { s.handle(frame) })
}

// urgent answers with a frame that goes before others.
func (s *exchange) urgent(frame []byte) {
	if !s.to.add(frame) {
		s.Session.urgent(frame)
	}
}

// orderly answers with a frame that keeps its place among the replies.
func (s *exchange) orderly(frame []byte) {
	if !s.to.add(frame) && !s.box.Reply(frame) {
		s.slow()
	}
}

// later is [Session.later] for the current frame, which it charges. The exchange
// is not over before the job is.
func (s *exchange) later(size int, do func(context.Context)) *wireerr.Error {
	size, err := s.hold(size)
	if err != nil {
		return err
	}
	s.to.hold()
	done := func() {
		s.free(size)
		s.to.release()
	}
	err = s.Session.later(size, func(ctx context.Context) {
		defer done()
		do(ctx)
	})
	if err != nil {
		done()
	}
	return err
}

// send takes a message on its way. If it asks for a receipt, the exchange is not
// over before that, or the error in its place, is there.
func (s *exchange) send(m *aetherv1.SendMessage) *wireerr.Error {
	if err := s.prepareSend(m); err != nil {
		return s.sender.Reject(m, err)
	}
	if s.to == nil || m.GetRequestId() == "" {
		return s.sender.Send(m)
	}
	s.to.hold()
	err := s.sender.SendTo(m, func(frame []byte) {
		s.orderly(frame)
		s.to.release()
	})
	if err != nil {
		s.to.release()
	}
	return err
}
