package tables

import (
	"context"
	"errors"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// swapPool takes the new row and then the expected one. It compares all columns, because no counter covers
	// every change.
	swapPool = updatePool + ` and (` + poolColumns + `) = ($13, $14, $15, $16, $17, $18, $19, $20, $21, $22, $23, $24)`
	// swapPoolAndVouch also takes [witnessArgs]. It may read the mark just before a reset begins. The reset then
	// lowers the new row, or it has changed the old one, which PostgreSQL compares again after waiting for its lock.
	swapPoolAndVouch = `with swapped as (` + swapPool + `
			and not exists (select 1 from index_marks m where m.part = $25 and m.generation > $30) returning 1)
		insert into witnesses (part, reader, position, checksum, base) select $25, $26, $27, $28, $29 from swapped`
)

// SwapPool implements [store.Pools].
func (t *Tables) SwapPool(ctx context.Context, from, to *store.PoolState, log store.LogRef) (swapped bool, err error) {
	before, beforeErr := poolRowOf(from.Address, from)
	after, afterErr := poolRowOf(from.Address, to)
	if err := errors.Join(checkTexts(from.Address), beforeErr, afterErr); err != nil {
		return false, err
	}
	if after == before && log.Generation == 0 {
		return t.hasPool(ctx, before)
	}
	after.writtenAt = t.now()
	write, query, args := t.db.Transact, swapPool, slices.Concat(after.values(), before.values())
	atOnce := t.o.WritableWith && log.Generation != 0
	if atOnce {
		write, query, args = t.db.Write, swapPoolAndVouch, append(args, witnessArgs(log)...)
	}
	err = write(ctx, "change a pool", func(w Writer) error {
		changed, err := w.Exec(query, args...)
		swapped = changed > 0
		if err != nil || !swapped || atOnce {
			return err
		}
		return vouch(w, log)
	})
	if errors.Is(err, store.ErrOtherLog) {
		return false, nil
	}
	if err != nil || !swapped {
		return false, err
	}
	to.WrittenMS = after.writtenAt
	return true, nil
}

// hasPool reports whether a row is the stored one.
func (t *Tables) hasPool(ctx context.Context, row poolRow) (same bool, err error) {
	err = t.db.Read(ctx, "read pools", func(r Reader) error {
		var stored poolRow
		found, err := one(r, selectPool, []any{row.address}, stored.targets()...)
		same = found && stored == row
		return err
	})
	return same && err == nil, err
}
