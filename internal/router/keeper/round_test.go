package keeper_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

func TestCopyHasWhatAReaderAnErasureAndTheSweepNeed(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		now := time.Now().UnixMilli()
		m := w.write(envelope.Envelope{Source: "us::sam::1", Topic: window, MessageID: "id", ExpiresAtMS: now + 5, Workspace: "shop"})[0]
		ofAgents := w.write(envelope.Envelope{Source: bob, Topic: alice})[0]
		g.copyAll()
		w.want("the copies", slices.Concat(g.pages...), []store.Copy{
			{Address: window, Position: m.position, Workspace: "shop", Sender: "sam", Receiver: "ulla", MessageID: "id", SentMS: now, ExpiresMS: now + 5, Envelope: m.raw},
			{Address: alice, Position: ofAgents.position, Workspace: "w", SentMS: now, Envelope: ofAgents.raw},
		})
		for key, want := range map[string]message{window: m, alice: ofAgents} {
			w.want("the stored envelope", string(w.copies(key)[0].Envelope) == string(want.raw), true)
		}
		found, err := g.Find(w.t.Context(), "id", 10)
		w.must(err)
		w.want("the positions of the id", found, positionsOf(m))
	})
}

func TestCopyOfAnErasedSendersMessageHasNoContentAndIsNoGap(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.write(envelope.Envelope{Source: window, Topic: alice, Payload: []byte("secret")})[0]
		w.erased["ulla"] = time.Now()
		g.copyAll()
		w.want("the copies", w.copies(alice), []store.Copy{{Position: m.position}})
		w.want("the sender in the copy", g.pages[0][0].Sender, "")
		w.removeAll()
		g.recordLosses()
		w.wantLosses()
	})
}

func TestRoundCopiesEachMessageOnce(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.nack(bob, w.send(bob))
		w.send(alice)
		g.copyAll()
		w.grow(stream / 2)
		calls := w.callsDuring(func() { g.do(copyJob) })
		for _, method := range []string{logPick, "AddCopies", "SetSizes"} {
			w.want("the calls of "+method, countOf(calls, method), 0)
		}
	})
}

func TestTransactionsAreBounded(t *testing.T) {
	type size struct {
		count, bytes int
		pages        []int
	}
	eachCase(t, map[string]size{
		"by messages": {1001, 60, []int{500, 500, 1}},
		"by bytes":    {5, 512 << 10, []int{2, 2, 1}},
	}, func(w *world, c size) {
		g := w.start()
		if c.count > 10 {
			w.sendMany(c.count, only(alice))
		} else {
			for range c.count {
				w.sendSized(envelope.Envelope{Topic: alice}, int64(c.bytes))
			}
		}
		g.copyAll()
		var pages []int
		for _, page := range g.pages {
			pages = append(pages, len(page))
		}
		w.want("the copies in each transaction", pages, c.pages)
	})
}

func TestCopiesAreBounded(t *testing.T) {
	const small = 10_000 // the size of the stream and of the quota
	type bound struct {
		quota      int64
		forwarders []store.Forwarder
		workspace  string
		// room is that of the workspace, and neighbour reports whether another workspace has its own.
		room      int64
		neighbour bool
	}
	eachCase(t, map[string]bound{
		"without a quota, by one stream for all":         {room: small},
		"by a stream and twice the quota":                {quota: small, room: 3 * small, neighbour: true},
		"and a quota for each forwarder":                 {quota: small, forwarders: []store.Forwarder{route}, room: 4 * small, neighbour: true},
		"by one stream for messages without a workspace": {quota: small, workspace: "none", room: small, neighbour: true},
	}, func(w *world, c bound) {
		g := w.start(withStream(small), withQuota(c.quota), withForwarders(c.forwarders...))
		send := func(size int64) message {
			return w.sendSized(envelope.Envelope{Topic: alice, Workspace: c.workspace}, size)
		}
		first := send(1000)
		g.copyAll()
		second, last := send(c.room-2000), send(1000)
		g.copyAll()
		w.wantCopies(alice, first, second, last)
		g.wantLogged("reached their limit", 0)

		send(60)
		w.nack(bob, w.write(envelope.Envelope{Topic: bob, Workspace: c.workspace})[0])
		w.write(envelope.Envelope{Topic: "ag::other::i::1", Workspace: "other"})
		for range 2 {
			g.copyAll()
		}
		w.wantCopies(alice, first, second, last)
		w.wantCopies(bob)
		w.want("whether the neighbour has a copy", len(w.copied("ag::other::i::1")) == 1, c.neighbour)
		g.wantLogged("reached their limit", 1)
		w.removeAll()
		g.recordLosses()
		w.want("whether the others are reported", len(w.losses()) > 0, true)
	})
}

