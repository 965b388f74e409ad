package storetest

import (
	"maps"
	"math"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// addEndedChat adds a conversation whose calls end at the seconds 1 and 20, and a task that ends at 2.
// The first call has state and a child.
func (b *fixture) addEndedChat() {
	b.t.Helper()
	b.setState(b.addCall(tripCall(1, "first")), "city=Paris")
	b.createTask(linked("child", "first", store.LinkChild), task(2, "job"))
	b.addCall(tripCall(3, "last"))
	b.endCall("child", store.TaskCompleted, 1)
	b.endCall("first", store.TaskCompleted, 1)
	b.endCall("job", store.TaskCompleted, 2)
	b.endCall("last", store.TaskCompleted, 20)
}

// wantAfterExpiry checks the tasks that an expiry at a second leaves, in alphabetical order.
func (b *fixture) wantAfterExpiry(second int, keep store.Retention, want ...string) {
	b.t.Helper()
	_, err := b.s.ExpireTasks(b.t.Context(), task(second, "").CreatedAt, keep)
	b.succeeds(err)
	b.wantCalls(store.TaskFilter{}, want...)
}

func keepConversations(_ *testing.T, b *fixture) {
	b.addEndedChat()
	keep := store.Retention{Tasks: 5 * time.Second, MaxAge: 10 * time.Second, Conversations: math.MaxInt64}
	b.wantAfterExpiry(100, keep, "child", "first", "last")
	b.wantAfterExpiry(1000, keep, "child", "first", "last")
	b.wantConversations("trip first")
	b.wantState(b.addCall(tripCall(1000, "next")), store.StateRange{}, "city=Paris")
	b.endCall("next", store.TaskCompleted, 1001)

	// A shorter retention reaches the calls that were kept for good.
	keep.Conversations, keep.MaxAge = 100*time.Second, time.Hour
	b.wantAfterExpiry(1101, keep, "child", "first", "last", "next")
	keep.Conversations = keep.Tasks
	b.wantAfterExpiry(1101, keep)
	b.wantConversations()
}

func expireConversationsBeforeTasks(_ *testing.T, b *fixture) {
	b.addEndedChat()
	keep := store.Retention{Tasks: 100 * time.Second, Conversations: 5 * time.Second}
	b.wantAfterExpiry(25, keep, "child", "first", "job", "last")
	b.wantAfterExpiry(26, keep, "child", "job")
	b.wantConversations()
	b.wantAfterExpiry(102, keep, "job")
	b.wantAfterExpiry(103, keep)
}

func rememberRetention(t *testing.T, b *fixture) {
	ctx := t.Context()
	_, err := b.s.SettlePlacement(ctx, "another setting")
	b.succeeds(err)
	for key, overwrite := range map[string]bool{"kept": false, "replaced": true} {
		b.succeeds(b.s.RememberRetention(ctx, key, -1, overwrite))
		b.succeeds(b.s.RememberRetention(ctx, key, math.MaxInt64, overwrite))
	}
	got, err := b.s.RememberedRetention(ctx)
	if err != nil || !maps.Equal(got, map[string]int64{"kept": -1, "replaced": math.MaxInt64}) {
		t.Errorf("the store remembers %v, %v", got, err)
	}

	wantSpan := func(want time.Duration) {
		t.Helper()
		span, err := b.s.RetainedTaskSpan(ctx)
		if span != want || err != nil {
			t.Errorf("the span is %v (%v), want %v", span, err, want)
		}
	}
	wantSpan(0)
	b.addEndedChat()
	wantSpan(19 * time.Second)
	b.wantAfterExpiry(20, store.Retention{MaxAge: time.Hour}, "child", "first", "last")
	wantSpan(0) // a call that only its conversation keeps says nothing about the retention
}
