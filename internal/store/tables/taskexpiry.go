package tables

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The retention of a task runs from its end, or from its expires_from if that is later. The expiry sets
// that column when it finds a call that its conversation keeps. It thus visits such a call once in each
// retention period, not in each run.
//
// People's conversations, other conversations and other tasks can have different retentions, but they share one index.
// Each task starts in the index's common band, which the expiry reads up to the shortest retention. It moves a task with a longer
// one to the band of its kind, by adding the band's offset to expires_from. It reads that band only up to the
// kind's current retention, so kept tasks cost nothing, and a changed retention applies to them at once.
//
// The offsets are stored, so they cannot change.
const (
	commonBand       int64 = 0
	conversationBand int64 = 1 << 50
	taskBand         int64 = 2 << 50
	personBand       int64 = 3 << 50
)

// hostedLaunchRetention is how long the launch of a hosted agent is kept, unless it has failed. A workspace can have
// millions in a day. The backoff of an agent's next launch reads those of the last ten minutes.
const hostedLaunchRetention = 15 * time.Minute

const (
	retainedSince   = `(case when expires_from > ended_at then expires_from else ended_at end)`
	retainedBetween = ` from tasks where ended_at > 0 and kept = 0 and ` + retainedSince + ` >= $1 and ` + retainedSince + ` < $2 order by ` + retainedSince
	selectExpired   = `select id, ended_at, workspace, conversation_owner, case when owner = '' or gate = 'replaced' then '' else context_id end` +
		retainedBetween + ` limit $3`

	// expireWaits deletes the dependencies of tasks that no longer exist.
	expireWaits = `delete from task_waits where (task, awaited) in
		(select w.task, w.awaited from task_waits w left join tasks t on t.id = w.task where t.id is null limit $1)`

	// deleteCompleted keeps a task whose notice or completion event is unsent, or for which an open task waits. The
	// last condition skips a task that is retried meanwhile.
	deleteCompleted = `delete from tasks where id in (
		select id from tasks c where owner = '' and nullif(state, 'completed') is null and ended_at < $1 and told >= rev
			and not exists (select 1 from task_ends e where e.task_id = c.id)
			and not exists (select 1 from task_waits w where w.awaited = c.id and (select o.ended_at from tasks o where o.id = w.task) = 0)
		order by ended_at limit $2) and ended_at + 0 between 1 and $1`

	// deleteHostedLaunches keeps those that have failed. Few other tasks have no creator, so that index is the short way.
	deleteHostedLaunches = `delete from tasks where id in (
		select id from tasks where creator = '' and created_at < $1
			and case when mode = 'start' and task_type = 'replica' and state <> 'failed' then ended_at end between 1 and $1
		order by created_at limit $2) and ended_at + 0 between 1 and $1`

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

// expiredTask is a task whose retention may be over. Its key has no ContextID if it is in no conversation.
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

// expiry holds the limits of one run, in milliseconds.
type expiry struct {
	// before has the time for each band before which a retention must have begun to be over.
	before map[int64]int64
	// linger has, for each kind of conversation, how long after a call's end it can still restart the call's retention.
	linger map[int64]int64
}

func newExpiry(now time.Time, keep store.Retention) expiry {
	x := expiry{before: map[int64]int64{commonBand: now.Add(-min(keep.Tasks, keep.Conversations)).UnixMilli()}, linger: map[int64]int64{}}
	for kind, retention := range map[int64]time.Duration{taskBand: keep.Tasks, conversationBand: keep.Conversations, personBand: max(keep.Conversations, keep.People)} {
		x.before[kind] = now.Add(-retention).UnixMilli()
		x.linger[kind] = (max(keep.MaxAge, keep.Tasks, retention) - retention).Milliseconds()
	}
	return x
}

// kindOf returns the band of a task's kind. A person's conversation is a kind of its own only while it has its own retention.
func (x expiry) kindOf(e expiredTask) int64 {
	switch {
	case e.key.ContextID == "":
		return taskBand
	case x.before[personBand] != x.before[conversationBand] && e.key.OfPerson():
		return personBand
	}
	return conversationBand
}

// bandOf returns the band that has a task's retention.
func (x expiry) bandOf(e expiredTask) int64 {
	if kind := x.kindOf(e); x.before[kind] != x.before[commonBand] {
		return kind
	}
	return commonBand
}

// ExpireTasks implements [store.Tasks].
func (t *Tables) ExpireTasks(ctx context.Context, now time.Time, keep store.Retention) (total int64, err error) {
	total, err = t.expire(ctx, "expire hosted launches", deleteHostedLaunches, now.Add(-hostedLaunchRetention))
	if err != nil {
		return total, err
	}
	if keep.Completed > 0 && keep.Completed < keep.Tasks {
		removed, err := t.expireCompleted(ctx, now.Add(-keep.Completed))
		if total += removed; err != nil {
			return total, err
		}
	}
	_, err = t.expire(ctx, "expire the keys of deleted tasks", expireKeptKeys, now.Add(-keep.Tasks))
	if err != nil {
		return total, err
	}
	x := newExpiry(now, keep)
	for _, band := range []int64{personBand, conversationBand, taskBand, commonBand} { // released children are in the last
		removed, err := t.expireBand(ctx, x, band)
		if total += removed; err != nil {
			return total, err
		}
	}
	return total, t.db.Write(ctx, "expire waits of tasks", func(w Writer) error {
		if _, err := w.Exec(expireSuccessors, expireBatch); err != nil {
			return err
		}
		if _, err := w.Exec(expireHeldBack, x.before[taskBand]); err != nil {
			return err
		}
		_, err := w.Exec(expireWaits, expireBatch)
		return err
	})
}

func (t *Tables) expireBand(ctx context.Context, x expiry, band int64) (total int64, err error) {
	for {
		var b *expiredBatch
		err := t.db.Read(ctx, "list expired tasks", func(r Reader) (err error) {
			b, err = readExpired(r, x, band, t.now())
			return err
		})
		if err != nil || len(b.tasks) == 0 { // a deletion releases children, so even a short batch is not the last
			return total, err
		}
		removed, err := t.expireBatch(ctx, x, b)
		if total += removed; err != nil {
			return total, err
		}
	}
}

// readExpired reads a batch. It reads a conversation's other calls only for a call that is old enough to be deleted.
func readExpired(r Reader, x expiry, band, now int64) (*expiredBatch, error) {
	b := &expiredBatch{lastEnd: map[store.ConversationKey]int64{}, withState: map[store.ConversationKey]bool{}}
	var workspaces, owners, contexts []string
	err := r.Query(selectExpired, []any{band, band + x.before[band], expireBatch}, func(scan Scan) error {
		var e expiredTask
		err := scan(&e.id, &e.ended, &e.key.Workspace, &e.key.Owner, &e.key.ContextID)
		if _, seen := b.lastEnd[e.key]; !seen && e.key.ContextID != "" && e.ended < x.before[x.kindOf(e)] {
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
	}, workspaces, owners, contexts, max(now, x.before[conversationBand]))
	return b, err
}

// expireBatch deletes each task of a batch or postpones its expiry, and returns the number that it deleted.
func (t *Tables) expireBatch(ctx context.Context, x expiry, b *expiredBatch) (removed int64, err error) {
	const what = "expire tasks"
	before := x.before[commonBand]
	var plain []string
	postponed, stateful := map[string]int64{}, map[store.ConversationKey][]string{}
	for _, e := range b.tasks {
		band := x.bandOf(e)
		from := max(e.ended, min(b.lastEnd[e.key], e.ended+x.linger[x.kindOf(e)]))
		switch {
		case from >= x.before[band]:
			postponed[e.id] = band + from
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
