package tables

import (
	"cmp"
	"context"
	"slices"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/internal/store"
)

// Every write of a task stores a random write_id in its row. The later statements of the pipeline
// add events only to the tasks that have it, so the events need no round trip of their own.

var (
	insertTaskInto = `insert into tasks (` + listed(taskColumns, "%[1]s", 0) + `, heartbeat_at) `

	updateTaskRow  = `update tasks set ` + listed(updateColumns[2:], "%[1]s = $%[2]d", 3) + `, rev = $2 + 1 where id = $1 and rev = $2`
	updateTaskRows = `update tasks t set ` + listed(updateColumns[2:], "%[1]s = u.%[1]s", 0) + `, rev = u.rev + 1
		from unnest($1::task_update[]) as u where t.id = u.id and t.rev = u.rev`
)

var insertTasks = &Bulk{
	Row:  insertTaskInto + `values (` + listed(taskColumns, "$%[2]d", 1) + `, 0) on conflict do nothing`,
	Rows: insertTaskInto + `select *, 0 from unnest($1::task_insert[]) on conflict do nothing returning id`,
	Echo: true,
}

var updateTasks = &Bulk{Row: updateTaskRow, Rows: updateTaskRows + ` returning t.id`, Echo: true}

// updateLaunches skips an update that would create a second active launch of an identity.
var updateLaunches = &Bulk{
	Row: updateTaskRow + ` and not exists (select 1 from tasks o where o.launch = $9 and o.launch <> '' and o.ended_at = 0 and o.id <> $1)
		returning id`,
	Rows: updateTaskRows + ` and not exists (select 1 from tasks o where o.launch = u.launch and o.launch <> '' and o.ended_at = 0 and o.id <> u.id)
		returning t.id`,
}

var insertFirstEvents = &Bulk{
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
		select e.* from (select * from pending where id not in (select task_id from added) offset 0) as p,
			append_task_event(p.id, p.attempt, p.kind, p.name, p.data, p.at, p.size, p.detail) as e`,
}

var selectWritten = &Bulk{
	Row:  `select id from tasks where id = $1 and write_id = $2`,
	Rows: `select id from tasks where id = any($1::text[]) and write_id = $2`,
}

// taskWrites are the writes of one transaction, by task id.
type taskWrites map[string]*store.TaskWrite

// steps returns the statements that store the writes with their events, and that set Done and Events.
func (ws taskWrites) steps(ids []string, writeID string) []Step {
	var inserts, updates, launches Records
	var first, transitions []store.TaskEvent
	for _, id := range ids {
		w := ws[id]
		w.Events = slices.Clip(w.Output)
		switch t := &w.Task; {
		case w.Create:
			w.Events = t.FirstEvents()
			inserts, first = append(inserts, argsOf(taskColumns, t, writeID)), append(first, w.Events...)
			continue
		case isActiveLaunch(t):
			launches = append(launches, argsOf(updateColumns, t, writeID))
		default:
			updates = append(updates, argsOf(updateColumns, t, writeID))
		}
		transitions = append(transitions, w.Task.TransitionEvents()...)
	}
	return append([]Step{
		{insertTasks, len(inserts), ws.markDone, []any{inserts}},
		{updateTasks, len(updates), ws.markDone, []any{updates}},
		{updateLaunches, len(launches), ws.markDone, []any{launches}},
		ws.saveSteps(ids, writeID),
		{insertFirstEvents, len(first), nil, append(eventArgs(first), writeID)},
	}, appendSteps(transitions, writeID, ws.addEvent)...)
}

func isActiveLaunch(t *store.Task) bool { return t.Launch != "" && t.EndedAt.IsZero() }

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

func (ws taskWrites) addEvent(scan Scan) error {
	e, err := scanEvent(scan)
	if err == nil {
		ws[e.TaskID].Events = append(ws[e.TaskID].Events, e)
	}
	return err
}

// SaveTasks implements [store.Tasks].
func (t *Tables) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	return t.save(ctx, "save tasks", writes)
}

func (t *Tables) save(ctx context.Context, what string, writes []*store.TaskWrite) error {
	ws, ids := make(taskWrites, len(writes)), make([]string, 0, len(writes))
	for _, w := range writes {
		w.Err = prepare(w)
		if w.Err == nil {
			ws[w.Task.ID], ids = w, append(ids, w.Task.ID)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	slices.Sort(ids) // concurrent transactions lock in one order
	var tried []string
	write, hasOutput := t.db.Write, slices.ContainsFunc(writes, func(w *store.TaskWrite) bool { return len(w.Output) > 0 })
	if hasOutput {
		write = t.db.Transact
	}
	err := write(ctx, what, func(w Writer) (err error) {
		for _, x := range ws {
			x.Done, x.Events = false, nil
		}
		current := ids
		if hasOutput {
			if current, err = ws.insertOutput(w, ids); err != nil {
				return err
			}
		}
		// A try whose response was lost may have committed, even while this one waited for its locks.
		// Each try has its own id, so that this one then adds no events.
		writeID := uuid.NewString()
		steps := ws.steps(current, writeID)
		for _, earlier := range tried {
			steps = append(steps, Step{selectWritten, len(ids), ws.markDone, []any{ids, earlier}})
		}
		tried = append(tried, writeID)
		return w.Pipeline(steps...)
	})
	for _, w := range ws {
		w.Done = w.Done && err == nil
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

// saveOne stores one write in a transaction of its own.
func (t *Tables) saveOne(ctx context.Context, what string, w *store.TaskWrite) error {
	return cmp.Or(t.save(ctx, what, []*store.TaskWrite{w}), w.Err)
}

// CreateTask implements [store.Tasks].
func (t *Tables) CreateTask(ctx context.Context, task store.Task) (store.Task, bool, error) {
	// The conflicting launch may end before it is read. The insert is then tried again.
	for range 3 {
		w := &store.TaskWrite{Task: task, Create: true}
		if err := t.saveOne(ctx, "create a task", w); err != nil {
			return store.Task{}, false, err
		}
		if w.Done {
			return w.Task, true, nil
		}
		if stored, found, err := t.ExistingTask(ctx, &task); err != nil || found {
			// After a lost response, the existing task is this one.
			return stored, found && stored.ID == task.ID, err
		}
	}
	return store.Task{}, false, store.ErrActive
}

// UpdateTask implements [store.Tasks].
func (t *Tables) UpdateTask(ctx context.Context, task store.Task) (store.Task, bool, error) {
	w := &store.TaskWrite{Task: task}
	if err := t.saveOne(ctx, "change a task", w); err != nil {
		return store.Task{}, false, err
	}
	if w.Done {
		return w.Task, true, nil
	}
	if isActiveLaunch(&task) {
		other, found, err := t.task(ctx, selectLaunch, task.Launch)
		if err == nil && found && other.ID != task.ID {
			return store.Task{}, false, store.ErrActive
		}
	}
	return store.Task{}, false, nil
}
