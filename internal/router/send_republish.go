package router

import (
	"hash/maphash"
	"strconv"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Result is the outcome of a republished message.
type Result struct {
	// Err is nil if the message is stored. A job that its pool does not keep has an error.
	Err *wireerr.Error
	// Duplicate reports that its message id was already stored.
	Duplicate bool
}

// Temporary reports whether a republished message that has failed with err can succeed after an outage has ended,
// or once its workspace has room. err may be nil.
func Temporary(err *wireerr.Error) bool {
	return err != nil && err.Retryable || quota.ShortageOf(err) != nil
}

// RepublisherOptions configure a [Republisher].
type RepublisherOptions struct {
	// Source is the identity that sends.
	Source string
	// Lease, if set, fences the messages: none is stored after it is lost.
	Lease presence.Lease
	// Span, if set, names a trace span for each message.
	Span string
	// Forwards marks a route. The backlogs of routes and triggers do not count against its messages.
	Forwards bool
	// OnResult receives the result of each message. It may be called with a partition's lock held,
	// and must not block or call the router.
	OnResult func(id uint64, r Result)
}

// Republisher sends messages that the gateway derives from stored ones: forwarded messages and
// replayed dead letters. It is not safe for concurrent use.
//
// After a [Temporary] failure it fails every message to the same address until [Republisher.Resume],
// so that none overtakes the retry.
type Republisher struct {
	s    *Sender
	span string
}

// NewRepublisher returns a republisher. It needs no closing.
func (r *Router) NewRepublisher(o RepublisherOptions) *Republisher {
	s := r.NewSender(nil, o.Source, o.Lease, nil, nil)
	s.forwards = o.Forwards
	s.onResult = func(a receiptRef, res Result) {
		if Temporary(res.Err) {
			s.blocks.add(republishOrder(a.topic).address, block{from: 1, code: wireerr.Unavailable}, r.now())
		}
		id, _ := strconv.ParseUint(a.requestID, 10, 64)
		o.OnResult(id, res)
	}
	return &Republisher{s: s, span: o.Span}
}

func republishOrder(topic string) sendOrder { return sendOrder{maphash.String(hashSeed, topic), 1} }

// Republish stamps an envelope, makes the send checks for p and publishes it. The result goes to
// OnResult under id, possibly before Republish returns. The limits on a client's frames and rates
// do not apply: the original passed them.
func (x *Republisher) Republish(id uint64, p *acl.Principal, to address.Address, e *envelope.Envelope) {
	s, a := x.s, receiptRef{requestID: strconv.FormatUint(id, 10), topic: to.String()}
	e.Source, e.Topic, e.Origin, e.TimestampMS = s.source, a.topic, s.r.origin, s.r.nowMS()
	s.principal, s.order = p, republishOrder(a.topic)
	_, err := s.admit(to, e, nil)
	if err == nil {
		if x.span != "" {
			s.span = s.r.opts.Tracer.Start(x.span, e.Metadata)
		}
		err = s.publish(a.requestID, e, nil, nil)
		s.endSpan(err)
	}
	if err != nil {
		s.fail(a, err)
	}
}

// Resume unblocks all addresses. The caller has the results of all its messages, and republishes
// the failed ones first.
func (x *Republisher) Resume() { x.s.blocks.clear() }
