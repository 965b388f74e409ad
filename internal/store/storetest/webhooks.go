package storetest

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var webhookTests = []test{
	{"WebhooksAreStoredWithTheirTransition", webhooksAreStoredWithTheirTransition},
	{"WebhooksAreBoundedAndErased", webhooksAreBoundedAndErased},
}

// cancelAnnounced cancels new tasks, whose ids are also their callers, and returns the time of the last change.
// Each transition has a delivery for the endpoints e and f, with the id TASK-STATE.
func (b *fixture) cancelAnnounced(ids ...string) (last time.Time) {
	b.t.Helper()
	b.s.SetAnnouncer(func(t *store.Task) []store.WebhookDelivery {
		id := t.ID + "-" + string(t.State)
		return []store.WebhookDelivery{{Endpoint: "e", ID: id, Body: "{}"}, {Endpoint: "f", ID: id, Body: "{}"}}
	})
	for n, id := range ids {
		created := task(n, id)
		created.RootCaller, last = id, created.ChangedAt
		b.createTask(created)
		stale := b.task(id)
		stale.State = store.TaskFailed
		b.noError(store.SaveAlone(b.t.Context(), b.s, &store.TaskWrite{Task: b.task(id)})) // no transition
		b.noError(store.SaveAlone(b.t.Context(), b.s, &store.TaskWrite{Task: stale}))
		cancelled := b.task(id)
		cancelled.State = store.TaskCancelled
		b.noError(store.SaveAlone(b.t.Context(), b.s, &store.TaskWrite{Task: cancelled}))
	}
	return last
}

func (b *fixture) noError(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

// wantClaim claims up to two deliveries for a minute, and compares them as "ID/TRIES".
func (b *fixture) wantClaim(endpoint string, now time.Time, want ...string) {
	b.t.Helper()
	claimed, err := b.s.ClaimWebhooks(b.t.Context(), endpoint, now, time.Minute, 2)
	var got []string
	for _, d := range claimed {
		got = append(got, fmt.Sprintf("%s/%d", d.ID, d.Tries))
	}
	slices.Sort(got)
	if err != nil || !slices.Equal(got, want) {
		b.t.Fatalf("claimed %v, %v; want %v", got, err, want)
	}
}

func webhooksAreStoredWithTheirTransition(t *testing.T, b *fixture) {
	now := b.cancelAnnounced("a", "b", "c")
	b.wantClaim("e", now, "a-cancelled/1", "b-cancelled/1")
	b.wantClaim("e", now, "c-cancelled/1")
	b.wantClaim("e", now)
	later := now.Add(time.Hour)
	b.noError(b.s.SettleWebhooks(t.Context(), []store.WebhookDelivery{{Endpoint: "e", ID: "a-cancelled"}, {Endpoint: "e", ID: "b-cancelled", DueMS: later.UnixMilli()}}))
	oldest, due, err := b.s.WebhookBacklog(t.Context(), "e")
	if err != nil || oldest != b.task("b").ChangedAt.UnixMilli() || due != now.Add(time.Minute).UnixMilli() {
		t.Errorf("the backlog is %d, %d, %v", oldest, due, err)
	}
	b.wantClaim("e", now.Add(time.Minute), "c-cancelled/2")
	b.wantClaim("e", later, "b-cancelled/2", "c-cancelled/3")
	b.wantClaim("f", now, "a-cancelled/1", "b-cancelled/1")
}

func webhooksAreBoundedAndErased(t *testing.T, b *fixture) {
	now := b.cancelAnnounced("a", "b", "c", "d")
	trimmed, err := b.s.TrimWebhooks(t.Context(), "e", 2)
	if trimmed != 2 || err != nil {
		t.Errorf("trimmed %d, %v", trimmed, err)
	}
	b.noError(b.s.ForgetCaller(t.Context(), "c"))
	_, err = b.s.ExpireWebhooks(t.Context(), b.task("b").ChangedAt)
	b.noError(err)
	b.wantClaim("e", now, "d-cancelled/1")
	b.wantClaim("f", now, "b-cancelled/1", "d-cancelled/1")
}
