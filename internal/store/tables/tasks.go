package tables

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var _ store.Tasks = (*Tables)(nil)

var (
	selectTasks   = `select ` + listed(readColumns, "%[1]s", 0) + ` from tasks `
	selectTask    = selectTasks + `where id = $1`
	selectByToken = selectTasks + `where token_hash = $1 and token_hash <> ''`
	selectByKey   = selectTasks + `where (case when owner = '' then creator else owner end) = $1 and workspace = $2
		and idempotency_key = $3 and idempotency_key <> ''`
	// seekByKey takes the first entry at or after a key, which only the index of keys can do. For an equality,
	// PostgreSQL without statistics would read all tasks of the workspace.
	seekByKey = selectTasks + `where id = (select case when (` + keyColumns + `) = ($1, $2, $3) then id end from tasks
		where (` + keyColumns + `) >= ($1, $2, $3) and idempotency_key <> '' order by ` + keyColumns + ` limit 1)`
	selectLaunch = selectTasks + `where launch = $1 and launch <> '' and ended_at = 0`
)

const (
	keyColumns    = `(case when owner = '' then creator else owner end), workspace, idempotency_key`
	selectPayload = `select payload from tasks where id = $1`

	deleteWaits = `delete from task_waits where task = $1`
	// leavesWork is a condition for an ended call c. Only a call with a journal can have callbacks.
	leavesWork    = `(` + holdsUpThread + ` or c.needs_journal = 1 and (select true` + inUnreadBodies + `c.id limit 1))`
	selectWaiters = `select task from task_waits where awaited = $1 and task > $2 order by task limit $3`

	purgedTasks = `delete from tasks where id in (select id from tasks where workspace = $1 limit $2)
		and exists (select 1 from workspaces where name = $1 and deleted_at is not null)`
	purgedTaskCounts = `delete from task_counts where workspace = $1 and not exists (select 1 from tasks where workspace = $1)`
)

var markNotified = &Bulk{
	Row: `update tasks set told = $2 where id = $1 and told < $2`,
	Rows: `update tasks t set told = u.rev from unnest($1::text[], $2::bigint[]) as u (id, rev)
		where t.id = u.id and t.told < u.rev`,
}

// awaitedTasks hides the array's length in a subquery. PostgreSQL would otherwise plan each run anew, which costs
// ten times as much as the run.
var awaitedTasks = &Bulk{
	Row: `select w.awaited, (select count(*)` + inUnreadBodies + `$1) from (select awaited from task_waits where awaited = $1
		union all select parent_id from tasks where parent_id = $1 and ` + isOpenChild + `
		union all select id from tasks c where id = $1 and ` + leavesWork + ` limit 1) as w`,
	Rows: `select w.awaited, (select count(*)` + inUnreadBodies + `t.id)
		from unnest((select $1::text[])) as t (id), lateral (select awaited from task_waits where awaited = t.id
		union all select parent_id from tasks where parent_id = t.id and ` + isOpenChild + `
		union all select id from tasks c where id = t.id and ` + leavesWork + ` limit 1) as w`,
}

var beatTasks = &Bulk{
	Row: `update tasks set heartbeat_at = $2, last_report = case when length($3) > 0 then $3 else last_report end
		where id = $1 and heartbeat_at <= $2`,
	Rows: `update tasks t set heartbeat_at = u.at, last_report = case when length(u.report) > 0 then u.report else t.last_report end
		from unnest($1::text[], $2::bigint[], $3::bytea[]) as u (id, at, report) where t.id = u.id and t.heartbeat_at <= u.at`,
}

// readTask returns the first row of a query of selectTasks.
func readTask(r Reader, query string, args ...any) (t store.Task, ok bool, err error) {
	all, err := readTasks(r, query, args...)
	if err != nil || len(all) == 0 {
		return store.Task{}, false, err
	}
	return all[0], true, nil
}

var (
	taskModes  = []store.TaskMode{store.TaskSelf, store.TaskTargeted, store.TaskPool, store.TaskStart}
	taskStates = []store.TaskState{
		store.TaskQueued, store.TaskAssigned, store.TaskStarting, store.TaskRunning, store.TaskWaitingInput, store.TaskWaitingAuthority,
		store.TaskWaitingDependency, store.TaskHibernated, store.TaskCompleted, store.TaskFailed, store.TaskCancelled, store.TaskRejected,
	}
)

// asCreated is a new task as it is stored.
func asCreated(task store.Task) store.Task {
	task.Attempt, task.Rev, task.NotifiedRev, task.HeartbeatAt = max(task.Attempt, 1), 1, max(min(task.NotifiedRev, 1), 0), time.Time{}
	if task.Payload == nil {
		task.Payload = []byte{}
	}
	return task
}

