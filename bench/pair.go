package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// load is the workload of a run.
type load struct {
	Pairs   int // each a sender and a receiver
	First   int // the number of the first pair
	Payload int // bytes
	// Window bounds a pair's sends without a receipt, and Unacked its unacknowledged deliveries.
	Window, Unacked int
	// Rate is in messages per second and pair; 0 sends as fast as the window allows.
	Rate int
	// Warmup comes before Duration and is not counted.
	Warmup, Duration time.Duration
}

var runs atomic.Uint64

// drainTimeout is how long a run waits for messages in flight.
const drainTimeout = 15 * time.Second

// pair is a sender and a receiver.
type pair struct {
	load     load
	run      uint64
	out, in  *peer
	template *template

	sent      atomic.Uint64
	receipts  atomic.Uint64
	delivered atomic.Uint64

	acking sync.Mutex
	seen   uint64 // the last delivery id
	acked  uint64

	waiting atomic.Bool   // the sender sleeps until the window opens
	opened  chan struct{} // buffered
	stop    chan struct{} // no more sends
	settled chan struct{} // buffered; signals that the run may be complete

	sequence sequence // owned by the receiver's goroutine
	answers  sequence // owned by the goroutine that reads receipts
	stale    uint64
	refused  uint64
	refusal  string

	// For fixed-rate runs. sentAt is written before the send.
	sentAt    []int64
	measure   atomic.Bool
	oneWay    []time.Duration
	receipt   []time.Duration
	overslept uint64 // sends that were more than 5 ms late

	readers sync.WaitGroup
	failed  chan<- error // buffered, shared by the pairs of a run
}

func newPair(ctx context.Context, from, to target, i int, l load, run uint64, failed chan<- error) (_ *pair, err error) {
	p := &pair{
		load: l, run: run,
		opened: make(chan struct{}, 1), stop: make(chan struct{}), settled: make(chan struct{}, 1), failed: failed,
	}
	if l.Rate > 0 {
		n := int(int64(l.Rate) * int64(l.Warmup+l.Duration+2*drainTimeout) / int64(time.Second))
		p.sentAt = make([]int64, n)
		p.oneWay = make([]time.Duration, 0, n)
		p.receipt = make([]time.Duration, 0, n)
	}
	receiver := fmt.Sprintf("receiver-%d", i)
	p.template, err = newTemplate(address(receiver), l.Payload, run)
	if err != nil {
		return nil, err
	}
	p.in, err = to.dial(ctx, receiver, l.Unacked)
	if err != nil {
		return nil, err
	}
	p.out, err = from.dial(ctx, fmt.Sprintf("sender-%d", i), l.Unacked)
	if err != nil {
		p.in.cut()
		return nil, err
	}
	p.readers.Go(func() { p.report(p.in.read(p.deliver)) })
	p.readers.Go(func() { p.report(p.out.read(p.answer)) })
	return p, nil
}

func (p *pair) report(err error) {
	if err != nil {
		select {
		case p.failed <- err:
		default:
		}
	}
}

// deliver takes a frame of the receiver's stream.
func (p *pair) deliver(n *notice) error {
	switch n.kind {
	case noticeError:
		return errors.New("the receiver got " + n.text)
	case noticeMessage:
	default:
		return nil
	}
	at := now()
	mine := n.load.run == p.run
	switch {
	case !mine:
		p.stale++
	case p.load.Rate > 0 && p.measure.Load():
		p.oneWay = append(p.oneWay, time.Duration(at-n.load.sentAt))
	}
	// Ack often enough that the window never closes, and rarely enough to cost little.
	if err := p.acknowledge(n.deliveryID, uint64(max(p.load.Unacked/8, 1))); err != nil {
		return err
	}
	if mine {
		p.sequence.see(n.load.number)
		p.delivered.Add(1)
		p.look()
	}
	return nil
}

// acknowledge acks all deliveries up to an id, once enough have accumulated. A server without
// acknowledgements gives no ids.
func (p *pair) acknowledge(upTo, least uint64) error {
	p.acking.Lock()
	defer p.acking.Unlock()
	p.seen = max(p.seen, upTo)
	if p.seen-p.acked < least {
		return nil
	}
	p.acked = p.seen
	return p.in.st.SendMsg(&frame{appendAck(nil, p.acked)})
}

// answer takes a frame of the sender's stream.
func (p *pair) answer(n *notice) error {
	switch n.kind {
	case noticeError:
		p.refused++
		p.refusal = n.text
	case noticeReceipt:
		if !n.stored {
			return errors.New("a receipt's status is not STORED")
		}
		if p.load.Rate > 0 && p.measure.Load() && n.number <= p.sent.Load() {
			p.receipt = append(p.receipt, time.Duration(now()-p.sentAt[n.number]))
		}
		p.answers.see(n.number)
	default:
		return nil
	}
	receipts := p.receipts.Add(1)
	if p.waiting.Load() && p.sent.Load()-receipts <= uint64(p.load.Window)*3/4 {
		signal(p.opened)
	}
	p.look()
	return nil
}

