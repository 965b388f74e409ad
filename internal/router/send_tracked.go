package router

import (
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Outcomes returns the table of tracked sends.
func (r *Router) Outcomes() *outcome.Table { return r.outcomes }

// Concluded returns a channel that is closed when every tracked send has its outcome. The session
// must have stopped sending.
func (s *Sender) Concluded() <-chan struct{} { return s.tracking.Concluded() }

// outcomeWaiter implements [outcome.Waiter]: it turns an outcome into the sender's receipt.
type outcomeWaiter struct {
	sender *Sender
	receiptRef
	awaitsReply bool
}

func (w *outcomeWaiter) Settle(o streams.Outcome) { w.sender.settle(w.receiptRef, o, true, false) }

func (w *outcomeWaiter) Conclude(o tracker.Outcome, duplicate bool) {
	status := aetherv1.SendReceipt_STATUS_TIMED_OUT
	switch o.State {
	case tracker.Acked:
		status = aetherv1.SendReceipt_STATUS_ACKED
	case tracker.Nacked:
		status = aetherv1.SendReceipt_STATUS_NACKED
	}
	w.sender.sendReceipt(w.receiptRef, &aetherv1.SendReceipt{
		Status: status, Reason: o.Reason, Duplicate: duplicate, Acked: o.Acked, Eligible: o.Eligible,
		NoConsumers: address.IsPool(w.topic) && o.Reason == tracker.NoEligible && o.Eligible == 0,
		Dropped:     w.awaitsReply && outcome.Dropped(w.topic, o),
	})
}

// joinOutcome makes a tracked retry wait for the outcome of its original. It reports false if the
// original has none. The lock is held.
func (p *partition) joinOutcome(s *Sender, r *dedup.Record, d *draft) (joined bool, _ *wireerr.Error) {
	w := &outcomeWaiter{s, d.receiptRef(), d.envelope.AwaitsReply}
	if r.Seq != 0 {
		return p.r.outcomes.Join(outcome.Key{Partition: p.id, Seq: r.Seq}, s.tracking, w.topic, w)
	}
	if r.Outcome != streams.Stored || r.Position == none {
		return false, nil
	}
	position := uint64(r.Position)
	original := func() (envelope.View, bool, error) {
		v, err := p.history.Fetch(position)
		return v, errors.Is(err, history.ErrGone), err
	}
	return true, p.r.outcomes.JoinRemote(p.id, original, s.tracking, d.track, w)
}

// countReceivers reports the local receivers of a tracked message to its origin, and delivers a
// broadcast to them. t is nil if the address has no receiver here. The lock is held.
func (p *partition) countReceivers(v *envelope.View, t *target, position uint64) {
	kind, ok := outcome.KindOf(v)
	switch {
	case !ok:
		return
	case kind == address.Shared && t != nil && t.topic != nil:
		t.topic.DeliverTracked(p.id, v, position)
	case kind == address.Shared:
		p.r.outcomes.CountReceivers(p.id, v, nil)
	case kind == address.Workers:
		n := 0
		if t != nil && t.workers != nil && !v.NoConsumers {
			n, _ = t.workers.pool.Workers()
		}
		p.r.outcomes.CountWorkers(p.id, v, n)
	}
	p.r.outcomes.Tailed(p.id, v)
}

// ballot returns the ballot of a message's only receiver. A request has one even if it is not tracked, or no longer.
func (p *partition) ballot(v *envelope.View) delivery.Ballot {
	if v.Tracking != 0 {
		if tracked := p.r.outcomes.Ballot(p.id, v); tracked.Box != nil {
			return tracked
		}
	}
	if v.AwaitsReply {
		return p.r.requestBallot(v)
	}
	return delivery.Ballot{}
}

// nack reports to the sender, if it waits for that, that no receiver will get a message.
func (p *partition) nack(v *envelope.View, reason string) {
	p.ballot(v).Cast(delivery.VoteNack, reason)
}
