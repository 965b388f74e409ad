package session

import "errors"

// Bounds of a batch; a single larger frame goes alone.
const (
	maxBatchFrames = 64
	maxBatchBytes  = 32 << 10
)

// deliverAll writes frames one by one, or several at once to clients that take
// them so. The last shared of them are those of other sessions, too.
func (s *Session) deliverAll(frames [][]byte, shared int, flushing bool) error {
	for len(frames) > 0 {
		n := 1
		if s.batches != nil {
			n = fitting(frames)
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

// fitting is how many of the frames make the next batch.
func fitting(frames [][]byte) int {
	size := len(frames[0])
	for i, frame := range frames[1:min(len(frames), maxBatchFrames)] {
		if size += len(frame); size > maxBatchBytes {
			return i + 1
		}
	}
	return min(len(frames), maxBatchFrames)
}

// errPutOut says that a session may deliver nothing more.
var errPutOut = errors.New("session: its credential is no longer valid")

// deliver is write that looks at the credential first: a client that has kept
// the one before waiting gets nothing after the expiry. What is flushed are
// answers only.
func (s *Session) deliver(frames [][]byte, shared, flushing bool) error {
	return s.deliverBy(func() error { return s.sendOut(frames, shared) }, flushing)
}

func (s *Session) deliverBy(send func() error, flushing bool) error {
	now := s.m.o.Now()
	if !flushing && s.expired(now) {
		return errPutOut
	}
	return s.writeAt(send, now.UnixMilli())
}

func (s *Session) write(frame []byte) error {
	return s.writeAt(func() error { return s.st.Send(frame) }, s.m.o.Now().UnixMilli())
}

func (s *Session) writeAt(send func() error, now int64) error {
	s.blockedAt.Store(now)
	if err := send(); err != nil {
		return err // stays marked as blocked: nothing of it counts as taken
	}
	s.blockedAt.Store(0)
	s.lastSent.Store(now)
	return nil
}

// sendOut sends frames in one message.
func (s *Session) sendOut(frames [][]byte, shared bool) error {
	if st, ok := s.st.(Sharing); ok && shared {
		return st.SendShared(frames)
	}
	if len(frames) == 1 {
		return s.st.Send(frames[0])
	}
	return s.batches.SendBatch(frames)
}
