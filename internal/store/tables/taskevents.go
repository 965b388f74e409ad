package tables

import (
	"context"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	eventColumns = `task_id, seq, attempt, kind, name, media_type, data, at, turn, written, bytes, counted, detail`
	insertEvent  = `insert into task_events (` + eventColumns + `) `
	unlessTaken  = ` on conflict do nothing returning task_id`
	eventArrays  = `unnest($1::text[], $2::bigint[], $3::bigint[], $4::text[], $5::text[], $6::text[],
		$7::bytea[], $8::bigint[], $9::bigint[], $10::bigint[], $11::bigint[], $12::bigint[], $13::text[])`

	lastEvent       = `select ` + eventColumns + ` from task_events where task_id = $1 order by seq desc limit 1`
	lastEventOfKind = `select ` + eventColumns + ` from task_events where task_id = $1 and kind = $2 order by seq desc limit 1`
	lastTransitions = `select max(seq), kind, name from task_events where task_id = $1 and kind in ('status', 'reset') group by kind, name`
)

// insertEventIf returns SQLite's insert of an event, which does nothing if its seq is taken or the condition is
// false. The latter makes the key null. An insert with a select would need a temporary table.
func insertEventIf(condition string) string {
	return `insert or ignore into task_events (` + eventColumns + `)
		values (case when ` + condition + ` then $1 end, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13)`
}

var insertEvents = &Bulk{Echo: true, Row: insertEventIf(`true`)}

// insertSuccessors is SQLite's insert of events that follow the last stored one. A writer's cached seq is
// too high after a restore of the database, and a reader cannot pass a hole. A seq inside a pack has no row
// that would reject a stale writer.
var insertSuccessors = &Bulk{Echo: true, Row: insertEventIf(`(select max(seq) from task_events where task_id = $1) = $2 - 1`)}

// appendBatches is insertBatches as one statement of PostgreSQL. $14 marks the first events, and the model tokens follow.
var appendBatches = &Bulk{Rows: `with output as (
		select * from ` + eventArrays + ` with ordinality as e (` + eventColumns + `, n)
	), ` + insertOutputIf("true") + `, counted as (
		` + insertTokens + `select * from unnest($15::text[], $16::text[], $17::bigint[], $18::bigint[]) as k (id)
		where k.id = any(array(select task_id from begun)) and (select owner <> '' from tasks where id = k.id)` + orAddTokens + `
	)
	select task_id from begun`}

// insertOutputIf returns the clauses that store the events in the clause "output", for each task whose first
// event meets a condition and is the next. The clause "begun" has the ids of these tasks.
func insertOutputIf(condition string) string {
	return `begun as (
		` + insertEvent + `select ` + eventColumns + ` from output e
		where case when ($14::bigint[])[n] = 1 and ` + condition + ` then ` + followsLastEvent + ` end` + unlessTaken + `
	), continued as (
		` + insertEvent + `select ` + eventColumns + ` from output where ($14::bigint[])[n] = 0 and task_id = any(array(select task_id from begun))
	)`
}

// followsLastEvent is PostgreSQL's condition that an event e is the successor of its task's last one. The lock skips
// rows that were packed after the statement began.
const followsLastEvent = `e.seq - 1 = coalesce(
	(select p.seq from only task_events p where p.task_id = e.task_id order by p.seq desc limit 1 for key share),
	(select p.seq from packed_events p where p.task_id = e.task_id
		and (select min(seq) from only task_events where task_id = e.task_id) is null order by p.seq desc limit 1))`

// scanEvent reads eventColumns, which follow the columns for before.
func scanEvent(scan Scan, before ...any) (e store.TaskEvent, err error) {
	var kind, detail string
	var at int64
	err = scan(append(before, &e.TaskID, &e.Seq, &e.Attempt, &kind, &e.Name, &e.MediaType, &e.Data, &at, &e.Turn, &e.Written, &e.Bytes, &e.Counted, &detail)...)
	if err == nil {
		e.Detail, err = store.DecodeEventDetail(detail)
	}
	e.Kind, e.At = store.TaskEventKind(kind), timeOf(at)
	return e, err
}

func checkEvents(events []store.TaskEvent) error {
	if len(events) == 0 {
		return store.ErrRange
	}
	for i := range events {
		e := &events[i]
		if e.TaskID != events[0].TaskID || e.Seq != events[0].Seq+int64(i) {
			return store.ErrRange
		}
		if err := checkTexts(e.TaskID, e.Name, e.MediaType); err != nil {
			return err
		}
	}
	return nil
}

