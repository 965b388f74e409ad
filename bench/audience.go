package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

const crowdSize = 1000

// audience is the subscribers of a broadcast.
type audience struct {
	run       uint64
	listeners []*listener
	arrived   [4 * fanoutWindow]atomic.Int32 // by message number: how many listeners have it
	done      atomic.Uint64                  // messages that all have
	changed   chan struct{}                  // buffered
	all       sync.WaitGroup
}

type listener struct {
	*peer
	sequence sequence
	err      error
}

// assemble connects the listeners.
func assemble(ctx context.Context, t target) (*audience, error) {
	c := &audience{run: runs.Add(1), listeners: make([]*listener, crowdSize), changed: make(chan struct{}, 1)}
	const atOnce = 8
	errs := make([]error, atOnce)
	var wg sync.WaitGroup
	for first := range atOnce {
		wg.Go(func() {
			for i := first; i < crowdSize; i += atOnce {
				p, err := t.dial(ctx, fmt.Sprintf("listener-%d-%d", c.run, i), 256)
				if err != nil {
					errs[first] = err
					return
				}
				c.listeners[i] = &listener{peer: p}
			}
		})
	}
	wg.Wait()
	if err := errors.Join(errs...); err != nil {
		c.cut()
		return nil, err
	}
	for _, l := range c.listeners {
		c.all.Go(func() { l.err = l.read(func(n *notice) error { return c.take(l, n) }) })
	}
	return c, nil
}

// take handles a listener's frame.
func (c *audience) take(l *listener, n *notice) error {
	if n.kind != noticeMessage || n.load.run != c.run {
		return nil
	}
	l.sequence.see(n.load.number)
	if slot := &c.arrived[n.load.number%uint64(len(c.arrived))]; slot.Add(1) == crowdSize {
		slot.Store(0)
		c.done.Store(n.load.number) // a listener with this message has all earlier ones
		signal(c.changed)
	}
	return nil
}

// await waits until at most the given number of messages are in flight.
func (c *audience) await(ctx context.Context, sent, open uint64) error {
	timeout := time.NewTimer(drainTimeout)
	defer timeout.Stop()
	for sent-c.done.Load() > open {
		select {
		case <-c.changed:
		case <-timeout.C:
			c.cut()
			var wrong faults
			short, errs := 0, []error{}
			for _, l := range c.listeners {
				f := l.sequence.until(sent)
				if wrong.add(f); f.any() {
					short++
				}
				errs = append(errs, l.err)
			}
			return fmt.Errorf("%d broadcasts did not reach all listeners within %s; %d listeners are short: %s; %w", sent-c.done.Load(), drainTimeout, short, wrong, errors.Join(errs...))
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

// cut ends the sessions.
func (c *audience) cut() {
	for _, l := range c.listeners {
		if l != nil {
			l.cut()
		}
	}
	c.all.Wait()
}
