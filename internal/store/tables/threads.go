package tables

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The row of a conversation is its lock. A transaction takes it before it admits a call, so two
// gateways never admit calls of one thread at once. Transitions that only free a thread need no lock.

const (
	// isConversation and ofConversation take a conversation's key. ofThread takes a thread's.
	isConversation = `workspace = $1 and owner = $2 and context_id = $3`
	ofConversation = `workspace = $1 and conversation_owner = $2 and context_id = $3 and owner <> '' and context_id <> ''`
	ofThread       = ofConversation + ` and implementation = $4 and target = $5 and ended_at = 0`
	isBlocked      = `gate in ('queue', 'interrupt', 'reject')`
	threadColumns  = `workspace, conversation_owner, context_id, implementation, target`

	// joinConversation returns the creation time of the new call, which follows the last one whatever
	// the gateways' clocks show.
	joinConversation = insertConversation + `values ($1, $2, $3, $6, 0, $7, $7, $8, 0)
		on conflict (workspace, owner, context_id) do update set last_id = excluded.last_id,
			used_at = case when conversations.used_at > excluded.used_at then conversations.used_at else excluded.used_at end,
			last_at = case when excluded.last_at > conversations.last_at then excluded.last_at
				when excluded.last_id > conversations.last_id then conversations.last_at else conversations.last_at + 1 end
		returning last_at, ` + threadDefault
	threadDefault = `coalesce((select gate from call_defaults d where d.workspace = $1 and d.implementation = $4 and d.target = $5), '')`

	// anyBlocked has an order, because PostgreSQL otherwise scans the table if it expects many matches.
	anyBlocked = `select 1 from (select ` + threadColumns + ` from tasks where ` + isBlocked + ` and (` + threadColumns + `) >= ($1, $2, $3, $4, $5)
		order by ` + threadColumns + ` limit 1) head where (` + threadColumns + `) = ($1, $2, $3, $4, $5)`
	// holdsUpThread is anyBlocked as a condition for a call c.
	holdsUpThread = `c.context_id <> '' and (select (` + threadColumns + `) = ` + threadOfC + ` from tasks
		where ` + isBlocked + ` and (` + threadColumns + `) >= ` + threadOfC + ` order by ` + threadColumns + ` limit 1)`
	threadOfC      = `(c.workspace, c.conversation_owner, c.context_id, c.implementation, c.target)`
	blockedThreads = `select ` + threadColumns + ` from tasks where ` + isBlocked + ` and (` + threadColumns + `) > ($1, $2, $3, $4, $5)
		order by ` + threadColumns + ` limit $6`

	// gateWindow is how many calls of each gate a view has. The admitted calls are one line of
	// ancestors, and nestedWindow covers them.
	gateWindow, nestedWindow = 32, 128
	// threadAttempts bounds the runs of a decision whose calls change concurrently.
	threadAttempts = 12
)

var (
	// lockThread writes the row, so that insertJoining notices the transaction.
	lockThread = conversationUpdate{set: `renamed = c.renamed`}
	// selectOpen is one statement, so that it sees each call once. The key is [Options.Lateral].
	selectOpen     = map[bool]string{false: unitedWindows(), true: joinedWindows()}
	selectAdmitted = selectTasks + `where ` + ofThread + ` and gate between 'admitted' and 'admitted' order by gate, created_at, id limit ` + strconv.Itoa(nestedWindow)
	// selectNested leaves the rest of the thread's key to the caller, so that it reads the index of roots.
	selectNested = selectTasks + `where root_id = $1 and root_id <> id and context_id = $2 and gate = 'queue'
		order by created_at, id limit ` + strconv.Itoa(nestedWindow)
)

// openWindows are the parts of a view: the oldest calls with some gate. active is the SQL value that isActive must
// have, or null for any.
var openWindows = []struct {
	gate, active string
	size         int
}{
	{"admitted", "null", nestedWindow},
	{"queue", "null", gateWindow},
	{"interrupt", "null", gateWindow},
	{"reject", "null", gateWindow},
	{"released", "null", gateWindow},
	{"", "true", gateWindow},
	{"", "false", gateWindow},
}

const isActive = `(state in ('queued', 'assigned', 'running'))`

// unitedWindows returns a statement with one select for each window.
func unitedWindows() string {
	var selects []string
	for _, w := range openWindows {
		selects = append(selects, fmt.Sprintf(`select * from (%s where %s and gate = '%s' and coalesce(%s = %s, true)
			order by created_at, id limit %d) as calls`, selectTasks, ofThread, w.gate, isActive, w.active, w.size))
	}
	return strings.Join(selects, " union all ")
}

// joinedWindows returns the same as one lateral select, because PostgreSQL needs more than a millisecond to plan each
// select of tasks. The range and the order select the index of threads, and the constant limit a plan that stops early.
func joinedWindows() string {
	var rows []string
	for _, w := range openWindows {
		rows = append(rows, fmt.Sprintf(`('%s', %s, %d)`, w.gate, w.active, w.size))
	}
	return fmt.Sprintf(`select calls.* from (values %s) as w (wanted, active, size), lateral (select * from (
		%s where %s and gate between w.wanted and w.wanted and coalesce(%s = w.active, true)
		order by gate, created_at, id limit %d) as front limit w.size) as calls`,
		strings.Join(rows, ", "), selectTasks, ofThread, isActive, nestedWindow)
}

