package router

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// poolLog implements [pool.Log] on a partition.
type poolLog struct {
	p       *partition
	address string
	void    func(*envelope.View) bool // may be nil
	fetcher history.Fetcher
	// exhausted reads the jobs that become dead letters. The router's deadJobs queue owns it.
	exhausted history.Fetcher
}

var _ pool.Log = (*poolLog)(nil)

func (r *Router) newPoolLog(name string) *poolLog {
	p := r.partitionOf(name)
	return &poolLog{p: p, address: name, void: r.workspaces.Obsolete(name), fetcher: p.history.NewFetcher(), exhausted: p.history.NewFetcher()}
}

func (l *poolLog) Tail() int64 {
	l.p.mu.Lock()
	defer l.p.mu.Unlock()
	return l.p.tailAt
}

func (l *poolLog) Start() int64 {
	l.p.mu.Lock()
	defer l.p.mu.Unlock()
	return l.p.startAt
}

func (l *poolLog) End(ctx context.Context) (int64, error) { return l.p.end(ctx) }

func (l *poolLog) Ref() (store.LogRef, error) { return l.p.index.Log() }

func (l *poolLog) AwaitRef(ctx context.Context) (store.LogRef, error) { return l.p.index.AwaitLog(ctx) }

func (l *poolLog) MayRepeat(v *envelope.View, position uint64) bool {
	return l.p.index.SentBeforeReset(int64(position), time.UnixMilli(v.TimestampMS))
}

// FirstFloor ignores the jobs from before the index. Their envelopes do not record whether
// their pool had consumers.
func (l *poolLog) FirstFloor(ctx context.Context) (int64, error) {
	mark, err := l.p.index.Verify(ctx)
	if err != nil {
		return 0, err
	}
	page, err := l.p.index.Lookup(ctx, l.address, mark.Origin)
	if err != nil {
		return 0, err
	}
	floor, _ := page.Plan(l.p.r.deletedAt(l.address)).Skip(mark.Origin)
	return floor, nil
}

func (l *poolLog) Fetch(_ context.Context, position uint64) (*envelope.View, error) {
	v, err := l.fetcher.Fetch(l.address, position)
	if errors.Is(err, history.ErrGone) {
		return nil, pool.ErrGone
	}
	if err != nil {
		return nil, err
	}
	kept := v.Clone() // the entry may be large
	return &kept, nil
}

func (l *poolLog) Obsolete(v *envelope.View) bool {
	return l.void != nil && l.void(v) || v.ExpiresAtMS != 0 && v.Expired(l.p.r.nowMS())
}

func (l *poolLog) Discard(v *envelope.View) (expired bool) {
	if l.void != nil && l.void(v) {
		return false
	}
	l.p.expired(v)
	return true
}

func (l *poolLog) DeadLetter(job store.Retry, last retry.Nack, done func()) {
	l.p.deadLetter(l.address, &job, deadletter.Unfinished, last, l.p.r.deadJobs, &l.exhausted, done)
}
