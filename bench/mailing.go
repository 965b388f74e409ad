package main

import (
	"context"
	"errors"
	"fmt"
	"time"
)

const (
	cellMailing, cellMailing10x = "mailing", "mailing-10x"
	phaseWaiting, phaseLaunches = "waiting", "launches"

	mailingCustomers = 3000
	mailingRoom      = 4
	mailingLaunches  = 50
	// The gateway scans 200 customers a second. In mailingSettles it passes those that fit its waiting list.
	mailingSettles, mailingWaits = 7 * time.Second, 5 * time.Second
)

// mailingCells measure what customers cost while they wait for a full launcher, and when they are launched after
// a restart. The small cache stands for an old backlog.
func mailingCells(o options) []cell {
	sized := func(name string, customers int) cell {
		return isolated(cell{
			Name: name, Title: fmt.Sprintf("%d customers wait for a full launcher", customers), Systems: []string{nameRabbitMQ},
			Shrunk: o.shrink > 1, rounds: 1, takes: 8*deployTime + (mailingSettles+mailingWaits)/time.Duration(o.shrink),
		}, func(ctx context.Context, d *deployment) (outcome, error) {
			return measureMailing(ctx, d, customers)
		}, "AETHER_STREAMS_RECENT_BYTES=1MiB")
	}
	customers := max(shrunk(mailingCustomers, o.shrink), mailingRoom+mailingLaunches)
	return []cell{sized(cellMailing, customers), sized(cellMailing10x, 10*customers)}
}

func measureMailing(ctx context.Context, d *deployment, customers int) (o outcome, err error) {
	m, err := d.meter(ctx)
	if err != nil {
		return o, err
	}
	sender, err := d.sdk.connect(ctx, "sender", func([]byte) {})
	if err != nil {
		return o, err
	}
	full, err := d.startLauncher(ctx, mailingRoom, "-busy")
	if err == nil {
		err = sendMailing(ctx, sender, customers)
	}
	if err := errors.Join(err, sender.close(ctx)); err != nil {
		return o, err
	}
	if err := awaitCustomers(ctx, full, mailingRoom); err != nil {
		return o, err
	}
	shrink := time.Duration(d.options.shrink)
	time.Sleep(mailingSettles / shrink)
	waiting, err := m.whileIdle(ctx, mailingWaits/shrink)
	if err != nil {
		return o, err
	}
	o.After.Memory, err = memoryOf(d.gateways[d.system].pid)
	if err != nil {
		return o, err
	}
	d.end(full)
	if err := d.restart(ctx, d.system); err != nil {
		return o, err
	}
	var launcher *child
	launches, err := m.during(ctx, mailingLaunches, func() (err error) {
		launcher, err = d.startLauncher(ctx, mailingRoom)
		if err != nil {
			return err
		}
		return awaitCustomers(ctx, launcher, mailingLaunches)
	})
	if err != nil {
		return o, err
	}
	d.end(launcher) // while its gateway runs
	o.Messages, o.Took = launches.Messages, launches.Elapsed
	o.Phases = map[string]outcome{phaseWaiting: waiting, phaseLaunches: launches}
	return o, nil
}

func sendMailing(ctx context.Context, sender agent, customers int) error {
	var receipts []func() error
	for i := range customers {
		name := customerName(i)
		wait, err := sender.sendAsync(ctx, name, letterTo(name))
		if err != nil {
			return err
		}
		receipts = append(receipts, wait)
	}
	for _, wait := range receipts {
		if err := wait(); err != nil {
			return err
		}
	}
	return nil
}

// awaitCustomers waits until n different customers have handled their messages.
func awaitCustomers(ctx context.Context, launcher *child, n int) error {
	for seen := map[string]bool{}; len(seen) < n; {
		line, err := launcher.nextLine(ctx, childStart)
		if err != nil {
			return fmt.Errorf("the launcher, after %d customers: %w\n%s", len(seen), err, tail(launcher.log))
		}
		if seen[line] {
			return fmt.Errorf("a customer printed %q twice", line)
		}
		seen[line] = true
	}
	return nil
}

// during returns the traffic of work, which does a number of operations.
func (m *meters) during(ctx context.Context, operations int, work func() error) (outcome, error) {
	before, err := m.read(ctx)
	if err != nil {
		return outcome{}, err
	}
	took, workErr := wallClock(work)
	after, err := m.read(ctx)
	return outcome{Messages: uint64(operations), Elapsed: took, Traffic: after.since(before)}, errors.Join(workErr, err)
}

// whileIdle returns the traffic of a time in which the benchmark does nothing.
func (m *meters) whileIdle(ctx context.Context, d time.Duration) (outcome, error) {
	return m.during(ctx, 0, func() error {
		time.Sleep(d)
		return nil
	})
}

func (r *report) mailings() (rows []row) {
	statements := func(o *outcome) float64 { return float64(o.Traffic.Statements) }
	logins := func(o *outcome) float64 { return float64(o.Traffic.Logins) }
	perSecond := func(count func(*outcome) float64) func(*outcome) float64 {
		return ofPhase(phaseWaiting, func(o *outcome) float64 { return ratio(count(o), o.Elapsed.Seconds()) })
	}
	perLaunch := func(count func(*outcome) float64) func(*outcome) float64 {
		return ofPhase(phaseLaunches, func(o *outcome) float64 { return ratio(count(o), float64(o.Messages)) })
	}
	for _, name := range []string{cellMailing, cellMailing10x} {
		add := func(measure, unit string, of func(*outcome) float64, target goal) {
			c, values := r.cell(name), r.rounds(name, nameRabbitMQ, of)
			w := compare(c.Title+": "+measure, unit, values, releaseVersion, r.rounds(name, nameRelease, of))
			w.Target, w.known = c.judged(target), len(values) > 0
			rows = append(rows, w)
		}
		add("SQL statements", "/s", perSecond(statements), noMore(35))
		add("broker logins", "/s", perSecond(logins), noMore(0))
		add("memory of the gateway", "MiB", func(o *outcome) float64 { return float64(o.After.Memory) / (1 << 20) }, goal{})
		add("broker logins for a launch after a restart", "", perLaunch(logins), noMore(1))
		add("SQL statements for a launch after a restart", "", perLaunch(statements), goal{})
	}
	return rows
}
