package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
)

const (
	cellSleepers = "sleepers"
	// phaseNewCalls is the part of a round whose calls do not sleep.
	phaseNewCalls = "new calls"
	// sampleText is the text of the calls that show how long calls take to fall asleep. They outsleep the round.
	sampleText = "sample"
	// The sleepers wake after sleepMargin plus sleepFactor times that estimate, so that all of them sleep by then.
	sleepFactor, sleepMargin = 2, 2 * time.Second
)

// sleepersCell compares the rate at which calls continue after they have slept until the same moment with
// the rate of new calls to the same worker. It fails if a call wakes early or twice, or does not complete.
func sleepersCell(o options) cell {
	calls := shrunk(10_000, o.shrink)
	return isolated(cell{
		Name: cellSleepers, Title: fmt.Sprintf("%d calls that sleep until the same second", calls), Systems: []string{nameRabbitMQ},
		Shrunk: o.shrink > 1, rounds: 1, takes: deployTime + sleepMargin + 2*time.Minute/time.Duration(o.shrink),
	}, func(ctx context.Context, d *deployment) (o outcome, err error) {
		database, err := postgres.Open(ctx, d.services.database.URL(), postgres.Options{})
		if err != nil {
			return o, err
		}
		defer func() { err = errors.Join(err, database.Close()) }()
		s := &sleepers{deployment: d, database: database, woken: make([]atomic.Bool, calls), allWoken: make(chan struct{})}
		pair := calling{site: d.site, measure: s.measure}
		return pair.connected(ctx, d.system)
	})
}

// sleepers is one round. Its calls are default calls. The text of a sleeper is its number, and a new call has none.
type sleepers struct {
	*deployment
	database store.Tasks
	caller   *client.Client
	fail     context.CancelCauseFunc
	asleep   int // the calls that putToSleep has made

	wakeAt     atomic.Pointer[time.Time]
	woken      []atomic.Bool // by number
	wokenCount atomic.Int64
	allWoken   chan struct{}
}

func (s *sleepers) measure(ctx context.Context, caller, agent *client.Client) (o outcome, err error) {
	ctx, s.fail = context.WithCancelCause(ctx)
	defer s.fail(nil)
	s.caller = caller
	err = whileServing(ctx, agent, tasksWindow, s.handle, func(ctx context.Context) (err error) {
		o, err = s.round(ctx)
		return err
	}, client.ServeResumable(), client.ServeStrict())
	return o, errors.Join(err, context.Cause(ctx))
}

func (s *sleepers) handle(ctx context.Context, call *client.Call) error {
	switch call.Text {
	case "":
		return nil
	case sampleText:
		return call.Sleep(ctx, 24*time.Hour)
	}
	number, err := strconv.Atoi(call.Text)
	if err != nil {
		return err
	}
	wakeAt := *s.wakeAt.Load()
	if err := call.Sleep(ctx, time.Until(wakeAt)); err != nil {
		return err
	}
	switch early := time.Until(wakeAt); {
	case early > 2*time.Millisecond: // the gateway and the SDK each round to milliseconds
		s.fail(fmt.Errorf("call %d woke %s early", number, early))
	case s.woken[number].Swap(true):
		s.fail(fmt.Errorf("call %d woke twice", number))
	case s.wokenCount.Add(1) == int64(len(s.woken)):
		close(s.allWoken)
	}
	return nil
}

