package tables

import (
	"cmp"
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// Every write of a task stores a random write_id in its row. The later statements of the pipeline
// add events only to the tasks that have it, so the events need no round trip of their own.

var (
	insertTaskInto = `insert into tasks (` + listed(taskColumns, "%[1]s", 0) + `, heartbeat_at) `

	updateTaskRow  = `update tasks set ` + assignments("%[1]s = $%[2]d") + `, rev = $2 + 1 where id = $1 and rev = $2`
	updateTaskRows = updateTasksFrom("$1")
)

// updateTasksFrom returns PostgreSQL's update of the tasks in a parameter.
func updateTasksFrom(parameter string) string {
	return `update tasks t set ` + assignments("%[1]s = u.%[1]s") + `, rev = u.rev + 1
		from unnest(` + parameter + `::task_update_v4[]) as u where t.id = u.id and t.rev = u.rev`
}

// PostgreSQL prepares the subqueries of [hasFreeKey] at each execution, so only a group with a shared key gets them.
var (
	insertTasks      = insertTasksIf("true")
	insertKeyedTasks = insertTasksIf(hasFreeKey)
)

// insertTasksIf returns the insert of new tasks. PostgreSQL skips a task n that fails the condition.
func insertTasksIf(condition string) *Bulk {
	return &Bulk{
		Row:  insertTaskInto + `values (` + listed(taskColumns, "$%[2]d", 1) + `, 0) on conflict do nothing`,
		Rows: insertTaskInto + `select *, 0 from unnest($1::task_insert_v5[]) as n where ` + condition + ` on conflict do nothing returning id`,
		Echo: true,
	}
}

var updateTasks = &Bulk{Row: updateTaskRow, Rows: updateTaskRows + ` returning t.id`, Echo: true}

// updateLaunches skips an update that would create a second active launch of an identity.
var updateLaunches = &Bulk{
	Row: updateTaskRow + ` and not exists (select 1 from tasks o where o.launch = $10 and o.launch <> '' and o.ended_at = 0 and o.id <> $1)
		returning id`,
	Rows: updateTaskRows + ` and not exists (select 1 from tasks o where o.launch = u.launch and o.launch <> '' and o.ended_at = 0 and o.id <> u.id)
		returning t.id`,
}

// insertWrittenEvents stores numbered events of the tasks that this pipeline has written.
var insertWrittenEvents = &Bulk{
	Row: insertEventIf(`(select write_id from tasks where id = $1) = $14`),
	Rows: insertEvent + `select * from ` + eventArrays + ` as e (task_id)
		where (select write_id from tasks where id = e.task_id) = $14`,
}

// appendEvents adds one event to the end of each task's history, and returns the stored events. The
// schema charges the earlier events to the workspace once 1 KiB of them is uncounted.
var appendEvents = &Bulk{
	Row: insertEvent + `select task_id, seq + 1, $2, $3, $4, '', $5, $6, turn, written, bytes + $7,
			case when bytes - counted < 1024 then counted else bytes end, $8
		from task_events where task_id = $1 and (select write_id from tasks where id = $1) = $9 order by seq desc limit 1
		returning ` + eventColumns,
	// A function call for each row would cost as much as the update. So the function gets only the events
	// that need a charge, follow a packed turn, or lose their seq to a concurrent append.
	Rows: `with pending as (
			select * from unnest($1::text[], $2::bigint[], $3::text[], $4::text[], $5::bytea[], $6::bigint[], $7::bigint[], $8::text[])
				as e (id, attempt, kind, name, data, at, size, detail)
			where (select write_id from tasks where id = e.id) = $9
		), added as (
			` + insertEvent + `select p.id, e.seq + 1, p.attempt, p.kind, p.name, '', p.data, p.at, e.turn, e.written, e.bytes + p.size, e.counted, p.detail
			from pending p, lateral (select * from only task_events where task_id = p.id order by seq desc limit 1) as e
			where e.bytes - e.counted < 1024
			on conflict do nothing returning ` + eventColumns + `
		)
		select * from added union all
		select ` + eventColumns + ` from (select e.* from (select * from pending where id not in (select task_id from added) offset 0) as p,
			append_task_event(p.id, p.attempt, p.kind, p.name, p.data, p.at, p.size, p.detail) as e) as appended`,
}

var selectWritten = &Bulk{
	Row:  `select id from tasks where id = $1 and write_id = $2`,
	Rows: `select id from tasks where id = any($1::text[]) and write_id = $2`,
}

// taskWrites are the writes of one transaction, by task id.
type taskWrites map[string]*store.TaskWrite

// writeSteps returns the statements that store writes with all their parts, and that set Done and Events.
// ids is the order in which they lock the tasks.
func (t *Tables) writeSteps(ws taskWrites, ids []string, writeID string) []Step {
	var inserts, launches Records
	var first, transitions []store.TaskEvent
	var joining, creating, updates, withOutput []*store.TaskWrite
	for _, id := range ids {
		w := ws[id]
		w.Done, w.Events = false, slices.Clone(w.Output)
		switch task := &w.Task; {
		case w.Join != nil:
			joining = append(joining, w)
			continue
		case w.Create:
			w.Events = task.FirstEvents()
			creating, first = append(creating, w), append(first, w.Events...)
			continue
		case len(w.Output) > 0:
			withOutput = append(withOutput, w)
		case task.IsActiveLaunch():
			launches = append(launches, argsOf(updateColumns, task, writeID))
		default:
			updates = append(updates, w)
		}
		transitions = append(transitions, transitionOf(w)...)
	}
	// Two gateways may insert the same shared keys or launches under different ids, and each waits for the other's uncommitted key.
	slices.SortStableFunc(creating, func(a, b *store.TaskWrite) int {
		return cmp.Or(cmp.Compare(a.Task.SharedKey, b.Task.SharedKey), cmp.Compare(a.Task.Launch, b.Task.Launch))
	})
	insert := insertTasks
	for _, w := range creating {
		inserts = append(inserts, argsOf(taskColumns, &w.Task, writeID))
		if w.Task.SharedKey != "" {
			insert = insertKeyedTasks
		}
	}
	return slices.Concat(
		t.joinSteps(joining, writeID, ws.markDone),
		[]Step{
			{insert, len(inserts), ws.markDone, []any{inserts}},
			t.updateStep(updates, writeID, ws.markDone),
			{updateLaunches, len(launches), ws.markDone, []any{launches}},
		},
		t.outputSteps(withOutput, writeID, ws.markDone),
		[]Step{ws.saveSteps(ids, writeID), ws.saveViewers(ids, writeID), ws.saveEnds(ids, writeID)},
		ws.saveFailures(ids, writeID),
		[]Step{ws.saveQueueChanges(ids, writeID)},
		[]Step{t.webhookStep(ws, ids, writeID), writtenEvents(first, writeID)},
		ws.saveRecords(ids, writeID),
		appendSteps(transitions, writeID, ws.addEvent),
	)
}

// writtenEvents returns the statement that stores numbered events of the tasks that have a write id.
func writtenEvents(events []store.TaskEvent, writeID string) Step {
	return Step{insertWrittenEvents, len(events), nil, append(eventArgs(events), writeID)}
}

// transitionOf returns the events of an update's transition. Those of a restart end at the status "queued".
func transitionOf(w *store.TaskWrite) []store.TaskEvent {
	if w.Restart == nil {
		return w.Task.TransitionEvents()
	}
	return requeued(w).TransitionEvents()
}

// appendSteps returns the statements that add the events of transitions. A statement numbers only one
// event of a task, so the resets have their own. row, which may be nil, gets the stored events.
func appendSteps(events []store.TaskEvent, writeID string, row func(Scan) error) (steps []Step) {
	for _, kind := range []store.TaskEventKind{store.EventReset, store.EventStatus} {
		var ids, kinds, names, details []string
		var attempts, times, sizes []int64
		var data [][]byte
		for _, e := range events {
			if e.Kind == kind {
				ids, kinds, names, data = append(ids, e.TaskID), append(kinds, string(kind)), append(names, e.Name), append(data, e.Data)
				attempts, times, sizes = append(attempts, int64(e.Attempt)), append(times, millis(e.At)), append(sizes, e.Bytes)
				details = append(details, e.Detail.Encode())
			}
		}
		steps = append(steps, Step{appendEvents, len(ids), row, []any{ids, attempts, kinds, names, data, times, sizes, details, writeID}})
	}
	return steps
}

func (ws taskWrites) markDone(scan Scan) error {
	var id string
	err := scan(&id)
	if err == nil {
		ws[id].Done = true
	}
	return err
}

// markDoneEarlier marks a write that an earlier try has stored. Its events are unknown.
func (ws taskWrites) markDoneEarlier(scan Scan) error {
	var id string
	err := scan(&id)
	if err == nil {
		ws[id].Done, ws[id].Events = true, nil
	}
	return err
}

func (ws taskWrites) addEvent(scan Scan) error {
	e, err := scanEvent(scan)
	if err == nil {
		ws[e.TaskID].Events = append(ws[e.TaskID].Events, e)
	}
	return err
}

// SaveTasks implements [store.TaskWriter]. It takes one round trip, unless a write is a restart, has an admission or joins events.
func (t *Tables) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	ws, ids := make(taskWrites, len(writes)), make([]string, 0, len(writes))
	write := t.db.Write
	for _, w := range writes {
		w.Err = prepare(w)
		if w.Err == nil {
			ws[w.Task.ID], ids = w, append(ids, w.Task.ID)
		}
		if w.Restart != nil || w.Admission != nil || w.Joins() {
			write = t.db.Transact
		}
	}
	if len(ids) == 0 {
		return nil
	}
	slices.Sort(ids) // concurrent transactions lock in one order
	var tried []string
	err := write(ctx, "save tasks", func(w Writer) error {
		if err := t.checkAdmissions(w, ws); err != nil {
			return err
		}
		// A try whose response was lost may have committed, even while this one waited for its locks.
		// Each try has its own id, so that this one then adds no events.
		writeID := newWriteID()
		steps := t.writeSteps(ws, ids, writeID)
		for _, earlier := range tried {
			steps = append(steps, Step{selectWritten, len(ids), ws.markDoneEarlier, []any{ids, earlier}})
		}
		tried = append(tried, writeID)
		if err := w.Pipeline(steps...); err != nil {
			return err
		}
		if first := writes[0]; first.Done && first.Joins() {
			err := t.saveJoined(w, &first.Task, first.Record.Joined)
			if err != nil {
				return err
			}
		}
		return ws.finishRestarts(w, writeID)
	})
	for _, w := range ws {
		w.Done = w.Done && err == nil
		if w.Join != nil && !w.Done && err == nil {
			w.Err = store.ErrNotJoined
		}
		finish(w)
	}
	return err
}

// prepare validates a write, and gives its task the values that will be stored.
func prepare(w *store.TaskWrite) error {
	err := checkTask(&w.Task)
	if len(w.Output) > 0 {
		err = cmp.Or(err, checkEvents(w.Output))
	}
	if w.Step != nil {
		err = cmp.Or(err, checkTexts(w.Step.Name, w.Step.MediaType))
	}
	if w.Failure != nil {
		err = cmp.Or(err, checkTexts(w.Failure.Cause, w.Failure.Traceback))
	}
	if w.Record != nil {
		err = cmp.Or(err, checkTexts(w.Record.Showing))
	}
	if w.Restart != nil {
		err = cmp.Or(err, checkTexts(w.Restart.Reason))
	}
	if err != nil {
		return err
	}
	w.Task = rounded(w.Task)
	if w.Create {
		w.Task = asCreated(w.Task)
	}
	return nil
}

// finish makes the task of a successful write the stored one.
func finish(w *store.TaskWrite) {
	if !w.Done {
		w.Events = nil
		return
	}
	w.Task.MarkStored()
	if !w.Create {
		w.Task.Rev++
	}
}
