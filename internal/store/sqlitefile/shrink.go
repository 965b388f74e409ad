package sqlitefile

import (
	"context"
	"database/sql"
	"errors"
)

const (
	// A file shrinks when at least a quarter of it and minFreeBytes are free. Less is soon reused.
	minFreeBytes = 4 << 20
	// shrinkStep frees a bounded number of pages, so that other writes never wait long.
	shrinkStep = "pragma incremental_vacuum(256)"
	// maxRewriteBytes bounds the data of a file that is rewritten while writes wait.
	maxRewriteBytes = 32 << 20

	selectSpace = `select page_count, freelist_count, page_size, auto_vacuum
		from pragma_page_count, pragma_freelist_count, pragma_page_size, pragma_auto_vacuum`
)

// Shrink returns the file's free pages to the file system, if there are many. A file of the first
// release cannot do that in steps. Shrink rewrites it once it holds little data.
func (f *File) Shrink(ctx context.Context) error {
	var pages, free, size, stepwise int64
	if err := f.read.QueryRowContext(ctx, selectSpace).Scan(&pages, &free, &size, &stepwise); err != nil {
		return err
	}
	if free*size < minFreeBytes || free < pages/4 || stepwise == 0 && (pages-free)*size > maxRewriteBytes {
		return nil
	}
	if stepwise == 0 {
		if f.rewritten.Swap(true) {
			return nil // a rewrite that failed would fail again, and stall the writes each time
		}
		err := f.Exclusive(ctx, func(db *sql.DB) error {
			_, err := db.Exec("pragma auto_vacuum = incremental; vacuum")
			return err
		})
		if err != nil {
			return err
		}
	}
	for before := free + 1; free > 0 && free < before; {
		before = free
		err := f.Write(ctx, func(tx *Tx) error {
			rows, err := tx.Query(shrinkStep)
			if err != nil {
				return err
			}
			for rows.Next() { //nolint:revive // each row is a freed page
			}
			if err := errors.Join(rows.Err(), rows.Close()); err != nil {
				return err
			}
			return tx.Get("pragma freelist_count", nil, &free)
		})
		if err != nil {
			return err
		}
	}
	return f.forceCheckpoint(ctx) // only then does the file get shorter
}
