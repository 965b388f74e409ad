package tables

import (
	"slices"
	"strconv"

	"github.com/aether-gateway/gateway/internal/store"
)

// hasWritten returns the condition that the turn of a task has a number of events.
func hasWritten(task, number string) string {
	return `(` + number + ` = 0 or (select e.turn = ` + task + `.turn and e.written >= ` + number + `
		from task_events e where e.task_id = ` + task + `.id order by e.seq desc limit 1))`
}

// updateWrittenTasks is updateTasks with the condition of [store.TaskWrite.Written].
var updateWrittenTasks = &Bulk{
	Row:  updateTaskRow + ` and ` + hasWritten("tasks", "$"+strconv.Itoa(len(updateColumns)+1)),
	Rows: updateTaskRows + ` and ` + hasWritten("u", "($3::bigint[])[array_position($2::text[], u.id)]") + ` returning t.id`,
	Echo: true,
}

// updateStep returns the one statement of all plain updates, so that they lock their tasks in order.
func (t *Tables) updateStep(writes []*store.TaskWrite, writeID string, done func(Scan) error) Step {
	updates := make(Records, len(writes))
	for i, w := range writes {
		updates[i] = argsOf(updateColumns, &w.Task, writeID)
	}
	if !slices.ContainsFunc(writes, func(w *store.TaskWrite) bool { return w.Written > 0 }) {
		return Step{updateTasks, len(updates), done, []any{updates}}
	}
	if !t.o.WritableWith {
		for i, w := range writes {
			updates[i] = append(updates[i], w.Written)
		}
		return Step{updateWrittenTasks, len(updates), done, []any{updates}}
	}
	var ids []string
	var written []int64
	for _, w := range writes {
		ids, written = append(ids, w.Task.ID), append(written, w.Written)
	}
	return Step{updateWrittenTasks, len(updates), done, []any{updates, ids, written}}
}
