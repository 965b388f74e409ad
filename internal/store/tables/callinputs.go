package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	inInputList    = ` from call_inputs where task_id = $1 and list = $2`
	seqOfLastRow   = `(select seq from task_events where task_id = $1 order by seq desc limit 1)`
	inUnreadBodies = ` from call_inputs where list <> '' and read_seq = 0 and task_id = `

	lockCallEnd   = `select ended_at from tasks where id = $1`
	measureInputs = `select count(*), coalesce(max(bytes), 0), count(*) filter (where digest = $3),
		count(*) filter (where substr(digest, 1, $4) = $5)` + inInputList
	insertInput = `insert into call_inputs (task_id, list, position, workspace, digest, sent_seq, read_seq, bytes, size, data)
		values ($1, $2, $3, $4, $5, ` + seqOfLastRow + `, 0, $6, $7, $8)`
	setMessageBytes = `update tasks set message_bytes = $2 where id = $1`

	selectInputs = `select list, sent_seq, read_seq, data` + inInputList + ` and position > $3 and (position = $3 + 1
		or bytes <= $4 + coalesce((select bytes` + inInputList + ` and position = $3), 0)) order by position`
	countInputs    = `select list, count(*) from call_inputs where task_id = $1 group by list`
	markInputsRead = `update call_inputs set read_seq = coalesce(` + seqOfLastRow + `, 0)
		where task_id = $1 and list = $2 and position <= $3 and read_seq = 0`
	selectMessageReader = `select target from call_defaults where workspace = $1 and implementation = $2 and target = $3 and reads_messages = 1`
)

// AddCallInput implements [store.CallInputs]. The lock of the call orders the inputs, and excludes its end and its deletion.
func (t *Tables) AddCallInput(ctx context.Context, call *store.Task, in store.CallInput) error {
	return t.db.Transact(ctx, "store the input of a call", func(w Writer) error {
		var endedAt, count, bytes, equals, sameKeys int64
		found, err := one(w, lockCallEnd+t.o.ForUpdate, []any{call.ID}, &endedAt)
		if err != nil {
			return err
		}
		if !found {
			return store.ErrNotFound
		}
		key := in.Digest[:min(len(in.Digest), store.InputKeyBytes)]
		_, err = one(w, measureInputs, []any{call.ID, in.List, in.Digest, store.InputKeyBytes, key}, &count, &bytes, &equals, &sameKeys)
		switch {
		case err != nil || equals > 0:
			return err
		case sameKeys > 0:
			return store.ErrInputKey
		case endedAt != 0:
			return store.ErrCallEnded
		case in.OnlyRetry || count >= store.MaxInputs || bytes+in.Size() > store.MaxInputBytes:
			return store.ErrFull
		}
		_, err = w.Exec(insertInput, call.ID, in.List, count+1, call.Workspace, in.Digest, bytes+in.Size(), in.Size(), in.Data)
		if err == nil && in.List == store.MessageList {
			_, err = w.Exec(setMessageBytes, call.ID, bytes+in.Size())
		}
		return err
	})
}

// CallInputs implements [store.CallInputs].
func (t *Tables) CallInputs(ctx context.Context, q store.InputQuery) ([]store.CallInput, error) {
	columns := func(in *store.CallInput) []any { return []any{&in.List, &in.SentSeq, &in.ReadSeq, &in.Data} }
	return readRows(ctx, t, "read the input of a call", selectInputs, []any{q.TaskID, q.List, q.After, q.MaxBytes}, columns)
}

// CountCallInputs implements [store.CallInputs].
func (t *Tables) CountCallInputs(ctx context.Context, id string) (map[string]int64, error) {
	return t.counts(ctx, "count the input of a call", countInputs, id)
}

// CountUnreadBodies implements [store.CallInputs].
func (t *Tables) CountUnreadBodies(ctx context.Context, id string) (map[string]int64, error) {
	return t.counts(ctx, "count the unread bodies of a call", `select list, count(*)`+inUnreadBodies+`$1 group by list`, id)
}

// MarkInputsRead implements [store.CallInputs].
func (t *Tables) MarkInputsRead(ctx context.Context, id, list string, count int64) error {
	return t.write(ctx, "mark the input of a call as read", markInputsRead, id, list, count)
}

// ReadsMessages implements [store.CallInputs].
func (t *Tables) ReadsMessages(ctx context.Context, call *store.Task) (bool, error) {
	found, err := t.texts(ctx, "read a target's defaults", selectMessageReader, call.Workspace, call.Implementation, call.Target)
	return len(found) > 0, err
}

// CallbackKey implements [store.CallInputs].
func (t *Tables) CallbackKey(ctx context.Context) (key string, err error) {
	err = t.db.Read(ctx, "read the key of callbacks", func(r Reader) error {
		// Without a row the scan fails, so that no gateway signs with an empty key.
		_, err := one(r, `select max(secret) from callback_key`, nil, &key)
		return err
	})
	return key, err
}
