package storetest

import (
	"errors"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func journalsAreAtomicAndCountUntilTheyArePurged(t *testing.T, b *fixture) {
	b.createTask(task(0, "a"), task(1, "b"))
	ctx := t.Context()
	next := func(id string, seq int64, step string) *store.JournalWrite {
		return &store.JournalWrite{
			Call: new(b.task(id)), Steps: []store.CallStep{{Name: step}},
			Record: store.JournalRecord{Seq: seq, Digest: []byte(step), Data: []byte(step)},
		}
	}
	write := func(done bool, writes ...*store.JournalWrite) {
		t.Helper()
		err := b.s.WriteJournals(ctx, writes)
		for _, w := range writes {
			if err != nil || w.Err != nil || w.Done != done {
				t.Fatalf("the write %s: done is %t: %v", w.Record.Data, w.Done, errors.Join(err, w.Err))
			}
		}
	}
	first, other, stale := next("a", 1, "first"), next("b", 1, "other"), next("a", 2, "stale")
	first.Update = &store.TaskWrite{Task: *first.Call}
	write(true, other, first)
	write(false, stale, next("b", 3, "after a hole"))
	ahead := next("a", 2, "after lost output")
	ahead.Written = 1
	write(false, ahead, next("b", 1, "taken"))

	second := next("a", 2, "second")
	for seq, data := range []string{"x", "y"} {
		if done, err := b.s.StageJournalPart(ctx, second.Call, store.JournalRecord{Seq: int64(seq), Digest: []byte("d"), Data: []byte(data)}); !done {
			t.Fatal(err)
		}
	}
	if parts, err := b.s.StagedJournalParts(ctx, "a", []byte("d")); len(parts) != 2 || string(parts[0]) != "x" {
		t.Fatalf("the parts are %q: %v", parts, err)
	}
	second.Alone, second.Staged = true, true
	second.State = []store.StateWrite{{StateEntry: store.StateEntry{Key: "k", Value: make([]byte, store.MaxStateBytes+1)}}}
	if err := b.s.WriteJournals(ctx, []*store.JournalWrite{second}); !errors.Is(err, store.ErrFull) {
		t.Fatal("too much state:", err)
	}
	second.State = nil
	write(true, second)
	b.wantUsage("w", store.UsageTaskEvents, first.Size()+second.Size()+other.Size())

	if last, err := b.s.LastJournalRecord(ctx, "a", 9); last.Seq != 2 || last.Steps != 2 || string(last.Digest) != "second" {
		t.Errorf("the last record is %+v: %v", last, err)
	}
	for maxBytes, want := range map[int64]int{1: 1, 1000: 2} {
		if records, err := b.s.JournalRecords(ctx, "a", store.JournalRecord{}, maxBytes); len(records) != want {
			t.Errorf("%d bytes of records are %+v: %v", maxBytes, records, err)
		}
	}
	if steps, err := b.s.CallSteps(ctx, store.StepQuery{TaskID: "a", Names: []string{"second", "stale", "other"}}); len(steps) != 1 {
		t.Errorf("the named steps are %+v: %v", steps, err)
	}
	if counts, err := b.s.CountCallSteps(ctx, []string{"a", "b"}); counts["a"] != 2 || counts["b"] != 1 {
		t.Errorf("the steps count %v: %v", counts, err)
	}

	if err := b.s.DeleteTasks(ctx, []string{"a"}); err != nil {
		t.Fatal(err)
	}
	if _, err := b.s.PurgeTaskEvents(ctx, 100); err != nil {
		t.Fatal(err)
	}
	b.wantUsage("w", store.UsageTaskEvents, other.Size())
}

func recordsAreAtomicWithOutputAndTransitions(t *testing.T, b *fixture) {
	ctx, call := t.Context(), task(0, "a")
	call.Owner, call.Replay.Steps = "us::ann", 1
	b.createTask(call)
	record := func(seq int64) store.JournalRecord {
		return store.JournalRecord{Seq: seq, Digest: []byte("d"), Data: make([]byte, 10_000), Diverged: true}
	}
	write := func(seq int64, output []store.TaskEvent, done bool) {
		t.Helper()
		w := &store.JournalWrite{Call: new(b.task("a")), Record: record(seq), Output: output}
		err := b.s.WriteJournals(ctx, []*store.JournalWrite{w})
		if err != nil || w.Err != nil || w.Done != done {
			t.Fatalf("record %d: done is %t: %v", seq, w.Done, errors.Join(err, w.Err))
		}
	}
	output, stale := b.following("a", "text", `{"input_tokens":5}`), b.task("a")
	output[1].Kind, output[1].MediaType = store.EventData, store.UsageMediaType
	write(2, output, false)
	write(1, output, true)
	write(2, output, false)
	for seq := int64(2); seq <= 3; seq++ {
		_, done, err := Save(ctx, b.s, store.TaskWrite{Task: stale, Record: new(record(seq))})
		if err != nil || done != (seq == 2) {
			t.Fatalf("the update with record %d: done is %t: %v", seq, done, err)
		}
	}
	if seqs, err := b.s.DivergedRecords(ctx, "a", 9); !slices.Equal(seqs, []int64{2, 1}) || len(b.history("a")) != 3 {
		t.Errorf("the records are %v, and the events %q: %v", seqs, b.history("a"), err)
	}
	for _, state := range []string{"stored", "deleted"} {
		totals, err := b.s.CallTotals(ctx, store.TotalsQuery{By: "workspace", Day: store.DayOf(call.CreatedAt.UnixMilli())})
		if len(totals) != 1 || totals[0].Bytes/10_000 != 2 || totals[0].Input != 5 {
			t.Errorf("the usage of a %s call is %+v: %v", state, totals, err)
		}
		if err := b.s.DeleteTasks(ctx, []string{"a"}); err != nil {
			t.Fatal(err)
		}
	}
}
