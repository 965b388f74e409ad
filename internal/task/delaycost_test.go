//go:build integration

package task

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/postgres"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

func TestDelayedTasksCostAnIdleGatewayNothing(t *testing.T) {
	t.Parallel()
	err := postgres.WithDB(t.Context(), testservices.Postgres(t).URL(), func(ctx context.Context, db *sql.DB) error {
		if err := migrate.Up(ctx, migrate.Postgres, db); err != nil {
			return err
		}
		c := &callCosts{t: t, meter: &meter{db: db, lateral: true, inspect: func(string, []any) {}}}
		c.filled = func() { c.exec("analyze tasks") }
		leases := local.New(nil)
		peers := rpc.NewPeers(leases, nil)
		defer peers.Close()
		rows := tables.New(c.meter, tables.Options{Now: time.Now, Lateral: true})
		// Each task soon is older than the retention.
		s := New(Options{Store: rows, Router: &fakeRouter{}, Peers: peers, Presence: leases, Retention: time.Nanosecond})
		defer s.Close()
		idleRound := func() (statements int) {
			before := c.statements
			for _, job := range s.dispatcher.Jobs() {
				if err := job.Run(ctx); err != nil {
					t.Errorf("%s: %v", job.Name, err)
				}
				s.chores.Wait()
			}
			return c.statements - before
		}
		idleRound()
		without := idleRound()

		for _, r := range []*aetherv1.CreateTaskRequest{
			{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: costTarget},
			{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "worker"},
		} {
			r.StartAtMs = time.Now().Add(24 * time.Hour).UnixMilli()
			if _, err := s.Creation.CreateFor(ctx, boss, r); err != nil {
				return err
			}
		}
		total := testtier.Size(2000, 40_000)
		c.queue(2, total/2, "''")
		if n, err := rows.CountDelayed(ctx, "w", "", 2*total); n != total {
			return fmt.Errorf("%d delayed tasks: %v", n, err)
		}
		var read atomic.Int64
		c.inspect = func(query string, args []any) {
			var text []byte
			var plans []struct{ Plan plan }
			if err := db.QueryRow("explain (analyze, format json) "+query, args...).Scan(&text); err != nil || json.Unmarshal(text, &plans) != nil {
				t.Errorf("explain %s: %v", query, err)
				return
			}
			read.Add(int64(plans[0].Plan.rowsRead()))
		}
		with := idleRound()
		t.Logf("%d statements without delayed tasks, and %d with %d; those read %d rows", without, with, total, read.Load())
		if without <= 0 || with != without || read.Load() > int64(with) {
			t.Error("the delayed tasks have a cost")
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