// look wakes the goroutine that waits for the end of the run.
func (p *pair) look() {
	select {
	case <-p.stop:
		signal(p.settled)
	default:
	}
}

// send sends until it is stopped.
func (p *pair) send() error {
	if p.load.Rate > 0 {
		return p.sendPaced()
	}
	for number := uint64(1); ; number++ {
		for p.sent.Load()-p.receipts.Load() >= uint64(p.load.Window) {
			p.waiting.Store(true)
			if p.sent.Load()-p.receipts.Load() >= uint64(p.load.Window) {
				select {
				case <-p.opened:
				case <-p.stop:
					return nil
				}
			}
			p.waiting.Store(false)
		}
		if number%64 == 0 || p.out.batch {
			select {
			case <-p.stop:
				return nil
			default:
			}
		}
		if p.out.batch {
			last := number + min(batchFrames, uint64(p.load.Window)-(p.sent.Load()-p.receipts.Load())) - 1
			if err := p.emitBatch(number, last); err != nil {
				return err
			}
			number = last
			continue
		}
		if err := p.emit(number, now()); err != nil {
			return err
		}
	}
}

// emitBatch sends the messages of some numbers, in one batch or a few.
func (p *pair) emitBatch(first, last uint64) error {
	at := now()
	for number := first; number <= last; number++ {
		p.template.fill(number, at)
		p.sent.Store(number)
		if len(p.out.pack)+len(p.template.b) > batchBytes {
			if err := p.out.ship(); err != nil {
				return fmt.Errorf("send: %w", err)
			}
		}
		p.out.put(p.template.b)
	}
	if err := p.out.ship(); err != nil {
		return fmt.Errorf("send: %w", err)
	}
	return nil
}

func (p *pair) emit(number uint64, at int64) error {
	p.template.fill(number, at)
	p.sent.Store(number)
	if err := p.out.st.SendMsg(&p.template.frame); err != nil {
		return fmt.Errorf("send: %w", err)
	}
	return nil
}

// sendPaced is send at a rate.
func (p *pair) sendPaced() error {
	return paced(p.load.Rate, p.stop, &p.overslept, func(number uint64) error {
		if number >= uint64(len(p.sentAt)) {
			return errors.New("a fixed-rate run is far behind its schedule")
		}
		at := now()
		p.sentAt[number] = at
		return p.emit(number, at)
	})
}

// paced calls send for the numbers from 1 on a fixed schedule, regardless of responses, so that a
// server that stalls briefly gets no fewer messages. It returns when stop is closed.
func paced(rate int, stop <-chan struct{}, late *uint64, send func(number uint64) error) error {
	interval := time.Second / time.Duration(rate)
	begin := time.Now()
	timer := time.NewTimer(0)
	defer timer.Stop()
	for number := uint64(1); ; number++ {
		due := begin.Add(time.Duration(number) * interval)
		timer.Reset(time.Until(due))
		select {
		case <-timer.C:
		case <-stop:
			return nil
		}
		if time.Since(due) > 5*time.Millisecond {
			*late++
		}
		if err := send(number); err != nil {
			return err
		}
	}
}

// signal wakes the waiter of a channel that holds one signal.
func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// done reports whether every sent message has arrived and has its receipt.
func (p *pair) done() bool {
	sent := p.sent.Load()
	return p.delivered.Load() >= sent && p.receipts.Load() >= sent
}

// drain waits, after stop, for the messages in flight.
func (p *pair) drain(failed <-chan error) error {
	timeout := time.NewTimer(drainTimeout)
	defer timeout.Stop()
	for !p.done() {
		select {
		case <-p.settled:
		case err := <-failed:
			return err
		case <-timeout.C:
			return nil // missing messages count as faults
		}
	}
	return nil
}

// leave ends both sessions as a client would: everything acknowledged, then
// half-closed.
func (p *pair) leave() {
	if err := p.acknowledge(0, 1); err != nil {
		p.report(err)
	}
	p.in.leave()
	p.out.leave()
	ended := make(chan struct{})
	go func() {
		p.readers.Wait()
		close(ended)
	}()
	timeout := time.NewTimer(drainTimeout)
	defer timeout.Stop()
	select {
	case <-ended:
	case <-timeout.C:
	}
	p.in.cut()
	p.out.cut()
	<-ended
}

// faults is valid when the pair has left.
func (p *pair) faults() faults {
	sent := p.sent.Load()
	f := p.sequence.until(sent)
	f.Stale, f.Refused, f.Refusal = p.stale, p.refused, p.refusal
	answers := p.answers.until(sent)
	if unanswered := answers.Lost - min(answers.Lost, p.refused); unanswered > 0 {
		f.Refused += unanswered
		f.Refusal = "some sends got no response"
	}
	f.Duplicates += answers.Duplicates
	return f
}