func (s *sleepers) round(ctx context.Context) (o outcome, err error) {
	calls := len(s.woken)
	if _, err := s.newCalls(ctx, "warm-up", 4*tasksWindow); err != nil {
		return o, err
	}
	fresh, err := s.newCalls(ctx, "new", max(calls/2, 1))
	if err != nil {
		return o, err
	}
	sample := max(calls/10, 1)
	took, err := wallClock(func() error {
		return s.putToSleep(ctx, sample, func(int) string { return sampleText }, time.Now().Add(stallLimit))
	})
	if err != nil {
		return o, err
	}
	wakeAt := time.Now().Add(sleepMargin + sleepFactor*took*time.Duration(calls)/time.Duration(sample))
	s.wakeAt.Store(&wakeAt)
	if err := s.putToSleep(ctx, calls, strconv.Itoa, wakeAt); err != nil {
		return o, fmt.Errorf("not all calls slept before they were due: %w", err)
	}
	select {
	case <-time.After(time.Until(wakeAt)):
	case <-ctx.Done():
	}
	o, err = s.timed(calls, func() error {
		_, err := s.stopwatch(ctx, s.system, cellSleepers)(func() error {
			select {
			case <-s.allWoken:
				return nil
			case <-ctx.Done():
				return context.Cause(ctx)
			}
		})
		return err
	})
	if err != nil {
		return o, err
	}
	o.Phases = map[string]outcome{phaseNewCalls: fresh}
	if err := s.awaitCalls(ctx, store.TaskFilter{NotStates: []store.TaskState{store.TaskCompleted}}, sample, time.Now().Add(drainTimeout)); err != nil {
		return o, fmt.Errorf("not all calls completed: %w", err)
	}
	return o, nil
}

// newCalls makes calls that do not sleep, each in a new conversation, and reads their answers.
func (s *sleepers) newCalls(ctx context.Context, name string, calls int) (outcome, error) {
	return s.timed(calls, func() error {
		return inLines(ctx, tasksWindow, calls, func(ctx context.Context, i int) error {
			answer, err := s.caller.Call(ctx, restPool, "", client.InConversation(fmt.Sprint(name, "-", i)))
			if err == nil {
				_, err = answer.Text(ctx)
			}
			return err
		})
	})
}

// putToSleep makes calls, each in a new conversation, and waits until they sleep.
func (s *sleepers) putToSleep(ctx context.Context, calls int, text func(int) string, deadline time.Time) error {
	before := s.asleep
	err := inLines(ctx, tasksWindow, calls, func(ctx context.Context, i int) error {
		_, err := s.caller.Call(ctx, restPool, text(i), client.InConversation(fmt.Sprint("sleeper-", before+i)))
		return err
	})
	if err != nil {
		return err
	}
	s.asleep += calls
	return s.awaitCalls(ctx, store.TaskFilter{States: []store.TaskState{store.TaskHibernated}}, s.asleep, deadline)
}

// timed measures the time and the CPU time of some calls.
func (s *sleepers) timed(calls int, run func() error) (outcome, error) {
	processes := func() []process {
		return append(s.databaseProcesses(), clients, process{"server", func() int { return s.gateways[s.system].pid }})
	}
	before := usageOf(processes())
	took, err := wallClock(run)
	return outcome{Messages: uint64(calls), Elapsed: took, CPU: before.since(processes())}, err
}

// awaitCalls polls the database until a number of calls match a filter.
func (s *sleepers) awaitCalls(ctx context.Context, filter store.TaskFilter, want int, deadline time.Time) error {
	for ; ; time.Sleep(10 * pollEvery) {
		found, err := s.database.CountTasks(ctx, filter, s.asleep)
		if err != nil || found == want {
			return err
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("found %d calls, want %d", found, want)
		}
	}
}

// wakeUps returns the figures of the cell.
func (r *report) wakeUps() []row {
	against := func(measure, unit string, of func(*outcome) float64) row {
		fresh := r.rounds(cellSleepers, nameRabbitMQ, func(o *outcome) float64 { return of(new(o.Phases[phaseNewCalls])) })
		return compare(measure, unit, r.rounds(cellSleepers, nameRabbitMQ, of), phaseNewCalls, fresh)
	}
	c := r.cell(cellSleepers)
	rate := against(nameRabbitMQ+", "+c.Title, "/s", throughput)
	rate.Target, rate.Cell, rate.System = c.judged(atLeast(0.5)), cellSleepers, nameRabbitMQ
	rows := []row{rate}
	for _, role := range []string{clients.role, "server", roleDatabase} {
		rows = append(rows, against("  CPU per call: "+role, "µs", perMessage(role)))
	}
	return rows
}
