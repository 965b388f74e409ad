package tables

import (
	"context"
	"maps"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// sizesOfKey takes the arguments of a view. It returns the size of the key k.key with the call's pending write,
	// and without it. A missing key has the size 0.
	sizesOfKey  = `select k.key, ` + sizeInView + lastVersion + `, ` + sizeInView + ` and s.version < ` + pending + lastVersion + ` from `
	sizeInView  = `coalesce((select size * (1 - deleted) from call_state s where ` + isVisible + ` and s.key = k.key`
	lastVersion = ` order by s.version desc limit 1), 0)`

	insertState = `insert into call_state (workspace, owner, context_id, implementation, target, task_id, version, key, deleted, size, value) `
	setViewSize = `update call_state_bases set keys = $2, bytes = $3 where task_id = $1`
)

var (
	selectSizes   = &Bulk{Row: sizesOfKey + `(select $8 as key) as k`, Rows: sizesOfKey + `unnest($8::text[]) as k (key)`}
	updateBase    = &Bulk{Row: setViewSize, Rows: setViewSize}
	deletePending = &Bulk{
		Row:  `delete from call_state where task_id = $1 and key = $2 and version = ` + pending,
		Rows: `delete from call_state where task_id = $1 and key = any($2::text[]) and version = ` + pending,
	}
	insertPending = &Bulk{
		Row:  insertState + `values ($1, $2, $3, $4, $5, $6, ` + pending + `, $7, $8, $9, $10)`,
		Rows: insertState + `select $1, $2, $3, $4, $5, $6, ` + pending + `, * from unnest($7::text[], $8::bigint[], $9::bigint[], $10::bytea[])`,
	}
)

// WriteState implements [store.CallState].
func (t *Tables) WriteState(ctx context.Context, call *store.Task, write store.StateWrite, allowed func(*store.Task) error) error {
	if err := checkTexts(write.Key); err != nil {
		return err
	}
	v, err := t.viewOf(ctx, call)
	if err != nil {
		return err
	}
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
		return v.writeAll(w, []store.StateWrite{write})
	})
}

// writeAll stores writes of a call that the transaction has locked. Only their sum must be within the limits.
func (v *stateView) writeAll(w Writer, writes []store.StateWrite) error {
	if _, err := v.read(w); err != nil {
		return err
	}
	last := make(map[string]store.StateWrite, len(writes))
	for _, write := range writes {
		last[write.Key] = write
	}
	var rows stateRows
	written := slices.Sorted(maps.Keys(last))
	keys, bytes := v.keys, v.bytes
	_, err := w.Bulk(selectSizes, len(last), func(scan Scan) error {
		var key string
		var current, committed int64
		if err := scan(&key, &current, &committed); err != nil {
			return err
		}
		write := last[key]
		keys, bytes = keys-flag(current > 0), bytes-current
		if !write.Delete {
			keys, bytes = keys+1, bytes+write.Size()
		}
		if !write.Delete || committed > 0 { // a key that is only pending needs no tombstone
			rows.add(write)
		}
		return nil
	}, v.args(written)...)
	if err != nil {
		return err
	}
	if keys > max(store.MaxStateKeys, v.keys) || bytes > max(store.MaxStateBytes, v.bytes) {
		return store.ErrFull
	}
	return w.Pipeline(
		Step{updateBase, 1, nil, []any{v.call, keys, bytes}},
		Step{deletePending, len(written), nil, []any{v.call, written}},
		Step{insertPending, len(rows.keys), nil, threadArgs(v.thread, v.call, rows.keys, rows.deleted, rows.sizes, rows.values)},
	)
}

// stateRows is the columns of insertPending.
type stateRows struct {
	keys           []string
	deleted, sizes []int64
	values         [][]byte
}

func (r *stateRows) add(write store.StateWrite) {
	if write.Delete || write.Value == nil {
		write.Value = []byte{}
	}
	r.keys, r.values = append(r.keys, write.Key), append(r.values, write.Value)
	r.deleted, r.sizes = append(r.deleted, flag(write.Delete)), append(r.sizes, write.Size())
}
