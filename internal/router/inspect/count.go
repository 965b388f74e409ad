package inspect

import (
	"context"
	"fmt"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// countTimeout bounds the time that one call spends beyond the first page of each backlog.
	countTimeout = 3 * time.Second
	// awaitTimeout bounds the time that one call waits for the tails of all its partitions.
	awaitTimeout = time.Second
	// dueSoon is how long before its due time a retry needs a consumer.
	dueSoon = time.Second
)

// Backlog is the size of an address's backlog.
type Backlog struct {
	Address string
	// Count is the number of messages; without Exact it is a lower bound.
	Count uint64
	Exact bool
	// Delayed counts the retries among them that are not due soon. NextRetry is the earliest due
	// time of those.
	Delayed   uint64
	NextRetry time.Time
	// Oldest is when the oldest message was sent; zero if that is unknown.
	Oldest time.Time
}

// Backlogs returns the backlogs of exclusive addresses, from the backlog index. It reads the log
// only for what the index does not list: a replayed range, or a part that is being rebuilt.
func (x *Inspector) Backlogs(ctx context.Context, list []address.Address) (map[string]Backlog, error) {
	return x.BacklogsUpTo(ctx, list, math.MaxUint64)
}

// BacklogsUpTo is Backlogs that stops counting a backlog once it has limit messages beside its retries.
func (x *Inspector) BacklogsUpTo(ctx context.Context, list []address.Address, limit uint64) (map[string]Backlog, error) {
	x.awaitOwn(ctx, list)
	found, deadline := map[string]Backlog{}, time.Now().Add(countTimeout)
	all, err := x.consumedOfEach(ctx, list)
	if err != nil {
		return nil, err
	}
	for i, c := range all {
		t := counter{Backlog: Backlog{Address: list[i].String()}, limit: limit, deadline: deadline}
		if err := x.count(ctx, &t, c.from-1); err != nil {
			return nil, err
		}
		found[t.Address] = x.withRetries(t.Backlog, c.retries)
	}
	return found, nil
}

// AwaitOwn waits briefly until the tails of all partitions have read this gateway's sends.
func (x *Inspector) AwaitOwn(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, awaitTimeout)
	defer cancel()
	for _, p := range x.o.Partitions {
		p.AwaitOwn(ctx)
	}
}

// awaitOwn waits briefly until the tails of the addresses' partitions have read this gateway's sends.
func (x *Inspector) awaitOwn(ctx context.Context, list []address.Address) {
	ctx, cancel := context.WithTimeout(ctx, awaitTimeout)
	defer cancel()
	awaited := map[*Partition]bool{}
	for _, a := range list {
		if p := x.partitionOf(a.String()); !awaited[p] {
			p.AwaitOwn(ctx)
			awaited[p] = true
		}
	}
}

// withRetries adds the retries of an address to its backlog. They precede the rest.
func (x *Inspector) withRetries(b Backlog, rows []store.Retry) Backlog {
	if len(rows) == 0 {
		return b
	}
	delayed, next := countDelayed(rows)
	b.Count, b.Delayed, b.NextRetry = b.Count+uint64(len(rows)), uint64(delayed), next
	if log, first := x.partitionOf(b.Address).Log, rows[0].Position; log.Cached(int64(first) - 1) {
		if v, err := log.Fetch(first); err == nil {
			b.Oldest = time.UnixMilli(v.TimestampMS)
		}
	}
	return b
}

// countDelayed returns the number of retries that need no consumer yet, and the earliest due time
// among them.
func countDelayed(rows []store.Retry) (n int, next time.Time) {
	soon := time.Now().Add(dueSoon)
	for _, row := range rows {
		if due := time.UnixMilli(row.DueMS); due.After(soon) {
			if n++; n == 1 || due.Before(next) {
				next = due
			}
		}
	}
	return n, next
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

// adder returns a function that counts a message if a consumer would receive it.
func (x *Inspector) adder(t *counter) func(backlog.Message) {
	exists := x.partitionOf(t.Address).existing()
	deleted, now := x.o.Deleted(t.Address), x.o.Now().UnixMilli()
	return func(m backlog.Message) {
		if !exists(m) || m.Duplicate || m.ExpiresMS != 0 && now > m.ExpiresMS || deleted(m) || holds(t.omit, m.Position) {
			return
		}
		t.Count++
		if t.Count == 1 || m.TimeMS < t.Oldest.UnixMilli() {
			t.Oldest = time.UnixMilli(m.TimeMS)
		}
	}
}

// count counts the messages of an address above a position that a consumer would receive.
func (x *Inspector) count(ctx context.Context, t *counter, after int64) error {
	p := x.partitionOf(t.Address)
	if _, err := p.Index.Verify(ctx); err != nil {
		return fmt.Errorf("backlog index of %s: %w", t.Address, err)
	}
	add := x.adder(t)
	scanning, cancel := context.WithDeadline(ctx, t.deadline)
	defer cancel()
	t.Exact = true
	for {
		page, err := p.Index.Lookup(ctx, t.Address, after)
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
func (p *Partition) scanUnindexed(ctx context.Context, key string, page *backlog.Page, part store.Range, add func(backlog.Message)) bool {
	complete, err := p.Log.Scan(ctx, part.First, func(v *envelope.View, position int64) bool {
		if position <= part.Last && string(v.Topic) == key && !v.NoConsumers && !page.Lists(position) {
			m := backlog.Describe(v, position).Message
			m.Duplicate, m.Copied = p.duplicate(position), position < p.Log.First()
			add(m)
		}
		return position < part.Last
	})
	return complete && err == nil
}
