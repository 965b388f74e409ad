package pool_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// Delivery rule T1.
func TestGatewayClaimsOnlyWhatItsWorkersCanTake(t *testing.T) {
	for name, limit := range map[string]option{"window": window(2), "prefetch": prefetch(pool.Prefetch{Jobs: 2})} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				one := w.start().join("one", limit)
				w.send(numbered(30)...)
				one.gets(time.Minute, "0", "1")
				w.wantOpen(2, 0)
				if read := w.log.readers[0].Position(); w.state().Floor != 2 || read > 2+8 {
					t.Errorf("the floor is %d, and a queue of 8 has read %d jobs", w.state().Floor, read)
				}
				one.ack("1")
				one.gets(0, "2")
				w.wantOpen(2, 0)
				w.start().join("two").gets(moment, numbered(30)[3:]...)
			})
		})
	}
}

// Delivery rule T1.
func TestEachJobGoesToOneWorker(t *testing.T) {
	onOneAndTwoGateways(t, func(t *testing.T, w *world, here, there *gateway) {
		one, two := here.join("one", window(3)), there.join("two", window(3))
		w.send(numbered(60)...)
		got := w.drain(one, two)
		if w.wantEachOnce(got, numbered(60)); len(got[0]) != 30 {
			t.Errorf("equal workers got %d and %d jobs", len(got[0]), len(got[1]))
		}
		w.wantOpen(0, 0)
	})
}

// Both workers have room for all jobs (delivery rule T1).
func TestLeastLoadedWorkerGetsTheJob(t *testing.T) {
	onOneAndTwoGateways(t, func(t *testing.T, w *world, here, there *gateway) {
		busy := here.join("busy")
		w.send("a", "b", "c")
		busy.gets(0, "a", "b", "c")
		idle := there.join("idle")
		for _, text := range numbered(3) {
			w.send(text)
			idle.gets(0, text)
		}
		w.send(numbered(40)...)
		if n, m := len(busy.arrived()), len(idle.arrived()); n+m != 40 || min(n, m) < 10 {
			t.Errorf("equal workers got %d and %d of 40 jobs", n, m)
		}
	})
}

// A leaving worker has the lowest load (delivery rule T1).
func TestLeavingWorkerBlocksNoOther(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		g.join("one").box.OnlyAnswers()
		two := g.join("two")
		w.send("a", "b", "c")
		two.gets(0, "a", "b", "c")
	})
}

func TestOrderedWorkerGetsOneJobOfEachSender(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		k := w.start().join("one", prefetch(pool.Prefetch{Jobs: 4, OnePerSender: true}))
		w.send("a1", "a2", "a3")
		w.log.append("ag::w::i::other", "b1")
		w.send("a4")
		k.gets(time.Second, "a1", "b1")
		w.wantOpen(2, 2)
		for i := 1; i < 4; i++ {
			k.ack(fmt.Sprint("a", i))
			k.gets(0, fmt.Sprint("a", i+1))
		}
	})
}

func TestJobsWaitForRoomInTheMailbox(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		k := w.start().join("one", func(_ *pool.WorkerOptions, o *delivery.Options) { o.QueueBytes = 1000 })
		k.blocked = true
		texts := []string{strings.Repeat("a", 600), strings.Repeat("b", 600), strings.Repeat("c", 600)}
		w.send(texts...)
		k.blocked = false
		k.gets(moment, texts...)
	})
}

func TestObsoleteJobIsDiscarded(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		k := w.start().join("one")
		w.send("a", "expired", "b")
		k.gets(0, "a", "b")
		if w.wantOpen(2, 0); w.log.discarded != 1 {
			t.Errorf("%d jobs were discarded", w.log.discarded)
		}
	})
}

// No job is delivered before the store has its claim (delivery rule T2).
func TestPoolWaitsForAnUnavailableStore(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		k := g.join("one")
		w.store.SetFault(storetest.Unavailable)
		w.send("a", "b")
		if _, err := g.tryJoin("two"); !errors.Is(err, storetest.ErrFault) {
			t.Errorf("a join without the store: %v", err)
		}
		k.gets(time.Minute)
		w.store.SetFault(nil)
		k.gets(time.Second, "a", "b")
		if n := g.status().Workers; n != 1 {
			t.Errorf("the pool has %d workers", n)
		}
	})
}

// Delivery rule T2.
func TestRoundsWithUnknownOutcomeLoseAndRepeatNothing(t *testing.T) {
	onOneAndTwoGateways(t, func(_ *testing.T, w *world, here, there *gateway) {
		one, two := here.join("one", window(3)), there.join("two", window(3))
		rounds := 0
		w.store.SetFault(storetest.Only("ChangePool", func(method string, run func() error) error {
			var n int
			w.locked(func() { rounds, n = rounds+1, rounds })
			if n%3 == 0 {
				return storetest.FailNext(1, n%2 == 0)(method, run)
			}
			return run()
		}))
		w.send(numbered(100)...)
		got := w.drain(one, two)
		w.store.SetFault(nil)
		got = append(got, w.drain(one, two)...)
		for _, texts := range got {
			for i := range texts { // a claim whose reply was lost counts as delivered
				texts[i] = strings.TrimSuffix(texts[i], "*")
			}
		}
		w.wantEachOnce(got, numbered(100))
		w.wantOpen(0, 0)
	})
}

func TestNewJobsWaitAtTenThousandRetries(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		retries := make([]store.Retry, retry.MaxPending)
		for i := range retries {
			retries[i] = store.Retry{Position: uint64(i + 1), DueMS: time.Now().Add(time.Hour).UnixMilli()}
		}
		retries[0].DueMS = time.Now().Add(2 * time.Second).UnixMilli()
		w.send(slices.Repeat([]string{"old"}, len(retries))...)
		g := w.start()
		w.must(g.Adopt(w.t.Context(), store.PoolState{Address: address, Floor: w.log.Tail()}, retries))
		k := g.join("one")
		w.send("new")
		k.gets(time.Second)
		k.gets(time.Second, "old", "new")
	})
}
