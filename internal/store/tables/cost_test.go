//go:build integration

package tables_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const bot, pieces = "ag::demo::bot::1", 50

// The costs are measured with usualSize calls, and with ten times as many. The tests run in turn, so that their output is one table.
const usualSize, listPage = 1000, 50

// add stores n calls of a user to bot. change may be nil.
func (e *engine) add(n int, user string, state store.TaskState, change func(*store.Task)) (calls []*store.TaskWrite) {
	for range n {
		e.calls++
		id, at, owner := fmt.Sprintf("%036d", e.calls), time.UnixMilli(1.7e12+int64(e.calls)), "us::"+user+"::"
		t := store.Task{
			ID: id, RootID: id, TreeID: id, Type: "call", Workspace: "demo", Creator: owner + "1", Owner: owner, RootCaller: owner, ConversationOwner: owner,
			IdempotencyKey: id, Mode: store.TaskTargeted, Target: bot, AssignedTo: bot, Implementation: "bot", Payload: []byte("a question"),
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

// disk returns the size of the database, as an operator sees it: with its free pages, and without a rebuild.
func (e *engine) disk() int {
	if e.settle(); e.postgres {
		return e.number("select pg_database_size(current_database())")
	}
	return e.number("select page_count * page_size from pragma_page_count, pragma_page_size")
}

// history makes the reads of a history of calls, for the last of them.
func (e *engine) history(s *tables.Tables, ids []string) error {
	ctx := e.t.Context()
	call, _, err := s.Task(ctx, ids[len(ids)-1])
	e.must(err)
	_, err = s.PinHistory(ctx, &call)
	e.must(err)
	f := store.TaskFilter{Workspaces: []string{call.Workspace}, ConversationOwner: call.ConversationOwner, ContextID: call.ContextID, Calls: true}
	_, err = s.Tasks(ctx, f, store.TaskPage{}, len(ids))
	e.must(err)
	_, err = s.CallContents(ctx, ids, 4<<20)
	return err
}

func TestCostOfAnswers(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		const page = 100
		ctx, empty := t.Context(), e.disk()
		var disk [2]int
		var history, deletion [2]cost
		for i, size := range []int{usualSize, 10 * usualSize} {
			var ids []string
			for e.calls < size {
				ids = e.answer(e.add(page, "ann", store.TaskRunning, func(t *store.Task) {
					if e.calls > size-page {
						t.ContextID = fmt.Sprint("chat-", size)
					}
				}), nil)
				if e.must(e.PackOutput(ctx, ids)); e.postgres {
					e.exec("vacuum task_events, tasks")
				}
			}
			disk[i] = (e.disk() - empty) / size
			if history[i] = e.measure(func(s *tables.Tables) error { return e.history(s, ids) }); history[i].statements != 5 || history[i].rows != 2+4*page {
				t.Error("the history is too expensive")
			}
			if some, err := e.CallContents(ctx, ids, 10_000); err != nil || len(some) != 2 || some[ids[page-1]].Events == nil {
				t.Errorf("%d calls fit into 10 kB: %v", len(some), err)
			}
			deletion[i] = e.measure(func(s *tables.Tables) error {
				_, err := s.ExpireTasks(ctx, time.UnixMilli(1.7e12+page+1), store.Retention{})
				e.must(err)
				deleted, err := s.PurgeTaskEvents(ctx, math.MaxInt64)
				if deleted != 2*page {
					t.Errorf("the deletion takes %d rows", deleted)
				}
				return err
			})
			if !e.postgres && disk[i] <= 3000 && !testtier.Long() {
				return // SQLite meets the target at the usual size, and the larger one is slow
			}
		}
		if fmt.Fprintf(t.Output(), "bytes on disk for each answer: %d of 1,000, and %d of 10,000\n", disk[0], disk[1]); disk[1] > 3000 {
			t.Error("an answer takes more than 3 kB")
		}
		e.report("history of 100 calls", history[0], history[1])
		e.report("deleting 100 answers", deletion[0], deletion[1])
	})
}

// list returns the costs of a full page of a list, and of its total.
func (e *engine) list(f store.TaskFilter, matches int) (page, withTotal cost) {
	read := func(s *tables.Tables) error {
		found, err := s.Tasks(e.t.Context(), f, store.TaskPage{}, listPage)
		if len(found) != listPage {
			e.t.Errorf("a page of %d calls for %+v", len(found), f)
		}
		return err
	}
	return e.measure(read), e.measure(func(s *tables.Tables) error {
		e.must(read(s))
		total, err := s.CountTasks(e.t.Context(), f, 10_000)
		if total != matches {
			e.t.Errorf("a total of %d, want %d, for %+v", total, matches, f)
		}
		return err
	})
}

func TestCostOfLists(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		demo, failed := []string{"demo"}, []store.TaskState{store.TaskFailed, store.TaskQueued}
		few, most := [2]int{listPage, listPage}, [2]int{usualSize - listPage, 10*usualSize - listPage}
		lists := []struct {
			name    string
			filter  store.TaskFilter
			matches [2]int
		}{
			{"A2A", store.TaskFilter{Owner: "us::ann::", Workspaces: demo, Implementation: "bot", Target: bot, ByChange: true}, few},
			{"A2A of a busy caller", store.TaskFilter{Owner: "us::bob::", Workspaces: demo, Implementation: "bot", Target: bot, ByChange: true}, most},
			{"state", store.TaskFilter{States: failed}, few},
			{"state in a workspace", store.TaskFilter{States: failed, Workspaces: demo, Calls: true}, few},
			{"identity", store.TaskFilter{Around: "us::ann::"}, few},
			{"user with viewed tasks", store.TaskFilter{Around: "us::ann::", OrViewer: "ann"}, few},
			{"busy identity", store.TaskFilter{Around: bot, Workspaces: demo}, [2]int{usualSize, 10 * usualSize}},
			{"user", store.TaskFilter{RootCaller: "us::ann::", Workspaces: demo, Calls: true}, few},
			{"busy user", store.TaskFilter{RootCaller: "us::bob::", Calls: true}, most},
			{"workspace", store.TaskFilter{Workspaces: demo}, [2]int{usualSize, 10 * usualSize}},
		}
		for range listPage {
			e.add(1, "ann", store.TaskFailed, nil)
			e.add(usualSize/listPage-1, "bob", store.TaskCompleted, nil)
		}
		pages, totals := make([][2]cost, len(lists)), make([][2]cost, len(lists))
		for size, more := range []int{0, 9 * usualSize} {
			e.add(more, "bob", store.TaskCompleted, nil)
			e.settle()
			for i, list := range lists {
				pages[i][size], totals[i][size] = e.list(list.filter, list.matches[size])
			}
		}
		for i, list := range lists {
			judged := totals[i]
			if list.matches != few { // a total reads each match
				judged = pages[i]
				e.report(list.name, judged[0], judged[1])
			}
			if e.report(list.name+", with total", totals[i][0], totals[i][1]); judged[1].blocks == 0 || judged[1].blocks > judged[0].blocks*3/2 {
				t.Errorf("%s scans", list.name)
			}
		}
	})
}

