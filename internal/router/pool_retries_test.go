package router

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/retry"
)

// aloneAndAmong runs a test with two workers on one gateway, and on two.
func aloneAndAmong(t *testing.T, test func(here, there *world)) {
	t.Helper()
	t.Run("alone", func(t *testing.T) {
		w := setup(t)
		test(w, w)
	})
	t.Run("among", func(t *testing.T) {
		ps := together(t, 2)
		test(ps.list[0].world, ps.list[1].world)
	})
}

func TestRetryPrefersAnotherWorker(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, good := w.agent("a", client(0)), w.worker("good", client(0))
	a.send(workersTopic, "long", "")
	good.wants("long")
	bad := w.worker("bad", client(0))
	a.send(workersTopic, "x", "")
	bad.nack(bad.id("x"))
	good.wants("x")
	bad.wantsNothing()
}

// A broken worker is always idle, so it would use up the attempts of a whole backlog.
func TestLastAttemptWaitsForAHealthyWorker(t *testing.T) {
	t.Parallel()
	aloneAndAmong(t, func(here, there *world) {
		a, good := here.agent("a", client(0)), there.worker("good", client(1))
		a.send(workersTopic, "long", "")
		id := good.id("long")
		bad := here.worker("bad", client(0))
		const n = 50
		for range n {
			a.send(workersTopic, "x", "")
		}
		for range (maxAttempts - 1) * n {
			bad.nack(bad.id("x"))
		}
		a.send(workersTopic, "next", "")
		bad.wants("next")
		good.wantsNothing()
		for range n {
			good.ack(id)
			id = good.id("x")
		}
	})
}

func TestRestartsOfWorkersCostNoAttempts(t *testing.T) {
	t.Parallel()
	aloneAndAmong(t, func(here, there *world) {
		a, worker := here.agent("a", client(0)), here.worker("first", client(0))
		a.send(workersTopic, "x", "")
		for i := range 2 * maxAttempts {
			if m := worker.message(); m.GetRedelivered() != (i > 0) || m.GetFailedAttempts() != 0 {
				here.t.Errorf("after %d restarts: %v", i, m)
			}
			old := worker
			worker, here, there = there.worker(fmt.Sprint(i), client(0)), there, here
			old.end([]retry.End{retry.Closed, retry.Interrupted}[i%2])
		}
	})
}
