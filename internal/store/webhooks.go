package store

import (
	"context"
	"time"
)

// WebhookDelivery is an event that an endpoint has not accepted yet. Its times are in Unix milliseconds.
type WebhookDelivery struct {
	// Endpoint is the endpoint's name. ID is unique for it.
	Endpoint, ID string
	Body         string
	DueMS        int64
	// Tries counts the claims.
	Tries int64
}

// Announcer returns the deliveries for a task whose status or attempt is about to change. It sets their
// Endpoint, ID and Body. It must not block, and may run more than once for a change.
type Announcer func(*Task) []WebhookDelivery

// Webhooks is the outbox of webhooks. [Reports.ForgetCaller] removes the deliveries about a caller.
type Webhooks interface {
	// SetAnnouncer makes each later transition of a task store its deliveries in the same transaction, unless
	// their ids are pending. It affects only this process.
	SetAnnouncer(Announcer)
	// WebhookBacklog returns when an endpoint's oldest delivery was stored, and when its next one is due.
	// Both are 0 if it has none.
	WebhookBacklog(ctx context.Context, endpoint string) (oldestMS, dueMS int64, err error)
	// ClaimWebhooks returns up to limit deliveries that are due. It counts a try of each, and postpones it by lease.
	ClaimWebhooks(ctx context.Context, endpoint string, now time.Time, lease time.Duration, limit int) ([]WebhookDelivery, error)
	// SettleWebhooks stores the DueMS of deliveries, and removes those in which it is 0.
	SettleWebhooks(ctx context.Context, deliveries []WebhookDelivery) error
	// TrimWebhooks removes all but the newest keep deliveries of an endpoint, and returns the number removed.
	TrimWebhooks(ctx context.Context, endpoint string, keep int) (int64, error)
	// ExpireWebhooks removes the deliveries that were stored before a time, and returns their number.
	ExpireWebhooks(ctx context.Context, before time.Time) (int64, error)
}
