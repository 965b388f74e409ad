package router

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/aether-gateway/gateway/internal/streams"
)

// jointly is a driver whose First and OpenConsumer each wait for the other.
type jointly struct {
	streams.Driver
	on               atomic.Bool
	asked, opened    chan struct{}
	askOnce, opening sync.Once
}

func (d *jointly) wait(ctx context.Context, other <-chan struct{}) error {
	select {
	case <-other:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (d *jointly) First(ctx context.Context, partition int) (streams.Entry, error) {
	if d.on.Load() {
		d.askOnce.Do(func() { close(d.asked) })
		if err := d.wait(ctx, d.opened); err != nil {
			return streams.Entry{}, err
		}
	}
	return d.Driver.First(ctx, partition)
}

func (d *jointly) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	if d.on.Load() {
		d.opening.Do(func() { close(d.opened) })
		if err := d.wait(ctx, d.asked); err != nil {
			return nil, err
		}
	}
	return d.Driver.OpenConsumer(ctx, partition, from, handle)
}

// The retention check must not delay the opening of the consumer.
func TestReaderOpensWhileItLooks(t *testing.T) {
	t.Parallel()
	driver := &jointly{asked: make(chan struct{}), opened: make(chan struct{})}
	w := setup(t, func(o *Options) {
		driver.Driver = o.Driver
		o.Driver, o.CacheBytes = driver, 500
	})
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	for i := range 5 {
		a.send(absent, fmt.Sprint(i), "r")
		a.receipts(1)
	}
	w.traffic(a, b, 20)
	driver.on.Store(true)
	w.agent("absent", client(0)).wants("0", "1", "2", "3", "4")
}