// addViewed stores n tasks of a pool that have a user as their viewer.
func (e *engine) addViewed(n int, user string) {
	writes := make([]*store.TaskWrite, n)
	for i := range writes {
		e.calls++
		id := fmt.Sprintf("%036d", e.calls)
		writes[i] = &store.TaskWrite{Create: true, Viewer: user, Task: store.Task{
			ID: id, RootID: id, Workspace: "demo", Creator: bot, Customer: "us::" + user + "::", Mode: store.TaskPool, Implementation: "import",
			State: store.TaskQueued, MaxAttempts: 1, CreatedAt: time.UnixMilli(1.7e12 + int64(e.calls)),
		}}
	}
	e.must(e.SaveTasks(e.t.Context(), writes))
}

// Neither the front of a fair queue nor a user's list grows with the tasks of other customers.
func TestCostOfOtherCustomersTasks(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		list := func(viewer string, want int) func(*tables.Tables) error {
			return func(s *tables.Tables) error {
				f := store.TaskFilter{Workspaces: []string{"demo"}, SeenBy: []string{"us::ann::"}, Subjects: [][2]string{{"user", "ann"}}, OrViewer: viewer}
				found, total, err := s.SearchTasks(t.Context(), f, store.TaskPage{}, listPage, 10_000)
				if len(found) != want || total != want {
					t.Errorf("%d tasks of %d, want %d", len(found), total, want)
				}
				return err
			}
		}
		jobs := map[string]func(*tables.Tables) error{
			"own tasks": list("", 0), "viewed tasks": list("ann", 5),
			"fair queue": func(s *tables.Tables) error {
				queue := store.CallQueue{Pool: store.Pool{Workspace: "demo", Implementation: "import"}}
				_, err := s.NextCalls(t.Context(), store.CallSelection{CallQueue: queue, Tasks: true, Wanted: 4})
				return err
			},
		}
		e.addViewed(5, "ann")
		costs := map[string][]cost{}
		for _, others := range []int{500, 2500} {
			e.addViewed(others, "bob")
			for name, job := range jobs {
				costs[name] = append(costs[name], e.measure(job))
			}
		}
		e.settle()
		for name, c := range costs {
			analysed := e.measure(jobs[name])
			if e.report(name, c[0], c[1]); c[1].statements != 1 || max(c[1].blocks, analysed.blocks) > 2*c[0].blocks {
				t.Errorf("%s is too expensive; with statistics: %+v", name, analysed)
			}
		}
	})
}

