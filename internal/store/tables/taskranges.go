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
		ranges = []string{
			creator,
			worker + " and not (" + creator + ")",
			target + " and nullif(target, assigned_to) <> '' and not (" + creator + ") and not (" + worker + ")",
		}
		if f.OrViewer != "" {
			ranges = append(ranges, q.viewedRange(f.OrViewer, creator+" or "+worker+" or coalesce("+target+", false)"))
		}
		return ranges
	}
	if f.ByState() {
		for _, state := range slices.Compact(slices.Sorted(slices.Values(f.States))) {
			ranges = append(ranges, "state = "+q.arg(string(state))+" and state <> 'completed' and created_at >= 0")
		}
	}
	return ranges
}

// awaiting returns a query for the ids of the tasks that have the dependency or the successor of a filter.
func (q *taskQuery) awaiting(f *store.TaskFilter) string {
	ids := "select task from task_waits where awaited = " + q.arg(f.Awaits)
	if f.OrSuccessor != "" {
		ids += " union all select task from call_successors where successor = " + q.arg(f.OrSuccessor)
	}
	return ids
}

// fromQuestions makes a list of questions start from those of its owner or its approver. The engines could
// otherwise read all tasks of the workspace, or all open ones.
func (t *Tables) fromQuestions(q *taskQuery, f *store.TaskFilter) {
	switch {
	case f.Phase != store.PhaseAsking:
	case f.Owner != "":
		q.where = []string{"owner = " + q.arg(f.Owner), "owner <> ''", isAsking, unplanned(q.where...)}
	case f.Awaits != "":
		q.where = []string{t.inResult("id", q.awaiting(f)), unplanned(q.where...)}
	}
}

// fromUser makes a user's list start from her newest tasks in each of her roles, unless the filter names tasks or a tree.
// The indexes of identities would lead through all tasks of all her windows. These ranges overlap, so they serve no count.
func (t *Tables) fromUser(q *taskQuery, f *store.TaskFilter) {
	if !f.OfOneUser() || !strings.HasSuffix(f.SeenBy[0], "::") || len(f.IDs)+len(f.ChildrenOf)+len(f.SharedBy) > 0 || f.ParentID+f.RootID+f.Awaits != "" {
		return
	}
	user, creator := q.arg(f.SeenBy[0]), t.userOf("creator")
	ranges := []string{
		q.callerRange(f.SeenBy[0]),
		creator + " = " + user + " and substr(creator, 1, 4) = 'us::' and root_caller <> " + creator,
		t.userOf("assigned_to") + " = " + user + " and substr(assigned_to, 1, 4) = 'us::'",
	}
	for _, subject := range f.Subjects {
		ranges = append(ranges, q.ofSubject(subject))
	}
	if q.viewed != "" {
		for i := range ranges {
			ranges[i] += " and " + unplanned(q.split[0])
		}
		ranges = append(ranges, q.split[1])
	}
	q.where, q.split = []string{unplanned(append(q.where, "true")...)}, ranges
}

// userOf returns the expression for us::USER::, of a column that has a user's window.
func (t *Tables) userOf(column string) string {
	find := "instr"
	if t.o.Lateral {
		find = "strpos"
	}
	return "substr(" + column + ", 1, " + find + "(substr(" + column + ", 5), '::') + 5)"
}

// union returns a query for some columns of the matching tasks. rest follows the conditions of each range.
func (q *taskQuery) union(columns, rest string) string {
	var parts []string
	for _, condition := range q.split {
		parts = append(parts, "select * from (select "+columns+" from tasks where "+strings.Join(append([]string{condition}, q.where...), " and ")+rest+") as part")
	}
	return strings.Join(parts, " union all ")
}

// after adds the condition that a task follows a position, in the order of a column.
func (q *taskQuery) after(column string, p store.TaskPage) {
	follows := "<"
	if q.ascending {
		follows = ">"
	}
	q.where = append(q.where, "("+column+", id) "+follows+" ("+q.arg(millis(p.CreatedAt))+", "+q.arg(p.ID)+")")
}

// listFirst reads the first tasks in the order of a column. limit is an expression.
func (t *Tables) listFirst(ctx context.Context, q *taskQuery, column, limit string) ([]store.Task, error) {
	direction := " desc"
	if q.ascending {
		direction = ""
	}
	order := " order by " + column + direction + ", id" + direction
	rest := order + " limit " + limit
	if len(q.split) == 0 {
		return t.listTasks(ctx, q.text(selectTasks, rest), q.args)
	}
	ofRange := rest
	if t.o.Lateral { // the indexes lack the id, and PostgreSQL could sort a whole range to order by it
		ofRange = " order by " + column + direction + " fetch first (" + limit + ") rows with ties"
	}
	ids := "select id from (" + q.union("id, "+column, ofRange) + ") as found group by id, " + column + rest
	return t.listTasks(ctx, q.with+selectTasks+"where "+t.inResult("id", ids)+order, q.args)
}

// inResult returns the condition that a key is in the result of a query.
func (t *Tables) inResult(key, query string) string {
	if t.o.Lateral {
		return key + " = any(array(" + query + "))" // a join could scan the table
	}
	return key + " in (" + query + ")"
}

// counting returns a query that counts the matching tasks, up to most.
func (q *taskQuery) counting(most int) string {
	rest := " limit " + q.arg(max(most, 1)) + ") as counted"
	if len(q.split) == 0 {
		return q.text("select count(*) from (select 1 from tasks ", rest)
	}
	return q.with + "select count(*) from (" + q.union("1", "") + rest
}
