package storetest

import (
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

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
	freed := b.change("first", func(x *store.Task) { x.SharedKey, x.OtherCreators = "", "ta::w::p::1 ta::w::p::22" })
	b.createTask(sharing(4, "second", "key"))
	freed.SharedKey = "key"
	if _, done, err := UpdateTask(t.Context(), b.s, freed); done || err == nil {
		t.Errorf("taking back a key that another task holds: %v, %v", done, err)
	}
	for identity, want := range map[string][]string{"ta::w::p::1": {"first"}, "ta::w::p::22": {"first"}, "ta::w::p::2": nil, "ta::w::p::_": nil} {
		if got := b.listed(store.TaskFilter{SeenBy: []string{identity}, IDs: []string{"first", "second"}}); !slices.Equal(got, want) {
			t.Errorf("by their ids, %s finds %q", identity, got)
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