func TestRoomIsSharedWithinARound(t *testing.T) {
	for _, measured := range []bool{true, false} {
		inVirtualTime(t, func(w *world) {
			g := w.start(withStream(10_000), withQuota(0))
			var all []message
			for _, workspace := range []string{"a", "b", "c"} {
				all = append(all, w.sendSized(envelope.Envelope{Topic: alice, Workspace: workspace}, 5000))
			}
			if !measured {
				w.forgetSizes(alice)
			}
			g.copyAll()
			w.wantCopies(alice, all[:2]...)
			_, flagged := w.listed(alice)
			w.want("the flags", flagged, positionsOf(all[:2]...))
		})
	}
}

func TestMessageBeyondTheAgeLimitGetsNoCopy(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.send(alice)
		w.nack(bob, w.send(bob))
		pass(time.Millisecond)
		young := w.send(alice)
		pass(maxAge)
		g.copyAll()
		w.wantCopies(alice, young)
		w.wantCopies(bob)
	})
}

func TestWithoutAnAgeLimitOnlyOpenWindowsGetCopies(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withMaxAge(0))
		const open = "us::ulla::open"
		w.online[open] = true
		toOpen, toAgent := w.send(open), w.send(alice)
		pass(time.Minute)
		w.send(window)
		g.copyAll()
		w.wantCopies(open, toOpen)
		w.wantCopies(alice, toAgent)
		w.wantCopies(window)
	})
}

// Rule U3.
func TestMessageThatBecomesARetryDuringARoundIsCopied(t *testing.T) {
	for _, moment := range []string{"SegmentsIn", "Consumed", "Outstanding"} {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			m := w.send(alice)
			w.grow(stream / 2)
			w.before(moment, func() { w.nack(alice, m) })
			g.do(copyJob)
			w.wantCopies(alice, m)
		})
	}
}

func TestRoundCopiesTheRetriesThatAreDueAndStillInTheLog(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		removed, due := w.send(alice), w.sendMany(1024, only(broadcast))
		atTheEnd := w.sendFullEntry(alice)[1023]
		w.growTo(w.mark().Noted, stream/4)
		g.do(copyJob)
		later := w.send(alice)
		w.nack(alice, removed, atTheEnd, later)
		w.nack(broadcast, due[0])
		w.removeUpTo(removed)
		w.growTo(w.mark().Noted, stream/4)
		g.do(copyJob)
		w.wantCopies(alice, atTheEnd)
		w.wantCopies(broadcast, due[0])
	})
}

func TestSegmentsWithoutSizesAreMeasured(t *testing.T) {
	for name, job := range map[string]func(*gateway){"by a round": (*gateway).copyAll, "by a count": func(g *gateway) { g.recount() }} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(w *world) {
				g := w.start()
				all := append(w.sendMany(3, only(alice)), w.send(alice))
				w.forgetSizes(alice)
				w.consume(alice, all[0].position)
				job(g)
				stored, err := keeper.StoredBytes(w.t.Context(), g.options, 2)
				w.must(err)
				w.want("the stored sizes", stored, map[string]int64{"w": sizeOf(all[1:]...)})
				calls := w.callsDuring(func() { w.want("the count", g.recount(), sizeOf(all[1:]...)) })
				w.want("the reads of the log", countOf(calls, logPick), 0)
			})
		})
	}
}

func TestUnreadableEntryCostsOnlyItsOwnMessages(t *testing.T) {
	type harm struct{ apply func(w *world, m message) }
	eachCase(t, map[string]harm{
		"the broker cannot read it": {func(w *world, m message) { w.damaged[m.offset()] = true }},
		"its envelope is corrupt":   {func(w *world, m message) { w.garbled[m.offset()] = true }},
	}, func(w *world, c harm) {
		g := w.start()
		first, harmed, retried, last := w.send(alice), w.send(alice), w.send(bob), w.send(alice)
		w.nack(bob, retried)
		c.apply(w, harmed)
		c.apply(w, retried)
		g.copyAll()
		w.wantCopies(alice, first, last)
		w.want("whether the mark has passed it", w.mark().Copied.Position > last.position, true)
		g.wantLogged("skipping an unreadable entry", 1)
		w.want("the count", g.recount(), sizeOf(first, harmed, last))
		w.removeAll()
		g.recordLosses()
		w.wantLosses("unread/w=2")
	})
}

