package storetest

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func heldCallsAreFoundWithTheirLastReport(t *testing.T, b *fixture) {
	ctx := t.Context()
	create := func(id string, state store.TaskState, missed string, holds *store.Holds, wait *store.Wait) store.Pool {
		call := task(0, id)
		call.Owner, call.Implementation, call.State, call.Missed, call.Holds, call.Wait = "us::ann::", "bot", state, missed, holds, wait
		b.createTask(call)
		return call.Pool()
	}
	once := &store.Holds{Count: 1, Marks: []string{"m"}}
	pool := create("held", store.TaskHibernated, "", once, &store.Wait{Key: store.HeldKey})
	create("offered", store.TaskQueued, "", once, nil)
	create("continued with stale holds", store.TaskHibernated, "", once, &store.Wait{Key: "sleep"})
	create("rejected", store.TaskQueued, "ag::w::bot::1", nil, nil)

	pools, poolsErr := b.s.HeldPools(ctx, store.Pool{}, 5)
	calls, callsErr := b.s.HeldCalls(ctx, pool, store.HeldCall{}, 5)
	held, heldErr := b.s.CountHeldCalls(ctx, pool, 5)
	offered, offeredErr := b.s.CountOfferedCalls(ctx, pool, time.Time{})
	_, listed, listErr := b.s.SearchTasks(ctx, store.TaskFilter{Calls: true, Held: true}, store.TaskPage{}, 1, 5)
	counts, countsErr := b.s.CallCounts(ctx, time.Now())
	if err := errors.Join(poolsErr, callsErr, heldErr, offeredErr, listErr, countsErr); err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(pools, []store.Pool{pool}) || len(calls) != 1 || calls[0].ID != "held" || !calls[0].Holds.Equal(*once) || held != 1 || offered != 1 || listed != 2 {
		t.Errorf("the pools %v have %v: %d held, %d offered and %d listed", pools, calls, held, offered, listed)
	}
	if !slices.Contains(counts, store.CallCount{Pool: pool, State: store.CountedHeld, Calls: 2}) {
		t.Errorf("the counts are %v", counts)
	}

	for i, cause := range []string{"first", "second"} {
		record := &store.JournalRecord{Seq: int64(i + 1), Digest: []byte("d"), Data: []byte(cause)}
		w := &store.TaskWrite{Task: b.task("held"), Record: record, Failure: &store.CallFailure{Attempt: store.HoldAttempt, Cause: cause}}
		if err := store.SaveAlone(ctx, b.s, w); err != nil {
			t.Fatal(err)
		}
	}
	report, reportErr := b.s.LastHold(ctx, "held")
	failures, failuresErr := b.s.CallFailures(ctx, "held", 5)
	heads, headsErr := b.s.JournalHeads(ctx, []string{"held", "offered"})
	if err := errors.Join(reportErr, failuresErr, headsErr); err != nil || report.Cause != "second" || len(failures) > 0 || len(heads["held"]) != 1 {
		t.Errorf("the call has the report %v, the failures %v and the records %q: %v", report, failures, heads, err)
	}
}
