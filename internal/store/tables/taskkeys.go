package tables

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The table task_keys has the shared keys of deleted tasks. The insert of a task with such a key does nothing, so a
// new task needs no read. SQLite has a trigger for that, and PostgreSQL the condition hasFreeKey, which costs less.

const (
	withSharedKey = `where shared_key = $1 and shared_key <> ''`
	selectKeptKey = `select task_id, workspace, ended_at, spec from task_keys where shared_key = $1`

	selectFirstKey = `select coalesce(min(shared_key), '') from (select min(shared_key) as shared_key from tasks where shared_key <> ''
		union all select min(shared_key) from task_keys) as first_keys`

	// hasFreeKey is a condition for a new task n. It also looks for a task with the key, which a concurrent expiry may
	// move to task_keys: the unique index would wait for that expiry, and then admit n. PostgreSQL could run
	// "not exists" by hashing a whole table, so the subqueries are scalar.
	hasFreeKey = `(n.shared_key = '' or coalesce((select false from task_keys where shared_key = n.shared_key),
		(select false from tasks where shared_key = n.shared_key and shared_key <> ''), true))`

	expireKeptKeys = `delete from task_keys where shared_key in (select shared_key from task_keys where ended_at < $1 order by ended_at limit $2)`
	purgedKeptKeys = `delete from task_keys where shared_key in (select shared_key from task_keys where workspace = $1 limit $2)
		and exists (select 1 from workspaces where name = $1 and deleted_at is not null)`

	insertKeptKey = `insert into task_keys (shared_key, task_id, workspace, ended_at, spec) `
)

var selectBySharedKey = selectTasks + withSharedKey

var selectHeldKeys = &Bulk{
	Row: `select shared_key from tasks ` + withSharedKey + ` union all select shared_key from task_keys where shared_key = $1`,
	Rows: `select n.key from unnest($1::text[]) as n (key), lateral (select from tasks where shared_key = n.key and shared_key <> ''
		union all select from task_keys where shared_key = n.key limit 1) as held`,
}

var keepKeys = &Bulk{
	Row:  insertKeptKey + `values ($1, $2, $3, $4, $5)`,
	Rows: insertKeptKey + `select * from unnest($1::text[], $2::text[], $3::text[], $4::bigint[], $5::text[])`,
}

// HasSharedKey implements [store.TaskKeys].
func (t *Tables) HasSharedKey(ctx context.Context, key string) (bool, error) {
	if err := checkTexts(key); err != nil { // it must not fail the statement of other readers
		return false, err
	}
	_, held, err := t.lookups.heldKeys.get(ctx, key)
	return held, err
}

// FirstSharedKey implements [store.TaskKeys].
func (t *Tables) FirstSharedKey(ctx context.Context) (key string, err error) {
	_, err = t.readRow(ctx, "read the first key of a task", selectFirstKey, nil, &key)
	return key, err
}

func (t *Tables) heldKeys(ctx context.Context, keys []string) (held map[string]struct{}, err error) {
	held = map[string]struct{}{}
	err = t.db.Read(ctx, "look up the key of a task", func(r Reader) error {
		return t.readByKey(r, Step{Bulk: selectHeldKeys, N: len(keys), Args: []any{keys}, Row: func(scan Scan) error {
			var key string
			err := scan(&key)
			held[key] = struct{}{}
			return err
		}})
	})
	return held, err
}

// taskBySharedKey reads in the order in which an expiry moves a key, so it cannot miss one.
func (t *Tables) taskBySharedKey(ctx context.Context, key string) (store.Task, bool, error) {
	task, found, err := t.task(ctx, selectBySharedKey, key)
	if found || err != nil {
		return task, found, err
	}
	var ended int64
	found, err = t.readRow(ctx, "read the key of a deleted task", selectKeptKey, []any{key}, &task.ID, &task.Workspace, &ended, (*specColumn)(&task.Spec))
	if found {
		task.State, task.SharedKey, task.EndedAt = store.TaskCompleted, key, timeOf(ended)
	}
	return task, found, err
}

// expireCompleted deletes the tasks that have completed before a time, and keeps their shared keys.
func (t *Tables) expireCompleted(ctx context.Context, before time.Time) (total int64, err error) {
	const what = "expire completed tasks"
	err = t.RequireFinal(ctx, store.VersionDeadLetters, what)
	if _, notFinal := errors.AsType[*store.NotFinalError](err); notFinal {
		return t.expire(ctx, what, deleteCompleted, before) // release 1.0.0 would neither find a kept key nor purge it
	}
	for removed := int64(expireBatch); err == nil && removed == expireBatch; total += removed {
		err = t.db.Transact(ctx, what, func(w Writer) (err error) {
			removed, err = replaceWithKeys(w, before)
			return err
		})
		if err != nil {
			return total, err
		}
	}
	return total, err
}

// replaceWithKeys deletes a batch of completed tasks, and stores their shared keys.
func replaceWithKeys(w Writer, before time.Time) (removed int64, err error) {
	const returning = ` returning shared_key, id, workspace, ended_at, case when shared_key = '' then '' else spec end`
	var keys, ids, workspaces, specs []string
	var ends []int64
	err = w.Query(deleteCompleted+returning, []any{millis(before), int64(expireBatch)}, func(scan Scan) error {
		var key, id, workspace, spec string
		var ended int64
		err := scan(&key, &id, &workspace, &ended, &spec)
		removed++
		if key != "" {
			keys, ids, workspaces = append(keys, key), append(ids, id), append(workspaces, workspace)
			ends, specs = append(ends, ended), append(specs, keptPartOf(spec))
		}
		return err
	})
	if err != nil || len(keys) == 0 {
		return removed, err
	}
	_, err = w.Bulk(keepKeys, len(keys), nil, keys, ids, workspaces, ends, specs)
	return removed, err
}

// keptPartOf reduces a spec to a [store.KeptSpec]. That of an unreadable spec is empty.
func keptPartOf(spec string) string {
	kept := store.Spec{KeptSpec: store.DecodeSpec(spec).KeptSpec}
	return kept.Encode()
}
