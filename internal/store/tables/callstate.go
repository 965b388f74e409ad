package tables

import (
	"bytes"
	"context"
	"crypto/sha256"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// A row of call_state is one call's last write of a key. Its version is pending until the call has
// completed and commitState has numbered it, so a completion costs no extra statement. A call sees its
// own rows and those up to its base version; of these, the highest version of a key counts.
//
// The rows of a call that keeps its state are numbered whenever it has no worker, and each of its turns has a new base.

const (
	// pending is above every number, so a call's new writes hide all others.
	pending = `9223372036854775807`

	// isVisible and inView take a thread's key, a call's id and its base. With "not exists", PostgreSQL
	// might read the whole thread for each key.
	isVisible     = ofStateThread + ` and (s.version <= $7 or s.task_id = $6)`
	ofStateThread = `s.workspace = $1 and s.owner = $2 and s.context_id = $3 and s.implementation = $4 and s.target = $5`
	inView        = isVisible + ` and s.deleted = 0
		and (select 1 from call_state n where ` + sameKey + ` and n.version > s.version and (n.version <= $7 or n.task_id = $6) limit 1) is null`
	sameKey = `n.workspace = s.workspace and n.owner = s.owner and n.context_id = s.context_id
		and n.implementation = s.implementation and n.target = s.target and n.key = s.key`

	measureView = `select count(*), cast(coalesce(sum(size), 0) as bigint) from call_state s where ` + inView
	listKeys    = `select key from call_state s where ` + inView + ` and s.key >= $8 and s.key <= $9 order by s.key`
	// listState bounds the keys first, so that it reads no value beyond the page.
	listState  = `select key, size from call_state s where ` + inView + ` and s.key >= $8 and s.key > $9 order by s.key limit $10`
	listValues = `select key, value from call_state s where ` + inView + ` and s.key >= $8 and s.key <= $9 order by s.key`

	selectBase  = `select base, keys, bytes, turn from call_state_bases where task_id = $1`
	insertBase  = `insert into call_state_bases as b (task_id, base, keys, bytes, turn, opened_in) `
	upsertBase  = insertBase + `values ($1, $2, $3, $4, $5, $6)` + orRenewBase
	orRenewBase = ` on conflict (task_id)
		do update set base = excluded.base, keys = excluded.keys, bytes = excluded.bytes, turn = excluded.turn where b.turn between 1 and excluded.turn - 1`

	lockVersion      = `select state_version ` + thisConversation
	completedWriters = `select id, case when attempt > 1 and keeps_state = 0 then 1 else 0 end from tasks
		where (state = 'completed' or keeps_state = 1 and state not in ('assigned', 'running')) and id in
		(select task_id from call_state where ` + isConversation + ` and version = ` + pending + `)
		order by case when ended_at > 0 then ended_at else changed_at end, id`
	commitWrites = `update call_state set version = $2 where task_id = $1 and version = ` + pending

	// isOutdated finds a write n that a call c has not seen, if c was retried after its end. Only a write of the same
	// key counts if the two calls run in parallel or are in one tree, because such calls expect to be merged.
	isOutdated = `select 1 from tasks c where id = $1 and ` + hasEndedOnView + `
		and exists (` + unseenWrites + ` and (` + ofWrittenKey + ` or c.gate <> '' and ` + ofOtherTree + `))`
	// selectSnapshot is isOutdated before the retry, which may still write any key.
	selectSnapshot = `select case when exists (` + unseenWrites + ` and (` + ofWrittenKey + ` or ` + ofOtherTree + `)) then 1 else 0 end
		from tasks c where id = $1 and keeps_state = 0 and ` + hasEndedOnView

	hasEndedOnView = `exists (select 1 from task_events where task_id = $1 and kind = 'status' and name in ('failed', 'cancelled', 'rejected')
		and task_events.attempt >= (select opened_in from call_state_bases where task_id = $1))`
	unseenWrites = `select 1 from call_state n where n.workspace = c.workspace and n.owner = c.conversation_owner and n.context_id = c.context_id
		and n.implementation = c.implementation and n.target = c.target
		and n.version > (select base from call_state_bases where task_id = $1) and n.version < ` + pending
	ofWrittenKey = `exists (select 1 from call_state where task_id = $1 and key = n.key)`
	ofOtherTree  = `not exists (select 1 from tasks where id = n.task_id and tree_id = c.tree_id)`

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
	turn              int64 // the last turn for which base is valid; 0 means all
}

func (v *stateView) args(more ...any) []any {
	return append(threadArgs(v.thread, v.call, v.base), more...)
}

func (v *stateView) read(r Reader) (found bool, err error) {
	return one(r, selectBase, []any{v.call}, &v.base, &v.keys, &v.bytes, &v.turn)
}

var selectBases = &Bulk{Row: selectBase, Rows: selectBase}

// readStep is read for a pipeline.
func (v *stateView) readStep() Step {
	return Step{selectBases, 1, func(scan Scan) error { return scan(&v.base, &v.keys, &v.bytes, &v.turn) }, []any{v.call}}
}

// stateThread returns the thread under which a call's writes are stored.
func stateThread(call *store.Task) store.Thread {
	th := call.Thread()
	if !call.InConversation() {
		th.Owner = call.ID
	}
	return th
}

// lastTurnOfBase returns [stateView.turn] for a view that a call opens now. A replay takes its earlier reads from the
// journal, so a later turn may see newer writes. A retry keeps its base, from which isOutdated learns what it has missed.
func lastTurnOfBase(call *store.Task) int64 {
	return call.Turn * flag(call.Replay.KeepsState || call.Replay.Journal && call.Attempt == 1)
}

// openedIn returns the first attempt whose end outdates a view that a call opens now. A trigger's call that has
// started again is thus merged with overlapping calls as in its first attempt.
func openedIn(call *store.Task) int64 {
	return int64(call.Attempt) * flag(call.Spec.Trigger != nil)
}

// viewOf returns a call's view. Its first use fixes the base, or else the first use in each turn.
func (t *Tables) viewOf(ctx context.Context, call *store.Task) (*stateView, error) {
	const what = "open the state of a call"
	v := &stateView{thread: stateThread(call), call: call.ID}
	var found bool
	err := t.db.Read(ctx, what, func(r Reader) (err error) {
		found, err = v.read(r)
		return err
	})
	if err != nil || found && (v.turn == 0 || v.turn >= call.Turn) {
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
		v.turn = lastTurnOfBase(call)
		stored, err := w.Exec(upsertBase, v.call, v.base, v.keys, v.bytes, v.turn, openedIn(call))
		if err != nil || stored > 0 {
			return err
		}
		_, err = v.read(w) // a concurrent request was first
		return err
	})
}

