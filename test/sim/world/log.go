package world

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// logLink is the connection of one gateway process to the broker. It adds latency, and holds back
// entries and confirmations while the gateway is stalled.
type logLink struct {
	streams.Driver
	stall   *gate
	latency *atomic.Int64
}

// travel waits for one trip to the broker or back.
func (l *logLink) travel(ctx context.Context) bool {
	return Sleep(ctx, time.Duration(l.latency.Load())) && l.stall.pass(ctx.Done())
}

// OpenProducer implements [streams.Driver].
func (l *logLink) OpenProducer(ctx context.Context, partition int, name string, confirmed func(uint64)) (streams.Producer, error) {
	if !l.travel(ctx) {
		return nil, ctx.Err()
	}
	p := &producer{up: l.newLane(), down: l.newLane()}
	var err error
	p.Producer, err = l.Driver.OpenProducer(ctx, partition, name, func(id uint64) { p.down.put(func() { confirmed(id) }) })
	if err != nil {
		p.up.close()
		p.down.close()
		return nil, err
	}
	return p, nil
}

type producer struct {
	streams.Producer
	up, down *lane
}

// Send implements [streams.Producer].
func (p *producer) Send(id uint64, entry []byte) error {
	select {
	case <-p.Done():
		return streams.ErrClosed
	default:
	}
	p.up.put(func() { _ = p.Producer.Send(id, entry) }) // Done reports a lost connection
	return nil
}

// Close implements [streams.Producer].
func (p *producer) Close() error {
	err := p.Producer.Close()
	p.up.close()
	p.down.close()
	return err
}

// OpenConsumer implements [streams.Driver].
func (l *logLink) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	if !l.travel(ctx) {
		return nil, ctx.Err()
	}
	c := &consumer{down: l.newLane()}
	var err error
	c.Consumer, err = l.Driver.OpenConsumer(ctx, partition, from, func(e streams.Entry) { c.down.put(func() { handle(e) }) })
	if err != nil {
		c.down.close()
		return nil, err
	}
	return c, nil
}

type consumer struct {
	streams.Consumer
	down *lane
}

// Close implements [streams.Consumer].
func (c *consumer) Close() error {
	c.down.close()
	return c.Consumer.Close()
}

// Pick implements [streams.Driver].
func (l *logLink) Pick(ctx context.Context, partition int, offset uint64, visit streams.Picker) error {
	if !l.travel(ctx) {
		return ctx.Err()
	}
	return l.Driver.Pick(ctx, partition, offset, visit)
}

// First implements [streams.Driver].
func (l *logLink) First(ctx context.Context, partition int) (streams.Entry, error) {
	if !l.travel(ctx) {
		return streams.Entry{}, ctx.Err()
	}
	return l.Driver.First(ctx, partition)
}

// lane runs functions in order, each after the link's latency.
type lane struct {
	link  *logLink
	queue chan parcel // blocks when full, like a socket
	ctx   context.Context
	stop  context.CancelFunc
	done  sync.WaitGroup
}

type parcel struct {
	due     time.Time
	deliver func()
}

func (l *logLink) newLane() *lane {
	n := &lane{link: l, queue: make(chan parcel, 128)}
	n.ctx, n.stop = context.WithCancel(context.Background())
	n.done.Go(func() {
		for {
			select {
			case p := <-n.queue:
				if !Sleep(n.ctx, time.Until(p.due)) || !l.stall.pass(n.ctx.Done()) {
					return
				}
				p.deliver()
			case <-n.ctx.Done():
				return
			}
		}
	})
	return n
}

func (n *lane) put(deliver func()) {
	select {
	case n.queue <- parcel{time.Now().Add(time.Duration(n.link.latency.Load())), deliver}:
	case <-n.ctx.Done():
	}
}

// close drops the functions that have not run.
func (n *lane) close() {
	n.stop()
	n.done.Wait()
}
