package keeper_test

import (
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

func TestMoreListsAndRetriesThanAPageHolds(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start(withQuota(1 << 30))
		unread := w.sendMany(1100, numbered)
		retries, lastRetry := w.sendMany(4100, only(alice)), w.send(bob)
		w.nack(alice, retries...)
		w.nack(bob, lastRetry)
		total := sizeOf(unread...) + sizeOf(retries...) + lastRetry.size
		w.want("the count", g.recount(), total)
		w.grow(stream / 2)
		before := w.mark()
		for _, succeeding := range []int64{0, 4} { // the first page of the lists fails, and then that of the retries
			var failed atomic.Value
			w.setFault(storetest.Only("AddCopies", failCall(succeeding+1, false, &failed)))
			w.wantError(g.run(copyJob), storetest.ErrFault)
			w.want("the mark after a failed page", w.mark(), before)
		}
		w.setFault(nil)
		g.do(copyJob)
		copied, err := w.store.CopyBytes(w.t.Context())
		w.must(err)
		w.want("the size of the copies", copied, total)
	})
}

func TestSweepReachesEveryHolderAndRestsIfThereAreMany(t *testing.T) {
	for holders, intervals := range map[int]int{1000: 1, 10_000: 3} {
		inVirtualTime(t, func(w *world) {
			g := w.start()
			list := make([]store.Copy, holders)
			for i := range list {
				list[i] = store.Copy{Address: numbered(i), Position: 1 << 20}
			}
			w.must(w.store.AddCopies(w.t.Context(), w.logRef(), list))
			last := numbered(holders - 1)
			w.consume(last, 1<<20)
			g.do(sweepJob)
			w.wantCopies(last)
			passed := 1
			for ; passed < 100 && len(w.callsDuring(func() { g.do(sweepJob) })) == 0; passed++ {
			}
			w.want("the intervals until the next sweep", passed, intervals)
		})
	}
}

func TestCountRemembersABoundedNumberOfConsumers(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.sendMany(1<<14+1, numbered)
		g.recount()
		last := all[len(all)-1]
		w.consume(numbered(len(all)-1), last.position)
		pass(checkInterval)
		var figure int64
		calls := w.callsDuring(func() { figure = g.figure() })
		w.want("the figure", figure, sizeOf(all...)-last.size)
		w.want("the first call, which begins a count", calls[0], "Forwarders")
	})
}

func TestListsAreHandledInBoundedGroups(t *testing.T) {
	inVirtualTime(t, func(w *world) {
		g := w.start()
		all := w.sendMany(16<<10+2000, only(alice))
		w.forgetSizes(alice)
		calls := w.callsDuring(func() { w.want("the count", g.recount(), sizeOf(all...)) })
		w.want("the groups", countOf(calls, "SetSizes"), 2)
	})
}
