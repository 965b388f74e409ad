package tables

import "context"

const (
	// purgeTasksAtOnce packed answers have as many rows as one statement deletes.
	purgeTasksAtOnce = expireBatch / 2

	trashHead = `select task_id from task_event_trash order by task_id limit $1`
	// purgeSteps takes fewer rows, because a step can be as large as a payload.
	purgeSteps = `delete from call_steps where (task_id, name) in
		(select task_id, name from call_steps where task_id in (` + trashHead + `) limit 200) returning 1`
	purgeRecords = `delete from call_journal where (task_id, seq) in
		(select task_id, seq from call_journal where task_id in (` + trashHead + `) limit 200) returning 1`
	purgeInputs = `delete from call_inputs where (task_id, list, position) in
		(select task_id, list, position from call_inputs where task_id in (` + trashHead + `) limit 200) returning 1`
	purgeFailures = `delete from call_failures where (task_id, attempt) in
		(select task_id, attempt from call_failures where task_id in (` + trashHead + `) limit 1000) returning 1`
	purgeTrash = `delete from task_event_trash where task_id in (` + trashHead + `)
		and not exists (select 1 from task_events e where e.task_id = task_event_trash.task_id)
		and not exists (select 1 from call_failures f where f.task_id = task_event_trash.task_id)
		and not exists (select 1 from call_inputs i where i.task_id = task_event_trash.task_id)
		and not exists (select 1 from call_journal j where j.task_id = task_event_trash.task_id)
		and not exists (select 1 from call_steps s where s.task_id = task_event_trash.task_id)`
)

var purgeEvents = &Bulk{
	Row: `delete from task_events where (task_id, seq) in
		(select task_id, seq from task_events where task_id in (` + trashHead + `) limit $2) returning 1`,
	Rows: `with head as (` + trashHead + `), recent as (` + purgeByAddress("only task_events") + `), packed as (` + purgeByAddress("packed_events") + `)
		select * from recent union all select * from packed`,
}

// purgeByAddress deletes events from one table of PostgreSQL, without a second lookup of each row.
func purgeByAddress(table string) string {
	return `delete from ` + table + ` where ctid = any(array(select e.ctid from head,
		lateral (select ctid from ` + table + ` where task_id = head.task_id order by seq limit $2) as e limit $2)) returning 1`
}

// PurgeTaskEvents implements [store.TaskEvents].
func (t *Tables) PurgeTaskEvents(ctx context.Context, most int64) (total int64, err error) {
	const what = "delete the events of deleted tasks"
	for total < most {
		if left, err := t.texts(ctx, what, trashHead, 1); err != nil || len(left) == 0 {
			return total, err
		}
		var removed int64
		err := t.db.Transact(ctx, what, func(w Writer) (err error) {
			removed = 0
			return w.Pipeline(
				Step{purgeEvents, 1, countInto(&removed), []any{purgeTasksAtOnce, expireBatch}},
				Step{&Bulk{Row: purgeSteps, Rows: purgeSteps}, 1, countInto(&removed), []any{purgeTasksAtOnce}},
				Step{&Bulk{Row: purgeRecords, Rows: purgeRecords}, 1, countInto(&removed), []any{purgeTasksAtOnce}},
				Step{&Bulk{Row: purgeInputs, Rows: purgeInputs}, 1, countInto(&removed), []any{purgeTasksAtOnce}},
				Step{&Bulk{Row: purgeFailures, Rows: purgeFailures}, 1, countInto(&removed), []any{purgeTasksAtOnce}},
				Step{&Bulk{Row: purgeTrash, Rows: purgeTrash}, 1, nil, []any{purgeTasksAtOnce}})
		})
		if err != nil {
			return total, err
		}
		total += removed
	}
	return total, nil
}
