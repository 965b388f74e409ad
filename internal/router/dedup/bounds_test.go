package dedup_test

import (
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/streams"
)

func keysOf(sender any, n int) []dedup.Key {
	keys := make([]dedup.Key, n)
	for i := range keys {
		keys[i] = keyOf(sender, i)
	}
	return keys
}

func addAll(ids *table, workspace string, sentMS int64, keys ...dedup.Key) {
	for _, key := range keys {
		ids.Add(key, workspace, 0, sentMS, 1)
	}
}

// wantEvictedInOrder fills the ids of the sender "a" up to the bound. It checks that each further id evicts
// exactly the oldest one, until all that were kept have gone.
func wantEvictedInOrder(t *testing.T, ids *table, kept ...dedup.Key) {
	t.Helper()
	queue, others := slices.Clone(kept), ids.Usage(0).IDs-len(kept)
	for i := range dedup.PerPair + 2 {
		key := keyOf("a", -1-i)
		addAll(ids, "w", 0, key)
		if queue = append(queue, key); len(queue) > dedup.PerPair {
			want(t, "the evicted id is known", knows(ids, queue[0]), false)
			queue = queue[1:]
		}
		want(t, "the oldest id is known", knows(ids, queue[0]), true)
	}
	want(t, "the ids", ids.Usage(0).IDs, others+dedup.PerPair)
}

// Each sender and address keeps its newest ids (delivery rule P6).
func TestTableIsBounded(t *testing.T) {
	ids, keys, other := newTable(dedup.DefaultLimit), keysOf("a", dedup.PerPair), keyOf("b", 0)
	addAll(ids, "w", 0, other)
	addAll(ids, "w", 0, keys...)
	wantEvictedInOrder(t, ids, keys...)
	want(t, "the id of another sender is known", knows(ids, other), true)
}

// Failed sends must not evict the ids of stored ones.
func TestUnstoredIDTakesNoRoom(t *testing.T) {
	for _, failed := range [][]int{{0}, {4}, {2}, {1, 2}, {2, 1}, {0, 1}, {4, 3}, {0, 1, 2, 3, 4}} {
		t.Run(fmt.Sprint(failed), func(t *testing.T) {
			ids, keys := newTable(dedup.DefaultLimit), keysOf("a", 5)
			addAll(ids, "w", 0, keys...)
			for _, i := range failed {
				ids.Settle(keys[i], 1, streams.NotStored)
			}
			addAll(ids, "w", 0, keysOf("b", 5)...)
			kept := slices.DeleteFunc(keys, func(key dedup.Key) bool { return !knows(ids, key) })
			want(t, "the kept ids", len(kept), 5-len(failed))
			wantEvictedInOrder(t, ids, kept...)
		})
	}
}

func TestEvictedIDNoLongerCountsForItsSender(t *testing.T) {
	ids, keys := newTable(3), keysOf("a", 4)
	addAll(ids, "w", 0, keys...)
	addAll(ids, "w", 0, keyOf("b", 0))
	ids.Limit = dedup.DefaultLimit
	wantEvictedInOrder(t, ids, keys[2:]...)
}

// A sender at its own bound makes room itself, so it shortens no workspace's window.
func TestSenderAtItsBoundEvictsOnlyItsOwnIDs(t *testing.T) {
	ids, other := newTable(dedup.PerPair+1), keyOf("b", 0)
	addAll(ids, "w", windowMS, other)
	addAll(ids, "w", windowMS, keysOf("a", dedup.PerPair+1)...)
	want(t, "the id of another sender is known", knows(ids, other), true)
	want(t, "the usage", ids.Usage(windowMS), dedup.Usage{IDs: dedup.PerPair + 1, Window: dedup.Window})

	// The evicted id no longer counts for its workspace.
	ids.Expire(2*windowMS + 1)
	ids.Limit = 3
	addAll(ids, "w", 0, other)
	addAll(ids, "large", 0, keysOf("c", 2)...)
	addAll(ids, "new", 0, keyOf("d", 0))
	want(t, "the id of the small workspace is known", knows(ids, other), true)
}

func TestPartitionsDivideTheLimit(t *testing.T) {
	want(t, "a quarter", dedup.NewTable[int](400_000, 4).Limit, 100_000)
	want(t, "the least", dedup.NewTable[int](100, 4).Limit, 4*dedup.PerPair)
}

// keysOfSenders returns one key for each of n senders.
func keysOfSenders(n int) []dedup.Key {
	keys := make([]dedup.Key, n)
	for i := range keys {
		keys[i] = keyOf(i, "id")
	}
	return keys
}

// Expire runs under the partition's lock.
func TestIDsExpireInBatches(t *testing.T) {
	ids, young := newTable(dedup.DefaultLimit), keyOf("a", "young")
	addAll(ids, "w", 0, keysOfSenders(20_005)...)
	addAll(ids, "w", 1, young)
	for _, left := range []int{6, 1, 1} {
		ids.Expire(windowMS + 1)
		want(t, "the ids", ids.Usage(0).IDs, left)
		want(t, "the young id is known", knows(ids, young), true)
	}
	ids.Expire(windowMS + 2)
	want(t, "the young id is known after its time", knows(ids, young), false)
	addAll(ids, "w", 0, young)
	want(t, "an id is known in the emptied table", knows(ids, young), true)
}

func heapBytes() int {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

func TestMemoryFollowsTheNumberOfIDs(t *testing.T) {
	const limit = 4 * dedup.PerPair
	var keys []dedup.Key
	for sender := range 16 {
		keys = append(keys, keysOf(sender, limit/16)...)
	}
	passing, ids := keysOfSenders(limit), newTable(limit)
	before := heapBytes()
	wantAtMost := func(when string, bytesPerID int) {
		t.Helper()
		if got := (heapBytes() - before) / limit; got > bytesPerID {
			t.Errorf("%s, the table takes %d bytes for each id of its limit", when, got)
		}
	}
	for _, key := range passing {
		addAll(ids, "w", 0, key)
		ids.Settle(key, 1, streams.NotStored)
	}
	wantAtMost("after failed sends", 10)
	addAll(ids, "w", 0, keys...)
	wantAtMost("when it is full", 110)
	ids.Expire(windowMS + 1)
	wantAtMost("after the ids have expired", 10)
	runtime.KeepAlive([]any{keys, passing, ids})
}

// Eviction runs under the partition's lock, so it must not scan the table.
func TestFullTableStaysCheap(t *testing.T) {
	const limit, extra = 20_000, 2000
	ids, keys := newTable(limit), keysOfSenders(limit+extra)
	// add returns the cost of one id in the fastest batch: other work on the
	// machine slows down some batches, but a scan would slow down all.
	add := func(keys []dedup.Key) time.Duration {
		const size = 50
		best := time.Hour
		for batch := range slices.Chunk(keys, size) {
			began := time.Now()
			addAll(ids, "w", 0, batch...)
			best = min(best, time.Since(began)/size)
		}
		return best
	}
	filling, full := add(keys[:limit]), add(keys[limit:])
	if full > 20*filling+10*time.Microsecond {
		t.Fatalf("an id costs %v when the memory is full, and %v before", full, filling)
	}
	for i, key := range keys {
		want(t, "the id is known", knows(ids, key), i >= extra)
	}
}