// ExistingTask implements [store.TaskWriter].
func (t *Tables) ExistingTask(ctx context.Context, task *store.Task) (found store.Task, ok bool, err error) {
	if task.ID != "" {
		found, ok, err = t.Task(ctx, task.ID)
	}
	if err == nil && !ok && task.IdempotencyKey != "" {
		found, ok, err = t.taskByKey(ctx, keyOf(task))
	}
	if err == nil && !ok && task.SharedKey != "" {
		found, ok, err = t.taskBySharedKey(ctx, task.SharedKey)
	}
	if err == nil && !ok && task.Launch != "" {
		found, ok, err = t.task(ctx, selectLaunch, task.Launch)
	}
	return found, ok, err
}

func (t *Tables) taskByKey(ctx context.Context, k taskKey) (store.Task, bool, error) {
	if !t.o.WritableWith {
		return t.task(ctx, selectByKey, k.owner, k.workspace, k.key)
	}
	if err := checkTexts(k.owner, k.workspace, k.key); err != nil {
		return store.Task{}, false, err
	}
	return t.lookups.byKey.get(ctx, k)
}

// Task implements [store.Tasks].
func (t *Tables) Task(ctx context.Context, id string) (store.Task, bool, error) {
	if !t.o.WritableWith {
		return t.task(ctx, selectTask, id)
	}
	if err := checkTexts(id); err != nil { // it must not fail the statement of other readers
		return store.Task{}, false, err
	}
	return t.lookups.byID.get(ctx, id)
}

// TaskPayload implements [store.Tasks].
func (t *Tables) TaskPayload(ctx context.Context, id string) (payload []byte, err error) {
	if err := checkTexts(id); err != nil {
		return nil, err
	}
	found, err := t.readRow(ctx, "read the payload of a task", selectPayload, []any{id}, &payload)
	if err == nil && !found {
		return nil, store.ErrNotFound
	}
	return payload, err
}

var selectSmallPayloads = &Bulk{
	Row: `select id, payload from tasks where id = $1 and length(payload) <= $2`,
	Rows: `select t.id, t.payload from unnest((select $1::text[])) as n (id),
		lateral (select id, payload from tasks where id >= n.id order by id limit 1) as t
		where t.id = n.id and octet_length(t.payload) <= $2::bigint`, // the order selects the index even in a small table
}

// SmallPayloads implements [store.Tasks].
func (t *Tables) SmallPayloads(ctx context.Context, ids []string, maxBytes int) (map[string][]byte, error) {
	if err := checkTexts(ids...); err != nil {
		return nil, err
	}
	payloads := make(map[string][]byte, len(ids))
	err := t.db.Read(ctx, "read the payloads of tasks", func(r Reader) error {
		_, err := r.Bulk(selectSmallPayloads, len(ids), func(scan Scan) error {
			var id string
			var payload []byte
			err := scan(&id, &payload)
			if payload == nil { // the engines differ in how they return no bytes
				payload = []byte{}
			}
			payloads[id] = payload
			return err
		}, ids, int64(maxBytes))
		return err
	})
	if err != nil {
		return nil, err
	}
	return payloads, nil
}

// TaskByToken implements [store.Tasks].
func (t *Tables) TaskByToken(ctx context.Context, hash string) (store.Task, bool, error) {
	return t.task(ctx, selectByToken, hash)
}

var selectTokenAttempts = &Bulk{
	Row: `select id, attempt from tasks where id = $1 and token_hash <> ''`,
	Rows: `select t.id, t.attempt from unnest((select $1::text[])) as n (id),
		lateral (select id, attempt, token_hash from tasks where id >= n.id order by id limit 1) as t
		where t.id = n.id and t.token_hash <> ''`, // as in selectSmallPayloads
}

// TokenAttempts implements [store.Tasks].
func (t *Tables) TokenAttempts(ctx context.Context, ids []string) (map[string]int32, error) {
	if err := checkTexts(ids...); err != nil {
		return nil, err
	}
	attempts := make(map[string]int32, len(ids))
	err := t.db.Read(ctx, "read the attempts that have tokens", func(r Reader) error {
		_, err := r.Bulk(selectTokenAttempts, len(ids), func(scan Scan) error {
			var id string
			var attempt int32
			err := scan(&id, &attempt)
			attempts[id] = attempt
			return err
		}, ids)
		return err
	})
	if err != nil {
		return nil, err
	}
	return attempts, nil
}

func (t *Tables) task(ctx context.Context, query string, texts ...string) (task store.Task, ok bool, err error) {
	if err := checkTexts(texts...); err != nil {
		return store.Task{}, false, err
	}
	args := make([]any, len(texts))
	for i, text := range texts {
		args[i] = text
	}
	err = t.db.Read(ctx, "read a task", func(r Reader) (err error) {
		task, ok, err = readTask(r, query, args...)
		return err
	})
	return task, ok && err == nil, err
}

