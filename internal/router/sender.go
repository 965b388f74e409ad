package router

import (
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/limits"
	"github.com/aether-gateway/gateway/internal/presence"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/tracing"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// Sender is a session as far as it sends. Send is called by one goroutine.
type Sender struct {
	r         *Router
	principal *acl.Principal
	source    string
	box       *delivery.Mailbox
	overflow  func()
	lease     presence.Lease
	parts     []senderPart    // by partition, under the partition's lock
	account   *limits.Account // nil: no rate is limited

	heldSends, heldBytes atomic.Int64 // what waits in lines
	dropped              atomic.Bool  // nothing is taken any more

	looking      looking // for grants
	refusedLater func(target string, err *wireerr.Error)
	// onResult, if set, receives the results in place of the mailbox. It must not take the
	// router's locks.
	onResult func(answer, Result)
	// to is that of the send that is on, see SendTo; nil: the mailbox.
	to func(frame []byte)
	// span is that of the send that is on; nil: it is not traced.
	span *tracing.Span
	// order is that of the current send; blocks are the throttled addresses.
	order  sendOrder
	blocks blocks

	tracking *outcome.Session

	waiting atomic.Int64 // sends that will be answered
	mu      sync.Mutex
	settled chan struct{} // closed when none waits; nil if nobody asked
}

// senderPart is a sender's standing in a partition (delivery rule M2).
type senderPart struct {
	base     uint64 // the last origin_seq given when the session began
	eligible bool
	fence    uint64 // the last origin_seq given when it became eligible
}

// NewSender returns the sending half of a session. source is its identity
// string; its lease must be held, and what it sent by an earlier session must
// be stored by now or never be. What it sends when the lease is lost is refused
// (delivery rule L2). overflow is called when the mailbox does not take an
// answer any more, because the client reads none; it must not block.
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

// eligible reports whether what this sender sends may be handed over live,
// and from which fence on (delivery rule M2). It becomes so once something
// that this gateway accepted after the session began has come back on the
// tail: then nothing of an earlier life on another gateway is still on its
// way. The partition's lock is held; the present envelope is numbered.
func (s *Sender) eligible(p *partition) (fence uint64, ok bool) {
	part := &s.parts[p.id]
	if !part.eligible {
		if p.seen <= part.base {
			return 0, false
		}
		part.eligible, part.fence = true, p.seq-1
	}
	return part.fence, true
}

// Settled returns a channel that is closed when no send waits for its answer.
// It is for a session that sends nothing more.
func (s *Sender) Settled() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.settled == nil {
		s.settled = make(chan struct{})
		s.announce()
	}
	return s.settled
}

// announce closes settled if it is time. The lock is held.
func (s *Sender) announce() {
	if s.settled == nil || s.waiting.Load() > 0 {
		return
	}
	select {
	case <-s.settled:
	default:
		close(s.settled)
	}
}

// answered counts a send that was answered.
func (s *Sender) answered() {
	if s.waiting.Add(-1) == 0 {
		s.mu.Lock()
		s.announce()
		s.mu.Unlock()
	}
}
