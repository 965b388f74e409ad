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

// A position that another gateway's faster tail has reached is not beyond the log (delivery rule
// C2).
func TestTheTailIsMerelyBehind(t *testing.T) {
	t.Parallel()
	gate := make(chan struct{}, 1000)
	gate <- struct{}{} // the first barrier record
	w := setup(t, func(o *Options) { o.Driver = &gatedDriver{o.Driver, gate} })
	t.Cleanup(func() { close(gate) })
	w.stamped(absent, "done", time.Now())
	w.stamped(absent, "open", time.Now())
	at := w.inLog(absent)
	_ = w.store.Commit(context.Background(), []store.Commit{{Identity: absent, Address: absent, Position: at[0], Epoch: 1}})
	c := w.agent("absent", client(0))
	c.pump()
	if c.live() {
		t.Fatal("the session is live before the end of the log is known")
	}
	for range 500 {
		gate <- struct{}{}
	}
	c.wants("open")
	if gaps := c.reportedGaps(); len(gaps) != 0 {
		t.Fatalf("got the gaps %v", gaps)
	}
}

// The session skips neither its backlog nor later messages (delivery rule C2).
func TestSessionBeginsInARecreatedLog(t *testing.T) {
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
	if gaps := c.reportedGaps(); len(gaps) != 1 || gaps[0].Reason != store.GapRecreated {
		t.Fatalf("got the gaps %v", gaps)
	}
}

// Neither kind of engine skips what the other received but did not ack.
func TestEnginesSkipWhatTheOtherKindConsumed(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	all := w.engine(acl.All())
	w.stamped("event::w", "1", time.Now())
	all.wants("1")
	all.left = true // its gateway died after the first commit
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