// Finding the tasks of a group does not grow with the other tasks of its workspace or its creator.
func TestCostOfAGroupsTasks(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		add := func(n int, group string) {
			e.add(n, "", store.TaskQueued, func(task *store.Task) {
				task.Creator, task.Owner, task.IdempotencyKey = bot, "", store.GroupKeyPrefix+group+"/"+task.ID
			})
		}
		list := func(s *tables.Tables) error {
			f := store.TaskFilter{Keyed: store.KeyedTasks{Creator: bot, Workspace: "demo", Prefix: store.GroupKeyPrefix + "few/"}}
			found, _, err := s.SearchTasks(t.Context(), f, store.TaskPage{}, listPage, 10_000)
			if len(found) != 5 {
				t.Errorf("%d tasks, want 5", len(found))
			}
			return err
		}
		add(5, "few")
		add(500, "many")
		small := e.measure(list)
		add(2500, "many")
		large := e.measure(list)
		e.settle()
		analysed := e.measure(list)
		if e.report("a group's tasks", small, large); max(small.blocks, large.blocks, analysed.blocks) > 50 {
			t.Errorf("the list is too expensive; with statistics: %+v", analysed)
		}
	})
}

// addOwn stores n calls and tasks of a user, ten seconds apart, each from a window of its own. She runs the tasks herself.
func (e *engine) addOwn(n int, user string) {
	e.add(n, user, store.TaskCompleted, func(task *store.Task) {
		task.Creator = fmt.Sprint("us::", user, "::", e.calls)
		if e.calls%2 == 0 {
			task.Owner, task.RootCaller, task.Mode, task.Target, task.AssignedTo = "", "", store.TaskSelf, "", task.Creator
		}
		task.Grant.SubjectType, task.Grant.SubjectID = "user", user
		task.CreatedAt = time.Unix(1.7e9+10*int64(e.calls), 0)
	})
}

func TestCostOfAPageOfAUsersTasks(t *testing.T) {
	for name, c := range map[string]struct {
		add    func(e *engine, n int, user string)
		viewer string
	}{
		"viewed tasks":         {(*engine).addViewed, "ann"},
		"own tasks":            {(*engine).addOwn, ""},
		"own and viewed tasks": {(*engine).addOwn, "ann"},
	} {
		t.Run(name, func(t *testing.T) {
			eachEngine(t, func(t *testing.T, e *engine) {
				pages := func(s *tables.Tables) error {
					f := store.TaskFilter{Workspaces: []string{"demo"}, SeenBy: []string{"us::ann::"}, Subjects: [][2]string{{"user", "ann"}}, OrViewer: c.viewer}
					var after store.TaskPage
					for page := range 2 {
						found, err := s.Tasks(t.Context(), f, after, listPage)
						e.must(err)
						if len(found) != listPage || found[0].ID != fmt.Sprintf("%036d", e.calls-page*listPage) {
							t.Fatalf("the page has %d tasks, or not the newest", len(found))
						}
						after = store.TaskPage{CreatedAt: found[listPage-1].CreatedAt, ID: found[listPage-1].ID}
					}
					return nil
				}
				var costs []cost
				for _, more := range []int{600, 5400} {
					c.add(e, more, "ann")
					costs = append(costs, e.measure(pages))
				}
				e.settle()
				analysed := e.measure(pages)
				if e.report("two pages of "+name, costs[0], costs[1]); max(costs[1].blocks, analysed.blocks) > costs[0].blocks*2 {
					t.Errorf("a page reads all her tasks; with statistics: %+v", analysed)
				}
			})
		})
	}
}

