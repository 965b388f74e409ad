package quota

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

func TestTheSearchIndexStopsAtTheQuota(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	s, log := newGuarded(t)
	ids := []string{"a", "b", "c"}
	var entries []store.CallWords
	for _, id := range ids {
		call := newTask(id)
		call.Owner = "us::ann::"
		if id == "c" {
			call.Workspace = "other"
		}
		_, _, err := storetest.CreateTask(ctx, s, call)
		must(t, err)
		entries = append(entries, store.CallWords{Call: &call, Terms: slices.Repeat([]string{"word"}, 1000)})
	}
	wantUnindexed := func(when string, want int) {
		t.Helper()
		if calls, err := s.UnindexedCalls(ctx, ids); err != nil || len(calls) != want {
			t.Errorf("%s, %d calls need an entry, want %d: %v", when, len(calls), want, err)
		}
	}
	log.messages.Store(limit - entries[0].Size())
	wantUnindexed("at first", 3)
	if n, err := s.IndexCalls(ctx, entries); n != 2 || err != nil {
		t.Errorf("%d entries are stored, want one in each workspace: %v", n, err)
	}
	wantUnindexed("while the workspace is full", 0)
	log.messages.Store(0)
	wantUnindexed("with room", 1)
}
