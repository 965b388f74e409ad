package tables

import (
	"cmp"
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// lookups are the reads that each child of a call needs, or each task with a key. On PostgreSQL, concurrent ones share a round trip.
type lookups struct {
	byID     sharedRead[string, store.Task]
	byKey    sharedRead[taskKey, store.Task]
	children sharedRead[treeQuery, int]
	heldKeys sharedRead[string, struct{}]
}

// taskKey is the scope and the value of an idempotency key.
type taskKey struct{ owner, workspace, key string }

func keyOf(t *store.Task) taskKey {
	return taskKey{cmp.Or(t.Owner, t.Creator), t.Workspace, t.IdempotencyKey}
}

// treeQuery asks for the children of a tree, up to a number.
type treeQuery struct {
	tree string
	most int
}

// withKeyOf is PostgreSQL's end of a select of the task that has the key of a row n. See [Bulk.Ordered] for its range and order.
const withKeyOf = `where (case when owner = '' then creator else owner end) = n.owner and workspace = n.workspace
	and idempotency_key between n.idempotency_key and n.idempotency_key and idempotency_key <> '' order by idempotency_key limit 1`

var (
	selectEachTask = &Bulk{Rows: `select t.* from unnest($1::text[]) as n (id), lateral (` + selectTasks + `where id = n.id limit 1) as t`}
	selectEachKey  = &Bulk{Ordered: true, Rows: `select t.* from unnest($1::text[], $2::text[], $3::text[]) as n (owner, workspace, idempotency_key),
		lateral (` + selectTasks + withKeyOf + `) as t`}
	countEachTree = &Bulk{Rows: `select n.*, (select count(*) from (select 1 from tasks where ` + isChild + ` and tree_id = n.tree limit n.most) as counted)
		from unnest($1::text[], $2::bigint[]) as n (tree, most)`}
)

func (t *Tables) tasksByID(ctx context.Context, ids []string) (map[string]store.Task, error) {
	if len(ids) == 1 {
		task, ok, err := t.task(ctx, selectTask, ids[0])
		if !ok {
			return nil, err
		}
		return map[string]store.Task{ids[0]: task}, nil
	}
	return findTasks(ctx, t, func(task *store.Task) string { return task.ID }, selectEachTask, len(ids), ids)
}

func (t *Tables) tasksByKey(ctx context.Context, keys []taskKey) (map[taskKey]store.Task, error) {
	var owners, workspaces, values []string
	for _, k := range keys {
		owners, workspaces, values = append(owners, k.owner), append(workspaces, k.workspace), append(values, k.key)
	}
	return findTasks(ctx, t, keyOf, selectEachKey, len(keys), owners, workspaces, values)
}

// findTasks runs a select of tasks as a pipeline, so that PostgreSQL plans it once.
func findTasks[K comparable](ctx context.Context, t *Tables, key func(*store.Task) K, b *Bulk, n int, args ...any) (found map[K]store.Task, err error) {
	err = t.db.Write(ctx, "read a task", func(w Writer) error {
		found = map[K]store.Task{}
		return w.Pipeline(Step{b, n, scanTasks(func(task *store.Task) { found[key(task)] = *task }), args})
	})
	return found, err
}

func (t *Tables) countTrees(ctx context.Context, queries []treeQuery) (map[treeQuery]int, error) {
	var trees []string
	var limits []int64
	for _, q := range queries {
		trees, limits = append(trees, q.tree), append(limits, int64(q.most))
	}
	counts := make(map[treeQuery]int, len(queries))
	err := t.db.Write(ctx, "count the calls of a tree", func(w Writer) error {
		return w.Pipeline(Step{countEachTree, len(queries), func(scan Scan) error {
			var q treeQuery
			var count int
			err := scan(&q.tree, &q.most, &count)
			counts[q] = count
			return err
		}, []any{trees, limits}})
	})
	return counts, err
}
