package tables

import (
	"context"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A control is deleted when its pause or its limit ends. A counter keeps the time of that end, so that a resume need not
// rewrite each queued task to restart its expiry.
const (
	heldBackPrefix = "held back:"
	putHeldBack    = `insert into counters (name, value) values ($1, $2) on conflict (name) do update set value = excluded.value`
	selectHeldBack = `select coalesce(max(value), 0) from counters where name in ($1, $2, $3)`
	expireHeldBack = `delete from counters where name like '` + heldBackPrefix + `%' and value < $1`
)

func heldBackCounter(pool store.Pool, target string, calls bool) string {
	return fmt.Sprintf("%s%s::%s::%t::%s", heldBackPrefix, pool.Workspace, pool.Implementation, calls, target)
}

// noteHeldBack records the work that a control has held back until now.
func (t *Tables) noteHeldBack(w Writer, c *store.AgentControl) error {
	for _, calls := range []bool{true, false} {
		if !c.For(calls).HoldsBack() {
			continue
		}
		if _, err := w.Exec(putHeldBack, heldBackCounter(c.Pool, c.Target, calls), t.now()); err != nil {
			return err
		}
	}
	return nil
}

// HeldBackUntil implements [store.AgentControls].
func (t *Tables) HeldBackUntil(ctx context.Context, task *store.Task) (time.Time, error) {
	pool, calls := task.Pool(), task.IsCall()
	names := []any{heldBackCounter(pool.Everywhere(), "", calls), heldBackCounter(pool, "", calls), heldBackCounter(pool, task.Target, calls)}
	var ms int64
	_, err := t.readRow(ctx, "read when a queue was held back", selectHeldBack, names, &ms)
	if err != nil || ms == 0 {
		return time.Time{}, err
	}
	return time.UnixMilli(ms), nil
}
