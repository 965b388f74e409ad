package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"
)

// system is something that messages are sent through: the gateway on one of
// its logs, or a baseline.
type system interface {
	// name returns the system's name in reports.
	name() string
	// run puts a load on it. One run at a time.
	run(ctx context.Context, l load) (outcome, error)
}

// outcome is the result of one run.
type outcome struct {
	// Messages were sent, delivered and receipted in Elapsed.
	Messages uint64
	Elapsed  time.Duration
	Faults   faults
	// Took is the measured time of a workload of a fixed size.
	Took time.Duration
	// Grown is how much the gateway's memory grew, in bytes.
	Grown float64
	// OneWay and Receipt are the delays of a run at a rate.
	OneWay, Receipt []time.Duration
	// Back are the times to the first message of agents that had connected before the unrelated
	// messages.
	Back []time.Duration
	// Overslept counts sends of a run at a rate that went more than 5 ms too
	// late, because the machine was busy.
	Overslept uint64
	// CPU is each process's CPU time during Elapsed.
	CPU map[string]time.Duration

	// First and Last are how long clients waited, from the start of their
	// connect, for the first and the last of the messages that were there
	// before them.
	First, Last []time.Duration
	// Passes counts the gateway's catch-up reads of the log. Counted reports whether it is known.
	Passes  uint64
	Counted bool
	// Idle is the memory of a session without messages, in bytes; Full is its additional memory when
	// stalled.
	Idle, Full float64
	// IdleCPU is the gateway's CPU time for one such session in a second.
	IdleCPU time.Duration
	// Before and After are the gateway's footprint around the churn.
	Before, After footprint
	// Repeated counts the connects that the gateway throttled.
	Repeated float64
	// RoundTrips are the times of small HTTP calls, and Streamed is the bytes per second of downloads.
	RoundTrips []time.Duration
	Streamed   float64
	// BySDK are the times of the same calls as RoundTrips, by the Go SDK.
	BySDK []time.Duration
	// Granted and Ungranted messages were stored in a second, under a grant and not.
	Granted, Ungranted float64
	// Tasks were created, assigned, run and completed in a second.
	Tasks float64
	// Deleted is expired answers per second.
	Deleted float64
	// Tokens are the latencies of streamed tokens, from the write to the reader.
	Tokens []time.Duration
	// Starts is launches per second. StartedAgain counts launches of agents without a backlog.
	Starts, StartedAgain float64
	// KeyWrites counts the changes of stored keys.
	KeyWrites float64
	// Written is the bytes that a process has written to files and sockets.
	Written uint64
	// Keyed and Keyless are how long agents waited for their snapshots.
	Keyed, Keyless []time.Duration
	// Stored is what one call leaves in the storage.
	Stored storage
	// Traffic is what the gateways asked of their servers during Elapsed.
	Traffic serverTraffic
	// Phases are the parts of a round that have figures of their own.
	Phases map[string]outcome
	// Warnings counts the gateways' warnings while a crowd moves, and Dropped its new sessions that ended again.
	Warnings, Dropped float64
}

// perSecond is the throughput.
func (o *outcome) perSecond() float64 {
	if o.Elapsed <= 0 {
		return 0
	}
	return float64(o.Messages) / o.Elapsed.Seconds()
}

// server is a system that speaks aether.v1.
type server struct {
	title string
	target
	senders *target   // where senders connect, if that is another server
	cpu     []process // the processes whose CPU time counts
}

// process is one whose CPU time is reported.
type process struct {
	role string
	pid  func() int
}

var _ system = (*server)(nil)

func (s *server) name() string { return s.title }

func (s *server) run(ctx context.Context, l load) (outcome, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	pairs := make([]*pair, 0, l.Pairs)
	run := runs.Add(1)
	failed := make(chan error, 4*l.Pairs)
	left := false
	leave := func() {
		if left {
			return
		}
		left = true
		var wg sync.WaitGroup
		for _, p := range pairs {
			wg.Go(p.leave)
		}
		wg.Wait()
	}
	defer leave()
	for i := range l.Pairs {
		from := s.target
		if s.senders != nil {
			from = *s.senders
		}
		p, err := newPair(ctx, from, s.target, l.First+i, l, run, failed)
		if err != nil {
			return outcome{}, fmt.Errorf("%s: %w", s.title, err)
		}
		pairs = append(pairs, p)
	}
	o, err := s.drive(ctx, l, pairs, failed)
	leave()
	if err != nil {
		return outcome{}, fmt.Errorf("%s: %w", s.title, err)
	}
	for _, p := range pairs {
		o.Faults.add(p.faults())
		o.OneWay = append(o.OneWay, p.oneWay...)
		o.Receipt = append(o.Receipt, p.receipt...)
		o.Overslept += p.overslept
	}
	return o, nil
}

// drive lets the pairs send, and counts.
func (s *server) drive(ctx context.Context, l load, pairs []*pair, failed <-chan error) (outcome, error) {
	var senders sync.WaitGroup
	for _, p := range pairs {
		senders.Go(func() {
			p.report(p.send())
		})
	}
	wait := func(d time.Duration) error {
		timer := time.NewTimer(d)
		defer timer.Stop()
		select {
		case <-timer.C:
			return nil
		case err := <-failed:
			return err
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	o, err := s.count(l, pairs, wait)
	for _, p := range pairs {
		close(p.stop)
	}
	if err != nil {
		for _, p := range pairs {
			p.in.cut()
			p.out.cut()
		}
		senders.Wait()
		return outcome{}, err
	}
	senders.Wait()
	var errs []error
	for _, p := range pairs {
		errs = append(errs, p.drain(failed))
	}
	return o, errors.Join(errs...)
}

// count measures between the warm-up and the end.
func (s *server) count(l load, pairs []*pair, wait func(time.Duration) error) (outcome, error) {
	if err := wait(l.Warmup); err != nil {
		return outcome{}, err
	}
	for begin := time.Now(); idle(pairs); {
		if time.Since(begin) > drainTimeout {
			return outcome{}, errors.New("a pair delivered no message")
		}
		if err := wait(10 * time.Millisecond); err != nil {
			return outcome{}, err
		}
	}
	for _, p := range pairs {
		p.measure.Store(true)
	}
	usage := usageOf(s.cpu)
	delivered, receipts := progress(pairs)
	begin := time.Now()
	err := wait(l.Duration)
	o := outcome{Elapsed: time.Since(begin)}
	nowDelivered, nowReceipts := progress(pairs)
	o.CPU = usage.since(s.cpu)
	for _, p := range pairs {
		p.measure.Store(false)
	}
	if err != nil {
		return outcome{}, err
	}
	o.Messages = min(nowDelivered-delivered, nowReceipts-receipts)
	return o, nil
}

// idle reports whether a pair has had no message yet.
func idle(pairs []*pair) bool {
	return slices.ContainsFunc(pairs, func(p *pair) bool { return p.delivered.Load() == 0 })
}

func progress(pairs []*pair) (delivered, receipts uint64) {
	for _, p := range pairs {
		delivered += p.delivered.Load()
		receipts += p.receipts.Load()
	}
	return delivered, receipts
}
