package tables

import (
	"context"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

var putViewers = &Bulk{
	Row: `insert into task_viewers (task_id, viewer) select $1, $2 where (select write_id from tasks where id = $1) = $3`,
	Rows: `insert into task_viewers (task_id, viewer) select * from unnest($1::text[], $2::text[]) as v (task_id)
		where (select write_id from tasks where id = v.task_id) = $3`,
}

// saveViewers returns the statement that stores the viewers of the tasks that a write has created.
func (ws taskWrites) saveViewers(ids []string, writeID string) Step {
	var tasks, viewers []string
	for _, id := range ids {
		if viewer := ws[id].Viewer; viewer != "" {
			tasks, viewers = append(tasks, id), append(viewers, viewer)
		}
	}
	return Step{putViewers, len(tasks), nil, []any{tasks, viewers, writeID}}
}

const idsOfViewer = `select v.task_id as id from task_viewers v where v.viewer = `

// viewedBy returns the condition that a user is a task's viewer.
func (q *taskQuery) viewedBy(user string) string {
	return "id in (" + idsOfViewer + q.arg(user) + ")"
}

// viewedRange returns the condition of the tasks that have a viewer, and do not meet the condition of the other ranges.
func (q *taskQuery) viewedRange(user, others string) string {
	q.viewed = idsOfViewer + q.arg(user)
	return "id in (" + q.viewed + ") and " + unplanned("not ("+others+")")
}

// idLead bounds the milliseconds between the time in a task's id and that of its creation, which one request reads in turn.
const idLead = "60000"

// listViewed reads the newest tasks of a query with a viewer's range, after a position. It orders them by their ids, so that it
// reads the viewer's index only as far as the page requires. The indexes of the other ranges are in the order of creation,
// so it reads those as far as the page requires, and idLead further.
func (t *Tables) listViewed(ctx context.Context, q *taskQuery, after store.TaskPage, limit int) ([]store.Task, error) {
	most, viewed, follows := q.unplannedLimit(limit), q.viewed, "true"
	if after.ID != "" {
		position := q.arg(after.ID)
		viewed += " and v.task_id < " + position
		follows = unplanned("id < "+position) + " and created_at <= cast(" + q.arg(millis(after.CreatedAt)) + " as bigint) + " + idLead
	}
	matches := "(select true from tasks where id = v.task_id and " + unplanned(append([]string{"true"}, q.where...)...) + ")"
	parts := []string{"select * from (" + viewed + " and " + matches + " order by v.task_id desc limit " + most + ") as part"}
	for _, condition := range q.split[:len(q.split)-1] {
		inRange := strings.Join(append([]string{condition, follows}, q.where...), " and ")
		oldest := "(select min(created_at) from (select created_at from tasks where " + inRange + " order by created_at desc limit " + most + ") as newest)"
		// Of two lower bounds, SQLite seeks to the first.
		parts = append(parts, "select id from tasks where created_at >= "+oldest+" - "+idLead+" and "+inRange)
	}
	ids := "select distinct id from (" + strings.Join(parts, " union all ") + ") as found order by id desc limit " + most
	return t.listTasks(ctx, q.with+selectTasks+"where "+t.inResult("id", ids)+" order by id desc", q.args)
}
