package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertStep  = `insert into call_steps (task_id, name, workspace, attempt, failed, media_type, size, data, files, saved_at) `
	replaceStep = ` on conflict (task_id, name) do update set attempt = excluded.attempt, failed = excluded.failed,
			media_type = excluded.media_type, size = excluded.size, data = excluded.data, files = excluded.files, saved_at = excluded.saved_at`
	stepColumns = `select name, attempt, failed, media_type, size, files, saved_at`
)

var putSteps = &Bulk{
	Row: insertStep + `select $1, $2, $3, $4, $5, $6, $7, $8, $9, $10 where (select write_id from tasks where id = $1) = $11` + replaceStep,
	Rows: insertStep + `select * from unnest($1::text[], $2::text[], $3::text[], $4::bigint[], $5::bigint[], $6::text[], $7::bigint[], $8::bytea[], $9::text[], $10::bigint[])
		as s (task_id) where (select write_id from tasks where id = s.task_id) = $11` + replaceStep,
}

// saveSteps returns the statement that stores the steps of the tasks that a write has updated.
func (ws taskWrites) saveSteps(ids []string, writeID string) Step {
	var tasks, names, workspaces, types, files []string
	var attempts, failed, sizes, times []int64
	var data [][]byte
	for _, id := range ids {
		if s := ws[id].Step; s != nil {
			tasks, names, workspaces, types = append(tasks, id), append(names, s.Name), append(workspaces, ws[id].Task.Workspace), append(types, s.MediaType)
			attempts, failed, sizes = append(attempts, int64(s.Attempt)), append(failed, flag(s.Failed)), append(sizes, s.Size())
			times = append(times, s.SavedMS)
			if data, files = append(data, s.Data), append(files, s.Files); s.Data == nil {
				data[len(data)-1] = []byte{}
			}
		}
	}
	return Step{putSteps, len(tasks), nil, []any{tasks, names, workspaces, attempts, failed, types, sizes, data, files, times, writeID}}
}

// CallSteps implements [store.CallSteps].
func (t *Tables) CallSteps(ctx context.Context, q store.StepQuery) (steps []store.CallStep, err error) {
	if err := checkTexts(q.TaskID, q.First, q.Last); err != nil {
		return nil, err
	}
	query, args := stepColumns, []any{q.TaskID, q.First}
	if q.WithData {
		query += `, data`
	}
	query += ` from call_steps where task_id = $1 and name >= $2`
	if q.Last != "" {
		query, args = query+` and name <= $3`, append(args, q.Last)
	}
	err = t.db.Read(ctx, "read the steps of a call", func(r Reader) error {
		steps = nil
		return r.Query(query+` order by name`, args, func(scan Scan) error {
			var s store.CallStep
			var failed int64
			targets := []any{&s.Name, &s.Attempt, &failed, &s.MediaType, &s.Bytes, &s.Files, &s.SavedMS}
			if q.WithData {
				targets = append(targets, &s.Data)
			}
			err := scan(targets...)
			s.Failed = failed != 0
			steps = append(steps, s)
			return err
		})
	})
	return steps, err
}
