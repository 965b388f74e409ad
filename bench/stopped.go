package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// stoppedCell compares the broadcast latency to 1,000 subscribers with and without one that has
// stalled and is losing messages. The others must get every message. Half of them are on a second
// gateway.
func stoppedCell(l load) cell {
	l.Rate, l.Duration = stoppedRate, min(max(l.Duration, 2*time.Second), 5*time.Second)
	return cell{
		Name: cellStopped, Title: fmt.Sprintf("one stalled reader among %d on two gateways", crowdSize), Load: l,
		Systems: []string{nameRabbitMQ, nameBatches}, setup: secondStart, takes: 16*time.Second + 4*l.Duration,
		open: func(ctx context.Context, s *site, c cell, _ int) (stage, error) {
			t, err := openTwo(ctx, s, c.Load, true)
			return &stopped{t}, err
		},
	}
}

const (
	crowdSize = 1000
	// stoppedRate is messages per second, each to all. Twice as many keep two cores
	// nearly busy, and any hiccup of the machine becomes the p99.
	stoppedRate = 10
	// behind is how many messages one must not have read to have lost some:
	// more than a ring keeps, and than its transport takes.
	behind        = 1600
	behindPayload = 64
	// behindWindow is how many of them may be on their way.
	behindWindow = 64
)

type stopped struct{ *two }

// audience is the 1,000 subscribers. The first may stall, and the run does not wait for it.
type audience struct {
	run       uint64
	listeners []*listener
	measure   atomic.Bool
	arrived   [4 * fanoutWindow]atomic.Int32 // by message number: how many listeners have it
	done      atomic.Uint64                  // messages that all have
	changed   chan struct{}                  // buffered
	all       sync.WaitGroup
}

type listener struct {
	*peer
	sequence sequence
	oneWay   []time.Duration
	err      error
	stops    atomic.Bool   // it reads no more
	stopped  chan struct{} // until this is closed
	proceed  func()        // which this does
	got      uint64        // messages, of the one that may stop
	lost     atomic.Bool   // they are not all
}

// assemble connects the listeners, to each of the targets in turn.
func assemble(ctx context.Context, targets ...target) (*audience, error) {
	c := &audience{run: runs.Add(1), listeners: make([]*listener, crowdSize), changed: make(chan struct{}, 1)}
	const atOnce = 8
	errs := make([]error, atOnce)
	var wg sync.WaitGroup
	for first := range atOnce {
		wg.Go(func() {
			for i := first; i < crowdSize; i += atOnce {
				p, err := targets[i%len(targets)].dial(ctx, fmt.Sprintf("listener-%d-%d", c.run, i), 256)
				if err != nil {
					errs[first] = err
					return
				}
				l := &listener{peer: p, stopped: make(chan struct{})}
				l.proceed = sync.OnceFunc(func() { close(l.stopped) })
				c.listeners[i] = l
			}
		})
	}
	wg.Wait()
	if err := errors.Join(errs...); err != nil {
		c.cut()
		return nil, err
	}
	for i, l := range c.listeners {
		c.all.Go(func() { l.err = l.read(func(n *notice) error { return c.take(l, n, i > 0) }) })
	}
	return c, nil
}

// take handles a listener's frame.
func (c *audience) take(l *listener, n *notice, counts bool) error {
	if n.kind != noticeMessage || n.load.run != c.run {
		return nil
	}
	if !counts {
		if l.stops.Load() {
			<-l.stopped
		}
		l.got++
		if l.got < n.load.number {
			l.lost.Store(true)
		}
		return nil
	}
	if c.measure.Load() {
		l.oneWay = append(l.oneWay, time.Duration(now()-n.load.sentAt))
	}
	l.sequence.see(n.load.number)
	if slot := &c.arrived[n.load.number%uint64(len(c.arrived))]; slot.Add(1) == crowdSize-1 {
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
			for _, l := range c.listeners[1:] {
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
			l.proceed()
			l.cut()
		}
	}
	c.all.Wait()
}

