package session

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// frameHandler handles a client's frames and routes the responses. The receive loop has one for all
// its frames, whose responses go on the stream. Each upload has its own, whose responses go into
// the upload's reply. Its methods urgent and enqueue therefore shadow those of the session.
type frameHandler struct {
	*Session
	collector *replyCollector // nil: responses go on the stream
}

// accept handles a frame, or rejects it if it is malformed or has an unknown field. It reports false,
// and does nothing, if the session has ended.
func (s *frameHandler) accept(frame *aetherv1.UpstreamMessage, bad *MalformedError) bool {
	s.noteFrame()
	if bad != nil {
		return s.withHandling(func() { s.reject(bad.RequestID, bad.rejection()) })
	}
	if unknown := unknownIn(frame); unknown != nil {
		return s.withHandling(func() { s.rejectUnknown(frame, unknown) })
	}
	if frame.GetSwitchWorkspace() != nil && len(frame.GetBatch()) == 0 {
		return s.switchWorkspace(frame.GetSwitchWorkspace())
	}
	return s.withHandling(func() { s.handle(frame) })
}

// urgent responds with a frame of the highest priority.
func (s *frameHandler) urgent(frame []byte) {
	if !s.collector.add(frame) {
		s.Session.urgent(frame)
	}
}

// respondInOrder responds with a frame that keeps its order among the receipts and other replies.
func (s *frameHandler) respondInOrder(frame []byte) {
	if !s.collector.add(frame) && !s.box.Reply(frame) {
		s.endSlowReader()
	}
}

// enqueue queues a job for the current frame. It charges the frame's memory to the client,
// and keeps an upload's reply open until the job is done.
func (s *frameHandler) enqueue(size int, do func(context.Context)) *wireerr.Error {
	return s.enqueueJob(job{size: size, do: do, respond: func() {}})
}

// enqueueJob is [frameHandler.enqueue] for a job with further options.
func (s *frameHandler) enqueueJob(j job) *wireerr.Error {
	queue, err := s.prepareJob(j)
	if err != nil {
		return err
	}
	return queue()
}

// enqueueAfterClaim is [frameHandler.enqueue] for a request that follows the claim of a task; see [claims.after].
// It rejects the request itself, because the queue may be full only when the claim ends.
func (s *frameHandler) enqueueAfterClaim(taskID, requestID string, size int, do func(context.Context)) {
	queue, err := s.prepareJob(job{size: size, do: do, respond: func() {}})
	if err != nil {
		s.reject(requestID, err)
		return
	}
	s.claims.after(taskID, size, func() { s.rejectOnError(requestID, queue()) })
}

// prepareJob charges the current frame for a job, and holds the upload's reply. queue no longer needs the frame,
// so any goroutine may call it.
func (s *frameHandler) prepareJob(j job) (queue func() *wireerr.Error, _ *wireerr.Error) {
	size, err := s.charge(j.size)
	if err != nil {
		return nil, err
	}
	s.collector.hold()
	done := func() {
		s.free(size)
		s.collector.release()
	}
	charged := j
	charged.size = size
	charged.respond = func() {
		defer done()
		j.respond()
	}
	return func() *wireerr.Error {
		err := s.Session.enqueue(charged)
		if err != nil {
			done()
		}
		return err
	}, nil
}

// send passes a message to the router. If an uploaded send asks for a receipt, the upload's reply
// stays open until the receipt or the error arrives.
func (s *frameHandler) send(m *aetherv1.SendMessage) *wireerr.Error {
	if err := s.prepareSend(m); err != nil {
		return s.sender.Reject(m, err)
	}
	if s.collector == nil || m.GetRequestId() == "" {
		err := s.sender.Send(m)
		if err != nil && s.endIfLeaseLost() {
			return nil // the client resends it in its next session
		}
		return err
	}
	s.collector.hold()
	err := s.sender.SendTo(m, func(frame []byte) {
		s.respondInOrder(frame)
		s.collector.release()
	})
	if err != nil {
		s.collector.release()
	}
	return err
}
