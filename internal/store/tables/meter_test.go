//go:build integration

package tables_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	driver "modernc.org/sqlite"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

// cost is the work of some statements: the rows and bytes that they returned, and the blocks or pages that they touched.
type cost struct{ statements, rows, blocks, bytes int }

// report prints a cost at the usual size and at ten times that.
func (e *engine) report(name string, usual, tenfold cost) {
	fmt.Fprintf(e.t.Output(), "%-34s statements %4d %4d   rows %4d %4d   blocks %5d %5d   bytes %6d %6d\n", name,
		usual.statements, tenfold.statements, usual.rows, tenfold.rows, usual.blocks, tenfold.blocks, usual.bytes, tenfold.bytes)
}

// engine is a store, and a second connection to its database that counts the work of statements.
type engine struct {
	store.Store
	t        *testing.T
	db       *sql.DB
	postgres bool
	calls    int
}

func (e *engine) must(err error) {
	e.t.Helper()
	if err != nil {
		e.t.Fatal(err)
	}
}

func (e *engine) exec(query string) {
	e.t.Helper()
	_, err := e.db.ExecContext(e.t.Context(), query)
	e.must(err)
}

func (e *engine) number(query string) (n int) {
	e.t.Helper()
	e.must(e.db.QueryRowContext(e.t.Context(), query).Scan(&n))
	return n
}

func migrateUp(url string) error {
	return postgres.WithDB(context.Background(), url, func(ctx context.Context, db *sql.DB) error { return migrate.Up(ctx, migrate.Postgres, db) })
}

func eachEngine(t *testing.T, test func(*testing.T, *engine)) {
	t.Helper()
	t.Run("sqlite", func(t *testing.T) {
		e, file := &engine{t: t}, sqlitetest.Open(t, filepath.Join(t.TempDir(), "store.db"))
		defer func() { e.must(file.Close()) }()
		var err error
		e.Store, err = sqlite.Open(t.Context(), file, sqlite.Options{})
		e.must(err)
		e.db, err = sql.Open("sqlite", file.Path()+"?_pragma=busy_timeout(60000)")
		e.must(err)
		defer e.db.Close()
		test(t, e)
	})
	t.Run("postgres", func(t *testing.T) {
		e, url := &engine{t: t, postgres: true}, testservices.PostgresLike(t, migrateUp).URL()
		s, err := postgres.Open(t.Context(), url, postgres.Options{Timeout: time.Minute})
		e.must(err)
		defer func() { e.must(s.Close()) }()
		e.must(postgres.WithDB(t.Context(), url, func(_ context.Context, db *sql.DB) error {
			e.Store, e.db = s, db
			test(t, e)
			return nil
		}))
	})
}

// settle does the work of PostgreSQL's autovacuum.
func (e *engine) settle() {
	if e.postgres {
		e.exec("vacuum analyze tasks, task_events, packed_events, task_counts")
	}
}

// measure returns the cost of f, and rolls its changes back.
func (e *engine) measure(f func(*tables.Tables) error) cost {
	e.t.Helper()
	return e.measureWith(&meter{e: e}, f)
}

func (e *engine) measureWith(m *meter, f func(*tables.Tables) error) cost {
	e.t.Helper()
	conn, err := e.db.Conn(e.t.Context())
	e.must(err)
	defer func() { e.must(conn.Close()) }()
	m.conn = conn
	m.run("begin")
	defer m.run("rollback")
	m.run("select 1 from tasks limit 0") // loads the schema
	before := m.pages()
	o := tables.Options{Now: time.Now, Lateral: e.postgres}
	if m.locks && e.postgres {
		o.ForUpdate, o.WritableWith = " for update", true
	}
	e.must(f(tables.New(m, o)))
	m.blocks += m.pages() - before
	return m.cost
}

// blocksOf is measure for a whole job. On PostgreSQL it also counts the blocks of triggers, and those of the
// plan that a prepared statement gets.
func (e *engine) blocksOf(f func(*tables.Tables)) int {
	e.t.Helper()
	return e.measureWith(&meter{e: e, whole: true}, func(s *tables.Tables) error {
		f(s)
		return nil
	}).blocks
}

