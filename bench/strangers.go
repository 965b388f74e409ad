package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"
)

// strangersCell measures first-time clients that connect all at once. The log is full of messages
// for others, with a few of their own in between. The baseline is the relay opening as many streams
// at once.
func strangersCell(o options, l load) cell {
	const storing = 100_000 // messages per second, about
	return cell{
		Name: cellStrangers, Title: fmt.Sprintf("%d first-time clients, %d unrelated messages", o.strangers, o.foreign), Load: l,
		Systems: []string{nameRelay, nameRabbitMQ}, rounds: 2, takes: 3 * time.Second,
		setup: time.Duration(o.foreign/storing+1) * time.Second, Foreign: o.foreign,
		open: func(ctx context.Context, s *site, c cell, rounds int) (stage, error) {
			st := &strangers{site: s, load: c.Load, run1: runs.Add(1), each: o.strangers}
			return st, st.fill(ctx, uint64(o.foreign), rounds)
		},
	}
}

const (
	// ownMessages is the backlog of a first-time client.
	ownMessages = 10
	// returners is the number of known clients in each round. They connect one by one.
	returners = 5
	// others are the addresses that the rest goes to: enough that the
	// partitions get about the same.
	others = 64
)

type strangers struct {
	site *site
	load load
	run1 uint64
	each int // first-time clients per round
	// faults of the sends, reported by the first round.
	sends faults
}

func (st *strangers) close() error { return nil }

// name returns the name of a first-time client, which connects in one round only.
func (st *strangers) name(i int) string { return fmt.Sprintf("stranger-%d-%d", st.run1, i) }

// returner is the name of an agent that connected before the unrelated messages.
func (st *strangers) returner(i int) string { return fmt.Sprintf("returner-%d-%d", st.run1, i) }

// known connects and disconnects the returners of all rounds.
func (st *strangers) known(ctx context.Context, t target, n int) error {
	for i := range n {
		k, err := t.taker(ctx, st.returner(i), st.run1, 0, 0, st.load.Unacked)
		if err != nil {
			return err
		}
		k.end = k.open
		k.leave()
		if _, err := k.take(drainTimeout); err != nil {
			return err
		}
	}
	return nil
}

// comeBack connects the returners of a round, one after the other.
func (st *strangers) comeBack(ctx context.Context, t target, round int, o *outcome) error {
	for i := range returners {
		k, err := t.taker(ctx, st.returner(round*returners+i), st.run1, 0, ownMessages, st.load.Unacked)
		if err != nil {
			return err
		}
		wrong, err := k.take(time.Minute)
		if err != nil {
			return err
		}
		o.Faults.add(wrong)
		if k.first != 0 {
			o.Back = append(o.Back, time.Duration(k.first-k.began))
		}
	}
	return nil
}

// fill stores the messages of others, and after each eleventh part of them one
// message for every stranger and returner of all rounds.
func (st *strangers) fill(ctx context.Context, foreign uint64, rounds int) error {
	system, ok := st.site.systems[nameRabbitMQ].(*server)
	if !ok {
		return errors.New("this cell needs a gateway")
	}
	away := make([]*template, others)
	err := st.known(ctx, system.target, returners*rounds)
	if err != nil {
		return err
	}
	names := make([]string, 0, (st.each+returners)*rounds)
	for i := range st.each * rounds {
		names = append(names, st.name(i))
	}
	for i := range returners * rounds {
		names = append(names, st.returner(i))
	}
	own := make([]*template, len(names))
	for i := range away {
		away[i], err = newTemplate(address(fmt.Sprintf("away-%d-%d", st.run1, i)), st.load.Payload, st.run1)
		if err != nil {
			return err
		}
	}
	for i := range own {
		own[i], err = newTemplate(address(names[i]), st.load.Payload, st.run1)
		if err != nil {
			return err
		}
	}
	f, err := system.feeder(ctx, "feeder", st.load.Window)
	if err != nil {
		return err
	}
	sent := uint64(0)
	err = func() error {
		for part := uint64(1); part <= ownMessages+1; part++ {
			for ; sent < foreign*part/(ownMessages+1); sent++ {
				if err := f.send(ctx, away[sent%others], sent/others+1); err != nil {
					return err
				}
			}
			for i := 0; part <= ownMessages && i < len(own); i++ {
				if err := f.send(ctx, own[i], part); err != nil {
					return err
				}
			}
		}
		return nil
	}()
	sends, leaveErr := f.leave(ctx)
	st.sends = sends
	return errors.Join(err, leaveErr)
}

