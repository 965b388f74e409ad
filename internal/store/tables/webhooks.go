package tables

import (
	"context"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertWebhook = `insert into webhook_deliveries (endpoint, id, root_caller, body, created_at, due_at, tries) `

	selectWebhookBacklog = `select coalesce((select min(created_at) from webhook_deliveries where endpoint = $1), 0),
		coalesce((select min(due_at) from webhook_deliveries where endpoint = $1), 0)`
	// claimWebhooks takes the engine's clause for row locks.
	claimWebhooks = `with due as materialized (select id from webhook_deliveries where endpoint = $1 and due_at <= $2 order by due_at limit $4 %s)
		update webhook_deliveries set due_at = $3, tries = tries + 1 where endpoint = $1 and id in (select id from due)
		returning id, body, due_at, tries`

	trimWebhooks = `delete from webhook_deliveries where endpoint = $1 and id in (
		select id from webhook_deliveries where endpoint = $1 order by created_at desc, id desc limit $3 offset $2)`
	expireWebhooks = `delete from webhook_deliveries where created_at < $1 and (endpoint, id) in (
		select endpoint, id from webhook_deliveries where created_at < $1 limit $2)`
	deleteWebhooksOf = `delete from webhook_deliveries where root_caller = $1`
)

var putWebhooks = &Bulk{
	Row: insertWebhook + `select $2, $3, $4, $5, $6, $6, 0 where (select write_id from tasks where id = $1) = $7 on conflict do nothing`,
	Rows: insertWebhook + `select endpoint, delivery, caller, body, at, at, 0
		from unnest($1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::bigint[]) as d (task_id, endpoint, delivery, caller, body, at)
		where (select write_id from tasks where id = d.task_id) = $7 on conflict do nothing`,
}

var postponeWebhooks = &Bulk{
	Row: `update webhook_deliveries set due_at = $3 where endpoint = $1 and id = $2 and $3 > 0`,
	Rows: `update webhook_deliveries w set due_at = d.due from unnest($1::text[], $2::text[], $3::bigint[]) as d (endpoint, id, due)
		where w.endpoint = d.endpoint and w.id = d.id and d.due > 0`,
}

var deleteWebhooks = &Bulk{
	Row: `delete from webhook_deliveries where endpoint = $1 and id = $2 and $3 = 0`,
	Rows: `delete from webhook_deliveries w using unnest($1::text[], $2::text[], $3::bigint[]) as d (endpoint, id, due)
		where w.endpoint = d.endpoint and w.id = d.id and d.due = 0`,
}

// SetAnnouncer implements [store.Webhooks].
func (t *Tables) SetAnnouncer(announce store.Announcer) { t.announcer.Store(&announce) }

// webhookStep returns the statement that stores the deliveries of the tasks that a write has updated.
func (t *Tables) webhookStep(ws taskWrites, ids []string, writeID string) Step {
	announce := t.announcer.Load()
	if announce == nil {
		return Step{Bulk: putWebhooks}
	}
	var tasks, endpoints, deliveries, callers, bodies []string
	var times []int64
	for _, id := range ids {
		task := &ws[id].Task
		if ws[id].Create || len(task.TransitionEvents()) == 0 {
			continue
		}
		for _, d := range (*announce)(task) {
			tasks, callers, times = append(tasks, id), append(callers, task.RootCaller), append(times, millis(task.ChangedAt))
			endpoints, deliveries, bodies = append(endpoints, d.Endpoint), append(deliveries, d.ID), append(bodies, d.Body)
		}
	}
	return Step{putWebhooks, len(tasks), nil, []any{tasks, endpoints, deliveries, callers, bodies, times, writeID}}
}

// WebhookBacklog implements [store.Webhooks].
func (t *Tables) WebhookBacklog(ctx context.Context, endpoint string) (oldestMS, dueMS int64, err error) {
	_, err = t.readRow(ctx, "read the backlog of a webhook", selectWebhookBacklog, []any{endpoint}, &oldestMS, &dueMS)
	return oldestMS, dueMS, err
}

// ClaimWebhooks implements [store.Webhooks].
func (t *Tables) ClaimWebhooks(ctx context.Context, endpoint string, now time.Time, lease time.Duration, limit int) ([]store.WebhookDelivery, error) {
	lock := t.skipLocked()
	var claimed []store.WebhookDelivery
	err := t.db.Write(ctx, "claim webhooks", func(w Writer) error {
		claimed = nil
		return w.Query(fmt.Sprintf(claimWebhooks, lock), []any{endpoint, millis(now), millis(now.Add(lease)), limit}, func(scan Scan) error {
			d := store.WebhookDelivery{Endpoint: endpoint}
			err := scan(&d.ID, &d.Body, &d.DueMS, &d.Tries)
			claimed = append(claimed, d)
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	return claimed, nil
}

// SettleWebhooks implements [store.Webhooks].
func (t *Tables) SettleWebhooks(ctx context.Context, deliveries []store.WebhookDelivery) error {
	if len(deliveries) == 0 {
		return nil
	}
	var endpoints, ids []string
	var dues []int64
	for _, d := range deliveries {
		endpoints, ids, dues = append(endpoints, d.Endpoint), append(ids, d.ID), append(dues, d.DueMS)
	}
	args := []any{endpoints, ids, dues}
	return t.db.Write(ctx, "settle webhooks", func(w Writer) error {
		return w.Pipeline(Step{postponeWebhooks, len(ids), nil, args}, Step{deleteWebhooks, len(ids), nil, args})
	})
}

// TrimWebhooks implements [store.Webhooks].
func (t *Tables) TrimWebhooks(ctx context.Context, endpoint string, keep int) (int64, error) {
	return t.deleteInBatches(ctx, "trim the backlog of a webhook", trimWebhooks, endpoint, keep, expireBatch)
}

// ExpireWebhooks implements [store.Webhooks].
func (t *Tables) ExpireWebhooks(ctx context.Context, before time.Time) (int64, error) {
	return t.expire(ctx, "expire webhooks", expireWebhooks, before)
}
