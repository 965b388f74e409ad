//go:build integration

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

func TestAnEntryOfThePreviousReleaseIsWrittenAgain(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		ctx, call := t.Context(), &e.add(1, "ann", store.TaskCompleted, nil)[0].Task
		wantOutdated := func(want int) {
			t.Helper()
			if got, err := e.UnindexedCalls(ctx, []string{call.ID}); err != nil || len(got) != want {
				t.Errorf("%d entries are outdated, want %d: %v", len(got), want, err)
			}
		}
		for range 2 {
			e.succeeds(e.IndexCalls(ctx, []store.CallWords{{Call: call, Terms: []string{"word", "pair"}}}))
			wantOutdated(0)
			e.succeeds(e.db.ExecContext(ctx, "update call_words set terms = 'word', terms_length = 4")) // the outdated form
			wantOutdated(1)
		}
	})
}

func TestTheSearchIndexCountsAgainstTheQuota(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		ctx := t.Context()
		calls := e.add(2, "ann", store.TaskCompleted, nil)
		first, second := &calls[0].Task, &calls[1].Task
		used := func() int64 {
			usage, err := e.UsageOf(ctx, first.Workspace)
			e.must(err)
			return usage.Total()
		}
		before := used()
		want := func(when string, bytes int64, unindexed int) {
			t.Helper()
			outdated, err := e.UnindexedCalls(ctx, []string{first.ID, second.ID})
			e.must(err)
			if got := used() - before; got != bytes || len(outdated) != unindexed {
				t.Errorf("%s, the index counts %d bytes and lacks %d calls, want %d and %d", when, got, len(outdated), bytes, unindexed)
			}
		}
		long, short := store.CallWords{Call: first, Terms: []string{"one", "two", "three"}}, store.CallWords{Call: second, Terms: []string{"four"}}
		e.exec("insert into call_words (task_id, ended_at, terms) select id, ended_at, 'old' from tasks where id = '" + first.ID + "'")
		want("with an entry that has no workspace", 0, 2)
		e.succeeds(e.IndexCalls(ctx, []store.CallWords{long, short}))
		want("with both entries", long.Size()+short.Size(), 0)
		e.succeeds(e.IndexCalls(ctx, []store.CallWords{{Call: first, Terms: short.Terms}}))
		want("after a replacement", 2*short.Size(), 0)
		e.exec("update call_words set terms = 'one two three'")
		want("after replacements in the outdated form", 2*long.Size(), 2)
		e.must(e.DeleteTasks(ctx, []string{first.ID, second.ID}))
		if left := e.number("select coalesce(sum(bytes), 0) from workspace_bytes"); left != 0 {
			t.Errorf("%d bytes count after the deletion", left)
		}
	})
}
