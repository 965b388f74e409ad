package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertStep  = `insert into call_steps (task_id, name, workspace, attempt, failed, media_type, size, data, files, saved_at, duration, tries) `
	replaceStep = ` on conflict (task_id, name) do update set attempt = excluded.attempt, failed = excluded.failed,
			media_type = excluded.media_type, size = excluded.size, data = excluded.data, files = excluded.files, saved_at = excluded.saved_at,
			duration = excluded.duration, tries = excluded.tries`
	stepColumns = `select name, attempt, failed, media_type, size, files, saved_at, duration, tries`

	stepRow  = `select $1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12`
	stepRows = `select * from unnest($1::text[], $2::text[], $3::text[], $4::bigint[], $5::bigint[], $6::text[], $7::bigint[], $8::bytea[], $9::text[], $10::bigint[],
		$11::bigint[], $12::bigint[]) as s (task_id)`
)

var putSteps = &Bulk{
	Row:  insertStep + stepRow + ` where (select write_id from tasks where id = $1) = $13` + replaceStep,
	Rows: insertStep + stepRows + ` where (select write_id from tasks where id = s.task_id) = $13` + replaceStep,
}

var countSteps = &Bulk{
	Row:  `select task_id, count(*) from call_steps where task_id = $1 group by task_id`,
	Rows: `select task_id, count(*) from call_steps where task_id = any($1::text[]) group by task_id`,
}

// stepArgs collects the columns of stepRows.
type stepArgs struct {
	tasks, names, workspaces, types, files []string
	attempts, failed, sizes, times         []int64
	durations, tries                       []int64
	data                                   [][]byte
}

func (a *stepArgs) add(call *store.Task, s *store.CallStep) {
	data := s.Data
	if data == nil {
		data = []byte{}
	}
	a.tasks, a.names, a.workspaces = append(a.tasks, call.ID), append(a.names, s.Name), append(a.workspaces, call.Workspace)
	a.attempts, a.failed, a.times = append(a.attempts, int64(s.Attempt)), append(a.failed, flag(s.Failed)), append(a.times, s.SavedMS)
	a.durations, a.tries = append(a.durations, s.DurationMS), append(a.tries, int64(s.Tries))
	a.types, a.sizes, a.data, a.files = append(a.types, s.MediaType), append(a.sizes, s.Size()), append(a.data, data), append(a.files, s.Files)
}

func (a *stepArgs) statement(put *Bulk, writeID string) Step {
	return Step{put, len(a.tasks), nil, []any{a.tasks, a.names, a.workspaces, a.attempts, a.failed, a.types, a.sizes, a.data, a.files, a.times, a.durations, a.tries, writeID}}
}

// saveSteps returns the statement that stores the steps of the tasks that a write has updated.
func (ws taskWrites) saveSteps(ids []string, writeID string) Step {
	var args stepArgs
	for _, id := range ids {
		if w := ws[id]; w.Step != nil {
			args.add(&w.Task, w.Step)
		}
	}
	return args.statement(putSteps, writeID)
}

// CountCallSteps implements [store.CallSteps].
func (t *Tables) CountCallSteps(ctx context.Context, ids []string) (counts map[string]int32, err error) {
	if len(ids) == 0 {
		return nil, nil
	}
	err = t.db.Read(ctx, "count the steps of calls", func(r Reader) error {
		counts = map[string]int32{}
		_, err := r.Bulk(countSteps, len(ids), func(scan Scan) error {
			var id string
			var count int32
			err := scan(&id, &count)
			counts[id] = count
			return err
		}, ids)
		return err
	})
	return counts, err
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
	query += ` from call_steps where task_id = $1`
	byName := &Bulk{Row: query + ` and name = $2`, Rows: query + ` and name = any($2::text[])`}
	query += ` and name >= $2`
	if q.Last != "" {
		query, args = query+` and name <= $3`, append(args, q.Last)
	}
	err = t.db.Read(ctx, "read the steps of a call", func(r Reader) error {
		steps = nil
		row := func(scan Scan) error {
			var s store.CallStep
			var failed int64
			targets := []any{&s.Name, &s.Attempt, &failed, &s.MediaType, &s.Bytes, &s.Files, &s.SavedMS, &s.DurationMS, &s.Tries}
			if q.WithData {
				targets = append(targets, &s.Data)
			}
			err := scan(targets...)
			s.Failed = failed != 0
			steps = append(steps, s)
			return err
		}
		if len(q.Names) == 0 {
			return r.Query(query+` order by name`, args, row)
		}
		_, err := r.Bulk(byName, len(q.Names), row, q.TaskID, q.Names)
		return err
	})
	return steps, err
}