func (st *stopped) run(ctx context.Context, system string, _ int) (o outcome, err error) {
	t := st.site.systems[system].(*server).target
	other := t
	other.addr = st.second.addr
	c, err := assemble(ctx, t, other)
	if err != nil {
		return o, err
	}
	defer c.cut()
	f, err := t.feeder(ctx, "announcer", 4*behindWindow)
	if err != nil {
		return o, err
	}
	sent := uint64(0)
	measure := func(into *[]time.Duration) {
		if err == nil {
			var delays []time.Duration
			delays, err = st.announce(ctx, c, f, &sent)
			*into = append(*into, delays...)
		}
	}
	// The baseline is taken before and after, so that drift affects both alike.
	measure(&o.Beside)
	c.listeners[0].stops.Store(true)
	measure(&o.OneWay)
	measure(&o.OneWay)
	c.listeners[0].proceed()
	measure(&o.Beside)
	if err == nil && !c.listeners[0].lost.Load() {
		err = errors.New("the stalled reader missed no message: the gateway never saw it fall behind")
	}
	sends, leaveErr := f.leave(ctx)
	o.Faults.add(sends)
	for _, l := range c.listeners[1:] {
		o.Faults.add(l.sequence.until(sent))
	}
	o.Messages = sent
	return o, errors.Join(err, leaveErr)
}

// flood overflows the stalled reader's buffer, and waits until the others have all messages.
func (c *audience) flood(ctx context.Context, f *feeder, sent *uint64) error {
	message, err := newTemplate("ga::"+workspace, behindPayload, c.run, false)
	if err != nil {
		return err
	}
	for range behind {
		if err := errors.Join(f.send(ctx, message, *sent+1), c.await(ctx, *sent+1, behindWindow)); err != nil {
			return err
		}
		*sent++
	}
	return c.await(ctx, *sent, 0)
}

// announce floods, then sends at the rate for a while, and returns how long these
// messages took to each listener. The baseline has its flood, too, so that
// both begin alike.
func (st *stopped) announce(ctx context.Context, c *audience, f *feeder, sent *uint64) ([]time.Duration, error) {
	message, err := newTemplate("ga::"+workspace, st.load.Payload, c.run, false)
	if err != nil {
		return nil, err
	}
	if err := c.flood(ctx, f, sent); err != nil {
		return nil, err
	}
	c.measure.Store(true)
	stop := make(chan struct{})
	end := time.AfterFunc(st.load.Duration, func() { close(stop) })
	defer end.Stop()
	var late uint64
	err = paced(st.load.Rate, stop, &late, func(uint64) error {
		*sent++
		return f.send(ctx, message, *sent)
	})
	if err = errors.Join(err, c.await(ctx, *sent, 0)); err != nil {
		return nil, err
	}
	c.measure.Store(false)
	var all []time.Duration
	for _, l := range c.listeners[1:] {
		all = append(all, l.oneWay...)
		l.oneWay = nil
	}
	return all, nil
}

// ceilingStopped is times the delay when all read.
const ceilingStopped = 1.5

// fanouts are the figures of broadcasts.
func (r *report) fanouts() []row {
	prepared := r.rounds(cellFanout, namePrepared, throughput)
	rows := append([]row{compare("prepared, 1 → 1,000", "deliveries/s", prepared, "", nil)},
		r.both(gateways, cellFanout, "gateway, 1 → 1,000", "deliveries/s", throughput, "prepared", prepared, [2]goal{atLeast(1), atLeast(3)})...)
	for _, p := range []struct {
		name   string
		p      float64
		target goal
	}{{"p50", 0.5, goal{}}, {"p99", 0.99, atMost(ceilingStopped)}} {
		for i, system := range gateways {
			values, n := r.pooled(cellStopped, system, oneWays, p.p)
			base, _ := r.pooled(cellStopped, system, func(o *outcome) []time.Duration { return o.Beside }, p.p)
			w := compare(fmt.Sprintf("one stalled reader among %d on two gateways, one way to the others at %d/s, %s", crowdSize, stoppedRate, p.name), "µs", values, "no stalled reader", base)
			w.Batches, w.Target, w.Samples, w.Cell, w.System = i == 1, p.target, n, cellStopped, system
			rows = append(rows, w)
		}
	}
	return rows
}
