package tables

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A search chooses its index itself. SQLite has no statistics, and PostgreSQL may keep one plan for rare and
// common values. So the search counts the entries of each index that could serve it, reads the narrowest, and
// hides all other conditions from the planner.

// The indexes of a search omit the calls that a worker has. The workers' slots bound those, and the search reads
// them by their state. These two conditions mean the same, and select different indexes.
const (
	atRest        = `owner <> '' and nullif(nullif(state, 'assigned'), 'running') is not null`
	atRestByState = `owner <> '' and nullif(nullif(state, 'running'), 'assigned') is not null`
)

// accessPath is a way to the matches of a filter.
type accessPath struct {
	// ranges returns disjoint ranges of indexes that contain all matches. It adds its arguments to q.
	ranges func(q *taskQuery) []string
	// omit clears the fields that all tasks of the ranges match, so that a count may need only the index. It may be nil.
	omit func(f *store.TaskFilter)
}

// workingRange returns the range of the assigned or the running calls that meet some conditions.
func workingRange(state store.TaskState, conditions ...string) string {
	return "state = '" + string(state) + "' and state <> 'completed' and created_at >= 0 and " + unplanned(append(conditions, "owner <> ''")...)
}

// withWorking returns the ranges of the calls that meet a condition whose index has only those at rest.
func withWorking(condition string) []string {
	return []string{condition + " and " + atRest, workingRange(store.TaskAssigned, condition), workingRange(store.TaskRunning, condition)}
}

// unplanned returns the conjunction of conditions in a form that selects no index. PostgreSQL expects nearly
// all rows to meet it.
func unplanned(conditions ...string) string {
	return "case when " + strings.Join(conditions, " and ") + " then 1 end is not null"
}

// unplannedLimit returns a limit whose value PostgreSQL does not see. It then reads an index in order, where it
// would otherwise sort a whole range that it takes for short.
func (q *taskQuery) unplannedLimit(n int) string {
	return "(select cast(" + q.arg(max(n, 1)) + " as bigint))"
}

func (q *taskQuery) callerRange(caller string) string {
	return "root_caller = " + q.arg(caller) + " and owner <> '' and created_at >= 0"
}

// endUserRanges returns the ranges of the calls for the end users with a name, of any service.
func (t *Tables) endUserRanges(q *taskQuery, name string) []string {
	mark := "instr(root_caller, '#')"
	if t.o.Lateral {
		mark = "strpos(root_caller, '#')"
	}
	return withWorking("substr(root_caller, " + mark + " + 1) = " + q.arg(name) + " and " + mark + " > 0")
}

// statePath returns the path to the calls in some of taskStates. implementation may be empty.
func statePath(states []store.TaskState, implementation string) accessPath {
	return accessPath{
		ranges: func(q *taskQuery) (ranges []string) {
			agent, index := "true", atRestByState
			if implementation != "" {
				agent, index = "implementation = "+q.arg(implementation), atRest
			}
			for _, state := range states {
				if state == store.TaskAssigned || state == store.TaskRunning {
					ranges = append(ranges, workingRange(state, agent))
				} else {
					ranges = append(ranges, agent+" and state = '"+string(state)+"' and "+index)
				}
			}
			return ranges
		},
		omit: func(f *store.TaskFilter) { f.Calls, f.Implementation, f.States, f.Active = false, "", nil, false },
	}
}

// keyPaths returns the paths by the conversation, the caller and the target of a filter.
func (t *Tables) keyPaths(f *store.TaskFilter) (paths []accessPath) {
	if f.ContextID != "" {
		paths = append(paths, accessPath{
			ranges: func(q *taskQuery) []string {
				return withWorking("context_id = " + q.arg(f.ContextID) + " and context_id <> ''")
			},
			omit: func(f *store.TaskFilter) { f.Calls, f.ContextID = false, "" },
		})
	}
	if f.RootCaller != "" {
		paths = append(paths, accessPath{
			ranges: func(q *taskQuery) []string { return []string{q.callerRange(f.RootCaller)} },
			omit:   func(f *store.TaskFilter) { f.Calls, f.RootCaller = false, "" },
		})
	}
	if f.Person != "" {
		paths = append(paths, accessPath{
			ranges: func(q *taskQuery) []string {
				return append(t.endUserRanges(q, f.Person), q.callerRange("us::"+f.Person+"::"))
			},
			omit: func(f *store.TaskFilter) { f.Calls, f.Person = false, "" },
		})
	}
	if f.Target != "" {
		paths = append(paths, accessPath{ranges: func(q *taskQuery) []string {
			target := q.arg(f.Target)
			return []string{"assigned_to = " + target, "nullif(target, assigned_to) = " + target + " and nullif(target, assigned_to) <> ''"}
		}})
	}
	return paths
}

