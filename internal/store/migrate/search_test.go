//go:build integration

package migrate_test

import (
	"database/sql"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
)

// beforeSearchUsage is a released schema version in which search entries have no workspace.
const beforeSearchUsage = 43

func TestSearchEntriesWithoutAWorkspaceStayAndCountOnceRenewed(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, engine migrate.Engine, db *sql.DB) {
		ctx := t.Context()
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		exec := func(statement string) {
			t.Helper()
			_, err := db.ExecContext(ctx, statement)
			must(err)
		}
		want := func(wantMatches, wantBytes int) {
			t.Helper()
			search := `select count(*) from call_words where string_to_array(terms, ' ') @> array['order']`
			if engine == migrate.SQLite {
				search = `select count(*) from call_words_by_term where call_words_by_term match 'order'`
			}
			var matches, bytes int
			must(db.QueryRowContext(ctx, search).Scan(&matches))
			must(db.QueryRowContext(ctx, `select coalesce(sum(bytes), 0) from workspace_bytes`).Scan(&bytes))
			if matches != wantMatches || bytes != wantBytes {
				t.Errorf("%d entries match and %d bytes count, want %d and %d", matches, bytes, wantMatches, wantBytes)
			}
		}
		must(migratetest.UpTo(ctx, engine, db, beforeSearchUsage))
		exec(`insert into call_words (task_id, ended_at, terms) values ('a', 1, 'order'), ('b', 1, 'order late')`)

		must(migrate.Up(ctx, engine, db))
		exec(`insert into call_words (task_id, ended_at, terms) values ('c', 1, 'order')`)
		want(3, 0)
		exec(`update call_words set workspace = 'w' where task_id in ('a', 'b')`)
		want(3, 2*len("order"+"order late"))
		exec(`update call_words set terms = 'order paid twice' where task_id in ('b', 'c')`)
		want(3, 2*len("order"+"order paid twice"))
		exec(`delete from call_words where task_id in ('a', 'c')`)
		want(1, 2*len("order paid twice"))
	})
}
