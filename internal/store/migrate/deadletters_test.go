//go:build integration

package migrate_test

import (
	"database/sql"
	"errors"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
)

func TestRollbackLosesNoDeadLetter(t *testing.T) {
	migratetest.AddLater(t, 1)
	each(t, func(t *testing.T, engine migrate.Engine, db *sql.DB) {
		ctx := t.Context()
		exec := func(statement string, args ...any) {
			t.Helper()
			if _, err := db.ExecContext(ctx, statement, args...); err != nil {
				t.Fatal(err)
			}
		}
		if err := migrate.Up(ctx, engine, db); err != nil {
			t.Fatal(err)
		}
		add := func(position int, state string) {
			exec(`insert into dead_letters values ($1, null, 0, 0, 0, 0, 0, 0, 0, $2, '', '', '', '', '', '', '', '', null, null)`, position, state)
		}
		// The stream has the dead letters from 110 to 119.
		exec(`insert into dead_letter_mark values (1, 10, 20, 100, 0, 0, 1)`)
		add(110, "")
		add(119, "")
		add(121, "purged")
		before, _ := migrate.Status(ctx, engine, db)
		for _, position := range []int{109, 120} {
			add(position, "")
			if err := migrate.To(ctx, engine, db, migrate.Baseline, silent); !errors.Is(err, migrate.ErrDeadLetters) {
				t.Fatalf("with a dead letter at %d: %v", position, err)
			}
			if after, err := migrate.Status(ctx, engine, db); err != nil || !slices.Equal(before, after) {
				t.Errorf("the refusal has changed the migrations: %v", err)
			}
			exec(`delete from dead_letters where position = $1`, position)
		}
		if err := migrate.To(ctx, engine, db, migrate.Baseline, silent); err != nil {
			t.Error(err)
		}
	})
}
