//go:build integration

package migrate_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/migrations"
	_ "github.com/jackc/pgx/v5/stdlib" // registers the driver pgx
)

func TestMain(m *testing.M) { os.Exit(testservices.Main(m)) }

func openPostgres(t *testing.T, url string) *sql.DB {
	t.Helper()
	db, err := sql.Open("pgx", url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	return db
}

// each runs a test with an empty database of each engine.
func each(t *testing.T, test func(t *testing.T, engine migrate.Engine, db *sql.DB)) {
	t.Run("postgres", func(t *testing.T) {
		t.Parallel()
		test(t, migrate.Postgres, openPostgres(t, testservices.Postgres(t).URL()))
	})
	t.Run("sqlite", func(t *testing.T) {
		t.Parallel()
		file, err := sqlitefile.Open(t.TempDir() + "/gateway.db")
		if err != nil {
			t.Fatal(err)
		}
		defer func() {
			if err := file.Close(); err != nil {
				t.Error(err)
			}
		}()
		err = file.Exclusive(context.Background(), func(db *sql.DB) error {
			test(t, migrate.SQLite, db)
			return nil
		})
		if err != nil {
			t.Error(err)
		}
	})
}

// schema describes the database's objects, except the version table.
func schema(t *testing.T, engine migrate.Engine, db *sql.DB) []string {
	t.Helper()
	query := "select type || ' ' || name || ' ' || coalesce(sql, '') from sqlite_schema where tbl_name not like 'gateway_schema_%' and name not like 'sqlite_%'"
	if engine == migrate.Postgres {
		query = `select 'column ' || table_name || ' ' || column_name || ' ' || data_type || ' ' || is_nullable || ' ' || coalesce(collation_name, '')
				from information_schema.columns where table_schema = 'public' and table_name not like 'gateway_schema_%'
			union all select indexdef from pg_indexes where schemaname = 'public' and tablename not like 'gateway_schema_%'
			union all select conname || pg_get_constraintdef(oid) from pg_constraint where connamespace = 'public'::regnamespace and conrelid::regclass::text not like 'gateway_schema_%'
			union all select pg_get_functiondef(oid) from pg_proc where pronamespace = 'public'::regnamespace
			union all select pg_get_triggerdef(oid) from pg_trigger where not tgisinternal`
	}
	rows, err := db.Query(query)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = rows.Close() }()
	var all []string
	for rows.Next() {
		var s string
		if err := rows.Scan(&s); err != nil {
			t.Fatal(err)
		}
		all = append(all, s)
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	slices.Sort(all)
	return all
}

var silent = slog.New(slog.DiscardHandler)

// The down sections of all migrations above the baseline restore its schema.
func TestUpDownUp(t *testing.T) {
	migratetest.AddLater(t, 2)
	each(t, func(t *testing.T, engine migrate.Engine, db *sql.DB) {
		ctx := context.Background()
		status := func(applied bool) int {
			t.Helper()
			steps, err := migrate.Status(ctx, engine, db)
			if err != nil {
				t.Fatal(err)
			}
			for _, s := range steps {
				if s.AppliedAt.IsZero() == applied {
					t.Errorf("%s: applied at %v", s.Name, s.AppliedAt)
				}
			}
			return len(steps)
		}
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		if status(false) == 0 {
			t.Fatal("no migrations")
		}
		must(migratetest.UpTo(ctx, engine, db, migrate.Baseline))
		baseline := schema(t, engine, db)
		must(migrate.Up(ctx, engine, db))
		status(true)
		first := schema(t, engine, db)
		if len(baseline) == 0 || slices.Equal(first, baseline) {
			t.Fatal("Up created nothing")
		}
		must(migrate.Up(ctx, engine, db)) // nothing to do
		if err := migrate.To(ctx, engine, db, migrate.Baseline-1, silent); !errors.Is(err, migrate.ErrBelowBaseline) {
			t.Errorf("below the baseline: %v", err)
		}
		status(true)
		for range 2 { // the second one has nothing to do
			must(migrate.To(ctx, engine, db, migrate.Baseline, silent))
		}
		if left := schema(t, engine, db); !slices.Equal(left, baseline) {
			t.Errorf("the baseline: %q\nafter down: %q", baseline, left)
		}
		must(migrate.Up(ctx, engine, db))
		status(true)
		if second := schema(t, engine, db); !slices.Equal(first, second) {
			t.Errorf("first up: %q\nsecond up: %q", first, second)
		}
	})
}

// Gateways that start together may all migrate concurrently.
func TestUpTogether(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	var all sync.WaitGroup
	for range 4 {
		db := openPostgres(t, url)
		all.Go(func() {
			if err := migrate.Up(context.Background(), migrate.Postgres, db); err != nil {
				t.Error(err)
			}
		})
	}
	all.Wait()
}

// Two concurrent gateways upgrade the first schema without losing a position.
func TestFromTheFirstSchema(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	each(t, func(t *testing.T, engine migrate.Engine, db *sql.DB) {
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		version := func() (have int64) {
			t.Helper()
			get := func(ctx context.Context, query string, dest *int64) error {
				return db.QueryRowContext(ctx, query).Scan(dest)
			}
			err := migrate.Check(ctx, engine, get)
			var schema *store.SchemaError
			if errors.As(err, &schema) {
				return schema.Have
			}
			must(err)
			steps, err := migrate.Status(ctx, engine, db)
			must(err)
			return steps[len(steps)-1].Version
		}
		latest, err := migrate.Latest(engine)
		must(err)
		must(migratetest.UpTo(ctx, engine, db, 1))
		if got := version(); got != 1 {
			t.Fatalf("version %d, want 1", got)
		}
		_, err = db.ExecContext(ctx, "insert into positions (identity, address, position, epoch, moved_at) values ('i', 'a', 7, 1, 1)")
		must(err)
		if engine == migrate.Postgres {
			var all sync.WaitGroup
			for range 2 {
				all.Go(func() {
					if err := migrate.Up(ctx, engine, db); err != nil {
						t.Error(err)
					}
				})
			}
			all.Wait()
		} else { // the file lock excludes a second SQLite process
			must(migrate.Up(ctx, engine, db))
		}
		if got := version(); got != latest {
			t.Errorf("version %d, want %d", got, latest)
		}
		var position int64
		must(db.QueryRowContext(ctx, "select position from positions where identity = 'i'").Scan(&position))
		if position != 7 {
			t.Errorf("position %d", position)
		}
	})
}

func TestEnginesHaveTheSameFiles(t *testing.T) {
	t.Parallel()
	names := func(engine migrate.Engine) (names []string) {
		files, err := fs.ReadDir(migrations.Files, string(engine))
		if err != nil {
			t.Fatal(err)
		}
		for n, f := range files {
			if !strings.HasPrefix(f.Name(), fmt.Sprintf("%03d_", n+1)) {
				t.Errorf("%s is not number %d", f.Name(), n+1)
			}
			names = append(names, f.Name())
		}
		return names
	}
	if p, s := names(migrate.Postgres), names(migrate.SQLite); !slices.Equal(p, s) {
		t.Errorf("postgres has %q, sqlite has %q", p, s)
	}
}

func TestUnknownEngine(t *testing.T) {
	t.Parallel()
	err := migrate.Check(context.Background(), "oracle", nil)
	if err == nil {
		t.Error("no error")
	}
}

// Once the backlog index exists, the pointers in the table notes only detect a loss by retention.
func TestBacklogPointersAreMigrated(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	each(t, func(t *testing.T, engine migrate.Engine, db *sql.DB) {
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		exec := func(statement string) {
			t.Helper()
			_, err := db.ExecContext(ctx, statement)
			must(err)
		}
		pointers := func(want string) {
			t.Helper()
			var got string
			must(db.QueryRowContext(ctx, `select string_agg(address || ' ' || position, ', ' order by address) from notes`).Scan(&got))
			if got != want {
				t.Errorf("the pointers are %q, want %q", got, want)
			}
		}
		const beforeIndex = 16
		must(migratetest.UpTo(ctx, engine, db, beforeIndex))
		exec(`insert into positions values ('clean', 'clean', 10, 1, 1), ('idle', 'idle', 10, 1, 1), ('stale', 'stale', 10, 1, 1),
			('unclean', 'unclean', 10, 1, 1), ('unfinished', 'unfinished', 10, 1, 1), ('route::0::r', 'route::0::r', 10, 1, 1)`)
		exec(`insert into marks (identity, address, workspace, epoch, clean, seen_at) values ('clean', 'clean', 'w', 1, 10, 1),
			('idle', 'idle', 'w', 1, 10, 1), ('stale', 'stale', 'w', 1, 10, 1), ('unclean', 'unclean', 'w', 1, null, 1), ('unfinished', 'unfinished', 'w', 1, null, 1)`)
		exec(`insert into notes values ('clean', 50, 'w', 1), ('new', 40, 'w', 1), ('stale', 5, 'w', 1), ('unfinished', 50, 'w', 1)`)
		must(migrate.Up(ctx, engine, db))
		pointers("clean 50, new 40, stale 11, unclean 11, unfinished 11")

		exec(`update positions set position = 49`)
		pointers("clean 50, new 40")
	})
}
