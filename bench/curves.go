package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"
)

// point is a system's result at one size.
type point struct {
	Size int
	// PerSecond is the throughput, Delay the median one-way latency in µs, CPU the gateways' time
	// per message in µs, and Memory the bytes per session. 0 means not measured.
	PerSecond, Delay, CPU, Memory float64
}

// growth is a stage that measures a system at growing sizes.
type growth func(ctx context.Context, system string) ([]point, error)

func (g growth) run(ctx context.Context, system string, _ int) (outcome, error) {
	points, err := g(ctx, system)
	return outcome{Curve: points}, err
}

func (g growth) close() error { return nil }

// curveFor is how long a point is measured.
func curveFor(l load) time.Duration { return min(l.Duration, 2*time.Second) }

// delayRate is the rate for measuring latency, in messages per second: enough for a median in a
// short time.
const delayRate = 1000

// at measures throughput, CPU time and delay of a pair, or of several.
func at(ctx context.Context, system *server, l load, size int) (p point, err error) {
	l.Duration = curveFor(l)
	o, err := system.run(ctx, l)
	if err != nil {
		return p, err
	}
	if o.Faults.any() {
		return p, fmt.Errorf("at %d: %s", size, o.Faults)
	}
	p = point{Size: size, PerSecond: o.perSecond(), CPU: perMessage("server")(&o)}
	l.Rate, l.Pairs = delayRate, 1
	if o, err = system.run(ctx, l); err != nil {
		return p, err
	}
	p.Delay = oneWay(0.5)(&o)
	return p, nil
}

// sessionsCell measures a pair beside a growing number of idle sessions.
func sessionsCell(o options, l load) cell {
	sizes := []int{100, 1000, 5000}
	if o.quick {
		sizes = sizes[:2]
	}
	return cell{
		Name: cellSessions, Title: "a pair beside idle sessions", Load: l, rounds: 1,
		Systems: []string{nameRelay, nameRabbitMQ}, takes: time.Duration(len(sizes))*(2*curveFor(l)+2*l.Warmup) + time.Duration(slices.Max(sizes))*4*time.Millisecond,
		open: func(_ context.Context, s *site, c cell, _ int) (stage, error) {
			return growth(func(ctx context.Context, system string) ([]point, error) {
				return s.besideSessions(ctx, system, c.Load, sizes)
			}), nil
		},
	}
}

func (s *site) besideSessions(ctx context.Context, name string, l load, sizes []int) (points []point, err error) {
	system, end, err := s.fresh(ctx, name)
	if err != nil {
		return nil, err
	}
	defer end()
	pid := system.cpu[0].pid()
	bare, err := settledMemory(ctx, pid)
	if err != nil {
		return nil, err
	}
	m := &mute{site: s, load: l}
	var takers []*taker
	defer func() { cutAll(takers) }()
	for _, size := range sizes {
		more, err := m.connect(ctx, system.target, runs.Add(1), size-len(takers), 0)
		if err != nil {
			return nil, err
		}
		takers = append(takers, more...)
		full, err := settledMemory(ctx, pid)
		if err != nil {
			return nil, err
		}
		p, err := at(ctx, system, l, size)
		if err != nil {
			return nil, err
		}
		p.Memory = perSession(bare, full, size)
		points = append(points, p)
	}
	return points, nil
}

// fresh returns a system in a new, empty process.
func (s *site) fresh(ctx context.Context, name string) (system *server, end func(), err error) {
	if name != nameRelay {
		err := s.restart(ctx, name)
		return s.systems[name].(*server), func() {}, err
	}
	c, err := s.relay(ctx, "relay-fresh")
	if err != nil {
		return nil, nil, err
	}
	system = &server{title: name, target: target{addr: c.addr, codec: newCodec()}, cpu: []process{{"server", func() int { return c.pid }}, clients}}
	return system, func() { s.end(c) }, nil
}

// addressesCell measures the throughput to a growing number of offline addresses, round-robin.
func addressesCell(o options, l load) cell {
	sizes := []int{10, 100, 1000, 10_000}
	if o.quick {
		sizes = sizes[:3]
	}
	return cell{
		Name: cellAddresses, Title: "messages to many addresses", Load: l, rounds: 1,
		Systems: []string{nameRabbitMQ, nameEmbedded}, Aside: []string{nameEmbedded}, takes: time.Duration(len(sizes))*(curveFor(l)+l.Warmup) + time.Second,
		open: func(_ context.Context, s *site, c cell, _ int) (stage, error) {
			return growth(func(ctx context.Context, system string) ([]point, error) {
				return s.toAddresses(ctx, system, c.Load, sizes)
			}), nil
		},
	}
}

