package tables

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// taskRow is a task with the columns that only the store uses.
type taskRow struct {
	*store.Task
	writeID string
	kept    bool   // retention skips the task, until a trigger clears this at its parent's deletion
	parent  string // see parentState
}

// taskColumn maps a column to a field: a pointer to a text, an integer, a bool, a time or bytes, or an [encodedColumn].
type taskColumn struct {
	name    string
	mutable bool
	field   func(*taskRow) any
}

const (
	fixed   = false
	mutable = true
)

// taskColumns are in the order of the PostgreSQL type task_insert_v5. A new column goes to the end of that
// type, and a mutable one also of task_update_v4. A released type cannot change; see docs/internals/migrations.md.
var taskColumns = []taskColumn{
	{"id", fixed, func(t *taskRow) any { return &t.ID }},
	{"task_type", fixed, func(t *taskRow) any { return &t.Type }},
	{"workspace", fixed, func(t *taskRow) any { return &t.Workspace }},
	{"creator", fixed, func(t *taskRow) any { return &t.Creator }},
	{"target", fixed, func(t *taskRow) any { return &t.Target }},
	{"implementation", fixed, func(t *taskRow) any { return &t.Implementation }},
	{"mode", fixed, func(t *taskRow) any { return (*string)(&t.Mode) }},
	{"parent_id", fixed, func(t *taskRow) any { return &t.ParentID }},
	{"root_id", fixed, func(t *taskRow) any { return &t.RootID }},
	{"context_id", fixed, func(t *taskRow) any { return &t.ContextID }},
	{"correlation_id", fixed, func(t *taskRow) any { return &t.CorrelationID }},
	{"idempotency_key", fixed, func(t *taskRow) any { return &t.IdempotencyKey }},
	{"class", fixed, func(t *taskRow) any { return &t.Class }},
	{"priority", fixed, func(t *taskRow) any { return &t.Priority }},
	{"max_attempts", mutable, func(t *taskRow) any { return &t.MaxAttempts }},
	{"authority_mode", fixed, func(t *taskRow) any { return &t.Grant.Mode }},
	{"subject_type", fixed, func(t *taskRow) any { return &t.Grant.SubjectType }},
	{"subject_id", fixed, func(t *taskRow) any { return &t.Grant.SubjectID }},
	{"root_subject_type", fixed, func(t *taskRow) any { return &t.Grant.RootSubjectType }},
	{"root_subject_id", fixed, func(t *taskRow) any { return &t.Grant.RootSubjectID }},
	{"grant_id", fixed, func(t *taskRow) any { return &t.Grant.GrantID }},
	{"root_grant_id", fixed, func(t *taskRow) any { return &t.Grant.RootGrantID }},
	{"parent_grant_id", fixed, func(t *taskRow) any { return &t.Grant.ParentGrantID }},
	{"spec", fixed, func(t *taskRow) any { return (*specColumn)(&t.Spec) }},
	{"created_at", fixed, func(t *taskRow) any { return &t.CreatedAt }},
	{"owner", fixed, func(t *taskRow) any { return &t.Owner }},
	{"state", mutable, func(t *taskRow) any { return (*string)(&t.State) }},
	{"attempt", mutable, func(t *taskRow) any { return &t.Attempt }},
	{"assigned_to", mutable, func(t *taskRow) any { return &t.AssignedTo }},
	{"holder", mutable, func(t *taskRow) any { return &t.Holder }},
	{"holder_session", mutable, func(t *taskRow) any { return &t.HolderSession }},
	{"holder_gateway", mutable, func(t *taskRow) any { return &t.HolderGateway }},
	{"launch", mutable, func(t *taskRow) any { return &t.Launch }},
	{"token_hash", mutable, func(t *taskRow) any { return &t.TokenHash }},
	{"profile", mutable, func(t *taskRow) any { return &t.Profile }},
	{"reason", mutable, func(t *taskRow) any { return &t.Reason }},
	{"wait", mutable, func(t *taskRow) any { return (*waitColumn)(t.Task) }},
	{"resume_to", mutable, func(t *taskRow) any { return (*string)(&t.ResumeTo) }},
	{"missed", mutable, func(t *taskRow) any { return (*missedColumn)(t.Task) }},
	{"changed_at", mutable, func(t *taskRow) any { return &t.ChangedAt }},
	{"started_at", mutable, func(t *taskRow) any { return &t.StartedAt }},
	{"ended_at", mutable, func(t *taskRow) any { return &t.EndedAt }},
	{"disconnected_at", mutable, func(t *taskRow) any { return &t.DisconnectedAt }},
	{"paused_at", mutable, func(t *taskRow) any { return &t.PausedAt }},
	{"due_at", mutable, func(t *taskRow) any { return &t.DueAt }},
	{"holder_instance", mutable, func(t *taskRow) any { return &t.HolderInstance }},
	{"operations", mutable, func(t *taskRow) any { return &t.Operations }},
	{"turn", mutable, func(t *taskRow) any { return &t.Turn }},
	{"rev", fixed, func(t *taskRow) any { return &t.Rev }}, // an update raises it
	{"told", mutable, func(t *taskRow) any { return &t.NotifiedRev }},
	{"write_id", mutable, func(t *taskRow) any { return &t.writeID }},
	{"payload", fixed, func(t *taskRow) any { return &t.Payload }},
	{"tree_id", fixed, func(t *taskRow) any { return &t.TreeID }},
	{"link", fixed, func(t *taskRow) any { return (*string)(&t.Link) }},
	{"root_caller", fixed, func(t *taskRow) any { return &t.RootCaller }},
	{"conversation_owner", fixed, func(t *taskRow) any { return &t.ConversationOwner }},
	{"resumable", mutable, func(t *taskRow) any { return &t.Replay.Resumable }},
	{"needs_resumable", mutable, func(t *taskRow) any { return &t.Replay.Required }},
	{"plain", mutable, func(t *taskRow) any { return &t.Replay.Plain }},
	{"steps", mutable, func(t *taskRow) any { return &t.Replay.Steps }},
	{"losses", mutable, func(t *taskRow) any { return &t.Replay.Losses }},
	{"repeated_bytes", mutable, func(t *taskRow) any { return &t.Replay.Repeated }},
	{"deadline_at", mutable, func(t *taskRow) any { return &t.DeadlineAt }},
	{"parent_attempt", mutable, func(t *taskRow) any { return &t.ParentAttempt }},
	{"kept", fixed, func(t *taskRow) any { return &t.kept }},
	{"precedence", fixed, func(t *taskRow) any { return &t.Precedence }},
	{"gate", mutable, func(t *taskRow) any { return (*string)(&t.Gate) }},
	{"needs_journal", mutable, func(t *taskRow) any { return &t.Replay.Journal }},
	{"keeps_state", mutable, func(t *taskRow) any { return &t.Replay.KeepsState }},
	{"version", mutable, func(t *taskRow) any { return &t.Replay.Version }},
	{"polling", mutable, func(t *taskRow) any { return &t.Polling }},
	{"held_below", mutable, func(t *taskRow) any { return &t.HeldBelow }},
	{"spared", mutable, func(t *taskRow) any { return &t.Spared }},
	{"is_exclusive", mutable, func(t *taskRow) any { return &t.Exclusive }},
	{"silent_since", mutable, func(t *taskRow) any { return (*rareTime)(&t.SilentSince) }},
	{"silent_workers", mutable, func(t *taskRow) any { return &t.SilentWorkers }},
	{"customer", fixed, func(t *taskRow) any { return &t.Customer }},
	{"shared_key", mutable, func(t *taskRow) any { return &t.SharedKey }},
	{"other_creators", mutable, func(t *taskRow) any { return &t.OtherCreators }},
}

