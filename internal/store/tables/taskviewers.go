package tables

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

// viewedBy returns the condition that a user is a task's viewer.
func (q *taskQuery) viewedBy(user string) string {
	return "id in (select v.task_id from task_viewers v where v.viewer = " + q.arg(user) + ")"
}
