package router

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// gatedDriver holds the tail back.
type gatedDriver struct {
	streams.Driver
	gate chan struct{}
}

func (d *gatedDriver) OpenConsumer(ctx context.Context, n int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	if _, tail := from.Time(); !tail {
		return d.Driver.OpenConsumer(ctx, n, from, handle)
	}
	return d.Driver.OpenConsumer(ctx, n, from, func(e streams.Entry) {
		<-d.gate
		handle(e)
	})
}

// Delivery rule C2: a position that another gateway's tail has reached is not
// beyond the log's end because ours is slower.
func TestC2TheTailIsMerelyBehind(t *testing.T) {
	t.Parallel()
	gate := make(chan struct{}, 1000)
	gate <- struct{}{} // the first marker
	w := setup(t, func(o *Options) { o.Driver = &gatedDriver{o.Driver, gate} })
	t.Cleanup(func() { close(gate) })
	w.stamped(absent, "done", time.Now())
	w.stamped(absent, "open", time.Now())
	at := w.inLog(absent)
	_ = w.store.Commit(context.Background(), []store.Commit{{Identity: absent, Address: absent, Position: at[0], Epoch: 1}})
	c := w.agent("absent", client(0))
	c.pump()
	if c.live() {
		t.Fatal("it is live before it is known how far the log reaches")
	}
	for range 500 {
		gate <- struct{}{}
	}
	c.wants("open")
	if told := c.reportedGaps(); len(told) != 0 {
		t.Fatalf("told %v", told)
	}
}

// Delivery rule C2: in a log that was made anew nothing of what comes after the
// session began is passed over, and neither is the backlog.
func TestC2Recreated(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	_ = w.store.Commit(context.Background(), []store.Commit{{Identity: absent, Address: absent, Position: 1 << 40, Epoch: 1}})
	a.send(absent, "pending", "r")
	a.receipts(1)
	w.flush()
	c := w.agent("absent", client(0))
	a.send(absent, "new", "")
	c.wants("pending", "new")
	if told := c.reportedGaps(); len(told) != 1 || told[0].Reason != GapRecreated {
		t.Fatalf("told %v", told)
	}
}

// The two kinds of engines heed each other: what one of them was handed and did
// not acknowledge is not passed over by the other.
func TestC4Engines(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	all := w.engine(acl.All())
	w.stamped("event::w", "1", time.Now())
	all.wants("1")
	all.left = true // its gateway is gone, nothing was committed but the beginning
	a.leave()
	w.start()
	some := w.engine(acl.Workspaces("w"))
	some.wants("1")
	some.ack(1)
	some.leave()
	all = w.engine(acl.All())
	w.settled()
	all.pump()
	all.wantsNothing()
}
