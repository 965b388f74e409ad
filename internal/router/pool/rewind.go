package pool

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// When a log has lost its end, the positions after some point are void (delivery rule C2). [Lower]
// removes them from the store, and [Manager.Rewind] from a gateway. The pool then reads the log
// from that point again. In between, the store rejects the gateway's rounds (C11).

// errRewound ends a round whose positions may belong to another log. The next round follows at once.
var errRewound = errors.New("pool: the log has changed")

// Lower lowers the floor of a stored pool, and drops its claims after the position to. The caller
// drops its retries there. It always changes the state, so that a concurrent swap fails.
func Lower(state *store.PoolState, to int64) error {
	state.Floor, state.RewoundMS = min(state.Floor, to), time.Now().UnixMilli()
	state.SkipFrom, state.SkipTo = 0, 0
	state.Version++
	for _, m := range slices.Clone(state.Members) {
		claims, err := parseClaims(m.Claims)
		if err != nil {
			return err
		}
		m.Claims, m.InFlight = nil, 0
		for _, c := range claims {
			if int64(c.Position) <= to {
				m.Claims, m.InFlight = appendClaims(m.Claims, c.Holder, []*job{{Retry: c}}), m.InFlight+1
			}
		}
		setMember(state, m)
	}
	return nil
}

// Rewind makes the running pools for which inLog reports true forget the jobs after the position to,
// and gives their workers a gap notice. It does not block.
// [Log.Ref] must fail or name the old log until Rewind has returned.
func (m *Manager) Rewind(inLog func(address string) bool, to int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for address, p := range m.pools {
		if inLog(address) {
			p.rewinds.Add(1)
			p.post(event{do: func() { p.rewind(to) }})
		}
	}
}

func (p *Pool) rewind(to int64) {
	defer p.rewinds.Add(-1)
	p.stopReading()
	void := func(position uint64) bool { return int64(position) > to }
	voidJob := func(position uint64, _ *job) bool { return void(position) }
	for _, w := range p.workers {
		w.o.Inbox.VoidAfter(to)
		w.o.Inbox.ReportGap(store.GapRecreated, to+1)
		maps.DeleteFunc(w.jobs, voidJob)
		w.unsent = slices.DeleteFunc(w.unsent, func(j *job) bool { return void(j.Position) })
	}
	maps.DeleteFunc(p.dying, voidJob)
	c := &p.changes
	c.done = slices.DeleteFunc(c.done, void)
	c.requeued = slices.DeleteFunc(c.requeued, func(r store.Retry) bool { return void(r.Position) })
	c.compare, c.urgent = true, true
}

// recordNotice ends the pool's pending gap notice once it has reached a worker (delivery rule C12).
func (r *round) recordNotice() {
	arrived := func(w *Worker) bool { return w.o.Inbox.GapArrived() }
	if r.state.RewoundMS != 0 && (slices.ContainsFunc(r.p.workers, arrived) || slices.ContainsFunc(r.p.changes.left, arrived)) {
		r.state.RewoundMS = 0
	}
}

// vouch names the log of a round that changes a position or ends a gap notice.
func (r *round) vouch() error {
	log, err := r.p.log.Ref()
	if err != nil || r.p.rewinds.Load() > 0 {
		return errRewound
	}
	gateway := r.p.m.o.Gateway
	if !r.creates && r.state.Floor == r.before.Floor && r.state.Version == r.before.Version && r.state.RewoundMS == r.before.RewoundMS &&
		slices.Equal(r.claims, memberOf(&r.before, gateway).Claims) {
		return nil
	}
	return r.rows.Vouch(log)
}

// checkFloor lowers a floor that lies beyond the end of the log. A reset does not find such a floor
// if it is stored without a witness.
func (p *Pool) checkFloor(ctx context.Context, floor int64) error {
	if floor <= p.log.Tail() {
		return nil
	}
	end, err := p.log.End(ctx)
	if err != nil || floor <= end {
		return err
	}
	p.stopReading()
	err = p.m.change(ctx, p.address, nil, func(state *store.PoolState, rows store.PoolRetries) error {
		if state.Floor != floor {
			return nil // another gateway has done it
		}
		to := p.log.Start()
		return errors.Join(Lower(state, to), removeRetries(rows, to))
	})
	if err != nil {
		return err
	}
	return errRewound
}
