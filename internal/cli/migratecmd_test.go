package cli

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestRollbackNeedsStoppedGateways(t *testing.T) {
	t.Parallel()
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

	for _, step := range []struct{ args, want string }{
		{"down --to 30", "schema version 30"},
		{"down --to 30", "schema version 30"},
		{"down --to 31", "--to must be 0 to 30"},
		{"down --to=-1", "--to must be 0 to 30"},
		{"down", "schema version 29"},
		{"up", "applying a migration name=031_"},
	} {
		_, stdout, stderr := command(environ, "", strings.Fields("migrate "+step.args)...)
		if !strings.Contains(stdout+stderr, step.want) {
			t.Errorf("migrate %s: want %q in\n%s%s", step.args, step.want, stdout, stderr)
		}
	}
}

func TestMigrationNamesTheSessionThatBlocksIt(t *testing.T) {
	t.Parallel()
	url := testservices.Postgres(t).URL()
	environ := []string{"AETHER_POSTGRES_URL=" + url}
	succeed(t, environ, "migrate", "up")
	succeed(t, environ, "migrate", "down", "--to", "21")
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
