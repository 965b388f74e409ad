package tables

import (
	"cmp"
	"context"
	"encoding/json"
	"math"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	ownConversations  = `select context_id, title, used_at, last_id from conversations where workspace = $1 and owner = $2 and `
	nextConversations = `(used_at, last_id) < ($3, $4) order by used_at desc, last_id desc limit $5`
	listConversations = ownConversations + nextConversations

	// insertPinned lists the last seq of each unsettled call, as JSON. orKeepPinned returns an earlier list instead.
	insertPinned = `insert into call_histories (task_id, workspace, seqs) select id, workspace,
		(select '{' || coalesce(string_agg('"' || id || '":' || (select max(seq) from task_events where task_id = u.id), ','), '') || '}' from
			(select id from tasks where ` + ofConversation + ` and (created_at, id) < ($4, $5) and (ended_at = 0 or attempt > 1) and gate <> 'replaced'
				order by created_at desc, id desc limit $6) as u)
		from tasks where id = $5`
	orKeepPinned = ` on conflict (task_id) do update set workspace = excluded.workspace returning seqs`
	lockCall     = `select 1 from tasks where id = $1`
)

var (
	renameConversation = conversationUpdate{set: `title = $4, renamed = 1`}
	touchConversation  = conversationUpdate{set: `used_at = $4`, onlyIf: `c.used_at < $4`}
)

// conversationUpdate changes the row c of the conversation whose key is the first three arguments. onlyIf may be empty.
type conversationUpdate struct{ set, onlyIf string }

// updateOf returns the statement of an update. Without statistics, PostgreSQL would run a plain one by reading all
// conversations of the owner. A conflict always finds its row by the primary key, and the lock ensures that conflict.
func (t *Tables) updateOf(u conversationUpdate) string {
	change := ` set ` + u.set + ` where (` + cmp.Or(u.onlyIf, "true") + `)`
	if t.o.ForUpdate == "" {
		return `update conversations as c` + change + ` and ` + isConversation
	}
	return `insert into conversations as c select * ` + thisConversation + t.o.ForUpdate + `
		on conflict (workspace, owner, context_id) do update` + change
}

// ListConversations implements [store.Conversations].
func (t *Tables) ListConversations(ctx context.Context, workspace, owner string, after store.TaskPage, limit int, terms ...string) (all []store.Conversation, err error) {
	if err := checkTexts(workspace, owner, after.ID); err != nil {
		return nil, err
	}
	before := millis(after.CreatedAt)
	if after.ID == "" {
		before = math.MaxInt64
	}
	query, q := listConversations, &taskQuery{args: []any{workspace, owner, before, after.ID, max(limit, 1)}}
	if len(terms) > 0 {
		if query, err = t.searchConversations(ctx, q, terms); err != nil {
			return nil, err
		}
	}
	err = t.db.Read(ctx, "list conversations", func(r Reader) error {
		all = nil
		return r.Query(query, q.args, func(scan Scan) error {
			c := store.Conversation{ConversationKey: store.ConversationKey{Workspace: workspace, Owner: owner}}
			var used int64
			err := scan(&c.ContextID, &c.Title, &used, &c.LastID)
			c.UsedAt = timeOf(used)
			all = append(all, c)
			return err
		})
	})
	if err != nil {
		return nil, err
	}
	return all, nil
}

// RenameConversation implements [store.Conversations].
func (t *Tables) RenameConversation(ctx context.Context, key store.ConversationKey, title string) error {
	if err := checkTexts(key.Workspace, key.Owner, key.ContextID, title); err != nil {
		return err
	}
	changed, err := t.change(ctx, "rename a conversation", t.updateOf(renameConversation), keyArgs(key, append([]byte{}, title...))...)
	if err == nil && changed == 0 {
		return store.ErrNotFound
	}
	return err
}

// TouchConversation implements [store.Conversations].
func (t *Tables) TouchConversation(ctx context.Context, key store.ConversationKey) error {
	return t.write(ctx, "record the use of a conversation", t.updateOf(touchConversation), keyArgs(key, t.now())...)
}

// PinHistory implements [store.Conversations].
func (t *Tables) PinHistory(ctx context.Context, call *store.Task) (seqs map[string]int64, err error) {
	var stored string
	err = t.db.Write(ctx, "pin the history of a call", func(w Writer) error {
		args := keyArgs(call.Thread().ConversationKey, millis(call.CreatedAt), call.ID, store.MaxPinned)
		found, err := one(w, insertPinned+t.o.ForUpdate+orKeepPinned, args, &stored)
		if err == nil && !found {
			return store.ErrNotFound
		}
		return err
	})
	if err == nil {
		err = json.Unmarshal([]byte(stored), &seqs)
	}
	return seqs, err
}

// lockCall keeps a call from changing until the transaction ends, or returns [store.ErrNotFound].
func (t *Tables) lockCall(w Writer, id string) error {
	found, err := one(w, lockCall+t.o.ForUpdate, []any{id}, new(int64))
	if err == nil && !found {
		return store.ErrNotFound
	}
	return err
}
