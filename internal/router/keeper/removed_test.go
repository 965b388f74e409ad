package keeper_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// readRemoved reads as a consumer does, from a position up to the beginning of the log. It returns the position of each
// copy, and "gap@POSITION" for each gap notice.
func (g *gateway) readRemoved(key string, after int64) (seen []string, err error) {
	first, err := g.Log.FindFirst(g.w.t.Context())
	for err == nil && after+1 < first {
		page, err := g.Read(g.w.t.Context(), key, after, first)
		if err != nil {
			return seen, err
		}
		for _, c := range page.Copies {
			seen = append(seen, fmt.Sprint(c.Position))
		}
		if page.Lost != backlog.None {
			seen = append(seen, fmt.Sprint("gap@", page.Lost))
		}
		if page.UpTo <= after || page.UpTo >= first {
			g.w.t.Fatalf("the page after %d ends at %d, and the log begins at %d", after, page.UpTo, first)
		}
		after = page.UpTo
	}
	return seen, err
}

func (g *gateway) wantRead(key string, after int64, want ...string) {
	g.w.t.Helper()
	seen, err := g.readRemoved(key, after)
	g.w.must(err)
	g.w.want("what "+key+" reads", seen, want)
}

func copyOf(m message) string { return fmt.Sprint(m.position) }
func gapAt(m message) string  { return fmt.Sprint("gap@", m.position) }

func (w *world) addCopies(key string, list ...message) {
	w.t.Helper()
	for _, m := range list {
		c := store.Copy{Address: key, Position: m.position, Workspace: "w", SentMS: time.Now().UnixMilli(), Envelope: m.raw}
		w.must(w.store.AddCopies(w.t.Context(), w.logRef(), []store.Copy{c}))
	}
}

// The patterns have "c" for a message with a copy, and "-" for one without.
func TestReaderGetsEachCopyInOrderAndOneGapForEachRunOfLostMessages(t *testing.T) {
	for bits := range 1 << 4 {
		pattern := strings.NewReplacer("0", "-", "1", "c").Replace(fmt.Sprintf("%04b", bits))
		for _, oneList := range []bool{true, false} {
			inVirtualTime(t, func(w *world) {
				g := w.start()
				var all []message
				for !oneList && len(all) < len(pattern) {
					all = append(all, w.send(alice))
					w.flush()
				}
				if oneList {
					all = w.sendMany(len(pattern), only(alice))
				}
				w.addCopies(bob, w.send(bob))
				w.removeAll()
				w.send(alice)
				var want []string
				for i, m := range all {
					switch {
					case pattern[i] == 'c':
						w.addCopies(alice, m)
						want = append(want, copyOf(m))
					case i == 0 || pattern[i-1] == 'c':
						want = append(want, gapAt(m))
					}
				}
				g.wantRead(alice, backlog.None, want...)
				w.want(pattern+": whether a loss is recorded", len(w.losses()) > 0, strings.Contains(pattern, "-"))
			})
		}
	}
}

func TestReaderGetsNoGapForWhatItHasPassedOrTheLogStillHas(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		passed, copied := w.sendMany(2, only(alice)), w.send(alice)
		w.send(alice)
		w.addCopies(alice, copied)
		w.removeUpTo(copied)
		g.wantRead(alice, passed[1].position, copyOf(copied))
		g.wantRead(alice, passed[0].position, gapAt(passed[1]), copyOf(copied))
	})
}

func TestLossAtTheLastRemovedPositionIsAGap(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.sendMany(3, only(alice))
		for _, after := range []int64{backlog.None, all[0].position - 1} {
			page, err := g.Read(w.t.Context(), alice, after, all[1].position)
			w.must(err)
			w.want("the gap and the end of the page", []int64{page.Lost, page.UpTo}, positionsOf(all[0], all[0]))
		}
	})
}

func TestLossIsFoundBehindManyLists(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := append(w.sendMany(1024, only(broadcast)), w.send(broadcast))
		for i, m := range all {
			row := backlog.Encode(alice, []backlog.Sized{{Message: backlog.Message{Position: m.position, Duplicate: i < 1024}, Bytes: 1}})
			row.First, row.Last = m.position, m.position
			w.must(w.store.AddListing(w.t.Context(), w.logRef(), row))
		}
		w.removeAll()
		g.wantRead(alice, backlog.None, gapAt(all[1024]))
	})
}

func TestExpiryEndsInSilenceOnlyIfTheSenderHasAskedForIt(t *testing.T) {
	type expiry struct{ byRetention, unmeasured, gap bool }
	eachCase(t, map[string]expiry{
		"the sender's time to live": {},
		"the address's retention":   {byRetention: true, gap: true},
		"the list does not say":     {unmeasured: true, gap: true},
	}, func(w *world, c expiry) {
		g := w.start()
		m := w.write(envelope.Envelope{Topic: alice, ExpiresAtMS: time.Now().UnixMilli() - 1, ByRetention: c.byRetention})[0]
		if c.unmeasured {
			w.forgetSizes(alice)
		}
		w.removeAll()
		var want []string
		if c.gap {
			want = append(want, gapAt(m))
		}
		g.wantRead(alice, backlog.None, want...)
	})
}

