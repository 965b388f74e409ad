//go:build integration

package tables_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/aether-gateway/gateway/internal/store"
)

// pages reads a call's events after a seq, and checks the bounds of the pages.
func (e *engine) pages(id string, after int64, limit, maxBytes int) (events []store.TaskEvent) {
	for more := true; more; {
		pages, err := e.ReadTaskEvents(e.t.Context(), []store.TaskCursor{{TaskID: id, After: after + int64(len(events))}}, limit, maxBytes)
		e.must(err)
		page := pages[0].Events
		if len(page) == 0 || len(page) > limit || page[len(page)-1].Bytes-page[0].Bytes >= int64(maxBytes) {
			e.t.Fatalf("a page of %d events for the limits %d and %d", len(page), limit, maxBytes)
		}
		events, more = append(events, page...), pages[0].More
	}
	return events
}

func TestPackedOutputKeepsEverySeq(t *testing.T) {
	t.Parallel()
	eachEngine(t, func(t *testing.T, e *engine) {
		ids := e.answer(e.add(1, "ann", store.TaskRunning, nil), func(x *store.TaskEvent) {
			switch {
			case x.Written < 10:
				x.Name = "reasoning"
			case x.Written == 20:
				x.Kind = store.EventData
			case x.Written == 30:
				x.At = x.At.Add(time.Hour)
			case x.Written == 40:
				x.Detail.Step = "draft"
			}
		})
		want := e.pages(ids[0], 0, 1000, 1<<20)
		for range 2 {
			if e.must(e.PackOutput(t.Context(), ids)); e.number("select count(*) from task_events") != 7 {
				t.Fatal("the rows are not an opening, four packs, the data and the last status")
			}
		}
		for after := range want {
			if diff := cmp.Diff(want[after:], e.pages(ids[0], int64(after), 1+after%17, 1+after%5*300), cmpopts.EquateEmpty()); diff != "" {
				t.Fatalf("after %d: %s", after, diff)
			}
			if stored, err := e.AppendTaskEvents(t.Context(), [][]store.TaskEvent{want[after : after+1]}); err != nil || stored[0] {
				t.Fatalf("a stale writer at seq %d: %v, %v", after+1, stored, err)
			}
		}
	})
}

func TestPackedCallContinues(t *testing.T) {
	t.Parallel()
	eachEngine(t, func(t *testing.T, e *engine) {
		calls := e.add(1, "ann", store.TaskRunning, nil)
		ids := []string{calls[0].Task.ID}
		pack := func(rows int) {
			t.Helper()
			want := e.pages(ids[0], 0, 1000, 1<<20)
			e.must(e.PackOutput(t.Context(), ids))
			if diff, n := cmp.Diff(want, e.pages(ids[0], 0, 1000, 1<<20), cmpopts.EquateEmpty()), e.number("select count(*) from task_events"); diff != "" || n != rows {
				t.Fatalf("%d rows, want %d: %s", n, rows, diff)
			}
		}
		write := func(times int) {
			t.Helper()
			for range times {
				if stored, err := e.AppendTaskEvents(t.Context(), e.output(calls, nil)); err != nil || !stored[0] {
					t.Fatalf("the append: %v, %v", stored, err)
				}
			}
		}
		enter := func(state store.TaskState) {
			calls[0] = &store.TaskWrite{Task: calls[0].Task}
			calls[0].Task.State = state
			e.must(e.SaveTasks(t.Context(), calls))
		}
		write(21) // two pages
		enter(store.TaskWaitingInput)
		pack(3)
		enter(store.TaskRunning)
		write(1)
		pack(4 + pieces) // the turn is not finished
		enter(store.TaskWaitingInput)
		pack(6)
		write(1)
		enter(store.TaskCompleted)
		if pack(8); e.postgres && e.number("select count(*) from only task_events") > 0 {
			t.Error("some rows have not moved")
		}
	})
}

func TestUnpackedTasksAreFound(t *testing.T) {
	t.Parallel()
	eachEngine(t, func(t *testing.T, e *engine) {
		ids := e.answer(e.add(100, "ann", store.TaskRunning, nil), nil)
		e.must(e.PackOutput(t.Context(), ids[:1]))
		first, next, err := e.UnpackedTasks(t.Context(), "", time.Now())
		e.must(err)
		second, end, err := e.UnpackedTasks(t.Context(), next, time.Now())
		if found := slices.Compact(append(first, second...)); err != nil || next == "" || end != "" || !slices.Equal(found, ids[1:]) {
			t.Errorf("%d tasks, with the cursors %q and %q: %v", len(found), next, end, err)
		}
		if recent, _, err := e.UnpackedTasks(t.Context(), "", time.UnixMilli(1.7e12)); len(recent) > 0 || err != nil {
			t.Errorf("%d recent tasks: %v", len(recent), err)
		}
	})
}
