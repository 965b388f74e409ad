package postgres

import (
	"context"
	"database/sql"
	"errors"
)

// SoleCopies describes the messages that the log no longer has, and that exist only as a copy.
type SoleCopies struct {
	Messages int64
	// Example is an address that waits for one of them.
	Example string
}

// FindSoleCopies reads a database that has the table of the copies, at any later schema version. The stored beginning
// of a partition can lag, so it also asks first, which returns the partition's first position, or 0 if that is unknown.
func FindSoleCopies(ctx context.Context, db *sql.DB, first func(partition int) int64) (found SoleCopies, err error) {
	const (
		nextPartition = `select part from message_copies where part > $1 and bytes > 0 order by part limit 1`
		count         = `select count(distinct position), coalesce(min(address), '') from message_copies
			where part = $1 and bytes > 0 and position < greatest($2, (select removed_below from copy_marks where part = $1))`
	)
	for partition := -1; ; {
		err = db.QueryRowContext(ctx, nextPartition, partition).Scan(&partition)
		if errors.Is(err, sql.ErrNoRows) {
			return found, nil
		}
		if err != nil {
			return found, err
		}
		var here SoleCopies
		err = db.QueryRowContext(ctx, count, partition, first(partition)).Scan(&here.Messages, &here.Example)
		if err != nil {
			return found, err
		}
		if here.Messages > 0 {
			found = SoleCopies{Messages: found.Messages + here.Messages, Example: here.Example}
		}
	}
}
