//go:build integration

package migrate_test

import (
	"database/sql"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
)

// beforeUsage is a released schema version without counts of usage and without a table of conversations.
const beforeUsage = 21

func TestDataOfAnEarlierSchemaCountsAgainstTheQuota(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, engine migrate.Engine, db *sql.DB) {
		ctx := t.Context()
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		exec := func(statement string, args ...any) {
			t.Helper()
			_, err := db.ExecContext(ctx, statement, args...)
			must(err)
		}
		wantUsage := func(want string) {
			t.Helper()
			var got string
			must(db.QueryRowContext(ctx, `select coalesce(string_agg(line, ', ' order by line), '') from (select workspace || ' ' || kind || ' ' || sum(bytes) as line
				from workspace_usage group by workspace, kind having sum(bytes) <> 0) as lines`).Scan(&got))
			if got != want {
				t.Errorf("the usage is %q, want %q", got, want)
			}
		}
		must(migratetest.UpTo(ctx, engine, db, beforeUsage))
		empty := func(n int) string { return strings.Repeat("'', ", n) }
		exec(`insert into tasks values ('a', '', 'w', 'us::u::1', '', 'i', 'pool', `+empty(5)+`0, 0, 1, `+empty(8)+`'{}', $1, 1,
			'queued', 1, `+empty(11)+`1, 0, 0, 0, 0, 0, 1, 1, '', 0, '', '', 'us::u::', 0)`, make([]byte, 10_000))
		exec(`insert into task_events values ('a', 2, 1, 'input', '', '', $1, 1, 0, 0, 5128, 0)`, make([]byte, 5000))
		exec(`insert into kv_accounts values ('workspace w', 1, 2048), ('implementation i', 1, 1024)`)
		exec(`insert into cards values ('w', 'i', '', 0, $1, '', 1, $1)`, make([]byte, 100))
		exec(`insert into grants values ('g', 'g', '', 0, `+empty(7)+`$1, '{}', 1, 1, 1, 0, 0, '', '', 1)`, "\nw\nother\n")

		must(migrate.Up(ctx, engine, db))
		wantUsage("w cards 456, w grants 514, w keys 2048, w task_events 5128, w tasks 11026")
		for _, table := range []string{"tasks", "kv_accounts", "cards", "grants"} {
			exec("delete from " + table)
		}
		wantUsage("")
	})
}
