package tables

import (
	"context"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// A list by identity or by state is the union of disjoint ranges of indexes. Each range is read only as far as the
// page requires. With one condition for all of them, the engines would scan the tasks or sort every match.

// ranges returns the condition of each range, or nil if the filter needs none.
func (q *taskQuery) ranges(f *store.TaskFilter) (ranges []string) {
	if f.Around != "" {
		creator, worker, target := q.identity("creator", f.Around), q.identity("assigned_to", f.Around), q.identity("nullif(target, assigned_to)", f.Around)
		return []string{
			creator,
			worker + " and not (" + creator + ")",
			target + " and nullif(target, assigned_to) <> '' and not (" + creator + ") and not (" + worker + ")",
		}
	}
	if f.ByState() {
		for _, state := range slices.Compact(slices.Sorted(slices.Values(f.States))) {
			ranges = append(ranges, "state = "+q.arg(string(state))+" and state <> 'completed' and created_at >= 0")
		}
	}
	return ranges
}

// union returns a query for some columns of the matching tasks. rest follows the conditions of each range.
func (q *taskQuery) union(columns, rest string) string {
	var parts []string
	for _, condition := range q.split {
		parts = append(parts, "select * from (select "+columns+" from tasks where "+strings.Join(append([]string{condition}, q.where...), " and ")+rest+") as part")
	}
	return strings.Join(parts, " union all ")
}

// listNewest reads the first tasks in descending order of a column.
func (t *Tables) listNewest(ctx context.Context, q *taskQuery, column string, limit int) ([]store.Task, error) {
	order := " order by " + column + " desc, id desc"
	rest := order + " limit " + q.arg(max(limit, 1))
	if len(q.split) == 0 {
		return t.listTasks(ctx, q.text(selectTasks, rest), q.args)
	}
	ids := "(select id from (" + q.union("id, "+column, rest) + ") as found" + rest + ")"
	condition := "id in " + ids
	if t.o.Lateral {
		condition = "id = any(array" + ids + ")" // a join could scan the table
	}
	return t.listTasks(ctx, q.with+selectTasks+"where "+condition+order, q.args)
}

// counting returns a query that counts the matching tasks, up to most.
func (q *taskQuery) counting(most int) string {
	rest := " limit " + q.arg(max(most, 1)) + ") as counted"
	if len(q.split) == 0 {
		return q.text("select count(*) from (select 1 from tasks ", rest)
	}
	return q.with + "select count(*) from (" + q.union("1", "") + rest
}
