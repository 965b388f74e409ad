package postgres

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// transaction begins with its first statement. If that is a pipeline, both share one round trip.
type transaction struct {
	conn *pgxpool.Conn
	// begin is that statement. Behind a pooler, a semicolon and one more statement follow.
	begin string
}

// inTransaction commits unless fn returns an error.
func (s *Store) inTransaction(ctx context.Context, fn func(querier) error) error {
	c, err := s.pool.Acquire(ctx)
	if err != nil {
		return err
	}
	defer c.Release() // the pool closes a connection that is still in a transaction
	tx := &transaction{conn: c, begin: cmp.Or(s.begin.BeginQuery, "begin")}
	err = fn(tx)
	switch {
	case !tx.begun():
		return err
	case err != nil:
		_, _ = c.Exec(ctx, "rollback")
		return err
	}
	tag, err := c.Exec(ctx, "commit")
	if err == nil && tag.String() == "ROLLBACK" { // fn has ignored the error of a statement
		return pgx.ErrTxCommitRollback
	}
	return err
}

// begun asks the connection, because a pipeline can fail before the server has seen its first statement.
func (tx *transaction) begun() bool { return tx.conn.Conn().PgConn().TxStatus() != 'I' }

func (tx *transaction) beginAlone(ctx context.Context) (err error) {
	if !tx.begun() {
		_, err = tx.conn.Exec(ctx, tx.begin)
	}
	return err
}

func (tx *transaction) Exec(ctx context.Context, query string, args ...any) (pgconn.CommandTag, error) {
	if err := tx.beginAlone(ctx); err != nil {
		return pgconn.CommandTag{}, err
	}
	return tx.conn.Exec(ctx, query, args...)
}

func (tx *transaction) Query(ctx context.Context, query string, args ...any) (pgx.Rows, error) {
	if err := tx.beginAlone(ctx); err != nil {
		return nil, err
	}
	return tx.conn.Query(ctx, query, args...)
}

func (tx *transaction) SendBatch(ctx context.Context, b *pgx.Batch) pgx.BatchResults {
	if !tx.begun() {
		var first pgx.Batch
		for _, statement := range strings.SplitN(tx.begin, ";", 2) {
			first.Queue(statement)
		}
		b.QueuedQueries = slices.Concat(first.QueuedQueries, b.QueuedQueries)
	}
	return tx.conn.SendBatch(ctx, b)
}