func TestMalformedListIsAGap(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.addMalformed(alice, 5, 9)
		w.removeAll()
		g.wantRead(alice, backlog.None, "gap@5")
		g.wantRead(alice, 6, "gap@7")
	})
}

func TestPartThatNoIndexListsIsAGapForEveryReader(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.sendMany(6, only(broadcast))
		w.addCopies(alice, all[0], all[2], all[5])
		w.removeAll()
		gap := store.IndexGap{Reason: store.GapRetention, First: all[2].position, Last: all[3].position}
		w.setGap(gap)
		g.wantRead(alice, backlog.None, copyOf(all[0]), copyOf(all[2]), gapAt(all[3]), copyOf(all[5]))
		g.wantRead(bob, backlog.None, gapAt(all[2]))
		g.wantRead(bob, all[2].position, gapAt(all[3]))
		g.wantRead(bob, all[3].position)
		gap.Reason = store.GapDamaged
		w.setGap(gap)
		g.wantRead(bob, backlog.None)
	})
}

func TestReplayedPartWithoutAListingIsAGap(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.finished(alice, 2)
		w.replay(alice, all[0])
		w.must(g.List(w.t.Context(), alice, store.Range{First: all[0].position, Last: all[1].position - 1}, sentTo(alice)))
		w.addCopies(alice, all[0])
		w.removeAll()
		g.wantRead(alice, all[0].position-1, copyOf(all[0]), gapAt(all[1]))
		g.wantRead(alice, all[1].position)
	})
}

// The lists may lack messages, and the reader would then miss its gap notice.
func TestReaderWaitsWhileTheStoreIsBehindThisGatewaysIndex(t *testing.T) {
	type restore struct{ generations, positions int64 }
	eachCase(t, map[string]restore{"an older index": {positions: -1}, "another generation": {generations: 1}}, func(w *world, c restore) {
		g := w.start()
		w.send(alice)
		first := w.removeAll()
		w.flush()
		from, err := w.store.IndexMark(w.t.Context(), 0)
		w.must(err)
		to := from
		to.Generation, to.Position = from.Generation+c.generations, first-1+c.positions
		_, err = w.store.AdvanceIndex(w.t.Context(), from, to, nil, nil, from.Position)
		w.must(err)
		_, err = g.Read(w.t.Context(), alice, backlog.None, first)
		w.wantError(err, backlog.ErrUnverified)
	})
}

func TestReaderNeedsTheIndexOnlyUpToTheBeginningOfTheLog(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(alice)
		for _, stored := range []bool{false, true} {
			calls := w.callsDuring(func() {
				page, err := g.Read(w.t.Context(), alice, backlog.None, g.Log.Tail()+1)
				w.must(err)
				w.want("the gap", page.Lost, m.position)
			})
			w.want("whether it has stored the index", slices.Contains(calls, "IndexMark"), !stored)
		}
	})
}

func TestEngineOfAllWorkspacesMissesOnlyEventsThatNoEngineHasFinished(t *testing.T) {
	for _, measured := range []bool{true, false} {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			w.consume(allEvents, 1)
			w.send(events)
			w.write(envelope.Envelope{Topic: "event::x", ExpiresAtMS: 1, Workspace: "x"})
			copied, alsoDone := w.write(envelope.Envelope{Topic: "event::y"})[0], w.send(events)
			lost := w.write(envelope.Envelope{Topic: "event::x"})[0]
			w.addCopies("event::y", copied)
			w.addCopies(alice, w.send(alice))
			g.list(route, events)
			w.consume(events, alsoDone.position)
			if !measured {
				w.forgetSizes(allEvents)
			}
			w.removeAll()
			g.wantRead(allEvents, 1, copyOf(copied), gapAt(lost))
		})
	}
}

func TestScanOfRemovedMessagesVisitsTheUnconsumedCopies(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.sendMany(300, only(alice))
		all[1].raw, all[2].raw = nil, []byte{0xff} // withdrawn, and malformed
		w.addCopies(alice, all...)
		w.addCopies(alice, w.send(alice))
		w.consume(alice, all[0].position)
		w.removeUpTo(all[0])
		for _, limit := range []int{1000, 2} {
			var seen []int64
			w.must(g.ScanRemoved(w.t.Context(), alice, func(v *envelope.View, position int64) bool {
				seen = append(seen, position)
				return string(v.Topic) == alice && len(seen) < limit
			}))
			w.want("the visited messages", seen, positionsOf(all[3:min(3+limit, len(all))]...))
		}
	})
}
