//go:build integration

package cli

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestRollbackNeedsStoppedGateways(t *testing.T) {
	v := migratetest.AddLater(t, 3)
	url := testservices.Postgres(t).URL()
	environ := []string{"AETHER_POSTGRES_URL=" + url}
	succeed(t, environ, "migrate", "up")
	gateway, err := postgres.Open(t.Context(), url, postgres.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer gateway.Close()
	lock, err := gateway.LockSharedGateway(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	code, _, stderr := command(environ, "", "migrate", "down")
	status := succeed(t, environ, "migrate", "status")
	if code != 1 || !strings.Contains(stderr, "stop all gateways") || strings.Contains(status, "not applied") {
		t.Errorf("beside a gateway: exit %d\n%s%s", code, stderr, status)
	}
	if strings.Count(stderr, "postgres: migrate:") != 1 {
		t.Errorf("the error does not name the operation once: %s", stderr)
	}
	_ = lock.Close()

	const belowBaseline = "the migrations up to version 67 cannot be rolled back"
	for _, step := range []struct{ args, want string }{
		{fmt.Sprint("down --yes --to ", v+1), fmt.Sprint("schema version ", v+1)},
		{fmt.Sprint("down --to ", v+1), fmt.Sprint("schema version ", v+1)},
		{fmt.Sprint("down --to ", v+2), fmt.Sprint("--to must not exceed ", v+1)},
		{"down --to=-1", belowBaseline},
		{"down --to 66", belowBaseline},
		{"down", fmt.Sprint("schema version ", v)},
		{"down --to 67", "--yes"},
		{"down --to 67 --yes", "schema version 67"},
		{"down", belowBaseline},
		{"up", fmt.Sprintf("applying a migration name=%03d_later", v+1)},
		{"up", "When you no longer need a rollback, run `gateway migrate finalize`"},
		{"status", "_later.sql  (additive, not final)"},
		{"finalize", fmt.Sprintf("schema version %d is final", v+3)},
	} {
		_, stdout, stderr := command(environ, "", strings.Fields("migrate "+step.args)...)
		if !strings.Contains(stdout+stderr, step.want) {
			t.Errorf("migrate %s: want %q in\n%s%s", step.args, step.want, stdout, stderr)
		}
	}
}

func TestMigrationNamesTheSessionThatBlocksIt(t *testing.T) {
	t.Parallel()
	url := postgresWithSchema(t, 21, 21)
	environ := []string{"AETHER_POSTGRES_URL=" + url}
	reader, err := pgx.Connect(t.Context(), url+"&application_name=report")
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close(context.Background())
	if _, err := reader.Exec(t.Context(), "begin; select from tasks"); err != nil {
		t.Fatal(err)
	}

	migration := begin(t, environ, "migrate", "up")
	deadline := time.Now().Add(testtier.HangGuard)
	for !strings.Contains(migration.stderr.String(), "waits for") && time.Now().Before(deadline) {
		time.Sleep(10 * time.Millisecond)
	}
	for _, want := range []string{fmt.Sprint("pid ", reader.PgConn().PID()), "report, idle in transaction"} {
		if !strings.Contains(migration.stderr.String(), want) {
			t.Errorf("the log lacks %q:\n%s", want, migration.stderr)
		}
	}
	if _, err := reader.Exec(t.Context(), "rollback"); err != nil {
		t.Fatal(err)
	}
	_, _ = io.Copy(io.Discard, migration.stdout)
	if code := <-migration.exit; code != 0 {
		t.Errorf("exit %d after the reader has ended:\n%s", code, migration.stderr)
	}
}
