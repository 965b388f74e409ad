package router

import (
	"maps"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// check verifies that every job was acked, and that every redelivery was flagged. It returns their
// number.
func (y *tally) check(t *testing.T, n int) (again int) {
	t.Helper()
	y.mu.Lock()
	defer y.mu.Unlock()
	if len(y.acked) != n {
		t.Errorf("%d of %d messages were acknowledged", len(y.acked), n)
	}
	for text, times := range y.times {
		if y.clean[text] > 1 {
			t.Errorf("%s was delivered %d times, %d of them not flagged", text, times, y.clean[text])
		}
		again += times - 1
	}
	return again
}

// No job is lost, and redeliveries are flagged (delivery rule T3).
func TestRedisLosesItsState(t *testing.T) {
	for name, lose := range map[string]func(ps *peers){
		"flushed":   func(ps *peers) { ps.raw.FlushAll(ps.t.Context()) },
		"restarted": func(ps *peers) { ps.server.Kill(); ps.server.Start() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			ps := together(t, 2)
			a := ps.list[0]
			y := ps.startWorkers(16)
			from := a.agent("a", client(0))
			const n = 3000
			for i := range 3 {
				flood(from, i*n/3, n/3)
				if i == 1 {
					testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() > n/3 })
					lose(ps)
				}
			}
			testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() == n })
			t.Logf("%d were redelivered", y.check(t, n))
			testwait.Eventually(a.t, "no job is open", func() bool { return ps.open() == 0 })
		})
	}
}

// The two gateways notice the new log at different times.
func TestPoolSurvivesARecreatedLogOnTwoGateways(t *testing.T) {
	t.Parallel()
	ps := together(t, 2)
	a := ps.list[0]
	y := ps.startWorkers(4)
	from := a.agent("a", client(0))
	for i := range 20 {
		flood(from, i, 1)
		a.settled() // an entry each
	}
	testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() == 20 })
	testwait.Eventually(a.t, "no job is open", func() bool { return ps.open() == 0 })
	a.log.Lose(0, 0)
	flood(from, 100, 20)
	testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() == 40 })
	y.check(t, 40)
}

// A floor beyond the end of the log belongs to a log that no longer exists.
func TestFloorBeyondTheLogIsLowered(t *testing.T) {
	t.Parallel()
	w := setup(t)
	keep := func(*store.PoolState, store.PoolRetries) error { return nil }
	if err := w.store.ChangePool(t.Context(), tasks, &store.PoolState{Floor: 1 << 40, Durable: true}, keep); err != nil {
		t.Fatal(err)
	}
	a := w.agent("a", client(0))
	a.send(tasks, "before the worker", "r")
	a.answer()
	worker := w.worker("1", client(0))
	a.send(tasks, "after", "")
	worker.wants("before the worker", "after")
}

// A second gateway that finds the same loss resets the index again, after the first has delivered new jobs.
func TestJobsThatALateResetRepeatsAreFlagged(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, c := w.agent("a", client(0)), w.consumer(workersTopic, "c", durable)
		a.stores(workersTopic, "lost")
		c.consumes("lost")
		a.losesLog(0)
		a.stores(workersTopic, "done")
		c.consumes("done")

		mark, err := w.store.IndexMark(t.Context(), 0)
		if err != nil {
			t.Fatal(err)
		}
		again := store.IndexMark{Generation: mark.Generation + 1, Resetting: true, Position: mark.Gap.First - 1, Origin: mark.Origin, Gap: mark.Gap}
		again.Gap.AtMS = time.Now().UnixMilli()
		if _, err := w.store.AdvanceIndex(t.Context(), mark, again, nil, nil, backlog.None); err != nil {
			t.Fatal(err)
		}
		time.Sleep(30 * time.Second)
		a.stores(workersTopic, "new")

		flagged := map[string]bool{}
		for _, m := range c.arrived(10 * time.Second) {
			flagged[string(m.GetPayload())] = m.GetRedelivered()
		}
		if want := map[string]bool{"done": true, "new": false}; !maps.Equal(flagged, want) {
			t.Errorf("the flags are %v, want %v", flagged, want)
		}
	})
}
