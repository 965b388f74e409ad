package rabbitmq

import (
	"context"
	"errors"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/amqp"
	"github.com/rabbitmq/rabbitmq-stream-go-client/pkg/stream"

	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// credits is the number of chunks that the broker sends ahead of the handler. A chunk holds
	// entries that were stored together, up to about one frame.
	credits = 10
	// creditBatch is the number of credits that a consumer returns at once. Each return wakes the broker.
	creditBatch = credits / 2
	// consumerName serves only for QueryOffset, which probes a consumer's connection. The driver
	// stores no offset under it.
	consumerName = "aether"
	// emptyWait is how long peek waits for an entry before the log counts as empty.
	emptyWait = 250 * time.Millisecond
	// firstEntryTimeout is how long a new consumer may receive nothing although another consumer of
	// this driver has read its start offset.
	firstEntryTimeout = 4 * time.Second
)

// consumer is a [streams.Consumer].
type consumer struct {
	d          *Driver
	part       *partition
	generation uint64
	env        *environment
	lib        *stream.Consumer
	closes     stream.ChannelClose
	handle     func(streams.Entry)

	done     chan struct{} // closed when the handler has stopped
	stop     chan struct{} // closed to make run release the connection
	once     sync.Once
	released chan struct{}

	from  uint64      // the requested start offset, or 0
	began atomic.Bool // an entry has arrived

	active     context.Context // cancelled to stop the calls of handle
	deactivate context.CancelFunc
	gate       sync.Mutex             // held while handle runs
	next       uint64                 // the lowest offset to pass to handle; guarded by gate
	chunk      stream.ConsumerContext // identifies the last chunk; guarded by gate
	chunks     int                    // received; guarded by gate
}

// OpenConsumer implements [streams.Driver]. Its errors are of type [Error]
// unless the driver is closed.
func (d *Driver) OpenConsumer(ctx context.Context, n int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	part, err := d.partition(n)
	if err != nil {
		return nil, err
	}
	c, err := callWithRetry(ctx, d, "open consumer on stream "+part.name, func() (*consumer, error) {
		return onAnyEndpoint(ctx, d, func(env *environment) (*consumer, error) {
			return d.consumerOn(env, part, from, handle)
		})
	}, func(c *consumer) {
		c.abandon()
		c.env.release()
	})
	if err != nil {
		return nil, err
	}
	if !d.begin() {
		c.abandon()
		go c.env.release()
		return nil, streams.ErrClosed
	}
	c.generation = part.addConsumer()
	go c.run()
	if !d.track(c) {
		c.abandon()
		c.Close()
		return nil, streams.ErrClosed
	}
	c.gate.Unlock()
	return c, nil
}

// consumerOn opens a consumer and returns it with its gate locked. OpenConsumer unlocks it, so an
// abandoned consumer never calls handle.
func (d *Driver) consumerOn(env *environment, part *partition, from streams.Start, handle func(streams.Entry)) (*consumer, error) {
	begin, probe, err := startSpec(env, part, from)
	if err != nil {
		return nil, err
	}
	c := &consumer{
		d: d, part: part, env: env, handle: handle,
		done:     make(chan struct{}),
		stop:     make(chan struct{}),
		released: make(chan struct{}),
	}
	c.active, c.deactivate = context.WithCancel(context.Background())
	c.from, _ = from.Offset()
	c.next = c.from
	c.gate.Lock()
	options := consumerOptions(begin).SetInitialCredits(credits).SetCreditStrategy(stream.ManualCreditStrategy)
	c.lib, c.closes, err = subscribe(env, part, options, c.onMessage)
	if err != nil {
		c.abandon()
		return nil, err
	}
	if probe != nil { // only now, because a connection closes with its last consumer
		_ = probe.Close()
	}
	return c, nil
}

