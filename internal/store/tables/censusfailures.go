package tables

import (
	"context"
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

	// The first line of conditions selects the index tasks_by_state.
	selectSilentTasks = `select id, assigned_to, case when heartbeat_at > changed_at then heartbeat_at else changed_at end, count(*) over () from tasks
		where state = 'running' and state <> 'completed' and created_at >= 0
		and ` + isPlainTask + ` and task_type <> '` + store.TimerTaskType + `' and changed_at + 0 < $1 and heartbeat_at < $1 order by 3, 1 limit $2`

	// The concatenation keeps the outer query on the index of failed tasks.
	selectFailingLaunches = `select f.workspace, f.implementation, f.target, f.id,
			case when f.task_type = 'replica' and f.creator = '' and f.started_at > 0 then f.ended_at else 0 end from tasks f
		where f.state = 'failed' and f.ended_at >= $1 and f.ended_at > 0 and (f.mode || '' = 'start' or ` + isFailedOwnLaunch + `)
			and not exists (select 1 from tasks later
			where later.mode = 'start' and later.target = f.target and (later.created_at, later.id) > (f.created_at, f.id)
				and (later.state = 'failed' and later.ended_at >= $1 or later.state <> 'failed' and later.started_at between 1 and $2))
		order by f.ended_at desc`
	isFailedOwnLaunch = `f.profile <> '' and f.started_at = 0 and not exists (select 1 from tasks begun
		where begun.assigned_to = f.target and begun.created_at >= f.created_at and begun.started_at between f.ended_at and $2)`

	selectProvenLaunch = `select 1 from tasks where workspace = $1 and implementation = $2 and mode = 'start' and created_at >= $3
		and state <> 'failed' and started_at between 1 and $4 limit 1`
	// hostLossMS is the time in which the launches of a lost host fail, and their first successors are created.
	hostLossMS = 5000

	countFailedRetries = `select address, count(*), min(written_at), min(position) from retries where nacks + crashes > 0 group by address order by 2 desc, 1`
)

// TaskCounts implements [store.Census].
func (t *Tables) TaskCounts(ctx context.Context, failedSince time.Time) ([]store.CallCount, error) {
	return readRows(ctx, t, "count tasks by state", selectTaskCounts, []any{millis(failedSince)}, func(c *store.CallCount) []any {
		return []any{&c.Workspace, &c.Implementation, (*string)(&c.State), &c.Calls}
	})
}

// SilentTasks implements [store.Census].
func (t *Tables) SilentTasks(ctx context.Context, since time.Time, limit int) (longest []store.SilentTask, total int64, err error) {
	longest, err = readRows(ctx, t, "list silent tasks", selectSilentTasks, []any{millis(since), max(limit, 1)}, func(s *store.SilentTask) []any {
		return []any{&s.ID, &s.Worker, &s.SinceMS, &total}
	})
	return longest, total, err
}

// FailingLaunches implements [store.Census].
func (t *Tables) FailingLaunches(ctx context.Context, since, startedBy time.Time) ([]store.FailingLaunch, error) {
	all, err := readRows(ctx, t, "list failing launches", selectFailingLaunches, []any{millis(since), millis(startedBy)}, func(l *failedLaunch) []any {
		return []any{&l.Workspace, &l.Implementation, &l.Target, &l.TaskID, &l.lostAtMS}
	})
	if err != nil {
		return nil, err
	}
	var failing []store.FailingLaunch
	listed, recovered := map[string]bool{}, map[store.Pool]bool{}
	for _, l := range all {
		if _, known := recovered[l.Pool]; l.lostAtMS > 0 && !known { // this is the pool's latest loss
			proven, err := readRows(ctx, t, "find a working launch", selectProvenLaunch,
				[]any{l.Workspace, l.Implementation, l.lostAtMS - hostLossMS, millis(startedBy)}, func(one *int64) []any { return []any{one} })
			if err != nil {
				return nil, err
			}
			recovered[l.Pool] = len(proven) > 0
		}
		if !listed[l.Target] && (l.lostAtMS == 0 || !recovered[l.Pool]) {
			failing = append(failing, l.FailingLaunch)
		}
		listed[l.Target] = true // several tasks may have been launches of one target
	}
	return failing, nil
}

// failedLaunch has the time of the failure if the launch is that of a hosted agent which had connected.
type failedLaunch struct {
	store.FailingLaunch
	lostAtMS int64
}

// CountFailedRetries implements [store.Census].
func (t *Tables) CountFailedRetries(ctx context.Context) ([]store.RetryCount, error) {
	return readRows(ctx, t, "count failed messages", countFailedRetries, nil, func(c *store.RetryCount) []any {
		return []any{&c.Address, &c.Retries, &c.OldestMS, &c.First}
	})
}
