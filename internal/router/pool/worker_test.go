package pool_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
)

// Delivery rule T3.
func TestAbandonedJobsGoFirst(t *testing.T) {
	onOneAndTwoGateways(t, func(t *testing.T, w *world, here, there *gateway) {
		one := here.join("one", window(2))
		w.send("a", "b", "c", "d")
		two := there.join("two", window(1))
		two.gets(0, "c")
		one.end(retry.Closed)
		for _, step := range [][2]string{{"c", "a*"}, {"a", "b*"}, {"b", "d"}} {
			two.ack(step[0])
			two.gets(moment, step[1])
		}
		if n := there.redelivered.Load(); n != 2 {
			t.Errorf("%d redeliveries were counted", n)
		}
	})
}

// Delivery rule T3.
func TestPollReplacesALostNotice(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		one := w.start().join("one")
		w.send("a")
		two := w.start().join("two")
		w.noticesLost.Store(true)
		one.end(retry.Closed)
		two.gets(4 * time.Second)
		two.gets(time.Second, "a*")
	})
}

// Delivery rule T3.
func TestJobThatWasNeverSentIsNoRedelivery(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		one := g.join("one")
		one.blocked = true
		w.send("a")
		w.wantOpen(1, 0)
		one.end(retry.Lost)
		g.join("two").gets(0, "a")
	})
}

// Delivery rule T3.
func TestRestartsOfWorkersCostNoAttempts(t *testing.T) {
	onOneAndTwoGateways(t, func(_ *testing.T, w *world, here, there *gateway) {
		k := here.join("first", anonymous)
		w.send("a")
		for i := range 2 * maxAttempts {
			next := there.join(fmt.Sprint(i), anonymous)
			k.end([]retry.End{retry.Closed, retry.Interrupted}[i%2])
			next.gets(0, "a*")
			k, here, there = next, there, here
		}
	})
}

// Delivery rule T3.
func TestReleasedJobCostsNoAttempt(t *testing.T) {
	onOneAndTwoGateways(t, func(_ *testing.T, w *world, here, there *gateway) {
		one := here.join("one")
		w.send("long", "a")
		two := there.join("two")
		one.SetPrefetch(pool.Prefetch{Jobs: 1})
		position, err := one.box.Release(one.ids["a"])
		w.must(err)
		one.Release([]uint64{position})
		two.gets(moment, "a*")
		one.gets(time.Minute, "long", "a")
	})
}

// The worker that failed has the lower load (delivery rule T3).
func TestRetryPrefersAnotherWorker(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		good := g.join("good")
		w.send("long")
		bad := g.join("bad")
		w.send("a")
		bad.gets(0, "a")
		bad.nack("a", time.Minute)
		good.gets(time.Minute, "long")
		good.gets(moment, "a*1")
	})
}

// A broken worker is always idle, so it would use up the attempts of a whole backlog (delivery rule T3).
func TestLastAttemptWaitsForAHealthyWorker(t *testing.T) {
	onOneAndTwoGateways(t, func(_ *testing.T, w *world, here, there *gateway) {
		good := there.join("good", window(1))
		w.send("long")
		bad := here.join("bad")
		w.send("a")
		for _, want := range []string{"a", "a*1", "a*2", "a*3"} {
			bad.gets(time.Minute, want)
			bad.nack("a", 0)
		}
		bad.gets(time.Minute)
		w.send("next")
		bad.gets(0, "next")
		good.ack("long")
		good.gets(moment, "long", "a*4")
	})
}

func TestJobStaysClaimedUntilItsDeadLetterIsStored(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		k := w.start().join("one")
		w.send("a")
		for _, want := range []string{"a", "a*1", "a*2", "a*3", "a*4"} {
			k.gets(time.Minute, want)
			k.nack("a", 0)
		}
		k.gets(time.Minute)
		k.end(retry.Closed)
		w.wantOpen(1, 0)
		dead := w.log.deadLetters()
		if len(dead) != 1 || dead[0].Position != 1 || dead[0].Nacks != maxAttempts || dead[0].lastError != "failed" {
			t.Fatalf("the dead letters are %+v", dead)
		}
		dead[0].done()
		w.wantOpen(0, 0)
	})
}

