package inspect

import (
	"context"
	"errors"
	"fmt"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// ErrBeyond rejects a position beyond the end of the log. Future messages must not count as done.
var ErrBeyond = errors.New("inspect: the position is beyond the end of the log")

// Skip commits an address's position forward to to, inclusive, or to the end of the log if to is
// nil. The caller holds a lease on the address. Skip returns the range of skipped positions, which
// is empty if last is below first.
func (x *Inspector) Skip(ctx context.Context, a address.Address, lease presence.Lease, to *uint64) (first, last uint64, err error) {
	key := a.String()
	p := x.partitionOf(key)
	if to == nil {
		p.AwaitOwn(ctx)
	}
	log, err := p.Index.AwaitLog(ctx)
	if err != nil {
		return 1, 0, err
	}
	if to != nil && *to >= uint64(log.Position+1) {
		return 1, 0, ErrBeyond
	}
	c, err := x.consumed(ctx, a)
	if err != nil {
		return 1, 0, err
	}
	if err := x.fence(ctx, a, lease); err != nil {
		return 1, 0, err
	}
	if first, err = x.skipRetries(ctx, log, key, to, uint64(c.from)); err != nil {
		return 1, 0, err
	}
	switch {
	case to != nil:
		last = *to
	case log.Position == history.None:
		return 1, 0, nil
	default:
		last = uint64(log.Position)
	}
	return first, last, x.o.Store.Commit(ctx, []store.Commit{{Identity: key, Address: key, Position: last, Epoch: lease.Epoch, Log: log}})
}

// End returns the last position that this gateway has read of an address's partition, if it knows one.
func (x *Inspector) End(a address.Address) (position uint64, known bool) {
	log, err := x.partitionOf(a.String()).Index.Log()
	return uint64(log.Position), err == nil && log.Position != history.None
}

// skipRetries deletes the retries of an address up to a position, or all of them. It returns the
// lowest of first and their positions.
func (x *Inspector) skipRetries(ctx context.Context, log store.LogRef, key string, to *uint64, first uint64) (uint64, error) {
	rows, err := x.o.Store.Retries(ctx, key)
	var remove []uint64
	for _, row := range rows {
		if to == nil || row.Position <= *to {
			remove, first = append(remove, row.Position), min(first, row.Position)
		}
	}
	if err != nil || len(remove) == 0 {
		return first, err
	}
	return first, x.o.Store.ChangeRetries(ctx, log, key, nil, remove)
}

// Replay lowers an address's committed position, so that its next session receives the messages
// from a position on again. It never raises the position, which would skip older unread messages.
// The caller holds a lease on the address.
func (x *Inspector) Replay(ctx context.Context, a address.Address, lease presence.Lease, from uint64) error {
	key := a.String()
	log, err := x.partitionOf(key).Index.AwaitLog(ctx)
	if err != nil {
		return err
	}
	if from > uint64(log.Position+1) {
		return ErrBeyond
	}
	if err := x.fence(ctx, a, lease); err != nil {
		return err
	}
	if err := x.forgetDone(ctx, log, key, from); err != nil {
		return err
	}
	stored, err := x.consumed(ctx, a)
	if err != nil {
		return err
	}
	from = max(from, 1) // position 0 holds a barrier record
	c := store.Commit{Identity: key, Address: key, Position: from - 1, Epoch: lease.Epoch, Log: log}
	if kept := x.partitionOf(key).Keeper; kept != nil {
		kept.PrepareReplay(ctx)
		defer kept.Revive()
		err := kept.BridgeReplays(ctx, log, key, int64(from))
		if err != nil {
			return err
		}
	}
	if err := x.o.Store.ReplayPosition(ctx, c, a.Workspace()); err != nil {
		return err
	}
	c.Position = min(c.Position, uint64(max(stored.from-1, 0)))
	return x.o.Store.Commit(ctx, []store.Commit{c}) // creates a missing row
}

// forgetDone deletes the marks by which the next session would skip messages from a position on.
func (x *Inspector) forgetDone(ctx context.Context, log store.LogRef, key string, from uint64) error {
	rows, err := x.o.Store.Retries(ctx, key)
	var remove []uint64
	for _, row := range rows {
		if _, done := retry.AsDone(&row); done && row.Position >= from {
			remove = append(remove, row.Position)
		}
	}
	if err != nil || len(remove) == 0 {
		return err
	}
	return x.o.Store.ChangeRetries(ctx, log, key, nil, remove)
}

// fence begins a session on an address, so that the store ignores the commits of older leases.
func (x *Inspector) fence(ctx context.Context, a address.Address, lease presence.Lease) error {
	if a.Mode() != address.Exclusive {
		return ErrNoBacklog
	}
	key := a.String()
	session := store.Session{Identity: key, Address: key, Workspace: a.Workspace(), Epoch: lease.Epoch}
	if address.IsEvent(key) { // an operator's position does not mean that an engine waits
		err := x.o.Store.KeepUnread(ctx, session)
		if err != nil {
			return fmt.Errorf("begin a session on %s: %w", key, err)
		}
	}
	if err := x.o.Store.BeginSession(ctx, session); err != nil {
		return fmt.Errorf("begin a session on %s: %w", key, err)
	}
	if lease.Lost() {
		return fmt.Errorf("inspect: the lease on %s was lost", key)
	}
	return nil
}
