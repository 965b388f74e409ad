package tables

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// The query of NextCalls skips from one caller to the next in the queue's index, and ends when it
// meets a caller again. It also returns one call of a lower precedence, as a sign that there are more.
const (
	followingCaller = `coalesce((select {caller} from {level} and {caller} > ring.name order by {caller} limit 1), (select {caller} from head))`
	callersOfQueue  = `with recursive
		head as (select precedence, {caller} from {queue} order by precedence desc, {caller} limit 1),
		ring (name) as (
			select ` + followingCaller + ` from (select cast({after} as text) as name) as ring
			union select ` + followingCaller + ` from ring`
	callsOfCaller = `select id from {level} and {caller} = callers.name order by priority desc, {age}`
	callsEach     = `(select cast({wanted} as integer) / count(*) + 1 from callers)`
	lowerCall     = `select (select id from {queue} and precedence < (select precedence from head) order by precedence desc limit 1)`

	// The constant limits keep PostgreSQL from planning for a tenth of the queue, and from scanning a small table.
	nextCallsLateral = callersOfQueue + `), callers as (select name from ring limit {callers}),
		chosen (call_id) as (
			select id from callers, lateral (select id from (` + callsOfCaller + ` limit {most}) as front limit ` + callsEach + `) as own
			union all ` + lowerCall + `)
		select calls.* from chosen, lateral ({select} where id = chosen.call_id limit 1) as calls`
	nextCallsNested = callersOfQueue + ` limit {callers}), callers as materialized (select name from ring)
		{select} where id in (
			select p.id from callers cross join tasks p where p.id in (` + callsOfCaller + ` limit ` + callsEach + `)
			union all ` + lowerCall + `)`

	needsNoJournal = `(needs_resumable = 0 or needs_journal + keeps_state = 0)`

	idleCalls = `select count(*) from (select 1 from tasks where workspace = $1 and root_caller = $2
		and ended_at = 0 and owner <> '' and state <> 'assigned' and state <> 'running' limit $3) as counted`
	idleTasks = `select count(*) from (select 1 from tasks where workspace = $1 and customer = $2 and ended_at = 0 and customer <> ''
		and (mode = 'self' or nullif(nullif(state, 'assigned'), 'running') is not null) limit $3) as counted`
)

var isNoSuspect = "losses < " + strconv.Itoa(store.SuspectLosses)

// The queries of NextCalls. Their parameters are After, Wanted and those of the conditions that replace {where}.
var (
	nextCalls = frontOfQueue("owner <> ''", "root_caller", "tree_id, created_at, id")
	nextTasks = frontOfQueue("owner = '' and nullif(mode, 'pool') is null", "customer", "created_at, id")
)

func frontOfQueue(kind, caller, age string) Bulk {
	queue := `tasks where state = 'queued' and due_at = 0 and ` + kind + ` and {where}`
	parts := strings.NewReplacer(
		"{caller}", caller, "{age}", age,
		"{queue}", queue, "{level}", queue+" and precedence = (select precedence from head)", "{select}", selectTasks,
		"{after}", "$1", "{wanted}", "$2", "{callers}", strconv.Itoa(store.MaxCallers), "{most}", strconv.Itoa(store.MaxCallsWanted+1),
	)
	return Bulk{Row: parts.Replace(nextCallsNested), Rows: parts.Replace(nextCallsLateral), Ordered: true}
}

