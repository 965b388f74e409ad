package tables

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	scheduleColumns = `id, workspace, owner, name, context_id, version, due_at, document`
	// Both writes also succeed when they are repeated after a lost response.
	insertSchedule = `insert into schedules (` + scheduleColumns + `) values ($1, $2, $3, $4, $5, $6, $7, $8)
		on conflict (owner, workspace, name) do update set due_at = $7 where schedules.id = $1 and schedules.document = $8`
	updateSchedule = `update schedules set context_id = $2, version = $3, due_at = $4, document = $5 where id = $1 and document in ($5, $6)`

	// scheduledFileRecheck is when a file that a schedule keeps is due again.
	scheduledFileRecheck = time.Hour
)

// schedulesOf returns the clauses "from" and "where" for a filter.
func schedulesOf(f store.ScheduleFilter) (clauses string, args []any, err error) {
	q := &taskQuery{where: []string{"true"}}
	q.is("id", f.ID)
	q.is("workspace", f.Workspace)
	q.is("owner", f.Owner)
	q.is("name", f.Name)
	q.is("context_id", f.ContextID)
	q.is("version", f.Version)
	if f.AfterID != "" {
		q.where = append(q.where, "id > "+q.arg(f.AfterID))
	}
	if f.DueByMS != 0 {
		q.where = append(q.where, "due_at > 0", "due_at <= "+q.arg(f.DueByMS))
	}
	return " from schedules where " + strings.Join(q.where, " and "), q.args, checkTexts(q.texts...)
}

// Schedules implements [store.Schedules].
func (t *Tables) Schedules(ctx context.Context, f store.ScheduleFilter, limit int) ([]store.Schedule, error) {
	clauses, args, err := schedulesOf(f)
	if err != nil {
		return nil, err
	}
	order := "id"
	if f.DueByMS != 0 {
		order = "due_at"
	}
	query := fmt.Sprintf("select %s%s order by %s limit $%d", scheduleColumns, clauses, order, len(args)+1)
	return readRows(ctx, t, "read schedules", query, append(args, limit), func(s *store.Schedule) []any {
		return []any{&s.ID, &s.Workspace, &s.Owner, &s.Name, &s.ContextID, &s.Version, &s.DueMS, &s.Document}
	})
}

// CountSchedules implements [store.Schedules].
func (t *Tables) CountSchedules(ctx context.Context, f store.ScheduleFilter) (int, error) {
	clauses, args, err := schedulesOf(f)
	if err != nil {
		return 0, err
	}
	var count int64
	_, err = t.readRow(ctx, "count schedules", "select count(*)"+clauses, args, &count)
	return int(count), err
}

// SaveSchedule implements [store.Schedules].
func (t *Tables) SaveSchedule(ctx context.Context, s store.Schedule, ifDocument string) (bool, error) {
	if err := checkTexts(s.ID, s.Workspace, s.Owner, s.Name, s.ContextID, s.Version, s.Document); err != nil {
		return false, err
	}
	var changed int64
	err := t.db.Write(ctx, "save a schedule", func(w Writer) (err error) {
		if ifDocument == "" {
			changed, err = w.Exec(insertSchedule, s.ID, s.Workspace, s.Owner, s.Name, s.ContextID, s.Version, s.DueMS, s.Document)
		} else {
			changed, err = w.Exec(updateSchedule, s.ID, s.ContextID, s.Version, s.DueMS, s.Document, ifDocument)
		}
		return err
	})
	return changed > 0 && err == nil, err
}

// DeleteSchedules implements [store.Schedules].
func (t *Tables) DeleteSchedules(ctx context.Context, f store.ScheduleFilter) (deleted int64, err error) {
	if _, args, err := schedulesOf(f); err != nil || len(args) == 0 {
		return 0, err
	}
	err = t.db.Transact(ctx, "delete schedules", func(w Writer) (err error) {
		deleted, err = deleteSchedules(w, f)
		return err
	})
	return deleted, err
}

func deleteSchedules(w Writer, f store.ScheduleFilter) (int64, error) {
	clauses, args, err := schedulesOf(f)
	if err == nil {
		_, err = w.Exec("delete from file_links where task_id in (select version"+clauses+")", args...)
	}
	if err != nil {
		return 0, err
	}
	return w.Exec("delete"+clauses, args...)
}
