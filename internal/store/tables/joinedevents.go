package tables

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// isOnlyAnEvent matches a call that has never run, or that starts again and has read no events.
	isOnlyAnEvent      = `(turn = 0 and attempt = 1 or version = -1 and message_bytes = 0)`
	messagesOfReader   = ` from call_inputs where task_id = $6 and list = '')`
	selectEventsBehind = `select id, spec, created_at, attempt, coalesce(octet_length(payload), 0),
			(select count(*)` + messagesOfReader + `, (select coalesce(max(bytes), 0)` + messagesOfReader + `
		from tasks where ` + ofThread + ` and gate between 'queue' and 'queue' and ` + isOnlyAnEvent + ` and spec like '%` + joinsMark + `%'
		order by gate, created_at, id limit $7`

	// measureMessages takes the event before the last, because the same write may have ended the reader.
	measureMessages  = `select count(*), coalesce(max(bytes), 0), ` + seqOfLastRow + ` - 1` + inInputList
	insertJoinedInto = `insert into call_inputs (position, digest, bytes, size, data, task_id, list, workspace, sent_seq, read_seq) `
)

var insertJoined = &Bulk{
	Row: insertJoinedInto + `values ($1, $2, $3, $4, $5, $6, '', $7, $8, $8)`,
	Rows: insertJoinedInto + `select *, $6::text, '', $7::text, $8::bigint, $8::bigint
		from unnest($1::bigint[], $2::bytea[], $3::bigint[], $4::bigint[], $5::bytea[])`,
}

// EventsBehind implements [store.JoinedEvents].
func (t *Tables) EventsBehind(ctx context.Context, call *store.Task, limit int) (q store.EventQueue, err error) {
	columns := func(e *store.QueuedEvent) []any {
		return []any{&e.ID, (*specColumn)(&e.Spec), &e.CreatedMS, &e.Attempt, &e.Size, &q.Read, &q.ReadBytes}
	}
	q.Events, err = readRows(ctx, t, "read the events behind a call", selectEventsBehind, threadArgs(call.Thread(), call.ID, limit), columns)
	return q, err
}

// saveJoined stores [store.JournalRecord.Joined], in the transaction that has appended the record to a reader's journal.
func (t *Tables) saveJoined(w Writer, reader *store.Task, joined *store.Joined) error {
	_, err := t.applyDecision(w, nil, func(*store.ThreadView) ([]*store.TaskWrite, error) { return joined.Calls, nil })
	if err != nil {
		return err
	}
	var count, total, seq int64
	_, err = one(w, measureMessages, []any{reader.ID, store.MessageList}, &count, &total, &seq)
	if err != nil {
		return err
	}
	var positions, totals, sizes []int64
	var digests, data [][]byte
	for _, message := range joined.Messages {
		count, total = count+1, total+message.Size()
		positions, totals, sizes = append(positions, count), append(totals, total), append(sizes, message.Size())
		digests, data = append(digests, message.Digest), append(data, message.Data)
	}
	err = w.Pipeline(Step{insertJoined, len(positions), nil, []any{positions, digests, totals, sizes, data, reader.ID, reader.Workspace, seq}})
	if err != nil {
		return err
	}
	_, err = w.Exec(setMessageBytes, reader.ID, total)
	return err
}