func (s *site) toAddresses(ctx context.Context, name string, l load, sizes []int) (points []point, err error) {
	system := s.systems[name].(*server)
	run := runs.Add(1)
	templates := make([]*template, slices.Max(sizes))
	for i := range templates {
		templates[i], err = newTemplate(address(fmt.Sprintf("far-%d-%d", run, i)), l.Payload, run, false)
		if err != nil {
			return nil, err
		}
	}
	f, err := system.feeder(ctx, "feeder", l.Window)
	if err != nil {
		return nil, err
	}
	known := 0
	send := func(i int) error { return f.send(ctx, templates[i], 1) }
	err = func() error {
		for _, size := range sizes {
			for ; known < size; known++ { // the first message to an address is not measured
				if err := send(known); err != nil {
					return err
				}
			}
			if err := f.await(ctx, 0); err != nil {
				return err
			}
			used, answered, begin := usageOf(system.cpu), f.answered.Load(), time.Now()
			for i := 0; i%64 != 0 || time.Since(begin) < curveFor(l); i++ {
				if err := send(i % size); err != nil {
					return err
				}
			}
			o := outcome{Messages: f.answered.Load() - answered, Elapsed: time.Since(begin), CPU: used.since(system.cpu)}
			points = append(points, point{Size: size, PerSecond: o.perSecond(), CPU: perMessage("server")(&o)})
		}
		return nil
	}()
	sends, leaveErr := f.leave(ctx)
	if sends.any() {
		leaveErr = errors.Join(leaveErr, fmt.Errorf("%s", sends))
	}
	return points, errors.Join(err, leaveErr)
}

// gatewaysCell measures pairs on a growing number of gateways, each of which reads the whole log.
func gatewaysCell(l load) cell {
	sizes := []int{1, 2, 4}
	return cell{
		Name: cellGateways, Title: "pairs on several gateways", Load: l, rounds: 1,
		Systems: []string{nameRabbitMQ}, takes: 3*secondStart + time.Duration(len(sizes))*(2*curveFor(l)+2*l.Warmup),
		open: func(_ context.Context, s *site, c cell, _ int) (stage, error) {
			return growth(func(ctx context.Context, system string) ([]point, error) {
				return s.onGateways(ctx, system, c.Load, sizes)
			}), nil
		},
	}
}

func (s *site) onGateways(ctx context.Context, name string, l load, sizes []int) (points []point, err error) {
	first := s.systems[name].(*server)
	nodes := []*server{first}
	how := s.commands[name]
	for _, size := range sizes {
		for len(nodes) < size {
			id := fmt.Sprintf("more-%d", len(nodes))
			c, err := s.child(ctx, id, append(slices.Clone(how.environ), instance(id)), how.command[0], how.command[1:]...)
			if err != nil {
				return nil, err
			}
			defer s.end(c)
			more := *first
			more.addr, more.cpu = c.addr, []process{{"server", func() int { return c.pid }}}
			nodes = append(nodes, &more)
		}
		p, err := together(ctx, nodes, l, size)
		if err != nil {
			return nil, err
		}
		points = append(points, p)
	}
	return points, nil
}

// together runs four pairs at once, spread evenly over some gateways.
func together(ctx context.Context, nodes []*server, l load, size int) (p point, err error) {
	l.Pairs, l.Duration = 4/size, curveFor(l)
	outcomes, errs := make([]outcome, size), make([]error, size)
	var all sync.WaitGroup
	for i, node := range nodes[:size] {
		own := l
		own.First = i * l.Pairs
		all.Go(func() { outcomes[i], errs[i] = node.run(ctx, own) })
	}
	all.Wait()
	if err := errors.Join(errs...); err != nil {
		return p, err
	}
	p.Size = size
	var messages uint64
	var used time.Duration
	for i := range outcomes {
		if outcomes[i].Faults.any() {
			return p, fmt.Errorf("on %d gateways: %s", size, outcomes[i].Faults)
		}
		p.PerSecond += outcomes[i].perSecond()
		messages += outcomes[i].Messages
		used += outcomes[i].CPU["server"]
	}
	p.CPU = ratio(float64(used)/1e3, float64(messages))
	l.Rate, l.Pairs = delayRate, 1
	o, err := nodes[0].run(ctx, l)
	p.Delay = oneWay(0.5)(&o)
	return p, err
}
