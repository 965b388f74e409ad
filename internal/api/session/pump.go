package session

import (
	"errors"
	"math"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/router/delivery"
)

// pump is the only writer of the stream. On its first run it sends the greeting. It then writes the
// frames of the mailbox and of the session's HTTP calls, one batch from each in turn, so that
// neither starves the other. It is in one of three states:
//
// Delivering. The pump writes while there are frames, and then waits for the mailbox's wake signal.
// If the credential has expired or the lease is lost, it must deliver nothing more, and waits for
// the teardown to close s.flush.
//
// Parked. Most sessions are idle most of the time, and a goroutine's stack is a large part of their
// memory. An idle pump therefore sends on s.park and exits, and [Session.supervisePump] starts a
// new one at the next wake signal. The channel is unbuffered, so at most one pump runs, and none
// can park once the supervisor has returned. A pump that has written frames parks only after
// [Session.check] signals s.idle, a second or two later. Steady traffic thus costs one wake-up per
// batch, and no new goroutine.
//
// Flushing. The teardown has closed s.flush. If the cause does not allow a flush, the pump exits at
// once. Otherwise it drops the queued deliveries, which the next session receives, writes the
// remaining responses and the cause's last frame, and exits.
//
// A failed write ends the session and the pump. Every exit except parking closes s.pumpDone, also
// after a panic, because the teardown waits for it.
func (s *Session) pump() {
	parked := false
	defer func() {
		if !parked {
			close(s.pumpDone)
		}
	}()
	if !s.greeted {
		s.greeted = true
		if err := s.greet(); err != nil {
			s.writeFailed.Store(true)
			s.end(cause{err: err})
			return
		}
	}
	var batch delivery.Batch
	var relayed proxy.Batch
	flushing := false
	park := s.park // nil disables the parking case of the last select
	for {
		if !flushing && (s.endIfExpired(s.m.o.Now()) || s.endIfLeaseLost()) {
			<-s.flush
		} else if !flushing {
			s.recovery.renew()
		}
		select {
		case <-s.flush:
			if !s.why.flush {
				return
			}
			if !flushing {
				s.box.OnlyAnswers()
			}
			flushing = true
		default:
		}
		s.gatherResponses()
		took := s.box.Take(&batch)
		s.heartbeatQueued.Store(false) // before the write, which the client may answer with another heartbeat
		if tookHTTP := s.http.Take(&relayed); took || tookHTTP {
			if len(batch.Frames) > 0 || tookHTTP {
				park = nil // do not park until s.idle
			}
			var err error
			if took {
				err = s.writeBatch(&batch, flushing)
			}
			if err == nil {
				err = s.sendHTTP(&relayed, flushing)
			}
			if errors.Is(err, errEvicted) {
				continue // the credential expired during the batch; wait for the teardown
			}
			if err != nil {
				s.writeFailed.Store(true)
				if why, gone := s.disconnectCause(); gone {
					s.end(why)
				}
				// This cause applies only if disconnectCause found none.
				s.end(cause{err: status.Error(codes.Unavailable, "the stream no longer accepts frames"), lost: true})
				return
			}
			continue
		}
		if !flushing && s.recovery.renew() { // the last Take may have found the end of the broadcasts
			continue
		}
		if flushing {
			if s.why.last != nil {
				_ = s.write(s.why.last) // the stream's status also gives the reason
			}
			return
		}
		select {
		case <-s.box.Wake():
		case <-s.flush:
		case <-s.idle:
			park = s.park
		case park <- struct{}{}:
			parked = true
			return
		}
	}
}

// writeBatch writes a batch of the mailbox, its gap notices first, and records it as written. It then
// resumes the catch-up of the inboxes that have room again.
func (s *Session) writeBatch(b *delivery.Batch, flushing bool) error {
	for _, g := range b.Gaps {
		if s.hasDeliveryOptions {
			if err := s.deliver(outgoing{frames: [][]byte{gapFrame(g)}}, flushing); err != nil {
				return err
			}
		}
	}
	if err := s.deliverAll(b.Frames, b.Shared, flushing); err != nil {
		return err
	}
	s.work.wrote()
	s.box.Written(b, s.m.uptime.Load())
	if s.box.Mode() == delivery.Auto {
		// Settle by bytes now, so that a fast client does not wait for the next check.
		s.box.Settle(autoWindow, math.MinInt64, false)
	}
	if !flushing {
		for _, in := range b.Feed {
			s.m.o.Router.CatchUp(in)
		}
	}
	return nil
}
