package tables

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertEnd = `insert into task_ends (task_id, attempt, workspace, state, reason, ended_at, tried_at)
		select id, attempt, workspace, state, reason, ended_at, ended_at from tasks `
	selectDueEnds = `select e.task_id, e.attempt, e.state, e.reason, e.ended_at from (
			select task_id, attempt, tried_at, row_number() over (partition by workspace order by tried_at, attempt) as place
			from task_ends where tried_at <= $1 order by 4, 3 limit $2
		) as due join task_ends e on e.task_id = due.task_id and e.attempt = due.attempt order by due.place, due.tried_at`
)

var putEnds = &Bulk{
	Row:  insertEnd + `where id = $1 and write_id = $2 on conflict do nothing`,
	Rows: insertEnd + `where id = any($1::text[]) and write_id = $2 on conflict do nothing`,
}

var postponeEnds = &Bulk{
	Row: `update task_ends set tried_at = $3 where task_id = $1 and attempt = $2`,
	Rows: `update task_ends e set tried_at = $3 from unnest($1::text[], $2::bigint[]) as u (id, attempt)
		where e.task_id = u.id and e.attempt = u.attempt`,
}

var deleteEnds = &Bulk{
	Row:  `delete from task_ends where task_id = $1 and attempt = $2`,
	Rows: `delete from task_ends e using unnest($1::text[], $2::bigint[]) as u (id, attempt) where e.task_id = u.id and e.attempt = u.attempt`,
}

// saveEnds returns the statement that stores the ends of the tasks that a write has updated.
func (ws taskWrites) saveEnds(ids []string, writeID string) Step {
	var ended []string
	for _, id := range ids {
		if ws[id].Task.AnnounceEnd {
			ended = append(ended, id)
		}
	}
	return Step{putEnds, len(ended), nil, []any{ended, writeID}}
}

// ClaimTaskEnds implements [store.TaskEnds].
func (t *Tables) ClaimTaskEnds(ctx context.Context, now time.Time, delay time.Duration, limit int) ([]store.TaskEnd, error) {
	args := []any{millis(now.Add(-delay)), max(limit, 1)}
	ends, err := readRows(ctx, t, "list the unconfirmed ends of tasks", selectDueEnds, args, func(e *store.TaskEnd) []any {
		return []any{&e.TaskID, &e.Attempt, (*string)(&e.State), &e.Reason, &e.AtMS}
	})
	if err != nil {
		return nil, err
	}
	return ends, t.changeEnds(ctx, "postpone the ends of tasks", postponeEnds, ends, millis(now))
}

// DeleteTaskEnds implements [store.TaskEnds].
func (t *Tables) DeleteTaskEnds(ctx context.Context, ends []store.TaskEnd) error {
	return t.changeEnds(ctx, "delete the confirmed ends of tasks", deleteEnds, ends)
}

// changeEnds runs a statement whose first two arguments are the key of an end.
func (t *Tables) changeEnds(ctx context.Context, what string, b *Bulk, ends []store.TaskEnd, further ...any) error {
	for _, batch := range batches(t, ends) {
		ids, attempts := make([]string, len(batch)), make([]int64, len(batch))
		for i, e := range batch {
			ids[i], attempts[i] = e.TaskID, int64(e.Attempt)
		}
		_, err := t.bulk(ctx, what, b, len(batch), append([]any{ids, attempts}, further...)...)
		if err != nil {
			return err
		}
	}
	return nil
}
