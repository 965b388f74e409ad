package session

import (
	"errors"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// maxAcks bounds the single acknowledgements of one frame.
const maxAcks = 10_000

func (s *exchange) acknowledge(a *aetherv1.DeliveryAck) {
	if len(a.GetIds())+len(a.GetNack()) > maxAcks {
		s.refuse("", wireerr.New(wireerr.InvalidArgument, "a frame may acknowledge %d single deliveries", maxAcks))
		return
	}
	if a.GetUpTo() == 0 && len(a.GetIds()) == 0 && len(a.GetNack()) == 0 {
		s.refuse("", wireerr.New(wireerr.InvalidArgument, "an empty acknowledgement"))
		return
	}
	if err := s.acks(a); err != nil {
		var e *delivery.AckError
		if errors.As(err, &e) {
			s.refuse("", wireerr.New(wireerr.InvalidArgument, "%v", e))
		}
	}
}

// acks does all that can be done and returns the first refusal. Nacks go
// first: what is nacked is not meant by a cumulative acknowledgement.
func (s *Session) acks(a *aetherv1.DeliveryAck) error {
	var first error
	note := func(err error) {
		if first == nil {
			first = err
		}
	}
	for _, n := range a.GetNack() {
		nacked, err := s.box.Nack(n.GetDeliveryId(), n.GetRequeue(), reasonOf(n))
		note(err)
		if err == nil && n.GetRequeue() && nacked.Inbox != nil {
			s.m.o.Router.Nacked(nacked)
		}
	}
	if a.GetUpTo() != 0 {
		note(s.box.Ack(a.GetUpTo()))
	}
	for _, id := range a.GetIds() {
		note(s.box.AckOne(id))
	}
	return first
}

// maxReason bounds what is told of why a delivery was refused, in bytes.
const maxReason = 256

func reasonOf(n *aetherv1.Nack) string {
	reason := n.GetReason()
	if len(reason) > maxReason {
		reason = strings.ToValidUTF8(reason[:maxReason], "")
	}
	return reason
}
