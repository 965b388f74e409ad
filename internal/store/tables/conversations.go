package tables

import (
	"context"
	"encoding/json"
	"math"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	listConversations = `select context_id, title, used_at, last_id from conversations
		where workspace = $1 and owner = $2 and (used_at, last_id) < ($3, $4) order by used_at desc, last_id desc limit $5`
	renameConversation = `update conversations set title = $4, renamed = 1 where ` + isConversation
	touchConversation  = `update conversations set used_at = $4 where ` + isConversation + ` and used_at < $4`

	selectPinned   = `select seqs from call_histories where task_id = $1`
	insertPinned   = `insert into call_histories (task_id, workspace, seqs) values ($1, $2, $3)`
	unsettledCalls = `select id, (select max(seq) from task_events where task_id = tasks.id) from tasks
		where ` + ofConversation + ` and (created_at, id) < ($4, $5) and (ended_at = 0 or attempt > 1) and gate <> 'replaced'
		order by created_at desc, id desc limit $6`
	lockCall = `select 1 from tasks where id = $1`
)

// ListConversations implements [store.Conversations].
func (t *Tables) ListConversations(ctx context.Context, workspace, owner string, after store.TaskPage, limit int) (all []store.Conversation, err error) {
	if err := checkTexts(workspace, owner, after.ID); err != nil {
		return nil, err
	}
	before := millis(after.CreatedAt)
	if after.ID == "" {
		before = math.MaxInt64
	}
	err = t.db.Read(ctx, "list conversations", func(r Reader) error {
		all = nil
		return r.Query(listConversations, []any{workspace, owner, before, after.ID, max(limit, 1)}, func(scan Scan) error {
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
	var changed int64
	err := t.db.Write(ctx, "rename a conversation", func(w Writer) (err error) {
		changed, err = w.Exec(renameConversation, keyArgs(key, append([]byte{}, title...))...)
		return err
	})
	if err == nil && changed == 0 {
		return store.ErrNotFound
	}
	return err
}

// TouchConversation implements [store.Conversations].
func (t *Tables) TouchConversation(ctx context.Context, key store.ConversationKey) error {
	return t.db.Write(ctx, "record the use of a conversation", func(w Writer) error {
		_, err := w.Exec(touchConversation, keyArgs(key, t.now())...)
		return err
	})
}

// PinHistory implements [store.Conversations].
func (t *Tables) PinHistory(ctx context.Context, call *store.Task) (seqs map[string]int64, err error) {
	const what = "pin the history of a call"
	var stored string
	var found bool
	read := func(r Reader) (err error) {
		found, err = one(r, selectPinned, []any{call.ID}, &stored)
		return err
	}
	if err = t.db.Read(ctx, what, read); err == nil && !found {
		err = t.db.Transact(ctx, what, func(w Writer) (err error) {
			if err := t.lockCall(w, call.ID); err != nil {
				return err
			}
			if err := read(w); err != nil || found {
				return err
			}
			if stored, err = unsettled(w, call); err == nil {
				_, err = w.Exec(insertPinned, call.ID, call.Workspace, stored)
			}
			return err
		})
	}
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

// unsettled returns the result of [Tables.PinHistory] as it is now, in JSON.
func unsettled(r Reader, call *store.Task) (string, error) {
	seqs := map[string]int64{}
	err := r.Query(unsettledCalls, keyArgs(call.Thread().ConversationKey, millis(call.CreatedAt), call.ID, store.MaxPinned), func(scan Scan) error {
		var id string
		var seq int64
		err := scan(&id, &seq)
		seqs[id] = seq
		return err
	})
	if err != nil {
		return "", err
	}
	encoded, err := json.Marshal(seqs)
	return string(encoded), err
}
