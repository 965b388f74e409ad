package main

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	stateful "github.com/aether-gateway/gateway/client/agent"
)

const aboutObjects = "Each request adds one to a counter and gets the new count, from a hosted agent with a state on `serve`, or from a virtual object of Restate. " +
	"Both services are in Go, and both systems sync before they reply. The ratio is the gateway's figure divided by that of its baseline."

// counters adds one to the counter of a name, and returns the new count.
type counters func(ctx context.Context, name string) (int, error)

// objectWork is a workload of requests to counters, which take turns.
type objectWork struct {
	name, title                 string
	counters, callers, requests int
	// fresh gives each round new counters. distance is added to each round trip to PostgreSQL, and pause to each round.
	fresh           bool
	distance, pause time.Duration
	withRestate     bool
	// The targets: the rate divided by Restate's or else by the previous release's, and the commits for a request.
	rate, commits float64
}

var objectWorks = []objectWork{
	{name: "object-one", title: "one counter, 32 callers", counters: 1, callers: 32, requests: 500, withRestate: true, rate: 1},
	{name: "object-many", title: "1,000 counters, 32 callers", counters: 1000, callers: 32, requests: 2000, withRestate: true, rate: 1},
	{name: "object-first", title: "the first request to each counter, 32 callers", counters: 200, callers: 32, requests: 200, fresh: true, withRestate: true},
	{name: "object-lone", title: "one counter, one caller", counters: 1, callers: 1, requests: 300},
	{name: "object-busy", title: "32 busy counters", counters: 32, callers: 32, requests: 2000, commits: 0.25},
	{name: "object-far", title: "32 busy counters, PostgreSQL 5 ms away", counters: 32, callers: 32, requests: 640, distance: 5 * time.Millisecond, rate: floorRelease},
	{name: "object-pause", title: "a request to each of 200 counters, and a pause", counters: 200, callers: 1, requests: 200, pause: 3 * time.Second, commits: 1.1},
}

func objectNames() (names []string) {
	for _, w := range objectWorks {
		names = append(names, w.name)
	}
	return names
}

func objectCells(o options) (cells []cell) {
	for _, w := range objectWorks {
		w.counters, w.requests = shrunk(w.counters, o.shrink), shrunk(w.requests, o.shrink)
		c := cell{Name: w.name, Title: w.title, Systems: []string{nameRabbitMQ}, Shrunk: o.shrink > 1, rounds: someRounds, setup: deployTime, takes: 2*time.Second + w.pause}
		if w.withRestate {
			c.Systems = append(c.Systems, nameRestate)
		}
		cells = append(cells, inShortRounds(c, w.prepare))
	}
	return cells
}

// hostedCounters starts a host, and connects its caller.
func (w objectWork) hostedCounters(ctx context.Context, d *deployment) (_ counters, err error) {
	if w.distance > 0 {
		err = d.delayDatabase(ctx, w.distance)
	} else {
		err = d.restart(ctx, nameRabbitMQ, noSenderBudget)
	}
	if err != nil {
		return nil, err
	}
	host, err := d.startHost(ctx, "-state")
	if err != nil {
		return nil, err
	}
	d.cleanups = append(d.cleanups, host.kill)
	caller, err := d.startCounter(ctx)
	return func(ctx context.Context, name string) (int, error) {
		return stateful.Request[int](ctx, caller.client, address(name), "add", struct{}{})
	}, err
}

// prepare touches each counter once, which launches its agent.
func (w objectWork) prepare(ctx context.Context, d *deployment) (roundFunc, error) {
	open := w.hostedCounters
	if d.system == nameRestate {
		open = restateCounters
	}
	add, err := open(ctx, d)
	if err != nil {
		return nil, err
	}
	run := &objectRun{objectWork: w, add: add, sums: map[string]*atomic.Int64{}, sent: map[string]int64{}}
	if err := run.request(ctx, w.counters); err != nil {
		return nil, err
	}
	time.Sleep(w.pause)
	return func(ctx context.Context) (outcome, error) { return run.round(ctx, d) }, nil
}

// objectRun checks that each counter returns each count once, by the sum of its replies.
type objectRun struct {
	objectWork
	add   counters
	first int // the number of the first counter
	sums  map[string]*atomic.Int64
	sent  map[string]int64
}

func (r *objectRun) round(ctx context.Context, d *deployment) (o outcome, err error) {
	if r.fresh {
		r.first += r.counters
	}
	commits := func() (int64, error) {
		if d.system == nameRestate {
			return 0, nil
		}
		return commitsSoFar(ctx, d)
	}
	before, err := commits()
	if err != nil {
		return o, err
	}
	_, err = d.stopwatch(ctx, d.system, r.name)(func() (err error) {
		o.Took, err = wallClock(func() error { return r.request(ctx, r.requests) })
		return err
	})
	time.Sleep(r.pause)
	after, countErr := commits()
	o.Messages, o.Elapsed, o.Traffic.Commits = uint64(r.requests), o.Took, after-before
	return o, errors.Join(err, countErr)
}

// request makes n requests. Each caller waits for a reply before its next request.
func (r *objectRun) request(ctx context.Context, n int) error {
	ctx, cancel := context.WithTimeout(ctx, hostPatience)
	defer cancel()
	nameOf := func(i int) string { return customerName(r.first + i%r.counters) }
	for i := range n {
		if r.sent[nameOf(i)]++; r.sums[nameOf(i)] == nil {
			r.sums[nameOf(i)] = new(atomic.Int64)
		}
	}
	var callers atomic.Int64
	err := concurrently(ctx, r.callers, func(ctx context.Context) error {
		for i := int(callers.Add(1)) - 1; i < n; i += r.callers {
			count, err := r.add(ctx, nameOf(i))
			if err != nil {
				return err
			}
			r.sums[nameOf(i)].Add(int64(count))
		}
		return nil
	})
	for name, sent := range r.sent {
		if sum := r.sums[name].Load(); err == nil && sum != sent*(sent+1)/2 {
			return fmt.Errorf("the %d replies of the counter %s add up to %d", sent, name, sum)
		}
	}
	return err
}

func (r *report) objects() (rows []row) {
	for _, w := range objectWorks {
		add := func(h headline, system, against string, target goal) {
			x := compare("`"+w.name+"`: "+h.name, h.unit, r.rounds(w.name, nameRabbitMQ, h.of), against, r.rounds(w.name, system, h.of))
			x.Target = r.cell(w.name).judged(target)
			rows = append(rows, x)
		}
		rate := headline{"requests", "/s", throughput}
		switch {
		case w.withRestate:
			add(rate, nameRestate, "Restate", atLeast(w.rate))
		case w.pause == 0:
			add(rate, nameRelease, releaseVersion, atLeast(w.rate))
		}
		if w.commits > 0 {
			add(headline{"commits for a request", "", taskCommits.of}, nameRelease, releaseVersion, noMore(w.commits))
		}
	}
	return rows
}
