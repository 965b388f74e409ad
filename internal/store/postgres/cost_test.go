//go:build integration

package postgres_test

import (
	"context"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/tables"
)

// planNode is a node of the output of EXPLAIN ANALYZE.
type planNode struct {
	Rows  float64 `json:"Actual Rows"`
	Loops float64 `json:"Actual Loops"`
	Plans []planNode
}

// work counts the rows that a node and the nodes below it have produced.
func (n planNode) work() float64 {
	sum := n.Rows * n.Loops
	for _, below := range n.Plans {
		sum += below.work()
	}
	return sum
}

// explainer is a [tables.DB] whose queries return no rows, and add up their work.
type explainer struct {
	tables.DB     // only Read is used
	tables.Reader // only Query is used
	conn          *pgx.Conn
	work          float64
}

func (e *explainer) Read(_ context.Context, _ string, fn func(tables.Reader) error) error {
	return fn(e)
}

func (e *explainer) Query(query string, args []any, _ func(tables.Scan) error) error {
	var plans []struct{ Plan planNode }
	err := e.conn.QueryRow(context.Background(), "explain (analyze, format json) "+query, args...).Scan(&plans)
	for _, p := range plans {
		e.work += p.Plan.work()
	}
	return err
}

// The planner has no statistics about keys that were just written.
func TestReadingManyNewKeysTakesLinearWork(t *testing.T) {
	t.Parallel()
	const keys = 1000
	ctx := t.Context()
	conn, err := pgx.Connect(ctx, withTables(t).URL())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(ctx)
	if _, err := conn.Exec(ctx, `alter table kv set (autovacuum_enabled = false)`); err != nil {
		t.Fatal(err)
	}
	const fill = `insert into kv select 'w', 1, 'i', '', 'k/' || n, 'a', 10, 0, 0, null, 'value' from generate_series(1, $1::int) as n`
	if _, err := conn.Exec(ctx, fill, keys); err != nil {
		t.Fatal(err)
	}
	db := &explainer{conn: conn}
	rows, space := tables.New(db, tables.Options{Now: time.Now}), store.KVSpace{Workspace: "w", Scope: 1, Implementation: "i"}
	for name, read := range map[string]func() error{
		"a page": func() error {
			_, _, err := rows.ListKV(ctx, space, "k/", "", keys, 1<<20)
			return err
		},
		"a snapshot": func() error {
			_, _, err := rows.SnapshotKV(ctx, space, store.KVSpace{}, 0, keys, 1<<20)
			return err
		},
	} {
		db.work = 0
		if err := read(); err != nil || db.work < keys || db.work > 20*keys {
			t.Errorf("%s of %d keys took %.0f rows: %v", name, keys, db.work, err)
		}
	}
}
