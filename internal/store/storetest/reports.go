package storetest

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

var reportTests = []test{
	{"TotalsOutliveTheirCalls", totalsOutliveTheirCalls},
	{"ChargesCountOnceAndOutliveTheirCalls", chargesCountOnceAndOutliveTheirCalls},
	{"SearchEqualsList", searchEqualsList},
	{"EndUsersMatchByWholeName", endUsersMatchByWholeName},
}

func totalsOutliveTheirCalls(t *testing.T, b *fixture) {
	ctx, first, later := t.Context(), linked("first", "", ""), linked("later", "", "")
	first.RootCaller, later.RootCaller, later.CreatedAt = "us::ann::", "sv::web#ann", first.CreatedAt.Add(72*time.Hour)
	b.createTask(first, later)
	b.wantCalls(store.TaskFilter{Person: "ann"}, "first", "later")
	b.wantCalls(store.TaskFilter{Person: "nn"})
	var events []store.TaskEvent
	const report = `{"input_tokens":7,"output_tokens":2}`
	for i, data := range []string{report, report, report, `{"input_tokens":-1}`, `{"input_tokens":9223372036854775807}`, `[`} {
		events = append(events, store.TaskEvent{TaskID: "first", Seq: int64(i + 2), Kind: store.EventData, MediaType: store.UsageMediaType, Data: []byte(data), Bytes: 900})
	}
	events[1].Detail.Child, events[2].Detail.Origin = "child", 2
	state := store.StateEntry{Key: "k", Value: make([]byte, 5000)}
	b.succeeds(b.s.WriteState(ctx, &first, store.StateWrite{StateEntry: state}, anyCall))
	day := store.DayOf(first.CreatedAt.UnixMilli())
	want := func(err error, name string) {
		t.Helper()
		total := store.CallTotal{Name: name, Calls: 1, Bytes: 900 + state.Size() + int64(len(first.Payload)), Tokens: store.Tokens{Input: 7, Output: 2}}
		got, readErr := b.s.CallTotals(ctx, store.TotalsQuery{Day: day, By: "user", Limit: 9})
		if err != nil || readErr != nil || !slices.Equal(got, []store.CallTotal{total}) {
			t.Fatalf("totals %+v, want %+v; errors %v, %v", got, total, err, readErr)
		}
	}
	for range 2 { // a retry counts once
		_, err := b.s.AppendTaskEvents(ctx, [][]store.TaskEvent{events})
		want(err, "us::ann::")
	}
	want(b.s.DeleteTasks(ctx, []string{"first"}), "us::ann::")
	want(b.s.ForgetCaller(ctx, "us::ann::"), store.ErasedCaller)
	if n, err := b.s.ExpireCallTotals(ctx, (day + 1).Start()); n != 2 || err != nil { // by caller and by model
		t.Errorf("expired %d totals, %v", n, err)
	}
	if next, err := b.s.NextDayWithCalls(ctx, 0); next != day+3 || err != nil {
		t.Errorf("the next day is %d, %v; want %d", next, err, day+3)
	}
	if counts, err := b.s.CallCounts(ctx, time.Time{}); len(counts) != 1 || counts[0].Calls != 1 || counts[0].State != store.TaskQueued {
		t.Errorf("counts %+v, %v", counts, err)
	}
}