// MarkNotified implements [store.Tasks].
func (t *Tables) MarkNotified(ctx context.Context, revs map[string]int64) error {
	return t.raiseTasks(ctx, "record creator notifications", markNotified, revs)
}

// raiseTasks runs a statement that raises one column of each task to its number.
func (t *Tables) raiseTasks(ctx context.Context, what string, b *Bulk, numbers map[string]int64) error {
	ids := slices.Sorted(maps.Keys(numbers)) // concurrent calls lock in the same order
	if err := checkTexts(ids...); err != nil {
		return err
	}
	for _, batch := range batches(t, ids) {
		values := make([]int64, len(batch))
		for i, id := range batch {
			values[i] = numbers[id]
		}
		// Outside a pipeline, PostgreSQL could lock the rows in the table's order, and deadlock with a group of saves.
		err := t.db.Write(ctx, what, func(w Writer) error {
			return w.Pipeline(Step{b, len(batch), nil, []any{batch, values}})
		})
		if err != nil {
			return err
		}
	}
	return nil
}

var insertWaits = &Bulk{
	Row:  `insert into task_waits (awaited, task) values ($1, $2) on conflict do nothing`,
	Rows: `insert into task_waits (awaited, task) select unnest($1::text[]), $2::text on conflict do nothing`,
}

// WaitTask implements [store.Tasks].
func (t *Tables) WaitTask(ctx context.Context, id string, on []string) error {
	if err := checkTexts(append([]string{id}, on...)...); err != nil {
		return err
	}
	return t.db.Transact(ctx, "record a task's dependencies", func(w Writer) error {
		if _, err := w.Exec(deleteWaits, id); err != nil {
			return err
		}
		return w.Pipeline(Step{insertWaits, len(on), nil, []any{on, id}})
	})
}

// TaskWaiters implements [store.Tasks].
func (t *Tables) TaskWaiters(ctx context.Context, on, after string, limit int) ([]string, error) {
	if err := checkTexts(on, after); err != nil {
		return nil, err
	}
	return t.texts(ctx, "list a task's dependents", selectWaiters, on, after, max(limit, 1))
}

// AwaitedTasks implements [store.Tasks].
func (t *Tables) AwaitedTasks(ctx context.Context, ids []string) (awaited, unread []string, err error) {
	if err := checkTexts(ids...); err != nil {
		return nil, nil, err
	}
	err = t.db.Read(ctx, "list tasks with dependents", func(r Reader) error {
		awaited, unread = nil, nil
		_, err := r.Bulk(awaitedTasks, len(ids), func(scan Scan) error {
			id, bodies := "", int64(0)
			err := scan(&id, &bodies)
			if awaited = append(awaited, id); bodies > 0 {
				unread = append(unread, id)
			}
			return err
		}, ids)
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	return awaited, unread, nil
}

// BeatTasks implements [store.Tasks].
func (t *Tables) BeatTasks(ctx context.Context, beats []store.TaskBeat) error {
	// Concurrent calls lock in the same order. A statement writes a row only once, so a task keeps its latest beat.
	beats = slices.SortedFunc(slices.Values(beats), func(a, b store.TaskBeat) int { return cmp.Or(cmp.Compare(a.ID, b.ID), b.At.Compare(a.At)) })
	beats = slices.CompactFunc(beats, func(a, b store.TaskBeat) bool { return a.ID == b.ID })
	for _, batch := range batches(t, beats) {
		ids, times, reports := make([]string, len(batch)), make([]int64, len(batch)), make([][]byte, len(batch))
		for i, b := range batch {
			ids[i], times[i], reports[i] = b.ID, millis(b.At), b.Report
		}
		if err := checkTexts(ids...); err != nil {
			return err
		}
		err := t.db.Write(ctx, "record task heartbeats", func(w Writer) error {
			return w.Pipeline(Step{beatTasks, len(batch), nil, []any{ids, times, reports}}, savePrivateReports(batch))
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// purgeTasks removes the tasks of a deleted workspace.
func (t *Tables) purgeTasks(ctx context.Context, workspace string) (int64, error) {
	for total := int64(0); ; {
		removed, err := t.change(ctx, "purge a workspace", purgedTasks, workspace, expireBatch)
		total += removed
		if err != nil {
			return total, err
		}
		if removed < expireBatch {
			if _, err := t.PurgeTaskEvents(ctx, math.MaxInt64); err != nil {
				return total, err
			}
			if _, err := t.deleteInBatches(ctx, "purge a workspace", purgedKeptKeys, workspace, expireBatch); err != nil {
				return total, err
			}
			return total, t.db.Transact(ctx, "purge a workspace", func(w Writer) error {
				if _, err := w.Exec(purgedDefaults, workspace); err != nil {
					return err
				}
				_, err := w.Exec(purgedTaskCounts, workspace)
				return err
			})
		}
	}
}
