package embedded

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// StoredBytes returns about the size of all entries in a file, and of those in its last partition. The file may be
// read-only or have no log.
func StoredBytes(ctx context.Context, file *sqlitefile.File) (all, last int64, err error) {
	var hasLog bool
	err = file.Read().QueryRowContext(ctx, "select count(*) from sqlite_schema where name = 'log_partition'").Scan(&hasLog)
	if err == nil && hasLog {
		const query = "select sum(bytes), (select bytes from log_partition order by partition desc limit 1) from log_partition"
		err = file.Read().QueryRowContext(ctx, query).Scan(&all, &last)
	}
	return all, last, err
}
