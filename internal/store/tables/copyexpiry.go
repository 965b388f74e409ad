package tables

import (
	"context"
	"math"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// lastAddress sorts after every address.
const lastAddress = "\x7f"

const (
	notRetried   = `not exists (select 1 from retries r where r.address = c.address and r.position = c.position)`
	expireCopies = `delete from message_copies where ` + someCopies + `expires_at > 0 and expires_at < $1 and ` + notRetried + ` limit $2)`
	// The log is in the order of time, so the oldest copies are among the first.
	retireCopies = `delete from message_copies where sent_at < $3 and ` + someCopies + `part = $1 and position < $2 order by position limit $4)
		returning address, position, workspace, bytes`
	releaseListings = `delete from listings where address = $1 and last_position in
		(select last_position from listings where address = $1 and last_position <= $2 limit $3)`
	selectReleasable = `select position from message_copies where address = $1 and position > $2 and position <= $3 order by position limit $4`
)

var (
	selectCopyHolders = `select address,
			coalesce((select part from message_copies c where c.address = holder.address order by position limit 1),
				(select part from listings l where l.address = holder.address order by last_position limit 1)),
			coalesce((select position from message_copies c where c.address = holder.address and ` + notRetried + ` order by position limit 1), $5),
			coalesce((select min(last_position) from listings l where l.address = holder.address), $5)
		from (` + firstAddresses("message_copies", "") + ` union ` + firstAddresses("listings", "") + ` order by address limit $4) holder order by address`
	deleteCopies = &Bulk{
		Row:  `delete from message_copies where address = $1 and position = $2`,
		Rows: `delete from message_copies where address = $1 and position = any($2::bigint[])`,
	}
)

// CopyHolders implements [store.Copies].
func (t *Tables) CopyHolders(ctx context.Context, after string, limit int) ([]store.CopyHolder, error) {
	type row struct {
		store.CopyHolder
		firstListingEnd int64
	}
	args := []any{after, "", lastAddress, max(limit, 1), int64(math.MaxInt64)}
	rows, err := readRows(ctx, t, "list the holders of copies", selectCopyHolders, args, func(r *row) []any {
		return []any{&r.Address, &r.Partition, &r.Lowest, &r.firstListingEnd}
	})
	return columnOf(rows, func(r *row) store.CopyHolder {
		r.Lowest = min(r.Lowest, r.firstListingEnd)
		return r.CopyHolder
	}), err
}

// ReleaseCopies implements [store.Copies].
func (t *Tables) ReleaseCopies(ctx context.Context, address string, upTo int64, keep map[int64]bool) error {
	const what = "delete finished copies"
	for after, more := int64(-1), true; more; {
		positions, err := t.readNumbers(ctx, what, selectReleasable, address, after, upTo, copyPage)
		if err != nil {
			return err
		}
		more = len(positions) == copyPage
		if more {
			after = positions[copyPage-1]
		}
		positions = slices.DeleteFunc(positions, func(position int64) bool { return keep[position] })
		if len(positions) == 0 {
			continue
		}
		_, err = t.bulk(ctx, what, deleteCopies, len(positions), address, positions)
		if err != nil {
			return err
		}
	}
	_, err := t.deleteInBatches(ctx, what, releaseListings, address, upTo, expireBatch)
	return err
}

// ExpireCopies implements [store.Copies].
func (t *Tables) ExpireCopies(ctx context.Context) error {
	_, err := t.expire(ctx, "expire copies", expireCopies, t.o.Now())
	return err
}

// RetireCopies implements [store.Copies].
func (t *Tables) RetireCopies(ctx context.Context, partition int, below int64, before time.Time, report func([]store.Copy) []store.Loss) (deleted int, err error) {
	err = t.db.Transact(ctx, "delete old copies", func(w Writer) error {
		var lost []store.Copy
		deleted = 0
		err := w.Query(retireCopies, []any{int64(partition), below, before.UnixMilli(), copyPage}, func(scan Scan) error {
			var c store.Copy
			var size int64
			err := scan(&c.Address, &c.Position, &c.Workspace, &size)
			deleted++
			if size > 0 {
				lost = append(lost, c)
			}
			return err
		})
		if err != nil {
			return err
		}
		return t.addLosses(w, report(lost))
	})
	return deleted, err
}
