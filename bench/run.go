package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"time"
)

// clientGC lowers the CPU use of the benchmark's own client. In the isolated cells, the SDKs run
// with Go's default, as in a user's program.
const clientGC = 400

// cellLimit returns the time after which a cell counts as hung.
func cellLimit(c cell, rounds int) time.Duration {
	return 3*time.Minute + 4*duration([]cell{c}, rounds)
}

// attempt measures a cell within its time limit. After a failure the site ends its
// servers, so that the next cell gets new ones.
func (s *site) attempt(ctx context.Context, c cell, rounds int, log io.Writer) (r result, err error) {
	limit := cellLimit(c, rounds)
	ctx, cancel := context.WithTimeoutCause(ctx, limit, fmt.Errorf("no result after %s", limit))
	defer cancel()
	defer func() {
		if x := recover(); x != nil {
			r, err = result{Cell: c}, fmt.Errorf("panic: %v", x)
		}
		if err != nil {
			err = errors.Join(fmt.Errorf("%s: %w", c.Title, err), s.stopServers(), s.release.close())
			s.broker.close()
		}
	}()
	if !c.Isolated {
		defer debug.SetGCPercent(debug.SetGCPercent(clientGC))
	}
	if err := s.prepare(ctx, c); err != nil {
		return result{Cell: c}, err
	}
	return s.measure(ctx, c, rounds, log)
}

// measureAll adds the result of each cell to the report, and then ends the servers. A failed
// cell is recorded, and the run continues. save runs after each cell, so that an aborted run
// leaves its figures.
func (s *site) measureAll(ctx context.Context, cells []cell, r *report, log io.Writer, save func() error) error {
	for _, c := range cells {
		began := time.Now()
		result, err := s.attempt(ctx, c, s.options.rounds, log)
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		fmt.Fprintf(log, "cell %s took %s\n", c.Name, time.Since(began).Round(time.Second))
		if err != nil {
			fmt.Fprintln(log, "bench:", err)
			r.Failed = append(r.Failed, err.Error())
		}
		r.Results = append(r.Results, result)
		logVerdicts(log, result)
		if err := save(); err != nil {
			return err
		}
	}
	if err := s.stopServers(); err != nil {
		r.Failed = append(r.Failed, err.Error())
	}
	return nil
}

// logVerdicts prints the figures of one cell that have a target.
func logVerdicts(log io.Writer, measured result) {
	alone := report{Results: []result{measured}}
	for _, w := range alone.rows() {
		if w.verdict() == "" {
			continue
		}
		figure := amount(w.Value, w.Unit)
		if w.Base > 0 {
			figure += fmt.Sprintf("; %s %s; ratio %s", w.Against, amount(w.Base, w.Unit), w.ratioText())
		}
		fmt.Fprintf(log, "  %s: %s; target %s %s\n", w.name(), figure, w.Target, w.verdict())
	}
}

// openStage prepares the measurement of a cell.
func (s *site) openStage(ctx context.Context, c cell, rounds int) (stage, error) {
	if c.open != nil {
		return c.open(ctx, s, c, rounds)
	}
	return stageFunc(func(ctx context.Context, system string) (outcome, error) {
		return s.systems[system].run(ctx, c.Load)
	}), nil
}

// measure runs the rounds of a cell, in each of which the systems take turns in random order. So no system
// always follows the same one. A system that fails takes no further turn.
func (s *site) measure(ctx context.Context, c cell, rounds int, log io.Writer) (r result, err error) {
	r = result{Cell: c, Rounds: map[string][]outcome{}}
	rounds = c.turns(rounds)
	st, err := s.openStage(ctx, c.withoutRelease(), rounds)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, st.close()) }()
	once := func(name string, round int) (outcome, error) {
		if name == nameRelease {
			return s.release.run(ctx, roundRequest{c.Name, c.subject(), round, c.turnsOf(name, rounds)})
		}
		return st.run(ctx, name, round)
	}
	var failed []string
	for round := range rounds {
		for _, i := range rand.Perm(len(c.Systems)) {
			name := c.Systems[i]
			if slices.Contains(failed, name) || round >= c.turnsOf(name, rounds) {
				continue
			}
			o, turnErr := s.profiling(ctx, name, c, func() (outcome, error) { return once(name, round) })
			if turnErr != nil {
				failed, err = append(failed, name), errors.Join(err, turnErr)
				continue
			}
			r.Rounds[name] = append(r.Rounds[name], o)
			fmt.Fprintf(log, "%-40s round %d/%d  %-16s %s\n", c.Title, round+1, rounds, name, o.brief())
		}
	}
	return r, err
}
