package router

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/presence"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
)

// ErrNoMail says that an address keeps no mail: nobody alone reads it.
var ErrNoMail = errors.New("router: the address has no mailbox")

// ErrBeyond says that the log does not reach as far as a position: what is to
// come there must not count as done.
var ErrBeyond = errors.New("router: the position is beyond the end of the log")

// Mail is what is known of an address's mail, as the store has it: a session
// that is connected may be a second further.
type Mail struct {
	// Position is the committed one; Known says that there is one.
	Position uint64
	Known    bool
	// from is the first position that may be unread, in a generation of the log.
	from, generation int64
	// retries are the pending messages before from.
	retries []store.Retry
}

// Mail returns what the store knows of an address's mail; [ErrNoMail] if it can
// have none.
func (r *Router) Mail(ctx context.Context, a address.Address) (Mail, error) {
	if a.Prefix().Mode() != address.Exclusive {
		return Mail{}, ErrNoMail
	}
	key := a.String()
	var m Mail
	mark, err := r.partitionOf(key).index.Verify(ctx)
	if err != nil {
		return m, fmt.Errorf("backlog index of %s: %w", key, err)
	}
	if m.Position, m.Known, err = r.CommittedUpTo(ctx, a); err != nil {
		return m, fmt.Errorf("position of %s: %w", key, err)
	}
	m.from, m.generation = consumedUpTo(m.Position, m.Known, mark.Generation)+1, mark.Generation
	if m.retries, err = r.positions.Retries(ctx, key); err != nil {
		return m, fmt.Errorf("retries of %s: %w", key, err)
	}
	m.retries = slices.DeleteFunc(m.retries, func(row store.Retry) bool { return int64(row.Position) >= m.from })
	return m, nil
}

// Unread is a message that waits for an address.
type Unread struct {
	Observed
	// TimestampMS is when it was sent, ExpiresAtMS when it is not delivered any
	// more; 0: never.
	TimestampMS, ExpiresAtMS int64
}

// unread shows what waits for an address, oldest first, until show returns
// false. whole is that of a scan.
func (r *Router) unread(ctx context.Context, a address.Address, m Mail, show history.Visitor) (whole bool, err error) {
	key := []byte(a.String())
	p := r.parts[r.placement.Of(a.String())]
	p.awaitOwn(ctx)
	void, ended := r.workspaces.Obsolete(a.String()), false
	wanted := func(v *envelope.View, position int64) bool {
		if !bytes.Equal(v.Topic, key) || p.verdicts.At(position).Duplicate || v.Expired(r.nowMS()) || void != nil && void(v) {
			return true
		}
		ended = !show(v, position)
		return !ended
	}
	retries := p.history.NewFetcher()
	for _, row := range m.retries {
		switch v, err := retries.Fetch(a.String(), row.Position); {
		case errors.Is(err, history.ErrGone):
		case err != nil:
			return false, err
		case !wanted(&v, int64(row.Position)):
			return true, nil
		}
	}
	for at, more := m.from-1, true; more; {
		page, err := p.index.Lookup(ctx, a.String(), at)
		if err != nil {
			return false, err
		}
		plan := page.Plan(r.deletedAt(a.String()))
		for {
			var read bool
			if at, read = plan.Skip(at); !read {
				break
			}
			seeks := false
			whole, err = p.history.Scan(ctx, at+1, func(v *envelope.View, position int64) bool {
				next, read := plan.Skip(position)
				at, seeks = position, !read || !p.history.Seek.Near(position, next)
				return (plan.Duplicate(position) || wanted(v, position)) && !seeks
			})
			if err != nil || !whole || ended || !seeks {
				return whole, err
			}
		}
		more = page.More
	}
	return true, nil
}

// Peek returns up to limit messages that wait for an address behind a position,
// oldest first, and takes none of them. whole says that nothing was left out
// but what is beyond the limit: the log was read as far as is allowed otherwise.
func (r *Router) Peek(ctx context.Context, a address.Address, behind int64, limit int) (list []Unread, more, whole bool, err error) {
	m, err := r.Mail(ctx, a)
	if err != nil {
		return nil, false, false, err
	}
	m.from = max(m.from, behind+1)
	m.retries = slices.DeleteFunc(m.retries, func(row store.Retry) bool { return int64(row.Position) <= behind })
	size := 0
	whole, err = r.unread(ctx, a, m, func(v *envelope.View, position int64) bool {
		if size += len(v.Raw()); len(list) >= limit || len(list) > 0 && size > maxObservedBytes {
			more = true
			return false
		}
		list = append(list, Unread{
			Observed:    Observed{Envelope: bytes.Clone(v.Raw()), Position: uint64(position)},
			TimestampMS: v.TimestampMS, ExpiresAtMS: v.ExpiresAtMS,
		})
		return true
	})
	return list, more, whole, err
}