// commitState locks a conversation, and numbers the writes that count, in the order in which
// their calls stopped. It returns the last version.
func (t *Tables) commitState(w Writer, key store.ConversationKey) (version int64, err error) {
	if found, err := one(w, lockVersion+t.o.ForUpdate, keyArgs(key), &version); err != nil || !found {
		return 0, err
	}
	var writers []stateWriter
	err = w.Query(completedWriters, keyArgs(key), func(scan Scan) error {
		var call stateWriter
		err := scan(&call.id, &call.retried)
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
	_, err = w.Exec(t.updateOf(conversationUpdate{set: `state_version = $4`}), keyArgs(key, version)...)
	return version, err
}

// stateWriter is a call whose pending writes count.
type stateWriter struct {
	id      string
	retried int64 // 1 if its view may be older than its last attempt
}

// commit gives the call's writes a version. It deletes them instead if they would undo the turns that
// completed between the call's failure and its retry.
func (call stateWriter) commit(w Writer, version int64) error {
	if call.retried != 0 {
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
	if keys.Exact {
		keys.After = ""
	}
	page := &statePage{keys: keys, limit: max(limit, 1), room: maxBytes}
	v, err := t.listPage(ctx, call, page)
	if err != nil {
		return nil, false, err
	}
	last := len(page.entries) - 1
	if last < 0 || page.entries[last].Value != nil {
		return page.entries, page.more, nil
	}
	entries, err = readRows(ctx, t, "read the state of a call", listValues, v.args(page.entries[0].Key, page.entries[last].Key),
		func(e *store.StateEntry) []any { return []any{&e.Key, &e.Value} })
	return entries, page.more && err == nil, err
}

// listPage fills a page, and returns the call's view.
func (t *Tables) listPage(ctx context.Context, call *store.Task, page *statePage) (*stateView, error) {
	if t.o.WritableWith {
		v, err := t.openAndList(ctx, call, page)
		if v != nil || err != nil {
			return v, err
		}
	}
	v, err := t.viewOf(ctx, call)
	if err != nil {
		return nil, err
	}
	empty := *page
	return v, t.db.Read(ctx, "read the state of a call", func(r Reader) error {
		*page = empty
		if err := v.checkKnown(r, page.keys); err != nil {
			return err
		}
		return r.Query(listState, v.args(page.keys.Prefix, page.keys.After, page.rows()), func(scan Scan) error {
			var key string
			var size int
			err := scan(&key, &size)
			page.add(store.StateEntry{Key: key}, size)
			return err
		})
	})
}

// checkKnown returns [store.ErrOtherKeys] unless the reader has the keys that a range skips.
func (v *stateView) checkKnown(r Reader, keys store.StateRange) error {
	if len(keys.Known) == 0 {
		return nil
	}
	sum := sha256.New()
	err := r.Query(listKeys, v.args(keys.Prefix, keys.After), func(scan Scan) error {
		var key string
		err := scan(&key)
		if strings.HasPrefix(key, keys.Prefix) {
			sum.Write([]byte(key + "\x00"))
		}
		return err
	})
	if err == nil && !bytes.Equal(sum.Sum(nil), keys.Known) {
		return store.ErrOtherKeys
	}
	return err
}

// statePage collects one page of a range. The value of an entry is nil if it has not been read.
type statePage struct {
	keys        store.StateRange
	limit, room int // entries and bytes
	entries     []store.StateEntry
	more        bool
}

// rows returns the number of keys that the page must see.
func (p *statePage) rows() int {
	if p.keys.Exact {
		return 1
	}
	return p.limit + 1
}

// add takes the next key of the view.
func (p *statePage) add(e store.StateEntry, size int) {
	if !strings.HasPrefix(e.Key, p.keys.Prefix) || p.keys.Exact && e.Key != p.keys.Prefix {
		return
	}
	p.room -= size
	p.more = len(p.entries) == p.limit || len(p.entries) > 0 && p.room < 0
	if !p.more {
		p.entries = append(p.entries, e)
	}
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

// SnapshotOfRetry implements [store.CallState].
func (t *Tables) SnapshotOfRetry(ctx context.Context, call *store.Task) (snapshot store.Snapshot, err error) {
	if !call.InConversation() {
		return store.NoSnapshot, nil
	}
	err = t.db.Transact(ctx, "examine the state of a call", func(w Writer) error {
		if _, err := t.commitState(w, call.Thread().ConversationKey); err != nil {
			return err
		}
		var outdated int64
		found, err := one(w, selectSnapshot, []any{call.ID}, &outdated)
		switch {
		case !found:
			snapshot = store.NoSnapshot
		case outdated == 0:
			snapshot = store.CurrentSnapshot
		default:
			snapshot = store.OutdatedSnapshot
		}
		return err
	})
	return snapshot, err
}

const selectCallWithKeptState = `select id from tasks where ` + ofConversation + ` and implementation = $4 and target = $5 and keeps_state = 1
	and (select 1 from call_state where task_id = tasks.id limit 1) is not null order by created_at desc, id desc limit 1`

// HasKeptState implements [store.CallState].
func (t *Tables) HasKeptState(ctx context.Context, th store.Thread) (bool, error) {
	ids, err := readRows(ctx, t, "look for kept state", selectCallWithKeptState, threadArgs(th), func(id *string) []any { return []any{id} })
	return len(ids) > 0, err
}