// subscribe opens a library consumer that passes entries to handle.
func subscribe(env *environment, part *partition, o *stream.ConsumerOptions, handle stream.MessagesHandler) (*stream.Consumer, stream.ChannelClose, error) {
	op, host := "open consumer on stream "+part.name, env.endpoint.address()
	lib, err := env.NewConsumer(part.name, handle, o)
	if err != nil {
		env.dropDataConnections()
		return nil, nil, wrapError(op, host, err)
	}
	// This request uses the consumer's own connection, so its response follows any chunk that was ready.
	if _, err := lib.QueryOffset(); err != nil && !errors.Is(err, stream.OffsetNotFoundError) {
		return nil, nil, wrapError(op, host, err)
	}
	return lib, lib.NotifyClose(), nil
}

func consumerOptions(begin stream.OffsetSpecification) *stream.ConsumerOptions {
	return stream.NewConsumerOptions().
		SetConsumerName(consumerName).
		SetClientProvidedName("aether-consumer").
		SetManualCommit().
		SetCRCCheck(true). // the library reads zeros after a broken connection, and the CRC detects them
		SetOffset(begin)
}

// startSpec converts a Start to the offset specification for the broker.
//
// The library must never get an offset beyond the log's end. The broker would start at the end, and
// the library would drop the entries below the offset. It returns no credit for a chunk that it
// drops entirely, so ten such chunks would stall the consumer forever. startSpec therefore starts
// at the end, and the driver drops the lower entries itself. In a cluster, the consumer may read a
// replica that lags behind the one that reported the end. [consumer.run] closes a consumer that
// stalls for this reason, and its caller reopens it.
//
// probe is the consumer that found the end, or nil. The next consumer of env shares its connection,
// which saves an expensive login. The caller closes probe after opening that consumer.
func startSpec(env *environment, part *partition, from streams.Start) (begin stream.OffsetSpecification, probe *stream.Consumer, err error) {
	if since, ok := from.Time(); ok {
		return begin.Timestamp(since.UnixMilli()), nil, nil
	}
	offset, ok := from.Offset()
	switch {
	case from.IsNext():
		return begin.Next(), nil, nil
	case !ok, offset == 0:
		return begin.First(), nil, nil
	case offset <= math.MaxInt64 && part.reaches(offset):
		return begin.Offset(int64(offset)), nil, nil
	}
	end, probe, err := peekEnd(env, part)
	switch {
	case err != nil:
		return begin, nil, err
	case end == 0:
		return begin.First(), probe, nil
	}
	return begin.Offset(int64(min(offset, end))), probe, nil
}

// peekEnd returns the offset after the last entry, or less during concurrent appends. It is 0 for an
// empty log.
func peekEnd(env *environment, part *partition) (end uint64, probe *stream.Consumer, err error) {
	return peek(env, part, stream.OffsetSpecification{}.Last(), emptyWait, func(cc stream.ConsumerContext, _ *amqp.Message) uint64 {
		// The callback gets the first entry of the last chunk.
		return uint64(cc.Consumer.GetOffset()) + uint64(cc.GetEntriesCount())
	})
}

// First implements [streams.Driver].
func (d *Driver) First(ctx context.Context, n int) (streams.Entry, error) {
	part, err := d.partition(n)
	if err != nil {
		return streams.Entry{}, err
	}
	return callWithRetry(ctx, d, "find the first entry of stream "+part.name, func() (streams.Entry, error) {
		return onAnyEndpoint(ctx, d, func(env *environment) (streams.Entry, error) {
			first, _, err := peek(env, part, stream.OffsetSpecification{}.First(), emptyWait, entryOf)
			if err == nil {
				env.release()
			}
			return first, err
		})
	}, nil)
}

func entryOf(cc stream.ConsumerContext, m *amqp.Message) streams.Entry {
	return streams.Entry{Offset: uint64(cc.Consumer.GetOffset()), Data: m.GetData()}
}

