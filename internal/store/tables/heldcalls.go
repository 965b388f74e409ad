package tables

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// isOnHold is [store.Task.Held], and selects the index tasks_on_hold.
	isOnHold   = `substr(missed, 1, 5) = '` + heldPrefix + `' and (wait = '' or wait like '%` + heldMark + `%')`
	heldInPool = ` from tasks where ` + isOnHold + ` and workspace = $1 and implementation = $2`

	selectHeldCalls = `select id, target, missed, changed_at, version` + heldInPool + ` and state = 'hibernated' and (changed_at, id) > ($3, $4)
		order by changed_at, id limit $5`
	countHeldCalls    = `select count(*) from (select 1` + heldInPool + ` and state = 'hibernated' limit $3) as counted`
	countOfferedCalls = `select count(*)` + heldInPool + ` and state in ('queued', 'assigned', 'running') and changed_at >= $3`
	selectLastHold    = `select at, cause, traceback from call_failures where task_id = $1 and attempt = 0`
)

var heldPools = poolsWhere(isOnHold)

// HeldPools implements [store.HeldCalls].
func (t *Tables) HeldPools(ctx context.Context, after store.Pool, limit int) ([]store.Pool, error) {
	return t.listPools(ctx, "list pools with held calls", heldPools, after, limit)
}

// HeldCalls implements [store.HeldCalls].
func (t *Tables) HeldCalls(ctx context.Context, pool store.Pool, after store.HeldCall, limit int) ([]store.HeldCall, error) {
	args := []any{pool.Workspace, pool.Implementation, after.ChangedMS, after.ID, max(limit, 1)}
	return readRows(ctx, t, "list held calls", selectHeldCalls, args, func(c *store.HeldCall) []any {
		return []any{&c.ID, &c.Target, (*holdsColumn)(&c.Holds), &c.ChangedMS, &c.Version}
	})
}

// CountHeldCalls implements [store.HeldCalls].
func (t *Tables) CountHeldCalls(ctx context.Context, pool store.Pool, most int) (int, error) {
	return t.countTasks(ctx, countHeldCalls, []any{pool.Workspace, pool.Implementation, max(most, 1)})
}

// CountOfferedCalls implements [store.HeldCalls].
func (t *Tables) CountOfferedCalls(ctx context.Context, pool store.Pool, since time.Time) (int, error) {
	return t.countTasks(ctx, countOfferedCalls, []any{pool.Workspace, pool.Implementation, millis(since)})
}

// LastHold implements [store.HeldCalls].
func (t *Tables) LastHold(ctx context.Context, id string) (report store.CallFailure, err error) {
	_, err = t.readRow(ctx, "read why a call is held", selectLastHold, []any{id}, &report.AtMS, &report.Cause, &report.Traceback)
	return report, err
}
