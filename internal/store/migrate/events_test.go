//go:build integration

package migrate_test

import (
	"database/sql"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
)

// In the earlier schema, triggers store the status events. A statement that relies on them must fail once they are gone.
func TestTransitionIsStoredWithItsEventOrFails(t *testing.T) {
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
		must(migratetest.UpTo(ctx, engine, db, beforeUsage))
		empty := func(n int) string { return strings.Repeat("'', ", n) }
		_, err := db.ExecContext(ctx, `insert into tasks values ('a', '', 'w', 'us::u::1', '', 'i', 'pool', `+empty(5)+`0, 0, 1, `+empty(8)+`'{}', $1, 1,
			'queued', 1, `+empty(11)+`1, 0, 0, 0, 0, 0, 1, 1, '', 0, '', '', 'us::u::', 0)`, []byte("payload"))
		must(err)
		must(move("running"))
		must(migrate.Up(ctx, engine, db))
		if move("completed") == nil {
			t.Error("a task has changed without its event after the migration")
		}
		var history string
		must(db.QueryRowContext(ctx, `select string_agg(name, ' ' order by seq) from task_events`).Scan(&history))
		if history != "queued running" {
			t.Errorf("the history is %q", history)
		}
	})
}
