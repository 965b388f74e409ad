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

// viewedRange describes the tasks that a list has only because a user is their viewer.
type viewedRange struct {
	// ids selects all tasks of the user, and condition excludes those of the list's other ranges.
	ids, condition string
}

// viewedRange returns the condition of the tasks that have a viewer, and do not meet the condition of the other ranges.
func (q *taskQuery) viewedRange(user, others string) string {
	q.viewed = &viewedRange{ids: idsOfViewer + q.arg(user), condition: "not (" + others + ")"}
	return "id in (" + q.viewed.ids + ") and " + unplanned(q.viewed.condition)
}

// listViewed reads the newest tasks of a query with a viewer's range, before an id unless that is empty. It orders them
// by their ids, which begin with the time of creation, so that it reads the viewer's index only as far as the page requires.
func (t *Tables) listViewed(ctx context.Context, q *taskQuery, before string, limit int) ([]store.Task, error) {
	most, viewed, isBefore := " limit "+q.unplannedLimit(limit), q.viewed.ids, "true"
	if before != "" {
		position := q.arg(before)
		viewed, isBefore = viewed+" and v.task_id < "+position, unplanned("id < "+position)
	}
	matches := "(select true from tasks where id = v.task_id and " + unplanned(append([]string{q.viewed.condition}, q.where...)...) + ")"
	parts := []string{"select * from (" + viewed + " and " + matches + " order by v.task_id desc" + most + ") as part"}
	for _, condition := range q.split[:len(q.split)-1] {
		where := strings.Join(append([]string{condition, isBefore}, q.where...), " and ")
		// With a plain id as the order, the engines could read the primary key through the tasks of all users.
		parts = append(parts, "select * from (select id from tasks where "+where+" order by id || '' desc"+most+") as part")
	}
	ids := "select id from (" + strings.Join(parts, " union all ") + ") as found order by id desc" + most
	return t.listTasks(ctx, q.with+selectTasks+"where "+t.inResult("id", ids)+" order by id desc", q.args)
}