// keyArgs returns the arguments of a statement that begins with a conversation's key.
func keyArgs(key store.ConversationKey, more ...any) []any {
	return append([]any{key.Workspace, key.Owner, key.ContextID}, more...)
}

// threadArgs is keyArgs for a thread.
func threadArgs(th store.Thread, more ...any) []any {
	return append(keyArgs(th.ConversationKey, th.Implementation, th.Target), more...)
}

var (
	// errCallExists and errThreadChanged roll a transaction back.
	errCallExists    = errors.New("store: the call exists")
	errThreadChanged = errors.New("store: the calls of a conversation keep changing")
)

// CreateCall implements [store.Conversations].
func (t *Tables) CreateCall(ctx context.Context, c store.NewCall, decide store.ThreadDecision) (writes []*store.TaskWrite, err error) {
	if err := cmp.Or(checkTask(&c.Task), checkTexts(c.Replaces)); err != nil {
		return nil, err
	}
	c.Title = append([]byte{}, c.Title...)
	var again bool
	err = t.transactThread(ctx, "create a call", func(w Writer) error {
		call, view := c.Task, &store.ThreadView{}
		var createdAt int64
		args := threadArgs(call.Thread(), c.Title, millis(call.CreatedAt), call.ID)
		if _, err := one(w, joinConversation, args, &createdAt, (*string)(&view.Default)); err != nil {
			return err
		}
		existing, found, err := t.existingCall(w, &call, again)
		if again = true; err != nil || found {
			writes = []*store.TaskWrite{{Task: existing, Create: true, Done: existing.ID == call.ID}}
			return cmp.Or(err, errCallExists)
		}
		call.CreatedAt, view.New = timeOf(createdAt), &call
		if call.State == store.TaskQueued {
			call.Gate = cmp.Or(call.Gate, view.Default)
		}
		if err := t.readForNewCall(w, view, c.Replaces); err != nil {
			return err
		}
		if writes, err = t.applyDecision(w, view, decide); err != nil || len(view.Replaced) == 0 {
			return err
		}
		return t.clearReplaced(w, &c, writes)
	})
	if err != nil && !errors.Is(err, errCallExists) {
		return nil, err
	}
	return writes, nil
}

// existingCall returns the task that has a call's idempotency key. With byID it first looks for the
// call itself, which an earlier run of the transaction may have stored.
func (t *Tables) existingCall(r Reader, call *store.Task, byID bool) (existing store.Task, found bool, err error) {
	if byID {
		existing, found, err = readTask(r, selectTask, call.ID)
	}
	if err != nil || found || call.IdempotencyKey == "" {
		return existing, found, err
	}
	query := selectByKey
	if t.o.WritableWith {
		query = seekByKey
	}
	return readTask(r, query, call.Owner, call.Workspace, call.IdempotencyKey)
}

// readForNewCall completes the view of a new call.
func (t *Tables) readForNewCall(w Writer, view *store.ThreadView, replaces string) error {
	th := view.New.Thread()
	if replaces != "" {
		if err := t.readReplaced(w, view, replaces); err != nil {
			return err
		}
	}
	if view.New.Gate == "" {
		return nil
	}
	return t.readOpen(w, th, view)
}

// ChangeThread implements [store.Conversations].
func (t *Tables) ChangeThread(ctx context.Context, th store.Thread, decide store.ThreadDecision) (writes []*store.TaskWrite, err error) {
	const what = "admit the calls of a conversation"
	blocked, err := t.readRow(ctx, what, anyBlocked, threadArgs(th), new(int64))
	if err != nil || !blocked {
		return nil, err
	}
	err = t.transactThread(ctx, what, func(w Writer) (err error) {
		view := &store.ThreadView{}
		if _, err := one(w, t.updateOf(lockThread)+` returning `+threadDefault, threadArgs(th), (*string)(&view.Default)); err != nil {
			return err
		}
		if err := t.readOpen(w, th, view); err != nil {
			return err
		}
		writes, err = t.applyDecision(w, view, decide)
		return err
	})
	if err != nil {
		return nil, err
	}
	return writes, nil
}

// transactThread runs a transaction again while a call changes between its read and its write.
func (t *Tables) transactThread(ctx context.Context, what string, fn func(Writer) error) (err error) {
	for range threadAttempts {
		if err = t.db.Transact(ctx, what, fn); !errors.Is(err, errThreadChanged) {
			break
		}
	}
	return err
}

