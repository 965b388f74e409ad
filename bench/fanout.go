package main

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// fanoutCell measures the rate of deliveries of broadcasts to a thousand listeners, against a relay
// that encodes each message once and sends it in a loop.
func fanoutCell(l load) cell {
	l.Duration *= 3 // for several windows of broadcasts
	return cell{
		Name: cellFanout, Title: fmt.Sprintf("1 → %d", crowdSize), Load: l,
		Systems: []string{namePrepared, nameRabbitMQ}, takes: 4*time.Second + l.Warmup + l.Duration,
		open: func(_ context.Context, s *site, c cell, _ int) (stage, error) {
			return &fanout{s, c.Load}, nil
		},
	}
}

// fanoutWindow bounds the broadcasts in flight. It holds several batches, so that it does not limit
// the result, and is well below a ring's capacity.
const fanoutWindow = 256

type fanout struct {
	site *site
	load load
}

func (f *fanout) close() error { return nil }

// run broadcasts at the pace of the listeners. Messages counts the deliveries.
func (f *fanout) run(ctx context.Context, system string, _ int) (o outcome, err error) {
	server := f.site.systems[system].(*server)
	c, err := assemble(ctx, server.target)
	if err != nil {
		return o, err
	}
	defer c.cut()
	sender, err := server.feeder(ctx, "announcer", 2*fanoutWindow)
	if err != nil {
		return o, err
	}
	sent := uint64(0)
	o, err = func() (o outcome, err error) {
		message, err := newTemplate("ga::"+workspace, f.load.Payload, c.run)
		if err != nil {
			return o, err
		}
		send := func(d time.Duration) error {
			for end := time.Now().Add(d); time.Now().Before(end); {
				if err := errors.Join(sender.send(ctx, message, sent+1), c.await(ctx, sent+1, fanoutWindow)); err != nil {
					return err
				}
				sent++
			}
			return c.await(ctx, sent, 0) // nothing must be in flight when the deliveries are counted
		}
		if err := send(f.load.Warmup); err != nil {
			return o, err
		}
		end, err := f.site.beginProfile(ctx, system, cellFanout)
		if err != nil {
			return o, err
		}
		usage, before, begin := usageOf(server.cpu), c.done.Load(), time.Now()
		err = send(f.load.Duration)
		o.Elapsed, o.Messages = time.Since(begin), (c.done.Load()-before)*crowdSize
		o.CPU = usage.since(server.cpu)
		return o, errors.Join(err, end())
	}()
	sends, leaveErr := sender.leave(ctx)
	o.Faults.add(sends)
	for _, l := range c.listeners {
		o.Faults.add(l.sequence.until(sent))
	}
	return o, errors.Join(err, leaveErr)
}

// fanouts are the figures of broadcasts.
func (r *report) fanouts() []row {
	prepared := r.rounds(cellFanout, namePrepared, throughput)
	return []row{r.figure(nameRabbitMQ, cellFanout, "1 → 1,000", "deliveries/s", throughput, "prepared", prepared, atLeast(3))}
}
