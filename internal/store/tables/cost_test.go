//go:build !unit

package tables_test

import (
	"fmt"
	"math"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/migrate"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const bot, pieces = "ag::demo::bot::1", 50

// add stores n calls of a user to bot. change may be nil.
func (e *engine) add(n int, user string, state store.TaskState, change func(*store.Task)) (calls []*store.TaskWrite) {
	for range n {
		e.calls++
		id, at, owner := fmt.Sprintf("%036d", e.calls), time.UnixMilli(1.7e12+int64(e.calls)), "us::"+user+"::"
		t := store.Task{
			ID: id, RootID: id, TreeID: id, Type: "call", Workspace: "demo", Creator: owner + "1", Owner: owner, RootCaller: owner, ConversationOwner: owner,
			IdempotencyKey: id, Mode: store.TaskTargeted, Target: bot, AssignedTo: bot, Implementation: "bot", Spec: "{}", Payload: []byte("a question"),
			State: state, Attempt: 1, MaxAttempts: 1, CreatedAt: at, ChangedAt: at, NotifiedRev: 9,
		}
		if state.Over() {
			t.EndedAt = at
		}
		if change != nil {
			change(&t)
		}
		calls = append(calls, &store.TaskWrite{Task: t, Create: true})
	}
	e.must(e.SaveTasks(e.t.Context(), calls))
	return calls
}

// output returns 600 bytes in 50 pieces for each call. change may be nil.
func (e *engine) output(calls []*store.TaskWrite, change func(*store.TaskEvent)) (batches [][]store.TaskEvent) {
	for _, call := range calls {
		x, _, err := e.LastTaskEvent(e.t.Context(), call.Task.ID, "")
		e.must(err)
		batch := make([]store.TaskEvent, pieces)
		for i := range batch {
			x.Seq, x.Turn, x.Written, x.At = x.Seq+1, 1, x.Written+1, x.At.Add(time.Duration(i)*time.Millisecond)
			if x.Kind, x.Name, x.Data = store.EventText, "", fmt.Appendf(nil, "the piece %2d", i); change != nil {
				change(&x)
			}
			x.Bytes += x.Size()
			batch[i] = x
		}
		batches = append(batches, batch)
	}
	return batches
}

// answer stores the output of calls, and completes them.
func (e *engine) answer(calls []*store.TaskWrite, change func(*store.TaskEvent)) (ids []string) {
	_, err := e.AppendTaskEvents(e.t.Context(), e.output(calls, change))
	e.must(err)
	for i, call := range calls {
		call.Task.State, call.Task.EndedAt = store.TaskCompleted, call.Task.CreatedAt
		calls[i], ids = &store.TaskWrite{Task: call.Task}, append(ids, call.Task.ID)
	}
	e.must(e.SaveTasks(e.t.Context(), calls))
	return ids
}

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
			if e.must(e.PackOutput(t.Context(), ids)); e.number("select count(*) from task_events") != 9 {
				t.Fatal("the rows are not three statuses, five packs and the data")
			}
		}
		for after := range want {
			if diff := cmp.Diff(want[after:], e.pages(ids[0], int64(after), 1+after%17, 1+after%5*300)); diff != "" {
				t.Fatalf("after %d: %s", after, diff)
			}
			if stored, err := e.AppendTaskEvents(t.Context(), [][]store.TaskEvent{want[after : after+1]}); err != nil || stored[0] {
				t.Fatalf("a stale writer at seq %d: %v, %v", after+1, stored, err)
			}
		}
		kind := map[bool]migrate.Engine{true: migrate.Postgres, false: migrate.SQLite}[e.postgres]
		for e.number("select count(*) from task_events where kind = 'pack'") > 0 {
			e.must(migrate.Down(t.Context(), kind, e.db))
		}
		same := cmp.Comparer(func(a, b store.TaskEvent) bool {
			return a.Seq == b.Seq && a.Kind == b.Kind && a.Written == b.Written && string(a.Data) == string(b.Data)
		})
		if diff := cmp.Diff(want, e.pages(ids[0], 0, 1000, 1<<20), same); diff != "" {
			t.Errorf("after a rollback: %s", diff)
		}
	})
}

func (e *engine) disk() int {
	if e.settle(); e.postgres {
		return e.number("select pg_total_relation_size('tasks') + pg_total_relation_size('task_events')")
	}
	return e.number("select (page_count - freelist_count) * page_size from pragma_page_count, pragma_freelist_count, pragma_page_size")
}

