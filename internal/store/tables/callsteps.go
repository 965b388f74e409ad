package tables

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	putStep = `insert into call_steps (task_id, name, workspace, attempt, failed, media_type, size, data, files)
		values ($1, $2, $3, $4, $5, $6, $7, $8, $9)
		on conflict (task_id, name) do update set attempt = excluded.attempt, failed = excluded.failed,
			media_type = excluded.media_type, size = excluded.size, data = excluded.data, files = excluded.files`
	stepColumns = `select name, attempt, failed, media_type, size, files`
)

// UpdateTaskWithStep implements [store.CallSteps].
func (t *Tables) UpdateTaskWithStep(ctx context.Context, task store.Task, events []store.TaskEvent, step store.CallStep) (store.Task, bool, error) {
	err := checkTexts(step.Name, step.MediaType)
	if len(events) > 0 {
		err = errors.Join(err, checkEvents(events))
	}
	if err != nil {
		return store.Task{}, false, err
	}
	if step.Data == nil {
		step.Data = []byte{}
	}
	return t.updateAfter(ctx, task, events, func(w Writer, task store.Task, writeID string) error {
		_, err := w.Exec(putStep, task.ID, step.Name, task.Workspace, step.Attempt, flag(step.Failed), step.MediaType, step.Size(), step.Data, step.Files)
		if err != nil {
			return err
		}
		return update(w, &task, task.TransitionEvents(), writeID)
	})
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
			targets := []any{&s.Name, &s.Attempt, &failed, &s.MediaType, &s.Bytes, &s.Files}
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
