//go:build integration

package tables_test

import (
	"context"
	"database/sql"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/store/tables"
)

var update = flag.Bool("update", false, "write docs/internals/schema.md")

type filter = store.TaskFilter

// query is a method of the store, with the arguments that follow its context.
type query struct {
	method string
	args   []any
}

func list(f filter) query { return query{"Tasks", []any{f, store.TaskPage{}, 1}} }

func search(f filter) query {
	f.Calls = true
	return query{"SearchTasks", []any{f, store.TaskPage{}, 1, 1}}
}

// taskIndexes has a query for each index of the table tasks.
var taskIndexes = []struct {
	name, finds string
	query
}{
	{"tasks_pkey", "one task", query{"Task", []any{"id"}}},
	{"tasks_by_key", "the task with an idempotency key", query{"ExistingTask", []any{&store.Task{IdempotencyKey: "k"}}}},
	{"tasks_by_shared_key", "the task with the idempotency key of a user, a pool or a service", query{"ExistingTask", []any{&store.Task{SharedKey: "k"}}}},
	{"tasks_by_token", "the task of a launched worker's token", query{"TaskByToken", []any{"hash"}}},
	{"tasks_one_launch", "the active launch of an identity", query{"ExistingTask", []any{&store.Task{Launch: "a"}}}},
	{"tasks_one_launch", "the replicas of a pattern, or of a dead launcher", list(filter{Launch: "ag::", Type: "replica", Active: true})},
	{"tasks_one_launch", "the launchers and hosts that have replicas", query{"Launchers", []any{"replica"}}},
	{"tasks_pool_calls", "the next calls for a pool, by caller", query{"NextCalls", []any{store.CallSelection{CallQueue: store.CallQueue{Pool: store.Pool{Workspace: "w", Implementation: "i"}}, Wanted: 1}}}},
	{"tasks_target_calls", "the next calls for an identity, by caller", query{"NextCalls", []any{store.CallSelection{CallQueue: store.CallQueue{Target: "t"}, Wanted: 1}}}},
	{"tasks_pool_queue", "the pools with a queue, and their tasks that are not calls", query{"QueuedPools", []any{store.Pool{}, 1}}},
	{"tasks_pool_customers", "the next tasks of a fair queue, by customer", query{"NextCalls", []any{store.CallSelection{CallQueue: store.CallQueue{Pool: store.Pool{Workspace: "w", Implementation: "i"}}, Tasks: true}}}},
	{"tasks_on_hold", "the held calls of a pool", query{"HeldCalls", []any{store.Pool{Workspace: "w", Implementation: "i"}, store.HeldCall{}, 1}}},
	{"tasks_target_queue", "the identities with a queue, and their tasks that are not calls", query{"QueuedTargets", []any{"", 1}}},
	{"tasks_self_queue", "the tasks that return to their creators", query{"QueuedTasks", []any{filter{Modes: []store.TaskMode{store.TaskSelf}}, 1}}},
	{"tasks_launch_queue", "the launches that need an orchestrator", query{"QueuedTasks", []any{filter{Launches: true}, 1}}},
	{"tasks_idle_calls", "a caller's queued and waiting calls, in a full workspace", query{"IdleCalls", []any{"w", "u", 1}}},
	{"tasks_idle_customers", "a customer's queued, waiting and own tasks, in a full workspace", query{"IdleTasks", []any{"w", "u", 1}}},
	{"tasks_assigned", "the tasks that a reconnected worker adopts", query{"AssignedTasks", []any{[]string{"a"}, 1}}},
	{"tasks_held", "the launches that a reconnected orchestrator adopts", list(filter{Holder: "o", Launches: true, Active: true, States: []store.TaskState{store.TaskAssigned, store.TaskStarting}})},
	{"tasks_held_at", "the tasks of a gateway, which may have died", query{"TaskAssignments", []any{"g"}}},
	{"tasks_starts", "an identity's recent launches, for its cooldown", list(filter{Target: "t", Modes: []store.TaskMode{store.TaskStart}})},
	{"tasks_due", "the backoffs, waits and grace windows that are over", query{"DueTasks", []any{time.Now(), 1}}},
	{"tasks_deadline", "the calls whose deadline is near", query{"ExpiringCalls", []any{time.Now(), 1}}},
	{"tasks_delayed", "the delayed tasks of a workspace, for their limit", query{"CountDelayed", []any{"w", "", 1}}},
	{"tasks_delayed", "the delayed tasks of a user", query{"CountDelayed", []any{"w", "us::u::", 1}}},
	{"tasks_queued_since", "the number of queued calls", query{"CallCounts", []any{time.Now()}}},
	{"tasks_waiting_since", "the tasks that have found no worker for too long", query{"TasksQueuedBefore", []any{time.Now(), 1}}},
	{"tasks_untold", "the tasks whose creator lacks a notice", query{"UnnotifiedTasks", []any{time.Now(), 1}}},
	{"tasks_ended", "the tasks whose retention is over", query{"ExpireTasks", []any{time.Now(), store.Retention{}}}},
	{"tasks_completed", "the completed tasks whose shorter retention is over", query{"ExpireTasks", []any{time.Now(), store.Retention{Tasks: time.Hour, Completed: time.Minute}}}},
	{"tasks_by_parent", "the children of a call", list(filter{ChildrenOf: []string{"p"}})},
	{"tasks_open_children", "the open children of ended calls", query{"EndedParents", []any{"", 1}}},
	{"tasks_by_tree", "the size of a tree, for its limit", query{"CountChildren", []any{"t", 1}}},
	{"tasks_by_root", "all tasks below a root", list(filter{RootID: "r"})},
	{"tasks_conversation", "the history of a conversation", list(filter{Workspaces: []string{"w"}, ConversationOwner: "u", ContextID: "c", Calls: true})},
	{"tasks_thread", "the open calls for which a new call may have to wait", query{"SaveTasks", []any{[]*store.TaskWrite{{Task: store.Task{Mode: store.TaskPool, State: store.TaskRunning, MaxAttempts: 1}, Create: true, Join: &store.Join{}}}}}},
	{"tasks_blocked", "the conversations with a call that waits for another", query{"BlockedThreads", []any{store.Thread{}, 1}}},
	{"tasks_asking", "an owner's open questions", list(filter{Owner: "u", Phase: store.PhaseAsking, ByID: true})},
	{"tasks_by_workspace", "a workspace's tasks", list(filter{Workspaces: []string{"w"}})},
	{"tasks_by_state", "the tasks in a state other than completed", list(filter{States: []store.TaskState{store.TaskFailed}})},
	{"tasks_by_creator", "the tasks that an identity has created", list(filter{Around: "a"})},
	{"tasks_by_creating_user", "the tasks that a user has created in any window, apart from the calls in her own trees", list(filter{SeenBy: []string{"us::u::"}})},
	{"tasks_by_assigned_user", "the tasks that a user has worked on in any window", list(filter{SeenBy: []string{"us::u::"}})},
	{"tasks_by_assignee", "the tasks that an identity has worked on", list(filter{Around: "a"})},
	{"tasks_by_target", "the other tasks for an identity", list(filter{Around: "a"})},
	{"tasks_by_caller", "the calls in a user's trees", list(filter{RootCaller: "u"})},
	{"tasks_by_owner", "an owner's calls to one agent, for A2A", list(filter{Owner: "u", Workspaces: []string{"w"}, Implementation: "i", Target: "t", ByChange: true})},
	{"tasks_by_context", "the calls with a context id, of any owner", search(filter{ContextID: "c"})},
	{"tasks_by_end_user", "the calls of the end users with a name, of any service", search(filter{Person: "u"})},
	{"tasks_by_agent", "the calls to an implementation, by state", search(filter{Implementation: "i"})},
	{"tasks_calls", "the calls of all workspaces, by state", search(filter{})},
	{"tasks_failed", "the calls that have failed recently, for the metrics", query{"CallCounts", []any{time.Now()}}},
	{"tasks_by_subject", "the tasks that run on behalf of a principal", list(filter{SeenBy: []string{"a"}, Subjects: [][2]string{{"user", "u"}}})},
}

