//go:build integration

package cli

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/app"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// beforeBaseline is the newest schema version of a release that lacks the baseline.
const beforeBaseline = 62

// postgresWithSchema returns the URL of a database whose migrations are final up to one version, and applied up to another.
func postgresWithSchema(t *testing.T, final, applied int64) string {
	t.Helper()
	url := testservices.Postgres(t).URL()
	noError(t, postgres.WithDB(t.Context(), url, func(ctx context.Context, db *sql.DB) error {
		return errors.Join(migratetest.UpTo(ctx, migrate.Postgres, db, final), migrate.To(ctx, migrate.Postgres, db, applied, slog.New(slog.DiscardHandler)))
	}))
	return url
}

// siteOn returns a deployment whose database is at url.
func siteOn(t *testing.T, url string) site {
	t.Helper()
	return initSite(t).with("AETHER_POSTGRES_URL=" + url)
}

func (s site) migrationStatus() string {
	s.t.Helper()
	return succeed(s.t, s.environ, "migrate", "status")
}

// wantFinalBaseline checks what `migrate status` says about the baseline.
func (s site) wantFinalBaseline() {
	s.t.Helper()
	line := strings.Split(s.migrationStatus(), "\n")[migrate.Baseline-1]
	if strings.Contains(line, "not applied") || strings.Contains(line, "not final") {
		s.t.Errorf("the baseline has the status %q", line)
	}
}

func TestFinalBaselineNeedsNothing(t *testing.T) {
	t.Parallel()
	latest, err := migrate.Latest(migrate.Postgres)
	noError(t, err)
	s := siteOn(t, postgresWithSchema(t, migrate.Baseline, latest))
	before := s.migrationStatus()
	s.serve("--migrate").stop(t) // pairs the new directory
	s.serve()
	s.expect(0, "0 migrations applied", "migrate", "up")
	if after := s.migrationStatus(); after != before {
		t.Errorf("the status has changed from\n%s\nto\n%s", before, after)
	}
}

func TestBaselineThatIsNotFinalNeedsAMigration(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	s := siteOn(t, url)
	s.serve("--migrate").stop(t)
	undoFinalisation := fmt.Sprintf("delete from %s where version_id > %d", migrate.VersionTable, beforeBaseline)

	inPostgres(t, url, undoFinalisation)
	s.expect(1, `version 67 is not final, and this gateway needs that: run "gateway migrate up"`, "serve")
	s.expect(1, "version 67 is not final", "doctor")
	s.expect(0, "finalising the schema", "migrate", "up")
	s.wantFinalBaseline()
	s.serve().stop(t)

	inPostgres(t, url, undoFinalisation)
	s.serve("--migrate")
	s.wantFinalBaseline()
}

func TestBaselineIsNotFinalisedBesideAGatewayThatLacksIt(t *testing.T) {
	t.Parallel()
	url := postgresWithSchema(t, beforeBaseline, migrate.Baseline)
	s := siteOn(t, url)
	before := s.migrationStatus()
	old := migratetest.RunGateway(t, url, beforeBaseline)
	migratetest.RunGateway(t, url, migrate.Baseline)
	refusal := "upgrade or stop it, and try again (" + old.Session()
	s.expect(1, refusal, "migrate", "up")
	s.expect(1, refusal, "serve", "--migrate")
	if after := s.migrationStatus(); after != before {
		t.Errorf("a refused migration has changed the status to\n%s", after)
	}
	old.Stop()
	s.expect(0, "", "migrate", "up")
	s.wantFinalBaseline()
}

func TestSchemaBelowTheBaselineNeedsStoppedGateways(t *testing.T) {
	t.Parallel()
	url := postgresWithSchema(t, beforeBaseline, beforeBaseline)
	s := siteOn(t, url)
	old := migratetest.RunGateway(t, url, beforeBaseline)
	refusal := "stop all gateways, then migrate (" + old.Session()
	s.expect(1, refusal, "migrate", "up")
	s.expect(1, refusal, "serve", "--migrate")
	s.expect(1, "stop all gateways, then run `gateway migrate up`", "doctor")
	old.Stop()
	s.expect(0, "migrations applied", "migrate", "up")
	s.wantFinalBaseline()
	s.serve("--migrate")
}

func TestDirectoryBelowTheBaselineIsCopiedAndMigrated(t *testing.T) {
	t.Parallel()
	cfg, err := config.Load(config.Options{Mode: config.Dev})
	noError(t, err)
	for _, version := range []int64{14, migrate.LastExclusive, beforeBaseline} {
		t.Run(fmt.Sprint(version), func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			onSQLite(t, dir, func(db *sql.DB) error {
				noError(t, migratetest.UpTo(t.Context(), migrate.SQLite, db, version))
				_, err := db.ExecContext(t.Context(), "insert into settings (name, value, changed_at) values ('placement', $1, 1)", gateway.Placement(cfg).Fingerprint())
				return err
			})
			launchDev(t, dir).stop(t)

			rollback := t.TempDir()
			noError(t, os.Rename(filepath.Join(dir, fmt.Sprint("aether.db.schema-", version)), filepath.Join(rollback, app.DevStateFile)))
			kept, err := app.ReadDirectory(t.Context(), rollback)
			noError(t, err)
			defer kept.Close()
			if kept.Record.Schema != version || !kept.Record.HoldsStore() {
				t.Errorf("the copy has %+v", kept.Record)
			}
		})
	}
}
