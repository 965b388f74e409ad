package tables

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertRecord  = `insert into call_journal (task_id, seq, workspace, digest, showing, write_id, steps, bytes, size, data, diverged) `
	recordColumns = `select seq, digest, showing, steps, bytes`
	lastRecord    = recordColumns + ` from call_journal where task_id = $1 and seq between 1 and $2 order by seq desc limit 1`
	// nextRecords bounds the seq too, so that a page does not scan the rest of a long journal.
	nextRecords = recordColumns + `, data from call_journal
		where task_id = $1 and seq between $2 and $2 + 8191 and (seq = $2 or bytes <= $3) order by seq`
	divergedRecords = `select seq from call_journal where task_id = $1 and diverged = 1 order by seq desc limit $2`

	lockRevision     = `select rev from tasks where id = $1`
	isPart           = `task_id = $1 and seq < 0`
	deleteOtherParts = `delete from call_journal where ` + isPart + ` and digest <> $2`
	insertPart       = insertRecord + `values ($1, $2, $3, $4, '', '', 0, 0, $5, $6, 0) on conflict do nothing`
	measureParts     = `select cast(coalesce(sum(size), 0) as bigint) from call_journal where ` + isPart
	selectParts      = `select data from call_journal where ` + isPart + ` and digest = $2 order by seq desc`
)

// appendRecordsIf returns the insert of the records n that follow their predecessors p within the limits, and
// whose tasks t meet a condition.
func appendRecordsIf(condition string) *Bulk {
	insertFrom := func(source string) string {
		return insertRecord + `select n.id, n.seq, t.workspace, n.digest, n.showing, $13,
				coalesce(p.steps, 0) + n.steps, coalesce(p.bytes, 0) + n.bytes, n.size, n.data, n.diverged
			from ` + source + ` join tasks t on t.id = n.id left join call_journal p on p.task_id = n.id and p.seq = n.seq - 1
			where (n.seq = 1 or p.seq is not null) and ` + condition + `
				and (n.steps = 0 or coalesce(p.steps, 0) + n.steps <= n.max_steps)
				and coalesce(p.bytes, 0) + n.bytes <= ` + strconv.Itoa(store.MaxJournalBytes)
	}
	return &Bulk{
		Echo: true,
		Row: insertFrom(`(select $1 as id, $2 as rev, $3 as written, $4 as seq, $5 as digest, $6 as showing,
			$7 as steps, $8 as bytes, $9 as size, $10 as data, $11 as diverged, $12 as first_event,
			$14 as state_keys, $15 as state_bytes, $16 as max_steps) as n`) + ` on conflict do nothing`,
		Rows: insertFrom(`unnest($1::text[], $2::bigint[], $3::bigint[], $4::bigint[], $5::bytea[], $6::text[],
			$7::bigint[], $8::bigint[], $9::bigint[], $10::bytea[], $11::bigint[], $12::bigint[], $14::bigint[], $15::bigint[], $16::bigint[])
			as n (id, rev, written, seq, digest, showing, steps, bytes, size, data, diverged, first_event, state_keys, state_bytes, max_steps)`) + `
			order by n.id collate "C" for no key update of t on conflict do nothing returning task_id`,
	}
}

var appendRecords = appendRecordsIf(`t.rev = n.rev and ` + hasWritten("t", "n.written") + ` and (n.first_event = 0
	or n.first_event - 1 = (select e.seq from task_events e where e.task_id = n.id order by e.seq desc limit 1))
	and (n.state_keys = 0 or ` + hasRoomFor("n.state_keys", "n.state_bytes") + `)`)

// appendWrittenRecords stores the records of the tasks that this pipeline has written.
var appendWrittenRecords = appendRecordsIf(`t.write_id = $13`)

// appendedBy returns the condition that a call's last record has a write id.
func appendedBy(call, writeID string) string {
	return `(select j.write_id from call_journal j where j.task_id = ` + call + ` order by j.seq desc limit 1) = ` + writeID
}

var putRecordedSteps = &Bulk{
	Row:  insertStep + stepRow + ` where ` + appendedBy("$1", "$13") + replaceStep + ` where call_steps.failed = 1`,
	Rows: insertStep + stepRows + ` where ` + appendedBy("s.task_id", "$13") + replaceStep + ` where call_steps.failed = 1`,
}

// insertRecordedEvents stores the output of appended records. The lock of the call excludes every other writer
// but an append of the same turn, which must have the same events.
var insertRecordedEvents = &Bulk{
	Row:  insertEventIf(appendedBy("$1", "$14")),
	Rows: insertEvent + `select * from ` + eventArrays + ` as e (task_id) where ` + appendedBy("e.task_id", "$14") + ` on conflict do nothing`,
}

var addRecordedTokens = &Bulk{
	Row:  insertTokens + `select $1, $2, $3, $4 where ` + appendedBy("$1", "$5") + orAddTokens,
	Rows: insertTokens + tokenRows + ` where ` + appendedBy("k.id", "$5") + orAddTokens,
}

