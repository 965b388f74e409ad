package pool

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// lookahead is the number of due retries that a round reads beyond the room of its
	// workers, because some may not fit any worker. maxDue bounds the total.
	lookahead = 128
	maxDue    = 2048
	// adoptWindow is how long after its join a worker looks for jobs that are held for
	// it. The gateway that it lost may take some seconds to be declared dead.
	adoptWindow = time.Minute
	// floorAge is the age at which a round that changes nothing else raises the floor.
	floorAge = time.Minute
)

// round is one atomic change of a pool. Its fields take effect in [Pool.committed].
type round struct {
	p     *Pool
	now   time.Time
	state *store.PoolState
	rows  store.PoolRetries
	plan  *plan

	before    store.PoolState // the state that the round found
	creates   bool            // before may be the initial state
	retries   store.RetrySummary
	reclaimed []*job // evicted jobs whose retries the round took back
	dead      []*job
	obsolete  []*job
	consumed  int  // queued jobs that the floor has passed
	blocked   bool // new jobs must wait for retries
	shared    bool // the round left jobs for other gateways
	claims    []byte
}

// round records the local changes and claims jobs.
func (p *Pool) round(ctx context.Context) error {
	if _, err := p.log.AwaitRef(ctx); err != nil {
		return err
	}
	last := p.known.state
	p.known.state = nil // a round that fails leaves it unknown
	stale := p.stale.Swap(false)
	if stale {
		last = nil
	}
	p.woken.Store(false)
	p.applyEvents() // after the flag is cleared, so that no event is missed
	r, err := p.swap(ctx, last)
	if err != nil {
		return err
	}
	if r != nil {
		return p.committed(ctx, r)
	}
	creates := false
	run := func(state *store.PoolState, rows store.PoolRetries) error {
		r = p.newRound(state, rows)
		r.creates = creates
		return r.run()
	}
	err = p.m.o.Store.ChangePool(ctx, p.address, nil, run)
	if errors.Is(err, store.ErrNotFound) && len(p.workers) > 0 {
		initial := store.PoolState{Workspace: p.settings.Workspace}
		initial.Floor, err = p.log.FirstFloor(ctx)
		if err == nil {
			creates = true
			err = p.m.o.Store.ChangePool(ctx, p.address, &initial, run)
		}
	}
	if errors.Is(err, store.ErrNotFound) { // its workspace was deleted
		p.recorded()
		p.known = known{pollAt: time.Now().Add(pollInterval)}
		return nil
	}
	if err != nil {
		return err
	}
	return p.committed(ctx, r)
}

func (p *Pool) newRound(state *store.PoolState, rows store.PoolRetries) *round {
	r := &round{p: p, now: time.Now(), state: state, rows: rows, before: *state, retries: p.known.retries}
	r.before.Members = slices.Clone(state.Members)
	return r
}

func (r *round) run() error {
	p := r.p
	if err := r.recordOutcomes(); err != nil {
		return err
	}
	r.recordWorkers()
	r.recordNotice()
	r.plan = p.newPlan()
	if err := r.claimRetries(); err != nil {
		return err
	}
	if err := r.claimQueued(); err != nil {
		return err
	}
	if r.state.Version != r.before.Version {
		if err := r.summarize(); err != nil {
			return err
		}
	}
	r.recordClaims()
	return r.vouch()
}

// recordOutcomes stores the jobs that left the workers as retries. A job that is done
// needs no statement: it is absent from the claims that the round writes.
func (r *round) recordOutcomes() error {
	p := r.p
	stored := memberOf(r.state, p.m.o.Gateway).Claims
	if !p.changes.compare && bytes.Equal(stored, p.known.claims) {
		return r.rows.Change(p.changes.requeued, nil)
	}
	// A round with an unknown outcome was committed, or another gateway evicted this one.
	list, err := parseClaims(stored)
	if err != nil {
		return err
	}
	claims := make(map[uint64]store.Retry, len(list))
	for _, c := range list {
		claims[c.Position] = c
	}
	take := func(position uint64) bool {
		_, claimed := claims[position]
		delete(claims, position)
		return claimed
	}
	var put []store.Retry
	var remove []uint64
	for position, j := range p.claimed() {
		j.evicted = !take(position)
	}
	for _, position := range p.changes.done {
		if !take(position) {
			remove = append(remove, position)
		}
	}
	for _, c := range p.changes.requeued {
		if take(c.Position) {
			put = append(put, c)
		}
	}
	for _, c := range claims { // claimed, and never delivered
		put = append(put, c)
	}
	return r.rows.Change(put, remove)
}