// PassOver moves the committed position of an address up to a position, that one
// included, under a lease on the address: what lies there will not be
// delivered. Without a position everything that the log has now is passed over.
// [ErrBeyond] refuses one that the log does not reach. It returns which positions
// were passed over, both included; none if last is below first.
func (r *Router) PassOver(ctx context.Context, a address.Address, lease presence.Lease, to *uint64) (first, last uint64, err error) {
	end := r.endFor(a)
	if to != nil && *to >= end {
		return 1, 0, ErrBeyond
	}
	m, err := r.Mail(ctx, a)
	if err != nil {
		return 1, 0, err
	}
	first = uint64(m.from)
	key, err := r.holdMail(ctx, a, lease)
	if err != nil {
		return 1, 0, err
	}
	if first, err = r.skipRetries(ctx, key, to, first); err != nil {
		return 1, 0, err
	}
	c := store.Commit{Identity: key, Address: key, Epoch: lease.Epoch, Partition: r.placement.Of(key), Generation: m.generation}
	if to != nil {
		c.Position = *to
		return first, *to, r.positions.Commit(ctx, []store.Commit{c})
	}
	r.parts[r.placement.Of(key)].awaitOwn(ctx)
	if end = r.endFor(a); end == 0 {
		return 1, 0, nil // the log is empty
	}
	c.Position = end - 1
	return first, c.Position, r.positions.Commit(ctx, []store.Commit{c})
}

// skipRetries deletes the retries of an address up to a position, or all of them. It
// returns the lowest of first and their positions.
func (r *Router) skipRetries(ctx context.Context, key string, to *uint64, first uint64) (uint64, error) {
	rows, err := r.positions.Retries(ctx, key)
	var remove []uint64
	for _, row := range rows {
		if to == nil || row.Position <= *to {
			remove, first = append(remove, row.Position), min(first, row.Position)
		}
	}
	if err != nil || len(remove) == 0 {
		return first, err
	}
	return first, r.positions.ChangeRetries(ctx, key, nil, remove)
}

// endFor returns the position behind all that the log of an address is known to
// have.
func (r *Router) endFor(a address.Address) uint64 {
	p := r.parts[r.placement.Of(a.String())]
	p.mu.Lock()
	defer p.mu.Unlock()
	return uint64(p.tailAt + 1)
}

// Replay moves the committed position of an address down so that the next
// session gets what lies from a position on again, under a lease on the
// address. [ErrBeyond] refuses one that the log does not reach.
func (r *Router) Replay(ctx context.Context, a address.Address, lease presence.Lease, from uint64) error {
	if from > r.endFor(a) {
		return ErrBeyond
	}
	key, err := r.holdMail(ctx, a, lease)
	if err != nil {
		return err
	}
	if from == 0 {
		from = 1 // no message has position 0: a marker comes first
	}
	c := []store.Commit{{Identity: key, Address: key, Position: from - 1, Epoch: lease.Epoch}}
	if err := r.positions.ReplayPosition(ctx, c[0], a.Workspace()); err != nil {
		return err
	}
	return r.positions.Commit(ctx, c) // where there was none
}

// holdMail begins a session of nobody on an address: nothing of an older lease
// counts from now on.
func (r *Router) holdMail(ctx context.Context, a address.Address, lease presence.Lease) (key string, err error) {
	if a.Prefix().Mode() != address.Exclusive {
		return "", ErrNoMail
	}
	key = a.String()
	err = r.positions.BeginSession(ctx, store.Session{Identity: key, Address: key, Workspace: a.Workspace(), Epoch: lease.Epoch})
	if err != nil {
		return "", fmt.Errorf("begin a session on %s: %w", key, err)
	}
	if lease.Lost() {
		return "", errLost()
	}
	return key, nil
}

// PositionSince returns the position of the first message to an address that
// was sent at a time or later; ok is false if there is none.
func (r *Router) PositionSince(ctx context.Context, a address.Address, since time.Time) (position uint64, ok bool, err error) {
	if a.Prefix().Mode() != address.Exclusive {
		return 0, false, ErrNoMail
	}
	key := []byte(a.String())
	p := r.parts[r.placement.Of(a.String())]
	_, err = p.history.ScanSince(ctx, since.Add(-clockSkew), func(v *envelope.View, at int64) bool {
		if !bytes.Equal(v.Topic, key) || v.TimestampMS < since.UnixMilli() {
			return true
		}
		position, ok = uint64(at), true
		return false
	})
	if errors.Is(err, history.ErrIdle) {
		err = nil // nothing is as new as that
	}
	return position, ok, err
}
