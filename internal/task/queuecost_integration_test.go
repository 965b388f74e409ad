//go:build integration

package task

import (
	"context"
	"database/sql"
	"encoding/json"
	"testing"

	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

func TestCallsCostNoMoreRowsInALongQueueOnPostgres(t *testing.T) {
	eachCrowd(t, func(t *testing.T, caller string) {
		err := postgres.WithDB(t.Context(), testservices.Postgres(t).URL(), func(ctx context.Context, db *sql.DB) error {
			c := &callCosts{t: t}
			c.filled = func() { c.exec("analyze tasks") }
			c.meter = &meter{db: db, lateral: true, inspect: func(query string, args []any) {
				var text []byte
				var plans []struct{ Plan plan }
				if err := db.QueryRow("explain (analyze, format json) "+query, args...).Scan(&text); err != nil || json.Unmarshal(text, &plans) != nil {
					t.Errorf("explain %s: %v", query, err)
					return
				}
				c.read += plans[0].Plan.rowsRead()
			}}
			err := migrate.Up(ctx, migrate.Postgres, db)
			if err == nil {
				c.compare(caller, 1)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}
