//go:build integration || race

package router

import (
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestQueueDropsNewestAmongGateways(t *testing.T) {
	t.Parallel()
	ps := together(t, 2, declareWorkers(t, func(d *topology.Topic) { d.Queue, d.OnFull = 2, topology.DropNewest }))
	w := ps.list[0]
	a, one := w.agent("a", client(0)), w.worker("1", client(1))
	a.send(workersTopic, "1", "")
	id := one.id("1")
	for i := range 20 {
		a.send(workersTopic, fmt.Sprint("more ", i), "")
	}
	w.settled()
	testwait.Eventually(w.t, "the queue drops a job", func() bool { return w.r.stats.QueueDropped.Load() > 0 })
	got := 1
	for one.ack(id); ; got++ {
		if got == 21-int(w.r.stats.QueueDropped.Load()) {
			break
		}
		m := one.message()
		one.ack(m.GetDeliveryId())
	}
	if got > 5 {
		t.Errorf("%d arrived", got)
	}
	one.wantsNothing()

	// A later worker on another gateway does not get it.
	testwait.Eventually(w.t, "no job is open", func() bool { return w.openJobs() == 0 })
	two := ps.list[1].worker("2", client(0))
	one.leave()
	a.send(workersTopic, "new", "")
	two.wants("new")
}