func TestCostOfAnswers(t *testing.T) {
	testtier.Infra(t)
	t.Parallel()
	eachEngine(t, func(t *testing.T, e *engine) {
		const page = 100
		ctx, empty := t.Context(), e.disk()
		for _, size := range []int{page, 10 * page} {
			var ids []string
			for e.calls < size {
				ids = e.answer(e.add(page, "ann", store.TaskRunning, nil), nil)
				if e.must(e.PackOutput(ctx, ids)); e.postgres {
					e.exec("vacuum task_events, tasks")
				}
			}
			disk := (e.disk() - empty) / size
			if t.Logf("%d answers: %d bytes each", size, disk); e.postgres {
				// PostgreSQL does not merge the index pages that packing has thinned out.
				e.exec("vacuum full task_events, tasks")
				disk = (e.disk() - empty) / size
				t.Logf("%d answers: %d bytes each after a rebuild", size, disk)
			}
			// The target is 3 kB. PostgreSQL misses it even after a rebuild, so its bound only guards against growth.
			if size > page && disk > map[bool]int{false: 3000, true: 3300}[e.postgres] {
				t.Errorf("an answer takes %d bytes", disk)
			}
			history := e.measure(func(s *tables.Tables) error {
				_, err := s.PinHistory(ctx, &store.Task{ID: ids[0]})
				e.must(err)
				_, err = s.CallContents(ctx, ids, 4<<20)
				return err
			})
			if t.Logf("%d answers: the pin and the contents of a history cost %+v", size, history); history.statements != 3 || history.rows != 1+5*page {
				t.Error("the history is too expensive")
			}
			if some, err := e.CallContents(ctx, ids, 10_000); err != nil || len(some) != 2 || some[ids[page-1]].Events == nil {
				t.Errorf("%d calls fit into 10 kB: %v", len(some), err)
			}
			var deleted int64
			deletion := e.measure(func(s *tables.Tables) (err error) {
				_, err = s.ExpireTasks(ctx, time.UnixMilli(1.7e12+page+1), 0)
				e.must(err)
				deleted, err = s.PurgeTaskEvents(ctx, math.MaxInt64)
				return err
			})
			if t.Logf("%d answers: deleting %d of them costs %+v", size, page, deletion); deleted == 0 || deleted > page*pieces/10 {
				t.Errorf("the deletion takes %d rows", deleted)
			}
		}
	})
}

func TestListsDoNotScan(t *testing.T) {
	testtier.Infra(t)
	t.Parallel()
	eachEngine(t, func(t *testing.T, e *engine) {
		const size, page = 1000, 50
		demo, failed := []string{"demo"}, []store.TaskState{store.TaskFailed, store.TaskQueued}
		// The matches of a counted list stay the same. Those of the others grow, and so would their total.
		lists := map[string]struct {
			store.TaskFilter
			counted bool
		}{
			"A2A":                  {store.TaskFilter{Owner: "us::ann::", Workspaces: demo, Implementation: "bot", Target: bot, ByChange: true}, true},
			"A2A of a busy caller": {store.TaskFilter{Owner: "us::bob::", Workspaces: demo, Implementation: "bot", Target: bot, ByChange: true}, false},
			"state":                {store.TaskFilter{States: failed}, true},
			"state in a workspace": {store.TaskFilter{States: failed, Workspaces: demo, Calls: true}, true},
			"identity":             {store.TaskFilter{Around: "us::ann::"}, true},
			"busy identity":        {store.TaskFilter{Around: bot, Workspaces: demo}, false},
			"user":                 {store.TaskFilter{RootCaller: "us::ann::", Workspaces: demo, Calls: true}, true},
			"busy user":            {store.TaskFilter{RootCaller: "us::bob::", Calls: true}, false},
		}
		for range page {
			e.add(1, "ann", store.TaskFailed, nil)
			e.add(size/page-1, "bob", store.TaskCompleted, nil)
		}
		measure := func() map[string]int {
			e.settle()
			blocks := map[string]int{}
			for name, list := range lists {
				blocks[name] = e.measure(func(s *tables.Tables) error {
					found, err := s.Tasks(t.Context(), list.TaskFilter, store.TaskPage{}, page)
					total := page
					if err == nil && list.counted {
						total, err = s.CountTasks(t.Context(), list.TaskFilter, 10_000)
					}
					if len(found) != page || total != page {
						t.Errorf("%s: %d of %d calls", name, len(found), total)
					}
					return err
				}).blocks
			}
			return blocks
		}
		before := measure()
		e.add(9*size, "bob", store.TaskCompleted, nil)
		for name, blocks := range measure() {
			if t.Logf("%s: %d blocks, and %d at ten times the calls", name, before[name], blocks); blocks == 0 || blocks > before[name]*3/2 {
				t.Errorf("%s scans", name)
			}
		}
	})
}

func TestUsageSkipsOpenQuestions(t *testing.T) {
	testtier.Infra(t)
	t.Parallel()
	eachEngine(t, func(t *testing.T, e *engine) {
		e.add(20, "ann", store.TaskRunning, nil)
		var blocks []int
		for _, questions := range []int{500, 4500} {
			e.add(questions, "bob", store.TaskWaitingInput, func(t *store.Task) { t.Workspace = "other" })
			e.settle()
			blocks = append(blocks, e.measure(func(s *tables.Tables) error {
				_, err := s.UsageOf(t.Context(), "demo")
				return err
			}).blocks)
		}
		if t.Logf("blocks at 500 and 5,000 questions: %v", blocks); blocks[1] == 0 || blocks[1] > blocks[0]*11/10 {
			t.Error("the count reads the questions")
		}
	})
}
