package session

import (
	"errors"
	"math"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// maxAcks bounds the individual acks, nacks and releases of one frame.
const maxAcks = 10_000

// maxReportedTries bounds the failed tries of a delivery, as the configuration bounds its attempts. More count as this many.
const maxReportedTries = 10_000

// acknowledge handles a frame of acks. Only an error gets a response.
func (s *frameHandler) acknowledge(a *aetherv1.DeliveryAck) {
	if len(a.GetIds())+len(a.GetNack())+len(a.GetReleased()) > maxAcks {
		s.reject("", wireerr.New(wireerr.InvalidArgument, "a frame may acknowledge at most %d individual deliveries", maxAcks))
		return
	}
	if a.GetFailedTry() != nil && !s.negotiated(extensionTries) {
		s.reject("", wireerr.New(wireerr.InvalidArgument, "failed_try needs the extension %s", extensionTries))
		return
	}
	settlesNothing := a.GetUpTo() == 0 && len(a.GetIds()) == 0 && len(a.GetNack()) == 0 && len(a.GetReleased()) == 0
	if settlesNothing && a.GetPrefetch() == nil && !a.GetClosing() && a.GetFailedTry() == nil {
		s.reject("", wireerr.New(wireerr.InvalidArgument, "an empty acknowledgement"))
		return
	}
	if e, ok := errors.AsType[*delivery.AckError](s.applyAcks(a)); ok {
		s.reject("", wireerr.New(wireerr.InvalidArgument, "%v", e))
	}
}

// applyAcks applies every valid part of a frame and returns the first error. Nacks and releases come
// first, so that the cumulative ack does not cover them. A repeated ack is ignored.
func (s *Session) applyAcks(a *aetherv1.DeliveryAck) error {
	var first error
	keepFirst := func(err error) {
		if e, ok := errors.AsType[*delivery.AckError](err); first == nil && (!ok || e.Reason != delivery.AckTwice) {
			first = err
		}
	}
	if a.GetClosing() {
		s.closing.Store(true)
		if a.GetRetrying() {
			s.worker.HeardRetrying()
		}
	}
	if p := prefetchOf(a.GetPrefetch()); p != nil {
		s.sub.SetPrefetch(*p)
	}
	if t := a.GetFailedTry(); t != nil {
		tries := delivery.FailedTries{Count: int(min(t.GetTries(), maxReportedTries)), LastError: retry.ShortError(t.GetReason())}
		keepFirst(s.box.Tried(t.GetDeliveryId(), tries))
	}
	for _, n := range a.GetNack() {
		nack := s.box.Nack
		if n.GetDeadLetter() {
			nack = s.box.NackLast
		}
		nacked, err := nack(n.GetDeliveryId(), n.GetRequeue(), s.outcomeReason(n))
		keepFirst(err)
		switch {
		case err != nil || nacked.Inbox == nil:
		case !n.GetRequeue():
			s.m.o.Router.Dropped(nacked, n.GetReason())
		default:
			s.m.o.Router.Nacked(nacked, retry.Nack{
				Consumer: s.identity, Error: diagnostic.Clean(n.GetReason(), diagnostic.MaxReason), DeadLetter: n.GetDeadLetter(), Unhandled: n.GetUnhandled(),
				Chosen: n.GetChosen() || n.Chosen == nil && n.GetDeadLetter(), // a client that omits chosen sets dead_letter only on request
				After:  time.Duration(min(max(n.GetRetryAfterMs(), 0), retry.MaxDelay.Milliseconds())) * time.Millisecond,
				Tries:  nacked.Tries,
			})
		}
	}
	s.sub.Release(a.GetReleased(), keepFirst)
	if a.GetUpTo() != 0 {
		keepFirst(s.box.Ack(a.GetUpTo()))
	}
	for _, id := range a.GetIds() {
		keepFirst(s.box.AckOne(id))
	}
	return first
}

// maxOutcomeReason bounds the reason in the outcome of a tracked send, in bytes.
const maxOutcomeReason = 256

// outcomeReason returns the reason of a nack as the sender of a tracked message reads it. A client that omits
// chosen does not mark exceptions, so its reasons stay.
func (s *Session) outcomeReason(n *aetherv1.Nack) string {
	isException := n.Chosen != nil && !n.GetChosen()
	if isException && s.box.HidesErrors(n.GetDeliveryId()) {
		return outcome.HiddenReason
	}
	return diagnostic.Clean(n.GetReason(), maxOutcomeReason)
}

func prefetchOf(p *aetherv1.Prefetch) *pool.Prefetch {
	if p == nil {
		return nil
	}
	return &pool.Prefetch{Jobs: int(min(p.GetJobs(), math.MaxInt32)), OnePerSender: p.GetOnePerSender()}
}
