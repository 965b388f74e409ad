package session

import (
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/filter"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// filtersFrame identifies the frame in an error's details, because it has no request id.
const filtersFrame = "update_filters"

// parseFilters parses the filters of an init frame. They belong to the connection, so a resumed session
// does not inherit its predecessor's. The error is the status of the stream.
func parseFilters(d *aetherv1.DeliveryOptions) (*filter.Set, error) {
	f, rejection := filter.Parse(d.GetFilters())
	return f, filterStatus(rejection)
}

// filterStatus converts an error in the filters to the status of the stream. It returns nil for
// nil.
func filterStatus(e *wireerr.Error) error {
	if e == nil {
		return nil
	}
	return status.Error(e.GRPC(), e.Error())
}

// updateFilters replaces all filters of the session, or none. Only an error gets a response; the
// response to any later frame shows that the update is in force. The other delivery options cannot
// change. They are ignored, except that a different ack mode is rejected, because the client would
// then rely on a mode that it does not have.
func (s *frameHandler) updateFilters(d *aetherv1.DeliveryOptions) {
	rejection := s.checkAckMode(d.GetAckMode())
	var f *filter.Set
	if rejection == nil {
		f, rejection = filter.Parse(d.GetFilters())
	}
	if rejection == nil {
		rejection = s.m.o.Router.MayFilter(&s.principal, f)
	}
	if rejection != nil {
		s.reject("", rejection.With("frame", filtersFrame))
		return
	}
	s.sub.Filter(f)
}

func (s *Session) checkAckMode(mode aetherv1.AckMode) *wireerr.Error {
	current := aetherv1.AckMode_ACK_MODE_AUTO
	if s.box.Mode() == delivery.Client {
		current = aetherv1.AckMode_ACK_MODE_CLIENT
	}
	if mode != aetherv1.AckMode_ACK_MODE_UNSPECIFIED && mode != current {
		return wireerr.New(wireerr.InvalidArgument, "ack_mode cannot change during a session")
	}
	return nil
}
