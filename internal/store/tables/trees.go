package tables

import (
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// isChild and isOpenChild select partial indexes.
	isChild     = `link in ('child', 'detached')`
	isOpenChild = `link = 'child' and ended_at = 0`

	fromParent = ` from tasks parent where parent.id = tasks.parent_id)`
	// parentState is read with every task, and costs a lookup only for a child. Its values share a
	// text, because each subquery would be a lookup of its own.
	parentState = `case when ` + isChild + ` then
		coalesce((select parent.ended_at || ' ' || parent.deadline_at || ' ' || parent.assigned_to` + fromParent + `, '') else '' end`
	parentWorker = `(select parent.assigned_to` + fromParent

	endedParents = `select parent_id, count(*), coalesce((select ended_at from tasks where id = children.parent_id), 1)
		from (select parent_id from tasks where ` + isOpenChild + ` and parent_id > $1 order by parent_id limit $2) as children
		group by parent_id order by parent_id`
	countChildren = `select count(*) from (select 1 from tasks where ` + isChild + ` and tree_id = $1 limit $2) as counted`
)

var deleteTasks = &Bulk{Row: `delete from tasks where id = $1`, Rows: `delete from tasks where id = any($1::text[])`}

// parentOf parses the parentState of a task.
func parentOf(t *store.Task, state string) store.TaskParent {
	if state == "" {
		return store.TaskParent{Ended: t.IsChild(), Missing: t.IsChild()}
	}
	ended, rest, _ := strings.Cut(state, " ")
	deadline, worker, _ := strings.Cut(rest, " ")
	ms, _ := strconv.ParseInt(deadline, 10, 64) // the column is an integer
	return store.TaskParent{Worker: worker, DeadlineAt: timeOf(ms), Ended: ended != "0"}
}

// children adds the conditions of ChildrenOf and Attached.
func (q *taskQuery) children(f *store.TaskFilter) {
	among(q, "parent_id", " in ", f.ChildrenOf)
	switch {
	case f.Attached:
		q.where = append(q.where, isOpenChild)
	case len(f.ChildrenOf) > 0:
		q.where = append(q.where, "parent_id <> ''", "link <> ''", "link <> 'plain'") // isChild could select the index of trees
	}
}

// ExpiringCalls implements [store.Trees].
func (t *Tables) ExpiringCalls(ctx context.Context, by time.Time, limit int) ([]store.Task, error) {
	query := selectTasks + `where deadline_at > 0 and ended_at = 0 and deadline_at <= $1 order by deadline_at limit $2`
	return t.listTasks(ctx, query, []any{millis(by), max(limit, 1)})
}

// EndedParents implements [store.Trees].
func (t *Tables) EndedParents(ctx context.Context, after string, limit int) (parents []string, next string, err error) {
	if err := checkTexts(after); err != nil {
		return nil, "", err
	}
	limit, examined := max(limit, 1), int64(0)
	err = t.db.Read(ctx, "list ended parents", func(r Reader) error {
		parents, examined = nil, 0
		return r.Query(endedParents, []any{after, limit}, func(scan Scan) error {
			var children, ended int64
			err := scan(&next, &children, &ended)
			if examined += children; ended > 0 {
				parents = append(parents, next)
			}
			return err
		})
	})
	if err != nil {
		return nil, "", err
	}
	if examined < int64(limit) {
		next = ""
	}
	return parents, next, nil
}

// CountChildren implements [store.Trees].
func (t *Tables) CountChildren(ctx context.Context, tree string, most int) (int, error) {
	if err := checkTexts(tree); err != nil {
		return 0, err
	}
	if t.o.WritableWith {
		n, _, err := t.lookups.children.get(ctx, treeQuery{tree, max(most, 1)})
		return n, err
	}
	var n int64
	_, err := t.readRow(ctx, "count the calls of a tree", countChildren, []any{tree, max(most, 1)}, &n)
	return int(n), err
}

// DeleteTasks implements [store.Trees].
func (t *Tables) DeleteTasks(ctx context.Context, ids []string) error {
	if err := checkTexts(ids...); err != nil {
		return err
	}
	for _, batch := range batches(t, ids) {
		if _, err := t.bulk(ctx, "delete tasks", deleteTasks, len(batch), batch); err != nil {
			return err
		}
	}
	return nil
}