const schemaCommand = "scripts/go.sh test -tags integration ./internal/store/tables -run TestSchemaPage -update"

const schemaIntroduction = `# Schema

<!-- Generated from the migrations and from internal/store/tables/schema_test.go. Do not edit: run "` + schemaCommand + `". -->

This page shows the result of all [migrations](../../migrations), as SQLite has it. PostgreSQL has the same tables and indexes, but omits the id from some
indexes, and keeps the events of finished turns in a further table. The types of [package store](../../internal/store) describe the columns.

## The indexes of tasks

Each write of a task adds an entry to every index whose condition the task meets, so a new index slows down every call unless its condition is narrow.
A query must repeat that condition literally. A test checks that SQLite plans the named method of the store with the index.

| index | method | finds | definition |
| --- | --- | --- | --- |
`

// planner is a [tables.DB] that collects the plans of statements instead of running them.
type planner struct {
	t     *testing.T
	db    *sql.DB
	words []string
}

// column returns the last column of a query's rows.
func (p *planner) column(query string, args ...any) (values []string) {
	rows, err := p.db.QueryContext(p.t.Context(), query, args...)
	if err != nil {
		p.t.Fatal(err)
	}
	defer rows.Close()
	names, _ := rows.Columns() // the rows are open
	for rows.Next() {
		var value string
		if err := rows.Scan(slices.Repeat([]any{&value}, len(names))...); err != nil {
			p.t.Fatal(err)
		}
		values = append(values, value)
	}
	if err := rows.Err(); err != nil {
		p.t.Fatal(err)
	}
	return values
}

