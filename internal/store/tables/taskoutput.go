package tables

import (
	"slices"
	"strconv"

	"github.com/aether-gateway/gateway/internal/store"
)

// updateWithOutput is PostgreSQL's update of tasks with output. A worker's appends do not lock the task, so
// the insert of each task's first event decides. No other writer can reach the later seqs before the commit.
// The statement locks all tasks before any event, as every transition does. $14 marks the first events.
var updateWithOutput = &Bulk{Rows: `with output as (
		select * from ` + eventArrays + ` with ordinality as e (` + eventColumns + `, n)
	), locked as (
		select t.id from unnest($15::task_update_v4[]) as u, lateral (select id from tasks where id = u.id and rev = u.rev for update) as t
	), ` + insertOutputIf(`task_id = any(array(select id from locked))`) + `
	` + updateTasksFrom("$15") + ` and array_position(array(select task_id from begun), u.id) > 0 returning t.id`}

// updateBeforeOutput is SQLite's update of a task with output, whose first seq is the last parameter. No
// other writer runs until the output is stored.
var updateBeforeOutput = &Bulk{
	Row:  updateTaskRow + ` and (select max(seq) + 1 from task_events where task_id = $1) = $` + strconv.Itoa(len(updateColumns)+1),
	Echo: true,
}

// chargeOutput adds bytes of events to the workspaces of written tasks, as appendEvents does.
var chargeOutput = &Bulk{
	Row: `update task_counts set event_bytes = event_bytes + $2
		where (workspace, shard) = (select workspace, min(shard) from task_counts
			where workspace = (select workspace from tasks where id = $1 and write_id = $3))`,
	Rows: `select task_count(t.workspace, 0, c.bytes) from unnest($1::text[], $2::bigint[]) as c (id, bytes)
		join tasks t on t.id = c.id where t.write_id = $3`,
}

var addWrittenTokens = &Bulk{
	Row:  insertTokens + `select id, $2, $3, $4 from tasks where id = $1 and owner <> '' and write_id = $5` + orAddTokens,
	Rows: insertTokens + tokenRows + ` where (select owner <> '' and write_id = $5 from tasks where id = k.id)` + orAddTokens,
}

// outputSteps returns the statements that update tasks and store their output. done gets the ids of those
// whose revision is current and whose first seq is free.
func (t *Tables) outputSteps(writes []*store.TaskWrite, writeID string, done func(Scan) error) []Step {
	if len(writes) == 0 {
		return nil
	}
	var updates Records
	var events []store.TaskEvent
	var isFirst []int64
	charges := chargeStep(writes, writeID)
	for _, w := range writes {
		updates, events = append(updates, argsOf(updateColumns, &w.Task, writeID)), append(events, w.Events...)
		for i := range w.Events {
			isFirst = append(isFirst, flag(i == 0))
		}
	}
	if t.o.WritableWith {
		return []Step{{updateWithOutput, len(writes), done, append(eventArgs(events), isFirst, updates)}, charges, tokenStep(writes, writeID)}
	}
	for i, w := range writes {
		updates[i] = append(updates[i], w.Output[0].Seq)
	}
	return []Step{{updateBeforeOutput, len(writes), done, []any{updates}}, writtenEvents(events, writeID), charges, tokenStep(writes, writeID)}
}

// chargeStep returns the statement that charges the output which no status event follows, and marks that
// output as counted. SQLite's trigger would charge a reset again, so that is left to the end of its turn.
func chargeStep(writes []*store.TaskWrite, writeID string) Step {
	var ids []string
	var bytes []int64
	for _, w := range writes {
		last := &w.Events[len(w.Events)-1]
		if transitionOf(w) == nil && last.Kind != store.EventReset {
			ids, bytes = append(ids, w.Task.ID), append(bytes, markCounted(last))
		}
	}
	return Step{chargeOutput, len(ids), nil, []any{ids, bytes, writeID}}
}

// markCounted marks a history as counted up to an event, and returns the bytes to pass to chargeOutput.
func markCounted(last *store.TaskEvent) (charge int64) {
	charge, last.Counted = last.Bytes-last.Counted, last.Bytes
	return charge
}

// tokenStep returns the statement that counts the model tokens which the output reports.
func tokenStep(writes []*store.TaskWrite, writeID string) Step {
	var tokens tokenArgs
	for _, w := range writes {
		tokens.add(w.Output)
	}
	return tokens.statement(addWrittenTokens, writeID)
}

// requeued returns the task of a restart as it is between the two attempts.
func requeued(w *store.TaskWrite) *store.Task {
	queued := w.Task
	queued.State, queued.Reason = store.TaskQueued, w.Restart.Reason
	return &queued
}

// finishRestarts continues the histories that this transaction has brought to the status "queued".
func (ws taskWrites) finishRestarts(w Writer, writeID string) error {
	for _, write := range ws {
		if write.Restart == nil || !write.Done || len(write.Events) == 0 {
			continue
		}
		if err := checkJournalLength(w, write); err != nil {
			return err
		}
		if write.Restart.Empty {
			if err := emptyCall(w, write.Task.ID); err != nil {
				return err
			}
		}
		if err := w.Pipeline(restartSteps(write, writeID)...); err != nil {
			return err
		}
		write.Events = nil
	}
	return nil
}

// emptyCall implements [store.TaskRestart.Empty].
func emptyCall(w Writer, id string) error {
	for _, table := range []string{"call_journal", "call_steps", "call_state_bases"} {
		if _, err := w.Exec("delete from "+table+" where task_id = $1", id); err != nil {
			return err
		}
	}
	_, err := w.Exec("delete from call_state where task_id = $1 and "+isPending, id)
	return err
}

// checkJournalLength follows the update of a restart, which has locked the call and has added its own record.
func checkJournalLength(r Reader, restart *store.TaskWrite) error {
	if restart.Restart.JournalLength == nil {
		return nil
	}
	known := *restart.Restart.JournalLength
	if restart.Record != nil {
		known = restart.Record.Seq
	}
	grew, err := one(r, `select seq from call_journal where task_id = $1 and seq = $2`, []any{restart.Task.ID, known + 1}, new(int64))
	if grew {
		return store.ErrJournalGrew
	}
	return err
}

// restartSteps returns the statements that add the repeated output of a restart, and the task's status. They
// charge the output, because the task may stay queued.
func restartSteps(w *store.TaskWrite, writeID string) (steps []Step) {
	if repeated := slices.Clone(w.Restart.Repeated); len(repeated) > 0 {
		last := &w.Events[len(w.Events)-1]
		for i := range repeated {
			repeated[i].Follow(last)
			last = &repeated[i]
		}
		charge := Step{chargeOutput, 1, nil, []any{[]string{w.Task.ID}, []int64{markCounted(last)}, writeID}}
		steps = []Step{writtenEvents(repeated, writeID), charge}
	}
	task := w.Task
	task.StoredStatus, task.StoredAttempt = requeued(w).Status(), task.Attempt
	return append(steps, appendSteps(task.TransitionEvents(), writeID, nil)...)
}
