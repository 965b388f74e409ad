package router

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// traffic stores more messages for other addresses than the cache holds.
func (w *world) traffic(from, to *session, n int) {
	w.t.Helper()
	for i := range n {
		from.send(to.name, fmt.Sprint(i), "traffic")
		from.receipts(1)
		to.ack(to.message().GetDeliveryId())
	}
	w.settled()
}

// stamped stores a message of another gateway.
func (w *world) stamped(to, text string, at time.Time) {
	w.t.Helper()
	e := envelope.Envelope{
		Source: "us::u::1", Topic: to, Payload: []byte(text), Origin: 7, Seq: uint64(len(w.log.Entries(0))), TimestampMS: at.UnixMilli(),
	}
	w.foreign(streams.AppendEnvelope(streams.BeginEntry(nil), e.Append(nil)))
}

func (s *session) live() bool { return s.sub.inboxes[0].Fed() == delivery.FedByTail }

// An identity without a backlog starts at the tail, however long the partition is (delivery rule
// C4).
func TestNewIdentitiesStartAtOnce(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 1000 })
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.traffic(a, b, 100)
	before := w.r.stats.CatchUps.Load()
	var list []*session
	for i := range 200 {
		list = append(list, w.agent(fmt.Sprintf("n%d", i), client(0)))
	}
	for _, s := range list {
		s.pump()
		if !s.live() {
			t.Fatalf("%s is not live", s.name)
		}
	}
	if n := w.r.stats.CatchUps.Load() - before; n != 0 {
		t.Fatalf("%d passes over the log", n)
	}
	for _, s := range list {
		a.send(s.name, "hello", "")
		s.wants("hello")
	}
}

// They share at most two passes, and start at their first messages (delivery rules C4, C8).
func TestNewIdentitiesWithBacklogs(t *testing.T) {
	t.Parallel()
	counted := &countingDriver{}
	w := setup(t, func(o *Options) {
		o.CacheBytes = 1000
		counted.Driver = o.Driver
		o.Driver = counted
	})
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	const n = 200
	for i := range n {
		a.send(fmt.Sprintf("ag::w::i::n%d", i), "pending", "r")
		a.receipts(1)
		if i%10 == 0 {
			w.traffic(a, b, 5)
		}
	}
	counted.reset()
	var list []*session
	for i := range n {
		list = append(list, w.agent(fmt.Sprintf("n%d", i), client(0)))
	}
	for _, s := range list {
		s.wants("pending")
	}
	if most := counted.most(); most > readerPasses {
		t.Fatalf("%d readers at a time", most)
	}
	w.settled()
	for _, s := range list {
		s.pump()
		s.wantsNothing()
	}
}

// countingDriver counts the consumers that are open concurrently.
type countingDriver struct {
	streams.Driver
	mu         sync.Mutex
	open, high int
}

func (d *countingDriver) OpenConsumer(ctx context.Context, n int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	c, err := d.Driver.OpenConsumer(ctx, n, from, handle)
	if err != nil {
		return nil, err
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.open++
	d.high = max(d.high, d.open)
	return &countedConsumer{Consumer: c, d: d}, nil
}

func (d *countingDriver) reset() {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.open, d.high = 0, 0
}

func (d *countingDriver) most() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.high
}

type countedConsumer struct {
	streams.Consumer
	d    *countingDriver
	once sync.Once
}

func (c *countedConsumer) Close() error {
	c.once.Do(func() {
		c.d.mu.Lock()
		defer c.d.mu.Unlock()
		c.d.open--
	})
	return c.Consumer.Close()
}

// An identity that never connected gets exactly its backlog, once (delivery rule C4).
func TestFirstSessionGetsItsBacklog(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 500 })
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.traffic(a, b, 20)
	var texts []string
	for i := range 10 {
		texts = append(texts, fmt.Sprint("pending ", i))
		a.send(absent, texts[i], "r")
		a.receipts(1)
	}
	w.traffic(a, b, 20)
	c := w.agent("absent", client(0))
	c.wants(texts...)
	c.ack(10)
	w.settled()
	c.wantsNothing()
	c.leave()
	c = w.agent("absent", client(0))
	w.settled()
	c.pump()
	c.wantsNothing()
	if gaps := c.reportedGaps(); len(gaps) != 0 {
		t.Errorf("got the gaps %v", gaps)
	}
}

// A message arrives after reconnects without traffic (delivery rule C5).
func TestIdleReconnects(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	b := w.agent("b", client(0))
	a.send(b.name, "1", "r")
	b.wants("1")
	b.ack(1)
	a.receipts(1)
	b.leave()
	for range 3 {
		b = w.agent("b", client(0))
		b.pump()
		b.leave()
	}
	b = w.agent("b", client(0))
	a.send(b.name, "2", "")
	b.wants("2")
	b.ack(1)
	b.leave()
	a.send(b.name, "3", "r")
	a.receipts(1)
	b = w.agent("b", client(0))
	b.wants("3")
	b.wantsNothing()
}

// A message that an identity's first session did not acknowledge survives its gateway.
// Delivery rule C4.
func TestFirstPositionIsKept(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.settled()
	a.send(b.name, "1", "r")
	a.receipts(1)
	b.wants("1")
	a.leave()
	b.left = true // its gateway has died
	w.start()
	b = w.agent("b", client(0))
	b.wants("1")
}
