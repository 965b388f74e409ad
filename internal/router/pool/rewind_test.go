package pool_test

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// reset voids the stored positions after to, as the backlog index does after a loss.
func (w *world) reset(to int64) {
	w.t.Helper()
	mark := store.IndexMark{Generation: 2, Resetting: true, Gap: store.IndexGap{Reason: store.GapRecreated, First: to + 1, Last: to + 1}}
	_, err := w.store.AdvanceIndex(w.t.Context(), store.IndexMark{}, mark, nil, nil, 0)
	w.must(err)
	w.must(w.store.ResetIndex(w.t.Context(), mark, func(string) bool { return true }, pool.Lower))
}

// rewind cuts the log back to a position, and notifies the gateways.
func (w *world) rewind(to int64) {
	w.log.locked(func() { w.log.jobs = w.log.jobs[:to] })
	for _, g := range w.all() {
		g.Rewind(func(string) bool { return true }, to)
	}
	w.log.locked(func() { w.log.generation = 2 })
}

// Delivery rule C11.
func TestLateOutcomeOfALostJobDoesNotConcernItsSuccessor(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		one := g.join("one")
		w.send("kept", "lost", "lost retry")
		one.nack("lost retry", time.Second)
		one.gets(moment, "kept", "lost", "lost retry")
		w.reset(1)
		w.wantOpen(1, 0)
		w.rewind(1)
		w.send("b", "c")
		one.gets(time.Minute, "b", "c")
		if len(one.gaps) != 1 || one.gaps[0].Reason != store.GapRecreated || one.gaps[0].First != 2 {
			t.Errorf("the gaps are %+v", one.gaps)
		}
		one.ack("lost")
		w.wantOpen(3, 0)
		one.end(retry.Closed)
		g.join("two").gets(0, "kept*", "b*", "c*")
	})
}

// Delivery rule C11.
func TestGatewayThatMissedAResetClaimsNothing(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		k := w.start().join("one")
		w.send("lost")
		k.gets(0, "lost")
		k.ack("lost")
		w.wantOpen(0, 0)
		w.reset(0)
		w.send("lost too")
		if k.gets(time.Minute); w.state().Floor != 0 {
			t.Errorf("the floor is %d", w.state().Floor)
		}
		w.rewind(0)
		w.send("a")
		k.gets(time.Second, "a")
	})
}

// Delivery rule C11.
func TestClaimIsStoredWithAWitness(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		w.start().join("one")
		w.send("a", "b")
		if got, err := w.store.Witnesses(t.Context(), 0); !slices.Equal(got, []store.Witness{{Reader: 1, Position: 2}}) || err != nil {
			t.Errorf("the witnesses are %+v, %v", got, err)
		}
	})
}

// Delivery rule C12.
func TestGapNoticeIsPendingUntilAWorkerHasIt(t *testing.T) {
	for name, leaves := range map[string]bool{"and stays": false, "and leaves": true} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				g := w.start()
				lost, k := g.join("lost", prefetch(pool.Prefetch{})), g.join("one")
				w.send("lost")
				w.reset(0)
				w.rewind(0)
				w.send("a")
				lost.end(retry.Lost)
				if k.gets(time.Minute, "lost", "a"); w.state().RewoundMS == 0 {
					t.Fatal("the notice has ended, although no client has confirmed a later job")
				}
				if k.ack("a"); leaves {
					k.end(retry.Closed)
				}
				if w.pass(moment); w.state().RewoundMS != 0 {
					t.Error("the notice is still pending")
				}
			})
		})
	}
}

// The floor is stored without a witness.
func TestFloorBeyondTheLogIsLowered(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		w.send("before the gateway")
		g := w.start()
		w.must(g.Adopt(w.t.Context(), store.PoolState{Address: address, Floor: 100}, []store.Retry{{Position: 50}}))
		w.send("a")
		g.join("one").gets(time.Second, "a")
		w.wantOpen(1, 0)
	})
}