// eventArgs returns the arguments of eventArrays.
func eventArgs(events []store.TaskEvent) []any {
	n := len(events)
	var texts [5][]string
	var numbers [7][]int64
	data := make([][]byte, n)
	for i := range events {
		e := &events[i]
		for k, v := range [...]string{e.TaskID, string(e.Kind), e.Name, e.MediaType, e.Detail.Encode()} {
			texts[k] = append(slices.Grow(texts[k], n-i), v)
		}
		for k, v := range [...]int64{e.Seq, int64(e.Attempt), millis(e.At), e.Turn, e.Written, e.Bytes, e.Counted} {
			numbers[k] = append(slices.Grow(numbers[k], n-i), v)
		}
		data[i] = e.Data
		if e.Data == nil {
			data[i] = []byte{}
		}
	}
	return []any{texts[0], numbers[0], numbers[1], texts[1], texts[2], texts[3], data, numbers[2], numbers[3], numbers[4], numbers[5], numbers[6], texts[4]}
}

// insert stores the events whose seq is free, and returns their tasks.
func insert(w Writer, statement *Bulk, events []store.TaskEvent) (map[string]bool, error) {
	if len(events) == 0 {
		return nil, nil
	}
	stored := make(map[string]bool, len(events))
	_, err := w.Bulk(statement, len(events), addIDTo(stored), eventArgs(events)...)
	return stored, err
}

// insertBatches stores the first event of each batch, and the rest of those whose
// first seq was the next. No other writer can reach the later seqs before the commit.
func insertBatches(w Writer, batches [][]store.TaskEvent) (map[string]bool, error) {
	first := make([]store.TaskEvent, len(batches))
	for i, b := range batches {
		first[i] = b[0]
	}
	stored, err := insert(w, insertSuccessors, first)
	if err != nil {
		return nil, err
	}
	var rest []store.TaskEvent
	for _, b := range batches {
		if stored[b[0].TaskID] {
			rest = append(rest, b[1:]...)
			if err := countTokens(w, b); err != nil {
				return nil, err
			}
		}
	}
	_, err = insert(w, insertEvents, rest)
	return stored, err
}

// insertBatchesAtOnce is insertBatches in one round trip to PostgreSQL.
func insertBatchesAtOnce(w Writer, batches [][]store.TaskEvent) (map[string]bool, error) {
	// Concurrent statements lock in one order.
	batches = slices.SortedFunc(slices.Values(batches), func(a, b []store.TaskEvent) int { return strings.Compare(a[0].TaskID, b[0].TaskID) })
	var isFirst []int64
	var tokens tokenArgs
	for _, b := range batches {
		tokens.add(b)
		for i := range b {
			isFirst = append(isFirst, flag(i == 0))
		}
	}
	stored := make(map[string]bool, len(batches))
	args := append(eventArgs(slices.Concat(batches...)), isFirst, tokens.ids, tokens.models, tokens.input, tokens.output)
	return stored, w.Pipeline(Step{appendBatches, len(batches), addIDTo(stored), args})
}

func addIDTo(set map[string]bool) func(Scan) error {
	return func(scan Scan) error {
		var id string
		err := scan(&id)
		set[id] = true
		return err
	}
}

// AppendTaskEvents implements [store.TaskEvents].
func (t *Tables) AppendTaskEvents(ctx context.Context, batches [][]store.TaskEvent) ([]bool, error) {
	for _, b := range batches {
		if err := checkEvents(b); err != nil {
			return nil, err
		}
	}
	write, insertAll := t.db.Transact, insertBatches
	if t.o.WritableWith {
		write, insertAll = t.db.Write, insertBatchesAtOnce
	}
	var tasks map[string]bool
	err := write(ctx, "append task events", func(w Writer) (err error) {
		tasks, err = insertAll(w, batches)
		return err
	})
	if err != nil {
		return nil, err
	}
	stored := make([]bool, len(batches))
	for i, b := range batches {
		stored[i] = tasks[b[0].TaskID]
	}
	return stored, nil
}

// LastTaskEvent implements [store.TaskEvents].
func (t *Tables) LastTaskEvent(ctx context.Context, id string, kind store.TaskEventKind) (e store.TaskEvent, ok bool, err error) {
	if err := checkTexts(id); err != nil {
		return e, false, err
	}
	query, args := lastEvent, []any{id}
	if kind != "" {
		query, args = lastEventOfKind, append(args, string(kind))
	}
	err = t.db.Read(ctx, "read a task's last event", func(r Reader) error {
		return r.Query(query, args, func(scan Scan) (err error) {
			e, err = scanEvent(scan)
			ok = true
			return err
		})
	})
	return e, ok && err == nil, err
}

// LastTransitions implements [store.TaskEvents].
func (t *Tables) LastTransitions(ctx context.Context, id string) (events []store.TaskEvent, err error) {
	if err := checkTexts(id); err != nil {
		return nil, err
	}
	return readRows(ctx, t, "read a task's last transitions", lastTransitions, []any{id}, func(e *store.TaskEvent) []any {
		return []any{&e.Seq, (*string)(&e.Kind), &e.Name}
	})
}
