package keeper_test

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

func (w *world) wantListed(key string, want ...message) {
	w.t.Helper()
	listed, _ := w.listed(key)
	w.want("the listed messages of "+key, listed, positionsOf(want...))
}

func (g *gateway) hasListed(key string, position int64) bool {
	g.w.t.Helper()
	listed, err := g.HasListed(g.w.t.Context(), key, position)
	g.w.must(err)
	return listed
}

func TestListingHasEachMatchOfItsRangeOnce(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.sendMany(7, only(broadcast))
		w.send(bob)
		original := w.write(envelope.Envelope{Topic: broadcast, MessageID: "id"}, envelope.Envelope{Topic: broadcast, MessageID: "id"})[0]
		list := func(first, last int64) {
			w.must(g.List(w.t.Context(), route.Key, store.Range{First: first, Last: last}, sentTo(broadcast)))
		}
		list(all[1].position, all[2].position)
		list(all[4].position, all[4].position)
		w.wantListed(route.Key, all[1], all[2], all[4])
		w.want("what is covered", []bool{g.hasListed(route.Key, all[2].position), g.hasListed(route.Key, all[3].position)}, []bool{true, false})

		list(0, 1<<40)
		w.wantListed(route.Key, append(all, original)...)
		w.want("what is covered", []bool{g.hasListed(route.Key, g.Log.Tail()), g.hasListed(route.Key, g.Log.Tail()+1)}, []bool{true, false})
		w.want("the scans of a listed range", countOf(w.callsDuring(func() { list(0, 1<<40) }), logScan), 0)
	})
}

func TestListingsAreBoundedInSizeAndDelay(t *testing.T) {
	type scan struct {
		messages int
		// each is the time that a match takes.
		each  time.Duration
		sizes []int
	}
	eachCase(t, map[string]scan{
		"by messages": {2049, 0, []int{1024, 1024, 1}},
		"by time":     {7, 250 * time.Millisecond, []int{3, 3, 1}},
	}, func(w *world, c scan) {
		g := w.start()
		w.sendMany(c.messages, only(broadcast))
		w.must(g.List(w.t.Context(), route.Key, store.Range{Last: g.Log.Tail()}, func(*envelope.View) bool {
			time.Sleep(c.each)
			return true
		}))
		var sizes []int
		for _, row := range w.lists(route.Key) {
			messages, err := backlog.Decode(row.Data, row.Sizes)
			w.must(err)
			sizes = append(sizes, len(messages))
		}
		w.want("the sizes of the listings", sizes, c.sizes)
	})
}

func TestSlowScanWithoutMatchesWritesOnce(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		w.sendMany(5, only(broadcast))
		calls := w.callsDuring(func() {
			w.must(g.List(w.t.Context(), route.Key, store.Range{Last: g.Log.Tail()}, func(*envelope.View) bool {
				time.Sleep(time.Second)
				return false
			}))
		})
		w.want("the writes", countOf(calls, "AddListing"), 1)
	})
}

// A listing that covered a removed part would hide the loss of its messages.
func TestListingDoesNotCoverWhatRetentionHasRemoved(t *testing.T) {
	for _, during := range []bool{false, true} {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			gone, kept := w.send(broadcast), w.send(broadcast)
			w.writeBarrier(0)
			if during {
				w.before(logScan, func() { w.removeUpTo(gone) })
			} else {
				w.removeUpTo(gone)
				g.findFirst()
			}
			g.list(route, broadcast)
			w.wantListed(route.Key, kept)
			w.want("whether the removed message is covered", g.hasListed(route.Key, gone.position), false)
		})
	}
}

func TestTwoGatewaysMayListTheSameRange(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g, other := w.start(), w.start()
		all := w.sendMany(3, only(broadcast))
		w.before("AddListing", func() {
			w.must(other.List(w.t.Context(), route.Key, store.Range{First: all[1].position, Last: all[1].position}, sentTo(broadcast)))
		})
		g.list(route, broadcast)
		w.wantListed(route.Key, all...)
	})
}