// meter is a [tables.DB] within one transaction.
type meter struct {
	e     *engine
	conn  *sql.Conn
	whole bool // see blocksOf
	locks bool // run the statements with which PostgreSQL locks rows
	cost
}

func (m *meter) run(query string) {
	_, err := m.conn.ExecContext(m.e.t.Context(), query)
	m.e.must(err)
}

// pages returns a counter of the pages that the connection has fetched. It is 0 if explain counts them.
func (m *meter) pages() (n int) {
	if m.whole && m.e.postgres {
		const fetched = `select sum(pg_stat_get_xact_blocks_fetched(oid)) from pg_class where relnamespace = current_schema()::regnamespace`
		m.e.must(m.conn.QueryRowContext(m.e.t.Context(), fetched).Scan(&n))
		return n
	}
	m.e.must(m.conn.Raw(func(conn any) error {
		if counters, ok := conn.(driver.DBStatus); ok {
			hits, _, _ := counters.Status(driver.DBStatusCacheHit, false)
			misses, _, _ := counters.Status(driver.DBStatusCacheMiss, false)
			n = hits + misses
		}
		return nil
	}))
	return n
}

// explain returns the blocks that PostgreSQL touches for a statement, without those of its triggers.
func (m *meter) explain(query string, args []any) int {
	m.run("savepoint explained")
	defer m.run("rollback to explained")
	var text []byte
	m.e.must(m.conn.QueryRowContext(m.e.t.Context(), "explain (analyze, buffers, timing off, format json) "+query, args...).Scan(&text))
	var plans []struct {
		Plan struct {
			Hit  int `json:"Shared Hit Blocks"`
			Read int `json:"Shared Read Blocks"`
		}
	}
	m.e.must(json.Unmarshal(text, &plans))
	return plans[0].Plan.Hit + plans[0].Plan.Read
}

func (m *meter) Query(query string, args []any, row func(tables.Scan) error) error {
	if m.statements++; m.e.postgres && !m.whole {
		m.blocks += m.explain(query, args)
	}
	rows, err := m.conn.QueryContext(m.e.t.Context(), query, args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for ; rows.Next(); m.rows++ {
		m.count(rows)
		m.e.must(row(rows.Scan))
	}
	return rows.Err()
}

// count adds the size of the current row, as text.
func (m *meter) count(rows *sql.Rows) {
	columns, err := rows.Columns()
	m.e.must(err)
	values, targets := make([][]byte, len(columns)), make([]any, len(columns))
	for i := range values {
		targets[i] = &values[i]
	}
	m.e.must(rows.Scan(targets...))
	for _, v := range values {
		m.bytes += len(v)
	}
}

func (m *meter) Exec(query string, args ...any) (int64, error) { return 0, m.Query(query, args, nil) }

func (m *meter) Bulk(b *tables.Bulk, n int, row func(tables.Scan) error, args ...any) (int64, error) {
	if m.e.postgres {
		return 0, m.Query(b.Rows, args, row)
	}
	return tables.ByRow(n, args, func(values []any) (int64, error) { return 0, m.Query(b.Row, values, row) })
}

func (m *meter) Pipeline(steps ...tables.Step) error {
	if m.e.postgres {
		m.run("set local enable_seqscan = off; set local enable_hashjoin = off; set local enable_mergejoin = off")
	}
	for _, s := range steps {
		if m.e.postgres && s.Bulk.Ordered {
			m.run("set local enable_sort = off; set local enable_incremental_sort = off; set local jit = off")
		}
		_, err := m.Bulk(s.Bulk, s.N, s.Row, s.Args...)
		m.e.must(err)
	}
	return nil
}

func (*meter) Changed(store.Subject) error { return nil }

func (m *meter) Read(_ context.Context, _ string, f func(tables.Reader) error) error { return f(m) }

func (m *meter) Write(_ context.Context, _ string, f func(tables.Writer) error) error { return f(m) }

func (m *meter) Transact(_ context.Context, _ string, f func(tables.Writer) error) error { return f(m) }
