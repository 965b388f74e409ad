package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Census = (*Tables)(nil)

const (
	selectPendingSegments = `select s.address, s.last_position, s.data, s.sizes, coalesce(p.position, -1) from
			(select address, last_position, data, sizes from segments
				where (address, last_position) > ($1, $2) order by address, last_position limit $3) s
		left join positions p on p.identity = s.address and p.address = s.address and p.identity >= $1
		order by s.address, s.last_position`
	selectRangeAddresses = `select address from notes where last_position is not null and address >= $1 order by address limit $2`
	countRetries         = `select address, count(*), min(written_at), min(position) from retries r
		where address >= $1 and address <= $2 and (address like 'tb::%' or exists (select 1 from positions p
			where p.identity = r.address and p.address = r.address and p.position >= r.position))
		group by address`
	selectTaskQueues = `select workspace, target, implementation, mode, count(*), min(changed_at),
			coalesce(min(case when due_at = 0 then changed_at end), 0) from tasks
		where ` + isWaiting + ` group by workspace, target, implementation, mode`
)

// PendingSegments implements [store.Census].
func (t *Tables) PendingSegments(ctx context.Context, after store.PendingSegment, limit int) ([]store.PendingSegment, error) {
	if err := checkTexts(after.Address); err != nil {
		return nil, err
	}
	return readRows(ctx, t, "list segments", selectPendingSegments, []any{after.Address, after.Last, max(limit, 1)},
		func(s *store.PendingSegment) []any {
			return []any{&s.Address, &s.Last, &s.Data, &s.Sizes, &s.Committed}
		})
}

// RangeAddresses implements [store.Census].
func (t *Tables) RangeAddresses(ctx context.Context, first string, limit int) ([]string, error) {
	if err := checkTexts(first); err != nil {
		return nil, err
	}
	return t.texts(ctx, "list ranges", selectRangeAddresses, first, max(limit, 1))
}

// CountRetries implements [store.Census].
func (t *Tables) CountRetries(ctx context.Context, first, last string) ([]store.RetryCount, error) {
	if err := checkTexts(first, last); err != nil {
		return nil, err
	}
	return readRows(ctx, t, "count retries", countRetries, []any{first, last},
		func(c *store.RetryCount) []any { return []any{&c.Address, &c.Retries, &c.OldestMS, &c.First} })
}

// CountOpenTasks implements [store.Census].
func (t *Tables) CountOpenTasks(ctx context.Context) ([]store.OpenTaskCount, error) {
	const query = `select workspace, cast(sum(tasks) as bigint) from task_counts group by workspace having sum(tasks) > 0 order by 2 desc, 1`
	return readRows(ctx, t, "count the open tasks of all workspaces", query, nil, func(c *store.OpenTaskCount) []any {
		return []any{&c.Workspace, &c.Tasks}
	})
}

// CountWebhooks implements [store.Census].
func (t *Tables) CountWebhooks(ctx context.Context) ([]store.WebhookCount, error) {
	const query = `select endpoint, count(*), min(created_at) from webhook_deliveries group by endpoint order by endpoint`
	return readRows(ctx, t, "count webhooks", query, nil, func(c *store.WebhookCount) []any {
		return []any{&c.Endpoint, &c.Deliveries, &c.OldestMS}
	})
}

// TaskQueues implements [store.Census].
func (t *Tables) TaskQueues(ctx context.Context) ([]store.TaskQueue, error) {
	return readRows(ctx, t, "count queued tasks", selectTaskQueues, nil, func(q *store.TaskQueue) []any {
		return []any{&q.Workspace, &q.Target, &q.Implementation, (*string)(&q.Mode), &q.Tasks, &q.OldestMS, &q.OldestReadyMS}
	})
}
