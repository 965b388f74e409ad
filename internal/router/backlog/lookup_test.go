package backlog_test

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// inMemoryAndStored runs a check before and after the index is stored.
func (g *gateway) inMemoryAndStored(check func()) {
	g.read()
	check()
	g.flush()
	check()
}

func TestOnlyDurableAddressesHaveABacklog(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		want := map[string][]int64{}
		for _, address := range []string{alice, jobs, "tu::w::i::s", "ta::w::i::1", "us::u::1", "sv::i::s", "br::i::s", "event::w", "event::v"} {
			want[address] = []int64{w.send(address)}
		}
		want[backlog.AllEventsKey(0)] = slices.Concat(want["event::w"], want["event::v"])
		w.write(
			envelope.Envelope{Topic: "ga::w"}, envelope.Envelope{Topic: jobs, NoConsumers: true},
			envelope.Envelope{Topic: alice, Kind: envelope.DeadLetter}, envelope.Envelope{Topic: "ag::\xff"},
		)
		want["ga::w"] = nil
		g.inMemoryAndStored(func() {
			for address, positions := range want {
				g.wantListed(address, positions...)
			}
		})
	})
}

func TestPageDescribesItsMessages(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g, now := w.start(), time.Now().UnixMilli()
		first := w.write(envelope.Envelope{Topic: alice, MessageID: "id", Era: 7, ExpiresAtMS: now + 500})
		time.Sleep(time.Second)
		second := w.write(envelope.Envelope{Topic: alice, MessageID: "id"})
		want := []backlog.Message{{Position: first, TimeMS: now, ExpiresMS: now + 500, Era: 7}, {Position: second, TimeMS: now + 1000, Duplicate: true}}
		g.inMemoryAndStored(func() {
			page := g.page(alice, backlog.None)
			if !slices.Equal(page.Messages, want) || page.UpTo != endOf(second) || page.More || !page.Lists(first) || page.Lists(first+1) {
				t.Errorf("the page is %+v, want the messages %+v", page, want)
			}
			if plan := page.Plan(keepAll); plan.Duplicate(first) || !plan.Duplicate(second) {
				t.Error("the plan does not mark only the second message as a duplicate")
			}
		})
	})
}

// Delivery rule C5.
func TestLongBacklogIsPaged(t *testing.T) {
	for name, endBatch := range map[string]func(*gateway){
		"stored": (*gateway).flush,
		"in memory": func(g *gateway) {
			g.read()
			pass(2 * time.Second)
		},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				g := w.start()
				if name == "in memory" {
					w.store.SetFault(storetest.Only("AdvanceIndex", storetest.Unavailable))
					g.run()
				}
				var sent []int64
				for range 150 {
					sent = append(sent, w.send(alice))
					endBatch(g)
				}
				if page := g.page(alice, backlog.None); !page.More || len(page.Messages) != 64 {
					t.Errorf("the first page has %d messages, more: %v", len(page.Messages), page.More)
				}
				g.wantListed(alice, sent...)
			})
		})
	}
}

func TestFullSegmentIsContinued(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		var sent []int64
		for range 3 {
			first := w.write(slices.Repeat([]envelope.Envelope{{Topic: alice}}, 500)...)
			for i := range int64(500) {
				sent = append(sent, first+i)
			}
		}
		g.inMemoryAndStored(func() { g.wantListed(alice, sent...) })
		if n := g.segments.Load(); n != 2 {
			t.Errorf("1,500 messages take %d segments", n)
		}
	})
}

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

func TestFindIDReturnsOnlyThePartsThatMayHoldIt(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		indexed := func(to, id string) int64 {
			defer g.flush()
			return w.write(envelope.Envelope{Topic: to, MessageID: id})
		}
		old := indexed(alice, "id")
		time.Sleep(time.Hour)
		restore := w.store.Backup()
		other, broadcast, later := indexed(alice, "other"), indexed("ga::w", "id"), indexed(alice, "later")
		unstored := w.write(envelope.Envelope{Topic: alice, MessageID: "id"})
		g.read()
		want := func(since time.Time, unknown bool, want ...int64) {
			t.Helper()
			parts, err := g.FindID(t.Context(), "id", since)
			w.must(err)
			got := slices.DeleteFunc([]int64{old, other, broadcast, later, unstored}, func(position int64) bool {
				return !slices.ContainsFunc(parts, func(r store.IDRange) bool { return r.First <= position && position <= r.Last })
			})
			if !slices.Equal(got, want) || parts[len(parts)-1].Unknown != unknown {
				t.Errorf("the parts %v hold %v, want %v", parts, got, want)
			}
		}
		want(time.Time{}, false, old, broadcast, unstored)
		want(time.Now().Add(-time.Minute), false, broadcast, unstored)
		restore()
		want(time.Time{}, true, old, other, broadcast, later, unstored)
	})
}
