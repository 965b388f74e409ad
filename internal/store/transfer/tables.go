// Package transfer copies a store from SQLite to PostgreSQL, and removes it from SQLite. It takes the tables
// and columns from the two schemas, so a migration that is alike in both engines needs no change here.
//
// It does not copy the log or the files, and takes no lock that keeps gateways out.
package transfer

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store/binding"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
)

// ofStore selects the rows of sqlite_schema that belong to the store. The others belong to SQLite, to the
// full-text index, to the embedded log, or to the migrations, of which each engine has its own record.
const ofStore = `name not glob 'sqlite_*' and name not glob 'gateway_schema_*' and name not glob 'call_words_by_term_*'
	and name not glob 'log_entry_[0-9]*' and name not in ('log_meta', 'log_partition', 'log_producer')`

const openTasks = `(select id from tasks where ended_at = 0)`

// reshaped has the SQLite query for each table that PostgreSQL lays out differently.
var reshaped = map[string]string{
	"task_events":     `select * from task_events where task_id in ` + openTasks,
	"packed_events":   `select * from task_events where task_id not in ` + openTasks,
	"call_words":      `select task_id, ended_at, terms, workspace, call_rev, chat_title, terms_length, scripts_length from call_words`,
	"workspace_bytes": `select *, '' as shard from workspace_bytes`,
}

// seeded is the only table that the migrations fill.
const seeded = "callback_key"

// table is a table of PostgreSQL, with the SQLite query for its rows.
type table struct {
	name, query string
	columns     []string
}

func quote(name string) string { return pgx.Identifier{name}.Sanitize() }

// plan lists the tables to fill. It fails if a table or a column of the source has no place in PostgreSQL,
// or if a column there has no source.
func plan(ctx context.Context, from *sql.DB, to *sql.Conn) ([]table, error) {
	names, err := texts(ctx, from, `select name from sqlite_schema where type = 'table' and rootpage > 0 and `+ofStore) // a virtual table has no page
	if err != nil {
		return nil, err
	}
	names = slices.AppendSeq(names, maps.Keys(reshaped))
	slices.Sort(names)
	var tables []table
	for _, name := range slices.Compact(names) {
		t := table{name: name, query: cmp.Or(reshaped[name], "select * from "+quote(name))}
		t.columns, err = columnsOf(ctx, from, t.query)
		if err != nil {
			return nil, err
		}
		there, err := columnsOf(ctx, to, "select * from "+quote(name))
		if err != nil {
			return nil, fmt.Errorf("the table %s has no place in PostgreSQL: %w", name, err)
		}
		slices.Sort(there)
		if here := slices.Sorted(slices.Values(t.columns)); !slices.Equal(here, there) {
			return nil, fmt.Errorf("the table %s has the columns %v in SQLite, but %v in PostgreSQL", name, here, there)
		}
		tables = append(tables, t)
	}
	return tables, nil
}

type querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
}

func columnsOf(ctx context.Context, db querier, query string) ([]string, error) {
	rows, err := db.QueryContext(ctx, query+" limit 0")
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	return columns, cmp.Or(err, rows.Err())
}

// texts returns the only column of a query.
func texts(ctx context.Context, db querier, query string, args ...any) ([]string, error) {
	rows, err := db.QueryContext(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	var list []string
	for rows.Next() {
		var text string
		if err := rows.Scan(&text); err != nil {
			return nil, err
		}
		list = append(list, text)
	}
	return list, rows.Err()
}

// ForeignTables lists the tables in a PostgreSQL schema that no migration has touched, apart from those of extensions.
func ForeignTables(ctx context.Context, db *sql.DB) ([]string, error) {
	return texts(ctx, db, `select relname from pg_class c join pg_namespace n on n.oid = c.relnamespace
		where nspname = current_schema() and relkind in ('r', 'p') and to_regclass($1) is null
			and not exists (select from pg_depend where objid = c.oid and deptype = 'e') order by 1`, migrate.VersionTable)
}

// Remove drops the store's tables from a file, and rewrites the file so that none of their bytes remain. It
// keeps the log and the settings, and is safe to repeat.
func Remove(ctx context.Context, file *sqlitefile.File) error {
	drops, err := texts(ctx, file.Read(), `select format('drop %s "%w";', type, name) from sqlite_schema
		where type in ('table', 'view') and name <> 'settings' and `+ofStore)
	if err != nil {
		return err
	}
	err = file.Exclusive(ctx, func(db *sql.DB) error { return execAll(ctx, db, drops) })
	if err != nil {
		return err
	}
	done, err := file.Scrub(ctx, math.MaxInt64)
	if err == nil && !done {
		return fmt.Errorf("another program is reading %s, which keeps the old rows in it: end that program", file.Path())
	}
	return err
}

func execAll(ctx context.Context, db binding.DB, statements []string) error {
	for _, statement := range statements {
		_, err := db.ExecContext(ctx, statement)
		if err != nil {
			return err
		}
	}
	return nil
}
