package tables

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	insertRecord  = `insert into call_journal (task_id, seq, workspace, digest, showing, write_id, steps, bytes, size, data) `
	recordColumns = `select seq, digest, showing, steps, bytes`
	lastRecord    = recordColumns + ` from call_journal where task_id = $1 and seq between 1 and $2 order by seq desc limit 1`
	// nextRecords bounds the seq too, so that a page does not scan the rest of a long journal.
	nextRecords = recordColumns + `, data from call_journal
		where task_id = $1 and seq between $2 and $2 + 8191 and (seq = $2 or bytes <= $3) order by seq`

	lockRevision     = `select rev from tasks where id = $1`
	isPart           = `task_id = $1 and seq < 0`
	deleteOtherParts = `delete from call_journal where ` + isPart + ` and digest <> $2`
	insertPart       = insertRecord + `values ($1, $2, $3, $4, '', '', 0, 0, $5, $6) on conflict do nothing`
	measureParts     = `select cast(coalesce(sum(size), 0) as bigint) from call_journal where ` + isPart
	selectParts      = `select data from call_journal where ` + isPart + ` and digest = $2 order by seq desc`
)

// appendRecordsFrom returns the insert of the records n that follow their predecessors p within the limits.
func appendRecordsFrom(source string) string {
	return insertRecord + `select n.id, n.seq, t.workspace, n.digest, n.showing, $11,
			coalesce(p.steps, 0) + n.steps, coalesce(p.bytes, 0) + n.bytes, n.size, n.data
		from ` + source + ` join tasks t on t.id = n.id left join call_journal p on p.task_id = n.id and p.seq = n.seq - 1
		where t.rev = n.rev and (n.seq = 1 or p.seq is not null) and ` + hasWritten("t", "n.written") + `
			and coalesce(p.steps, 0) + n.steps <= ` + strconv.Itoa(store.MaxCallSteps) + `
			and coalesce(p.bytes, 0) + n.bytes <= ` + strconv.Itoa(store.MaxJournalBytes)
}

var appendRecords = &Bulk{
	Echo: true,
	Row: appendRecordsFrom(`(select $1 as id, $2 as rev, $3 as written, $4 as seq, $5 as digest, $6 as showing,
		$7 as steps, $8 as bytes, $9 as size, $10 as data) as n`) + ` on conflict do nothing`,
	Rows: appendRecordsFrom(`unnest($1::text[], $2::bigint[], $3::bigint[], $4::bigint[], $5::bytea[], $6::text[],
		$7::bigint[], $8::bigint[], $9::bigint[], $10::bytea[]) as n (id, rev, written, seq, digest, showing, steps, bytes, size, data)`) + `
		order by n.id collate "C" for no key update of t on conflict do nothing returning task_id`,
}

// appendedBy returns the condition that a call's last record has a write id.
func appendedBy(call, writeID string) string {
	return `(select j.write_id from call_journal j where j.task_id = ` + call + ` order by j.seq desc limit 1) = ` + writeID
}

var putRecordedSteps = &Bulk{
	Row:  insertStep + stepRow + ` where ` + appendedBy("$1", "$11") + replaceStep + ` where call_steps.failed = 1`,
	Rows: insertStep + stepRows + ` where ` + appendedBy("s.task_id", "$11") + replaceStep + ` where call_steps.failed = 1`,
}

var deleteParts = &Bulk{
	Row:  `delete from call_journal where ` + isPart + ` and ` + appendedBy("$1", "$2"),
	Rows: `delete from call_journal d where task_id = any($1::text[]) and seq < 0 and ` + appendedBy("d.task_id", "$2"),
}

// WriteJournals implements [store.CallJournals]. It takes one round trip, unless a write changes the state.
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
	if len(first.State) > 0 {
		write = t.db.Transact
		view, err = t.viewOf(ctx, first.Call)
		if err != nil {
			return err
		}
	}
	err = write(ctx, "write the journals of calls", func(w Writer) error {
		if err := w.Pipeline(t.journalSteps(writes, uuid.NewString())...); err != nil {
			return err
		}
		if view == nil || !first.Done {
			return nil
		}
		return view.writeAll(w, first.State)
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
	if len(w.State) > 0 && !w.Alone {
		return store.ErrSaveAlone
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

// journalSteps returns the statements that store the writes without their state, and that set Done.
func (t *Tables) journalSteps(writes []*store.JournalWrite, writeID string) []Step {
	var ids, showings, staged, updated []string
	var revs, written, seqs, stepCounts, byteCounts, sizes []int64
	var digests, data [][]byte
	var steps stepArgs
	updates := taskWrites{}
	for _, w := range writes {
		r := &w.Record
		stepCount, byteCount := w.Growth()
		w.Done = false
		ids, revs, written = append(ids, w.Call.ID), append(revs, w.Call.Rev), append(written, w.Written)
		seqs, digests, showings = append(seqs, r.Seq), append(digests, r.Digest), append(showings, r.Showing)
		stepCounts, byteCounts = append(stepCounts, stepCount), append(byteCounts, byteCount)
		sizes, data = append(sizes, r.Size()), append(data, r.Data)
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
	return append([]Step{
		{appendRecords, len(ids), markDone, []any{ids, revs, written, seqs, digests, showings, stepCounts, byteCounts, sizes, data, writeID}},
		steps.statement(putRecordedSteps, writeID),
		{deleteParts, len(staged), nil, []any{staged, writeID}},
	}, t.writeSteps(updates, updated, writeID)...)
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
	err = t.db.Read(ctx, "read a call's journal", func(r Reader) error {
		records = nil
		return r.Query(nextRecords, []any{id, after.Seq + 1, after.Bytes + maxBytes}, func(scan Scan) error {
			var next store.JournalRecord
			err := scan(&next.Seq, &next.Digest, &next.Showing, &next.Steps, &next.Bytes, &next.Data)
			records = append(records, next)
			return err
		})
	})
	return records, err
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