func (p *planner) Query(query string, args []any, _ func(tables.Scan) error) error {
	for _, step := range p.column("explain query plan "+query, args...) {
		p.words = append(p.words, strings.Fields(strings.ReplaceAll(step, "sqlite_autoindex_tasks_1", "tasks_pkey"))...)
	}
	return nil
}

func (p *planner) Exec(query string, args ...any) (int64, error) { return 0, p.Query(query, args, nil) }

func (p *planner) Bulk(b *tables.Bulk, n int, _ func(tables.Scan) error, args ...any) (int64, error) {
	return tables.ByRow(n, args, func(values []any) (int64, error) { return p.Exec(b.Row, values...) })
}

func (p *planner) Pipeline(steps ...tables.Step) error {
	for _, s := range steps {
		if _, err := p.Bulk(s.Bulk, s.N, nil, s.Args...); err != nil {
			return err
		}
	}
	return nil
}

func (*planner) Changed(store.Subject) error { return nil }

func (p *planner) Read(_ context.Context, _ string, f func(tables.Reader) error) error { return f(p) }

func (p *planner) Write(_ context.Context, _ string, f func(tables.Writer) error) error { return f(p) }

func (p *planner) Transact(_ context.Context, _ string, f func(tables.Writer) error) error {
	return f(p)
}

// plan returns the words of the plans of a query.
func (p *planner) plan(q query) []string {
	p.words = nil
	args := []reflect.Value{reflect.ValueOf(p.t.Context())}
	for _, arg := range q.args {
		args = append(args, reflect.ValueOf(arg))
	}
	reflect.ValueOf(tables.New(p, tables.Options{Now: time.Now})).MethodByName(q.method).Call(args)
	return p.words
}

func newPlanner(t *testing.T) *planner {
	file := sqlitetest.Open(t, filepath.Join(t.TempDir(), "store.db"))
	t.Cleanup(func() { _ = file.Close() })
	return &planner{t: t, db: file.Read()}
}

func TestEachIndexOfTasksHasAQuery(t *testing.T) {
	t.Parallel()
	p, listed := newPlanner(t), map[string]bool{}
	for _, index := range taskIndexes {
		listed[index.name] = true
		if plan := p.plan(index.query); !slices.Contains(plan, index.name) {
			t.Errorf("%s does not use %s: %s", index.method, index.name, plan)
		}
	}
	for _, name := range p.column(`select name from pragma_index_list('tasks') where origin = 'c'`) {
		if !listed[name] {
			t.Errorf("taskIndexes lacks %s", name)
		}
	}
}

func TestSchemaPage(t *testing.T) {
	t.Parallel()
	const path = "../../../docs/internals/schema.md"
	p, page := newPlanner(t), []byte(schemaIntroduction)
	for _, index := range taskIndexes {
		definition := p.column(`select coalesce(max(iif(sql like 'create unique%', 'unique ', '') || substr(sql, instr(sql, '('))), 'primary key (id)')
			from sqlite_schema where name = $1`, index.name)[0]
		page = fmt.Appendf(page, "| `%s` | `%s` | %s | `%s` |\n", index.name, index.method, index.finds, strings.Join(strings.Fields(definition), " "))
	}
	page = append(page, "\n## Tables\n\n| table | primary key | other columns |\n| --- | --- | --- |\n"...)
	for _, table := range p.column(`select name from pragma_table_list where type = 'table' and name not like 'sqlite%' order by name`) {
		key := p.column(`select name from pragma_table_info($1) where pk > 0 order by pk`, table)
		others := p.column(`select name from pragma_table_info($1) where pk = 0 order by cid`, table)
		page = fmt.Appendf(page, "| `%s` | %s | %s |\n", table, strings.Join(key, ", "), strings.Join(others, ", "))
	}
	if *update {
		if err := os.WriteFile(path, page, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	stored, err := os.ReadFile(path)
	if diff := cmp.Diff(string(page), string(stored)); err != nil || diff != "" {
		t.Errorf("the page is out of date (%v); run: %s\n%s", err, schemaCommand, diff)
	}
}
