package tables

import (
	"context"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// A row of call_state is one call's last write of a key. Its version is pending until the call has
// completed and commitState has numbered it, so a completion costs no extra statement. A call sees its
// own rows and those up to its base version; of these, the highest version of a key counts.

const (
	// pending is above every number, so a call's new writes hide all others.
	pending = `9223372036854775807`

	// inView takes a thread's key, a call's id and its base.
	inView = `s.workspace = $1 and s.owner = $2 and s.context_id = $3 and s.implementation = $4 and s.target = $5
		and (s.version <= $7 or s.task_id = $6) and s.deleted = 0
		and not exists (select 1 from call_state n where ` + sameKey + ` and n.version > s.version and (n.version <= $7 or n.task_id = $6))`
	sameKey = `n.workspace = s.workspace and n.owner = s.owner and n.context_id = s.context_id
		and n.implementation = s.implementation and n.target = s.target and n.key = s.key`

	measureView = `select count(*), cast(coalesce(sum(size), 0) as bigint) from call_state s where ` + inView
	selectSize  = `select size from call_state s where ` + inView + ` and s.key = $8`
	selectValue = `select key, value from call_state s where ` + inView + ` and s.key = $8`
	// listState bounds the keys first, so that it reads no value beyond the page.
	listState  = `select key, size from call_state s where ` + inView + ` and s.key >= $8 and s.key > $9 order by s.key limit $10`
	listValues = `select key, value from call_state s where ` + inView + ` and s.key >= $8 and s.key <= $9 order by s.key`

	selectBase = `select base, keys, bytes from call_state_bases where task_id = $1`
	insertBase = `insert into call_state_bases (task_id, base, keys, bytes) values ($1, $2, $3, $4) on conflict do nothing`
	updateBase = `update call_state_bases set keys = $2, bytes = $3 where task_id = $1`

	deletePending = `delete from call_state where task_id = $1 and key = $2 and version = ` + pending
	insertPending = `insert into call_state (workspace, owner, context_id, implementation, target, task_id, key, version, deleted, size, value)
		values ($1, $2, $3, $4, $5, $6, $7, ` + pending + `, $8, $9, $10)`

	lockVersion      = `select state_version from conversations where ` + isConversation
	completedWriters = `select id, attempt from tasks where state = 'completed' and id in
		(select task_id from call_state where ` + isConversation + ` and version = ` + pending + `) order by ended_at, id`
	commitWrites = `update call_state set version = $2 where task_id = $1 and version = ` + pending
	setVersion   = `update conversations set state_version = $4 where ` + isConversation

	// isOutdated finds a write n that a call c has not seen, if c was retried after its end. Only a write of the same
	// key counts if the two calls run in parallel or are in one tree, because such calls expect to be merged.
	isOutdated = `select 1 from tasks c where id = $1
		and exists (select 1 from task_events where task_id = $1 and kind = 'status' and name in ('failed', 'cancelled', 'rejected'))
		and exists (select 1 from call_state n where n.workspace = c.workspace and n.owner = c.conversation_owner and n.context_id = c.context_id
			and n.implementation = c.implementation and n.target = c.target
			and n.version > (select base from call_state_bases where task_id = $1) and n.version < ` + pending + `
			and (exists (select 1 from call_state where task_id = $1 and key = n.key)
				or c.gate <> '' and not exists (select 1 from tasks where id = n.task_id and tree_id = c.tree_id)))`

	// No call can replace an expired one, so the versions below its writes are needed no more.
	deleteHidden = `delete from call_state as s where ` + isConversation + ` and exists (select 1 from call_state n
		where ` + sameKey + ` and n.version > s.version and not exists (select 1 from tasks where id = n.task_id))`
	deleteTombstones = `delete from call_state as s where ` + isConversation + ` and deleted = 1 and not exists (select 1 from tasks where id = s.task_id)`
)

var deleteWrites = &Bulk{
	Row:  `delete from call_state where task_id = $1`,
	Rows: `delete from call_state where task_id = any($1::text[])`,
}

// stateView is the state as one call sees it. keys and bytes are its size.
type stateView struct {
	thread            store.Thread
	call              string
	base, keys, bytes int64
}

func (v *stateView) args(more ...any) []any {
	return append(threadArgs(v.thread, v.call, v.base), more...)
}

func (v *stateView) read(r Reader) (found bool, err error) {
	return one(r, selectBase, []any{v.call}, &v.base, &v.keys, &v.bytes)
}

// viewOf returns a call's view. Its first use fixes the base.
func (t *Tables) viewOf(ctx context.Context, call *store.Task) (*stateView, error) {
	const what = "open the state of a call"
	v := &stateView{thread: call.Thread(), call: call.ID}
	if !call.InConversation() {
		v.thread.Owner = call.ID
	}
	var found bool
	err := t.db.Read(ctx, what, func(r Reader) (err error) {
		found, err = v.read(r)
		return err
	})
	if err != nil || found {
		return v, err
	}
	return v, t.db.Transact(ctx, what, func(w Writer) (err error) {
		if v.base, err = t.commitState(w, v.thread.ConversationKey); err != nil {
			return err
		}
		if err := t.lockCall(w, v.call); err != nil {
			return err
		}
		if _, err := one(w, measureView, v.args(), &v.keys, &v.bytes); err != nil {
			return err
		}
		if _, err := w.Exec(insertBase, v.call, v.base, v.keys, v.bytes); err != nil {
			return err
		}
		_, err = v.read(w) // a concurrent request may have been first
		return err
	})
}

// commitState locks a conversation, and numbers the writes of its completed calls in the order of
// their ends. It returns the last version.
func (t *Tables) commitState(w Writer, key store.ConversationKey) (version int64, err error) {
	if found, err := one(w, lockVersion+t.o.ForUpdate, keyArgs(key), &version); err != nil || !found {
		return 0, err
	}
	var writers []stateWriter
	err = w.Query(completedWriters, keyArgs(key), func(scan Scan) error {
		var call stateWriter
		err := scan(&call.id, &call.attempt)
		writers = append(writers, call)
		return err
	})
	if err != nil || len(writers) == 0 {
		return version, err
	}
	for _, call := range writers {
		version++
		if err := call.commit(w, version); err != nil {
			return 0, err
		}
	}
	_, err = w.Exec(setVersion, keyArgs(key, version)...)
	return version, err
}

// stateWriter is a completed call with pending writes.
type stateWriter struct {
	id      string
	attempt int64
}

// commit gives the call's writes a version. It deletes them instead if they would undo the turns that
// completed between the call's failure and its retry.
func (call stateWriter) commit(w Writer, version int64) error {
	if call.attempt > 1 {
		outdated, err := one(w, isOutdated, []any{call.id}, new(int64))
		if err != nil {
			return err
		}
		if outdated {
			return deleteStateOf(w, call.id)
		}
	}
	_, err := w.Exec(commitWrites, call.id, version)
	return err
}

// deleteStateOf deletes all writes of some calls.
func deleteStateOf(w Writer, ids ...string) error {
	_, err := w.Bulk(deleteWrites, len(ids), nil, ids)
	return err
}

// compactState deletes the writes that those of expired calls hide.
func compactState(w Writer, key store.ConversationKey) error {
	_, err := w.Exec(deleteHidden, keyArgs(key)...)
	if err == nil {
		_, err = w.Exec(deleteTombstones, keyArgs(key)...)
	}
	return err
}

// ReadState implements [store.CallState].
func (t *Tables) ReadState(ctx context.Context, call *store.Task, keys store.StateRange, limit, maxBytes int) (entries []store.StateEntry, more bool, err error) {
	if err := checkTexts(keys.Prefix, keys.After); err != nil {
		return nil, false, err
	}
	v, err := t.viewOf(ctx, call)
	if err != nil {
		return nil, false, err
	}
	err = t.db.Read(ctx, "read the state of a call", func(r Reader) (err error) {
		entries = nil
		query, args := selectValue, v.args(keys.Prefix)
		if !keys.Exact {
			var page []string
			if page, more, err = v.page(r, keys, max(limit, 1), maxBytes); err != nil || len(page) == 0 {
				return err
			}
			query, args = listValues, v.args(page[0], page[len(page)-1])
		}
		return r.Query(query, args, func(scan Scan) error {
			var e store.StateEntry
			err := scan(&e.Key, &e.Value)
			entries = append(entries, e)
			return err
		})
	})
	if err != nil {
		return nil, false, err
	}
	return entries, more, nil
}

// page returns the keys of one page of a range.
func (v *stateView) page(r Reader, keys store.StateRange, limit, maxBytes int) (page []string, more bool, err error) {
	err = r.Query(listState, v.args(keys.Prefix, keys.After, limit+1), func(scan Scan) error {
		var key string
		var size int
		if err := scan(&key, &size); err != nil || !strings.HasPrefix(key, keys.Prefix) {
			return err
		}
		maxBytes -= size
		if more = len(page) == limit || len(page) > 0 && maxBytes < 0; !more {
			page = append(page, key)
		}
		return nil
	})
	return page, more, err
}

// WriteState implements [store.CallState].
func (t *Tables) WriteState(ctx context.Context, call *store.Task, write store.StateWrite, allowed func(*store.Task) error) error {
	if err := checkTexts(write.Key); err != nil {
		return err
	}
	v, err := t.viewOf(ctx, call)
	if err != nil {
		return err
	}
	return t.db.Transact(ctx, "write the state of a call", func(w Writer) error {
		if err := t.lockCall(w, call.ID); err != nil {
			return err
		}
		stored, _, err := readTask(w, selectTask, call.ID)
		if err != nil {
			return err
		}
		if err := allowed(&stored); err != nil {
			return err
		}
		return v.writeAll(w, []store.StateWrite{write})
	})
}

// writeAll stores writes of a call that the transaction has locked.
func (v *stateView) writeAll(w Writer, writes []store.StateWrite) error {
	if _, err := v.read(w); err != nil {
		return err
	}
	for _, write := range writes {
		if err := v.write(w, write); err != nil {
			return err
		}
	}
	return nil
}

// write stores a write and the view's new size.
func (v *stateView) write(w Writer, write store.StateWrite) error {
	var old, size int64
	existed, err := one(w, selectSize, v.args(write.Key), &old)
	if err != nil || write.Delete && !existed {
		return err
	}
	if write.Delete {
		write.Value = nil
	} else {
		size = write.Size()
	}
	keys, bytes := v.keys+flag(!write.Delete)-flag(existed), v.bytes+size-old
	if keys > store.MaxStateKeys || bytes > store.MaxStateBytes {
		return store.ErrFull
	}
	v.keys, v.bytes = keys, bytes
	if _, err := w.Exec(updateBase, v.call, keys, bytes); err != nil {
		return err
	}
	if _, err := w.Exec(deletePending, v.call, write.Key); err != nil {
		return err
	}
	if write.Delete { // a key that only this call has written needs no tombstone
		if inherited, err := one(w, selectSize, v.args(write.Key), &old); err != nil || !inherited {
			return err
		}
	}
	if write.Value == nil {
		write.Value = []byte{}
	}
	_, err = w.Exec(insertPending, threadArgs(v.thread, v.call, write.Key, flag(write.Delete), write.Size(), write.Value)...)
	return err
}

const selectDraft = `select key from call_state where task_id = $1 and version = ` + pending + ` limit 1`

// HasDraftState implements [store.CallState].
func (t *Tables) HasDraftState(ctx context.Context, id string) (bool, error) {
	if err := checkTexts(id); err != nil {
		return false, err
	}
	keys, err := readRows(ctx, t, "look for the state of a call", selectDraft, []any{id}, func(key *string) []any { return []any{key} })
	return len(keys) > 0, err
}
