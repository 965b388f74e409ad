package tables

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// It selects its indexes in the same way as selectCallCounts.
	selectTaskCounts = `select workspace, implementation, state, count(*) from tasks
			where ` + isWaiting + ` and ` + isPlainTask + ` group by state, implementation, workspace
		union all select workspace || '', implementation, state, count(*) from tasks
			where ended_at = 0 and state <> 'queued' and ` + isPlainTask + ` group by 1, 2, 3
		union all select workspace || '', implementation, state, count(*) from tasks
			where state = 'failed' and ended_at >= $1 and ended_at > 0 and ` + isPlainTask + ` group by 1, 2, 3`
	isPlainTask = `owner || '' = '' and mode <> 'start'`

	// The concatenation keeps the outer query on the index of failed tasks.
	selectFailingLaunches = `select f.workspace, f.implementation, f.target, f.id from tasks f
		where f.state = 'failed' and f.ended_at >= $1 and f.ended_at > 0 and (f.mode || '' = 'start' or ` + isFailedOwnLaunch + `)
			and not exists (select 1 from tasks later
			where later.mode = 'start' and later.target = f.target and (later.created_at, later.id) > (f.created_at, f.id)
				and (later.state = 'failed' and later.ended_at >= $1 or later.state <> 'failed' and later.started_at between 1 and $2))
		order by f.ended_at desc`
	isFailedOwnLaunch = `f.profile <> '' and f.started_at = 0 and not exists (select 1 from tasks begun
		where begun.assigned_to = f.target and begun.created_at >= f.created_at and begun.started_at between f.ended_at and $2)`

	countFailedRetries = `select address, count(*), min(written_at), min(position) from retries where nacks + crashes > 0 group by address order by 2 desc, 1`
)

// TaskCounts implements [store.Census].
func (t *Tables) TaskCounts(ctx context.Context, failedSince time.Time) ([]store.CallCount, error) {
	return readRows(ctx, t, "count tasks by state", selectTaskCounts, []any{millis(failedSince)}, func(c *store.CallCount) []any {
		return []any{&c.Workspace, &c.Implementation, (*string)(&c.State), &c.Calls}
	})
}

// FailingLaunches implements [store.Census].
func (t *Tables) FailingLaunches(ctx context.Context, since, startedBy time.Time) ([]store.FailingLaunch, error) {
	all, err := readRows(ctx, t, "list failing launches", selectFailingLaunches, []any{millis(since), millis(startedBy)}, func(l *store.FailingLaunch) []any {
		return []any{&l.Workspace, &l.Implementation, &l.Target, &l.TaskID}
	})
	listed := map[string]bool{}
	return slices.DeleteFunc(all, func(l store.FailingLaunch) bool { // several tasks may have been launches of one target
		earlier := listed[l.Target]
		listed[l.Target] = true
		return earlier
	}), err
}

// CountFailedRetries implements [store.Census].
func (t *Tables) CountFailedRetries(ctx context.Context) ([]store.RetryCount, error) {
	return readRows(ctx, t, "count failed messages", countFailedRetries, nil, func(c *store.RetryCount) []any {
		return []any{&c.Address, &c.Retries, &c.OldestMS, &c.First}
	})
}
