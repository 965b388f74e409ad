package inspect

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// maxPageBytes bounds a result of [Inspector.Peek]. It holds at least one message.
	maxPageBytes = 4 << 20
	// clockSkew is how far the clocks of gateways may differ.
	clockSkew = 2 * time.Second
)

// Pending is a message in a backlog.
type Pending struct {
	Observed
	// TimestampMS is when it was sent, and ExpiresAtMS when it expires; 0 means never.
	TimestampMS, ExpiresAtMS int64
}

// Peek returns up to limit pending messages after a position, oldest first, without consuming them.
// more reports a further page. complete is false if a scan of the log ended early.
func (x *Inspector) Peek(ctx context.Context, a address.Address, after int64, limit int) (list []Pending, more, complete bool, err error) {
	c, err := x.consumed(ctx, a)
	if err != nil {
		return nil, false, false, err
	}
	c.from = max(c.from, after+1)
	c.retries = slices.DeleteFunc(c.retries, func(row store.Retry) bool { return int64(row.Position) <= after })
	size := 0
	complete, err = x.scanPending(ctx, a.String(), c, func(v *envelope.View, position int64) bool {
		if size += len(v.Raw()); len(list) >= limit || len(list) > 0 && size > maxPageBytes {
			more = true
			return false
		}
		list = append(list, Pending{
			Observed:    Observed{Envelope: bytes.Clone(v.Raw()), Position: uint64(position)},
			TimestampMS: v.TimestampMS, ExpiresAtMS: v.ExpiresAtMS,
		})
		return true
	})
	return list, more, complete, err
}

// FirstSender returns the sender of an address's oldest pending message, or "".
func (x *Inspector) FirstSender(ctx context.Context, a address.Address) (sender string, err error) {
	c, err := x.consumed(ctx, a)
	if err != nil {
		return "", err
	}
	_, err = x.scanPending(ctx, a.String(), c, func(v *envelope.View, _ int64) bool {
		sender = string(v.Source)
		return false
	})
	return sender, err
}

// FirstTraceparent returns the trace context of an address's oldest pending message. It returns "" if that has
// none or cannot be read, and for a pool.
func (x *Inspector) FirstTraceparent(ctx context.Context, a address.Address) (traceparent string) {
	c, err := x.consumed(ctx, a)
	if err != nil {
		return ""
	}
	_, _ = x.scanPending(ctx, a.String(), c, func(v *envelope.View, _ int64) bool {
		value, _ := v.Meta("traceparent")
		traceparent = string(value)
		return false
	})
	return traceparent
}

// scanPending visits the pending messages of an address, oldest first.
func (x *Inspector) scanPending(ctx context.Context, key string, c consumed, visit history.Visitor) (complete bool, err error) {
	p := x.partitionOf(key)
	p.AwaitOwn(ctx)
	obsolete, stopped := x.o.Workspaces.Obsolete(key), false
	visitPending := func(v *envelope.View, position int64) bool {
		if string(v.Topic) != key || c.done[position] || p.duplicate(position) || v.Expired(x.o.Now().UnixMilli()) || obsolete != nil && obsolete(v) {
			return true
		}
		stopped = !visit(v, position)
		return !stopped
	}
	fetcher := p.Log.NewFetcher()
	for _, row := range c.retries {
		switch v, err := fetcher.Fetch(key, row.Position); {
		case errors.Is(err, history.ErrGone):
		case err != nil:
			return false, err
		case !visitPending(&v, int64(row.Position)):
			return true, nil
		}
	}
	for at, more := c.from-1, true; more; {
		page, err := p.Index.Lookup(ctx, key, at)
		if err != nil {
			return false, err
		}
		plan := page.Plan(x.o.Deleted(key))
		for {
			var read bool
			if at, read = plan.Skip(at); !read {
				break
			}
			seek := false
			complete, err = p.Log.ScanShort(ctx, at+1, func(v *envelope.View, position int64) bool {
				next, read := plan.Skip(position)
				at, seek = position, !read || !p.Log.Seek.Near(position, next)
				return (plan.Duplicate(position) || visitPending(v, position)) && !seek
			})
			if err != nil || !complete || stopped || !seek {
				return complete, err
			}
		}
		more = page.More
	}
	return true, nil
}

// PositionSince returns the position of an address's first message at or after a time.
func (x *Inspector) PositionSince(ctx context.Context, a address.Address, since time.Time) (position uint64, ok bool, err error) {
	if a.Mode() != address.Exclusive {
		return 0, false, ErrNoBacklog
	}
	key := a.String()
	p := x.partitionOf(key)
	visit := func(v *envelope.View, at int64) bool {
		if string(v.Topic) != key || v.TimestampMS < since.UnixMilli() {
			return true
		}
		position, ok = uint64(at), true
		return false
	}
	_, err = p.Log.ScanSince(ctx, since.Add(-clockSkew), visit)
	if errors.Is(err, history.ErrIdle) {
		err = nil // no entry is that new
	}
	if err == nil && p.Keeper != nil { // a replay would skip the unread copies before its position
		err = p.Keeper.ScanRemoved(ctx, key, visit)
	}
	return position, ok, err
}

// Unstored returns the addresses of the newest messages, which the stored backlog index does not
// list yet. An address may occur more than once.
func (x *Inspector) Unstored() (addresses []string) {
	for _, p := range x.o.Partitions {
		addresses = p.Index.AppendUnstored(addresses)
	}
	return addresses
}

// IndexLag returns how many entries of the log the stored backlog index does not cover yet.
func (x *Inspector) IndexLag() (entries uint64) {
	for _, p := range x.o.Partitions {
		entries += p.Index.Lag()
	}
	return entries
}