// accessPaths returns the paths that can serve a filter, those first that are usually narrow. It returns none
// for a filter that selects its index by itself, or that is not one of calls.
func (t *Tables) accessPaths(f *store.TaskFilter) []accessPath {
	states := slices.DeleteFunc(slices.Clone(taskStates), func(s store.TaskState) bool {
		return f.Active && s.Over() || len(f.States) > 0 && !slices.Contains(f.States, s)
	})
	if !f.Calls || len(states) == 0 || len(f.IDs)+len(f.SeenBy) > 0 || f.ParentID != "" || f.ByChange {
		return nil
	}
	if len(f.RootIDs) > 0 {
		return []accessPath{{ranges: func(q *taskQuery) []string { return []string{q.belowRoots(f.RootIDs)} }}}
	}
	if f.Held {
		return []accessPath{{ranges: func(*taskQuery) []string { return []string{"id in (select id from tasks where " + isOnHold + ")"} }}}
	}
	paths, inWorkspace := t.keyPaths(f), len(f.Workspaces) == 1
	if f.Implementation != "" || !slices.Contains(states, store.TaskCompleted) || len(paths) == 0 && !inWorkspace {
		paths = append(paths, statePath(states, f.Implementation))
	}
	if inWorkspace {
		paths = append(paths, accessPath{ranges: func(q *taskQuery) []string { return []string{"workspace = " + q.arg(f.Workspaces[0])} }})
	}
	return paths
}

// follow makes a query read the ranges of a path, between two times of creation. Either may be zero.
func (q *taskQuery) follow(path accessPath, after, before time.Time) {
	if all := q.conditions(); len(all) > 0 {
		q.where = []string{unplanned(all...)}
	}
	period := ""
	if millis(after) != 0 {
		period += "created_at > " + q.arg(millis(after)) + " and "
	}
	if !before.IsZero() {
		period += "created_at < " + q.arg(millis(before)) + " and "
	}
	q.split = path.ranges(q)
	for i := range q.split {
		q.split[i] = period + q.split[i] // of two lower bounds, SQLite seeks to the first
	}
}

// countAlong counts the tasks of a path that match a filter, up to most.
func (t *Tables) countAlong(ctx context.Context, path accessPath, f store.TaskFilter, most int) (int, error) {
	rest := f
	rest.CreatedAfter, rest.CreatedBefore = time.Time{}, time.Time{}
	if path.omit != nil {
		path.omit(&rest)
	}
	q, err := newTaskQuery(&rest)
	if err != nil {
		return 0, err
	}
	q.follow(path, f.CreatedAfter, f.CreatedBefore)
	limit := " limit " + q.unplannedLimit(most)
	return t.countTasks(ctx, "select count(*) from ("+q.union("1", " order by created_at"+limit)+limit+") as counted", q.args)
}

// narrowest returns the path with the fewest tasks. It counts up to most of each, and takes the first among equals.
func (t *Tables) narrowest(ctx context.Context, paths []accessPath, f *store.TaskFilter, most int) (accessPath, error) {
	if len(f.Terms) > 0 {
		if rare, err := t.areRare(ctx, f.Terms); rare || err != nil {
			return t.termPath(f.Terms), err
		}
	}
	best := paths[0]
	if len(paths) == 1 {
		return best, nil
	}
	for _, path := range paths {
		n, err := t.countAlong(ctx, path, store.TaskFilter{CreatedAfter: f.CreatedAfter, CreatedBefore: f.CreatedBefore}, most)
		if err != nil {
			return best, err
		}
		if n < most {
			best, most = path, n
		}
	}
	return best, nil
}

// SearchTasks implements [store.Tasks].
func (t *Tables) SearchTasks(ctx context.Context, f store.TaskFilter, after store.TaskPage, limit, most int) (tasks []store.Task, total int, err error) {
	paths, isFirst := t.accessPaths(&f), after == store.TaskPage{}
	if len(paths) == 0 {
		tasks, err = t.Tasks(ctx, f, after, limit)
		if err != nil || isFirst && len(tasks) < limit {
			return tasks, min(len(tasks), most), err
		}
		total, err = t.CountTasks(ctx, f, most)
		return tasks, total, err
	}
	q, err := newTaskQuery(&f)
	if err == nil {
		err = checkTexts(after.ID)
	}
	if err != nil {
		return nil, 0, err
	}
	path, err := t.narrowest(ctx, paths, &f, most)
	if err != nil {
		return nil, 0, err
	}
	before := f.CreatedBefore
	if !isFirst {
		q.after("created_at", after)
		before = after.CreatedAt.Add(time.Millisecond)
	}
	q.follow(path, f.CreatedAfter, before)
	tasks, err = t.listFirst(ctx, q, "created_at", q.unplannedLimit(limit))
	if err != nil || isFirst && len(tasks) < limit || len(f.Terms) > 0 {
		return tasks, min(len(tasks), most), err
	}
	total, err = t.countAlong(ctx, path, f, most)
	return tasks, total, err
}
