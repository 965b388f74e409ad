package router

import (
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
)

func declareDurable(t *testing.T, durable bool) func(*Options) {
	return declareWorkers(t, func(d *topology.Topic) { d.Durable, d.Given["durable"] = durable, true })
}

func (w *world) joinDurably(address string) error {
	sub, err := w.r.Subscribe(w.t.Context(), delivery.NewMailbox(client(0)), Reads{Workers: address, Workspace: "w", Durable: true})
	if err == nil {
		sub.Leave(w.t.Context(), Leaving{End: retry.Closed})
	}
	return err
}

func TestPoolDeclaredDurableKeepsJobsBeforeItsFirstWorker(t *testing.T) {
	audited := make(chan string, 2)
	inVirtualTime(t, func(t *testing.T, w *world) {
		if w.agent("a", client(0)).sendsJob(workersTopic, "x").GetNoConsumers() {
			t.Error("the receipt reports no consumers")
		}
		time.Sleep(time.Minute) // beyond the grace window
		w.consumer(workersTopic, "c", durable).gets(time.Second, "x")
		if len(audited) != 1 {
			t.Errorf("the durability was recorded %d times", len(audited))
		}
	}, declareDurable(t, true), func(o *Options) { o.OnDurable = func(pool, _ string) { audited <- pool } })
}

func TestPoolDeclaredNotDurableRejectsDurability(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		keep := func(*store.PoolState, store.PoolRetries) error { return nil }
		if err := w.store.ChangePool(t.Context(), workersTopic, &store.PoolState{Durable: true}, keep); err != nil {
			t.Fatal(err)
		}
		if err := w.joinDurably(workersTopic); !errors.Is(err, pool.ErrNotDurable) {
			t.Errorf("a durable worker: %v", err)
		}
		if !w.agent("a", client(0)).sendsJob(workersTopic, "x").GetNoConsumers() {
			t.Error("the pool is still durable")
		}
	}, declareDurable(t, false))
}

func TestDurablePoolsCountAgainstTheAddressQuota(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		if err := errors.Join(w.joinDurably(workersTopic), w.r.recountAddresses(t.Context()), w.joinDurably(workersTopic)); err != nil {
			t.Fatal(err)
		}
		if err := w.joinDurably("tb::w::other"); !errors.Is(err, ErrPoolQuota) {
			t.Errorf("a second durable pool: %v", err)
		}
	}, func(o *Options) { o.AddressQuota = 1 })
}

func TestRetryOptionsComeFromTheMostSpecificSetting(t *testing.T) {
	t.Parallel()
	w := setup(t, declareWorkers(t, func(d *topology.Topic) { d.Retry.MaxDelay = time.Minute }), func(o *Options) {
		o.Retry, o.Pools.MaxAttempts = retry.Policy{MaxAttempts: 7, MaxCrashes: 2}, 4
	})
	for address, want := range map[string]retry.Policy{
		workersTopic:  {MaxAttempts: 4, MaxCrashes: 2, InitialDelay: 200 * time.Millisecond, MaxDelay: time.Minute},
		consumerAgent: {MaxAttempts: 7, MaxCrashes: 2, InitialDelay: 200 * time.Millisecond, MaxDelay: 30 * time.Second},
	} {
		if got := w.r.retryPolicy(address); got != want {
			t.Errorf("%s: %+v, want %+v", address, got, want)
		}
	}
}

func TestTrackedJobWaitsForTheWorkerOfADurablePool(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.tracked(workersTopic, "x", first, long)
		time.Sleep(time.Second)
		c := w.consumer(workersTopic, "c")
		c.ack(c.id("x"))
		a.outcome("x ACKED 1/1 ")
	}, declareDurable(t, true))
}