// readOpen sets Open and Partial of a view.
func (t *Tables) readOpen(r Reader, th store.Thread, view *store.ThreadView) error {
	open, err := readTasks(r, selectOpen[t.o.Lateral], threadArgs(th)...)
	if err != nil {
		return err
	}
	roots := map[string]bool{}
	view.Partial = len(open) >= gateWindow
	for i := range open {
		if call := &open[i]; view.Partial && (call.Gate == store.GateAdmitted || call.State == store.TaskRunning) {
			roots[call.RootID] = true
		}
	}
	for root := range roots {
		nested, err := readTasks(r, selectNested, root, th.ContextID)
		if err != nil {
			return err
		}
		open = append(open, slices.DeleteFunc(nested, func(call store.Task) bool { return call.Thread() != th })...)
	}
	slices.SortStableFunc(open, func(a, b store.Task) int { return cmp.Or(a.CreatedAt.Compare(b.CreatedAt), cmp.Compare(a.ID, b.ID)) })
	view.Open = slices.CompactFunc(open, func(a, b store.Task) bool { return a.ID == b.ID })
	return nil
}

// applyDecision stores the writes of a decision. It returns errThreadChanged if one has a conflict.
func (t *Tables) applyDecision(w Writer, view *store.ThreadView, decide store.ThreadDecision) ([]*store.TaskWrite, error) {
	writes, err := decide(view)
	if err != nil || len(writes) == 0 {
		return nil, err
	}
	byID, ids := make(taskWrites, len(writes)), make([]string, 0, len(writes))
	for _, write := range writes {
		if err := prepare(write); err != nil {
			return nil, err
		}
		byID[write.Task.ID], ids = write, append(ids, write.Task.ID)
	}
	slices.Sort(ids) // concurrent transactions lock in one order
	if err := w.Pipeline(t.writeSteps(byID, ids, newWriteID())...); err != nil {
		return nil, err
	}
	for _, write := range writes {
		if !write.Done {
			return nil, errThreadChanged
		}
		finish(write)
	}
	return writes, nil
}

// AdmittedCalls implements [store.Conversations].
func (t *Tables) AdmittedCalls(ctx context.Context, th store.Thread) ([]store.Task, error) {
	return t.listTasks(ctx, selectAdmitted, threadArgs(th))
}

// BlockedThreads implements [store.Conversations].
func (t *Tables) BlockedThreads(ctx context.Context, after store.Thread, limit int) (threads []store.Thread, more bool, err error) {
	threads, err = readRows(ctx, t, "list conversations with blocked calls", blockedThreads, threadArgs(after, max(limit, 1)), func(th *store.Thread) []any {
		return []any{&th.Workspace, &th.Owner, &th.ContextID, &th.Implementation, &th.Target}
	})
	if err != nil {
		return nil, false, err
	}
	return slices.Compact(threads), len(threads) >= limit, nil
}

const (
	isDefault     = `workspace = $1 and implementation = $2 and target in ('', $3)`
	countDefaults = `select count(*), count(*) filter (where gate = $4 and set_at > $5 and reads_messages = $6) from call_defaults where ` + isDefault
	deleteDefault = `delete from call_defaults where ` + isDefault
	upsertDefault = `insert into call_defaults (workspace, implementation, target, gate, set_at, reads_messages) values ($1, $2, $3, $4, $5, $6)
		on conflict (workspace, implementation, target) do update set gate = excluded.gate, set_at = excluded.set_at, reads_messages = excluded.reads_messages`
	trimDefaults = `delete from call_defaults where workspace = $1 and (implementation, target) in
		(select implementation, target from call_defaults where workspace = $1 order by set_at desc limit 16 offset $2)`
	purgedDefaults = `delete from call_defaults where workspace = $1 and exists (select 1 from workspaces where name = $1 and deleted_at is not null)`

	// refreshDefault is the age at which a default is written again, so that one in use is not trimmed.
	refreshDefault = time.Hour
)

// SetCallDefault implements [store.Conversations].
func (t *Tables) SetCallDefault(ctx context.Context, pool store.Pool, identity string, d store.CallDefault) error {
	const what = "store a target's defaults"
	if err := checkTexts(pool.Workspace, pool.Implementation, identity); err != nil {
		return err
	}
	targets, now := slices.Compact([]string{"", identity}), t.now()
	removes := d == store.CallDefault{}
	var stored, current int
	err := t.db.Read(ctx, what, func(r Reader) error {
		args := []any{pool.Workspace, pool.Implementation, identity, string(d.Gate), now - refreshDefault.Milliseconds(), flag(d.ReadsMessages)}
		_, err := one(r, countDefaults, args, &stored, &current)
		return err
	})
	if err != nil || removes && stored == 0 || current == len(targets) {
		return err
	}
	return t.db.Transact(ctx, what, func(w Writer) error {
		if removes {
			_, err := w.Exec(deleteDefault, pool.Workspace, pool.Implementation, identity)
			return err
		}
		for _, target := range targets {
			if _, err := w.Exec(upsertDefault, pool.Workspace, pool.Implementation, target, string(d.Gate), now, flag(d.ReadsMessages)); err != nil {
				return err
			}
		}
		_, err := w.Exec(trimDefaults, pool.Workspace, store.MaxCallDefaults)
		return err
	})
}
