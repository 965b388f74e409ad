package sqlitefile

import (
	"context"
	"database/sql"
)

// Scrub rewrites the file and empties its write-ahead log, so that neither has the bytes of a deleted row.
// Writes wait meanwhile. It returns false if the file has more than maxBytes of data, or if a long read keeps the log.
//
// The pragma secure_delete would have to be on for all writes, because each update leaves a copy of its row.
func (f *File) Scrub(ctx context.Context, maxBytes int64) (done bool, err error) {
	var pages, free, size, stepwise int64
	if err := f.read.QueryRowContext(ctx, selectSpace).Scan(&pages, &free, &size, &stepwise); err != nil || (pages-free)*size > maxBytes {
		return false, err
	}
	err = f.Exclusive(ctx, func(db *sql.DB) error {
		_, err := db.Exec("vacuum")
		if err == nil {
			var busy, logged, checkpointed int64
			err = db.QueryRow("pragma wal_checkpoint(truncate)").Scan(&busy, &logged, &checkpointed)
			done = err == nil && busy == 0
		}
		return err
	})
	return done, err
}
