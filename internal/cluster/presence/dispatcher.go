package presence

import "sync"

// Dispatcher passes notices to their listeners, one at a time, for the implementations of
// [Notices]. Its goroutine runs only while notices are queued. The zero value is ready to use.
type Dispatcher struct {
	mu        sync.Mutex
	listeners map[string]*listener
	// queue holds at most maxQueued notices. Further ones are dropped and counted.
	queue   []Notice
	running bool
	closed  bool
	dropped uint64
	wg      sync.WaitGroup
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
	if d.closed || d.listeners[n.Kind] == nil {
		return
	}
	if len(d.queue) >= maxQueued {
		d.dropped++
		return
	}
	d.queue = append(d.queue, n)
	if !d.running {
		d.running = true
		d.wg.Go(d.run)
	}
}

func (d *Dispatcher) run() {
	for {
		d.mu.Lock()
		batch := d.queue
		d.queue = nil
		if len(batch) == 0 {
			d.running = false
			d.mu.Unlock()
			return
		}
		d.mu.Unlock()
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
	d.mu.Lock()
	d.closed, d.queue, d.listeners = true, nil, nil
	d.mu.Unlock()
	d.wg.Wait()
}
