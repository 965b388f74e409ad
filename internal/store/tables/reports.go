package tables

import (
	"context"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The view call_usage measures the stored calls, and a trigger adds each deleted call to daily_usage. The
// totals are thus exact after a crash, and concurrent calls share no row.

const (
	totalColumns = `workspace, caller, implementation, calls, bytes, input_tokens, output_tokens`
	// selectTotals lists the workspaces, so that it reads their index of creation times.
	selectTotals = `select %[1]s, cast(sum(calls) as bigint), cast(sum(bytes) as bigint), cast(sum(input_tokens) as bigint), cast(sum(output_tokens) as bigint)
		from (select ` + totalColumns + ` from daily_usage where day_start = $1 union all select ` + totalColumns + ` from call_usage
			where workspace in (select workspace from task_counts) and created_at >= $1 and created_at < $2) as u
		where (cast($3 as text) = '' or workspace = $3) and %[1]s > $4 group by 1 order by 1 limit $5`
	selectModelTotals = `select model, cast(sum(calls) as bigint), 0, cast(sum(input_tokens) as bigint), cast(sum(output_tokens) as bigint)
		from (select workspace, model, calls, input_tokens, output_tokens from daily_models where day_start = $1
			union all select t.workspace, m.model, 1, m.input_tokens, m.output_tokens from tasks t join model_tokens m on m.task_id = t.id
			where t.workspace in (select workspace from task_counts) and t.created_at >= $1 and t.created_at < $2) as u
		where (cast($3 as text) = '' or workspace = $3) and model > $4 group by 1 order by 1 limit $5`
	selectNextDay = `select at from (select min(day_start) as at from daily_usage where day_start >= $1 union all
		select (select min(created_at) from tasks where workspace = w.workspace and created_at >= $1) from (select distinct workspace from task_counts) as w)
		as days where at is not null order by at limit 1`
	expireTotals = `delete from %[1]s where day_start < $1 and (%[2]s) in (select %[2]s from %[1]s where day_start < $1 limit $2)`
	mergeTotals  = `insert into daily_usage (day_start, ` + totalColumns + `)
		select day_start, workspace, '` + store.ErasedCaller + `', implementation, calls, bytes, input_tokens, output_tokens from daily_usage where caller = $1 %s
		on conflict (day_start, workspace, caller, implementation) do update set calls = daily_usage.calls + excluded.calls, bytes = daily_usage.bytes + excluded.bytes,
			input_tokens = daily_usage.input_tokens + excluded.input_tokens, output_tokens = daily_usage.output_tokens + excluded.output_tokens`
	deleteTotals = `delete from daily_usage where caller = $1`

	selectDigest = `select id, substr(payload, 1, 256), coalesce(input_tokens, 0), coalesce(output_tokens, 0) from tasks left join call_tokens on task_id = id where `

	// Each part of selectCallCounts reads one partial index.
	selectCallCounts = `select workspace, implementation, state, count(*), coalesce(min(case when due_at = 0 then changed_at end), 0) from tasks
			where state = 'queued' and changed_at > 0 and owner <> '' group by state, implementation, workspace
		union all select workspace || '', implementation, state, count(*), coalesce(min(case when state = 'assigned' then changed_at end), 0) from tasks
			where ended_at = 0 and state <> 'queued' and owner <> '' group by 1, 2, 3
		union all select workspace || '', implementation, state, count(*), 0 from tasks where state = 'failed' and ended_at >= $1 and ended_at > 0 and owner <> '' group by 1, 2, 3
		union all select workspace, implementation, 'held', count(*), 0 from tasks where ` + isOnHold + ` group by 1, 2`
)

var (
	totalQueries = map[string]string{
		"workspace": fmt.Sprintf(selectTotals, "workspace"),
		"user":      fmt.Sprintf(selectTotals, "caller"),
		"agent":     fmt.Sprintf(selectTotals, "workspace || '/' || implementation"),
		"model":     selectModelTotals,
	}
	// dailyTables are the tables whose rows expire by day_start, each with its primary key.
	dailyTables = [][2]string{
		{"daily_usage", "day_start, workspace, caller, implementation"},
		{"daily_models", "day_start, workspace, model"},
		{"budget_days", "caller, workspace, implementation, day_start, target"},
		{"budget_roots", "root"},
	}
	selectDigests = &Bulk{Row: selectDigest + `id = $1`, Rows: selectDigest + `id = any($1::text[])`}
)

// CallTotals implements [store.Reports].
func (t *Tables) CallTotals(ctx context.Context, q store.TotalsQuery) ([]store.CallTotal, error) {
	if totalQueries[q.By] == "" {
		return nil, store.ErrRange
	}
	if err := checkTexts(q.Workspace, q.After); err != nil {
		return nil, err
	}
	args := []any{q.Day.Start().UnixMilli(), (q.Day + 1).Start().UnixMilli(), q.Workspace, q.After, max(q.Limit, 1)}
	return readRows(ctx, t.scans(), "sum the calls of a day", totalQueries[q.By], args,
		func(c *store.CallTotal) []any { return []any{&c.Name, &c.Calls, &c.Bytes, &c.Input, &c.Output} })
}

// NextDayWithCalls implements [store.Reports].
func (t *Tables) NextDayWithCalls(ctx context.Context, from store.Day) (store.Day, error) {
	times, err := readRows(ctx, t, "find a day with calls", selectNextDay, []any{from.Start().UnixMilli()}, func(ms *int64) []any { return []any{ms} })
	if len(times) == 0 {
		return -1, err
	}
	return store.DayOf(times[0]), nil
}

// ExpireCallTotals implements [store.Reports].
func (t *Tables) ExpireCallTotals(ctx context.Context, before time.Time) (int64, error) {
	var total int64
	for _, table := range dailyTables {
		removed, err := t.expire(ctx, "expire daily totals", fmt.Sprintf(expireTotals, table[0], table[1]), before)
		total += removed
		if err != nil {
			return total, err
		}
	}
	return total, nil
}

// ForgetCaller implements [store.Reports].
func (t *Tables) ForgetCaller(ctx context.Context, caller string) error {
	if err := checkTexts(caller); err != nil {
		return err
	}
	return t.db.Transact(ctx, "anonymise daily totals", func(w Writer) error {
		// The charges precede the sums, to which a concurrent settlement may be moving them.
		for _, statement := range []string{fmt.Sprintf(mergeTotals, t.o.ForUpdate), deleteTotals, deleteWebhooksOf, deleteChargesOf, deleteDaysOf} {
			_, err := w.Exec(statement, caller)
			if err != nil {
				return err
			}
		}
		return nil
	})
}

// CallDigests implements [store.Reports].
func (t *Tables) CallDigests(ctx context.Context, ids []string) (map[string]store.CallDigest, error) {
	if err := checkTexts(ids...); err != nil || len(ids) == 0 {
		return nil, err
	}
	digests := map[string]store.CallDigest{}
	return digests, t.db.Read(ctx, "read the starts of requests", func(r Reader) error {
		_, err := r.Bulk(selectDigests, len(ids), func(scan Scan) error {
			var id string
			var d store.CallDigest
			err := scan(&id, &d.Head, &d.Input, &d.Output)
			digests[id] = d
			return err
		}, ids)
		return err
	})
}

// CallCounts implements [store.Census].
func (t *Tables) CallCounts(ctx context.Context, failedSince time.Time) ([]store.CallCount, error) {
	return readRows(ctx, t, "count calls", selectCallCounts, []any{millis(failedSince)}, func(c *store.CallCount) []any {
		return []any{&c.Workspace, &c.Implementation, (*string)(&c.State), &c.Calls, &c.OldestMS}
	})
}
