package backlog_test

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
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
			envelope.Envelope{Topic: "ag::\x00"}, envelope.Envelope{Topic: "ag::w::i::other", Workspace: "\x00"},
		)
		want["ga::w"] = nil
		want[bob] = []int64{w.write(envelope.Envelope{Topic: bob, Kind: envelope.Progress})}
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

func TestPageContinuesAfterABatchThatFillsIt(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		w.store.SetFault(storetest.Only("AdvanceIndex", storetest.Unavailable))
		g.run()
		var v envelope.View
		w.must(v.Parse((&envelope.Envelope{Topic: alice}).Append(nil)))
		appendEntry := func(offset uint64, messages int) {
			var c backlog.Contents
			for i := range messages {
				c.Add(&v, int64(streams.At(offset, i)), false)
			}
			g.Append(streams.Entry{Offset: offset}, &c)
		}
		for offset := range uint64(64) {
			appendEntry(1+offset, 1024)
		}
		pass(2 * time.Second) // ends the batch
		appendEntry(65, 1)
		first := g.page(alice, backlog.None)
		w.want("the first page's length", len(first.Messages), 64*1024)
		w.want("the second page", positionsOf(g.page(alice, first.UpTo).Messages), []int64{int64(streams.At(65, 0))})
	})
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

func TestPageBeginsAfterItsPosition(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		first := w.write(slices.Repeat([]envelope.Envelope{{Topic: alice}}, 3)...)
		last := w.sendAtEnd(alice)
		g.inMemoryAndStored(func() {
			w.want("the page", positionsOf(g.page(alice, first+1).Messages), []int64{first + 2, last})
			w.want("the page before the last", positionsOf(g.page(alice, last-1).Messages), []int64{last})
			w.want("the page after the last", len(g.page(alice, last).Messages), 0)
		})
	})
}

// Another gateway has stored messages that this one still has in memory, or has not read yet.
func TestMessageInTheStoreAndInMemoryIsListedOnce(t *testing.T) {
	inCases(t, map[string]int{"a few segments": 3, "a full page of segments": 64}, func(_ *testing.T, w *world, n int) {
		a, b := w.start(), w.start()
		sent := []int64{w.send(alice)}
		a.flush()
		b.flush()
		for range n - 1 {
			sent = append(sent, w.send(alice))
			a.flush()
		}
		b.readUpTo(sent[1])
		page := b.page(alice, backlog.None)
		w.want("the page", []any{positionsOf(page.Messages), page.UpTo, page.More}, []any{sent[:2], endOf(sent[1]), false})
	})
}

func TestLookupAtTheStoredMarkNeedsNoStore(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		g.flush()
		mark, sent := w.mark(), w.send(alice)
		g.read()
		w.store.SetFault(storetest.Unavailable)
		w.want("the page", positionsOf(g.page(alice, mark.Position).Messages), []int64{sent})
	})
}

func TestMalformedStoredSegmentFailsTheLookup(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		g.flush()
		w.storeSegment(store.Segment{Address: alice, First: 1, Last: 1, Data: []byte{2}})
		w.storeSegment(backlog.Encode(alice, []backlog.Sized{{Message: backlog.Message{Position: 2}}}))
		if page, err := g.Lookup(t.Context(), alice, backlog.None); err == nil {
			t.Errorf("got the page %+v", page)
		}
	})
}

// The index may cover the rest by the time of the next lookup.
func TestPageLeavesABoundedPartToTheLog(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		g.flush()
		mark, far := w.mark().Position, streams.At(5000, 0)
		g.Reopened(true)
		g.Append(streams.Entry{Offset: far.Offset()}, &backlog.Contents{})

		first := g.page(alice, backlog.None)
		w.want("the first part", first.Unindexed, []store.Range{{First: mark + 1, Last: first.UpTo}})
		w.want("the first page ends early", first.More && first.UpTo < int64(far)-1, true)
		second := g.page(alice, first.UpTo)
		w.want("the second part", second.Unindexed, []store.Range{{First: first.UpTo + 1, Last: int64(far) - 1}})
		w.want("the second page's end", []any{second.UpTo, second.More}, []any{endOf(int64(far)), false})
	})
}
