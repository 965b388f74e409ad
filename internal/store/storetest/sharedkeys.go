package storetest

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func sharing(n int, id, key string) store.Task {
	t := task(n, id)
	t.SharedKey = key
	return t
}

func sharedKeys(t *testing.T, b *fixture) {
	b.createTask(sharing(0, "first", "key"), sharing(1, "other", "another key"), task(2, "plain"), task(3, "plain too"))
	found, created, err := CreateTask(t.Context(), b.s, sharing(4, "second", "key"))
	if found.ID != "first" || created || err != nil {
		t.Fatalf("a second task with the key: %s, %v, %v", found.ID, created, err)
	}
	b.change("first", func(x *store.Task) { x.OtherCreators, x.SharedKey = "ta::w::p::1 ta::w::p::22", "" })
	b.wantKey("key", true) // an update does not store the key
	for identity, want := range map[string][]string{"ta::w::p::1": {"first"}, "ta::w::p::22": {"first"}, "ta::w::p::2": nil, "ta::w::p::_": nil} {
		if got := b.listed(store.TaskFilter{SeenBy: []string{identity}, IDs: []string{"first", "other"}}); !slices.Equal(got, want) {
			t.Errorf("by their ids, %s finds %q", identity, got)
		}
	}
}

// completeWithKeys stores tasks that have completed in second 1. The key of each is its id.
func (b *fixture) completeWithKeys(ids ...string) {
	for _, id := range ids {
		done := sharing(0, id, id)
		done.State, done.EndedAt, done.NotifiedRev, done.Spec = store.TaskCompleted, task(1, "").CreatedAt, 1, store.DecodeSpec(`{"viewer":"ann","fingerprint":"print"}`)
		b.createTask(done)
	}
}

var keepKeys = store.Retention{Tasks: time.Minute, Completed: time.Second}

func sharedKeyOutlastsItsCompletedTask(t *testing.T, b *fixture) {
	b.completeWithKeys("key")
	b.wantAfterExpiry(10, keepKeys)
	b.wantUsage("w", store.UsageTasks, 256)
	found, created, err := CreateTask(t.Context(), b.s, sharing(11, "late", "key"))
	if created || err != nil || !found.OnlyKeyRemains() || found.ID != "key" || !found.EndedAt.Equal(task(1, "").CreatedAt) || found.Spec.Encode() != `{"fingerprint":"print"}` {
		t.Errorf("a late retry gets %+v, %v, %v", found, created, err)
	}
	b.wantAfterExpiry(60, keepKeys)
	b.wantKey("key", true)
	b.wantAfterExpiry(62, keepKeys)
	b.wantKey("key", false)
	b.wantUsage("w", store.UsageTasks, 0)
	b.createTask(sharing(63, "new", "key"))
	b.wantKey("key", true)
}

func (b *fixture) wantKey(key string, want bool) {
	b.t.Helper()
	if got, err := b.s.HasSharedKey(b.t.Context(), key); got != want || err != nil {
		b.t.Errorf("the store has the key: %v, %v", got, err)
	}
}

func firstSharedKeyIsThatOfATaskOrAKeptOne(t *testing.T, b *fixture) {
	wantFirst := func(want string) {
		t.Helper()
		if got, err := b.s.FirstSharedKey(t.Context()); got != want || err != nil {
			t.Errorf("the first key is %q, not %q: %v", got, want, err)
		}
	}
	b.createTask(task(0, "plain"))
	wantFirst("")
	b.createTask(sharing(1, "tilde", "~A"), sharing(2, "lower case", "z"))
	wantFirst("z")
	b.completeWithKeys("Z")
	b.wantAfterExpiry(10, keepKeys, "lower case", "plain", "tilde")
	wantFirst("Z")
}

func concurrentLookupsFindTheirOwnKeys(_ *testing.T, b *fixture) {
	b.completeWithKeys("kept")
	b.wantAfterExpiry(10, keepKeys)
	b.createTask(sharing(11, "open", "held"))
	var lookups []func()
	for range rounds {
		for key, want := range map[string]bool{"kept": true, "held": true, "unused": false} {
			lookups = append(lookups, func() { b.wantKey(key, want) })
		}
	}
	together(lookups...)
}

func keptKeysGoWithTheirWorkspace(t *testing.T, b *fixture) {
	_, _, err := b.s.CreateWorkspace(t.Context(), "w", "operator")
	b.succeeds(err)
	b.completeWithKeys("key")
	b.wantAfterExpiry(10, keepKeys)
	_, err = b.s.DeleteWorkspace(t.Context(), "w")
	b.succeeds(err)
	_, err = b.s.PurgeWorkspaces(t.Context())
	b.succeeds(err)
	b.wantKey("key", false)
}

func retriesDuringTheExpiryFindTheirKeys(t *testing.T, b *fixture) {
	var keys []string
	for i := range 100 {
		keys = append(keys, fmt.Sprint(i))
	}
	b.completeWithKeys(keys...)
	var expiry sync.WaitGroup
	defer expiry.Wait()
	for i, key := range keys {
		if i == 10 {
			expiry.Go(func() {
				if deleted, err := b.s.ExpireTasks(t.Context(), task(10, "").CreatedAt, keepKeys); deleted != int64(len(keys)) {
					t.Errorf("the expiry has deleted %d tasks: %v", deleted, err)
				}
			})
		}
		if found, created, err := CreateTask(t.Context(), b.s, sharing(11, "late "+key, key)); found.ID != key || created {
			t.Errorf("the key %s gets the task %q: %v", key, found.ID, err)
		}
	}
}

// Two gateways store the same keys, and the order of one's ids is the reverse of the other's.
func sharedKeysInConcurrentGroups(t *testing.T, b *fixture) {
	const keys = 200
	var done atomic.Int64
	var gateways sync.WaitGroup
	for gateway, step := range []int{1, -1} {
		gateways.Go(func() {
			writes := make([]*store.TaskWrite, keys)
			for i := range writes {
				writes[i] = &store.TaskWrite{Task: sharing(i, fmt.Sprint(gateway, "-", 500+step*i), fmt.Sprint(i)), Create: true}
			}
			if err := b.s.SaveTasks(t.Context(), writes); err != nil {
				t.Error(err)
			}
			for _, w := range writes {
				if w.Done {
					done.Add(1)
				}
			}
		})
	}
	if gateways.Wait(); done.Load() != keys {
		t.Errorf("%d keys have made %d tasks", keys, done.Load())
	}
}
