package storetest

import (
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// stateWrites returns a write for "key=value", and a deletion for "key".
func stateWrites(texts ...string) (writes []store.StateWrite) {
	for _, text := range texts {
		key, value, put := strings.Cut(text, "=")
		writes = append(writes, store.StateWrite{StateEntry: store.StateEntry{Key: key, Value: []byte(value)}, Delete: !put})
	}
	return writes
}

func firstReadOpensTheState(t *testing.T, b *fixture) {
	var all store.StateRange
	first := b.addCall(tripCall(1, "first"))
	b.wantState(first, all, "")
	b.setState(first, "a=1", "b=1")
	b.endCall("first", store.TaskCompleted, 2)

	slow, fast := b.addCall(tripCall(3, "slow")), b.addCall(tripCall(4, "fast"))
	b.wantState(slow, all, "a=1 b=1")
	large := "c=" + strings.Repeat("x", 100_000)
	b.setState(fast, "a=fast", "b", large)
	b.endCall("fast", store.TaskCompleted, 5)
	b.wantState(slow, all, "a=1 b=1")
	b.setState(slow, "a=slow")
	b.endCall("slow", store.TaskCompleted, 6)
	b.wantState(b.addCall(tripCall(7, "after both")), all, "a=slow "+large)

	if _, _, err := b.s.ReadState(t.Context(), new(tripCall(8, "missing")), all, 1, 1); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("the state of a missing call: %v", err)
	}
}

func journaledCallGetsANewSnapshotInEachTurn(t *testing.T, b *fixture) {
	var all store.StateRange
	journaled, plain := tripCall(1, "journaled"), tripCall(2, "plain")
	journaled.Turn, journaled.Attempt, journaled.Replay.Journal, plain.Turn, plain.Attempt = 1, 1, true, 1, 1
	waiting, unjournaled := b.addCall(journaled), b.addCall(plain)
	b.setState(waiting, "own=1")
	b.wantState(unjournaled, all, "")
	complete := func(n int, id, write string) {
		b.setState(b.addCall(tripCall(n, id)), write)
		b.endCall(id, store.TaskCompleted, n+1)
	}
	complete(3, "during the wait", "a=1")
	b.wantState(waiting, all, "own=1")
	waiting.Turn, unjournaled.Turn = 2, 2
	b.wantState(waiting, all, "a=1 own=1")
	b.wantState(unjournaled, all, "") // its replay reads again, and must take the same path

	complete(5, "before the retry", "a=2")
	waiting.Turn, waiting.Attempt = 3, 2
	b.wantState(waiting, all, "a=1 own=1")
}

func journalsShareAWriteWithState(t *testing.T, b *fixture) {
	var all store.StateRange
	b.setState(b.addCall(tripCall(1, "first")), "a=1", "b=1")
	b.endCall("first", store.TaskCompleted, 2)
	left, right, unopened := b.addCall(tripCall(3, "left")), b.addCall(tripCall(4, "right")), b.addCall(tripCall(5, "unopened"))
	b.wantState(left, all, "a=1 b=1")
	b.wantState(right, all, "a=1 b=1")
	record := func(call *store.Task, seq int64, state ...string) *store.JournalWrite {
		return &store.JournalWrite{Call: call, Record: store.JournalRecord{Seq: seq, Digest: []byte("d"), Data: []byte("r")}, State: stateWrites(state...)}
	}
	write := func(writes ...*store.JournalWrite) error { return b.s.WriteJournals(t.Context(), writes) }

	b.succeeds(write(record(left, 1, "a", "c=0", "c=2", "d=2"), record(right, 1, "a=3"), record(unopened, 1, "a=4")))
	b.succeeds(write(record(left, 2, "d", "b=2"), record(right, 3, "a", "after=a hole")))
	b.wantState(left, all, "b=2 c=2")
	b.wantState(right, all, "a=3 b=1")
	b.wantState(unopened, all, "a=1 b=1")
	b.wantStateBytes(6*512 + 11) // with the tombstone of a

	var keys []string
	for i := range store.MaxStateKeys / 2 {
		keys = append(keys, strconv.Itoa(i)+"=")
	}
	many := record(left, 3, keys...)
	if err := write(many); err != nil || many.Done {
		t.Fatalf("a shared write that nears the limit: done is %t: %v", many.Done, err)
	}
	const room = store.MaxStateBytes - 2*514 - 513
	tooLarge := record(left, 3, "e=")
	tooLarge.Alone, tooLarge.State[0].Value = true, make([]byte, room+1)
	if err := write(tooLarge); !errors.Is(err, store.ErrFull) {
		t.Errorf("one byte beyond the limit: %v", err)
	}
}

func emptiedCallGetsTheCurrentState(t *testing.T, b *fixture) {
	var all store.StateRange
	event := tripCall(1, "event")
	event.Spec = store.Spec{Trigger: &store.Trigger{}}
	b.setState(b.addCall(event), "draft=1")
	b.endCall("event", store.TaskFailed, 2)
	b.setState(b.addCall(tripCall(3, "earlier")), "a=earlier")
	b.endCall("earlier", store.TaskCompleted, 4)

	event = b.task("event")
	event.State, event.Attempt, event.EndedAt = store.TaskQueued, 2, time.Time{}
	event, _, err := Save(t.Context(), b.s, store.TaskWrite{Task: event, Restart: &store.TaskRestart{Empty: true}})
	b.succeeds(err)
	b.wantState(&event, all, "a=earlier")
	b.setState(&event, "a=event")
	b.setState(b.addCall(tripCall(5, "overlapping")), "a=overlapping")
	b.endCall("overlapping", store.TaskCompleted, 6)
	b.endCall("event", store.TaskCompleted, 7)
	b.succeeds(b.s.PackOutput(t.Context(), []string{"event"}))
	b.wantState(b.addCall(tripCall(8, "reader")), all, "a=event")
}
