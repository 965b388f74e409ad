//go:build integration

package migrate_test

import (
	"database/sql"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/migrate/migratetest"
)

func TestConversationsOfAnEarlierSchemaAreListed(t *testing.T) {
	t.Parallel()
	each(t, func(t *testing.T, engine migrate.Engine, db *sql.DB) {
		ctx := t.Context()
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		must(migratetest.UpTo(ctx, engine, db, beforeUsage))
		empty := func(n int) string { return strings.Repeat("'', ", n) }
		for i, call := range []struct{ owner, context, spec, payload string }{
			{"us::u::", "trip", "{}", "Paris"},
			{"us::u::", "trip", "{}", "Rome"},
			{"us::v::", "trip", `{"media_type":"text/markdown"}`, strings.Repeat("x", 300)},
			{"us::u::", "data", `{"media_type":"application/json"}`, "{}"},
			{"us::u::", "empty", "{}", ""},
			{"us::u::", "", "{}", "no conversation"},
			{"", "task", "{}", "no call"},
		} {
			_, err := db.ExecContext(ctx, `insert into tasks values ($1, '', 'w', 'us::u::1', '', 'i', 'pool', '', '', $2, '', '', 0, 0, 1, `+empty(8)+`$3, $4, $5,
				'queued', 1, `+empty(11)+`1, 0, 0, 0, 0, 0, 1, 1, '', 0, '', '', $6, 0)`, fmt.Sprint(i), call.context, call.spec, []byte(call.payload), i+1, call.owner)
			must(err)
		}
		must(migrate.Up(ctx, engine, db))

		rows, err := db.QueryContext(ctx, `select owner, context_id, title, used_at from conversations order by used_at`)
		must(err)
		defer rows.Close()
		var got []string
		for rows.Next() {
			var owner, context, title, used string
			must(rows.Scan(&owner, &context, &title, &used))
			got = append(got, owner+"|"+context+"|"+title+"|"+used)
		}
		must(rows.Err())
		if want := []string{"us::u::|trip|Paris|2", "us::v::|trip|" + strings.Repeat("x", 256) + "|3", "us::u::|data||4", "us::u::|empty||5"}; !slices.Equal(got, want) {
			t.Errorf("the conversations are %q, want %q", got, want)
		}
	})
}
