package router

import (
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// Leave ends the sending half of a session. It waits up to limit for the outcomes of its sends, and
// then calls [Sender.Drop]. The caller may release the lease afterwards: the identity's next
// session finds every stored send before its own first barrier record (delivery rule M2).
//
// An entry that the log has received but not confirmed may still be stored later. Deduplication
// covers it if the client chose its message ids (P6).
func (s *Sender) Leave(limit time.Duration) {
	settled := s.Settled()
	select {
	case <-settled:
	default:
		t := time.NewTimer(limit)
		defer t.Stop()
		select {
		case <-settled:
		case <-t.C:
		}
	}
	s.Drop()
}

// Drop removes the session's sends that the log has not received, and keeps the others from being
// resent (delivery rule P5). It does not wait. Dropped sends and all later ones fail with
// ERR_UNAVAILABLE, unless [Sender.leaveToResend] applies.
func (s *Sender) Drop() {
	s.dropped.Store(true)
	for _, p := range s.r.parts {
		p.drop(s)
	}
	s.tracking.Close()
}

// leaveToResend reports whether a failed send gets no error, because the lease is lost and the stream is about to
// break. A client resends what has no answer by then, but would pass an error on to its program. A session that
// waits for its answers still gets them all, because its stream may stay open for longer.
func (s *Sender) leaveToResend() bool {
	if !s.lease.Lost() {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.settled == nil {
		s.leftToResend.Store(true)
	}
	return s.leftToResend.Load()
}

func (p *partition) drop(s *Sender) {
	p.mu.Lock()
	if s.queuedSends.Load() > 0 {
		p.failQueues(s)
	}
	var taken []pending
	if s.unanswered.Load() > 0 || len(p.unknown) > 0 {
		// A send with an unknown outcome may be in an entry that will be resent.
		taken = p.writer.Remove(func(item *pending) bool { return item.sender == s })
	}
	p.mu.Unlock()
	if len(taken) > 0 {
		p.onOutcome(taken, streams.NotStored)
	}
}
