package router

import (
	"context"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/streams"
)

// heldReads is a driver whose consumers deliver nothing while hold is locked.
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

// Jobs that were stored before the last worker left are kept, even if the tail had not read them
// (delivery rule T1).
func TestLastWorkerLeavesWhileTheTailLags(t *testing.T) {
	t.Parallel()
	var hold sync.RWMutex
	w := setup(t, func(o *Options) { o.Driver = heldReads{o.Driver, &hold} })
	a, one := w.agent("a", client(0)), w.worker("1", client(5))
	hold.Lock()
	a.send(tasks, "in its time", "r")
	a.receipts(1)
	one.end(retry.Closed)
	a.send(tasks, "no listener", "r")
	a.receipts(1)
	hold.Unlock()
	two := w.worker("2", client(5))
	a.send(tasks, "last", "")
	two.wants("in its time", "last")
}
