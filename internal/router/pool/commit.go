package pool

import (
	"context"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// committed applies a round that the store has.
func (p *Pool) committed(ctx context.Context, r *round) error {
	state, fell := r.state, p.reader != nil && r.state.Floor < p.known.floor
	polled, moved := !r.now.Before(p.known.pollAt), state.Floor != p.known.floor
	p.known.floor, p.known.highest = state.Floor, max(p.known.highest, state.Floor)
	p.known.claims, p.known.version, p.known.retries = r.claims, state.Version, r.retries
	p.known.state = state
	if r.shared || state.Floor != r.before.Floor || state.Version != r.before.Version {
		p.woken.Store(true) // there may be more to claim
	}
	if polled {
		p.known.pollAt = r.now.Add(pollInterval)
	}
	if r.plan.waiting { // the choice of the worker to be emptied depends on the time
		p.known.pollAt = r.now.Add(drainAge)
	}
	p.turn = r.plan.turn
	for _, s := range r.plan.slots {
		for _, j := range s.jobs {
			s.w.jobs[j.Position], j.claimed = j, r.now
		}
		s.w.unsent, s.w.turn = append(s.w.unsent, s.jobs...), s.turn
	}
	for _, j := range r.reclaimed {
		j.evicted = false
	}
	for _, j := range r.obsolete {
		if p.log.Discard(j.view) {
			p.reportAged(j, r.now)
		}
	}
	p.queue.Remove(r.consumed, r.plan.free)
	p.m.announce(p, &r.before, state)
	p.bidAfterRound(r.plan, state, moved)
	p.recorded()
	for _, j := range r.dead {
		p.deadLetter(j, retry.Nack{})
	}
	if err := p.followFloor(ctx, state, fell, polled); err != nil {
		return err
	}
	p.answerJoins(nil)
	if r.shared {
		p.deliver(ctx)
		delay.Sleep(ctx, maxYield)
	}
	return nil
}

// followFloor keeps the reader in step with the stored floor.
func (p *Pool) followFloor(ctx context.Context, state *store.PoolState, fell, polled bool) error {
	switch {
	case len(p.workers) == 0:
		return nil
	case fell: // the log was rewound, or the database restored
		p.stopReading()
		if _, err := p.log.End(ctx); err != nil {
			return err
		}
		return p.startReading(ctx, state)
	case p.reader == nil:
		return p.startReading(ctx, state)
	}
	p.reader.SkipTo(state.Floor)
	if polled {
		return p.checkFloor(ctx, state.Floor)
	}
	return nil
}

// recorded clears the local changes, and releases the workers that wait for that.
func (p *Pool) recorded() {
	p.m.release(p, len(p.changes.left))
	for _, w := range p.changes.left {
		close(w.left)
	}
	p.changes = changes{done: p.changes.done[:0]}
}
