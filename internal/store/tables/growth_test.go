//go:build integration

package tables_test

import (
	"flag"
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/tables"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

const fewCalls = 1600

var storedCalls = flag.Int("calls", fewCalls, "the smaller size of the store in TestCostOfGrowth")

// rareCalls is the number of calls with each rare value of pastCalls, such as the end user ann.
const rareCalls, ann = 52, "sv::web#ann"

// maxTotal is the limit of a list's total. At 50,000 calls it is the gateway's.
func maxTotal() int { return *storedCalls / 5 }

// job makes the calls of the store that the gateway makes for one request. It returns the size of its result.
type job struct {
	name string
	run  func(*engine, *tables.Tables) int
	// grows marks a job whose total grows with the store.
	grows bool
	// single marks a job that reads one call, so that any scan would double its cost.
	single bool
}

func (e *engine) succeeds(_ any, err error) {
	e.t.Helper()
	e.must(err)
}

func (e *engine) tasks(s *tables.Tables, f filter) []store.Task {
	found, err := s.Tasks(e.t.Context(), f, store.TaskPage{}, 256)
	e.must(err)
	return found
}

func idsOf(tasks []store.Task) (ids []string) {
	for i := range tasks {
		ids = append(ids, tasks[i].ID)
	}
	return ids
}

// questions is ListQuestions of package query.
func (e *engine) questions(s *tables.Tables) (n int) {
	for _, f := range []filter{{Owner: "us::bob::"}, {Awaits: "root us::bob::"}, {Awaits: "us::bob", OrSuccessor: "bob"}} {
		f.Phase, f.ByID, f.Workspaces = store.PhaseAsking, true, []string{"demo"}
		for _, id := range idsOf(e.tasks(s, f)) {
			_, _, err := s.LastTaskEvent(e.t.Context(), id, store.EventStatus)
			e.must(err)
			n++
		}
	}
	return n
}

// console is ListCalls of package admin with details, as the console asks for it.
func console(f filter, after store.TaskPage) func(*engine, *tables.Tables) int {
	f.Calls, f.ByID = true, len(f.Workspaces) == 0 && !f.HasOwnIndex()
	f.Roots = f.Implementation+f.Target+f.ContextID == "" && len(f.States) == 0 && !f.Active
	return func(e *engine, s *tables.Tables) int {
		ctx := e.t.Context()
		page, total, err := s.SearchTasks(ctx, f, after, listPage+1, maxTotal())
		e.must(err)
		e.succeeds(s.CallDigests(ctx, idsOf(page)))
		if roots := slices.DeleteFunc(page, func(t store.Task) bool { return t.RootID != t.ID }); len(roots) > 0 {
			below := filter{Calls: true, States: []store.TaskState{store.TaskQueued, store.TaskFailed}, RootIDs: idsOf(roots)}
			_, _, err = s.SearchTasks(ctx, below, store.TaskPage{}, 1001, maxTotal())
			e.must(err)
		}
		return total
	}
}

// conversationsWith is List of package conversation with a term, for an owner who has one conversation.
func conversationsWith(owner, term string) func(*engine, *tables.Tables) int {
	return func(e *engine, s *tables.Tables) int {
		found, err := s.ListConversations(e.t.Context(), "demo", owner, store.TaskPage{}, 20, term)
		if err != nil || len(found) != 1 {
			e.t.Fatalf("%s finds %v, %v", owner, found, err)
		}
		calls := filter{Workspaces: []string{"demo"}, ConversationOwner: owner, ContextID: found[0].ContextID, Calls: true, NotReplaced: true}
		e.succeeds(s.Tasks(e.t.Context(), calls, store.TaskPage{}, 1))
		calls.Phase, calls.ByChange = store.PhaseAsking, true
		e.succeeds(s.Tasks(e.t.Context(), calls, store.TaskPage{}, 1))
		return len(found)
	}
}

// inventory makes the reads that an export and an erasure share, and returns the ids of ann's calls.
func (e *engine) inventory(s *tables.Tables, roots bool) []string {
	ctx := e.t.Context()
	e.succeeds(s.EndUsersNamed(ctx, "ann", 20))
	ids := idsOf(e.tasks(s, filter{RootCaller: ann, Calls: true, Roots: roots}))
	if len(ids) != rareCalls {
		e.t.Fatalf("ann has %d calls", len(ids))
	}
	for _, id := range ids {
		e.succeeds(s.Files(ctx, store.FileQuery{TaskID: id, Steps: !roots, Limit: 1000}))
	}
	e.succeeds(s.Files(ctx, store.FileQuery{Uploader: ann, Limit: 1000}))
	return ids
}

// export is ExportUser of package admin.
func (e *engine) export(s *tables.Tables) int {
	ctx, ids := e.t.Context(), e.inventory(s, true)
	for _, id := range ids {
		e.succeeds(s.CallContents(ctx, []string{id}, 4<<20))
	}
	e.succeeds(s.ListConversations(ctx, "demo", ann, store.TaskPage{}, 1000))
	e.succeeds(s.OwnedKeys(ctx, store.KeyOwner(ann), store.OwnedKey{}, 16))
	e.succeeds(s.Schedules(ctx, store.ScheduleFilter{Owner: ann}, 1000))
	return len(ids)
}

// erase is EraseUser of package admin, without the rewrite of a small SQLite file.
func (e *engine) erase(s *tables.Tables) int {
	ctx, erased := e.t.Context(), len(e.inventory(s, false))
	e.succeeds(s.DeleteSchedules(ctx, store.ScheduleFilter{Owner: ann}))
	for range 2 {
		e.tasks(s, filter{RootCaller: ann, Calls: true, Active: true})
		if ids := idsOf(e.tasks(s, filter{RootCaller: ann, Calls: true})); len(ids) > 0 {
			e.tasks(s, filter{IDs: ids, Active: true})
			e.tasks(s, filter{ChildrenOf: ids})
			e.must(s.DeleteTasks(ctx, ids))
		}
	}
	e.succeeds(s.Files(ctx, store.FileQuery{DueBy: timeOfCall(0), Limit: 1000}))
	e.tasks(s, filter{Modes: []store.TaskMode{store.TaskStart}, Type: "replica"})
	e.succeeds(s.PurgeKVIn(ctx, store.KeyOwner(ann), ""))
	e.succeeds(s.PurgeKV(ctx, store.KeyOwner(ann)))
	e.must(s.ForgetCaller(ctx, ann))
	e.succeeds(s.PurgeTaskEvents(ctx, math.MaxInt64)) // last, because its planner settings outlast it in the meter's transaction
	return erased
}

// scrape makes the counts of package census that concern calls.
func (e *engine) scrape(s *tables.Tables) (calls int) {
	ctx := e.t.Context()
	e.succeeds(s.TaskQueues(ctx))
	e.succeeds(s.AllUsage(ctx))
	e.succeeds(s.TaskCounts(ctx, timeOfCall(15*60)))
	e.succeeds(s.FailingLaunches(ctx, timeOfCall(15*60), timeOfCall(10)))
	_, _, err := s.SilentTasks(ctx, timeOfCall(15*60), 5)
	e.must(err)
	counts, err := s.CallCounts(ctx, timeOfCall(15*60))
	e.must(err)
	for _, n := range counts {
		calls += int(n.Calls)
	}
	return calls
}

func growthJobs() []job {
	demo, lab, failed := []string{"demo"}, []string{"lab"}, []store.TaskState{store.TaskFailed}
	list := func(name string, f filter) job {
		return job{name: "console: " + name, run: console(f, store.TaskPage{})}
	}
	growing := func(j job) job {
		j.grows = true
		return j
	}
	return []job{
		{name: "a user's questions", run: (*engine).questions},
		list("all calls", filter{}),
		{name: "console: a later page", run: console(filter{}, store.TaskPage{CreatedAt: timeOfCall(*storedCalls / 2), ID: "1"})},
		list("all calls of a workspace", filter{Workspaces: demo}),
		list("recent calls", filter{CreatedAfter: timeOfCall(200)}),
		list("an earlier period", filter{CreatedAfter: timeOfCall(900), CreatedBefore: timeOfCall(700)}),
		list("open calls", filter{Active: true}),
		list("recent failures", filter{States: failed, CreatedAfter: timeOfCall(900)}),
		list("rare end user", filter{Person: "ann"}),
		list("common end user", filter{Person: "busy"}),
		list("unknown end user", filter{Person: "unknown"}),
		list("end user of one service", filter{RootCaller: ann}),
		list("user", filter{Person: "bob"}),
		list("short conversation", filter{ContextID: "short"}),
		list("long conversation", filter{ContextID: "long"}),
		list("rare agent", filter{Implementation: "rare"}),
		list("common agent", filter{Implementation: "bot"}),
		list("rare address", filter{Target: "ag::demo::rare::1", Workspaces: demo}),
		list("common address", filter{Target: bot, Workspaces: demo}),
		list("rare user, common agent", filter{Person: "ann", Implementation: "bot", Workspaces: demo}),
		list("common user, rare agent", filter{Person: "busy", Implementation: "rare"}),
		list("common agent, rare workspace", filter{Implementation: "bot", Workspaces: lab}),
		list("common agent that never fails", filter{Implementation: "sound", States: failed}),
		list("common agent, recent", filter{Implementation: "bot", CreatedAfter: timeOfCall(200)}),
		list("common end user, long period", filter{Person: "busy", CreatedAfter: timeOfCall(10 * *storedCalls), CreatedBefore: timeOfCall(1)}),
		list("long conversation, open", filter{ContextID: "long", Active: true}),
		list("four common values", filter{Person: "busy", ContextID: "long", Implementation: "bot", Workspaces: demo}),
		{name: "console: an order number", single: true, run: console(filter{Terms: []string{"order471x"}}, store.TaskPage{})},
		{name: "title and index entry of a match", single: true, run: (*engine).titlesOfMatches},
		list("rare word", filter{Terms: []string{"rare"}, Workspaces: demo}),
		list("rare and common word", filter{Terms: []string{"common", "rare"}}),
		list("common word", filter{Terms: []string{"common"}, Workspaces: demo}),
		{name: "own conversations with a rare word", run: conversationsWith("sv::web#busy", "rare")},
		{name: "own conversations with a common word", run: conversationsWith(ann, "common")},
		growing(list("agent with 5% of the calls", filter{Implementation: "minor"})),
		growing(list("the same, in a workspace", filter{Implementation: "minor", Workspaces: demo})),
		growing(list("all failures", filter{States: failed})),
		{name: "export of an end user", run: (*engine).export},
		{name: "erasure of an end user", run: (*engine).erase},
		{name: "scrape of the metrics", run: (*engine).scrape},
	}
}

func (e *engine) titlesOfMatches(s *tables.Tables) int {
	ctx := e.t.Context()
	calls, _, err := s.SearchTasks(ctx, store.TaskFilter{Calls: true, Terms: []string{"order471x"}}, store.TaskPage{}, 50, 50)
	e.must(err)
	titles, err := s.ChatTitles(ctx, calls)
	e.must(err)
	for id := range titles {
		e.succeeds(s.UnindexedCalls(ctx, []string{id}))
	}
	return len(titles)
}

// worstOf returns the blocks and the result of a job. PostgreSQL may change to a generic plan after five runs of a
// statement, so the job gets the higher of its costs before and after that.
func (e *engine) worstOf(j job) (blocks, result int) {
	runs := 1
	if e.postgres && testtier.Long() {
		runs = 7
	}
	for range runs {
		blocks = max(blocks, e.blocksOf(func(s *tables.Tables) { result = j.run(e, s) }))
	}
	return blocks, result
}

func TestCostOfGrowth(t *testing.T) {
	eachEngine(t, func(t *testing.T, e *engine) {
		e.db.SetMaxOpenConns(1) // which keeps the prepared statements
		if e.postgres {
			e.exec("set max_parallel_workers_per_gather = 0") // the meter would miss the blocks of other processes
		}
		jobs, stored := growthJobs(), 0
		blocks, results := make([][2]int, len(jobs)), make([][2]int, len(jobs))
		for i, size := range []int{*storedCalls, 10 * *storedCalls} {
			e.fillPast(stored+1, size, *storedCalls)
			stored = size
			for k, j := range jobs {
				blocks[k][i], results[k][i] = e.worstOf(j)
			}
		}
		fmt.Fprintf(t.Output(), "with %d and %d stored calls:\n", *storedCalls, stored)
		for k, j := range jobs {
			cost, result := blocks[k], results[k]
			fmt.Fprintf(t.Output(), "%-40s result %5d %5d   blocks %6d %6d\n", j.name, result[0], result[1], cost[0], cost[1])
			if !j.grows && result[0] != result[1] {
				t.Errorf("%s: the result has changed", j.name)
			}
			allowed := 2 * cost[0]
			if !e.postgres && !j.grows && !j.single && *storedCalls == fewCalls {
				allowed = cost[0] * 6 / 5 // this file has so few pages that even a scan of them would not double the cost
			}
			if cost[1] == 0 || cost[1] > allowed {
				t.Errorf("%s: the cost grows with the store", j.name)
			}
		}
	})
}
