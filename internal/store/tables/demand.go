package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	callsAndTasks = `count(case when owner <> '' then 1 end), count(case when owner = '' then 1 end)`
	// The conditions on holder_gateway select its index.
	countRunning = `select workspace, implementation, ` + callsAndTasks + ` from tasks
		where ended_at = 0 and holder_gateway <> '' and holder_gateway > '' and mode = 'pool' and state <> 'hibernated' group by implementation, workspace`
)

// readyIn returns the conditions for the tasks of a queue that a worker could begin, and the order of their index.
func readyIn(queue store.CallQueue) (q *taskQuery, order string) {
	q, order = &taskQuery{}, "owner"
	if queue.Target != "" {
		q.where = []string{inTargetQueue, q.identity("target", queue.Target)}
		order = "target, owner"
	} else {
		q.where = []string{inPoolQueue, "workspace = " + q.arg(queue.Pool.Workspace), "implementation = " + q.arg(queue.Pool.Implementation)}
	}
	return q, order
}

// CountQueuedByCustomer implements [store.Demand].
func (t *Tables) CountQueuedByCustomer(ctx context.Context, queue store.CallQueue, skip []string, most int) (map[string]int64, error) {
	q, order := readyIn(queue)
	q.where = append(q.where, "owner = ''")
	among(q, "customer", " not in ", skip)
	if err := checkTexts(q.texts...); err != nil {
		return nil, err
	}
	query := q.text("select customer, count(*) from (select customer from tasks ", " order by "+order+" limit "+q.arg(max(most, 1))+") as queued group by customer")
	return t.counts(ctx, "count the customers of a queue", query, q.args...)
}

// CountQueued implements [store.Demand].
func (t *Tables) CountQueued(ctx context.Context, queue store.CallQueue, most int) (n store.TaskCount, err error) {
	q, order := readyIn(queue)
	if err := checkTexts(q.texts...); err != nil {
		return n, err
	}
	query := q.text("select "+callsAndTasks+" from (select owner from tasks ", " order by "+order+" limit "+q.arg(max(most, 1))+") as queued")
	_, err = t.readRow(ctx, "count a queue", query, q.args, &n.Calls, &n.Tasks)
	return n, err
}

// CountRunning implements [store.Demand].
func (t *Tables) CountRunning(ctx context.Context) (map[store.Pool]store.TaskCount, error) {
	type row struct {
		store.Pool
		store.TaskCount
	}
	rows, err := readRows(ctx, t, "count running tasks", countRunning, nil, func(r *row) []any {
		return []any{&r.Workspace, &r.Implementation, &r.Calls, &r.Tasks}
	})
	counts := make(map[store.Pool]store.TaskCount, len(rows))
	for _, r := range rows {
		counts[r.Pool] = r.TaskCount
	}
	return counts, err
}
