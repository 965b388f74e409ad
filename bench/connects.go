package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"
)

// connectsCell measures the sessions opened and closed per second, against the relay's streams.
// Each session has its own connection, and belongs to an agent that has connected before.
func connectsCell(l load) cell {
	return cell{
		Name: cellConnects, Title: "agents connect and disconnect", Load: l, rounds: 2,
		Systems: []string{nameRelay, nameRabbitMQ, nameEmbedded}, takes: l.Warmup + l.Duration + betweenRuns,
		open: func(_ context.Context, s *site, c cell, _ int) (stage, error) { return &connects{s, c.Load}, nil },
	}
}

const (
	// connectLines is the number of concurrent sequences of connects.
	connectLines = 16
	// connectAgents is the number of agents that each sequence cycles through.
	connectAgents = 16
)

type connects struct {
	site *site
	load load
}

func (c *connects) close() error { return nil }

func (c *connects) run(ctx context.Context, system string, _ int) (o outcome, err error) {
	s := c.site.systems[system].(*server)
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var came atomic.Uint64
	stop := make(chan struct{})
	var lines sync.WaitGroup
	for line := range connectLines {
		lines.Go(func() {
			for i := 0; ; i++ {
				select {
				case <-stop:
					return
				default:
				}
				if err := visitOnce(ctx, s.target, fmt.Sprintf("line-%d-%d", line, i%connectAgents)); err != nil {
					cancel(err)
					return
				}
				came.Add(1)
			}
		})
	}
	wait := func(d time.Duration) error {
		timer := time.NewTimer(d)
		defer timer.Stop()
		select {
		case <-timer.C:
			return nil
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	err = wait(c.load.Warmup)
	before, used, begin := came.Load(), usageOf(s.cpu), time.Now()
	err = errors.Join(err, wait(c.load.Duration))
	o.Messages, o.Elapsed, o.CPU = came.Load()-before, time.Since(begin), used.since(s.cpu)
	close(stop)
	lines.Wait()
	if err == nil {
		err = context.Cause(ctx)
	}
	return o, err
}

// visitOnce opens a session, closes it, and waits for the server's end of the stream.
func visitOnce(ctx context.Context, t target, name string) error {
	p, err := t.dial(ctx, name, 1)
	if err != nil {
		return err
	}
	cut := time.AfterFunc(drainTimeout, p.cut)
	defer cut.Stop()
	p.leave()
	err = p.read(func(*notice) error { return nil })
	p.cut()
	return err
}

// floorConnects is the target, as a multiple of the relay's rate.
const floorConnects = 0.3

// connected are the figures of the cell.
func (r *report) connected() []row {
	relay := r.rounds(cellConnects, nameRelay, throughput)
	gateway := compare("gateway, sessions opened and closed", "/s", r.rounds(cellConnects, nameRabbitMQ, throughput), "relay", relay)
	gateway.Target, gateway.Cell, gateway.System = atLeast(floorConnects), cellConnects, nameRabbitMQ
	return []row{
		compare("relay, streams opened and closed", "/s", relay, "", nil), gateway,
		compare("embedded, sessions opened and closed", "/s", r.rounds(cellConnects, nameEmbedded, throughput), "relay", relay),
	}
}
