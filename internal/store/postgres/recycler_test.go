package postgres_test

import (
	"context"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
)

// emptyTables deletes all rows except the schema's version. The replica role fires no triggers.
const emptyTables = `do $$
declare name text;
begin
	set local session_replication_role = replica;
	for name in select tablename from pg_tables where schemaname = 'public' and tablename <> 'gateway_schema_version' loop
		execute format('delete from %I', name);
	end loop;
end $$`

// recycler lends databases with empty tables to the subtests of owner. Creating a database takes
// longer than most cases of the conformance suite.
type recycler struct {
	owner *testing.T

	mu   sync.Mutex
	free []string // URLs
}

// take returns the URL of a database that only t uses, until it ends.
func (r *recycler) take(t *testing.T) (url string) {
	t.Helper()
	r.mu.Lock()
	defer r.mu.Unlock()
	if n := len(r.free); n > 0 {
		url, r.free = r.free[n-1], r.free[:n-1]
	} else {
		url = withTables(outliving{t, r.owner}).URL()
	}
	t.Cleanup(func() { r.release(t, url) })
	return url
}

func (r *recycler) release(t *testing.T, url string) {
	ctx := context.Background()
	conn, err := pgx.Connect(ctx, url)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close(ctx)
	// A statement that a cancelled call left running must not write after the deletion.
	const endOthers = `select pg_terminate_backend(pid, 60000) from pg_stat_activity
		where datname = current_database() and backend_type = 'client backend' and state <> 'idle' and pid <> pg_backend_pid()`
	for _, statement := range []string{endOthers, emptyTables} {
		if _, err := conn.Exec(ctx, statement); err != nil {
			t.Fatal(err)
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.free = append(r.free, url)
}

// outliving is a subtest whose cleanups run when owner ends.
type outliving struct {
	testing.TB
	owner testing.TB
}

func (o outliving) Cleanup(f func()) { o.owner.Cleanup(f) }
