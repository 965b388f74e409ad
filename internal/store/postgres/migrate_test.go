package postgres_test

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func execute(t *testing.T, url, statement string) {
	t.Helper()
	err := postgres.WithDB(t.Context(), url, func(ctx context.Context, db *sql.DB) error {
		_, err := db.ExecContext(ctx, statement)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}

// revertTo ignores the gateways, so that a running one looks like an older one.
func revertTo(t *testing.T, url string, version int64) {
	t.Helper()
	err := postgres.WithDB(t.Context(), url, func(ctx context.Context, db *sql.DB) error {
		return migrate.To(ctx, migrate.Postgres, db, version, slog.New(slog.DiscardHandler))
	})
	if err != nil {
		t.Fatal(err)
	}
}

func lockShared(t *testing.T, url string) *postgres.GatewayLock {
	t.Helper()
	lock, err := open(t, url, postgres.Options{}).LockSharedGateway(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = lock.Close() })
	return lock
}

func TestMigrationFailsWhileAGatewayServes(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	lock := lockShared(t, url)
	if err := postgres.Migrate(t.Context(), url, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatalf("without a pending migration: %v", err)
	}
	revertTo(t, url, migrate.LastExclusive-1)
	if err := postgres.Migrate(t.Context(), url, slog.New(slog.DiscardHandler)); !errors.Is(err, postgres.ErrEarlierRelease) || postgres.IsTransient(err) {
		t.Fatalf("beside a gateway: %v", err)
	}
	_ = lock.Close()
	var starting sync.WaitGroup
	for range 3 {
		starting.Go(func() {
			if err := postgres.Migrate(t.Context(), url, slog.New(slog.DiscardHandler)); err != nil {
				t.Errorf("several at once: %v", err)
			}
		})
	}
	starting.Wait()
	lockShared(t, url)
}

func TestGatewayThatMissedAMigrationLosesItsLock(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	lock := lockShared(t, url)
	execute(t, url, "insert into gateway_schema_version (version_id, is_applied) values (9999, true)")
	execute(t, url, `select pg_terminate_backend(pid) from pg_locks
		where locktype = 'advisory' and database = (select oid from pg_database where datname = current_database())`)
	select {
	case reason := <-lock.Lost():
		if schema, ok := errors.AsType[*store.SchemaError](reason); !ok || schema.Have != 9999 {
			t.Errorf("the reason is %v", reason)
		}
	case <-time.After(testtier.HangGuard):
		t.Fatal("the gateway keeps its lock")
	}
}

func TestSchemasAreSeparateDeployments(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	execute(t, url, `create schema "it's"`)
	for _, url := range []string{url, url + "&pool_max_conns=3&search_path=%22it's%22"} {
		if err := postgres.Migrate(t.Context(), url, slog.New(slog.DiscardHandler)); err != nil {
			t.Fatal(err)
		}
		lock, err := open(t, url, postgres.Options{}).LockSingleGateway(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = lock.Close() })
	}
}

func TestStatementThatKeepsFailingIsLogged(t *testing.T) {
	t.Parallel()
	url := withTables(t).URL()
	var text strings.Builder
	s := open(t, url, postgres.Options{Log: slog.New(slog.NewTextHandler(&text, nil))})
	execute(t, url, "alter table positions rename to moved")
	for range 10 {
		_, _, _ = s.Position(t.Context(), "identity", "address")
	}
	if strings.Count(text.String(), "keeps failing") != 1 || !strings.Contains(text.String(), "does not exist") {
		t.Errorf("the log:\n%s", &text)
	}
}

func TestOnlyANewDatabaseIsFinalByItself(t *testing.T) {
	t.Parallel()
	ctx, log, url := t.Context(), slog.New(slog.DiscardHandler), testservices.Postgres(t).URL()
	migrateAndRequire := func() error {
		t.Helper()
		if err := postgres.Migrate(ctx, url, log); err != nil {
			t.Fatal(err)
		}
		return open(t, url, postgres.Options{}).RequireFinal(ctx, migrate.LastExclusive+1, "the feature")
	}
	if err := migrateAndRequire(); err != nil {
		t.Errorf("a new database: %v", err)
	}
	for _, version := range []int64{migrate.LastExclusive, migrate.LastExclusive - 1} {
		revertTo(t, url, version)
		notFinal, ok := errors.AsType[*store.NotFinalError](migrateAndRequire())
		if !ok || !strings.Contains(notFinal.Error(), "gateway migrate finalize") {
			t.Errorf("from version %d: %v", version, notFinal)
		}
	}
	lockShared(t, url) // A gateway of this release is no obstacle.
	for range 2 {
		if err := errors.Join(postgres.Finalize(ctx, url, log), migrateAndRequire()); err != nil {
			t.Errorf("after the finalisation: %v", err)
		}
	}
}

func TestGatewayRunsOnTheSchemaOfTheNextRelease(t *testing.T) {
	t.Parallel()
	ctx, log, url := t.Context(), slog.New(slog.DiscardHandler), withTables(t).URL()
	execute(t, url, `insert into gateway_schema_additions (version_id, is_applied) values (9999, true);
		delete from gateway_schema_version where version_id > 40`)
	if err := errors.Join(postgres.Migrate(ctx, url, log), postgres.Finalize(ctx, url, log)); err != nil {
		t.Fatal(err)
	}
	_ = lockShared(t, url).Close()
	err := postgres.Revert(ctx, url, migrate.LastExclusive, log)
	if schema, ok := errors.AsType[*store.SchemaError](err); !ok || schema.Have != 9999 {
		t.Errorf("reverting below an unknown migration: %v", err)
	}
}