var deleteParts = &Bulk{
	Row:  `delete from call_journal where ` + isPart + ` and ` + appendedBy("$1", "$2"),
	Rows: `delete from call_journal d where task_id = any($1::text[]) and seq < 0 and ` + appendedBy("d.task_id", "$2"),
}

// WriteJournals implements [store.CallJournals]. It takes one round trip, unless a write with state is alone.
func (t *Tables) WriteJournals(ctx context.Context, writes []*store.JournalWrite) (err error) {
	writes = slices.DeleteFunc(slices.Clone(writes), func(w *store.JournalWrite) bool {
		w.Err = prepareJournal(w)
		return w.Err != nil
	})
	if len(writes) == 0 {
		return nil
	}
	slices.SortFunc(writes, func(a, b *store.JournalWrite) int { return cmp.Compare(a.Call.ID, b.Call.ID) })
	var view *stateView
	write, first := t.db.Write, writes[0]
	if first.Alone && len(first.State) > 0 {
		write = t.db.Transact
		view, err = t.viewOf(ctx, first.Call)
		if err != nil {
			return err
		}
	}
	if first.Record.Joined != nil {
		write = t.db.Transact
	}
	err = write(ctx, "write the journals of calls", func(w Writer) (err error) {
		steps := t.journalSteps(writes, newWriteID())
		if view == nil {
			err = w.Pipeline(steps...)
		} else {
			err = view.withinLimits(w, steps)
		}
		if err != nil || !first.Done || first.Record.Joined == nil {
			return err
		}
		return t.saveJoined(w, first.Call, first.Record.Joined)
	})
	for _, w := range writes {
		w.Done = w.Done && err == nil
		if w.Update != nil {
			w.Update.Done = w.Update.Done && err == nil
			finish(w.Update)
		}
	}
	return err
}

func prepareJournal(w *store.JournalWrite) error {
	if len(w.Output) > 0 {
		if err := checkEvents(w.Output); err != nil {
			return err
		}
	}
	texts := []string{w.Call.ID, w.Record.Showing}
	for i := range w.Steps {
		texts = append(texts, w.Steps[i].Name, w.Steps[i].MediaType)
	}
	for i := range w.State {
		texts = append(texts, w.State[i].Key)
	}
	if err := checkTexts(texts...); err != nil || w.Update == nil {
		return err
	}
	return prepare(w.Update)
}

// recordArgs returns the arguments of a statement from appendRecordsIf.
func recordArgs(writes []*store.JournalWrite, writeID string) []any {
	var ids, showings []string
	var revs, written, seqs, stepCounts, byteCounts, sizes, diverged, firstEvents, stateKeys, stateBytes, maxSteps []int64
	var digests, data [][]byte
	for _, w := range writes {
		r := &w.Record
		stepCount, byteCount := w.Growth()
		var firstEvent int64
		if len(w.Output) > 0 {
			firstEvent = w.Output[0].Seq
		}
		ids, revs, written = append(ids, w.Call.ID), append(revs, w.Call.Rev), append(written, w.Written)
		seqs, digests, showings = append(seqs, r.Seq), append(digests, r.Digest), append(showings, r.Showing)
		stepCounts, byteCounts = append(stepCounts, stepCount), append(byteCounts, byteCount)
		sizes, data = append(sizes, r.Size()), append(data, r.Data)
		diverged, firstEvents = append(diverged, flag(r.Diverged)), append(firstEvents, firstEvent)
		keys, bytes := uncheckedState(w)
		stateKeys, stateBytes = append(stateKeys, keys), append(stateBytes, bytes)
		maxSteps = append(maxSteps, cmp.Or(w.MaxSteps, store.MaxCallSteps))
	}
	return []any{ids, revs, written, seqs, digests, showings, stepCounts, byteCounts, sizes, data, diverged, firstEvents, writeID, stateKeys, stateBytes, maxSteps}
}

// uncheckedState returns the most that a write adds to its view, or 0 if its transaction checks the limits.
func uncheckedState(w *store.JournalWrite) (keys, bytes int64) {
	if w.Alone {
		return 0, 0
	}
	for i := range w.State {
		bytes += w.State[i].Size()
	}
	return int64(len(w.State)), bytes
}

// saveRecords returns the statement that stores [store.TaskWrite.Record], if any write has one.
func (ws taskWrites) saveRecords(ids []string, writeID string) []Step {
	var writes []*store.JournalWrite
	for _, id := range ids {
		if w := ws[id]; w.Record != nil {
			writes = append(writes, &store.JournalWrite{Call: &w.Task, Record: *w.Record})
		}
	}
	if len(writes) == 0 {
		return nil
	}
	return []Step{{appendWrittenRecords, len(writes), ws.markDone, recordArgs(writes, writeID)}}
}

