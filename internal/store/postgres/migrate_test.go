//go:build integration

package postgres_test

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

func lockShared(t *testing.T, url string) *postgres.GatewayLock {
	t.Helper()
	lock, err := open(t, url, postgres.Options{}).LockSharedGateway(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = lock.Close() })
	return lock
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

func TestGatewayRunsOnTheSchemaOfTheNextRelease(t *testing.T) {
	t.Parallel()
	ctx, log, url := t.Context(), slog.New(slog.DiscardHandler), withTables(t).URL()
	execute(t, url, `insert into gateway_schema_additions (version_id, is_applied) values (9999, true);
		delete from gateway_schema_version where version_id > 40`)
	if err := errors.Join(postgres.Migrate(ctx, url, log), postgres.Finalize(ctx, url, log)); err != nil {
		t.Fatal(err)
	}
	_ = lockShared(t, url).Close()
	err := postgres.Revert(ctx, url, migrate.Baseline, log)
	if schema, ok := errors.AsType[*store.SchemaError](err); !ok || schema.Have != 9999 {
		t.Errorf("reverting below an unknown migration: %v", err)
	}
}
