package sqlite_test

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func openFile(t *testing.T, path string) *sqlitefile.File {
	t.Helper()
	f, err := sqlitefile.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := f.Close(); err != nil {
			t.Error(err)
		}
	})
	return f
}

// openTables is openFile with all tables in the file.
func openTables(t *testing.T, path string) *sqlitefile.File {
	t.Helper()
	f := sqlitetest.Open(t, path)
	t.Cleanup(func() {
		if err := f.Close(); err != nil {
			t.Error(err)
		}
	})
	return f
}

func TestConformance(t *testing.T) {
	t.Parallel()
	storetest.Run(t, storetest.Engine{New: func(t *testing.T, now func() time.Time) func() store.Store {
		path := t.TempDir() + "/gateway.db"
		var file *sqlitefile.File
		return func() store.Store {
			if file != nil {
				if err := file.Close(); err != nil {
					t.Fatal(err)
				}
			}
			file = openTables(t, path)
			s, err := sqlite.Open(context.Background(), file, sqlite.Options{Now: now})
			if err != nil {
				t.Fatal(err)
			}
			return s
		}
	}})
}

func TestMovedAt(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	file := openFile(t, t.TempDir()+"/gateway.db")
	if err := sqlite.Migrate(ctx, file); err != nil {
		t.Fatal(err)
	}
	now := time.UnixMilli(1000)
	s, err := sqlite.Open(ctx, file, sqlite.Options{Now: func() time.Time { return now }})
	if err != nil {
		t.Fatal(err)
	}
	commit := func(identity string, position uint64) {
		t.Helper()
		if err := s.Commit(ctx, []store.Commit{{Identity: identity, Address: "a", Position: position}}); err != nil {
			t.Fatal(err)
		}
	}
	commit("moved", 1)
	commit("idle", 1)
	now = time.UnixMilli(2000)
	commit("moved", 2)
	commit("idle", 1)
	if n, err := s.ExpirePositions(ctx, time.UnixMilli(1000)); n != 0 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
	if n, err := s.ExpirePositions(ctx, time.UnixMilli(2000)); n != 1 || err != nil {
		t.Errorf("%d, %v", n, err)
	}
	if _, ok, _ := s.Position(ctx, "moved", "a"); !ok {
		t.Error("the position that moved has expired")
	}
}

func TestAnEarlierRemovalCancelsTasksOnlyOnceItIsRepeated(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	file := openTables(t, t.TempDir()+"/gateway.db")
	err := file.Exclusive(ctx, func(db *sql.DB) error {
		_, err := db.Exec(`insert into members (user_id, workspace, until, ruling, change, changed_at) values ('ann', 'w', 0, 2, 0, 1)`)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	s, err := sqlite.Open(ctx, file, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	wantAfter := func(change string, err error, cancels bool) {
		t.Helper()
		list, readErr := s.MembershipsOf(ctx, "ann")
		if err != nil || readErr != nil || len(list) != 1 || list[0].CancelsTasks != cancels || list[0].EndedOverrides != 0 {
			t.Errorf("after %s: %+v, %v, %v", change, list, err, readErr)
		}
	}
	wantAfter("a newer token", s.LearnMembership(ctx, "ann", []string{"w"}, time.Now().Add(time.Hour)), false)
	wantAfter("another removal", s.OverrideMembership(ctx, "ann", "w", store.OverrideOut), true)
}

// Beginning or touching a session renews its position, even if the position does not move.
func TestPositionsLiveAsLongAsTheirSessions(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	file := openFile(t, t.TempDir()+"/gateway.db")
	if err := sqlite.Migrate(ctx, file); err != nil {
		t.Fatal(err)
	}
	now := time.UnixMilli(1000)
	s, err := sqlite.Open(ctx, file, sqlite.Options{Now: func() time.Time { return now }})
	if err != nil {
		t.Fatal(err)
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"idle", "begins", "touched", "another touched"} {
		must(s.BeginSession(ctx, store.Session{Identity: name, Address: "a", Epoch: 1}))
		must(s.Commit(ctx, []store.Commit{{Identity: name, Address: "a", Position: 7, Epoch: 1}}))
	}
	now = time.UnixMilli(2000)
	must(s.BeginSession(ctx, store.Session{Identity: "begins", Address: "a", Epoch: 1}))
	must(s.TouchSessions(ctx, []store.Session{
		{Identity: "touched", Address: "a", Epoch: 1}, {Identity: "another touched", Address: "a", Epoch: 2},
	}))
	if n, err := s.ExpirePositions(ctx, time.UnixMilli(2000)); n != 2 || err != nil {
		t.Errorf("%d positions, %v", n, err)
	}
	if n, err := s.ExpireSessions(ctx, time.UnixMilli(2000)); n != 2 || err != nil {
		t.Errorf("%d sessions, %v", n, err)
	}
	for _, name := range []string{"begins", "touched"} {
		if _, ok, err := s.Position(ctx, name, "a"); !ok || err != nil {
			t.Errorf("%s: %v, %v", name, ok, err)
		}
	}
}

func TestSchemaVersions(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	file := openFile(t, t.TempDir()+"/gateway.db")
	var schema *store.SchemaError
	_, err := sqlite.Open(ctx, file, sqlite.Options{})
	if !errors.As(err, &schema) || schema.Have != 0 || !strings.Contains(err.Error(), `run "gateway migrate up"`) {
		t.Errorf("no schema: %v", err)
	}
	if err := sqlite.Migrate(ctx, file); err != nil {
		t.Fatal(err)
	}
	err = file.Exclusive(ctx, func(db *sql.DB) error {
		_, err := db.Exec("insert into gateway_schema_version (version_id, is_applied) values (9999, 1)")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	_, err = sqlite.Open(ctx, file, sqlite.Options{})
	if !errors.As(err, &schema) || schema.Have != 9999 || !strings.Contains(err.Error(), "newer gateway") {
		t.Errorf("newer schema: %v", err)
	}
	file = openFile(t, t.TempDir()+"/older.db")
	err = file.Exclusive(ctx, func(db *sql.DB) error { return migratetest.UpTo(ctx, migrate.SQLite, db, migrate.Baseline-1) })
	if err != nil {
		t.Fatal(err)
	}
	if _, err := sqlite.Open(ctx, file, sqlite.Options{}); !errors.As(err, &schema) || schema.Have >= schema.Want {
		t.Errorf("older schema: %v", err)
	}
}

func TestPingReportsAClosedFile(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	file := openFile(t, t.TempDir()+"/gateway.db")
	if err := sqlite.Migrate(ctx, file); err != nil {
		t.Fatal(err)
	}
	s, err := sqlite.Open(ctx, file, sqlite.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if err := file.Close(); err != nil {
		t.Fatal(err)
	}
	if err := s.Ping(ctx); !errors.Is(err, sqlitefile.ErrClosed) {
		t.Errorf("got %v", err)
	}
}

func TestStatementThatKeepsFailingIsLogged(t *testing.T) {
	t.Parallel()
	file := openTables(t, t.TempDir()+"/gateway.db")
	var text strings.Builder
	s, err := sqlite.Open(t.Context(), file, sqlite.Options{Log: slog.New(slog.NewTextHandler(&text, nil))})
	if err != nil {
		t.Fatal(err)
	}
	err = file.Exclusive(t.Context(), func(db *sql.DB) error {
		_, err := db.Exec("drop table positions")
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for range 10 {
		_, _, _ = s.Position(t.Context(), "identity", "address")
	}
	if strings.Count(text.String(), "keeps failing") != 1 || !strings.Contains(text.String(), "no such table") {
		t.Errorf("the log:\n%s", &text)
	}
}
