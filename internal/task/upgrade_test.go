package task

import (
	"context"
	"database/sql"
	"errors"
	"path/filepath"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/sqlitefile"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
)

// upgradedFrom returns a store that has had some tasks in an earlier schema, and was then migrated.
func upgradedFrom(t *testing.T, version int64, tasks []store.Task) store.Store {
	t.Helper()
	ctx, source := t.Context(), filepath.Join(t.TempDir(), "source.db")
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	sourceFile := sqlitetest.Open(t, source)
	rows, err := sqlite.Open(ctx, sourceFile, sqlite.Options{})
	must(err)
	for _, task := range tasks {
		_, _, err := storetest.CreateTask(ctx, rows, task)
		must(err)
	}
	must(errors.Join(rows.Close(), sourceFile.Close()))

	file, err := sqlitefile.Open(filepath.Join(t.TempDir(), "aether.db"))
	must(err)
	t.Cleanup(func() { _ = file.Close() })
	must(file.Exclusive(ctx, func(db *sql.DB) error {
		return errors.Join(migratetest.UpTo(ctx, migrate.SQLite, db, version), migratetest.CopyRows(ctx, db, source, "tasks"))
	}))
	must(sqlite.Migrate(ctx, file))
	upgraded, err := sqlite.Open(ctx, file, sqlite.Options{})
	must(err)
	t.Cleanup(func() { _ = upgraded.Close() })
	return upgraded
}

func TestUpgradeRecoversStrandedTasksAndCountsOpenOnes(t *testing.T) {
	t.Parallel()
	const beforeRecovery = 15 // the schema version
	ctx := context.Background()
	tasks := []store.Task{
		{ID: "running", Mode: store.TaskTargeted, State: store.TaskRunning},
		{ID: "own", Mode: store.TaskSelf, State: store.TaskAssigned},
		{ID: "waiting", Mode: store.TaskTargeted, State: store.TaskWaitingInput, Wait: &store.Wait{}, ResumeTo: store.TaskRunning},
	}
	for i := range tasks {
		tasks[i].Workspace, tasks[i].AssignedTo, tasks[i].MaxAttempts = "w", agent, 1
	}
	db := upgradedFrom(t, beforeRecovery, tasks)

	if n, err := db.OpenTasks(ctx, "w"); n != 3 || err != nil {
		t.Errorf("%d open tasks, %v", n, err)
	}
	leases := local.New(nil)
	net := rpc.NewPeers(leases, nil)
	defer net.Close()
	s := New(Options{Store: db, Router: &fakeRouter{}, Peers: net, Presence: leases})
	defer s.Close()
	runJobs(t, s, dispatchJob)
	if found, err := machinetest.FindStranded(ctx, db, func(store.Task) bool { return false }); len(found) > 0 || err != nil {
		t.Errorf("stranded: %v, %v", found, err)
	}
}
