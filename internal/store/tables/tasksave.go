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

const returningID = ` returning id`

var (
	insertTasks = &Bulk{
		Row: insertTask + returningID,
		Rows: insertTaskInto + `select ` + fromArrays(insertTaskValues) + ` from ` + arrays(insertArgs(&store.Task{}, "")) +
			` on conflict do nothing` + returningID,
	}
	updateTasks = &Bulk{
		Row:  updateTask + returningID,
		Rows: fromArrays(updateTaskSet) + ` from ` + arrays(updateArgs(&store.Task{}, "")) + fromArrays(updateTaskWhere) + returningID,
	}
	lastStatuses = &Bulk{
		Row: `select * from (` + lastEvent + `) as e where kind = 'status'`,
		Rows: `select e.* from unnest($1::text[]) as t (id), lateral (
			select ` + eventColumns + ` from task_events where task_id = t.id order by seq desc limit 1) as e where kind = 'status'`,
	}
)

// fromArrays replaces the parameters of a text with the columns of [arrays].
func fromArrays(text string) string {
	return regexp.MustCompile(`\$(\d+)`).ReplaceAllString(text, "u.c$1")
}

// arrays is a PostgreSQL table made of the parameters that [transpose] returns for
// rows like the sample.
func arrays(sample []any) string {
	list := make([]string, len(sample))
	for i, v := range sample {
		kind := "bigint"
		switch v.(type) {
		case string:
			kind = "text"
		case []byte:
			kind = "bytea"
		}
		list[i] = fmt.Sprintf("unnest($%d::%s[]) as c%[1]d", i+1, kind)
	}
	return "(select " + strings.Join(list, ", ") + ") as u"
}

// transpose turns the arguments of rows into those of a [Bulk].
func transpose(rows [][]any) []any {
	if len(rows) == 0 {
		return nil
	}
	args := make([]any, len(rows[0]))
	for k, v := range rows[0] {
		switch v.(type) {
		case string:
			args[k] = column(rows, k, func(s string) string { return s })
		case []byte:
			args[k] = column(rows, k, func(b []byte) []byte { return b })
		case int32:
			args[k] = column(rows, k, func(n int32) int64 { return int64(n) })
		default:
			args[k] = column(rows, k, func(n int64) int64 { return n })
		}
	}
	return args
}

func column[From, To any](rows [][]any, k int, convert func(From) To) []To {
	values := make([]To, len(rows))
	for i, row := range rows {
		values[i] = convert(row[k].(From)) //nolint:errcheck // all rows have the types of the first
	}
	return values
}

// SaveTasks implements [store.Tasks].
func (t *Tables) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	// Concurrent transactions lock in one order.
	writes = slices.SortedFunc(slices.Values(writes), func(a, b *store.TaskWrite) int { return strings.Compare(a.Task.ID, b.Task.ID) })
	step, by := uuid.NewString(), make(map[string]*store.TaskWrite, len(writes))
	var inserts, updates [][]any
	var updated []string
	for _, w := range writes {
		if w.Err = checkTask(&w.Task); w.Err != nil {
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
	status := func(scan Scan) error {
		e, err := scanEvent(scan)
		if err == nil {
			by[e.TaskID].Events = []store.TaskEvent{e}
		}
		return err
	}
	err := t.db.Write(ctx, "save tasks", func(w Writer) error {
		for _, x := range by {
			x.Done, x.Events = false, nil
		}
		return w.Pipeline(
			Step{insertTasks, len(inserts), done, transpose(inserts)},
			Step{updateTasks, len(updates), done, transpose(updates)},
			Step{lastStatuses, len(updated), status, []any{updated}})
	})
	for _, w := range by {
		switch w.Done = w.Done && err == nil; {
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
