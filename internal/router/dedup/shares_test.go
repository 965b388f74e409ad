package dedup_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/streams"
)

// The model keeps each workspace's ids in a slice. The senders span workspaces.
func TestFullTableEvictsFromTheLargestWorkspace(t *testing.T) {
	for _, limit := range []int{3, 12, 100} {
		ids, model, count := newTable(limit), map[string][]dedup.Key{}, 0
		random := rand.New(rand.NewPCG(1, 2))
		// fail settles one of a workspace's sends as not stored.
		fail := func(workspace string) {
			keys := model[workspace]
			i := random.IntN(len(keys))
			ids.Settle(keys[i], 1, streams.NotStored)
			model[workspace], count = slices.Delete(keys, i, i+1), count-1
		}
		for step := range 3000 {
			workspace := fmt.Sprint(step/500 + random.IntN(1+random.IntN(12)))
			key, most := keyOf(random.IntN(5), step), 0
			for _, keys := range model {
				most = max(most, len(keys))
			}
			own := len(model[workspace])
			full, ownIsLargest := count == limit, own > 0 && own+1 >= most
			addAll(ids, workspace, 0, key)
			evicted := 0
			for name, keys := range model {
				if len(keys) > 0 && !knows(ids, keys[0]) {
					if (name == workspace) != ownIsLargest || name != workspace && len(keys) < most {
						t.Fatalf("step %d: workspace %s lost one of %d ids to %s, and the largest has %d", step, name, len(keys), workspace, most)
					}
					model[name] = keys[1:]
					evicted++
				}
			}
			if evicted > 1 || full != (evicted == 1) {
				t.Fatalf("step %d: %d ids were evicted; full: %v", step, evicted, full)
			}
			model[workspace], count = append(model[workspace], key), count+1-evicted
			if step%7 == 0 {
				fail(workspace)
			}
			if step%50 == 0 { // the table forgets a workspace without ids
				for len(model[workspace]) > 0 {
					fail(workspace)
				}
				ids.Expire(0)
			}
			want(t, "the ids", ids.Usage(0).IDs, count)
		}
	}
}

func TestWorkspacesOfATableAreBounded(t *testing.T) {
	const named, further = 65_535, 3
	ids, now := newTable(named+further), 2*windowMS
	for i := range named + further {
		addAll(ids, fmt.Sprint(i), now, keyOf(i/100, i))
	}
	addAll(ids, "0", now, keyOf("a", "one too many"))
	if workspace, _, found := ids.NextShortened(now); !found || workspace != "" || knows(ids, keyOf(named/100, named)) {
		t.Fatalf("the further workspaces do not count as one: the table evicted from %q (%v)", workspace, found)
	}

	now += windowMS + 1
	for range 4 {
		ids.Expire(now)
	}
	ids.Limit = 1
	addAll(ids, "new", now, keysOf("a", 2)...)
	workspace, _, _ := ids.NextShortened(now)
	want(t, "the workspace that lost an id after the others had expired", workspace, "new")
}

func TestShortenedWindowIsReportedOnceInTenMinutes(t *testing.T) {
	ids, now, sent := newTable(10), time.Now(), 0
	add := func(workspace string, n int) {
		sent++
		addAll(ids, workspace, now.UnixMilli(), keysOf(sent, n)...)
	}
	after := func(wait time.Duration, usage dedup.Usage, want ...string) {
		t.Helper()
		now = now.Add(wait)
		ids.Expire(now.UnixMilli())
		var got []string
		for range 3 {
			if workspace, window, found := ids.NextShortened(now.UnixMilli()); found {
				got = append(got, fmt.Sprint(workspace, " ", window))
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) || ids.Usage(now.UnixMilli()) != usage {
			t.Fatalf("got %q and %+v, want %q and %+v", got, ids.Usage(now.UnixMilli()), want, usage)
		}
	}
	add("quiet", 2)
	after(time.Minute, dedup.Usage{IDs: 2, Oldest: time.Minute, Window: dedup.Window})
	add("a", 8)
	after(time.Minute, dedup.Usage{IDs: 10, Oldest: 2 * time.Minute, Window: dedup.Window})
	add("b", 5)
	after(time.Minute, dedup.Usage{IDs: 10, Oldest: 3 * time.Minute, Window: time.Minute}, "a 2m0s", "b 1m0s")
	add("b", 5)
	after(6*time.Minute, dedup.Usage{IDs: 10, Oldest: 9 * time.Minute, Window: 6 * time.Minute})
	add("b", 5)
	after(4*time.Minute, dedup.Usage{IDs: 4, Oldest: 4 * time.Minute, Window: 4 * time.Minute}, "b 4m0s")
	after(7*time.Minute, dedup.Usage{Window: dedup.Window})
}

func TestUnreadIDsShortenTheWindow(t *testing.T) {
	ids, now := newTable(10), time.Now().UnixMilli()
	ids.MarkUnread(now - 60_000)
	ids.MarkUnread(now - 120_000)
	want(t, "the window", ids.Usage(now).Window, time.Minute)
	want(t, "the window by a clock that is behind", ids.Usage(now-61_000).Window, 0)
	want(t, "the window later", ids.Usage(now+windowMS).Window, dedup.Window)
}

func TestWorkspaceWithoutIDsHasNoOldest(t *testing.T) {
	ids, now, key := newTable(10), time.Now().UnixMilli(), keyOf("a", "id")
	addAll(ids, "w", now, key)
	ids.Settle(key, 1, streams.NotStored)
	want(t, "the usage", ids.Usage(now), dedup.Usage{Window: dedup.Window})
}
