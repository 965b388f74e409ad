//go:build integration

package postgres_test

import (
	"context"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
)

// emptyTables deletes all rows except those that the migrations write. The replica role fires no triggers.
const emptyTables = `do $$
declare name text;
begin
	set local session_replication_role = replica;
	for name in select tablename from pg_tables where schemaname = 'public' and tablename not in ('gateway_schema_version', 'gateway_schema_additions', 'callback_key') loop
		execute format('delete from %I', name);
	end loop;
end $$`

// addColumns stands for the migrations of the next release, beside which each statement must still work.
// The names in tasks are also aliases in queries.
const addColumns = `do $$
declare name text;
begin
	for name in select tablename from pg_tables where schemaname = 'public' loop
		execute format('alter table %I add column if not exists of_next_release text', name);
	end loop;
	alter table tasks add column name text, add column call_id text, add column head text;
end $$`

// recycler lends databases with empty tables to the subtests of owner. Creating a database takes
// longer than most cases of the conformance suite.
type recycler struct {
	owner *testing.T

	mu   sync.Mutex
	free []*pgx.Conn // one connection to each database that no test uses
}

// take returns the URL of a database that only t uses, until it ends.
func (r *recycler) take(t *testing.T) (url string) {
	t.Helper()
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.free) == 0 {
		conn, err := pgx.Connect(t.Context(), withTables(outliving{t, r.owner}).URL())
		if err != nil {
			t.Fatal(err)
		}
		r.owner.Cleanup(func() { _ = conn.Close(context.Background()) })
		if _, err := conn.Exec(t.Context(), addColumns); err != nil {
			t.Fatal(err)
		}
		r.free = append(r.free, conn)
	}
	conn := r.free[0]
	r.free = r.free[1:]
	t.Cleanup(func() { r.release(t, conn) })
	return conn.Config().ConnString()
}

func (r *recycler) release(t *testing.T, conn *pgx.Conn) {
	// A statement that a cancelled call left running must not write after the deletion.
	const endOthers = `select pg_terminate_backend(pid, 60000) from pg_stat_activity
		where datname = current_database() and backend_type = 'client backend' and state <> 'idle' and pid <> pg_backend_pid()`
	for _, statement := range []string{endOthers, emptyTables} {
		if _, err := conn.Exec(context.Background(), statement); err != nil {
			t.Fatal(err)
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.free = append(r.free, conn)
}

// outliving is a subtest whose cleanups run when owner ends.
type outliving struct {
	testing.TB
	owner testing.TB
}

func (o outliving) Cleanup(f func()) { o.owner.Cleanup(f) }
