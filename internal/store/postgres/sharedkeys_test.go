//go:build integration

package postgres_test

import (
	"context"
	"database/sql"
	"errors"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// Two gateways insert the same keys under different ids. The store would repeat a transaction after a deadlock, but
// only after PostgreSQL has stalled both groups for a second.
func TestNewTasksTakeTheirSharedKeysInOneOrder(t *testing.T) {
	t.Parallel()
	ctx, url := t.Context(), withTables(t).URL()
	s := open(t, url, postgres.Options{})
	newTask := func(id, sharedKey string) store.Task {
		return store.Task{ID: id, Mode: store.TaskPool, State: store.TaskQueued, MaxAttempts: 1, SharedKey: sharedKey}
	}
	for _, id := range []string{"rival a", "rival b"} {
		if _, _, err := storetest.CreateTask(ctx, s, newTask(id, "")); err != nil {
			t.Fatal(err)
		}
	}
	writes, done := []*store.TaskWrite{{Task: newTask("1", "b"), Create: true}, {Task: newTask("2", "a"), Create: true}}, make(chan error, 1)
	err := postgres.WithDB(ctx, url, func(ctx context.Context, db *sql.DB) error {
		tx, err := db.BeginTx(ctx, nil)
		if err != nil {
			return err
		}
		defer func() { _ = tx.Rollback() }()
		if _, err := tx.ExecContext(ctx, "update tasks set shared_key = 'a' where id = 'rival a'"); err != nil {
			return err
		}
		go func() { done <- s.SaveTasks(t.Context(), writes) }()
		if err := (&rival{t: t, db: db}).untilBlocked(ctx, 1, done); err != nil {
			return err
		}
		// The group waits for the lower key, so it must not hold the higher one.
		if _, err := tx.ExecContext(ctx, "set local lock_timeout = 50; update tasks set shared_key = 'b' where id = 'rival b'"); err != nil {
			return err
		}
		return errors.Join(tx.Commit(), <-done)
	})
	if err != nil {
		t.Fatal(err)
	}
	if writes[0].Done || writes[1].Done {
		t.Error("a task was created with a key that the rival has taken")
	}
}
