package router

import (
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Sender is the sending half of a session. Only one goroutine may call Send.
type Sender struct {
	r         *Router
	principal *acl.Principal
	source    string
	box       *delivery.Mailbox
	overflow  func()
	lease     presence.Lease
	parts     []senderPart    // by partition; the partition's lock guards each
	account   *limits.Account // nil: no rate limit

	queuedSends, queuedBytes atomic.Int64
	dropped                  atomic.Bool // it accepts no more sends
	leftToResend             atomic.Bool // a failed send has got no answer

	lookups  grantLookups
	onDenied func(target string, err *wireerr.Error)
	// onResult, if set, receives the results in place of the mailbox. It must not take the
	// router's locks.
	onResult func(receiptRef, Result)
	// onShortage may be nil; see [Sender.OnShortage].
	onShortage func(messageID string, shortage *quota.Shortage)
	// emits marks a sender of [Router.Emit].
	emits bool
	// forwards is [RepublisherOptions].Forwards.
	forwards bool
	// lastTarget saves parsing the address of a run of sends.
	lastTarget address.Address
	// to is the destination of the current send's receipt; see SendTo.
	to func(frame []byte)
	// span is the span of the current send. It may be nil.
	span *tracing.Span
	// order is that of the current send; blocks are the throttled addresses.
	order  sendOrder
	blocks blocks
	// throttlesOutages is set by [Sender.ThrottleOutages].
	throttlesOutages bool

	tracking *outcome.Session

	unanswered atomic.Int64 // sends that will be answered
	mu         sync.Mutex
	settled    chan struct{} // closed when unanswered is 0; nil until Settled is called
}

// senderPart is a sender's state in a partition (delivery rule M2).
type senderPart struct {
	base      uint64 // the partition's seq when the session began
	eligible  bool
	liveAfter uint64 // the partition's seq when it became eligible for live delivery
}

// NewSender returns the sending half of a session with the identity source. The session holds the
// lease, and the sends of its predecessor are settled. Sends fail once the lease is lost (delivery
// rule L2). overflow is called when the mailbox has no room for a receipt; it must not block.
func (r *Router) NewSender(p *acl.Principal, source string, lease presence.Lease, box *delivery.Mailbox, overflow func()) *Sender {
	s := &Sender{
		r: r, principal: p, source: source, lease: lease, box: box, overflow: overflow,
		parts: make([]senderPart, len(r.parts)), tracking: r.outcomes.NewSession(),
	}
	for i, part := range r.parts {
		part.mu.Lock()
		s.parts[i].base = part.seq
		part.mu.Unlock()
	}
	return s
}

// liveEligible reports whether the sender's messages may be delivered live, and which sequence
// number the tail must read first (delivery rule M2). A sender becomes eligible when the tail has
// read an envelope that was numbered after its session began. No send of its predecessor is then in
// flight. The partition's lock is held, and the current envelope is numbered.
func (s *Sender) liveEligible(p *partition) (liveAfter uint64, ok bool) {
	part := &s.parts[p.id]
	if !part.eligible {
		if p.tailSeq <= part.base {
			return 0, false
		}
		part.eligible, part.liveAfter = true, p.seq-1
	}
	return part.liveAfter, true
}

// Unanswered reports whether a send waits for its answer, or for the end of the stream.
func (s *Sender) Unanswered() bool { return s.unanswered.Load() > 0 || s.leftToResend.Load() }

// Settled returns a channel that is closed when every send is answered. The session must have
// stopped sending.
func (s *Sender) Settled() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.settled == nil {
		s.settled = make(chan struct{})
		s.closeIfSettled()
	}
	return s.settled
}

// closeIfSettled is called with s.mu held.
func (s *Sender) closeIfSettled() {
	if s.settled == nil || s.unanswered.Load() > 0 {
		return
	}
	select {
	case <-s.settled:
	default:
		close(s.settled)
	}
}

// finishSend counts a send as answered.
func (s *Sender) finishSend() {
	if s.unanswered.Add(-1) == 0 {
		s.mu.Lock()
		s.closeIfSettled()
		s.mu.Unlock()
	}
}