func (st *strangers) run(ctx context.Context, system string, round int) (outcome, error) {
	s := st.site.systems[system].(*server)
	var o, back outcome
	if system != nameRelay { // first, because the first-time clients' reads would warm the cache
		if err := st.comeBack(ctx, s.target, round, &back); err != nil {
			return o, fmt.Errorf("%s: %w", system, err)
		}
	}
	err := st.site.counting(ctx, system, &o, func() (err error) {
		o, err = st.arrive(ctx, s.target, round, system != nameRelay)
		return err
	})
	if err != nil {
		return o, fmt.Errorf("%s: %w", system, err)
	}
	if system == nameRabbitMQ {
		o.Faults.add(st.sends)
		o.Faults.add(back.Faults)
		o.Back = back.Back
		st.sends = faults{}
	}
	return o, nil
}

// arrive connects the first-time clients of a round. With backlog they read their messages;
// otherwise they only wait for the server's response.
func (st *strangers) arrive(ctx context.Context, t target, round int, backlog bool) (outcome, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	takers, errs, wrong := make([]*taker, st.each), make([]error, st.each), make([]faults, st.each)
	last := uint64(0)
	if backlog {
		last = ownMessages
	}
	limit := time.Minute + readLimit(uint64(st.site.options.foreign)/10)
	var wg sync.WaitGroup
	for i := range takers {
		wg.Go(func() {
			k, err := t.taker(ctx, st.name(round*st.each+i), st.run1, 0, last, st.load.Unacked)
			if err != nil {
				errs[i] = err
				cancel()
				return
			}
			if !backlog {
				k.first, k.end = k.open, k.open
				k.leave()
			}
			wrong[i], errs[i] = k.take(limit)
			takers[i] = k
		})
	}
	wg.Wait()
	if err := errors.Join(errs...); err != nil {
		return outcome{}, err
	}
	var o outcome
	for i, k := range takers {
		o.Faults.add(wrong[i])
		o.Messages += k.took
		if k.first != 0 {
			o.First = append(o.First, time.Duration(k.first-k.began))
		}
		if backlog && k.end != 0 {
			o.Last = append(o.Last, time.Duration(k.end-k.began))
		}
	}
	return o, nil
}

// aimStranger is the target for the slowest first-time client's first message.
const aimStranger = time.Second

// arrivals returns the figures of first-time clients.
func (r *report) arrivals() []row {
	var rows []row
	for _, p := range []struct {
		name string
		p    float64
	}{{"p50", 0.5}, {"max", 1}} {
		relay := r.rounds(cellStrangers, nameRelay, firstAfter(p.p))
		rows = append(rows, compare("relay, streams opened at once, "+p.name, "ms", relay, "", nil),
			compare("gateway, first message of a first-time client, "+p.name, "ms", r.rounds(cellStrangers, nameRabbitMQ, firstAfter(p.p)), "relay", relay))
	}
	slowest := r.rounds(cellStrangers, nameRabbitMQ, firstAfter(1))
	w := compare("  the slowest", "ms", slowest, "aim", repeated(float64(aimStranger)/1e6, len(slowest)))
	w.Target, w.Cell, w.System = atMost(1), cellStrangers, nameRabbitMQ
	back := r.rounds(cellStrangers, nameRabbitMQ, func(o *outcome) float64 { return float64(percentile(o.Back, 1)) / 1e6 })
	hour := compare(fmt.Sprintf("gateway, first of %d pending messages among %d unrelated ones, slowest of %d agents", ownMessages, r.foreign(), returners), "ms", back, "aim", repeated(float64(aimStranger)/1e6, len(back)))
	hour.Target, hour.Cell, hour.System = atMost(1), cellStrangers, nameRabbitMQ
	rows = append([]row{hour}, rows...)
	return append(rows, w, compare(fmt.Sprintf("  all %d messages, slowest agent", ownMessages), "ms", r.rounds(cellStrangers, nameRabbitMQ, lastAfter(1)), "", nil),
		r.passes(cellStrangers, "  log scans for these agents"))
}

// foreign returns how many messages for others the log held.
func (r *report) foreign() int {
	for _, result := range r.Results {
		if result.Cell.Name == cellStrangers {
			return result.Cell.Foreign
		}
	}
	return 0
}

// passes is how often the gateway opened the log in a cell, if it was asked.
func (r *report) passes(cell, measure string) row {
	var values []float64
	for _, result := range r.Results {
		for _, o := range result.Rounds[nameRabbitMQ] {
			if result.Cell.Name == cell && o.Counted {
				values = append(values, float64(o.Passes))
			}
		}
	}
	w := compare(measure, "", values, "", nil)
	w.known = len(values) > 0
	return w
}

// repeated is a series of one value: a baseline that is not measured.
func repeated(v float64, n int) []float64 {
	values := make([]float64, n)
	for i := range values {
		values[i] = v
	}
	return values
}
