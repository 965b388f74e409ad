package sqlite

import (
	"context"
	"database/sql"
	"errors"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/feed"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/store/tables"
)

// database is the [tables.DB] of a store. Each write is one job of the file's writer, and
// therefore atomic.
type database struct {
	file     *sqlitefile.File
	hub      *feed.Hub
	reads    *statements
	failures *tables.FailureLog
}

// batch bounds the rows of one job. They take the writer about 5 ms, so the log's appends are
// not delayed for long.
const batch = 500

// Read implements [tables.DB].
func (d database) Read(ctx context.Context, what string, fn func(tables.Reader) error) error {
	return d.failed(what, fn(reader{ctx, d.reads}))
}

// Write implements [tables.DB].
func (d database) Write(ctx context.Context, what string, fn func(tables.Writer) error) error {
	var w *writer
	err := d.file.Write(ctx, func(tx *sqlitefile.Tx) error {
		w = &writer{tx: tx}
		return fn(w)
	})
	if err == nil {
		d.hub.Changed(w.changed...)
	}
	return d.failed(what, err)
}

// failed returns the error of a call, or nil for nil. It counts a statement that SQLite has rejected.
func (d database) failed(what string, err error) error {
	if failure, ok := errors.AsType[*sqlite.Error](err); ok && failure.Code() != sqlite3.SQLITE_INTERRUPT {
		d.failures.Rejected(what, err)
	}
	return wrap(what, err)
}

// Transact implements [tables.DB].
func (d database) Transact(ctx context.Context, what string, fn func(tables.Writer) error) error {
	return d.Write(ctx, what, fn)
}

// reader is a [tables.Reader] for one call.
type reader struct {
	ctx   context.Context
	reads *statements
}

// Query implements [tables.Reader].
func (r reader) Query(query string, args []any, row func(tables.Scan) error) error {
	rows, err := r.reads.query(r.ctx, query, args)
	if err != nil {
		return err
	}
	return each(rows, row)
}

func each(rows *sql.Rows, row func(tables.Scan) error) error {
	defer func() { _ = rows.Close() }()
	for rows.Next() {
		if err := row(rows.Scan); err != nil {
			return err
		}
	}
	return rows.Err()
}

// writer is a [tables.Writer] for one job.
type writer struct {
	tx      *sqlitefile.Tx
	changed []store.Subject
}

// Query implements [tables.Reader].
func (w *writer) Query(query string, args []any, row func(tables.Scan) error) error {
	rows, err := w.tx.Query(query, args...)
	if err != nil {
		return err
	}
	return each(rows, row)
}

// Exec implements [tables.Writer].
func (w *writer) Exec(query string, args ...any) (int64, error) {
	result, err := w.tx.Exec(query, args...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// Changed implements [tables.Writer].
func (w *writer) Changed(subject store.Subject) error {
	w.changed = append(w.changed, subject)
	return nil
}

// Bulk implements [tables.Writer].
func (w *writer) Bulk(b *tables.Bulk, n int, row func(tables.Scan) error, args ...any) (int64, error) {
	return tables.ByRow(n, args, func(values []any) (int64, error) {
		if row != nil && !b.Echo {
			return 0, w.Query(b.Row, values, row)
		}
		changed, err := w.Exec(b.Row, values...)
		if row == nil || changed == 0 {
			return changed, err
		}
		return 0, row(func(dest ...any) error {
			*dest[0].(*string) = values[0].(string)
			return nil
		})
	})
}

// Pipeline implements [tables.Writer].
func (w *writer) Pipeline(steps ...tables.Step) error {
	for _, s := range steps {
		if _, err := w.Bulk(s.Bulk, s.N, s.Row, s.Args...); err != nil {
			return err
		}
	}
	return nil
}

// Bulk implements [tables.Reader].
func (r reader) Bulk(b *tables.Bulk, n int, row func(tables.Scan) error, args ...any) (int64, error) {
	return tables.ByRow(n, args, func(values []any) (int64, error) { return 0, r.Query(b.Row, values, row) })
}