// PostgreSQL plans the read of a queue when a new database has a few hundred tasks and no statistics, and keeps that plan.
func TestCostOfAQueueWithoutStatistics(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		const customers, mostBlocks = 16, 400
		selection := store.CallSelection{CallQueue: store.CallQueue{Pool: store.Pool{Workspace: "demo", Implementation: "bot"}}, Tasks: true, Wanted: 8}
		for range 8 {
			e.add(50, "ann", store.TaskQueued, func(t *store.Task) {
				t.Owner, t.RootCaller, t.Target, t.AssignedTo, t.Mode = "", "", "", "", store.TaskPool
				t.Customer = fmt.Sprintf("us::%d::", e.calls%customers)
			})
			c := e.measure(func(s *tables.Tables) error {
				heads, err := s.NextCalls(t.Context(), selection)
				if len(heads.Callers) != customers {
					t.Errorf("the front has %d customers", len(heads.Callers))
				}
				return err
			})
			if c.blocks > mostBlocks {
				t.Errorf("the front of %d tasks takes %d blocks", e.calls, c.blocks)
			}
		}
	})
}

func TestCostOfQuota(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		e.add(20, "ann", store.TaskRunning, nil)
		var costs [2]cost
		for i, questions := range []int{500, 4500} {
			e.add(questions, "bob", store.TaskWaitingInput, func(t *store.Task) { t.Workspace = "other" })
			e.settle()
			costs[i] = e.measure(func(s *tables.Tables) error {
				_, err := s.UsageOf(t.Context(), "demo")
				return err
			})
		}
		if e.report("500 and 5,000 foreign questions", costs[0], costs[1]); costs[1].blocks == 0 || costs[1].blocks > costs[0].blocks*11/10 {
			t.Error("the count reads the questions")
		}
	})
}

// A new database has no statistics until autovacuum has analysed it, and a prepared statement keeps its plan till then.
func TestCostOfAConversationWithoutStatistics(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		ctx := t.Context()
		noWrites := func(*store.ThreadView) ([]*store.TaskWrite, error) { return nil, nil }
		blocked := func(t *store.Task) {
			t.ContextID, t.Gate = t.ID, store.GateQueue
			t.IdempotencyKey = strings.Repeat(t.ID, 6) // long keys make their index larger
		}
		call := e.add(1, "ann", store.TaskQueued, blocked)[0].Task
		call.IdempotencyKey = "unused"
		key := call.Thread().ConversationKey
		jobs := map[string]func(*tables.Tables) error{
			"create": func(s *tables.Tables) error {
				_, err := s.CreateCall(ctx, store.NewCall{Task: call}, noWrites)
				return err
			},
			"admit": func(s *tables.Tables) error {
				_, err := s.ChangeThread(ctx, call.Thread(), noWrites)
				return err
			},
			"touch": func(s *tables.Tables) error { return s.TouchConversation(ctx, key) },
		}
		costs := map[string][]cost{}
		for _, others := range []int{300, 2700} {
			e.add(others, "ann", store.TaskQueued, blocked)
			e.exec(`insert into conversations select workspace, conversation_owner, context_id, payload, 0, created_at, created_at, id, 0
				from tasks where true on conflict do nothing`)
			for name, job := range jobs {
				costs[name] = append(costs[name], e.measureWith(&meter{e: e, locks: true}, job))
			}
		}
		for name, c := range costs {
			if e.report(name, c[0], c[1]); c[1].blocks == 0 || c[1].blocks > 2*c[0].blocks {
				t.Errorf("%s reads the other conversations or their calls", name)
			}
		}
	})
}