func TestRetryThatTheLogCannotReturn(t *testing.T) {
	for name, c := range map[string]struct {
		err   error
		later []string
	}{
		"is tried again":             {errors.New("unavailable"), []string{"a*"}},
		"is dropped after retention": {pool.ErrGone, nil},
	} {
		t.Run(name, func(t *testing.T) {
			inVirtualTime(t, func(_ *testing.T, w *world) {
				g := w.start()
				one := g.join("one")
				w.send("a")
				one.end(retry.Closed)
				w.log.locked(func() { w.log.fetchErr = c.err })
				two := g.join("two", window(2))
				w.send("b")
				two.gets(5*time.Second, "b")
				w.log.locked(func() { w.log.fetchErr = nil })
				two.gets(time.Second, c.later...)
				w.wantOpen(1+len(c.later), 0)
			})
		})
	}
}

// The client's handler may still be running. It gets its job again even without room.
func TestHeldJobWaitsForItsWorker(t *testing.T) {
	onOneAndTwoGateways(t, func(_ *testing.T, w *world, here, there *gateway) {
		one := here.join("one")
		w.send("long")
		w.pass(time.Minute)
		two := there.join("two")
		one.end(retry.Lost)
		two.gets(4 * time.Second)
		one = there.join("one", prefetch(pool.Prefetch{}))
		one.gets(0, "long*")
		one.end(retry.Lost)
		two.gets(4 * time.Second)
		two.gets(time.Second, "long*")
	})
}

func TestHeldJobStaysHeldIfItsWorkerIsLostBeforeTheRedelivery(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		one := g.join("one")
		w.send("long")
		w.pass(time.Minute)
		two := g.join("two")
		one.end(retry.Lost)
		g.join("one").end(retry.Lost)
		two.gets(4 * time.Second)
		g.join("one", prefetch(pool.Prefetch{})).gets(0, "long*")
	})
}

func TestPoisonJobIsIsolatedAndDeadLettered(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		k := g.join("first")
		w.send("poison", "a")
		k.gets(time.Minute, "poison", "a")
		for i, want := range []string{"poison*", "poison*1", "poison*2", "a*"} {
			k.end(retry.Lost)
			w.pass(5 * time.Second)
			k = g.join(fmt.Sprint(i))
			k.gets(time.Second, want)
		}
		if dead := w.log.deadLetters(); len(dead) != 1 || dead[0].Position != 1 || dead[0].Crashes != 3 {
			t.Errorf("the dead letters are %+v", dead)
		}
	})
}

func TestSuspectDoesNotIdleAWorkerWithALongJob(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		busy := g.join("busy")
		w.send("long")
		killed := g.join("killed")
		w.send("suspect")
		killed.end(retry.Lost)
		busy.gets(15*time.Second, "long")
		w.send("short")
		busy.gets(0, "short")
		busy.ack("short")
		// After a minute the suspect goes first, so that steady traffic cannot starve it.
		busy.gets(time.Minute)
		w.send("late")
		busy.gets(time.Second)
		busy.ack("long")
		busy.gets(0, "suspect*")
		busy.ack("suspect")
		busy.gets(0, "late")
	})
}

// A dead letter without an error would be listed as a crash.
func TestLoweredMaxAttemptsKeepsTheHandlersError(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		old := w.start().join("old")
		w.send("a")
		old.gets(0, "a")
		old.nack("a", time.Minute)
		lowered := *w.settings.Load()
		lowered.Retry.MaxAttempts = 1
		w.settings.Store(&lowered)
		k := w.start().join("new")
		old.end(retry.Closed)
		k.gets(2*time.Minute, "a*1")
		k.nack("a", 0)
		k.gets(time.Minute)
		if dead := w.log.deadLetters(); len(dead) != 1 || dead[0].lastError != "failed" {
			t.Fatalf("the dead letters are %+v", dead)
		}
	})
}
