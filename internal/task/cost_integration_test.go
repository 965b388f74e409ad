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
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestQueueLengthCostsNoStatementsOrRowsOnPostgres(t *testing.T) {
	t.Parallel()
	err := postgres.WithDB(context.Background(), testservices.Postgres(t).URL(), func(ctx context.Context, db *sql.DB) error {
		if err := migrate.Up(ctx, migrate.Postgres, db); err != nil {
			return err
		}
		total := 0.0
		m := &meter{db: db, lateral: true, inspect: func(query string, args []any) {
			var text []byte
			var plans []struct{ Plan plan }
			if err := db.QueryRow("explain (analyze, format json) "+query, args...).Scan(&text); err != nil || json.Unmarshal(text, &plans) != nil {
				t.Errorf("explain %s: %v", query, err)
				return
			}
			n := plans[0].Plan.rowsRead()
			if total += n; n > 10 {
				t.Errorf("%v rows read by %s", n, query)
			}
		}}
		queued := testtier.Size(5000, 50_000)
		empty, emptyRows := m.workload(t), total
		m.fill(t, queued)
		if _, err := db.Exec("analyze tasks"); err != nil {
			return err
		}
		total = 0
		full := m.workload(t)
		if full != empty {
			t.Errorf("%d statements with %d tasks queued, %d with none", full, queued, empty)
		}
		t.Logf("none queued: %d statements, %v rows; %d queued: %d statements, %v rows", empty, emptyRows, queued, full, total)
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
