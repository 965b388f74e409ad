package router

import (
	"errors"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// reasonLogUnavailable is the detail "reason" of a send that an outage of the log has throttled.
// The sends that are only blocked behind it lack the detail, because the log may be back by then.
const reasonLogUnavailable = "log_unavailable"

// ThrottleOutages makes an outage of the log throttle the sender's numbered sends, so that its
// client can retry them in order. The client must know that such a send may be stored. Call it
// before the first send.
func (s *Sender) ThrottleOutages() { s.throttlesOutages = true }

// isOutage reports whether an error throttles this sender because the log is unavailable.
func (s *Sender) isOutage(err *wireerr.Error) bool {
	return s.throttlesOutages && errors.Is(err, streams.ErrUnavailable)
}

// blockForOutage blocks the address of a send that the log has failed. The partition's lock is
// held, so no later send is accepted between the failure and its error.
func (s *Sender) blockForOutage(o sendOrder) {
	if s.throttlesOutages && o.sequence != 0 {
		now := s.r.now()
		s.blocks.add(o.address, block{o.sequence, wireerr.Unavailable, now}, now)
	}
}

// retriedInOrder selects the sends that [Sender.blockForOutage] holds back.
func retriedInOrder(it *pending) bool {
	return it.order.sequence != 0 && it.sender.throttlesOutages
}

func errNotStored() *wireerr.Error {
	return wireerr.New(wireerr.Unavailable, "the log was unavailable; the message is not stored").Because(streams.ErrUnavailable)
}

// errUnconfirmed is the error of a send that the log may have stored.
func errUnconfirmed(why string) *wireerr.Error {
	return wireerr.New(wireerr.PublishFailed, "%s; retry with the same message_id", why).Because(streams.ErrUnavailable)
}

// FailedAtLog reports whether a send or report has failed because the log is unavailable or its publish queue is full.
func FailedAtLog(err *wireerr.Error) bool {
	return errors.Is(err, streams.ErrUnavailable) || errors.Is(err, streams.ErrFull)
}
