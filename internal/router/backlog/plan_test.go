package backlog_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Delivery rules C4 and C5.
func TestPlanSkipsToTheNextMessageOrTheEnd(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		w.send(bob)
		first := w.write(envelope.Envelope{Topic: alice}, envelope.Envelope{Topic: bob}, envelope.Envelope{Topic: alice})
		w.write(envelope.Envelope{Topic: alice, Era: 1})
		last, end := w.send(alice), endOf(w.send(bob))
		g.inMemoryAndStored(func() {
			page, idle, later := g.page(alice, backlog.None), g.page(jobs, backlog.None), g.page(alice, last)
			plan := page.Plan(func(m backlog.Message) bool { return m.Era == 1 })
			for name, c := range map[string]struct {
				plan   *backlog.Plan
				at, to int64
				read   bool
			}{
				"to the first message":      {plan, backlog.None, first - 1, true},
				"not within an entry":       {plan, first, first, true},
				"past an omitted message":   {plan, first + 2, last - 1, true},
				"to the end after the last": {plan, last, end, false},
				"never backwards":           {plan, end + 5, end + 5, false},
				"to the end without any":    {idle.Plan(keepAll), backlog.None, end, false},
				"not before the page":       {later.Plan(keepAll), first, first, false},
				"not without a plan":        {nil, first, first, false},
				"not in a scan":             {g.Scan(first), last, last, true},
			} {
				if to, read := c.plan.Skip(c.at); to != c.to || read != c.read {
					t.Errorf("%s: Skip(%d) = %d, %v; want %d, %v", name, c.at, to, read, c.to, c.read)
				}
			}
		})
	})
}

// The index has dropped consumed messages, so the plan reads the whole replayed part (delivery rule C5).
func TestPlanCoversAReplay(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		first, second := w.send(alice), w.send(alice)
		g.consume(alice, second)
		g.flush()
		third := w.send(alice)
		g.flush()
		w.must(w.store.ReplayPosition(t.Context(), store.Commit{Identity: alice, Address: alice, Position: uint64(first - 1), Epoch: 1}, "w"))
		g.wantRead(alice, first, second, third)
	})
}

// The model reads the unindexed ranges, and each entry from its first listed message to its last.
func TestPlanReadsExactlyThePartsOfItsPage(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		empty, random := w.start().page(alice, backlog.None), rand.New(rand.NewPCG(1, 2))
		var positions []int64
		for i := range 15 {
			positions = append(positions, int64(streams.At(uint64(i/5), i%5)))
		}
		for range 200 {
			page, parts := empty, []store.Range{}
			page.UpTo = endOf(positions[14])
			for _, position := range positions {
				if random.IntN(4) > 0 {
					continue
				}
				part := store.Range{First: position, Last: position}
				if n := len(parts); n > 0 && endOf(parts[n-1].Last) == endOf(position) {
					part.First = parts[n-1].Last
				}
				page.Messages, parts = append(page.Messages, backlog.Message{Position: position}), append(parts, part)
			}
			for range random.IntN(3) {
				first := 1 + random.IntN(14)
				part := store.Range{First: positions[first], Last: positions[min(first+random.IntN(8), 14)]}
				page.AddUnindexed(part)
				parts = append(parts, part)
			}
			plan := page.Plan(keepAll)
			for _, next := range positions {
				wantTo, wantRead := page.UpTo, false
				for _, part := range parts {
					if part.Last >= next {
						wantTo, wantRead = min(wantTo, max(next, part.First)-1), true
					}
				}
				if to, read := plan.Skip(next - 1); to != wantTo || read != wantRead {
					t.Fatalf("parts %v: Skip(%d) = %d, %v; want %d, %v", parts, next-1, to, read, wantTo, wantRead)
				}
			}
		}
	})
}

func TestAddedRangesStayOrderedAndWithinThePage(t *testing.T) {
	page := backlog.Page{After: backlog.None, UpTo: 10}
	for _, r := range []store.Range{{}, {First: 10, Last: 20}, {First: 2, Last: 3}, {First: 11, Last: 12}} {
		page.AddUnindexed(r)
	}
	if want := []store.Range{{First: 2, Last: 3}, {First: 10, Last: 10}}; !slices.Equal(page.Unindexed, want) {
		t.Errorf("got %v, want %v", page.Unindexed, want)
	}
}

// A new message may have the position of a lost duplicate.
func TestPlanOfALostLogKnowsNoDuplicate(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g, m := w.start(), envelope.Envelope{Topic: alice, MessageID: "id"}
		second := w.write(m, m) + 1
		g.read()
		page := g.page(alice, backlog.None)
		plan := page.Plan(keepAll)
		w.want("a duplicate before the rewind", plan.Duplicate(second), true)
		g.rewind(backlog.None)
		w.want("a duplicate after the rewind", plan.Duplicate(second), false)
		w.want("a duplicate without a plan", (*backlog.Plan)(nil).Duplicate(second), false)
		_, read := g.Scan(backlog.None).Skip(backlog.None)
		w.want("a scan of the new log reads", read, true)
	})
}
