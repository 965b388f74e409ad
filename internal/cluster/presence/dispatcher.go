package presence

import (
	"errors"
	"sync"

	"github.com/aether-gateway/gateway/internal/base/fifo"
)

// Dispatcher passes notices to their listeners, one at a time, for the implementations of
// [Notices]. Its goroutine runs only while notices are queued. The zero value is ready to use.
type Dispatcher struct {
	// queue holds at most maxQueued notices. Further ones are dropped and counted.
	queue fifo.Queue[Notice]
	wg    sync.WaitGroup

	mu        sync.Mutex
	listeners map[string]*listener
	dropped   uint64
}

const maxQueued = 4096

type listener struct{ f func(Notice) }

// Listen implements [Notices].
func (d *Dispatcher) Listen(kind string, f func(Notice)) (stop func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.listeners == nil {
		d.listeners = map[string]*listener{}
	}
	l := &listener{f}
	d.listeners[kind] = l
	return func() {
		d.mu.Lock()
		defer d.mu.Unlock()
		if d.listeners[kind] == l {
			delete(d.listeners, kind)
		}
	}
}

// Put queues a notice. It drops one that has no listener.
func (d *Dispatcher) Put(n Notice) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.listeners[n.Kind] != nil && errors.Is(d.queue.Put(n, maxQueued, func() { d.wg.Go(d.run) }), fifo.ErrFull) {
		d.dropped++
	}
}

func (d *Dispatcher) run() {
	for batch := range d.queue.Batches(maxQueued) {
		for _, n := range batch {
			d.mu.Lock()
			l := d.listeners[n.Kind]
			d.mu.Unlock()
			if l != nil {
				l.f(n)
			}
		}
	}
}

// Dropped returns the number of notices that were dropped because the queue was full.
func (d *Dispatcher) Dropped() uint64 {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.dropped
}

// Close drops the queued notices and waits for a running listener.
func (d *Dispatcher) Close() {
	d.queue.Close()
	d.mu.Lock()
	d.listeners = nil
	d.mu.Unlock()
	d.wg.Wait()
}
