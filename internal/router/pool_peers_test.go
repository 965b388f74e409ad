//go:build integration || race

package router

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// Each job goes to exactly one worker, and every gateway gets a share (delivery rule T1).
func TestOneWorkerOfAllGateways(t *testing.T) {
	t.Parallel()
	ps := together(t, 2)
	a, b := ps.list[0], ps.list[1]
	y := newTally()
	workers := []*ackingWorker{a.startWorker("1", 16, y), a.startWorker("2", 16, y), b.startWorker("3", 16, y), b.startWorker("4", 16, y)}
	const n = 4000
	from := [...]*session{a.agent("a", client(0)), b.agent("b", client(0))}
	// The jobs come in waves. A single flood is over so soon that a short stall of one gateway
	// would decide the shares.
	const wave = 100
	for sent := 0; sent < n; sent += wave {
		flood(from[sent/wave%2], sent, wave)
		testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() == sent+wave })
	}
	a.settled()
	b.settled()
	y.mu.Lock()
	defer y.mu.Unlock()
	for text, times := range y.times {
		if times != 1 || y.clean[text] != 1 {
			t.Errorf("%s was delivered %d times, %d of them not flagged", text, times, y.clean[text])
		}
	}
	onA := y.by[workers[0]] + y.by[workers[1]]
	t.Logf("%d and %d", onA, n-onA)
	if onA < n/5 || onA > n*4/5 {
		t.Errorf("one gateway's workers got %d of %d messages", onA, n)
	}
	testwait.Eventually(a.t, "no job is open", func() bool { return ps.open() == 0 })
}

// A job that is sent while no gateway has a worker never reaches a later one (delivery rule T1).
func TestJobWithoutWorkersIsNotKept(t *testing.T) {
	t.Parallel()
	ps := together(t, 2)
	a, b := ps.list[0], ps.list[1]
	from := a.agent("a", client(0))
	from.send(tasks, "before", "r")
	from.answer()
	a.settled()
	y := newTally()
	one := a.startWorker("1", 4, y)
	from.send(tasks, "on a", "")
	testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() == 1 })
	two := b.startWorker("2", 4, y)
	one.end(retry.Closed)
	from.send(tasks, "on b", "")
	testwait.Eventually(a.t, "the workers have their jobs", func() bool { return y.count() == 2 })
	two.end(retry.Closed)
	testwait.Eventually(a.t, "the pool has no consumers", func() bool { // the other gateway learns of it by a notice
		from.send(tasks, "probe", "r")
		return from.answer().GetReceipt().GetNoConsumers()
	})
	from.send(tasks, "unheard", "r")
	if !from.answer().GetReceipt().GetNoConsumers() {
		t.Error("the receipt does not report that there are no consumers")
	}
	three := a.startWorker("3", 4, y)
	from.send(tasks, "after", "")
	testwait.Eventually(a.t, "the later job is acknowledged", func() bool { y.mu.Lock(); defer y.mu.Unlock(); return y.acked["after"] > 0 })
	three.leave()
	y.mu.Lock()
	defer y.mu.Unlock()
	if y.times["before"]+y.times["unheard"] > 0 {
		t.Errorf("a job without consumers was delivered: %v", y.times)
	}
	for _, text := range []string{"on a", "on b", "after"} {
		if y.times[text] != 1 {
			t.Errorf("%s was delivered %d times", text, y.times[text])
		}
	}
}

// The jobs that one gateway's workers have no credit for go to later workers of another (delivery
// rule T1).
func TestBacklogOfAnotherGateway(t *testing.T) {
	t.Parallel()
	ps := together(t, 2)
	a, b := ps.list[0], ps.list[1]
	from := a.agent("a", client(0))
	one := a.worker("1", client(1))
	flood(from, 1, 2000)
	if m := one.message(); string(m.GetPayload()) != "1" {
		t.Fatalf("got %v", m)
	}
	a.settled()
	y := newTally()
	b.startWorker("2", 8, y)
	testwait.Eventually(b.t, "the workers have their jobs", func() bool { return y.count() == 1999 })
	one.leave() // it did not acknowledge the first one
	testwait.Eventually(b.t, "the workers have their jobs", func() bool { return y.count() == 2000 })
	y.mu.Lock()
	defer y.mu.Unlock()
	for text, times := range y.times {
		if times != 1 || (y.clean[text] == 0) != (text == "1") {
			t.Errorf("%s was delivered %d times, %d of them not flagged", text, times, y.clean[text])
		}
	}
}