// readColumns omit the payload, which may be large.
var readColumns = append(
	columnsWhere(func(c taskColumn) bool { return c.name != "payload" }),
	taskColumn{"heartbeat_at", fixed, func(t *taskRow) any { return &t.HeartbeatAt }},
	taskColumn{"last_report", fixed, func(t *taskRow) any { return &t.LastReport }},
	taskColumn{"message_bytes", fixed, func(t *taskRow) any { return &t.MessageBytes }},
	taskColumn{"delayed_until", fixed, func(t *taskRow) any { return (*rareTime)(&t.DelayedUntil) }}, // see changeQueues
	taskColumn{parentState, fixed, func(t *taskRow) any { return &t.parent }},
)

// updateColumns are in the order of the type task_update_v4: id, rev and the mutable columns.
var updateColumns = slices.Concat(
	columnsWhere(func(c taskColumn) bool { return c.name == "id" || c.name == "rev" }),
	columnsWhere(func(c taskColumn) bool { return c.mutable }),
)

func columnsWhere(keep func(taskColumn) bool) []taskColumn {
	return slices.DeleteFunc(slices.Clone(taskColumns), func(c taskColumn) bool { return !keep(c) })
}

// listed joins a format for each column. %[1]s is its name, and %[2]d its number, counted from first.
func listed(columns []taskColumn, format string, first int) string {
	items := make([]string, len(columns))
	for i, c := range columns {
		items[i] = fmt.Sprintf(format, c.name, first+i)
	}
	return strings.Join(items, ", ")
}

