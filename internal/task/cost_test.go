package task

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	costCreator = "tu::w::boss::1"
	costTarget  = "tu::w::worker::1"
)

// meter is a [tables.DB] that counts statements and passes each query to inspect.
type meter struct {
	tables.Writer // only Query, Bulk, Exec and Pipeline are used
	db            *sql.DB
	inspect       func(query string, args []any)
	lateral       bool // the engine is PostgreSQL

	mu         sync.Mutex
	statements int
}

func (m *meter) Read(_ context.Context, _ string, fn func(tables.Reader) error) error { return fn(m) }

func (m *meter) Write(_ context.Context, _ string, fn func(tables.Writer) error) error { return fn(m) }

func (m *meter) Transact(_ context.Context, _ string, fn func(tables.Writer) error) error {
	return fn(m)
}

func (m *meter) Exec(query string, args ...any) (int64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.statements++
	result, err := m.db.Exec(query, args...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// Pipeline writes tasks one row at a time on both engines, because database/sql cannot encode records.
func (m *meter) Pipeline(steps ...tables.Step) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.statements++
	for _, s := range steps {
		if s.N == 0 {
			continue
		}
		var err error
		query := s.Bulk.Row
		if s.Bulk.Echo {
			query += " returning id"
		}
		if _, records := s.Args[0].(tables.Records); m.lateral && !records {
			if s.Bulk.Ordered && s.Bulk.Row != "" { // the read of a queue
				m.inspect(s.Bulk.Rows, s.Args)
			}
			err = eachRow(m.db, s.Bulk.Rows, s.Args, s.Row)
		} else {
			_, err = tables.ByRow(s.N, s.Args, func(values []any) (int64, error) { return 0, eachRow(m.db, usingAll(query, values), values, s.Row) })
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (m *meter) Query(query string, args []any, row func(tables.Scan) error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.statements++
	m.inspect(query, args)
	return eachRow(m.db, query, args, row)
}

// Bulk is only for reads on SQLite.
func (m *meter) Bulk(b *tables.Bulk, n int, row func(tables.Scan) error, args ...any) (int64, error) {
	return tables.ByRow(n, args, func(values []any) (int64, error) { return 0, m.Query(b.Row, values, row) })
}

// usingAll adds a true condition for each text that an update of a task does not use, because PostgreSQL, unlike SQLite,
// rejects an unused parameter.
func usingAll(query string, values []any) string {
	const byID = "where id = $1"
	for i := range values {
		if parameter := fmt.Sprint("$", i+1); strings.HasPrefix(query, "update tasks") && !strings.Contains(query, parameter) {
			query = strings.Replace(query, byID, byID+" and cast("+parameter+" as text) is not null", 1)
		}
	}
	return query
}

func eachRow(db *sql.DB, query string, args []any, row func(tables.Scan) error) error {
	rows, err := db.Query(query, args...)
	if err != nil {
		return err
	}
	defer func() { _ = rows.Close() }()
	for rows.Next() {
		if err := row(rows.Scan); err != nil {
			return err
		}
	}
	return rows.Err()
}

// workload creates one task of each mode on a new gateway, runs every periodic
// query of the sweep, and returns the number of statements.
func (m *meter) workload(t *testing.T) int {
	t.Helper()
	ctx, leases := context.Background(), local.New(nil)
	net := rpc.NewPeers(leases, nil)
	defer net.Close()
	rows := tables.New(m, tables.Options{Now: time.Now, Lateral: m.lateral})
	var started atomic.Bool
	now := func() time.Time { // some sweeps wait until the gateway has run for a while
		if started.Load() {
			return time.Now()
		}
		return time.Now().Add(-time.Hour)
	}
	s := New(Options{Now: now, Store: rows, Router: &fakeRouter{}, Peers: net, Presence: leases})
	defer s.Close()
	started.Store(true)
	m.statements = 0
	a, _ := address.Parse(costCreator)
	c := &access.Caller{Identity: costCreator, Session: "s", Principal: acl.Principal{Kind: acl.UniqueTask, Address: a, Workspace: "w"}}
	for _, mode := range []aetherv1.TaskAssignmentMode{aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED} {
		if _, err := s.Creation.CreateFor(ctx, c, &aetherv1.CreateTaskRequest{AssignmentMode: mode, TargetImplementation: "worker", TargetAgentId: costTarget}); err != nil {
			t.Fatal(err)
		}
		s.chores.Wait()
	}
	if err := errors.Join(s.Notices.RenotifyAll(ctx), s.Cascades.SweepDeadlines(ctx), s.Cascades.SweepParents(ctx), s.Cascades.CancelChildren(ctx, "parent"), s.Cascades.EraseChildren(ctx, []string{"parent"}, cascade.EraseCleanups)); err != nil {
		t.Fatal(err)
	}
	runJobs(t, s, deadlinesJob, dispatchJob, reconcileJob)
	for _, err := range []error{
		errorOf(rows.CountChildren(ctx, "root", 1000)),
		errorOf(rows.QueuedPools(ctx, store.Pool{}, writer.SweepPage)),
		errorOf(rows.TargetsWithQueue(ctx, []string{costTarget})),
		errorOf(rows.Tasks(ctx, store.TaskFilter{LaunchOf: []string{costTarget, costCreator}, Active: true}, store.TaskPage{}, 2)),
		errorOf(rows.AssignedTasks(ctx, []string{costTarget}, writer.SweepPage)),
		errorOf(rows.QueuedTasks(ctx, store.TaskFilter{Launches: true}, writer.SweepPage)),
		errorOf(rows.Tasks(ctx, store.TaskFilter{Launch: costTarget, Active: true}, store.TaskPage{}, 1)),
		errorOf(rows.Tasks(ctx, store.TaskFilter{Target: costTarget, Modes: []store.TaskMode{store.TaskStart}}, store.TaskPage{}, 3)),
		errorOf(rows.QueuedTasks(ctx, store.TaskFilter{Target: costTarget, Modes: []store.TaskMode{store.TaskTargeted}, NoCalls: true}, 1)),
		errorOf(rows.QueuedTasks(ctx, store.TaskFilter{Workspaces: []string{"w"}, Implementation: "worker", Modes: []store.TaskMode{store.TaskPool}, NoCalls: true}, 1)),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	return m.statements
}

func errorOf[T any](_ T, err error) error { return err }

// fill adds queued tasks, by copying the two that the first workload created.
func (m *meter) fill(t *testing.T, tasks int) {
	t.Helper()
	rows, err := m.db.Query("select * from tasks limit 0")
	if err != nil {
		t.Fatal(err)
	}
	columns, err := rows.Columns()
	if err := errors.Join(err, rows.Close(), rows.Err()); err != nil {
		t.Fatal(err)
	}
	rest := strings.Join(columns[1:], ", ")
	const batch = 500
	for i := 0; i < tasks/2; i += batch {
		_, err := m.db.Exec(fmt.Sprintf(`with recursive numbers (n) as (select %d union all select n + 1 from numbers where n < %d)
			insert into tasks (id, %[3]s) select 'copy-' || mode || n, %[3]s
			from numbers, (select * from tasks order by id limit 2) as originals`, i, i+batch-1, rest))
		if err != nil {
			t.Fatal(err)
		}
	}
}

// plan is a node of PostgreSQL's EXPLAIN (ANALYZE, FORMAT JSON).
type plan struct {
	Relation string  `json:"Relation Name"`
	Rows     float64 `json:"Actual Rows"`
	Removed  float64 `json:"Rows Removed by Filter"`
	Loops    float64 `json:"Actual Loops"`
	Plans    []plan
}

// rowsRead is the number of rows of the table tasks that the node has read.
func (p *plan) rowsRead() (n float64) {
	if p.Relation == "tasks" {
		n = (p.Rows + p.Removed) * p.Loops
	}
	for i := range p.Plans {
		n += p.Plans[i].rowsRead()
	}
	return n
}

// SQLite has no statistics here, so its plans do not depend on the data. Each
// query must use an index that leaves out the queues or has their order.
func TestQueriesUseTheQueueIndexesOnSQLite(t *testing.T) {
	t.Parallel()
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "aether.db"))
	defer func() { _ = file.Close() }()
	table := regexp.MustCompile(`^(SCAN|SEARCH) (tasks|p)\b`)
	bounded := regexp.MustCompile(`INDEX (sqlite_autoindex_tasks_1 \(id=|tasks_(deadline|open_children|by_parent|by_tree|assigned|held_at|due|untold|starts|one_launch|queued_since|waiting_since|self_queue|launch_queue)\b)`)
	queue := regexp.MustCompile(`^SEARCH .*INDEX tasks_(pool|target)_(queue|calls)\b`)
	err := file.Exclusive(context.Background(), func(db *sql.DB) error {
		m := &meter{db: db, inspect: func(query string, args []any) {
			var steps []string
			err := eachRow(db, "explain query plan "+query, args, func(scan tables.Scan) error {
				var id, parent, unused int
				steps = append(steps, "")
				return scan(&id, &parent, &unused, &steps[len(steps)-1])
			})
			sorts := strings.Contains(strings.Join(steps, "\n"), "TEMP B-TREE")
			for _, step := range steps {
				if err != nil || table.MatchString(step) && !bounded.MatchString(step) && (sorts || !queue.MatchString(step)) {
					t.Errorf("%v: %q is the plan of %s", err, steps, query)
				}
			}
		}}
		empty := m.workload(t)
		m.fill(t, 1000)
		if full := m.workload(t); full != empty {
			t.Errorf("%d statements with tasks queued, %d with none", full, empty)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
