package router

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func (w *world) poolReader() *poolReader {
	p := w.r.parts[0]
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.targets[workersTopic].workers
}

func (w *world) poolFeeder() delivery.Feeder {
	rd := w.poolReader()
	rd.mu.Lock()
	defer rd.mu.Unlock()
	return rd.feeder
}

// openJobs returns the number of claims and retries of the pool in the store.
func (w *world) openJobs() (n int) {
	err := w.store.ChangePool(w.t.Context(), workersTopic, nil, func(state *store.PoolState, rows store.PoolRetries) error {
		retries, err := rows.Summary(0)
		n = pool.InFlight(state) + retries.Count
		return err
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return n
}

func declareWorkers(t *testing.T, change func(*topology.Topic)) func(*Options) {
	t.Helper()
	a, err := address.Parse(workersTopic)
	if err != nil {
		t.Fatal(err)
	}
	d := topology.Topic{Address: a, Settings: topology.Defaults(), Given: map[string]bool{}}
	change(&d)
	return func(o *Options) { o.Topics = topology.NewTable([]topology.Topic{d}) }
}

// Jobs beyond the queue's bound wait in the log, in order.
func TestQueueIsBounded(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.Pools.Messages, o.CacheBytes = 3, 2000 })
	a, one := w.agent("a", client(0)), w.worker("1", client(1))
	const n = 50
	for i := range n {
		a.send(workersTopic, fmt.Sprint(i), "")
	}
	w.settled()
	for i := range n {
		m := one.message()
		if string(m.GetPayload()) != fmt.Sprint(i) || m.GetRedelivered() {
			t.Fatalf("%d: got %v", i, m)
		}
		if next := w.inLog(workersTopic); i+5 < n && w.poolReader().at() >= int64(next[i+5]) {
			t.Errorf("after job %d, the queue holds more than 3 jobs", i)
		}
		one.ack(m.GetDeliveryId())
	}
	one.wantsNothing()
}

// With `queue_on_full: drop_newest`, a job without room is dropped and counted. A tracked one is
// nacked at once.
func TestQueueDropsNewest(t *testing.T) {
	t.Parallel()
	w := setup(t, declareWorkers(t, func(d *topology.Topic) { d.Queue, d.OnFull = 2, topology.DropNewest }))
	a, one := w.agent("a", client(0)), w.worker("1", client(1))
	for _, text := range []string{"1", "2", "3", "4", "5"} {
		a.send(workersTopic, text, "")
	}
	a.tracked(workersTopic, "6", first, long)
	a.outcome("6 NACKED 0/1 queue_full")
	if n := w.r.stats.QueueDropped.Load(); n != 3 {
		t.Errorf("%d were dropped", n)
	}
	for _, text := range []string{"1", "2", "3"} {
		one.ack(one.id(text))
	}
	a.send(workersTopic, "7", "")
	one.ack(one.id("7"))
	one.wantsNothing()
}

// `runtime.group.max_attempts` bounds the deliveries of a job.
func TestMaxAttempts(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.Pools.MaxAttempts = 1 })
	a, one := w.agent("a", client(0)), w.worker("1", client(0))
	a.send(workersTopic, "1", "")
	one.nack(one.message().GetDeliveryId())
	testwait.Eventually(w.t, "the job has used up its attempts", func() bool { return w.r.stats.Exhausted.Load() == 1 })
	one.wantsNothing()
}