func TestUnreadableEntryIsTriedAgainAfterAMinute(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(alice)
		w.writeBarrier(0)
		w.damaged[m.offset()] = true
		g.copyAll()
		clear(w.damaged)
		pass(time.Minute - 1)
		g.copyAll()
		w.wantCopies(alice)
		pass(1)
		g.copyAll()
		w.wantCopies(alice, m)
	})
}

func TestEntriesAreNotSkippedDuringAnOutageOfTheLog(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(alice)
		w.nack(bob, w.send(bob))
		w.writeBarrier(0)
		w.grow(stream / 2)
		before := w.mark()
		w.before(logPick, func() {
			w.damaged[m.offset()] = true
			w.setFault(func(method string, run func() error) error {
				if method == logFirst || method == logPick {
					return storetest.ErrFault
				}
				return run()
			})
		})
		w.want("whether the round fails", g.run(copyJob) != nil, true)
		w.wantError(g.tryRecount(), storetest.ErrFault)
		w.setFault(nil)
		w.want("the mark", w.mark(), before)
		clear(w.damaged)
		g.do(copyJob)
		w.wantCopies(alice, m)
		g.wantLogged("unreadable", 0)
	})
}

func TestHundredsOfUnreadableEntriesAreAnOutage(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		damage := func(count int) {
			for range count {
				w.damaged[w.send(alice).offset()] = true
			}
			w.writeBarrier(0)
			w.grow(stream / 2)
		}
		damage(256)
		g.do(copyJob)
		damage(1)
		w.wantError(g.run(copyJob), errDamaged)
		pass(time.Minute)
		listed, _ := w.listed(alice)
		w.consume(alice, listed[255])
		g.do(copyJob) // the old ones no longer count
	})
}

func TestMessagesThatRetentionRemovesDuringARoundAreReportedAndTheOthersCopied(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		gone, kept := w.sendMany(2, only(alice)), w.send(alice)
		w.grow(stream / 2)
		w.before("SegmentsIn", func() { w.removeUpTo(gone[0]) })
		g.do(copyJob)
		w.wantCopies(alice, kept)
		w.wantLosses("unread/w=2")
		g.wantLogged("unreadable", 0)
	})
}

func TestRoundReadsListsInTheOrderOfTheLog(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		sent := map[string][]message{}
		for range 3 {
			for i, m := range w.sendMany(6, func(i int) string { return []string{alice, broadcast, bob}[i%3] }) {
				sent[fmt.Sprint(i%3)] = append(sent[fmt.Sprint(i%3)], m)
			}
		}
		w.writeBarrier(0)
		w.grow(stream / 2)
		calls := w.callsDuring(func() { g.do(copyJob) })
		w.want("the reads of the log", countOf(calls, logPick), 3)
		w.wantCopies(alice, sent["0"]...)
		w.wantCopies(bob, sent["2"]...)
		w.wantCopies(broadcast)
	})
}

// The next envelope belongs to another receiver, who must be the only one to get it.
func TestCorruptEnvelopeIsNotReplacedByItsNeighbour(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		both := w.write(envelope.Envelope{Topic: alice}, envelope.Envelope{Topic: bob})
		w.writeBarrier(0)
		w.garbled[both[0].offset()] = true
		g.copyAll()
		w.wantCopies(alice)
		w.wantCopies(bob, both[1])
	})
}

func TestLastMessageOfAFullEntryIsCountedCopiedOrReported(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		gone := w.sendFullEntry(alice)
		kept := w.sendFullEntry(bob)
		w.want("the count", g.recount(), sizeOf(gone...)+sizeOf(kept...))
		w.grow(stream / 2)
		w.before("SegmentsIn", func() { w.removeUpTo(gone[0]) })
		g.do(copyJob)
		w.wantCopies(bob, kept...)
		w.wantLosses("unread/w=1024")
		w.nack(bob, kept[1023])
		w.want("the count of a retry", g.recount(), kept[1023].size)
	})
}
