package tables

import (
	"bytes"
	"context"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// These statements open a view and read a page of it in one round trip to PostgreSQL. They leave a conversation
// to viewOf if it has several writers to number, or a retried one.

// maxInlineBytes bounds the values that a transaction returns while it may hold locks. They fit the socket's buffer,
// so a frozen gateway cannot delay the commit.
const maxInlineBytes = 16 << 10

// thisConversation has a range and an order for the same reason as findConversation.
const thisConversation = `from conversations where workspace = $1 and owner = $2 and context_id between $3 and $3 order by context_id limit 1`

// needsBase returns the condition that a call exists, and has no base for a turn. Once false, it stays false.
func needsBase(call, turn string) string {
	return `exists (select 1 from tasks where id = ` + call + `)
		and not exists (select 1 from call_state_bases where task_id = ` + call + ` and (turn = 0 or turn >= ` + turn + `))`
}

// viewUpTo returns the keys and sizes of the view with a base, of the keys that meet a condition. It takes a thread's
// key and a call's id, and scans the index once.
func viewUpTo(base, condition string) string {
	return `(select distinct on (key) key, size, deleted from call_state s where ` + ofStateThread + ` and ` + condition + `
		and (version <= ` + base + ` or task_id = $6) order by key desc, version desc) as latest where deleted = 0`
}

var (
	// lockToOpen and numberFirstWriter take a conversation's key, a call's id and its turn.
	lockToOpen        = &Bulk{Rows: `select (select 1 ` + thisConversation + ` for update) where ` + needsBase("$4", "$5")}
	numberFirstWriter = &Bulk{Rows: `with writer as (
			select id from (` + completedWriters + ` limit 1) as first (id, retried) where retried = 0 and ` + needsBase("$4", "$5") + `
		), next as (
			update conversations set state_version = state_version + 1
			where ctid = (select ctid ` + thisConversation + `) and exists (select 1 from writer) returning state_version
		)
		update call_state set version = next.state_version from next where task_id = (select id from writer) and ` + isPending}

	// openView takes a thread's key, a call's id, its turn, the last turn for which the base is valid, and openedIn.
	openView = &Bulk{Rows: insertBase + `select call.id, call.base, measured.*, $8, $9 from (
			select id, coalesce((select state_version ` + thisConversation + `), 0) as base from tasks
			where id = $6 and ` + needsBase("$6", "$7") + ` and ($3 = '' or not exists (` + completedWriters + `)) for update
		) as call, lateral (select count(*), coalesce(sum(size), 0) from ` + viewUpTo("call.base", "true") + `) as measured` + orRenewBase}

	// readOpenView returns no row unless the view is open in the turn $7. Otherwise it returns the digest of the keys that $9 skips
	// if $10 is set, and up to $11 further keys from $8 on, with their values as far as $12 bytes go.
	readOpenView = &Bulk{Rows: `with b as materialized (
			select base, case when $10 then (select sha256(coalesce(string_agg(convert_to(key, 'UTF8') || decode('00', 'hex'), '' order by key), ''))
				from ` + viewUpTo("base", "key >= $8 and key <= $9 and starts_with(key, $8)") + `) end as skipped
			from call_state_bases where task_id = $6 and (turn = 0 or turn >= $7)
		)
		select b.base, b.skipped, page.key, coalesce(page.size, 0), case when sum(page.size) over (order by page.key) <= $12 then page.value end
		from b left join lateral (
			select key, size, value from call_state s where ` + strings.ReplaceAll(inView, "$7", "b.base") + `
				and s.key >= $8 and s.key > $9 order by s.key limit $11
		) as page on true order by page.key`}
)

// openAndList fills a page, and returns the call's view. It returns nil if viewOf must open the view.
func (t *Tables) openAndList(ctx context.Context, call *store.Task, page *statePage) (v *stateView, err error) {
	th, keys, empty := stateThread(call), page.keys, *page
	var skipped []byte
	addRow := func(scan Scan) error {
		var key *string
		var size int
		var value []byte
		v = &stateView{thread: th, call: call.ID}
		err := scan(&v.base, &skipped, &key, &size, &value)
		if key != nil {
			page.add(store.StateEntry{Key: *key, Value: value}, size)
		}
		return err
	}
	conversations, opening := int(flag(call.InConversation())), keyArgs(th.ConversationKey, call.ID, call.Turn)
	err = t.db.Write(ctx, "read the state of a call", func(w Writer) error {
		v, *page = nil, empty
		return w.Pipeline(
			Step{lockToOpen, conversations, nil, opening},
			Step{numberFirstWriter, conversations, nil, opening},
			Step{openView, 1, nil, threadArgs(th, call.ID, call.Turn, lastTurnOfBase(call), openedIn(call))},
			Step{readOpenView, 1, addRow, threadArgs(th, call.ID, call.Turn, keys.Prefix, keys.After, len(keys.Known) > 0, page.rows(), maxInlineBytes)},
		)
	})
	if err == nil && v != nil && !bytes.Equal(skipped, keys.Known) {
		return nil, store.ErrOtherKeys
	}
	return v, err
}