// NextCalls implements [store.CallQueues].
func (t *Tables) NextCalls(ctx context.Context, s store.CallSelection) (store.CallHeads, error) {
	s.Wanted = min(max(s.Wanted, 0), store.MaxCallsWanted)
	q := &taskQuery{}
	q.arg(s.After)
	q.arg(s.Wanted)
	if s.Target == "" {
		q.where = []string{"mode <> 'targeted'", "workspace = " + q.arg(s.Pool.Workspace), "implementation = " + q.arg(s.Pool.Implementation)}
	} else {
		q.where = []string{"mode <> 'pool'", "target = " + q.arg(s.Target)}
		among(q, "workspace || ''", " in ", s.Workspaces) // the target's index must lead the read
	}
	if s.Plain {
		q.where = append(q.where, "needs_resumable = 0")
	}
	if s.NoJournals {
		q.where = append(q.where, needsNoJournal)
	}
	for _, version := range s.SkipVersions {
		q.where = append(q.where, "("+needsNoJournal+" or version <> "+q.arg(version)+")")
	}
	if s.OnlyVersion != nil {
		q.where = append(q.where, "not "+needsNoJournal, "version = "+q.arg(*s.OnlyVersion))
	}
	if s.NoSuspects {
		q.where = append(q.where, isNoSuspect)
	}
	among(q, "id", " not in ", s.Skip)
	query, caller := nextCalls, "root_caller"
	if s.Tasks {
		query, caller = nextTasks, "customer"
	}
	among(q, caller, " not in ", s.SkipCallers)
	if err := checkTexts(q.texts...); err != nil {
		return store.CallHeads{}, err
	}
	where := strings.Join(q.where, " and ")
	query.Row, query.Rows = strings.ReplaceAll(query.Row, "{where}", where), strings.ReplaceAll(query.Rows, "{where}", where)
	var calls []store.Task
	err := t.db.Read(ctx, "read the front of a queue", func(r Reader) error {
		calls = nil // the engine may repeat the read
		return t.readByKey(r, Step{Bulk: &query, N: 1, Args: q.args, Row: scanTasks(func(call *store.Task) { calls = append(calls, *call) })})
	})
	if err != nil {
		return store.CallHeads{}, err
	}
	return headsOf(calls, &s), nil
}

// headsOf orders and groups the rows of NextCalls.
func headsOf(calls []store.Task, s *store.CallSelection) (heads store.CallHeads) {
	slices.SortFunc(calls, func(a, b store.Task) int {
		return cmp.Or(
			cmp.Compare(b.Precedence, a.Precedence), cmp.Compare(flag(a.QueuedFor() <= s.After), flag(b.QueuedFor() <= s.After)),
			cmp.Compare(a.QueuedFor(), b.QueuedFor()),
			cmp.Compare(b.Priority, a.Priority), cmp.Compare(a.TreeID, b.TreeID), a.CreatedAt.Compare(b.CreatedAt), cmp.Compare(a.ID, b.ID),
		)
	})
	if last := len(calls) - 1; last > 0 && calls[last].Precedence < calls[0].Precedence {
		calls, heads.More = calls[:last], true
	}
	for first, end := 0, 1; end <= len(calls); end++ {
		if end == len(calls) || calls[end].QueuedFor() != calls[first].QueuedFor() {
			heads.Callers, first = append(heads.Callers, calls[first:end:end]), end
		}
	}
	n := len(heads.Callers)
	heads.More = heads.More || n == store.MaxCallers || slices.ContainsFunc(heads.Callers, func(own []store.Task) bool { return len(own) > s.Wanted/n })
	return heads
}

// IdleCalls implements [store.CallQueues].
func (t *Tables) IdleCalls(ctx context.Context, workspace, rootCaller string, most int) (int, error) {
	if err := checkTexts(workspace, rootCaller); err != nil {
		return 0, err
	}
	return t.countTasks(ctx, idleCalls, []any{workspace, rootCaller, max(most, 1)})
}

// IdleTasks implements [store.CallQueues].
func (t *Tables) IdleTasks(ctx context.Context, workspace, customer string, most int) (int, error) {
	if err := checkTexts(workspace, customer); err != nil {
		return 0, err
	}
	return t.countTasks(ctx, idleTasks, []any{workspace, customer, max(most, 1)})
}

// KnownWorker implements [store.CallQueues].
func (t *Tables) KnownWorker(ctx context.Context, identities []string) (bool, error) {
	q, found := &taskQuery{}, []string{"null"}
	for _, who := range identities {
		found = append(found,
			"(select identity from marks where "+q.identity("identity", who)+" order by identity limit 1)",
			"(select assigned_to from tasks where "+q.identity("assigned_to", who)+" order by assigned_to limit 1)")
	}
	if err := checkTexts(q.texts...); err != nil {
		return false, err
	}
	names, err := t.texts(ctx, "look up a worker", "select coalesce("+strings.Join(found, ", ")+", '')", q.args...)
	return len(names) > 0 && names[0] != "", err
}
