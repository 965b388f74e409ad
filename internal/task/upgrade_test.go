package task

import (
	"context"
	"database/sql"
	"path/filepath"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/task/machine/machinetest"
)

func TestUpgradeRecoversStrandedTasksAndCountsOpenOnes(t *testing.T) {
	t.Parallel()
	const recovery = 16 // the migration
	ctx := context.Background()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "aether.db"))
	defer func() { _ = file.Close() }()
	db, err := sqlite.Open(ctx, file, sqlite.Options{})
	must(err)
	defer func() { _ = db.Close() }()
	for _, old := range []store.Task{
		{ID: "running", Mode: store.TaskTargeted, State: store.TaskRunning},
		{ID: "own", Mode: store.TaskSelf, State: store.TaskAssigned},
		{ID: "waiting", Mode: store.TaskTargeted, State: store.TaskWaitingInput, Wait: "{}", ResumeTo: store.TaskRunning},
	} {
		old.Workspace, old.AssignedTo, old.MaxAttempts = "w", agent, 1
		_, _, err := storetest.CreateTask(ctx, db, old)
		must(err)
	}
	must(file.Exclusive(ctx, func(db *sql.DB) error {
		steps, err := migrate.Status(ctx, migrate.SQLite, db)
		for i := 0; i < len(steps) && err == nil; i++ {
			if steps[i].Version >= recovery {
				err = migratetest.Down(ctx, migrate.SQLite, db)
			}
		}
		return err
	}))
	must(sqlite.Migrate(ctx, file))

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
