package router

import (
	"context"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
)

// heldReads is a driver whose consumers hand nothing on while hold is locked.
type heldReads struct {
	streams.Driver
	hold *sync.RWMutex
}

func (d heldReads) OpenConsumer(ctx context.Context, n int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	return d.Driver.OpenConsumer(ctx, n, from, func(e streams.Entry) {
		d.hold.RLock()
		defer d.hold.RUnlock()
		handle(e)
	})
}

// The time in which nobody listens once began where the tail was when the last
// worker left. What had its receipt by then and was not read yet reached nobody.
func TestT1LastWorkerLeavesWhileTheTailLags(t *testing.T) {
	t.Parallel()
	for _, among := range []bool{false, true} {
		var hold sync.RWMutex
		lagging := func(o *Options) { o.Driver = heldReads{o.Driver, &hold} }
		var w *world
		entered, told := func() {}, func() bool { return true }
		if among {
			g := together(t, 1, lagging).list[0]
			w, entered = g.world, g.entered
			told = func() bool {
				over := true
				g.contest(func(c *contest) { over = c.told })
				return over
			}
		} else {
			w = setup(t, lagging)
		}
		a, one := w.agent("a", client(0)), w.worker("1", client(5))
		entered()
		hold.Lock()
		a.send(tasks, "in its time", "r")
		a.receipts(1)
		one.leave()
		a.send(tasks, "nobody listens", "r")
		a.receipts(1)
		hold.Unlock()
		w.settled()
		w.eventually(told)
		two := w.worker("2", client(5))
		a.send(tasks, "last", "")
		two.wants("in its time", "last")
	}
}