func TestListingPassesADamagedEntryAndReportsIt(t *testing.T) {
	for damaged := range 3 {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			all := []message{w.send(broadcast), w.send(broadcast), w.send(broadcast)}
			w.writeBarrier(0)
			w.damaged[all[damaged].offset()] = true
			r := store.Range{First: all[0].position, Last: g.Log.Tail()}
			for attempts := 0; g.List(w.t.Context(), route.Key, r, sentTo(broadcast)) != nil && attempts < 10; attempts++ {
			}
			w.wantListed(route.Key, append(all[:damaged:damaged], all[damaged+1:]...)...)
			w.wantLosses("unlisted/=1")
		})
	}
}

func TestDamagedEntryIsReportedAlthoughTheStoreFailsOnce(t *testing.T) {
	for _, method := range []string{"AddLosses", "AddListing"} {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			damaged, kept := w.send(broadcast), w.send(broadcast)
			w.damaged[damaged.offset()] = true
			w.setFault(storetest.Only(method, storetest.FailNext(1, false)))
			r := store.Range{First: damaged.position, Last: g.Log.Tail()}
			w.wantError(g.List(w.t.Context(), route.Key, r, sentTo(broadcast)), storetest.ErrFault)
			w.must(g.List(w.t.Context(), route.Key, r, sentTo(broadcast)))
			w.wantListed(route.Key, kept)
			w.want("whether a loss is recorded after a failure of "+method, len(w.losses()), 1)
		})
	}
}

func TestListingReadsSingleEntriesWhileScansFail(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.sendMany(3, only(broadcast))
		w.send(broadcast)
		w.setFault(storetest.Only(logScan, storetest.Unavailable))
		w.wantError(g.List(w.t.Context(), route.Key, store.Range{First: all[1].position, Last: g.Log.Tail()}, sentTo(broadcast)), storetest.ErrFault)
		w.wantListed(route.Key, all[1:]...)
		w.want("whether the next entry is covered", g.hasListed(route.Key, history.EndOf(all[0].offset())+1), false)
		w.wantLosses()
	})
}

func TestListingCoversNothingDuringAnOutageOfTheLog(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		m := w.send(broadcast)
		w.writeBarrier(0)
		w.log.Refuse(true)
		calls := w.callsDuring(func() {
			err := g.List(w.t.Context(), route.Key, store.Range{First: m.position, Last: g.Log.Tail()}, sentTo(broadcast))
			w.want("whether it fails", err != nil, true)
		})
		w.want("the listings", countOf(calls, "AddListing"), 0)
		w.wantLosses()
	})
}

func TestListingEndsWithItsContextAndNeedsAVerifiedIndex(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.open()
		all := []message{w.send(broadcast), w.send(broadcast)}
		whole := store.Range{Last: g.Log.Tail()}
		w.wantError(g.List(w.t.Context(), route.Key, whole, sentTo(broadcast)), backlog.ErrUnverified)
		w.flush()
		ctx, cancel := context.WithCancel(w.t.Context())
		w.before(logScan, cancel)
		w.wantError(g.List(ctx, route.Key, whole, sentTo(broadcast)), context.Canceled)
		w.want("whether a message is covered", g.hasListed(route.Key, all[1].position), false)
		g.list(route, broadcast) // it needs no copy mark
		w.setFault(storetest.Unavailable)
		listed, _ := g.HasListed(w.t.Context(), route.Key, all[1].position)
		w.want("whether a failed lookup finds it covered", listed, false)
	})
}

func TestListingBelowTheCopyMarkIsCopiedAtOnce(t *testing.T) {
	type listing struct {
		to string
		// offset is the distance of its beginning from the copied position.
		offset int64
		round  bool
	}
	eachCase(t, map[string]listing{
		"it begins at the mark":    {broadcast, 0, true},
		"it begins after the mark": {broadcast, 1, false},
		"it has no match":          {"nothing", 0, false},
	}, func(w *world, c listing) {
		g := w.start()
		g.copyAll()
		w.send(broadcast)
		w.must(g.List(w.t.Context(), route.Key, store.Range{First: w.mark().Copied.Position + c.offset, Last: g.Log.Tail()}, sentTo(c.to)))
		w.want("whether a round runs", len(w.callsDuring(func() { g.do(copyJob) })) > 0, c.round)
	})
}
