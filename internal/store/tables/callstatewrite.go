package tables

import (
	"context"
	"slices"
	"strconv"

	"github.com/aether-gateway/gateway/internal/store"
)

// In these statements, n is a write of a key. They skip the calls whose last record lacks the write id $10, unless that is empty.

const (
	stateRow = `(select $1 as workspace, $2 as owner, $3 as context_id, $4 as implementation, $5 as target,
		$6 as task_id, $7 as key, $8 as deleted, $9 as size) as n`
	stateTypes   = `$1::text[], $2::text[], $3::text[], $4::text[], $5::text[], $6::text[], $7::text[], $8::bigint[], $9::bigint[]`
	stateColumns = `workspace, owner, context_id, implementation, target, task_id, key, deleted, size`
	stateArrays  = `unnest(` + stateTypes + `) as n (` + stateColumns + `)`

	// sizeInView is the size that the key has for the call, or 0 if it is missing.
	sizeInView = `coalesce((select s.size * (1 - s.deleted) from call_state s where ` + sameKey + `
		and (s.version <= (select base from call_state_bases where task_id = n.task_id) or s.task_id = n.task_id) order by s.version desc limit 1), 0)`
	// isPending has no equality, which would let PostgreSQL scan the index of all pending writes.
	isPending = `version >= ` + pending
)

var isPermitted = `($10 = '' or ` + appendedBy("n.task_id", "$10") + `)`

// resizeViewsFrom returns the update that gives views their size after the writes.
func resizeViewsFrom(writes string) string {
	return `update call_state_bases as b set keys = b.keys + growth.keys, bytes = b.bytes + growth.bytes from (
			with sized as materialized (select n.*, ` + sizeInView + ` as replaced from ` + writes + ` where ` + isPermitted + `)
			select task_id, sum(1 - deleted - case when replaced > 0 then 1 else 0 end) as keys, sum(size * (1 - deleted) - replaced) as bytes
			from sized group by task_id
		) as growth where b.task_id = growth.task_id`
}

// insertPendingFrom returns the insert of writes. A key that was only pending needs no tombstone.
func insertPendingFrom(writes, value string) string {
	return `insert into call_state (` + stateColumns + `, version, value) select ` + stateColumns + `, ` + pending + `, ` + value + `
		from ` + writes + ` where ` + isPermitted + ` and (n.deleted = 0 or ` + sizeInView + ` > 0)`
}

var (
	// resizeViews also does the work of deletePending on PostgreSQL.
	resizeViews = &Bulk{
		Row: resizeViewsFrom(stateRow) + ` and b.task_id = $6`,
		Rows: `with resized as (` + resizeViewsFrom(stateArrays) + ` and b.task_id = any($6::text[]))
			delete from call_state where ctid = any(array(
				select (select ctid from call_state where task_id = n.task_id and key = n.key and ` + isPending + `)
				from ` + stateArrays + ` where ` + isPermitted + `))`,
	}
	deletePending = &Bulk{Row: `delete from call_state as n where task_id = $6 and key = $7 and ` + isPending + ` and ` + isPermitted}
	insertPending = &Bulk{
		Row:  insertPendingFrom(stateRow, "$11"),
		Rows: insertPendingFrom(`unnest(`+stateTypes+`, $11::bytea[]) as n (`+stateColumns+`, value)`, "value"),
	}
)

// hasRoomFor returns the condition that the view of a task t is open in its turn, and stays far below its limits
// if it grows. Such a write need not check the limits afterwards, so it can share a transaction.
func hasRoomFor(keys, bytes string) string {
	return `(select (b.turn = 0 or b.turn >= t.turn) and b.keys + ` + keys + ` <= ` + strconv.Itoa(store.MaxStateKeys/2) + `
		and b.bytes + ` + bytes + ` <= ` + strconv.Itoa(store.MaxStateBytes/2) + ` from call_state_bases b where b.task_id = t.id)`
}

// WriteState implements [store.CallState].
func (t *Tables) WriteState(ctx context.Context, call *store.Task, write store.StateWrite, allowed func(*store.Task) error) error {
	if err := checkTexts(write.Key); err != nil {
		return err
	}
	v, err := t.viewOf(ctx, call)
	if err != nil {
		return err
	}
	var rows stateRows
	rows.add(call, []store.StateWrite{write})
	return t.db.Transact(ctx, "write the state of a call", func(w Writer) error {
		if err := t.lockCall(w, call.ID); err != nil {
			return err
		}
		stored, _, err := readTask(w, selectTask, call.ID)
		if err != nil {
			return err
		}
		if err := allowed(&stored); err != nil {
			return err
		}
		return v.withinLimits(w, t.stateSteps(&rows, ""))
	})
}

// withinLimits runs statements that lock a call and change its view. It returns [store.ErrFull] before it
// stores any value if the view would grow beyond a limit.
func (v *stateView) withinLimits(w Writer, steps []Step) error {
	before, after := *v, *v
	resize := slices.IndexFunc(steps, func(s Step) bool { return s.Bulk == resizeViews })
	measured := []Step{before.readStep(), steps[resize], after.readStep()}
	if err := w.Pipeline(slices.Concat(steps[:resize], measured)...); err != nil {
		return err
	}
	if after.keys > max(store.MaxStateKeys, before.keys) || after.bytes > max(store.MaxStateBytes, before.bytes) {
		return store.ErrFull
	}
	return w.Pipeline(steps[resize+1:]...)
}

// stateRows is the columns of stateArrays.
type stateRows struct {
	texts          [7][]string
	deleted, sizes []int64
	values         [][]byte
}

// add takes the writes of one call. The last write of a key counts.
func (r *stateRows) add(call *store.Task, writes []store.StateWrite) {
	th, added := stateThread(call), make(map[string]bool, len(writes))
	for _, write := range slices.Backward(writes) {
		if added[write.Key] {
			continue
		}
		added[write.Key] = true
		if write.Delete || write.Value == nil {
			write.Value = []byte{}
		}
		for i, text := range [...]string{th.Workspace, th.Owner, th.ContextID, th.Implementation, th.Target, call.ID, write.Key} {
			r.texts[i] = append(r.texts[i], text)
		}
		r.deleted, r.sizes, r.values = append(r.deleted, flag(write.Delete)), append(r.sizes, write.Size()), append(r.values, write.Value)
	}
}

// stateSteps returns the statements that store writes in the open views of locked calls.
func (t *Tables) stateSteps(r *stateRows, writeID string) []Step {
	n := len(r.values)
	if n == 0 {
		return nil
	}
	var args []any
	for _, column := range r.texts {
		args = append(args, column)
	}
	args = append(args, r.deleted, r.sizes, writeID)
	resize, insert := Step{resizeViews, n, nil, args}, Step{insertPending, n, nil, slices.Concat(args, []any{r.values})}
	if t.o.WritableWith {
		return []Step{resize, insert}
	}
	return []Step{resize, {deletePending, n, nil, args}, insert}
}
