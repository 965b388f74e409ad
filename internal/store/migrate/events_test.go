package migrate_test

import (
	"database/sql"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
)

// Release 0.2.0 leaves status events to triggers, so it must not write to a schema without them.
func TestEarlierReleaseStoresATransitionWithItsEventOrFails(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, engine migrate.Engine, db *sql.DB) {
		ctx := t.Context()
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		move := func(state string) error {
			_, err := db.ExecContext(ctx, `update tasks set state = $1, step = 'id of the write'`, state)
			return err
		}
		must(migrate.Up(ctx, engine, db))
		steps, err := migrate.Status(ctx, engine, db)
		must(err)
		for range len(steps) - secondRelease {
			must(migratetest.Down(ctx, engine, db))
		}
		empty := func(n int) string { return strings.Repeat("'', ", n) }
		_, err = db.ExecContext(ctx, `insert into tasks values ('a', '', 'w', 'us::u::1', '', 'i', 'pool', `+empty(5)+`0, 0, 1, `+empty(8)+`'{}', $1, 1,
			'queued', 1, `+empty(11)+`1, 0, 0, 0, 0, 0, 1, 1, '', 0, '', '', 'us::u::', 0)`, []byte("payload"))
		must(err)
		must(move("running"))
		must(migrate.Up(ctx, engine, db))
		if move("completed") == nil {
			t.Error("the earlier release has changed a task after the migration")
		}
		var history string
		must(db.QueryRowContext(ctx, `select string_agg(name, ' ' order by seq) from task_events`).Scan(&history))
		if history != "queued running" {
			t.Errorf("the history is %q", history)
		}
	})
}
