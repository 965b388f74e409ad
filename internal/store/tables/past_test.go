//go:build integration

package tables_test

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The stored calls are numbered from the newest, which is 1. They are a second apart, and a larger store has a longer past.
const newestMS = 1_800_000_000_000

func timeOfCall(n int) time.Time { return time.UnixMilli(newestMS - 1000*int64(n)) }

// pastCalls describes the calls from %[1]d to %[2]d. All rare values are spread over the first %[3]d calls, and have 52
// calls each. Half of the other calls are those of one end user in one conversation. Of all calls, 2% have failed, and 10%
// are children. A hundred wait for a reply, and twenty are running.
const pastCalls = `with recursive numbers (n) as (select cast(%[1]d as bigint) union all select n + 1 from numbers where n < %[2]d),
	marked as (select n, case when n / (%[3]d / 520 * 10) < 52 then n %% (%[3]d / 520 * 10) else 0 end as rare from numbers),
	calls as (select n, n %% 10 = 9 as is_child,
		'00000000-0000-7000-8000-' || (900000000000 - n) as call_id,
		'00000000-0000-7000-8000-' || (900000000000 - n - case when n %% 10 = 9 then 1 else 0 end) as top_id,
		%[4]d - 1000 * n as at,
		case when rare = 1 then 'sv::web#ann' when rare = 3 then 'us::bob::' when n %% 2 = 0 then 'sv::web#busy' else 'sv::web#u' || (n / 100) end as caller,
		case when rare = 1 then 'short' when n %% 2 = 0 then 'long' else 'chat-' || (n / 20) end as chat,
		case when rare = 2 then 'rare' when n %% 20 = 5 then 'minor' when n %% 3 = 0 then 'sound' else 'bot' end as agent,
		case when rare = 4 then 'lab' else 'demo' end as space,
		case when n <= 200 and n %% 10 = 6 then 'running' when rare = 3 or n <= 480 and n %% 10 = 7 then 'waiting_input'
			when n %% 33 = 1 and n %% 9 <> 1 then 'failed' else 'completed' end as status
		from marked) `

// pastColumns has the columns of tasks in terms of pastCalls. The others are those of a call of [engine.add].
var pastColumns = map[string]string{
	"id": "call_id", "idempotency_key": "call_id", "root_id": "top_id", "tree_id": "top_id",
	"parent_id": "case when is_child then top_id else '' end", "link": "case when is_child then 'child' else '' end",
	"owner": "caller", "root_caller": "caller", "conversation_owner": "caller", "context_id": "chat",
	"creator":   "case when caller = 'us::bob::' then 'us::bob::1' else 'sv::web::1' end",
	"workspace": "space", "implementation": "agent",
	"target": "'ag::' || space || '::' || agent || '::1'", "assigned_to": "'ag::' || space || '::' || agent || '::1'",
	"state": "status", "created_at": "at", "changed_at": "at",
	"ended_at": "case when status in ('completed', 'failed') then at + 500 else 0 end",
}

// fillPast stores the calls from first to last with a few statements, each with an event and its conversation.
func (e *engine) fillPast(first, last, usual int) {
	model := e.add(1, "model", store.TaskCompleted, nil)[0].Task.ID
	calls := fmt.Sprintf(pastCalls, first, last, usual, int64(newestMS))
	e.copyRow(calls, "tasks", "id", model, pastColumns)
	e.copyRow(calls, "task_events", "task_id", model, map[string]string{"task_id": "call_id"})
	e.exec(calls + `insert into conversations (workspace, owner, context_id, title, renamed, used_at, last_at, last_id, state_version)
		select space, caller, chat, (select payload from tasks where id = '` + model + `'), 0, max(at), max(at), max(call_id), 0
		from calls group by space, caller, chat on conflict do nothing`)
	// Each root has a word of its own, a common one, and its agent's name.
	e.exec(calls + `insert into call_words (task_id, ended_at, terms, workspace) select call_id, 0, 'order' || n || 'x common ' || agent, space from calls where not is_child order by n desc`)
	// Bob is also the approver of his questions.
	e.exec(calls + `insert into task_waits (task, awaited)
		select call_id, case when caller = 'us::bob::' then 'us::bob' else 'us::boss' end from calls where status = 'waiting_input'`)
	e.must(e.DeleteTasks(e.t.Context(), []string{model}))
	if e.postgres {
		e.exec("vacuum analyze tasks, task_events, packed_events, task_counts, task_waits, conversations, call_words")
	}
}

// copyRow copies the row with a key once for each of some calls, oldest first, with changes to its columns.
func (e *engine) copyRow(calls, table, key, id string, changed map[string]string) {
	rows, err := e.db.QueryContext(e.t.Context(), "select * from "+table+" limit 0")
	e.must(err)
	defer rows.Close()
	columns, err := rows.Columns()
	e.must(cmp.Or(err, rows.Err(), rows.Close()))
	values := make([]string, len(columns))
	for i, column := range columns {
		values[i] = cmp.Or(changed[column], "model."+column)
	}
	e.exec(fmt.Sprintf("%s insert into %[2]s (%[3]s) select %[4]s from calls, %[2]s as model where model.%[5]s = '%[6]s' order by n desc on conflict do nothing",
		calls, table, strings.Join(columns, ", "), strings.Join(values, ", "), key, id))
}
