package router

import (
	"maps"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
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