// recordWorkers applies joins and departures to the pool's state.
func (r *round) recordWorkers() {
	p, state := r.p, r.state
	if p.changes.grace {
		state.GraceUntilMS = max(state.GraceUntilMS, r.now.Add(p.m.o.Grace).UnixMilli())
	}
	if len(p.workers) > 0 || p.changes.durable {
		// A worker asks for durability once, so that an operator can end it. It asks again if
		// the store has lost its join.
		recorded := 0
		for _, w := range p.workers {
			if w.recorded {
				recorded++
			}
		}
		lost := memberOf(state, p.m.o.Gateway).Workers < recorded
		durable := slices.ContainsFunc(p.workers, func(w *Worker) bool { return w.durable && (lost || !w.answered) })
		state.Durable = p.settings.durable(state.Durable || durable || p.changes.durable)
	}
	workers, healthy := 0, 0
	for _, m := range state.Members {
		if m.Gateway != p.m.o.Gateway {
			workers, healthy = workers+m.Workers, healthy+m.Healthy
		}
	}
	p.elsewhere.Store(int32(workers))
	p.known.healthy = healthy
}

func (r *round) summarize() (err error) {
	r.retries, err = r.rows.Summary(r.now.UnixMilli())
	if until := r.p.m.holdUntil(); r.retries.Due > 0 && until.After(r.now) && (r.retries.NextMS == 0 || until.UnixMilli() < r.retries.NextMS) {
		r.retries.NextMS = until.UnixMilli() + 1
	}
	return err
}

// claimRetries claims the retries that are held for a local worker, then those that are
// due.
func (r *round) claimRetries() error {
	p, nowMS := r.p, r.now.UnixMilli()
	changed := r.state.Version != p.known.version || p.reader == nil
	if next := r.retries.NextMS; changed || next != 0 && next <= nowMS {
		if err := r.summarize(); err != nil {
			return err
		}
	}
	if r.retries.Count == 0 {
		return nil
	}
	var held, due []store.Retry
	var err error
	if slices.ContainsFunc(p.workers, func(w *Worker) bool { return w.o.Instance != "" && r.now.Sub(w.since) < adoptWindow }) {
		if held, err = r.rows.Held(); err != nil {
			return err
		}
	}
	if r.retries.Due > 0 && r.plan.free > 0 {
		limit := min(r.plan.free+lookahead, maxDue)
		if due, err = r.rows.Due(nowMS, limit); err != nil {
			return err
		}
		r.blocked = len(due) == limit
	}
	var local map[uint64]*job
	if len(held)+len(due) > 0 {
		local = p.claimed()
	}
	taken := map[uint64]bool{}
	var remove []uint64
	for i, row := range slices.Concat(held, due) {
		if !taken[row.Position] && r.claimRetry(row, local[row.Position], i >= len(held)) {
			taken[row.Position], remove = true, append(remove, row.Position)
		}
	}
	r.blocked = r.blocked || r.retries.Count-len(remove) >= retry.MaxPending
	return r.rows.Change(nil, remove)
}

