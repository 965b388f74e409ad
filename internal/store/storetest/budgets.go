package storetest

import (
	"fmt"
	"slices"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func chargesCountOnceAndOutliveTheirCalls(t *testing.T, b *fixture) {
	ctx, root, child, free := t.Context(), linked("root", "", ""), linked("child", "root", store.LinkChild), linked("free", "", "")
	budget := store.Budget{Root: "root", Caller: `sv::web#"a\u0000\`, Implementation: "assistant"}
	spec := store.Spec{Budget: &budget, Metadata: map[string]string{"text": "\\\x00"}}
	root.Spec, child.Spec, free.Spec = spec, spec, store.Spec{Metadata: map[string]string{"budget": "x"}}
	b.createTask(root, child, free)
	report := func(id string, seq int64, models ...string) {
		var events []store.TaskEvent
		for i, model := range models {
			data := fmt.Appendf(nil, `{"model":%s,"input_tokens":7,"output_tokens":3}`, model)
			events = append(events, store.TaskEvent{TaskID: id, Seq: seq + int64(i), Kind: store.EventData, MediaType: store.UsageMediaType, Data: data})
		}
		for range 2 { // a retry counts once
			_, err := b.s.AppendTaskEvents(ctx, [][]store.TaskEvent{events})
			b.succeeds(err)
		}
	}
	today := store.DayOf(root.CreatedAt.UnixMilli())
	wantSpent := func(day store.Day, ofRoot, ofCaller int64) {
		t.Helper()
		roots, err := b.s.SpentByRoots(ctx, []string{"root", "free"})
		b.succeeds(err)
		targets, err := b.s.SpentByCaller(ctx, budget.Caller, store.Pool{Workspace: root.Workspace, Implementation: "assistant"}, day)
		if err != nil || roots["root"] != ofRoot || roots["free"] != 0 || targets[""] != ofCaller {
			t.Fatalf("spent %v and %v, want %d and %d; %v", roots, targets, ofRoot, ofCaller, err)
		}
	}
	report("root", 2, `"large"`, `"small\u0000"`, `"large"`)
	report("root", 5, `"large"`)
	report("child", 2, `"large"`)
	report("free", 2, `7`)
	b.succeeds(b.s.DeleteTasks(ctx, []string{"child"}))
	wantSpent(today, 50, 50)

	totals, err := b.s.CallTotals(ctx, store.TotalsQuery{Day: today, By: "model", Limit: 9})
	one := store.Tokens{Input: 7, Output: 3}
	want := []store.CallTotal{{Name: "large", Calls: 2, Tokens: store.Tokens{Input: 28, Output: 12}}, {Name: "small\uFFFD", Calls: 1, Tokens: one}, {Name: "unknown", Calls: 1, Tokens: one}}
	if err != nil || !slices.Equal(totals, want) {
		t.Errorf("totals by model %+v, %v", totals, err)
	}

	charges, err := b.s.PendingCharges(ctx, 100)
	if err != nil || len(charges) == 0 || charges[0].Budget != budget {
		t.Fatalf("charges %+v, %v", charges, err)
	}
	var gateways sync.WaitGroup
	for range 4 {
		gateways.Go(func() {
			if err := b.s.SettleCharges(ctx, charges, today); err != nil {
				t.Error(err)
			}
		})
	}
	gateways.Wait()
	wantSpent(today, 50, 50)
	wantSpent(today+1, 50, 0)

	report("root", 6, `"large"`)
	b.succeeds(b.s.DeleteTasks(ctx, []string{"root"}))
	wantSpent(today, 10, 60)
	b.succeeds(b.s.ForgetCaller(ctx, budget.Caller))
	wantSpent(today, 0, 0)
}
