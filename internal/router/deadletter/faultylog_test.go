package deadletter_test

import (
	"bytes"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

var errFault = errors.New("the test's fault")

// atOpening makes a read fail before it has a connection.
const atOpening = -1

// faultyLog is one gateway's driver. A test changes its plain fields only while no operation runs.
type faultyLog struct {
	streams.Driver

	mu sync.Mutex // guards reads during operations
	// reads counts the calls of OpenConsumer. The one with the number failingRead fails, after failAfter entries.
	reads, failingRead, failAfter int
	// entryDelay precedes each entry that a consumer receives.
	entryDelay time.Duration

	consumers       atomic.Int64 // those that are open
	dropsTombstones atomic.Bool  // the broker neither stores nor confirms a tombstone
	refusesWriters  atomic.Bool
}

// failRead makes the nth read from now on fail after some entries.
func (d *faultyLog) failRead(n, entries int) { d.failingRead, d.failAfter = d.reads+n, entries }

func (d *faultyLog) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	d.mu.Lock()
	d.reads++
	fails, remaining, delay := d.reads == d.failingRead, d.failAfter, d.entryDelay
	d.mu.Unlock()
	if fails && remaining == atOpening {
		return nil, errFault
	}
	c := &faultyConsumer{log: d, done: make(chan struct{})}
	var err error
	c.Consumer, err = d.Driver.OpenConsumer(ctx, partition, from, func(e streams.Entry) {
		time.Sleep(delay)
		switch {
		case !fails || remaining > 0:
			handle(e)
		case remaining == 0:
			close(c.done)
		}
		remaining--
	})
	if err != nil {
		return nil, err
	}
	d.consumers.Add(1)
	return c, nil
}

type faultyConsumer struct {
	streams.Consumer
	log  *faultyLog
	done chan struct{}
}

func (c *faultyConsumer) Done() <-chan struct{} { return c.done }

func (c *faultyConsumer) Close() error {
	c.log.consumers.Add(-1)
	return c.Consumer.Close()
}

func (d *faultyLog) OpenProducer(ctx context.Context, partition int, name string, confirmed func(uint64)) (streams.Producer, error) {
	if d.refusesWriters.Load() {
		return nil, errFault
	}
	p, err := d.Driver.OpenProducer(ctx, partition, name, confirmed)
	if err != nil {
		return nil, err
	}
	return faultyProducer{p, d}, nil
}

type faultyProducer struct {
	streams.Producer
	log *faultyLog
}

func (p faultyProducer) Send(id uint64, entry []byte) error {
	if p.log.dropsTombstones.Load() && bytes.Contains(entry, []byte("aether-purge-from")) {
		return nil
	}
	return p.Producer.Send(id, entry)
}
