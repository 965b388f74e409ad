package tables

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The retention of a task runs from its end, or from its expires_from if that is later. The expiry sets
// that column when it finds a call that its conversation keeps. It thus visits such a call once in each
// retention period, not in each run.

const (
	retainedSince = `(case when expires_from > ended_at then expires_from else ended_at end)`
	selectExpired = `select id, ended_at, workspace, conversation_owner, case when owner = '' or gate = 'replaced' then '' else context_id end
		from tasks where ended_at > 0 and kept = 0 and ` + retainedSince + ` < $1 order by ` + retainedSince + ` limit $2`

	// expireWaits deletes the dependencies of tasks that no longer exist.
	expireWaits = `delete from task_waits where (task, awaited) in
		(select w.task, w.awaited from task_waits w left join tasks t on t.id = w.task where t.id is null limit $1)`

	// conversationEnd returns when the last call of conversation c ended, with $4 for an open one, and
	// whether the conversation has state.
	conversationEnd = `select c.workspace, c.owner, c.context_id,
		coalesce((select max(case when ended_at = 0 then cast($4 as bigint) else ended_at end) from tasks where workspace = c.workspace
			and conversation_owner = c.owner and context_id = c.context_id and owner <> '' and context_id <> ''), 0),
		coalesce((select 1 from call_state where workspace = c.workspace and owner = c.owner and context_id = c.context_id limit 1), 0) from `
)

var conversationEnds = &Bulk{
	Row:  conversationEnd + `(select $1 as workspace, $2 as owner, $3 as context_id) as c`,
	Rows: conversationEnd + `unnest($1::text[], $2::text[], $3::text[]) as c (workspace, owner, context_id)`,
}

// deleteExpired skips a task that was retried after it was read.
var deleteExpired = &Bulk{
	Row:  `delete from tasks where id = $1 and ended_at > 0 and ended_at < $2`,
	Rows: `delete from tasks where id = any($1::text[]) and ended_at > 0 and ended_at < $2`,
}

var postponeExpiry = &Bulk{
	Row:  `update tasks set expires_from = $2 where id = $1`,
	Rows: `update tasks t set expires_from = u.at from unnest($1::text[], $2::bigint[]) as u (id, at) where t.id = u.id`,
}

// expiredTask is a task whose own retention is over. Its key has no ContextID if it is in no conversation.
type expiredTask struct {
	id    string
	ended int64
	key   store.ConversationKey
}

// expiredBatch is some such tasks, with what is known of their conversations.
type expiredBatch struct {
	tasks     []expiredTask
	lastEnd   map[store.ConversationKey]int64
	withState map[store.ConversationKey]bool
}

// ExpireTasks implements [store.Tasks].
func (t *Tables) ExpireTasks(ctx context.Context, before time.Time, linger time.Duration) (total int64, err error) {
	for {
		var b *expiredBatch
		err := t.db.Read(ctx, "list expired tasks", func(r Reader) (err error) {
			b, err = readExpired(r, before.UnixMilli(), t.now())
			return err
		})
		if err != nil {
			return total, err
		}
		if len(b.tasks) == 0 { // a deletion releases children, so even a short batch is not the last
			break
		}
		removed, err := t.expireBatch(ctx, b, before.UnixMilli(), linger.Milliseconds())
		if total += removed; err != nil {
			return total, err
		}
	}
	return total, t.db.Write(ctx, "expire waits of tasks", func(w Writer) error {
		_, err := w.Exec(expireWaits, expireBatch)
		return err
	})
}

func readExpired(r Reader, before, now int64) (*expiredBatch, error) {
	b := &expiredBatch{lastEnd: map[store.ConversationKey]int64{}, withState: map[store.ConversationKey]bool{}}
	var workspaces, owners, contexts []string
	err := r.Query(selectExpired, []any{before, expireBatch}, func(scan Scan) error {
		var e expiredTask
		err := scan(&e.id, &e.ended, &e.key.Workspace, &e.key.Owner, &e.key.ContextID)
		if _, seen := b.lastEnd[e.key]; !seen && e.key.ContextID != "" {
			b.lastEnd[e.key] = 0
			workspaces, owners, contexts = append(workspaces, e.key.Workspace), append(owners, e.key.Owner), append(contexts, e.key.ContextID)
		}
		b.tasks = append(b.tasks, e)
		return err
	})
	if err != nil || len(contexts) == 0 {
		return b, err
	}
	_, err = r.Bulk(conversationEnds, len(contexts), func(scan Scan) error {
		var key store.ConversationKey
		var end, state int64
		err := scan(&key.Workspace, &key.Owner, &key.ContextID, &end, &state)
		b.lastEnd[key], b.withState[key] = end, state != 0
		return err
	}, workspaces, owners, contexts, max(now, before))
	return b, err
}

// expireBatch deletes each task of a batch or postpones its expiry, and returns the number that it deleted.
func (t *Tables) expireBatch(ctx context.Context, b *expiredBatch, before, linger int64) (removed int64, err error) {
	const what = "expire tasks"
	var plain []string
	postponed, stateful := map[string]int64{}, map[store.ConversationKey][]string{}
	for _, e := range b.tasks {
		switch from := min(b.lastEnd[e.key], e.ended+linger); {
		case from >= before:
			postponed[e.id] = from
		case b.withState[e.key]:
			stateful[e.key] = append(stateful[e.key], e.id)
		default:
			plain = append(plain, e.id)
		}
	}
	if err := t.raiseTasks(ctx, what, postponeExpiry, postponed); err != nil {
		return 0, err
	}
	for _, ids := range batches(t, plain) {
		n, err := t.bulk(ctx, what, deleteExpired, len(ids), ids, before)
		if removed += n; err != nil {
			return removed, err
		}
	}
	for key, ids := range stateful {
		var n int64
		err := t.db.Transact(ctx, what, func(w Writer) (err error) {
			if _, err := t.commitState(w, key); err != nil { // a call's pending writes go with it
				return err
			}
			if n, err = w.Bulk(deleteExpired, len(ids), nil, ids, before); err != nil {
				return err
			}
			return compactState(w, key)
		})
		if err != nil {
			return removed, err
		}
		removed += n
	}
	return removed, nil
}
