//go:build integration

package postgres_test

import (
	"os"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestHistoryChangesWithARestoreUnderAnOpenStore(t *testing.T) {
	t.Parallel()
	db := testservices.NewPostgres(t)
	up(t, db.URL())
	s := open(t, db.URL(), postgres.Options{})
	first := s.History()
	if other := open(t, db.URL(), postgres.Options{}).History(); first == "" || other != first {
		t.Errorf("two gateways have the histories %q and %q", first, other)
	}

	// A copy of the server's files has the same tables. Its first query already knows the new history.
	db.Kill()
	db.Start()
	if _, _, err := s.Position(t.Context(), "ag::w::a::1", "ag::w::a::1"); err != nil {
		t.Fatal(err)
	}
	second := s.History()
	if second == first {
		t.Error("another start of the server has the same history")
	}

	// This restore breaks no connection.
	restore := testservices.Command(t.TempDir(), []string{"PATH=" + os.Getenv("PATH")}, "sh", "-ec", `pg_dump -Fc -f dump "$0"; pg_restore --clean --if-exists --single-transaction -d "$0" dump`, db.URL())
	if out, err := restore.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if err := s.Ping(t.Context()); err != nil || s.History() == second {
		t.Errorf("the restored dump has the same history; the ping returns %v", err)
	}
}

func TestACopyOfADatabaseHasAnotherHistory(t *testing.T) {
	t.Parallel()
	if a, b := open(t, withTables(t).URL(), postgres.Options{}), open(t, withTables(t).URL(), postgres.Options{}); a.History() == b.History() {
		t.Error("two copies of a template have the same history")
	}
}