// assignments returns the list after "set" in an update of a task. In format, %[1]s is a column's name, and %[2]d its
// position in updateColumns. The list omits shared_key, which only release 1.0.0 changes. If an update set it, SQLite
// would rewrite a random page of its index, even for an equal value.
func assignments(format string) string {
	var items []string
	for i, c := range updateColumns {
		if c.mutable && c.name != "shared_key" {
			items = append(items, fmt.Sprintf(format, c.name, i+1))
		}
	}
	return strings.Join(items, ", ")
}

// argsOf returns the values of a task's columns.
func argsOf(columns []taskColumn, task *store.Task, writeID string) []any {
	row, args := &taskRow{Task: task, writeID: writeID, kept: task.IsChild()}, make([]any, len(columns))
	for i, c := range columns {
		switch v := c.field(row).(type) {
		case *string:
			args[i] = *v
		case *int32:
			args[i] = *v
		case *int64:
			args[i] = *v
		case *[]byte:
			args[i] = *v
		case *time.Time:
			args[i] = millis(*v)
		case encodedColumn:
			args[i] = v.text()
		case *bool:
			args[i] = flag(*v)
		}
	}
	return args
}

// flag returns a bool as the integer that both engines store.
func flag(set bool) int64 {
	if set {
		return 1
	}
	return 0
}

// newTaskTargets returns a row and the targets of its scan. The columns of times and flags go to numbers.
func newTaskTargets() (row *taskRow, numbers []int64, targets []any) {
	row, numbers, targets = &taskRow{Task: &store.Task{}}, make([]int64, len(readColumns)), make([]any, len(readColumns))
	for i, c := range readColumns {
		switch targets[i] = c.field(row); targets[i].(type) {
		case *time.Time, *bool:
			targets[i] = &numbers[i]
		}
	}
	return row, numbers, targets
}

// readTasks reads rows of selectTasks.
func readTasks(r Reader, query string, args ...any) (all []store.Task, err error) {
	err = r.Query(query, args, scanTasks(func(t *store.Task) { all = append(all, *t) }))
	return all, err
}

// scanTasks returns a reader of rows of selectTasks. take must copy the task.
func scanTasks(take func(*store.Task)) func(Scan) error {
	var row *taskRow
	var numbers []int64
	var targets []any
	return func(scan Scan) error {
		if row == nil { // many queries find no task, as those for each new session
			row, numbers, targets = newTaskTargets()
		}
		err := scan(targets...)
		for i, c := range readColumns {
			switch v := c.field(row).(type) {
			case *time.Time:
				*v = timeOf(numbers[i])
			case *bool:
				*v = numbers[i] != 0
			}
		}
		if len(row.LastReport) == 0 { // the engines differ in how they return no bytes
			row.LastReport = nil
		}
		row.Parent = parentOf(row.Task, row.parent)
		row.MarkStored()
		take(row.Task)
		return err
	}
}

// checkTask rejects a task that the engines cannot store.
func checkTask(t *store.Task) error {
	if t.MaxAttempts < 1 || t.Attempt < 0 || !slices.Contains(taskModes, t.Mode) || !slices.Contains(taskStates, t.State) {
		return store.ErrRange
	}
	row := &taskRow{Task: t}
	for _, c := range taskColumns {
		if text, ok := c.field(row).(*string); ok {
			if err := checkTexts(*text); err != nil {
				return err
			}
		}
	}
	return checkTexts((*missedColumn)(t).text())
}

// rounded returns a task with its times truncated to milliseconds, as they are stored.
func rounded(t store.Task) store.Task {
	row := &taskRow{Task: &t}
	for _, c := range readColumns {
		switch at := c.field(row).(type) {
		case *time.Time:
			*at = timeOf(millis(*at))
		case *rareTime:
			*at = rareTime(timeOf(millis(time.Time(*at))))
		}
	}
	return t
}
