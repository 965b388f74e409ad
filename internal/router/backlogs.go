package router

import (
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/backlog"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/store"
)

// countTimeout bounds the time that one call spends beyond the first page of each backlog.
const countTimeout = 3 * time.Second

// Backlog is the size of an address's backlog.
type Backlog struct {
	Address string
	// Count is the number of messages; without Exact it is a lower bound.
	Count uint64
	Exact bool
	// Delayed counts the retries among them that are not due soon.
	Delayed   uint64
	nextRetry time.Time // the earliest due time
	// Oldest is when the oldest message was sent; zero if that is unknown.
	Oldest time.Time
}

// Backlogs returns the backlogs of exclusive addresses, from the backlog index. It reads the log
// only for what the index does not list: a replayed range, or a part that is being rebuilt.
func (r *Router) Backlogs(ctx context.Context, list []address.Address) (map[string]Backlog, error) {
	return r.backlogs(ctx, list, math.MaxUint64)
}

// backlogs stops counting a backlog once it has limit messages beside its retries.
func (r *Router) backlogs(ctx context.Context, list []address.Address, limit uint64) (map[string]Backlog, error) {
	showing, cancel := context.WithTimeout(ctx, ownWriteTimeout)
	defer cancel()
	shown := map[*partition]bool{}
	for _, a := range list {
		if p := r.partitionOf(a.String()); !shown[p] {
			p.awaitOwn(showing)
			shown[p] = true
		}
	}
	found, deadline := map[string]Backlog{}, time.Now().Add(countTimeout)
	for _, a := range list {
		m, err := r.Mail(ctx, a)
		if err != nil {
			return nil, err
		}
		t := counter{Backlog: Backlog{Address: a.String()}, limit: limit, deadline: deadline}
		if err := r.partitionOf(t.Address).count(ctx, &t, m.from-1); err != nil {
			return nil, err
		}
		found[t.Address] = r.withRetries(t.Backlog, m.retries)
	}
	return found, nil
}

// LargestBacklogs returns the n largest backlogs of exclusive addresses and pools, the largest
// first. It chooses them by the stored index, which is a few seconds behind the log.
func (r *Router) LargestBacklogs(ctx context.Context, n int) ([]Backlog, error) {
	// The index also lists expired messages, and events under a second key.
	keys, err := r.positions.LargestBacklogs(ctx, 2*n+len(r.parts))
	if err != nil {
		return nil, err
	}
	var list []Backlog
	var exclusive []address.Address
	for _, key := range keys {
		if !address.IsPool(key) {
			if a, err := address.Parse(key); err == nil {
				exclusive = append(exclusive, a)
			}
			continue
		}
		state, found, err := r.positions.Pool(ctx, key)
		if err != nil {
			return nil, err
		}
		if found {
			b, err := r.poolBacklog(ctx, &state, math.MaxUint64)
			if err != nil {
				return nil, err
			}
			list = append(list, b)
		}
	}
	found, err := r.Backlogs(ctx, exclusive)
	if err != nil {
		return nil, err
	}
	for _, a := range exclusive {
		list = append(list, found[a.String()])
	}
	list = slices.DeleteFunc(list, func(b Backlog) bool { return b.Count == 0 })
	slices.SortStableFunc(list, func(a, b Backlog) int { return int(b.Count) - int(a.Count) })
	return list[:min(n, len(list))], nil
}

// poolBacklog counts the jobs of a pool that await their first delivery.
func (r *Router) poolBacklog(ctx context.Context, state *store.PoolState, limit uint64) (Backlog, error) {
	t := counter{
		Backlog: Backlog{Address: state.Address}, limit: limit, deadline: time.Now().Add(countTimeout),
		omit: store.Range{First: state.SkipFrom + 1, Last: state.SkipTo},
	}
	p := r.partitionOf(state.Address)
	p.awaitOwn(ctx)
	err := p.count(ctx, &t, state.Floor)
	return t.Backlog, err
}

// withRetries adds the retries of an address to its backlog. They precede the rest.
func (r *Router) withRetries(b Backlog, rows []store.Retry) Backlog {
	if len(rows) == 0 {
		return b
	}
	delayed, next := countDelayed(rows)
	b.Count, b.Delayed, b.nextRetry = b.Count+uint64(len(rows)), uint64(delayed), next
	p := r.partitionOf(b.Address)
	if first := rows[0].Position; p.history.Cached(int64(first) - 1) {
		if v, err := p.history.Fetch(first); err == nil {
			b.Oldest = time.UnixMilli(v.TimestampMS)
		}
	}
	return b
}

// counter is a backlog that is being counted.
type counter struct {
	Backlog
	limit    uint64
	deadline time.Time
	omit     store.Range // positions that do not count; its zero value holds none
}

func holds(r store.Range, position int64) bool {
	return r.Last > 0 && r.First <= position && position <= r.Last
}

// count counts the messages of an address above a position that a consumer would receive.
func (p *partition) count(ctx context.Context, t *counter, after int64) error {
	if _, err := p.index.Verify(ctx); err != nil {
		return fmt.Errorf("backlog index of %s: %w", t.Address, err)
	}
	deleted, now := p.r.deletedAt(t.Address), p.r.nowMS()
	add := func(m backlog.Message) {
		if m.Duplicate || m.ExpiresMS != 0 && now > m.ExpiresMS || deleted(m) || holds(t.omit, m.Position) {
			return
		}
		if t.Count++; t.Count == 1 || m.TimeMS < t.Oldest.UnixMilli() {
			t.Oldest = time.UnixMilli(m.TimeMS)
		}
	}
	scanning, cancel := context.WithDeadline(ctx, t.deadline)
	defer cancel()
	t.Exact = true
	for after = max(after, p.history.First()-1); ; {
		page, err := p.index.Lookup(ctx, t.Address, after)
		if err != nil {
			return fmt.Errorf("backlog of %s: %w", t.Address, err)
		}
		for _, m := range page.Messages {
			add(m)
		}
		for _, part := range page.Unindexed {
			if !part.Pointer && (t.Count >= t.limit || !p.scanUnindexed(scanning, t.Address, &page, part, add)) {
				t.Exact = false
			}
		}
		if after = page.UpTo; !page.More {
			return nil
		}
		if t.Count >= t.limit || scanning.Err() != nil {
			t.Exact = false
			return nil //nolint:nilerr // a lower bound is a result
		}
	}
}

// scanUnindexed passes add the messages of an address in a part of the log that a page does not
// list. It reports whether it read the whole part.
func (p *partition) scanUnindexed(ctx context.Context, key string, page *backlog.Page, part store.Range, add func(backlog.Message)) bool {
	whole, err := p.history.Scan(ctx, part.First, func(v *envelope.View, position int64) bool {
		if position <= part.Last && string(v.Topic) == key && !v.NoConsumers && !page.Lists(position) {
			add(backlog.Message{Position: position, TimeMS: v.TimestampMS, ExpiresMS: v.ExpiresAtMS, Era: v.Era, Duplicate: p.verdicts.At(position).Duplicate})
		}
		return position < part.Last
	})
	return whole && err == nil
}
