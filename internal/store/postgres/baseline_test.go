//go:build integration

package postgres_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

var silent = slog.New(slog.DiscardHandler)

// withSchema returns the URL of a database whose migrations are final up to one version, and applied up to another.
func withSchema(t *testing.T, final, applied int64) string {
	t.Helper()
	url := testservices.Postgres(t).URL()
	err := postgres.WithDB(t.Context(), url, func(ctx context.Context, db *sql.DB) error {
		return errors.Join(migratetest.UpTo(ctx, migrate.Postgres, db, final), migrate.To(ctx, migrate.Postgres, db, applied, silent))
	})
	if err != nil {
		t.Fatal(err)
	}
	return url
}

func wantVersions(t *testing.T, url string, final, applied int64) {
	t.Helper()
	var got migrate.Versions
	err := postgres.WithDB(t.Context(), url, func(ctx context.Context, db *sql.DB) (err error) {
		got, err = migrate.ReadVersions(ctx, migrate.Postgres, func(ctx context.Context, query string, dest *int64) error {
			return db.QueryRowContext(ctx, query).Scan(dest)
		})
		return err
	})
	if err != nil || got.Final != final || got.Applied != applied {
		t.Fatalf("got %+v, want version %d final and %d applied: %v", got, final, applied, err)
	}
}

func latest(t *testing.T) int64 {
	t.Helper()
	version, err := migrate.Latest(migrate.Postgres)
	if err != nil {
		t.Fatal(err)
	}
	return version
}

// wantRefusal checks that an error names a gateway's session, and that a starting gateway would not retry it.
func wantRefusal(t *testing.T, err, want error, g *migratetest.Gateway) {
	t.Helper()
	if !errors.Is(err, want) || !strings.Contains(err.Error(), g.Session()) || postgres.IsTransient(err) {
		t.Fatalf("got %v, want the permanent error %q with %q", err, want, g.Session())
	}
}

func TestMigrationFailsWhileAGatewayServes(t *testing.T) {
	t.Parallel()
	for _, x := range []struct {
		final, applied int64 // the gateway knows the final migrations
		want           error
	}{
		{14, 14, postgres.ErrEarlierRelease},
		{33, 33, postgres.ErrEarlierRelease},
		{40, 40, postgres.ErrEarlierRelease},
		{62, 62, postgres.ErrEarlierRelease},
		// A migration was interrupted, and the gateway has started again.
		{40, 50, postgres.ErrEarlierRelease},
		{40, migrate.Baseline, postgres.ErrOlderGateways},
		{62, migrate.Baseline, postgres.ErrOlderGateways},
	} {
		t.Run(fmt.Sprintf("%d final and %d applied", x.final, x.applied), func(t *testing.T) {
			t.Parallel()
			url := withSchema(t, x.final, x.applied)
			old := migratetest.RunGateway(t, url, x.final)
			wantRefusal(t, postgres.Migrate(t.Context(), url, silent), x.want, old)
			wantVersions(t, url, x.final, x.applied)

			old.Stop()
			var starting sync.WaitGroup
			for range 3 {
				starting.Go(func() {
					if err := postgres.Migrate(t.Context(), url, silent); err != nil {
						t.Errorf("several at once: %v", err)
					}
				})
			}
			starting.Wait()
			wantVersions(t, url, migrate.Baseline, latest(t))
			lockShared(t, url)
			if err := postgres.Migrate(t.Context(), url, silent); err != nil {
				t.Errorf("without a pending migration: %v", err)
			}
		})
	}
}

func TestStoreOpensOnlyIfTheBaselineIsFinal(t *testing.T) {
	t.Parallel()
	url := withSchema(t, migrate.Baseline-1, latest(t))
	_, err := postgres.Open(t.Context(), url, postgres.Options{Timeout: hangGuard})
	if schema, ok := errors.AsType[*store.SchemaError](err); !ok || !schema.NotFinal || postgres.IsTransient(err) {
		t.Fatalf("got %v", err)
	}
	migratetest.RunGateway(t, url, migrate.Baseline)
	if err := postgres.Migrate(t.Context(), url, silent); err != nil {
		t.Fatal(err)
	}
	lockShared(t, url)
}

func TestLaterMigrationIsNotFinalByItself(t *testing.T) {
	later := migratetest.AddLater(t, 1) + 1
	ctx := t.Context()
	requireFinal := func(url string) error {
		return open(t, url, postgres.Options{}).RequireFinal(ctx, later, "the feature")
	}
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}

	url := withSchema(t, 62, 62)
	must(postgres.Migrate(ctx, url, silent))
	wantVersions(t, url, migrate.Baseline, later)

	url = withSchema(t, 62, migrate.Baseline)
	previous := migratetest.RunGateway(t, url, migrate.Baseline)
	if _, pending := errors.AsType[*store.SchemaError](postgres.Finalize(ctx, url, silent)); !pending {
		t.Error("a pending migration does not prevent the finalisation")
	}
	must(postgres.Migrate(ctx, url, silent))
	wantVersions(t, url, migrate.Baseline, later)
	notFinal, ok := errors.AsType[*store.NotFinalError](requireFinal(url))
	if !ok || !strings.Contains(notFinal.Error(), "gateway migrate finalize") {
		t.Errorf("before the finalisation: %v", notFinal)
	}
	lockShared(t, url) // A gateway of this release is no obstacle.
	wantRefusal(t, postgres.Finalize(ctx, url, silent), postgres.ErrOlderGateways, previous)
	previous.Stop()
	for range 2 {
		must(errors.Join(postgres.Finalize(ctx, url, silent), requireFinal(url)))
	}

	url = testservices.Postgres(t).URL()
	must(postgres.Migrate(ctx, url, silent))
	wantVersions(t, url, later, later) // a new database
}