// peek reads one entry and returns the result of extract, or the zero value if no entry arrives
// within wait. Its consumer receives only one chunk.
func peek[T any](env *environment, part *partition, begin stream.OffsetSpecification, wait time.Duration, extract func(stream.ConsumerContext, *amqp.Message) T) (value T, c *stream.Consumer, err error) {
	found := make(chan T, 1) // keeps only the first entry
	o := consumerOptions(begin).SetInitialCredits(1).SetCreditStrategy(stream.ManualCreditStrategy)
	c, _, err = subscribe(env, part, o, func(cc stream.ConsumerContext, m *amqp.Message) {
		select {
		case found <- extract(cc, m):
		default:
		}
	})
	if err != nil {
		return value, nil, err
	}
	timer := time.NewTimer(wait)
	defer timer.Stop()
	select {
	case value = <-found:
	case <-timer.C:
	}
	return value, c, nil
}

// onMessage receives each entry from the library.
func (c *consumer) onMessage(cc stream.ConsumerContext, m *amqp.Message) {
	c.gate.Lock()
	defer c.gate.Unlock()
	if c.active.Err() != nil {
		return
	}
	c.credit(cc)
	offset := uint64(cc.Consumer.GetOffset())
	if offset < c.next {
		return
	}
	if offset > c.next && !c.connected(cc.Consumer) {
		c.part.lost()
		c.deactivate()
		c.end()
		return
	}
	e := streams.Entry{Offset: offset, Data: m.GetData()}
	if c.began.Swap(true) {
		e.Unused = offset - c.next
	}
	c.next = offset + 1
	c.part.observe(c.generation, offset)
	c.handle(e)
}

// credit counts the chunks, and returns their credits. The context points to its chunk, so it
// differs for each.
func (c *consumer) credit(cc stream.ConsumerContext) {
	if cc == c.chunk {
		return
	}
	c.chunk = cc
	c.chunks++
	if c.chunks%creditBatch == 0 {
		_ = cc.Consumer.Credit(creditBatch) // it fails only for invalid arguments
	}
}

// connected reports whether the consumer's connection still answers, which proves that a jump of
// offsets is the log's own. When a connection ends, the library discards the queued chunks while
// another goroutine may still dispatch a later one.
func (c *consumer) connected(lib *stream.Consumer) bool {
	_, err := call(c.active, c.d, "check a consumer of stream "+c.part.name, lib.QueryOffset, nil)
	return err == nil || errors.Is(err, stream.OffsetNotFoundError)
}

// abandon disables a consumer whose gate is still locked, so that it never calls handle.
func (c *consumer) abandon() {
	c.deactivate()
	c.gate.Unlock()
}

// stopHandler waits for a running handle, and prevents further calls.
func (c *consumer) stopHandler() {
	c.deactivate()
	c.gate.Lock()
	//lint:ignore SA2001 waits for a running handle
	c.gate.Unlock()
}

// run waits until the consumer is closed, loses its connection or stalls. It then releases the
// library's resources.
func (c *consumer) run() {
	defer c.d.finish()
	defer close(c.released)
	check := time.NewTicker(firstEntryTimeout)
	defer check.Stop()
	for running := true; running; {
		select {
		case <-c.stop:
			running = false
		case event := <-c.closes:
			c.part.lost()
			c.d.log.Warn("consumer lost its connection", "stream", c.part.name, "reason", event.Reason)
			c.stopHandler()
			c.end()
			running = false
		case <-check.C:
			switch {
			case c.began.Load():
				check.Stop()
			case c.from > 0 && c.part.reaches(c.from+1):
				c.d.log.Warn("consumer stalled, possibly on a lagging replica; closing it", "stream", c.part.name, "offset", c.from)
				c.stopHandler()
				c.end()
				running = false
			}
		}
	}
	c.env.release()
}

func (c *consumer) end() {
	c.once.Do(func() {
		close(c.stop)
		close(c.done)
		c.part.removeConsumer()
		c.d.forget(c)
	})
}

// Done implements [streams.Consumer].
func (c *consumer) Done() <-chan struct{} { return c.done }

// Close implements [streams.Consumer]. It waits for a running handle, and then returns within a
// second, even if the broker hangs.
func (c *consumer) Close() error {
	c.stopHandler()
	c.end()
	waitFor(c.released, closeLimit)
	return nil
}
