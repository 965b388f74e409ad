package outcome

import (
	"cmp"
	"strconv"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// DefaultMaxInFlight is the default of [Limits].MaxInFlight.
	DefaultMaxInFlight = 1024

	defaultTimeout = 30 * time.Second
	maxTimeout     = time.Hour
)

// Limits bound tracked sends. Zero values select the defaults.
type Limits struct {
	// MaxInFlight bounds a session's sends without an outcome; default 1024.
	MaxInFlight int
	// Timeout applies if neither the send nor its topic sets one; default 30 s.
	Timeout time.Duration
}

func (l Limits) withDefaults() Limits {
	return Limits{MaxInFlight: cmp.Or(l.MaxInFlight, DefaultMaxInFlight), Timeout: cmp.Or(l.Timeout, defaultTimeout)}
}

// Request is the tracking that a send asks for.
type Request struct {
	mode    tracker.Mode
	kind    address.Mode
	timeout time.Duration
	topic   string
	bound   int // on the session's sends in flight to the address; 0: none
}

// Parse validates the tracking of a send. It returns nil if the send is not tracked. A request
// without a mode gets the mode that is declared for its topic.
func (t *Table) Parse(msg *aetherv1.SendMessage, to address.Address) (*Request, *wireerr.Error) {
	if msg.GetTracking() == nil {
		return nil, nil
	}
	mode := msg.GetTracking().GetMode()
	req := &Request{kind: to.Mode(), topic: to.String(), timeout: t.o.Limits.Timeout}
	if d := t.o.Topics.Of(to); d != nil {
		req.timeout, req.bound = d.Ack.Timeout, d.Ack.MaxInFlight
		if mode == aetherv1.TrackingMode_TRACKING_MODE_UNSPECIFIED && d.Ack.Tracking == topology.Auto {
			mode = aetherv1.TrackingMode_TRACKING_MODE_FIRST
			if d.Ack.Mode == topology.All {
				mode = aetherv1.TrackingMode_TRACKING_MODE_ALL
			}
		}
	}
	if mode == aetherv1.TrackingMode_TRACKING_MODE_UNSPECIFIED || mode == aetherv1.TrackingMode_TRACKING_MODE_STORED {
		return nil, nil
	}
	req.mode = modeOf(mode)
	if req.mode == 0 {
		return nil, wireerr.New(wireerr.InvalidArgument, "tracking mode %d is unknown", mode)
	}
	if msg.GetRequestId() == "" {
		return nil, wireerr.New(wireerr.InvalidArgument, "tracking FIRST or ALL needs a request_id")
	}
	if req.mode == tracker.All && !supportsAll(to.Prefix()) {
		return nil, wireerr.New(wireerr.InvalidArgument, "tracking ALL is for ga, gu and uw; %s supports only FIRST", to.Prefix())
	}
	switch ms := msg.GetTracking().GetTimeoutMs(); {
	case ms < 0 || ms > maxTimeout.Milliseconds():
		return nil, wireerr.New(wireerr.InvalidArgument, "a tracking timeout must be 1 ms to %s; 0 means %s", maxTimeout, req.timeout).
			With("limit", strconv.FormatInt(maxTimeout.Milliseconds(), 10))
	case ms > 0:
		req.timeout = time.Duration(ms) * time.Millisecond
	}
	return req, nil
}

func supportsAll(p address.Prefix) bool {
	return p == address.PrefixAllAgents || p == address.PrefixAllUsers || p == address.PrefixUserWorkspace
}

// wireMode returns the mode as an envelope stores it.
func (r *Request) wireMode() uint8 {
	if r.mode == tracker.All {
		return uint8(aetherv1.TrackingMode_TRACKING_MODE_ALL)
	}
	return uint8(aetherv1.TrackingMode_TRACKING_MODE_FIRST)
}

// modeOf returns 0 for any mode but FIRST and ALL.
func modeOf(wire aetherv1.TrackingMode) tracker.Mode {
	switch wire {
	case aetherv1.TrackingMode_TRACKING_MODE_FIRST:
		return tracker.First
	case aetherv1.TrackingMode_TRACKING_MODE_ALL:
		return tracker.All
	}
	return 0
}
