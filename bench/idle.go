package main

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	cellIdle = "idle"
	// idleFor is a multiple of the intervals of heartbeats, of pings and of the scan of the leases.
	idleFor = time.Minute
	// emptyShare divides that time for the gateway without sessions.
	emptyShare = 6
	// idleSettling lets the gateway finish the work that follows its start or a connect.
	idleSettling = 2 * time.Second
)

// idleCell measures the CPU time that users of the Go SDK add to a gateway while they do nothing. It fails
// if a user has to reconnect.
func idleCell(o options) cell {
	users, window := shrunk(5000, o.shrink), idleFor/time.Duration(o.shrink)
	return isolated(cell{
		Name: cellIdle, Title: fmt.Sprintf("%d idle users", users), Systems: []string{nameRabbitMQ},
		Shrunk: o.shrink > 1, rounds: 1, takes: deployTime + time.Duration(users)*arrivalInterval + 2*idleSettling + window + window/emptyShare,
	}, func(ctx context.Context, d *deployment) (outcome, error) { return d.measureIdle(ctx, users, window) })
}

func (d *deployment) measureIdle(ctx context.Context, users int, window time.Duration) (o outcome, err error) {
	keys, err := auth.LoadKeyFiles(d.key)
	if err != nil {
		return o, err
	}
	gateway, connected := d.gateways[d.system], make([]*client.Client, users)
	time.Sleep(idleSettling)
	empty, err := cpuPerSecond(ctx, gateway.pid, window/emptyShare)
	if err != nil {
		return o, err
	}
	defer inLines(ctx, visitLines, users, func(ctx context.Context, i int) error { //nolint:errcheck // the measurement has ended
		if connected[i] != nil {
			_ = connected[i].Close(ctx)
		}
		return nil
	})
	var sessions atomic.Int64
	// At a fixed rate of arrivals, the sessions' timers are as far apart in each system.
	arrivals := time.NewTicker(arrivalInterval)
	defer arrivals.Stop()
	err = inLines(ctx, visitLines, users, func(ctx context.Context, i int) error {
		options, err := userOptions(keys.First(), i, tokenLife)
		if err != nil {
			return err
		}
		options.Addr = gateway.addr
		options.OnNotice = func(n client.Notice) {
			if _, ok := n.(client.Connected); ok {
				sessions.Add(1)
			}
		}
		<-arrivals.C
		connected[i], err = client.Connect(ctx, options)
		return err
	})
	if err != nil {
		return o, err
	}
	time.Sleep(idleSettling)
	var busy time.Duration
	_, err = d.stopwatch(ctx, d.system, cellIdle)(func() (err error) {
		busy, err = cpuPerSecond(ctx, gateway.pid, window)
		return err
	})
	o.IdleCPU = (busy - empty) / time.Duration(users)
	if err == nil && sessions.Load() != int64(users) {
		err = fmt.Errorf("%d idle users had %d sessions", users, sessions.Load())
	}
	return o, err
}

// cpuPerSecond watches a process for some time.
func cpuPerSecond(ctx context.Context, pid int, window time.Duration) (time.Duration, error) {
	before, err := cpuTime(pid)
	if err != nil {
		return 0, err
	}
	began := time.Now()
	select {
	case <-time.After(window):
	case <-ctx.Done():
		return 0, context.Cause(ctx)
	}
	after, err := cpuTime(pid)
	return time.Duration(float64(after-before) / time.Since(began).Seconds()), err
}

func idleMicros(o *outcome) float64 { return float64(o.IdleCPU) / 1e3 }

// idleCosts returns the figure of the cell.
func (r *report) idleCosts() []row {
	c := r.cell(cellIdle)
	w := r.figure(nameRabbitMQ, cellIdle, "CPU per session and second, "+c.Title, "µs", idleMicros,
		releaseVersion, r.rounds(cellIdle, nameRelease, idleMicros), c.judged(atMost(1.05)))
	return []row{w}
}
