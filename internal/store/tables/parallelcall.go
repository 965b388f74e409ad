package tables

import (
	"context"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/internal/store"
)

// insertJoined is joinConversation and the insert of the call. It changes nothing if the key exists, the
// thread has a default gate, or the call needs a later creation time. A concurrent insert of the key fails it.
var insertJoined = &Bulk{Rows: `with joined as (
		insert into conversations (workspace, owner, context_id, title, renamed, used_at, last_at, last_id, state_version)
		select $1::text, $2::text, $3::text, $6::bytea, 0, $7::bigint, $7::bigint, $8::text, 0
		where ` + threadDefault + ` = '' and not exists (select 1 from tasks
			where (case when owner = '' then creator else owner end) = $9 and workspace = $1 and idempotency_key = $10 and idempotency_key <> '')
		on conflict (workspace, owner, context_id) do update set last_id = excluded.last_id, last_at = excluded.last_at,
			used_at = greatest(conversations.used_at, excluded.used_at)
		where (conversations.last_at, conversations.last_id) < (excluded.last_at, excluded.last_id)
		returning 1
	)
	` + insertTaskInto + `select *, 0 from unnest($11::task_insert[]) where exists (select 1 from joined) returning id`}

// runsInParallel reports whether a new call has its worker, and affects no other call of its thread.
func runsInParallel(c *store.NewCall) bool {
	return c.Task.State != store.TaskQueued && c.Task.Gate == "" && c.Replaces == ""
}

// createParallel stores a call that [runsInParallel] in one round trip. If it returns nil, the call may or
// may not be stored. The transaction of [Tables.CreateCall] then finds the outcome, and reports any error.
func (t *Tables) createParallel(ctx context.Context, c store.NewCall, decide store.ThreadDecision) []*store.TaskWrite {
	writes, err := decide(&store.ThreadView{New: &c.Task})
	if err != nil || len(writes) != 1 || prepare(writes[0]) != nil {
		return nil
	}
	write, call := writes[0], &writes[0].Task
	write.Events = call.FirstEvents()
	err = t.db.Write(ctx, "create a call", func(w Writer) error {
		write.Done = false
		writeID := uuid.NewString()
		args := threadArgs(call.Thread(), c.Title, millis(call.CreatedAt), call.ID, call.Owner, call.IdempotencyKey, Records{argsOf(taskColumns, call, writeID)})
		return w.Pipeline(
			Step{insertJoined, 1, taskWrites{call.ID: write}.markDone, args},
			Step{insertWrittenEvents, len(write.Events), nil, append(eventArgs(write.Events), writeID)},
		)
	})
	if err != nil || !write.Done {
		return nil
	}
	finish(write)
	return writes
}
