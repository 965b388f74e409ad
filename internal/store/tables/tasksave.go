package tables

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/google/uuid"
)

const noEvent = `0, 0, '', '', '', cast('' as bytea), 0, 0, 0, 0, 0`

var (
	insertTasks = &Bulk{
		Row: insertTask + ` returning id`,
		Rows: insertTaskInto + `select ` + fromRecords(insertTaskValues) + ` from ` + records("task_insert", insertArgs(&store.Task{}, "")) +
			` on conflict do nothing returning id`,
	}
	// updateTasks returns a row for each changed task: its new status event, or its id with noEvent.
	updateTasks = &Bulk{
		Row: updateTask + ` returning id, ` + noEvent,
		// A trigger call for each row would cost as much as the update. So one insert adds the status
		// events of the tasks that keep their attempt, have nothing to charge, and lose their seq to no
		// concurrent append.
		Rows: `with changed as (
				` + fromRecords(strings.Replace(updateTaskSet, "tasks", "tasks t", 1)) + `
				from (select set_config('aether.adds_events', 'on', true)) as own, ` + records("task_update", updateArgs(&store.Task{}, "")) + `, tasks o
				where o.id = u.c1 and t.id = o.id and t.rev = o.rev and (t.rev = u.c2 or t.rev = u.c2 + 1 and t.step = u.c26)
				returning t.id, t.workspace, t.attempt, t.reason, t.changed_at, t.attempt <> o.attempt as restarts,
					task_status(t.state, t.paused_at) as status, task_status(o.state, o.paused_at) as was
			), added as (
				` + insertEvent + `select c.id, e.seq + 1, c.attempt, 'status', c.status, '', convert_to(c.reason, 'UTF8'), c.changed_at,
					e.turn, e.written, e.bytes + 64 + octet_length(c.reason), e.counted
				from changed c, lateral (select * from task_events where task_id = c.id order by seq desc limit 1) as e
				where not c.restarts and c.status <> c.was and e.bytes - e.counted < 1024
				on conflict do nothing returning ` + eventColumns + `
			)
			select * from added union all
			select id, ` + noEvent + ` from changed where case when id in (select task_id from added) then false
				when restarts or status <> was then task_transition(id, workspace, restarts, attempt, status, reason, changed_at) else true end`,
	}
	// lastStatuses reads the events that the trigger has added, on an engine without WritableWith.
	lastStatuses = &Bulk{Row: `select * from (` + lastEvent + `) as e where kind = 'status'`}
)

// fromRecords replaces the parameters of a text with the columns of [records].
func fromRecords(text string) string {
	return regexp.MustCompile(`\$(\d+)`).ReplaceAllString(text, "u.c$1")
}

// records is a PostgreSQL table made of [Records] like the sample, which have a composite type.
func records(composite string, sample []any) string {
	columns := make([]string, len(sample))
	for i := range sample {
		columns[i] = fmt.Sprint("c", i+1)
	}
	return "unnest($1::" + composite + "[]) as u (" + strings.Join(columns, ", ") + ")"
}

// SaveTasks implements [store.Tasks].
func (t *Tables) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	// Concurrent transactions lock in one order.
	writes = slices.SortedFunc(slices.Values(writes), func(a, b *store.TaskWrite) int { return strings.Compare(a.Task.ID, b.Task.ID) })
	step, by := uuid.NewString(), make(map[string]*store.TaskWrite, len(writes))
	var inserts, updates Records
	var updated []string
	for _, w := range writes {
		w.Err = checkTask(&w.Task)
		if w.Err != nil {
			continue
		}
		if w.Create {
			w.Task = asCreated(w.Task)
			inserts = append(inserts, insertArgs(&w.Task, step))
		} else {
			w.Task = rounded(w.Task)
			updates, updated = append(updates, updateArgs(&w.Task, step)), append(updated, w.Task.ID)
		}
		by[w.Task.ID] = w
	}
	done := func(scan Scan) error {
		var id string
		err := scan(&id)
		if err == nil {
			by[id].Done = true
		}
		return err
	}
	changed := func(scan Scan) error {
		e, err := scanEvent(scan)
		if err == nil {
			by[e.TaskID].Done = true
			if e.Seq > 0 {
				by[e.TaskID].Events = []store.TaskEvent{e}
			}
		}
		return err
	}
	status := func(scan Scan) error {
		e, err := scanEvent(scan)
		if err == nil {
			by[e.TaskID].Events = []store.TaskEvent{e}
		}
		return err
	}
	if t.o.WritableWith {
		updated = nil // updateTasks returns the events
	}
	update := Step{updateTasks, len(updates), changed, []any{updates}}
	tries := 0
	err := t.db.Write(ctx, "save tasks", func(w Writer) error {
		for _, x := range by {
			x.Done, x.Events = false, nil
		}
		err := w.Pipeline(Step{insertTasks, len(inserts), done, []any{inserts}}, update, Step{lastStatuses, len(updated), status, []any{updated}})
		// A retry that has waited for the commit of the first try sees that only in its next statement.
		if tries++; err == nil && tries > 1 {
			err = w.Pipeline(update)
		}
		return err
	})
	for _, w := range by {
		w.Done = w.Done && err == nil
		switch {
		case w.Done && w.Create:
			w.Events = firstEvents(&w.Task)
		case w.Done:
			w.Task.Rev++
		}
	}
	return err
}

// firstEvents are the events that the schema's trigger stores for a new task. It returns
// nil for the states in which no call is created.
func firstEvents(t *store.Task) []store.TaskEvent {
	const eventBytes = 64
	queued := store.TaskEvent{
		TaskID: t.ID, Seq: 1, Attempt: t.Attempt, Kind: store.EventStatus, Name: string(store.TaskQueued),
		Data: []byte(t.Reason), At: t.ChangedAt, Bytes: int64(eventBytes + len(t.Reason)),
	}
	switch {
	case !t.PausedAt.IsZero():
	case t.State == store.TaskQueued, t.State == store.TaskAssigned:
		return []store.TaskEvent{queued}
	case t.State == store.TaskRunning && t.IsCall():
		running := queued
		running.Seq, running.Name, running.Data, running.Bytes = 2, string(t.State), []byte{}, queued.Bytes+eventBytes
		return []store.TaskEvent{queued, running}
	}
	return nil
}
