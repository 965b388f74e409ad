//go:build integration

package postgres_test

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestMain(m *testing.M) {
	testtier.Parallel(8)
	os.Exit(testservices.Main(m))
}

func up(t *testing.T, url string) {
	t.Helper()
	if err := migrateUp(url); err != nil {
		t.Fatal(err)
	}
}

func migrateUp(url string) error {
	return postgres.WithDB(context.Background(), url, func(ctx context.Context, db *sql.DB) error {
		return migrate.Up(ctx, migrate.Postgres, db)
	})
}

// withTables returns a database with all tables in it.
func withTables(tb testing.TB) *testservices.Database {
	tb.Helper()
	return testservices.PostgresLike(tb, migrateUp)
}

// open opens a store whose calls outlast a stalled machine, unless o has a timeout.
func open(t *testing.T, url string, o postgres.Options) *postgres.Store {
	t.Helper()
	o.Timeout = cmp.Or(o.Timeout, hangGuard)
	s, err := postgres.Open(context.Background(), url, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	return s
}

func TestConformance(t *testing.T) {
	t.Parallel()
	databases := &recycler{owner: t}
	storetest.Run(t, storetest.Engine{New: func(t *testing.T, now func() time.Time) func() store.Store {
		url := databases.take(t)
		return func() store.Store { return open(t, url, postgres.Options{Now: now}) }
	}})
}

func TestSavingTasksWorksInEveryQueryMode(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	for _, mode := range []string{"cache_statement", "cache_describe", "describe_exec", "exec", "simple_protocol"} {
		s := open(t, url+"&default_query_exec_mode="+mode, postgres.Options{})
		w := &store.TaskWrite{Task: store.Task{ID: mode, Mode: store.TaskPool, State: store.TaskQueued, MaxAttempts: 1}, Create: true}
		for range 2 {
			if err := s.SaveTasks(t.Context(), []*store.TaskWrite{w}); err != nil || !w.Done {
				t.Errorf("%s: %+v, %v", mode, w, err)
			}
			w.Create, w.Task.State = false, store.TaskRunning
		}
	}
}

func TestSchemaVersions(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	url := testservices.Postgres(t).URL()
	var schema *store.SchemaError
	_, err := postgres.Open(ctx, url, postgres.Options{})
	if !errors.As(err, &schema) || schema.Have != 0 || !strings.Contains(err.Error(), `run "gateway migrate up"`) {
		t.Errorf("no schema: %v", err)
	}
	up(t, url)
	exec := func(fn func(ctx context.Context, db *sql.DB) error) {
		t.Helper()
		if err := postgres.WithDB(ctx, url, fn); err != nil {
			t.Fatal(err)
		}
	}
	exec(func(ctx context.Context, db *sql.DB) error {
		_, err := db.ExecContext(ctx, "insert into gateway_schema_version (version_id, is_applied) values (9999, true)")
		return err
	})
	_, err = postgres.Open(ctx, url, postgres.Options{})
	if !errors.As(err, &schema) || schema.Have != 9999 || !strings.Contains(err.Error(), "newer gateway") {
		t.Errorf("newer schema: %v", err)
	}
	_, err = postgres.Open(ctx, withSchema(t, migrate.Baseline-1, migrate.Baseline-1), postgres.Options{})
	if !errors.As(err, &schema) || schema.Have >= schema.Want {
		t.Errorf("older schema: %v", err)
	}
}

// No error contains the password, whether the URL is invalid or the connection fails.
func TestErrorsHideThePassword(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	closed := closedPort(t)
	for _, url := range []string{
		"postgres://u:s3cret@127.0.0.1:" + closed + "/db",
		"postgres://u:s3cret@127.0.0.1:notaport/db",
		"postgres://u:s3cret@[::1/db",
		"postgres://u:%zzs3cret@127.0.0.1/db",
		"postgres://u:s3cret /@127.0.0.1/db",
		"host=127.0.0.1 port=" + closed + " user=u password=s3cret",
		"host=127.0.0.1 port=x password = s3cret",
		"postgres://u@127.0.0.1:" + closed + "/s3cret?password=s3cret",
		"u:s3cret@127.0.0.1",
		"postgres://u:s3cret@127.0.0.1/db?sslmode=nonsense",
		"postgres://u:s3cret@127.0.0.1/db?pool_max_conns=s3cret",
	} {
		_, err := postgres.Open(ctx, url, postgres.Options{})
		if err == nil || strings.Contains(err.Error(), "s3cret") {
			t.Errorf("Open: %v", err)
		}
		err = postgres.WithDB(ctx, url, func(ctx context.Context, db *sql.DB) error { return db.PingContext(ctx) })
		if err != nil && strings.Contains(err.Error(), "s3cret") {
			t.Errorf("WithDB: %v", err)
		}
	}
	// This also holds if the server's message contains it.
	url := strings.Replace(testservices.Postgres(t).URL(), "postgres@", "postgres:s3c%20ret@", 1)
	err := postgres.WithDB(ctx, url, func(ctx context.Context, db *sql.DB) error {
		_, err := db.ExecContext(ctx, `select 1 from "s3c ret"`)
		return err
	})
	if err == nil || strings.Contains(err.Error(), "s3c") || !strings.Contains(err.Error(), "does not exist") {
		t.Errorf("got %v", err)
	}
}

// A failed connection is reported in one line, with the server's own message if there is one.
func TestRefusedConnectionIsOneLine(t *testing.T) {
	t.Parallel()
	base := strings.Replace(testservices.Postgres(t).URL(), "127.0.0.1", "localhost", 1)
	for want, url := range map[string]string{
		`database "nowhere" does not exist`: base[:strings.LastIndex(base, "/")] + "/nowhere",
		"refused":                           "postgres://u@localhost:" + closedPort(t) + "/db",
	} {
		_, err := postgres.Open(context.Background(), url, postgres.Options{})
		if err == nil || strings.Contains(err.Error(), "\n") || !strings.Contains(err.Error(), want) {
			t.Errorf("got %q, want one line with %q", err, want)
		}
	}
}

func closedPort(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	_, port, _ := net.SplitHostPort(l.Addr().String())
	if err := l.Close(); err != nil {
		t.Fatal(err)
	}
	return port
}

// A rejection by the store's own checks must not count as a lost connection, which would retry
// the call and reset the pool.
func TestRejectionsKeepConnections(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	url := withTables(t).URL()
	s := open(t, url, postgres.Options{MaxConns: 1})
	rule := store.Rule{Effect: "deny", Principal: "ag::w::i::s", Action: "send", Address: "ga::w", Grammar: "strict"}
	if _, added, err := s.AddRule(ctx, rule, 1); err != nil || !added {
		t.Fatal(added, err)
	}
	connections := func() (pids string) {
		t.Helper()
		err := postgres.WithDB(ctx, url, func(ctx context.Context, db *sql.DB) error {
			const query = `select coalesce(string_agg(pid::text, ','), 'none') from pg_stat_activity where datname = current_database() and application_name = 'aether-gateway'`
			return db.QueryRowContext(ctx, query).Scan(&pids)
		})
		if err != nil {
			t.Fatal(err)
		}
		return pids
	}
	before := connections()
	cooldown := new(store.CooldownError)
	for what, call := range map[string]func() error{
		"the same rule": func() error {
			_, added, err := s.AddRule(ctx, rule, 1)
			return wanted(err, err == nil && !added)
		},
		"one rule more": func() error {
			other := rule
			other.Effect = "allow"
			_, _, err := s.AddRule(ctx, other, 1)
			return wanted(err, errors.Is(err, store.ErrFull))
		},
		"no such key": func() error {
			err := s.RevokeAPIKey(ctx, "none", "o")
			return wanted(err, errors.Is(err, store.ErrNotFound))
		},
		"a name in its cooldown": func() error {
			_, _, err := s.CreateWorkspace(ctx, "v", "o")
			_, deleteErr := s.DeleteWorkspace(ctx, "v")
			_, _, again := s.CreateWorkspace(ctx, "v", "o")
			return errors.Join(err, deleteErr, wanted(again, errors.As(again, &cooldown)))
		},
	} {
		if err := call(); err != nil {
			t.Errorf("%s: %v", what, err)
		}
		if after := connections(); after != before {
			t.Fatalf("%s: the connection was %s and is %s", what, before, after)
		}
	}
}

// wanted returns nil if is reports that err is the expected error.
func wanted(err error, is bool) error {
	if is {
		return nil
	}
	return fmt.Errorf("unexpected result: %v", err)
}

// everyCall runs each method once and returns the errors by name.
func everyCall(s store.Store) map[string]error {
	ctx := context.Background()
	errs := map[string]error{}
	_, _, errs["Position"] = s.Position(ctx, "i", "a")
	_, errs["PositionsOf"] = s.PositionsOf(ctx, "i")
	_, errs["PositionsUnder"] = s.PositionsUnder(ctx, "a")
	errs["Commit"] = s.Commit(ctx, []store.Commit{{Identity: "i", Address: "a", Position: 1}})
	errs["CommitPast"] = s.CommitPast(ctx, store.Commit{Identity: "i", Address: "a", Position: 1}, func(int64) []store.Retry { return nil })
	_, errs["ExpirePositions"] = s.ExpirePositions(ctx, time.UnixMilli(0))
	_, errs["IndexMark"] = s.IndexMark(ctx, 0)
	_, errs["AdvanceIndex"] = s.AdvanceIndex(ctx, store.IndexMark{}, store.IndexMark{Partition: int(time.Now().UnixNano()), Generation: 1}, nil, nil, 0)
	_, errs["FindID"] = s.FindID(ctx, 0, []byte("hash"), time.Time{})
	errs["TrimIDs"] = s.TrimIDs(ctx, 0, 1)
	_, errs["Backlog"] = s.Backlog(ctx, 0, "a", 0, 1)
	errs["ReplayPosition"] = s.ReplayPosition(ctx, store.Commit{Identity: "i", Address: "a"}, "w")
	_, errs["PendingSegments"] = s.PendingSegments(ctx, store.PendingSegment{}, 1)
	_, errs["RangeAddresses"] = s.RangeAddresses(ctx, "", 1)
	_, errs["CountRetries"] = s.CountRetries(ctx, "a", "z")
	_, errs["TaskQueues"] = s.TaskQueues(ctx)
	_, errs["ExpireBacklogs"] = s.ExpireBacklogs(ctx, time.UnixMilli(0))
	_, errs["CountBacklogs"] = s.CountBacklogs(ctx)
	errs["BeginSession"] = s.BeginSession(ctx, store.Session{Identity: "i", Address: "a"})
	errs["TouchSessions"] = s.TouchSessions(ctx, []store.Session{{Identity: "i", Address: "a"}})
	_, errs["ExpireSessions"] = s.ExpireSessions(ctx, time.UnixMilli(0))
	_, errs["CountSessions"] = s.CountSessions(ctx)
	errs["LearnMembership"] = s.LearnMembership(ctx, "u", []string{"w"}, time.UnixMilli(1))
	errs["OverrideMembership"] = s.OverrideMembership(ctx, "u", "w", store.OverrideOut)
	_, errs["MembershipsOf"] = s.MembershipsOf(ctx, "u")
	_, errs["Overrides"] = s.Overrides(ctx, store.OverrideOut)
	_, _, errs["MembershipChanges"] = s.MembershipChanges(ctx, 0, 1)
	_, errs["ExpireMemberships"] = s.ExpireMemberships(ctx, time.UnixMilli(0))
	_, _, errs["CreateWorkspace"] = s.CreateWorkspace(ctx, fmt.Sprint("w", time.Now().UnixNano()), "o")
	_, errs["DeleteWorkspace"] = s.DeleteWorkspace(ctx, "w")
	_, errs["Workspaces"] = s.Workspaces(ctx)
	_, _, errs["WorkspaceChanges"] = s.WorkspaceChanges(ctx, 0, 1)
	_, errs["PurgeWorkspaces"] = s.PurgeWorkspaces(ctx)
	_, errs["ExpireWorkspaces"] = s.ExpireWorkspaces(ctx, time.UnixMilli(0))
	_, errs["MembershipsIn"] = s.MembershipsIn(ctx, "w", "", 1)
	_, errs["SettlePlacement"] = s.SettlePlacement(ctx, "p")
	_, errs["ReplacePlacement"] = s.ReplacePlacement(ctx, "p", "q")
	_, _, errs["LoadStored"] = s.LoadStored(ctx, 0)
	_, errs["SaveStored"] = s.SaveStored(ctx, 0, store.StoredUsage{Width: time.Second, Position: 1}, 0, time.Now())
	errs["ResetStored"] = s.ResetStored(ctx, 0)
	_, _, errs["GetKV"] = s.GetKV(ctx, store.KVSpace{Scope: 1}, "k")
	errs["ChangeKV"] = s.ChangeKV(ctx, store.KVSpace{Scope: 1}, "k", store.KVAccount{}, func(time.Time, *store.KVRow) (store.KVChange, error) {
		return store.KVChange{Verb: store.KVPut, Value: []byte("v")}, nil
	})
	_, errs["SwapKV"] = s.SwapKV(ctx, store.KVSwap{Space: store.KVSpace{Scope: 1}, Key: "k", Expected: []byte("v"), Value: []byte("w")})
	// A scan would wait for a locked table until store.ScanTimeout, which is five minutes.
	scanning, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	_, _, _, errs["FindKV"] = s.FindKV(scanning, store.KVSpace{Scope: 1}, "k")
	_, _, errs["ListKV"] = s.ListKV(ctx, store.KVSpace{Scope: 1}, "", "", 1, 1)
	_, _, errs["ListKVKeys"] = s.ListKVKeys(ctx, store.KVSpace{Scope: 1}, "", "", 1)
	_, _, errs["SnapshotKV"] = s.SnapshotKV(ctx, store.KVSpace{Scope: 1}, store.KVSpace{Scope: 2}, 0, 1, 1)
	_, errs["PurgeKV"] = s.PurgeKV(ctx, "nobody")
	_, errs["PurgeKVIn"] = s.PurgeKVIn(ctx, "unknown", "w")
	errs["DeleteKVPrefix"] = s.DeleteKVPrefix(ctx, store.KVSpace{Scope: 1}, "k")
	_, errs["ExpireKV"] = s.ExpireKV(ctx)
	_, _, errs["CountKV"] = s.CountKV(ctx, "a")
	errs["Ping"] = s.Ping(ctx)
	return errs
}

// openImpatient opens a store with a short timeout. It retries, because a login can be
// slower on a busy machine.
func openImpatient(t *testing.T, url string, o postgres.Options) *postgres.Store {
	t.Helper()
	var s *postgres.Store
	testwait.Succeeds(t, func() (err error) {
		s, err = postgres.Open(context.Background(), url, o)
		return err
	})
	t.Cleanup(func() { _ = s.Close() })
	return s
}

// While the database hangs, each call fails after its timeout. Calls succeed again when it
// continues.
func TestHangingDatabase(t *testing.T) {
	t.Parallel()
	db := testservices.NewPostgres(t)
	up(t, db.URL())
	s := openImpatient(t, db.URL(), postgres.Options{Timeout: 300 * time.Millisecond, MaxConns: 2})
	db.Stop()
	for name, err := range everyCall(s) {
		if !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("%s: %v", name, err)
			continue
		}
		// The second text appears if the connection attempt times out first.
		if text := err.Error(); !strings.Contains(text, "no response within 300ms") && !strings.Contains(text, "no connection as user") {
			t.Errorf("%s: %v", name, err)
		}
	}
	_, err := postgres.Open(context.Background(), db.URL(), postgres.Options{Timeout: 300 * time.Millisecond})
	if err == nil {
		t.Error("Open succeeded")
	}
	db.Cont()
	expectRecovery(t, s)
}