// journalSteps returns the statements that store the writes, and that set Done.
func (t *Tables) journalSteps(writes []*store.JournalWrite, writeID string) []Step {
	var ids, staged, updated []string
	var events []store.TaskEvent
	var steps stepArgs
	var tokens tokenArgs
	var state stateRows
	updates := taskWrites{}
	for _, w := range writes {
		w.Done = false
		ids, events = append(ids, w.Call.ID), append(events, w.Output...)
		tokens.add(w.Output)
		state.add(w.Call, w.State)
		for i := range w.Steps {
			steps.add(w.Call, &w.Steps[i])
		}
		if w.Staged {
			staged = append(staged, w.Call.ID)
		}
		if w.Update != nil {
			updates[w.Call.ID], updated = w.Update, append(updated, w.Call.ID)
		}
	}
	markDone := func(scan Scan) error {
		var id string
		err := scan(&id)
		if i, found := slices.BinarySearch(ids, id); found {
			writes[i].Done = true
		}
		return err
	}
	return slices.Concat([]Step{
		{appendRecords, len(ids), markDone, recordArgs(writes, writeID)},
		{insertRecordedEvents, len(events), nil, append(eventArgs(events), writeID)},
		tokens.statement(addRecordedTokens, writeID),
		steps.statement(putRecordedSteps, writeID),
		{deleteParts, len(staged), nil, []any{staged, writeID}},
	}, t.stateSteps(&state, writeID), t.writeSteps(updates, updated, writeID))
}

// LastJournalRecord implements [store.CallJournals].
func (t *Tables) LastJournalRecord(ctx context.Context, id string, upTo int64) (last store.JournalRecord, err error) {
	err = t.db.Read(ctx, "read the end of a call's journal", func(r Reader) error {
		last = store.JournalRecord{}
		_, err := one(r, lastRecord, []any{id, upTo}, &last.Seq, &last.Digest, &last.Showing, &last.Steps, &last.Bytes)
		return err
	})
	return last, err
}

// JournalRecords implements [store.CallJournals].
func (t *Tables) JournalRecords(ctx context.Context, id string, after store.JournalRecord, maxBytes int64) (records []store.JournalRecord, err error) {
	return readRows(ctx, t, "read a call's journal", nextRecords, []any{id, after.Seq + 1, after.Bytes + maxBytes}, func(next *store.JournalRecord) []any {
		return []any{&next.Seq, &next.Digest, &next.Showing, &next.Steps, &next.Bytes, &next.Data}
	})
}

// DivergedRecords implements [store.CallJournals].
func (t *Tables) DivergedRecords(ctx context.Context, id string, limit int) ([]int64, error) {
	return readRows(ctx, t, "find the divergences of a call", divergedRecords, []any{id, limit}, func(seq *int64) []any { return []any{seq} })
}

const journalHeads = `select task_id, substr(data, 1, 64) from call_journal where (seq = 1 or diverged = 1) and `

var selectJournalHeads = &Bulk{Row: journalHeads + `task_id = $1 order by seq`, Rows: journalHeads + `task_id = any($1::text[]) order by task_id, seq`}

// JournalHeads implements [store.CallJournals].
func (t *Tables) JournalHeads(ctx context.Context, ids []string) (heads map[string][][]byte, err error) {
	if err := checkTexts(ids...); err != nil || len(ids) == 0 {
		return nil, err
	}
	err = t.db.Read(ctx, "read the starts of journals", func(r Reader) error {
		heads = map[string][][]byte{}
		_, err := r.Bulk(selectJournalHeads, len(ids), func(scan Scan) error {
			var id string
			var head []byte
			err := scan(&id, &head)
			heads[id] = append(heads[id], head)
			return err
		}, ids)
		return err
	})
	return heads, err
}

// StageJournalPart implements [store.CallJournals].
func (t *Tables) StageJournalPart(ctx context.Context, call *store.Task, part store.JournalRecord) (done bool, err error) {
	err = t.db.Transact(ctx, "stage a part of a call's journal", func(w Writer) error {
		var rev, staged int64
		found, err := one(w, lockRevision+t.o.ForUpdate, []any{call.ID}, &rev)
		done = found && rev == call.Rev
		if err != nil || !done {
			return err
		}
		if _, err := w.Exec(deleteOtherParts, call.ID, part.Digest); err != nil {
			return err
		}
		if _, err := w.Exec(insertPart, call.ID, -1-part.Seq, call.Workspace, part.Digest, part.Size(), part.Data); err != nil {
			return err
		}
		_, err = one(w, measureParts, []any{call.ID}, &staged)
		if err == nil && staged > store.MaxStagedBytes {
			return store.ErrFull
		}
		return err
	})
	return done && err == nil, err
}

// StagedJournalParts implements [store.CallJournals].
func (t *Tables) StagedJournalParts(ctx context.Context, id string, digest []byte) (parts [][]byte, err error) {
	err = t.db.Read(ctx, "read the staged parts of a call's journal", func(r Reader) error {
		parts = nil
		return r.Query(selectParts, []any{id, digest}, func(scan Scan) error {
			parts = append(parts, nil)
			return scan(&parts[len(parts)-1])
		})
	})
	return parts, err
}
