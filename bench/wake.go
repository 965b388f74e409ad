package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	stateful "github.com/aether-gateway/gateway/client/agent"
)

const (
	cellWake, cellWakeKeys, cellWakeBurst = "wake", "wake-keys", "wake-burst"

	wakeCallers    = 32
	wakeCounters   = 200
	wakeSharedKeys = 2000
	// wakeBurst exceeds the default of tasks.starts_per_sender.
	wakeBurst = 1200
)

var wakeNames = []string{cellWake, cellWakeKeys, cellWakeBurst}

// wakeCells measure the request that wakes an agent with a state. The gateway has its default budgets of launches.
func wakeCells(o options) []cell {
	define := func(name, title string, rounds int, systems ...string) cell {
		return cell{Name: name, Title: title, Systems: systems, Shrunk: o.shrink > 1, rounds: rounds, setup: deployTime, takes: 4 * time.Second}
	}
	keys, burst := shrunk(wakeSharedKeys, o.shrink), shrunk(wakeBurst, o.shrink)
	return []cell{
		inShortRounds(define(cellWake, "agents return with their states, 32 callers", someRounds, nameRabbitMQ, nameRestate), prepareReturns(cellWake, 0)),
		inShortRounds(define(cellWakeKeys, fmt.Sprintf("the same with %d shared keys", keys), someRounds, nameRabbitMQ), prepareReturns(cellWakeKeys, keys)),
		isolated(define(cellWakeBurst, fmt.Sprintf("%d first requests of one backend", burst), 1, nameRabbitMQ, nameRestate), measureWakeBurst),
	}
}

// sleepingCounters are the counters of a deployment, whose agents are offline at the start of each round.
type sleepingCounters struct {
	d      *deployment
	run    *objectRun
	host   *child
	caller *client.Client
	rounds int
}

func newSleepingCounters(ctx context.Context, d *deployment, name string, n int) (c *sleepingCounters, err error) {
	work := objectWork{name: name, counters: n, callers: wakeCallers}
	c = &sleepingCounters{d: d, run: &objectRun{objectWork: work, sums: map[string]*atomic.Int64{}, sent: map[string]int64{}}}
	if d.system == nameRestate {
		c.run.add, err = restateCounters(ctx, d)
		return c, err
	}
	c.run.add = func(ctx context.Context, name string) (int, error) {
		return stateful.Request[int](ctx, c.caller, address(name), "add", struct{}{})
	}
	return c, c.closeAgents(ctx)
}

// closeAgents replaces the host. It also replaces the backend, so that no round meets the previous release's budget
// for a sender. Restate keeps no process for an object.
func (c *sleepingCounters) closeAgents(ctx context.Context) error {
	d := c.d
	if d.system == nameRestate {
		return nil
	}
	if c.host != nil {
		d.end(c.host)
	}
	c.rounds++
	caller, err := aether{addr: d.gateways[d.system].addr, token: d.token}.dial(ctx, fmt.Sprint("backend", c.rounds), nil)
	if err != nil {
		return err
	}
	d.cleanups = append(d.cleanups, func() { _ = caller.Close(ctx) }) // it holds no work
	host, err := d.startHost(ctx, "-state")
	if err != nil {
		return err
	}
	d.cleanups = append(d.cleanups, host.kill)
	c.caller, c.host = caller, host
	_, err = c.run.add(ctx, "ready")
	return err
}

// measure makes one request to each counter.
func (c *sleepingCounters) measure(ctx context.Context) (o outcome, err error) {
	meter, commits := &costMeter{d: c.d}, func() (int64, error) { return 0, nil }
	if c.d.system != nameRestate {
		meter.fixed, commits = c.d.brokerProcesses(), func() (int64, error) { return commitsSoFar(ctx, c.d) }
	}
	before, err := commits()
	if err != nil {
		return o, err
	}
	o, err = meter.measure(ctx, c.run.name, c.run.counters, func() error { return c.run.request(ctx, c.run.counters) })
	after, countErr := commits()
	o.Traffic.Commits = after - before
	return o, errors.Join(err, countErr)
}

// prepareReturns stores some keys that the agents share, and a state for each counter.
func prepareReturns(name string, sharedKeys int) prepareFunc {
	return func(ctx context.Context, d *deployment) (roundFunc, error) {
		c, err := newSleepingCounters(ctx, d, name, shrunk(wakeCounters, d.options.shrink))
		for i := 0; i < sharedKeys && err == nil; i++ {
			err = c.caller.Keys(client.KeySpace{}).Put(ctx, fmt.Sprintf("order/%05d", i), []byte(`{"item":"a book","paid":true}`), 0)
		}
		if err != nil {
			return nil, err
		}
		return func(ctx context.Context) (outcome, error) {
			if err := c.closeAgents(ctx); err != nil {
				return outcome{}, err
			}
			return c.measure(ctx)
		}, c.run.request(ctx, c.run.counters)
	}
}

// measureWakeBurst also records the time of each request.
func measureWakeBurst(ctx context.Context, d *deployment) (outcome, error) {
	c, err := newSleepingCounters(ctx, d, cellWakeBurst, shrunk(wakeBurst, d.options.shrink))
	if err != nil {
		return outcome{}, err
	}
	var mu sync.Mutex
	var times []time.Duration
	add := c.run.add
	c.run.add = func(ctx context.Context, name string) (int, error) {
		began := time.Now()
		count, err := add(ctx, name)
		mu.Lock()
		defer mu.Unlock()
		times = append(times, time.Since(began))
		return count, err
	}
	o, err := c.measure(ctx)
	o.RoundTrips = times
	return o, err
}

var slowestRequest = headline{"the slowest request", "ms", func(o *outcome) float64 {
	return float64(slices.Max(append([]time.Duration{0}, o.RoundTrips...))) / 1e6
}}

// wakes returns the figures of these cells. The CPU time includes that of the host.
func (r *report) wakes() (rows []row) {
	add := func(name string, h headline, against string, base []float64, target goal) {
		x := compare("`"+name+"`: "+h.name, h.unit, r.rounds(name, nameRabbitMQ, h.of), against, base)
		x.Target = r.cell(name).judged(target)
		rows = append(rows, x)
	}
	add(cellWake, headline{"requests", "/s", throughput}, "Restate", r.rounds(cellWake, nameRestate, throughput), atLeast(0.4))
	add(cellWake, headline{"commits for a request", "", taskCommits.of}, releaseVersion, r.rounds(cellWake, nameRelease, taskCommits.of), noMore(2.5))
	add(cellWake, allServersCPU, releaseVersion, r.rounds(cellWake, nameRelease, serversCPU), atMost(0.65))
	add(cellWakeKeys, allServersCPU, "no keys", r.rounds(cellWake, nameRabbitMQ, serversCPU), atMost(1.2))
	add(cellWakeBurst, slowestRequest, "Restate", r.rounds(cellWakeBurst, nameRestate, slowestRequest.of), noMore(1000))
	return rows
}
