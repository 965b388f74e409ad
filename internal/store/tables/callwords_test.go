//go:build !unit

package tables_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestTheSearchIndexFollowsItsCalls(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		ctx := t.Context()
		var entries []store.CallWords
		for _, w := range e.add(3, "ann", store.TaskCompleted, nil) {
			entries = append(entries, store.CallWords{Call: &w.Task, Terms: []string{"word"}})
		}
		wantEntries := func(when string, want int) {
			t.Helper()
			var got int
			e.must(e.db.QueryRowContext(ctx, "select count(*) from call_words").Scan(&got))
			if got != want {
				t.Errorf("%s, the index has %d entries, want %d", when, got, want)
			}
		}
		e.succeeds(e.IndexCalls(ctx, entries))
		wantEntries("at first", 3)
		e.must(e.DeleteTasks(ctx, []string{entries[0].Call.ID}))
		wantEntries("after a deletion", 2)
		e.succeeds(e.IndexCalls(ctx, entries))
		wantEntries("after a late write of the deleted call", 2)
		e.succeeds(e.ExpireTasks(ctx, entries[2].Call.EndedAt.Add(time.Hour), store.Retention{Tasks: time.Second, Conversations: time.Second}))
		wantEntries("after the expiry", 0)
	})
}
