package task

import (
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	modernc "modernc.org/sqlite"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// callCosts measures what the store reads for calls, in an engine's own unit.
type callCosts struct {
	*meter
	t    *testing.T
	read float64
	// filled runs after each change of the queues.
	filled func()
}

// createAndAssign makes a call to a target and one to a pool, and lets a worker take one call of each
// queue. It returns what was read.
func (c *callCosts) createAndAssign() float64 {
	ctx, leases := c.t.Context(), local.New(nil)
	net := rpc.NewPeers(leases, nil)
	defer net.Close()
	s := New(Options{Store: tables.New(c.meter, tables.Options{Now: time.Now, Lateral: c.lateral}), Router: &fakeRouter{}, Peers: net, Presence: leases, Settings: tasksettings.Settings{MaxOpen: 1 << 20}})
	defer s.Close()
	c.read = 0
	for i, r := range []*aetherv1.CreateTaskRequest{
		{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: costTarget},
		{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "worker"},
	} {
		r.Call = &aetherv1.CallRequest{}
		if _, err := s.Creation.CreateFor(ctx, boss, r); err != nil {
			c.t.Fatal(err)
		}
		s.chores.Wait()
		w := &dispatch.Worker{
			Identity: []string{costTarget, "tu::w::worker::2"}[i], Session: fmt.Sprint(i), Implementation: r.GetTargetImplementation(),
			Principal: acl.Principal{Kind: acl.UniqueTask, Workspace: "w"}, Deliver: func(*aetherv1.DownstreamMessage) bool { return true },
		}
		s.dispatcher.Join(w)
		s.chores.Wait()
		if err := s.Turns.ServeCalls(&access.Caller{Principal: w.Principal, Worker: w}, &aetherv1.ServeCalls{Concurrency: 1}); err != nil {
			c.t.Fatal(err)
		}
		s.chores.Wait()
	}
	if n := s.stats.Assigned.Load(); n != 2 {
		c.t.Errorf("%d calls were assigned", n)
	}
	c.exec(`update tasks set state = 'completed', ended_at = 1 where state = 'assigned'`)
	return c.read
}

func (c *callCosts) exec(statement string) {
	if _, err := c.db.Exec(statement); err != nil {
		c.t.Fatal(err)
	}
}

// queue adds the calls with the numbers from first to last to both queues. caller is the SQL for the
// caller of call n.
func (c *callCosts) queue(first, last int, caller string) {
	rows, err := c.db.Query("select * from tasks limit 0")
	if err != nil {
		c.t.Fatal(err)
	}
	columns, err := rows.Columns()
	if err := errors.Join(err, rows.Close(), rows.Err()); err != nil {
		c.t.Fatal(err)
	}
	own := map[string]string{
		"id": "'copy-' || mode || n", "tree_id": "'copy-' || mode || n", "owner": caller, "root_caller": caller,
		"state": "'queued'", "ended_at": "0", "assigned_to": "''", "holder_gateway": "''",
	}
	values := make([]string, len(columns))
	for i, name := range columns {
		if values[i] = own[name]; values[i] == "" {
			values[i] = name
		}
	}
	const batch = 250
	for ; first <= last; first += batch {
		c.exec(fmt.Sprintf(`with recursive numbers (n) as (select %d union all select n + 1 from numbers where n < %d)
			insert into tasks (%s) select %s from numbers, (select * from tasks order by id limit 2) as originals`,
			first, min(first+batch-1, last), strings.Join(columns, ", "), strings.Join(values, ", ")))
	}
	c.filled()
}

// compare fails if ten times the calls cost more than a factor times as much.
func (c *callCosts) compare(caller string, factor float64) {
	queued := testtier.Size(2500, 100_000)
	c.createAndAssign()
	c.queue(1, queued/10, caller)
	tenth := c.createAndAssign()
	c.queue(queued/10+1, queued, caller)
	all := c.createAndAssign()
	c.t.Logf("read %v with %d calls in each queue, and %v with %d", tenth, queued/10, all, queued)
	if tenth == 0 || all > tenth*factor {
		c.t.Error("the cost depends on the length of the queue")
	}
}

// eachCrowd runs a test with the SQL for the caller of call n.
func eachCrowd(t *testing.T, test func(t *testing.T, caller string)) {
	t.Parallel()
	for name, caller := range map[string]string{"one caller": "'us::u::'", "a caller for ten calls": "'us::u' || (n / 10) || '::'"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, caller)
		})
	}
}

// SQLite counts pages. Ten times the rows add at most one level to a tree of two or more.
func TestCallsCostNoMorePagesInALongQueueOnSQLite(t *testing.T) {
	eachCrowd(t, func(t *testing.T, caller string) {
		file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "aether.db"))
		defer func() { _ = file.Close() }()
		err := file.Exclusive(t.Context(), func(db *sql.DB) error {
			c := &callCosts{t: t, filled: func() {}}
			c.meter = &meter{db: db, inspect: func(query string, args []any) {
				before := pagesRead(t, db)
				if err := eachRow(db, query, args, func(tables.Scan) error { return nil }); err != nil {
					t.Error(err)
				}
				c.read += float64(pagesRead(t, db) - before)
			}}
			c.compare(caller, 1.5)
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	})
}

// pagesRead returns the number of pages that the only connection of db has read.
func pagesRead(t *testing.T, db *sql.DB) (pages int) {
	conn, err := db.Conn(t.Context())
	if err == nil {
		defer func() { _ = conn.Close() }()
		err = conn.Raw(func(driver any) error {
			hits, _, hitErr := driver.(modernc.DBStatus).Status(modernc.DBStatusCacheHit, false)
			misses, _, missErr := driver.(modernc.DBStatus).Status(modernc.DBStatusCacheMiss, false)
			pages = hits + misses
			return errors.Join(hitErr, missErr)
		})
	}
	if err != nil {
		t.Error(err)
	}
	return pages
}

func TestCallsOfAnEarlierSchemaTakeTurns(t *testing.T) {
	t.Parallel()
	const beforeFairQueues = 21 // a released schema version
	calls := []store.Task{
		{ID: "ann 1", Owner: "us::ann::", Priority: 50},
		{ID: "ann 2", Owner: "us::ann::", Priority: 50},
		{ID: "bob", Owner: "us::bob::", Priority: 30},
		{ID: "urgent", Owner: costCreator, Priority: 40},
	}
	for i := range calls {
		c := &calls[i]
		c.Workspace, c.Target, c.Mode, c.State, c.MaxAttempts = "w", agent, store.TaskTargeted, store.TaskQueued, 1
		c.CreatedAt = time.UnixMilli(int64(i + 1))
	}
	upgraded := upgradedFrom(t, beforeFairQueues, calls)
	leases := local.New(nil)
	net := rpc.NewPeers(leases, nil)
	defer net.Close()
	s := New(Options{Store: upgraded, Router: &fakeRouter{}, Peers: net, Presence: leases})
	defer s.Close()
	x := join(s, "s1", "process")
	x.serve(t, 1)
	for _, want := range []string{"urgent", "ann 1", "bob", "ann 2"} {
		if len(x.got) != 1 || (<-x.got).GetTaskId() != want {
			t.Fatalf("call %q is not next", want)
		}
		x.complete(t, want)
	}
}
