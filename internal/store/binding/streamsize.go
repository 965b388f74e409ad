package binding

import (
	"context"
	"database/sql"
	"errors"
)

// ReadStreamSize returns the remembered streams.retention.max_bytes of a used database. Unlike the store, it works on
// an earlier schema. A used database may have none.
func ReadStreamSize(ctx context.Context, db DB) (bytes int64, found bool, err error) {
	err = db.QueryRowContext(ctx, `select cast(value as bigint) from settings where name = 'retention:streams.retention.max_bytes'`).Scan(&bytes)
	if errors.Is(err, sql.ErrNoRows) {
		return 0, false, nil
	}
	return bytes, err == nil, err
}
