package router

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/streams"
)

// A retry after a restart is answered as a duplicate (delivery rule P6).
func TestMessageIDsSurviveARestart(t *testing.T) {
	t.Parallel()
	w1 := setup(t)
	a := w1.agent("a", client(0))
	for i := range 20 {
		a.sendAs("ag::w::i::b", fmt.Sprint(i), fmt.Sprint("id", i))
	}
	a.receipts(20)
	a.leave()
	ctx, cancel := context.WithTimeout(context.Background(), hangGuard)
	defer cancel()
	if err := w1.r.Close(ctx); err != nil {
		t.Fatal(err)
	}
	w2 := w1.second()
	a = w2.agent("a", client(0))
	for i := range 20 {
		a.sendAs("ag::w::i::b", fmt.Sprint(i), fmt.Sprint("id", i))
	}
	for i := range 20 {
		if r := a.answer().GetReceipt(); !r.GetDuplicate() || r.GetRequestId() != fmt.Sprint(i) {
			t.Fatalf("retry %d: got %v", i, r)
		}
	}
	a.sendAs("ag::w::i::b", "new", "new")
	a.receipts(1)
	b := w2.agent("b", client(0))
	for i := range 20 {
		b.wants(fmt.Sprint(i))
	}
	b.wants("new")
}

// slowPast is a driver that reads old entries very slowly.
type slowPast struct {
	streams.Driver
	mu    sync.Mutex
	since []time.Duration // how far back each lookback began
}

type closing struct {
	streams.Consumer
	once   sync.Once
	closed chan struct{}
}

func (c *closing) Close() error {
	c.once.Do(func() { close(c.closed) })
	return c.Consumer.Close()
}

func (d *slowPast) OpenConsumer(ctx context.Context, n int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	d.mu.Lock()
	// The indexer reads the log too, from an offset or from the first entry.
	if at, ok := from.Time(); ok {
		d.since = append(d.since, time.Since(at).Round(time.Minute/2))
	} else if from.IsNext() {
		d.since = append(d.since, 0)
	}
	d.mu.Unlock()
	closed := make(chan struct{})
	slow := func(e streams.Entry) {
		if _, past := from.Time(); past {
			<-closed
			return
		}
		handle(e)
	}
	c, err := d.Driver.OpenConsumer(ctx, n, from, slow)
	if err != nil {
		return nil, err
	}
	return &closing{Consumer: c, closed: closed}, nil
}

// The gateway starts even if the lookback cannot finish.
func TestLookbackIsBounded(t *testing.T) {
	t.Parallel()
	synctest.Test(t, lookbackIsBounded)
}

func lookbackIsBounded(t *testing.T) {
	w1 := setup(t)
	a := w1.agent("a", client(0))
	a.sendAs("ag::w::i::b", "x", "id")
	a.receipts(1)
	var past *slowPast
	w2 := w1.second(func(o *Options) {
		past = &slowPast{Driver: o.Driver}
		o.Driver = past
	})
	past.mu.Lock()
	since := slices.Compact(slices.Clone(past.since)) // a stalled tail reopens at the same place
	past.mu.Unlock()
	if len(since) != 3 || since[0] < dedup.Window || since[1] != time.Minute || since[2] != 0 {
		t.Fatalf("the tail began %v ago, want the whole window, then a minute, then at the end", since)
	}
	if window := w2.r.MessageIDs().Window; window >= dedup.Window {
		t.Errorf("the gateway reports a window of %v", window)
	}
	// It treats an id that it has not read as new.
	a.leave()
	a = w2.agent("a", client(0))
	a.sendAs("ag::w::i::b", "x", "id")
	if r := a.answer().GetReceipt(); r == nil || r.GetDuplicate() {
		t.Fatalf("got %v", r)
	}
}

// damagedPast is a driver that drops each reader that must pass a position, and also the first reader at the end.
type damagedPast struct {
	streams.Driver
	position     int64
	whileOpening bool
	readersAtEnd atomic.Int32
}

func (d *damagedPast) OpenConsumer(ctx context.Context, n int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	offset, _ := from.Offset()
	if int64(streams.At(offset, 0)) > d.position || from.IsNext() && d.readersAtEnd.Add(1) > 1 {
		return d.Driver.OpenConsumer(ctx, n, from, handle)
	}
	if d.whileOpening {
		return nil, streams.ErrClosed
	}
	c, err := d.Driver.OpenConsumer(ctx, n, from, func(streams.Entry) {})
	if err != nil {
		return nil, err
	}
	return c, c.Close()
}

func TestStartsAlthoughTheLogDropsItsReaders(t *testing.T) {
	t.Parallel()
	for _, whileOpening := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			w1 := setup(t)
			w1.flush()
			mark, _ := w1.r.parts[0].index.Mark()
			w2 := w1.second(func(o *Options) {
				o.Driver = &damagedPast{Driver: o.Driver, position: mark.Position, whileOpening: whileOpening}
			})
			a, b := w2.agent("a", client(0)), w2.agent("b", client(0))
			a.sendAs("ag::w::i::b", "new", "new")
			b.wants("new")
		})
	}
}
