package router

import (
	"cmp"
	"strconv"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/wireerr"
	"github.com/aether-gateway/gateway/internal/wiring"
)

const (
	// maxInFlight is how many tracked sends of a session may be without an outcome.
	maxInFlight = 1024

	defaultTrackTimeout = 30 * time.Second
	maxTrackTimeout     = time.Hour
)

// Tracked bounds tracked sends. Zero values are the defaults.
type Tracked struct {
	// MaxInFlight is how many of a session may be without an outcome; default
	// 1024.
	MaxInFlight int
	// Timeout is how long an outcome may take that the sender gives no time, and
	// nothing is declared of; default 30 s.
	Timeout time.Duration
}

func (t Tracked) withDefaults() Tracked {
	return Tracked{MaxInFlight: cmp.Or(t.MaxInFlight, maxInFlight), Timeout: cmp.Or(t.Timeout, defaultTrackTimeout)}
}

// flights counts the tracked sends of a session without an outcome, by address:
// of those of whose addresses a bound is declared, so at most as many as it has
// permits. The zero value is ready; it is safe for concurrent use.
type flights struct {
	mu sync.Mutex
	by map[string]int
}

// take reports whether an address has so many at most with one more.
func (f *flights) take(topic string, bound int) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.by[topic] >= bound {
		return false
	}
	if f.by == nil {
		f.by = map[string]int{}
	}
	f.by[topic]++
	return true
}

// done is for one that has its outcome, or was refused.
func (f *flights) done(topic string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	switch n := f.by[topic]; {
	case n > 1:
		f.by[topic] = n - 1
	case n == 1:
		delete(f.by, topic)
	}
}

// tracking is what a send asks for whose outcome is decided by votes.
type tracking struct {
	mode    tracker.Mode
	kind    address.Mode // of its address
	timeout time.Duration
	topic   string
	bound   int // of those of the session to the address; 0: none is declared
}

// wireMode is the mode as envelopes have it.
func (t *tracking) wireMode() uint8 {
	if t.mode == tracker.All {
		return uint8(aetherv1.TrackingMode_TRACKING_MODE_ALL)
	}
	return uint8(aetherv1.TrackingMode_TRACKING_MODE_FIRST)
}

// modeOf is the reverse; 0 for a mode that is not known.
func modeOf(wire uint8) tracker.Mode {
	switch aetherv1.TrackingMode(wire) {
	case aetherv1.TrackingMode_TRACKING_MODE_FIRST:
		return tracker.First
	case aetherv1.TrackingMode_TRACKING_MODE_ALL:
		return tracker.All
	}
	return 0
}

// trackingOf reads what a send asks for; nil: nothing that needs votes. Who asks
// for tracking without a mode gets what is declared of the address.
func (r *Router) trackingOf(msg *aetherv1.SendMessage, to address.Address) (*tracking, *wireerr.Error) {
	if msg.GetTracking() == nil {
		return nil, nil
	}
	mode, timeout := msg.GetTracking().GetMode(), r.tracked.Timeout
	t := &tracking{kind: to.Mode(), topic: to.String()}
	if d := r.topics.Of(to); d != nil {
		timeout, t.bound = d.Ack.Timeout, d.Ack.MaxInFlight
		if mode == aetherv1.TrackingMode_TRACKING_MODE_UNSPECIFIED && d.Ack.Tracking == wiring.Auto {
			mode = aetherv1.TrackingMode_TRACKING_MODE_FIRST
			if d.Ack.Mode == wiring.All {
				mode = aetherv1.TrackingMode_TRACKING_MODE_ALL
			}
		}
	}
	switch mode {
	case aetherv1.TrackingMode_TRACKING_MODE_UNSPECIFIED, aetherv1.TrackingMode_TRACKING_MODE_STORED:
		return nil, nil
	case aetherv1.TrackingMode_TRACKING_MODE_FIRST:
		t.mode = tracker.First
	case aetherv1.TrackingMode_TRACKING_MODE_ALL:
		t.mode = tracker.All
	default:
		return nil, wireerr.New(wireerr.InvalidArgument, "tracking mode %d is unknown", mode)
	}
	if msg.GetRequestId() == "" {
		return nil, wireerr.New(wireerr.InvalidArgument, "tracking FIRST or ALL needs a request_id")
	}
	if t.mode == tracker.All && !broadcast(to.Prefix()) {
		return nil, wireerr.New(wireerr.InvalidArgument, "tracking ALL is for ga, gu and uw; %s supports only FIRST", to.Prefix())
	}
	switch ms := msg.GetTracking().GetTimeoutMs(); {
	case ms == 0:
		t.timeout = timeout
	case ms < 0 || ms > maxTrackTimeout.Milliseconds():
		return nil, wireerr.New(wireerr.InvalidArgument, "a tracking timeout must be 1 ms to %s; 0 means %s", maxTrackTimeout, timeout).
			With("limit", strconv.FormatInt(maxTrackTimeout.Milliseconds(), 10))
	default:
		t.timeout = time.Duration(ms) * time.Millisecond
	}
	return t, nil
}

func broadcast(p address.Prefix) bool {
	switch p {
	case address.PrefixAllAgents, address.PrefixAllUsers, address.PrefixUserWorkspace:
		return true
	}
	return false
}

// take takes a permit for a tracked send.
func (t *tracking) take(s *Sender) *wireerr.Error {
	if t == nil {
		return nil
	}
	if !s.permits.Take() {
		return wireerr.New(wireerr.RateLimited, "%d tracked sends of this session have no outcome yet", s.r.tracked.MaxInFlight).
			With("limit", strconv.Itoa(s.r.tracked.MaxInFlight))
	}
	if t.bound > 0 && !s.flights.take(t.topic, t.bound) {
		s.permits.Return()
		return wireerr.New(wireerr.RateLimited, "%d tracked sends of this session to this address have no outcome yet", t.bound).
			With("limit", strconv.Itoa(t.bound)).With("topic", t.topic)
	}
	return nil
}

// giveBack returns the permit of a send that was refused.
func (t *tracking) giveBack(s *Sender) {
	if t != nil {
		s.returnPermit(t.topic)
	}
}

// returnPermit is for a tracked send that has its outcome, or was refused.
func (s *Sender) returnPermit(topic string) {
	s.permits.Return()
	s.flights.done(topic)
}
