package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertFailure  = `insert into call_failures (task_id, attempt, workspace, at, size, cause, traceback) `
	selectFailures = `select attempt, at, cause, traceback from call_failures where task_id = $1 and attempt > 0 order by attempt desc limit $2`
)

var putFailures = &Bulk{
	Row: insertFailure + `select $1, $2, $3, $4, $5, $6, $7 where (select write_id from tasks where id = $1) = $8 on conflict do nothing`,
	Rows: insertFailure + `select * from unnest($1::text[], $2::bigint[], $3::text[], $4::bigint[], $5::bigint[], $6::text[], $7::text[]) as f (task_id)
		where (select write_id from tasks where id = f.task_id) = $8 on conflict do nothing`,
}

var deleteHolds = &Bulk{
	Row:  `delete from call_failures where task_id = $1 and attempt = 0 and (select write_id from tasks where id = $1) = $2`,
	Rows: `delete from call_failures f where task_id = any($1::text[]) and attempt = 0 and (select write_id from tasks where id = f.task_id) = $2`,
}

var lastCauses = &Bulk{
	Row:  `select task_id, cause from call_failures where task_id = $1 and attempt > 0 order by attempt desc limit 1`,
	Rows: `select distinct on (task_id) task_id, cause from call_failures where task_id = any($1::text[]) and attempt > 0 order by task_id, attempt desc`,
}

// saveFailures returns the statements that store the failures of the tasks that a write has updated.
func (ws taskWrites) saveFailures(ids []string, writeID string) []Step {
	var tasks, held, workspaces, causes, tracebacks []string
	var attempts, times, sizes []int64
	for _, id := range ids {
		if f := ws[id].Failure; f != nil {
			tasks, workspaces = append(tasks, id), append(workspaces, ws[id].Task.Workspace)
			causes, tracebacks = append(causes, f.Cause), append(tracebacks, f.Traceback)
			attempts, times, sizes = append(attempts, int64(f.Attempt)), append(times, f.AtMS), append(sizes, f.Size())
			if f.Attempt == store.HoldAttempt {
				held = append(held, id)
			}
		}
	}
	return []Step{
		{deleteHolds, len(held), nil, []any{held, writeID}},
		{putFailures, len(tasks), nil, []any{tasks, attempts, workspaces, times, sizes, causes, tracebacks, writeID}},
	}
}

// CallFailures implements [store.CallFailures].
func (t *Tables) CallFailures(ctx context.Context, id string, limit int) ([]store.CallFailure, error) {
	if err := checkTexts(id); err != nil {
		return nil, err
	}
	return readRows(ctx, t, "read the failures of a call", selectFailures, []any{id, max(limit, 1)}, func(f *store.CallFailure) []any {
		return []any{&f.Attempt, &f.AtMS, &f.Cause, &f.Traceback}
	})
}

// LastCauses implements [store.CallFailures].
func (t *Tables) LastCauses(ctx context.Context, ids []string) (causes map[string]string, err error) {
	if err := checkTexts(ids...); err != nil || len(ids) == 0 {
		return nil, err
	}
	err = t.db.Read(ctx, "read the causes of failed calls", func(r Reader) error {
		causes = map[string]string{}
		_, err := r.Bulk(lastCauses, len(ids), func(scan Scan) error {
			var id, cause string
			err := scan(&id, &cause)
			causes[id] = cause
			return err
		}, ids)
		return err
	})
	return causes, err
}
