package tables

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Listings = (*Tables)(nil)

const (
	selectListedFrom = `select first_position from listings where address = $1 and last_position >= $2 order by last_position limit 1`
	extendListing    = `update listings set last_position = $3, written_at = $4 where address = $1 and last_position = $2`
	insertListing    = `insert into listings (address, first_position, last_position, written_at, part, data, sizes) values ($1, $2, $3, $4, $5, $6, $7)`
	expireListings   = `delete from listings where written_at < $1 and (address, last_position) in
		(select address, last_position from listings where written_at < $1 limit $2)`

	// A replay voids the consumed listings, because their copies may have been deleted.
	dropConsumedListings = `delete from listings where address = $1 and last_position <= $2`
	cutConsumedListing   = `update listings set first_position = cast($2 as bigint) + 1 where address = $1 and first_position <= $2`

	insertForwarder = `insert into forwarders (address, part, identity, position_key, definition, seen_at) values ($1, $2, $3, $4, $5, $6)
		on conflict (address) do update set seen_at = excluded.seen_at`
	selectForwarders = `select address, part, identity, position_key, definition, seen_at,
		coalesce((select max(last_position) from listings l where l.address = f.address), -1) from forwarders f order by address`
	renameCopies = `update message_copies set address = $2 where ` + someCopies + `address = $1 and
		not exists (select 1 from message_copies n where n.address = $2 and n.position = c.position) limit $3)`
	renameListings = `update listings set address = $2 where address = $1 and last_position in (select last_position from listings l
		where address = $1 and coalesce((select first_position from listings n where n.address = $2 and n.last_position >= l.first_position
			order by n.last_position limit 1) > l.last_position, true) limit $3)`
)

// AddListing implements [store.Listings].
func (t *Tables) AddListing(ctx context.Context, log store.LogRef, s store.Segment) error {
	if err := checkTexts(s.Address); err != nil {
		return err
	}
	return t.inLog(ctx, "store a listing", log, func(w Writer) error {
		var next int64
		found, err := one(w, selectListedFrom, []any{s.Address, s.First}, &next)
		if err != nil {
			return err
		}
		if found && next <= s.Last {
			return store.ErrMarkMoved
		}
		if len(s.Data) == 0 {
			extended, err := w.Exec(extendListing, s.Address, s.First-1, s.Last, t.now())
			if err != nil || extended > 0 {
				return err
			}
		}
		_, err = w.Exec(insertListing, s.Address, s.First, s.Last, t.now(), int64(log.Partition), s.Data, s.Sizes)
		return err
	})
}

// Unlisted implements [store.Listings].
func (t *Tables) Unlisted(ctx context.Context, address string, r store.Range) (holes []store.Range, err error) {
	if r.First > r.Last {
		return nil, nil
	}
	err = t.db.Read(ctx, "read listings", func(reader Reader) error {
		holes = nil
		next := r.First
		addHole := func(last int64) {
			if next <= last {
				holes = append(holes, store.Range{First: next, Last: last})
			}
		}
		err := reader.Query(`select first_position, last_position`+overlapping("listings"), []any{address, r.First, r.Last}, func(scan Scan) error {
			var first, last int64
			err := scan(&first, &last)
			addHole(min(first-1, r.Last))
			next = last + 1
			return err
		})
		addHole(r.Last)
		return err
	})
	return holes, err
}

// AnnounceForwarders implements [store.Listings].
func (t *Tables) AnnounceForwarders(ctx context.Context, list []store.Forwarder) error {
	list = slices.SortedFunc(slices.Values(list), func(a, b store.Forwarder) int { return cmp.Compare(a.Key, b.Key) })
	return t.db.Transact(ctx, "announce routes and triggers", func(w Writer) error {
		for _, f := range list {
			_, err := w.Exec(insertForwarder, f.Key, int64(f.Partition), f.Identity, f.PositionKey, "", t.now())
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// Forwarders implements [store.Listings].
func (t *Tables) Forwarders(ctx context.Context) ([]store.Forwarder, error) {
	return readRows(ctx, t, "list routes and triggers", selectForwarders, nil, func(f *store.Forwarder) []any {
		return []any{&f.Key, &f.Partition, &f.Identity, &f.PositionKey, &f.Definition, &f.SeenMS, &f.ListedUpTo}
	})
}

// DefineForwarder implements [store.Listings].
func (t *Tables) DefineForwarder(ctx context.Context, f store.Forwarder, from int64) error {
	return t.db.Transact(ctx, "define a route or trigger", func(w Writer) error {
		_, err := w.Exec(insertForwarder+`, definition = excluded.definition`, f.Key, int64(f.Partition), f.Identity, f.PositionKey, f.Definition, t.now())
		if err != nil {
			return err
		}
		return cutListings(w, "address", f.Key, from-1)
	})
}

// cutListings ends the listings of an address or a partition at a position.
func cutListings(w Writer, column string, value any, last int64) error {
	_, err := w.Exec(`delete from listings where `+column+` = $1 and first_position > $2`, value, last)
	if err == nil {
		_, err = w.Exec(`update listings set last_position = $2 where `+column+` = $1 and last_position > $2`, value, last)
	}
	return err
}

// RenameForwarder implements [store.Listings].
func (t *Tables) RenameForwarder(ctx context.Context, from, to string) error {
	for _, query := range []string{renameListings, renameCopies} {
		_, err := t.deleteInBatches(ctx, "rename a route", query, from, to, expireBatch)
		if err != nil {
			return err
		}
	}
	return nil
}

// RemoveForwarder implements [store.Listings].
func (t *Tables) RemoveForwarder(ctx context.Context, key string) error {
	err := t.ReleaseCopies(ctx, key, math.MaxInt64, nil)
	if err == nil {
		_, err = t.deleteInBatches(ctx, "remove a route or trigger", `delete from forwarders where address = $1`, key)
	}
	return err
}
