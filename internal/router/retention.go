package router

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/delay"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// firstFor is how old what is known of a log's first entry may be when
	// somebody begins to read far back.
	firstFor = time.Second
	// upkeepInterval is how often the router asks where each log begins.
	upkeepInterval = time.Minute
	// touchInterval is how often what the store keeps of sessions that go on is
	// made as new as now, and how often what is too old is removed.
	touchInterval = time.Hour
	// clockSkew is how far the clocks of gateways may differ.
	clockSkew = 2 * time.Second
)

// checkLost looks whether retention has removed what those need whom a pass may
// serve, and tells them (delivery rule C6). They go on at what is left.
// It reports false if the pass has nobody to serve then.
func (r *reader) checkLost(ctx context.Context, p *pass) (some bool, err error) {
	first := r.p.history.First()
	if !p.unchecked {
		if first, err = r.p.history.FindFirst(ctx); err != nil {
			return false, err
		}
	}
	var list []reading
	r.mu.Lock()
	if !p.unchecked {
		r.checked = r.p.r.now()
	}
	for rd, pl := range r.waiting {
		if (pl.pass == nil || pl.pass == p) && rd.at()+1 < first {
			delete(r.waiting, rd)
			list = append(list, rd)
			continue
		}
		some = some || pl.pass == p
	}
	p.at = max(p.at, first-1)
	r.mu.Unlock()
	for _, rd := range list {
		if rd.claim(delivery.FedByReader) {
			rd.lose(first)
			r.p.r.spawn(func(context.Context) { r.p.catchUp(rd) })
		}
	}
	return some, nil
}

// suspicious reports whether a pass has come to a gap that retention may have
// torn since it was last looked for. Gaps of other kinds are rare.
func (r *reader) suspicious(p *pass, e streams.Entry) bool {
	expected := p.next
	if p.next = e.Offset + 1; e.Offset <= expected {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if p.unchecked {
		r.checked = time.Time{}
		return true
	}
	return p.entries > 1 && r.p.r.now().Sub(r.checked) > firstFor
}

// lose tells the session that retention has removed what it was to get, and
// leads on to what is left. The inbox stands just before a position that its plan
// needs, so an old position alone causes no gap.
func (in *inbox) lose(first int64) {
	if at := in.At(); at+1 < first {
		in.sub.gap(Gap{Topic: in.Address, Reason: GapRetention, FirstMissing: uint64(at + 1), HasFirst: true})
		in.Advance(first - 1)
		in.Renew()
	}
}

// lookAfterStore keeps what the store knows of sessions and addresses from
// growing old or piling up.
func (r *Router) lookAfterStore(ctx context.Context) {
	for n := 1; delay.Sleep(ctx, upkeepInterval); n++ {
		for _, p := range r.parts {
			_, _ = p.history.FindFirst(ctx) // for the counts of backlogs; the next round retries
		}
		r.workspaces.Purge(ctx)
		if n%int(touchInterval/upkeepInterval) == 0 {
			r.touch(ctx)
			r.expire(ctx)
		}
	}
}

// touch makes the rows of sessions that go on as new as now.
func (r *Router) touch(ctx context.Context) {
	var list []store.Session
	for _, s := range r.subscriptions() {
		for _, in := range s.inboxes {
			list = append(list, store.Session{
				Identity: in.Identity, Address: in.Address, Workspace: s.reads.Workspace, Epoch: s.reads.Lease.Epoch,
			})
		}
	}
	if len(list) == 0 {
		return
	}
	bounded, cancel := context.WithTimeout(ctx, upkeepInterval)
	defer cancel()
	if err := r.positions.TouchSessions(bounded, list); err != nil {
		r.log.Warn("refreshing session rows failed; retrying in an hour", "error", err)
	}
}

// expire removes backlogs, sessions and positions that are older than everything that
// any partition holds. The age alone would not do: a broker removes whole
// segments, and keeps one that is not full for as long as it likes.
func (r *Router) expire(ctx context.Context) {
	if r.retention <= 0 {
		return
	}
	before := r.now().Add(-r.retention)
	for _, p := range r.parts {
		bounded, cancel := context.WithTimeout(ctx, readerIdle)
		e, err := r.driver.First(bounded, p.id)
		cancel()
		if err != nil {
			return // the next round
		}
		if stamp := history.OldestTimestamp(e); e.Data != nil && time.UnixMilli(stamp).Before(before) {
			before = time.UnixMilli(stamp)
		}
	}
	// Rows of a session that goes on are as old as the last touch, or the one
	// before if that failed.
	before = before.Add(-2*touchInterval - clockSkew)
	bounded, cancel := context.WithTimeout(ctx, upkeepInterval)
	defer cancel()
	var total int64
	removals := []func(context.Context, time.Time) (int64, error){
		r.positions.ExpireBacklogs, r.positions.ExpireSessions, r.positions.ExpirePositions, r.positions.ExpireRetries, r.positions.ExpirePools,
		r.workspaces.Expire,
	}
	for _, remove := range removals {
		n, err := remove(bounded, before)
		total += n
		if err != nil {
			r.log.Warn("removing old rows failed; retrying in an hour", "error", err)
			return
		}
	}
	if total > 0 {
		r.log.Info("removed rows older than the log's retention", "rows", total, "before", before)
	}
}
