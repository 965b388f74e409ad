package transfer

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5/stdlib"

	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/migrate"
)

// ErrNotEmpty reports a destination that has data of its own.
var ErrNotEmpty = errors.New("the database is not empty")

// largeTable is the number of rows from which a table gets its indexes after its rows, and new statistics.
// Statistics of a smaller one would make PostgreSQL keep plans that scan it.
const largeTable = 1000

// Progress receives what a copy has just done with a table.
type Progress func(table, state string)

// Copy fills a PostgreSQL database from a SQLite store of the same schema version, reads every row back to
// compare it, and stores the record. It is one transaction, so a failure changes nothing.
//
// It returns [ErrNotEmpty] unless the database is empty, or has only an unfinished copy from the same directory.
func Copy(ctx context.Context, from, to *sql.DB, record binding.Record, progress Progress) error {
	conn, err := to.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	tables, err := plan(ctx, from, conn)
	if err != nil {
		return err
	}
	// A [sql.Tx] would hide the driver's connection, which the rows need.
	defer func() { _, _ = conn.ExecContext(context.WithoutCancel(ctx), "rollback") }()
	_, err = conn.ExecContext(ctx, `begin isolation level read committed; set local synchronous_commit = on;
		set local idle_in_transaction_session_timeout = 0; lock table settings`)
	if err != nil {
		return err
	}
	former, err := binding.Read(ctx, migrate.Postgres, conn)
	if err != nil {
		return err
	}
	c := copier{from: from, to: conn, progress: progress, replaces: former.Moving && former.Log == record.Log}
	for _, step := range []func(context.Context, table) error{c.prepare, c.fill} {
		for _, t := range tables {
			err = step(ctx, t)
			if err != nil {
				return fmt.Errorf("table %s: %w", t.name, err)
			}
		}
	}
	err = binding.Write(ctx, conn, record)
	if err != nil {
		return err
	}
	_, err = conn.ExecContext(ctx, "commit")
	return err
}

// copier works in the transaction of [Copy].
type copier struct {
	from     *sql.DB
	to       *sql.Conn
	progress Progress
	// replaces permits deleting the rows that the destination has.
	replaces bool
}

// prepare empties a table and turns its triggers off. The tables that triggers fill are copied like all
// others, because some, such as the usage of deleted calls, cannot be derived again.
func (c *copier) prepare(ctx context.Context, t table) error {
	_, err := c.to.ExecContext(ctx, "alter table only "+quote(t.name)+" disable trigger user")
	if err != nil {
		return err
	}
	if c.replaces || t.name == seeded {
		_, err = c.to.ExecContext(ctx, "delete from only "+quote(t.name))
		return err
	}
	var hasRows bool
	err = c.to.QueryRowContext(ctx, "select exists (select from only "+quote(t.name)+")").Scan(&hasRows)
	if hasRows {
		return ErrNotEmpty
	}
	return err
}

// fill copies and verifies a table, and turns its triggers on again.
func (c *copier) fill(ctx context.Context, t table) error {
	var count int64
	err := c.from.QueryRowContext(ctx, "select count(*) from ("+t.query+")").Scan(&count)
	if err != nil {
		return err
	}
	var afterwards []string
	if count >= largeTable {
		afterwards, err = c.dropIndexes(ctx, t)
		if err != nil {
			return err
		}
		afterwards = append(afterwards, "analyze "+quote(t.name))
	}
	err = c.to.Raw(func(driver any) error { return c.copyRows(ctx, driver.(*stdlib.Conn).Conn(), t, count) })
	if err != nil {
		return err
	}
	if count >= largeTable {
		c.progress(t.name, "building the indexes")
	}
	return execAll(ctx, c.to, append(afterwards, "alter table only "+quote(t.name)+" enable trigger user"))
}

// dropIndexes drops the indexes that no constraint needs, and returns the statements that create them.
func (c *copier) dropIndexes(ctx context.Context, t table) ([]string, error) {
	const indexes = ` from pg_index where indrelid = to_regclass($1)
		and not exists (select from pg_constraint where conindid = indexrelid) order by indexrelid`
	creates, err := texts(ctx, c.to, "select pg_get_indexdef(indexrelid)"+indexes, quote(t.name))
	if err != nil {
		return nil, err
	}
	drops, err := texts(ctx, c.to, "select 'drop index ' || indexrelid::regclass"+indexes, quote(t.name))
	if err != nil {
		return nil, err
	}
	return creates, execAll(ctx, c.to, drops)
}
