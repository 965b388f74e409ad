package router

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"
)

// aloneAndClaiming runs a test on one gateway, without claims and with them. hired
// waits until the first worker counts.
func aloneAndClaiming(t *testing.T, test func(w *world, hired func())) {
	t.Helper()
	t.Run("alone", func(t *testing.T) { test(setup(t), func() {}) })
	t.Run("claiming", func(t *testing.T) {
		w := together(t, 1).list[0]
		test(w.world, w.entered)
	})
}

// Runtime rule 5.3: what a worker refuses goes to another, although that one has
// more to do.
func TestRuntime53RefusedGoesToAnother(t *testing.T) {
	t.Parallel()
	aloneAndClaiming(t, func(w *world, hired func()) {
		a, good := w.agent("a", client(0)), w.worker("good", client(0))
		hired()
		a.send(workersTopic, "long", "")
		good.wants("long")
		bad := w.worker("bad", client(0))
		a.send(workersTopic, "x", "")
		bad.nack(bad.id("x"))
		good.wants("x")
		bad.quiet()
	})
}

// If the other has no credit the last attempt waits for it, and nothing else does.
func TestLastAttemptWaitsForAnother(t *testing.T) {
	t.Parallel()
	aloneAndClaiming(t, func(w *world, hired func()) {
		a, good := w.agent("a", client(0)), w.worker("good", client(1))
		hired()
		a.send(workersTopic, "long", "")
		id := good.id("long")
		bad := w.worker("bad", client(0))
		const n = 50 // many times its window
		for range n {
			a.send(workersTopic, "x", "")
		}
		for range 2 * n {
			bad.nack(bad.id("x"))
		}
		w.count(func(s *Stats) uint64 { return s.Redelivered.Load() }, 2*n)
		a.send(workersTopic, "next", "")
		bad.wants("next")
		good.quiet() // its window holds
		for range n {
			good.ack(id)
			id = good.id("x")
		}
	})
}

// It waits for the worker of another gateway, too, but not for ever.
func TestLastAttemptWaitsForAnotherGateway(t *testing.T) {
	t.Parallel()
	var ahead atomic.Int64
	ps := together(t, 2, func(o *Options) {
		o.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) }
	})
	here, there := ps.list[0], ps.list[1]
	a, good := here.agent("a", client(0)), there.worker("good", client(1))
	there.entered()
	a.send(workersTopic, "long", "")
	id := good.id("long")
	bad := here.worker("bad", client(0))
	here.entered()
	refuse := func(text string) {
		a.send(workersTopic, text, "")
		bad.nack(bad.id(text))
		bad.nack(bad.id(text))
	}
	refuse("x")
	freed := map[time.Time]bool{}
	here.eventually(func() bool { // once for each refusal, and again when it came back here
		g := here.queueOf()
		g.mu.Lock()
		defer g.mu.Unlock()
		freed[g.contest.freeAt] = true
		return len(freed) >= 3
	})
	bad.quiet()
	good.ack(id)
	good.wants("x")

	refuse("y")
	ahead.Store(int64(sparedFor))
	bad.wants("y")
}

func (s *session) leaveInOrder() {
	s.left = true
	s.sub.Leave(context.Background(), Leaving{Orderly: true})
}

// Workers that replace each other in order do not use up what they had fetched
// ahead; those that finish nothing do, so that no message goes round for ever.
func TestRollingRestartsCostNoAttempts(t *testing.T) {
	t.Parallel()
	aloneAndClaiming(t, func(w *world, hired func()) {
		a, worker := w.agent("a", client(0)), w.worker("first", client(0))
		hired()
		const restarts = 5
		for range restarts + 1 {
			a.send(workersTopic, "x", "")
		}
		replace := func(spec string) {
			old := worker
			worker = w.worker(spec, client(0))
			old.leaveInOrder()
		}
		for i := range restarts {
			id := worker.id("x")
			for range restarts - i {
				if m := worker.message(); m.GetRedelivered() != (i > 0) {
					w.t.Errorf("after %d restarts: %v", i, m)
				}
			}
			worker.ack(id)
			replace(fmt.Sprint(i))
		}
		for _, spec := range []string{"idle", "last"} {
			worker.wants("x")
			replace(spec)
		}
		w.count(func(s *Stats) uint64 { return s.GivenUp.Load() }, 1)
	})
}

func TestRememberedNacksAreBounded(t *testing.T) {
	t.Parallel()
	var n nacks
	const last = 5 * maxNacks
	for position := range uint64(last + 1) {
		n.add(position, time.Time{})
	}
	if kept := len(n.recent) + len(n.older); kept > 2*maxNacks || n.of(last-maxNacks).times != 1 {
		t.Errorf("%d are kept, of a recent one %+v", kept, n.of(last-maxNacks))
	}
}
