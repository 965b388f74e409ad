package postgres

import (
	"context"
	"errors"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// database is the [tables.DB] of a store. Each call has the store's timeout and survives one
// lost connection.
type database struct{ s *Store }

// Read implements [tables.DB].
func (d database) Read(ctx context.Context, what string, fn func(tables.Reader) error) error {
	return d.s.call(ctx, what, func(ctx context.Context) error { return markCallbackErr(fn(conn{ctx, d.s.pool})) })
}

// Write implements [tables.DB].
func (d database) Write(ctx context.Context, what string, fn func(tables.Writer) error) error {
	return d.s.call(ctx, what, func(ctx context.Context) error { return markCallbackErr(fn(conn{ctx, d.s.pool})) })
}

// Transact implements [tables.DB].
func (d database) Transact(ctx context.Context, what string, fn func(tables.Writer) error) error {
	return d.s.call(ctx, what, func(ctx context.Context) error {
		return d.s.inTransaction(ctx, func(tx querier) error { return markCallbackErr(fn(conn{ctx, tx})) })
	})
}

// querier is a transaction, or the pool, where each statement is its own transaction.
type querier interface {
	Exec(ctx context.Context, query string, args ...any) (pgconn.CommandTag, error)
	Query(ctx context.Context, query string, args ...any) (pgx.Rows, error)
	SendBatch(ctx context.Context, b *pgx.Batch) pgx.BatchResults
}

// conn is a [tables.Writer] for one call.
type conn struct {
	ctx context.Context
	q   querier
}

// Query implements [tables.Reader].
func (c conn) Query(query string, args []any, row func(tables.Scan) error) error {
	rows, err := c.q.Query(c.ctx, query, args...)
	if err != nil {
		return driverErr(err)
	}
	return each(rows, row)
}

func each(rows pgx.Rows, row func(tables.Scan) error) error {
	defer rows.Close()
	for rows.Next() {
		if err := row(rows.Scan); err != nil {
			return err
		}
	}
	return driverErr(rows.Err())
}

// Exec implements [tables.Writer].
func (c conn) Exec(query string, args ...any) (int64, error) {
	tag, err := c.q.Exec(c.ctx, query, args...)
	return tag.RowsAffected(), driverErr(err)
}

// Changed implements [tables.Writer].
func (c conn) Changed(subject store.Subject) error {
	_, err := c.q.Exec(c.ctx, "select pg_notify($1, $2)", channel, string(subject))
	return driverErr(err)
}

// Bulk implements [tables.Writer]: always one statement.
func (c conn) Bulk(b *tables.Bulk, _ int, row func(tables.Scan) error, args ...any) (int64, error) {
	if row == nil {
		return c.Exec(b.Rows, args...)
	}
	return 0, c.Query(b.Rows, args, row)
}

// byKey makes the statements of a transaction look up each row in an index, with a
// plan that is made once. Planning costs more than such a statement, and a plan
// that scans a small table would be kept while the table grows.
const byKey = `select set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_seqscan', 'off', true),
	set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true), set_config('jit', 'off', true)`

// byOrder is byKey for a transaction with a [tables.Bulk.Ordered] statement.
const byOrder = byKey + `, set_config('enable_sort', 'off', true), set_config('enable_incremental_sort', 'off', true)`

// Pipeline implements [tables.Writer].
func (c conn) Pipeline(steps ...tables.Step) error {
	b := &pgx.Batch{}
	if slices.ContainsFunc(steps, func(s tables.Step) bool { return s.N > 0 && s.Bulk.Ordered }) {
		b.Queue(byOrder)
	} else {
		b.Queue(byKey)
	}
	for _, s := range steps {
		if s.N == 0 {
			continue
		}
		if q := b.Queue(s.Bulk.Rows, s.Args...); s.Row != nil {
			q.Query(func(rows pgx.Rows) error { return each(rows, s.Row) })
		}
	}
	err := c.q.SendBatch(c.ctx, b).Close()
	// A connection to a pooler may outlive a restore, which changes the ids of the record types.
	if pool, ok := c.q.(*pgxpool.Pool); ok && unknownType(err) {
		pool.Reset()
	}
	return driverErr(err)
}

// unknownType reports whether the server may have rejected the id of a type.
func unknownType(err error) bool {
	const datatypeMismatch, cannotCoerce, undefinedObject, internalError = "42804", "42846", "42704", "XX000"
	e, ok := errors.AsType[*pgconn.PgError](err)
	return ok && slices.Contains([]string{datatypeMismatch, cannotCoerce, undefinedObject, internalError}, e.Code)
}
