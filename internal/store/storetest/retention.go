package storetest

import (
	"maps"
	"math"
	"slices"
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

func keepOnlyPeoplesConversations(_ *testing.T, b *fixture) {
	add := func(id, owner string, ended int) {
		call := tripCall(1, id)
		call.Owner, call.ConversationOwner = owner, owner
		b.addCall(call)
		b.endCall(id, store.TaskCompleted, ended)
	}
	for id, owner := range map[string]string{
		"a-user": "us::u::", "b-end-user": "sv::web#ann", "c-for-a-user": "tb::w::desk us::u::",
		"d-service": "sv::web", "e-for-a-service": "tb::w::desk sv::web", "f-agent": "ag::w::us::1",
	} {
		add(id, owner, 2)
	}
	add("g-service-again", "sv::web", 100)
	forever := store.Retention{Tasks: 5 * time.Second, MaxAge: time.Hour, Conversations: math.MaxInt64}
	b.wantAfterExpiry(50, forever, "a-user", "b-end-user", "c-for-a-user", "d-service", "e-for-a-service", "f-agent", "g-service-again")

	// The others expire although they were kept for good, and only once they are idle.
	keep := store.Retention{Tasks: 5 * time.Second, MaxAge: time.Hour, Conversations: 5 * time.Second, People: math.MaxInt64}
	b.wantAfterExpiry(103, keep, "a-user", "b-end-user", "c-for-a-user", "d-service", "g-service-again")
	b.wantAfterExpiry(10_000, keep, "a-user", "b-end-user", "c-for-a-user")

	// One retention for all reaches the people's conversations too.
	keep.Conversations, keep.People = 20_000*time.Second, 20_000*time.Second
	b.wantAfterExpiry(20_000, keep, "a-user", "b-end-user", "c-for-a-user")
	b.wantAfterExpiry(20_003, keep)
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

func completedRetention(t *testing.T, b *fixture) {
	b.createTask(task(0, "waiter"), task(0, "former waiter"), queuedCall(0, "call", "ann"))
	end := func(id string, state store.TaskState, second int, change func(*store.Task)) {
		b.change(id, func(x *store.Task) {
			x.State, x.EndedAt, x.NotifiedRev = state, task(second, "").CreatedAt, x.Rev+1
			change(x)
		})
	}
	for id, change := range map[string]func(*store.Task){
		"old": func(*store.Task) {}, "awaited": func(*store.Task) {}, "formerly awaited": func(*store.Task) {},
		"recent":     func(x *store.Task) { x.EndedAt = task(16, "").CreatedAt },
		"failed":     func(x *store.Task) { x.State = store.TaskFailed },
		"cancelled":  func(x *store.Task) { x.State = store.TaskCancelled },
		"unnotified": func(x *store.Task) { x.NotifiedRev = x.Rev },
		"unsent":     func(x *store.Task) { x.AnnounceEnd = true },
	} {
		b.createTask(task(0, id))
		end(id, store.TaskCompleted, 1, change)
	}
	end("call", store.TaskCompleted, 1, func(*store.Task) {})
	end("former waiter", store.TaskFailed, 1, func(*store.Task) {})
	b.succeeds(b.s.WaitTask(t.Context(), "waiter", []string{"awaited"}))
	b.succeeds(b.s.WaitTask(t.Context(), "former waiter", []string{"formerly awaited"}))

	keep := store.Retention{Tasks: time.Minute, Conversations: time.Minute}
	kept := []string{"awaited", "call", "cancelled", "failed", "former waiter", "recent", "unnotified", "unsent", "waiter"}
	b.wantAfterExpiry(20, keep, slices.Sorted(slices.Values(append([]string{"old", "formerly awaited"}, kept...)))...)
	keep.Completed = 5 * time.Second
	b.wantAfterExpiry(20, keep, kept...)
	keep.Completed = time.Hour
	b.wantAfterExpiry(100, keep, "waiter")
}
