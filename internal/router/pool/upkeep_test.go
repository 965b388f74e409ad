package pool_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// Delivery rule T2.
func TestJobsOfADeadGatewayAreRedelivered(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		dead, live := w.start(), w.start()
		one := dead.join("one", anonymous)
		w.send("done", "failed", "running")
		one.ack("done")
		one.nack("failed", 0)
		one.gets(time.Minute, "done", "failed", "running", "failed*1")
		two := live.join("two")
		dead.kill()
		two.gets(4*time.Second, "failed*1", "running*")
		if w.wantOpen(2, 0); live.status().Workers != 1 {
			t.Errorf("the members are %+v", w.state().Members)
		}
	})
}

// Delivery rule T2.
func TestJobsOfADeadGatewayWaitForTheirWorkers(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		dead, live := w.start(), w.start()
		dead.join("returns", window(1))
		w.send("a")
		dead.join("stays offline", window(1))
		w.send("b")
		w.pass(time.Minute)
		other := live.join("other")
		dead.kill()
		returned := live.join("returns", prefetch(pool.Prefetch{}))
		returned.gets(4*time.Second, "a*")
		other.gets(4 * time.Second)
		other.gets(time.Second, "b*")
	})
}

// Delivery rule T2.
func TestUncertainAbsenceEvictsNoGateway(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a, b := w.start(), w.start()
		a.join("one", anonymous)
		w.send("a")
		two := b.join("two")
		a.absent.Store(true) // at one check only
		two.gets(2 * time.Second)
		a.absent.Store(false)
		b.isolated.Store(true)
		two.gets(time.Minute)
		w.wantOpen(1, 0)
	})
}

// Delivery rule T2.
func TestEvictedGatewayTakesBackItsOpenJobs(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a := w.start()
		w.start()
		one := a.join("one", window(3))
		w.send("done", "running", "failed")
		one.gets(0, "done", "running", "failed")
		w.noticesLost.Store(true)
		a.absent.Store(true)
		w.pass(4 * time.Second)
		w.wantOpen(0, 3)
		a.absent.Store(false)
		one.ack("done")
		w.wantOpen(2, 0)
		one.nack("failed", 0)
		one.gets(time.Minute, "failed*1")
		one.ack("running", "failed")
		w.wantOpen(0, 0)
	})
}

// Delivery rule T2.
func TestClosedGatewayLeavesNoClaims(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		k := g.join("one")
		w.send("done", "running")
		k.ack("done")
		k.box.Close()
		k.Leave(retry.Interrupted)
		g.Close(t.Context())
		w.wantOpen(0, 1)
		if _, err := g.tryJoin("late"); err == nil || len(w.state().Members)+len(w.log.readers) > 0 {
			t.Errorf("a late join: %v; members %+v, %d readers", err, w.state().Members, len(w.log.readers))
		}
	})
}

func TestRestoredStoreRepeatsOnlyFinishedJobs(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		k := g.join("one")
		restore := w.store.Backup()
		w.send("done", "running")
		k.ack("done")
		k.gets(moment, "done", "running")
		restore()
		g.Recheck()
		k.gets(time.Second, "done")
		k.ack("done", "running")
		w.drain(k)
		w.wantOpen(0, 0)
	})
}

// The gateway is alive, so no other evicts it.
func TestRestoredClaimsOfAnIdleGatewayBecomeRetries(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		g := w.start()
		k := g.join("one")
		w.send("a")
		restore := w.store.Backup()
		k.ack("a")
		k.end(retry.Closed)
		restore()
		g.Recheck()
		w.pass(2 * time.Second)
		w.wantOpen(0, 1)
	})
}

func TestGraceWindowFollowsOnlyALostWorker(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		keeps := func(after time.Duration, want bool) {
			t.Helper()
			if w.pass(after); g.status().Keeps != want {
				t.Errorf("after %v the status is %+v", after, g.status())
			}
		}
		keeps(time.Minute, false)
		k := g.join("one")
		keeps(0, true)
		k.end(retry.Closed)
		keeps(0, false)
		g.join("one").end(retry.Lost)
		keeps(29*time.Second, true)
		keeps(time.Second, false)

		// No worker can return during an outage, so the window starts again, unless it had ended.
		for _, c := range []struct {
			before time.Duration
			keeps  bool
		}{{0, true}, {90 * time.Second, false}} {
			g.join("one").end(retry.Lost)
			w.pass(c.before)
			g.isolated.Store(true)
			w.pass(time.Minute)
			g.isolated.Store(false)
			keeps(20*time.Second, c.keeps)
		}
	})
}

func TestDurablePoolKeepsJobsUntilItIsDeleted(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		g := w.start()
		if _, err := g.Delete(t.Context(), address); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("deleting an unknown pool: %v", err)
		}
		g.join("one", durable).end(retry.Closed)
		w.send("a", "b", "c")
		w.pass(time.Hour)
		if s := g.status(); !s.Keeps || !s.Durable || !slices.Equal(w.madeBy, []string{"one"}) || w.unattended < 2 {
			t.Errorf("status %+v, made durable by %q, %d reports that it has no worker", s, w.madeBy, w.unattended)
		}
		k := g.join("two", durable, window(1))
		k.gets(0, "a")
		k.nack("a", time.Second)
		k.gets(moment, "b")

		_, err := g.Delete(t.Context(), address)
		w.must(err)
		w.wantOpen(1, 0)
		k.ack("b")
		w.send("new")
		k.gets(time.Minute, "new")
		if k.end(retry.Closed); g.status().Keeps {
			t.Errorf("after the deletion the status is %+v", g.status())
		}
	})
}

func TestDeclarationOverridesTheWorkers(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		w.declare(pool.Always)
		g := w.start()
		if s := g.status(); !s.Keeps || !slices.Equal(w.madeBy, []string{""}) {
			t.Errorf("before the first worker: status %+v, made durable by %q", s, w.madeBy)
		}
		w.send("a")
		w.pass(time.Hour)
		k := g.join("one")
		k.gets(0, "a")
		k.end(retry.Closed)

		w.declare(pool.Never)
		w.pass(40 * time.Second)
		if _, err := g.tryJoin("two", durable); !errors.Is(err, pool.ErrNotDurable) || w.state().Durable {
			t.Errorf("a durable worker: %v; the pool is %+v", err, w.state())
		}
	})
}

func TestPoolInRedisIsImportedOnce(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		w.send("done", "open", "queued", "without consumers")
		attempts := 0
		imports := func(o *pool.Options) {
			o.Import = func(ctx context.Context, m *pool.Manager) error {
				if attempts++; attempts == 1 {
					return errors.New("unavailable")
				}
				old := store.PoolState{Address: address, Floor: 2, SkipFrom: 3, SkipTo: -1}
				return m.Adopt(ctx, old, []store.Retry{{Position: 2, Nacks: 1, Delivered: true}})
			}
		}
		k := w.start(imports).join("one")
		w.send("new")
		k.gets(0, "open*1", "queued", "new")
		k.ack("open", "queued", "new")
		w.start(imports).join("two").gets(time.Minute)
		k.gets(0)
	})
}
