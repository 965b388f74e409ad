//go:build integration

package migrate

import (
	"context"
	"database/sql"
	"io/fs"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/migrations"
)

const (
	addColumn = "-- +goose Up\nalter table busy add column added int;\n"
	addIndex  = "-- +goose NO TRANSACTION\n-- +goose Up\ncreate index concurrently if not exists added on busy (n);\n"

	waiting = "from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'"
)

// busyDatabase has the table busy, to which a forgotten transaction has written.
type busyDatabase struct {
	t         *testing.T
	ctx       context.Context
	db        *sql.DB
	forgotten *sql.Tx
}

func newBusyDatabase(t *testing.T) *busyDatabase {
	t.Parallel()
	return openBusyDatabase(t, testservices.Postgres(t).URL())
}

func openBusyDatabase(t *testing.T, url string) *busyDatabase {
	db, err := sql.Open("pgx", url)
	ctx, cancel := context.WithTimeout(t.Context(), testtier.HangGuard)
	t.Cleanup(cancel)
	b := &busyDatabase{t: t, ctx: ctx, db: db}
	b.must(err)
	t.Cleanup(func() { db.Close() })
	b.exec("create table busy (n int)")
	b.forgotten, err = db.BeginTx(ctx, nil)
	b.must(err)
	_, err = b.forgotten.Exec("insert into busy values (1)")
	b.must(err)
	return b
}

func (b *busyDatabase) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func (b *busyDatabase) exec(statement string) {
	b.t.Helper()
	_, err := b.db.ExecContext(b.ctx, statement)
	b.must(err)
}

func (b *busyDatabase) exists(from string) (found bool) {
	b.t.Helper()
	b.must(b.db.QueryRowContext(b.ctx, "select exists (select "+from+")").Scan(&found))
	return found
}

func (b *busyDatabase) await(from string) {
	b.t.Helper()
	for !b.exists(from) {
		time.Sleep(5 * time.Millisecond)
	}
}

// migrate applies a text in the background, as an additive migration.
func (b *busyDatabase) migrate(text string) <-chan error {
	m := Migration{Version: 900, Name: "900_test.sql"}
	r := runner{engine: Postgres, db: b.db, files: fstest.MapFS{m.Name: {Data: []byte(text)}}, log: silent}
	done := make(chan error, 1)
	go func() { done <- r.apply(b.ctx, m) }()
	return done
}

func TestBlockedMigrationLetsWritesPass(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{"column": addColumn, "index": addIndex} {
		t.Run(name, func(t *testing.T) {
			b := newBusyDatabase(t)
			first, second := b.migrate(text), b.migrate(text)
			b.await(waiting)
			b.exec("insert into busy values (2)")
			b.must(b.forgotten.Commit())
			b.must(<-first)
			b.must(<-second)
			if !b.exists("from " + AdditiveTable + " where version_id = 900 having count(*) = 1") {
				t.Error("the migration is not recorded once")
			}
		})
	}
}

func TestMigrationDoesNotWaitForAWholeAutovacuum(t *testing.T) {
	t.Parallel()
	server := testservices.NewPostgres(t)
	server.StartAutovacuum()
	b := openBusyDatabase(t, server.URL())
	b.must(b.forgotten.Commit())
	// The vacuum pauses for at least 100 ms after each of 4,500 pages.
	b.exec("alter table busy set (fillfactor = 10, autovacuum_vacuum_cost_delay = 100, autovacuum_vacuum_cost_limit = 1)")
	b.exec("insert into busy select generate_series(1, 100000); select pg_stat_force_next_flush()")
	b.await("from pg_stat_progress_vacuum where relid = 'busy'::regclass")
	b.must(<-b.migrate(addColumn))
	if !b.exists("from pg_stat_user_tables where relname = 'busy' and autovacuum_count = 0") {
		t.Error("the migration has waited for the vacuum's end")
	}
}

func TestInterruptedIndexIsBuiltAgain(t *testing.T) {
	b := newBusyDatabase(t)
	const index = "from pg_index where indexrelid = to_regclass('added')"
	done := b.migrate(addIndex)
	b.await(waiting)
	b.exec("select pg_terminate_backend(pid) " + waiting)
	if err := <-done; err == nil || !b.exists(index+" and not indisvalid") {
		t.Fatalf("the interrupted build returned %v, or left no invalid index", err)
	}
	b.must(b.forgotten.Commit())
	b.must(<-b.migrate(addIndex))
	if !b.exists(index + " and indisvalid") {
		t.Error("the index is not valid")
	}
}

func TestFaultyMigrationIsNotRetried(t *testing.T) {
	b := newBusyDatabase(t)
	err := <-b.migrate("-- +goose Up\nalter table missing add column added int;\n")
	if err == nil || !strings.Contains(err.Error(), `"missing" does not exist`) {
		t.Errorf("got %v", err)
	}
}

var (
	comment      = regexp.MustCompile(`--.*`)
	blockingScan = regexp.MustCompile(`create (?:unique )?index (?:if not exists )?\w+\s+on (\w+)`)
	removal      = regexp.MustCompile(`\b(drop (table|column|index|type|view)|rename|alter (type|column))\b`)
)

// brokenRule returns the rule of docs/internals/migrations.md that the text of a file breaks, or "".
func brokenRule(text string) string {
	text, _, _ = strings.Cut(text, "-- +goose Down")
	text = comment.ReplaceAllString(text, "")
	if removal.MatchString(text) {
		return "it removes or changes something that the previous release may use"
	}
	for _, match := range blockingScan.FindAllStringSubmatch(text, -1) {
		if !regexp.MustCompile(`create table (if not exists )?` + match[1] + `\b`).MatchString(text) {
			return "it blocks an existing table while it builds an index"
		}
	}
	if strings.Contains(text, "concurrently") && len(concurrentIndex.FindAllString(text, -1)) != strings.Count(text, ";") {
		return `a file with "create index concurrently if not exists" has no lock timeout, so it may hold nothing else`
	}
	return ""
}

func TestNewMigrationsKeepTheRules(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"alter table busy drop column n;", "create index added on busy (n);", addIndex + addColumn} {
		if brokenRule(text) == "" {
			t.Errorf("the check accepts %q", text)
		}
	}
	all, err := known(Postgres)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range all[LastExclusive:] {
		text, err := fs.ReadFile(migrations.Files, "postgres/"+m.Name)
		if err != nil {
			t.Fatal(err)
		}
		if rule := brokenRule(string(text)); rule != "" {
			t.Errorf("%s: %s", m.Name, rule)
		}
	}
}
