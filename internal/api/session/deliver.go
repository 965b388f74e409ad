package session

import "errors"

// The bounds of a batch. A larger frame is sent alone.
const (
	maxBatchFrames = 64
	maxBatchBytes  = 32 << 10
)

// deliverAll writes frames, in batches if the client negotiated them. shared is the number of
// trailing frames whose bytes other sessions share.
func (s *Session) deliverAll(frames [][]byte, shared int, flushing bool) error {
	for len(frames) > 0 {
		n := 1
		if s.batches != nil {
			n = batchLen(frames)
		}
		if err := s.deliver(frames[:n], len(frames) <= shared, flushing); err != nil {
			return err
		}
		for _, frame := range frames[:n] {
			s.m.o.Tracer.Delivered(frame)
		}
		frames = frames[n:]
	}
	return nil
}

// batchLen returns how many of the frames fit into the next batch, at least one.
func batchLen(frames [][]byte) int {
	size := len(frames[0])
	for i, frame := range frames[1:min(len(frames), maxBatchFrames)] {
		if size += len(frame); size > maxBatchBytes {
			return i + 1
		}
	}
	return min(len(frames), maxBatchFrames)
}

// errEvicted reports that a session may not deliver any more.
var errEvicted = errors.New("session: its credential is no longer valid")

// deliver writes frames as one message. It checks the credential first, because the previous write
// may have blocked past the expiry. A flush skips the check, because it carries no deliveries.
func (s *Session) deliver(frames [][]byte, shared, flushing bool) error {
	return s.deliverBy(func() error { return s.sendOut(frames, shared) }, flushing)
}

func (s *Session) deliverBy(send func() error, flushing bool) error {
	now := s.m.o.Now()
	if !flushing && s.expired(now) {
		return errEvicted
	}
	return s.writeAt(send, now.UnixMilli())
}

func (s *Session) write(frame []byte) error {
	return s.writeAt(func() error { return s.st.Send(frame) }, s.m.o.Now().UnixMilli())
}

// writeAt runs a write and records its start, so that [Session.check] can detect a blocked stream.
func (s *Session) writeAt(send func() error, now int64) error {
	s.blockedAt.Store(now)
	if err := send(); err != nil {
		return err // blockedAt stays set, so AUTO mode does not take the frames for received
	}
	s.blockedAt.Store(0)
	s.lastSent.Store(now)
	return nil
}

// sendOut passes frames to the stream as one message.
func (s *Session) sendOut(frames [][]byte, shared bool) error {
	if st, ok := s.st.(Sharing); ok && shared {
		return st.SendShared(frames)
	}
	if len(frames) == 1 {
		return s.st.Send(frames[0])
	}
	return s.batches.SendBatch(frames)
}