// The same holds if the network silently drops all packets.
func TestBlackHole(t *testing.T) {
	t.Parallel()
	db := withTables(t)
	proxy := faultproxy.New(t, fmt.Sprintf("127.0.0.1:%d", db.Port()))
	url := strings.Replace(db.URL(), fmt.Sprint(":", db.Port(), "/"), fmt.Sprint(":", proxy.Port(), "/"), 1)
	s := openImpatient(t, url, postgres.Options{Timeout: 300 * time.Millisecond, MaxConns: 2})
	proxy.Blackhole(true)
	for name, err := range everyCall(s) {
		if !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("%s: %v", name, err)
		}
	}
	proxy.Blackhole(false)
	proxy.Cut()
	expectRecovery(t, s)
}

// expectRecovery retries until every call succeeds. On a busy machine a healthy database can exceed
// a short timeout.
func expectRecovery(t *testing.T, s store.Store) {
	t.Helper()
	failed := map[string]error{}
	for range 60 { // each attempt takes its Timeout at most
		if err := s.Ping(context.Background()); err != nil {
			failed["Ping"] = err
			continue
		}
		clear(failed)
		for name, err := range everyCall(s) {
			if err != nil {
				failed[name] = err
			}
		}
		if len(failed) == 0 {
			return
		}
	}
	t.Errorf("still failing: %v", failed)
}

