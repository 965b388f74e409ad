package session

import (
	"errors"
	"time"

	"google.golang.org/grpc/mem"
)

// The bounds of a batch. A larger frame is sent alone.
const (
	maxBatchFrames = 64
	maxBatchBytes  = 32 << 10
)

// A session with gatherFrom concurrent requests gets its frames at most every gatherFor.
const (
	gatherFrom = 4
	gatherFor  = 200 * time.Microsecond
)

// gatherResponses lets the other responses of a group commit join the first one. Each has a goroutine of
// its own, so the pump would write them one by one, and a Python client pays for every gRPC message.
func (s *Session) gatherResponses() {
	if s.batches == nil || s.concurrent.running() < gatherFrom {
		return
	}
	if unread := s.box.Unread(); unread > 0 && unread < maxBatchBytes/8 {
		time.Sleep(gatherFor)
	}
}

// deliverAll writes frames, in batches if the client negotiated them. shared is the number of
// trailing frames whose bytes other sessions share.
func (s *Session) deliverAll(frames [][]byte, shared int, flushing bool) error {
	for len(frames) > 0 {
		n := 1
		if s.batches != nil {
			n = batchLen(frames)
		}
		if err := s.deliver(outgoing{frames: frames[:n], shared: len(frames) <= shared}, flushing); err != nil {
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

// outgoing is one message for the stream: a frame, or a batch of small ones.
type outgoing struct {
	frames [][]byte
	shared bool            // other sessions send the same bytes
	data   mem.BufferSlice // the rest of a single frame, for a [Splicing] stream
}

// deliver writes a message. It checks the credential first, because the previous write may have
// blocked past the expiry. A flush skips the check, because it carries no deliveries.
func (s *Session) deliver(out outgoing, flushing bool) error {
	now := s.m.o.Now()
	if !flushing && s.endIfExpired(now) {
		return errEvicted
	}
	return s.writeAt(out, now.UnixMilli())
}

// write writes a frame that is no delivery.
func (s *Session) write(frame []byte) error {
	return s.writeAt(outgoing{frames: [][]byte{frame}}, s.m.o.Now().UnixMilli())
}

// writeAt writes a message. It records the start, so that [Session.check] can detect a blocked stream.
func (s *Session) writeAt(out outgoing, now int64) error {
	s.writingSince.Store(now)
	send := s.sendOut
	if out.size() > LargeFrame {
		send = s.sendLarge
	}
	if err := send(out); err != nil {
		return err // writingSince stays set, so AUTO mode does not take the frames for received
	}
	s.writingSince.Store(0)
	s.lastSent.Store(now)
	return nil
}

// size returns the bytes of the first frame. A large frame is never in a batch.
func (o outgoing) size() int { return len(o.frames[0]) + o.data.Len() }

// sendOut passes a message to the stream.
func (s *Session) sendOut(out outgoing) error {
	if out.data != nil {
		return s.st.(Splicing).SendSpliced(out.frames[0], out.data)
	}
	if st, ok := s.st.(Sharing); ok && out.shared {
		return st.SendShared(out.frames)
	}
	if len(out.frames) == 1 {
		return s.st.Send(out.frames[0])
	}
	return s.batches.SendBatch(out.frames)
}
