package tables

import (
	"slices"
	"strconv"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// These statements implement [store.Join]. In them, n is a new call and c is its conversation.

const (
	insertConversation = `insert into conversations (workspace, owner, context_id, title, renamed, used_at, last_at, last_id, state_version) `
	callsBesideNew     = `from tasks where workspace = n.workspace and conversation_owner = n.conversation_owner and context_id = n.context_id
		and owner <> '' and context_id <> ''`

	// findConversation has a range and an order. A plan that PostgreSQL makes for an empty table would otherwise read
	// all conversations of the owner, by the index of their last use.
	findConversation = `select ctid from conversations where workspace = n.workspace and owner = n.conversation_owner
		and context_id between n.context_id and n.context_id order by context_id limit 1`

	// needsNoDecision has an order, so that it reads the index of open calls and not all calls of the conversation.
	needsNoDecision = `case when n.gate = ''
		then (select 1 from call_defaults where gate <> '' and workspace = n.workspace and implementation = n.implementation and target = n.target)
		else (select 1 ` + callsBesideNew + ` and implementation = n.implementation and target = n.target and ended_at = 0
			order by gate, created_at, id limit 1) end is null`
)

// insertJoining stores the new calls that need no decision, and that follow the last call of their conversation.
//
// PostgreSQL checks a thread as it was when the statement began, and takes the conversation's lock later.
// But every transaction that adds or admits a call writes the conversation's row. So the check is still
// valid if the locked version of that row is the one that the statement sees, or if this statement inserts it.
var insertJoining = &Bulk{
	Echo: true, Ordered: true,
	Row: insertTaskInto + `select ` + listed(taskColumns, "$%[2]d", 1) + `, 0
		from (select ` + parameters("id", "workspace", "conversation_owner", "context_id", "implementation", "target", "gate", "created_at") + `) as n
		where ` + needsNoDecision + `
			and not exists (select 1 from conversations where workspace = n.workspace and owner = n.conversation_owner and context_id = n.context_id
				and (last_at, last_id) >= (n.created_at, n.id))
		on conflict do nothing`,
	Rows: `with ready as (
			select id, workspace, conversation_owner, context_id, created_at, ($2::bytea[])[ordinality] as title,
				(` + findConversation + `) as seen
			from unnest($1::task_insert_v5[]) with ordinality as n
			where ` + needsNoDecision + ` and (select 1 from tasks ` + withKeyOf + `) is null
		), continued as (
			update conversations c set last_id = n.id, last_at = n.created_at, used_at = greatest(c.used_at, n.created_at) from ready n
			where c.ctid = n.seen and (c.last_at, c.last_id) < (n.created_at, n.id)
				and n.seen = (` + findConversation + ` for update skip locked)
			returning c.last_id
		), begun as (
			` + insertConversation + `select workspace, conversation_owner, context_id, title, 0, created_at, created_at, id, 0
			from ready where seen is null order by 1, 2, 3 on conflict do nothing returning last_id
		)
		` + insertTaskInto + `select *, 0 from unnest($1::task_insert_v5[])
		where id = any(array(select last_id from continued union all select last_id from begun)) on conflict do nothing returning id`,
}

// recordJoined is SQLite's write of the conversation of a stored call.
var recordJoined = &Bulk{Row: insertConversation + `select workspace, conversation_owner, context_id, $2, 0, created_at, created_at, id, 0
	from tasks where id = $1 and write_id = $3
	on conflict (workspace, owner, context_id) do update set last_id = excluded.last_id, last_at = excluded.last_at, used_at = max(used_at, excluded.used_at)`}

// finishJoining is PostgreSQL's insertWrittenEvents for the first events of joining calls. It also removes a conversation
// that insertJoining has begun for a call whose idempotency key a concurrent call then took.
var finishJoining = &Bulk{Ordered: true, Rows: `with unused as (
		delete from conversations where ctid = any(array(select (` + findConversation + `)
			from unnest($15::text[], $16::text[], $17::text[]) as n (workspace, conversation_owner, context_id)
			where (select 1 ` + callsBesideNew + ` order by created_at desc, id desc limit 1) is null))
	) ` + insertWrittenEvents.Rows}

// parameters lists the parameters of some of taskColumns under their names.
func parameters(names ...string) string {
	var items []string
	for i, c := range taskColumns {
		if slices.Contains(names, c.name) {
			items = append(items, "$"+strconv.Itoa(i+1)+" as "+c.name)
		}
	}
	return strings.Join(items, ", ")
}

// joinSteps returns the statements that store new calls with their conversations. done gets the ids of the stored ones.
func (t *Tables) joinSteps(writes []*store.TaskWrite, writeID string, done func(Scan) error) []Step {
	if len(writes) == 0 {
		return nil
	}
	var calls Records
	var ids, workspaces, owners, contexts []string
	var events []store.TaskEvent
	var titles [][]byte
	taken := map[store.ConversationKey]bool{}
	for _, w := range writes {
		key := w.Task.Thread().ConversationKey
		if taken[key] {
			continue // the statement would not see the other call
		}
		taken[key] = true
		w.Events = w.Task.FirstEvents()
		events = append(events, w.Events...)
		calls, ids, titles = append(calls, argsOf(taskColumns, &w.Task, writeID)), append(ids, w.Task.ID), append(titles, append([]byte{}, w.Join.Title...))
		workspaces, owners, contexts = append(workspaces, key.Workspace), append(owners, key.Owner), append(contexts, key.ContextID)
	}
	n := len(calls)
	if t.o.WritableWith {
		return []Step{{insertJoining, n, done, []any{calls, titles}}, {finishJoining, n, nil, append(eventArgs(events), writeID, workspaces, owners, contexts)}}
	}
	return []Step{{insertJoining, n, done, []any{calls}}, {recordJoined, n, nil, []any{ids, titles, writeID}}, writtenEvents(events, writeID)}
}