// After a restart of the database the pool holds only dead connections. No caller sees an error
// from them.
func TestRestartedDatabase(t *testing.T) {
	t.Parallel()
	db := testservices.NewPostgres(t)
	up(t, db.URL())
	s := open(t, db.URL(), postgres.Options{})
	for range 3 {
		done := make(chan map[string]error)
		for range 4 {
			go func() { done <- everyCall(s) }()
		}
		for range 4 {
			for name, err := range <-done {
				if err != nil {
					t.Errorf("%s: %v", name, err)
				}
			}
		}
		db.Kill()
		if err := s.Ping(context.Background()); err == nil {
			t.Error("a dead database answered")
		}
		db.Start()
	}
}

// Calls time out while the pool's connections are blocked, and succeed again afterwards.
func TestExhaustedPool(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	url := withTables(t).URL()
	s := openImpatient(t, url, postgres.Options{MaxConns: 1, Timeout: 500 * time.Millisecond})
	err := postgres.WithDB(ctx, url, func(ctx context.Context, db *sql.DB) error {
		tx, err := db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer func() { _ = tx.Rollback() }()
		if _, err := tx.ExecContext(ctx, "lock table positions, index_marks, message_ids, segments, notes, marks, members, settings, stored, stored_upto, workspaces, kv, kv_accounts, tasks"); err != nil {
			return err
		}
		for name, err := range everyCall(s) {
			if name != "Ping" && err == nil {
				t.Errorf("%s worked on a locked table", name)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	expectRecovery(t, s)
}