// claimRetry reports whether it claimed a retry. local is the job at its position that
// this gateway already works on, if any.
func (r *round) claimRetry(row store.Retry, local *job, due bool) bool {
	if local != nil {
		r.reclaimed = append(r.reclaimed, local)
		return true
	}
	j := &job{Retry: row}
	if s := r.plan.holder(&row); s != nil {
		retry.Resolve(&j.Retry, true)
		j.adopted = true
		r.plan.give(s, j)
		return true
	}
	// After an outage of the gateways, a worker needs time to reconnect.
	if !due || row.Holder != "" && row.Loss == 0 && r.now.Before(r.p.m.holdUntil()) {
		return false
	}
	if retry.Resolve(&j.Retry, false); r.p.settings.Retry.Crashed(&row, &j.Retry) {
		r.dead = append(r.dead, j)
		return true
	}
	return r.plan.assign(j)
}

// claimQueued claims jobs above the floor, in order. A job that no worker can start
// becomes a retry if a later job is claimed.
func (r *round) claimQueued() error {
	p, state := r.p, r.state
	if p.reader == nil || state.Floor < p.known.floor {
		return nil
	}
	offered := p.reader.Position() // before the queue is read
	queued := p.queue.Items()
	r.consumed = countUpTo(queued, state.Floor)
	share := r.share(len(queued) - r.consumed)
	var passed []store.Retry
	for i := r.consumed; i < len(queued) && !r.blocked && r.plan.free > 0; i++ {
		j := queued[i]
		r.shared = share == 0
		if r.shared {
			break
		}
		r.blocked = r.collides(j.Position)
		if r.blocked {
			break
		}
		if p.log.Obsolete(j.view) {
			r.obsolete = append(r.obsolete, j)
		} else if share--; !r.plan.assign(j) {
			share++
			continue
		}
		for _, skipped := range queued[r.consumed:i] {
			passed = append(passed, skipped.Retry)
		}
		r.consumed, state.Floor = i+1, int64(j.Position)
	}
	// A job that this gateway dropped may still be in the queue of another.
	dropsAlone := !p.settings.DropNewest || p.elsewhere.Load() == 0
	outdated := state.Floor < p.passed.Load() || r.now.UnixMilli()-state.WrittenMS > floorAge.Milliseconds()
	writes := p.changes.any() || state.Floor != r.before.Floor || outdated
	if r.consumed == len(queued) && dropsAlone && writes {
		state.Floor = max(state.Floor, offered)
	}
	if state.Floor >= state.SkipTo {
		state.SkipFrom, state.SkipTo = 0, 0
	}
	return r.rows.Change(passed, nil)
}

// collides reports whether a worker holds a job at the same position, which is possible
// after the floor has fallen.
func (r *round) collides(position uint64) bool {
	if int64(position) > r.p.known.highest {
		return false
	}
	return r.p.dying[position] != nil || slices.ContainsFunc(r.plan.slots, func(s slot) bool {
		return s.w.jobs[position] != nil || slices.ContainsFunc(s.jobs, func(j *job) bool { return j.Position == position })
	})
}

// share returns how many of the queued jobs this gateway claims now. If its workers have
// room for all, it leaves a part for the workers of other gateways.
func (r *round) share(queued int) int {
	here, elsewhere := len(r.p.workers), int(r.p.elsewhere.Load())
	if elsewhere == 0 || queued > r.plan.free {
		return queued
	}
	return (queued*here + here + elsewhere - 1) / (here + elsewhere)
}

// recordClaims replaces this gateway's entry in the pool's members.
func (r *round) recordClaims() {
	p := r.p
	me := store.PoolMember{Gateway: p.m.o.Gateway, Workers: len(p.workers)}
	var group []*job
	add := func(holder string, held map[uint64]*job, assigned []*job) {
		group = append(group[:0], assigned...)
		for _, j := range held {
			if !j.evicted || slices.Contains(r.reclaimed, j) {
				group = append(group, j)
			}
		}
		me.Claims, me.InFlight = appendClaims(me.Claims, holder, group), me.InFlight+len(group)
	}
	for _, s := range r.plan.slots {
		add(s.w.o.Instance, s.w.jobs, s.jobs)
		if !s.w.failing {
			me.Healthy++
		}
	}
	add("", p.dying, r.dead)
	r.claims = me.Claims
	setMember(r.state, me)
}
