package main

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client"
)

const (
	// streamedAnswers stream at once, each a token every tokenEvery, for answersFor.
	streamedAnswers = 500
	tokenEvery      = 20 * time.Millisecond
	answersFor      = 4 * time.Second
)

// callsCell measures empty calls per second against River's jobs on the same PostgreSQL.
func callsCell() cell {
	return cell{
		Name: cellCalls, Title: fmt.Sprintf("empty calls, %d in flight", tasksWindow), Systems: []string{nameRabbitMQ, nameRiver, nameEmbedded}, Aside: []string{nameEmbedded},
		rounds: someRounds, takes: tasksFor + betweenRuns,
		open: func(_ context.Context, s *site, _ cell, _ int) (stage, error) {
			return &calling{site: s, measure: emptyCalls}, nil
		},
	}
}

// answersCell measures the latency of tokens while many answers stream.
func answersCell() cell {
	return cell{
		Name: cellAnswers, Title: fmt.Sprintf("%d answers at %d tokens/s", streamedAnswers, time.Second/tokenEvery),
		Systems: []string{nameRabbitMQ, nameEmbedded}, Aside: []string{nameEmbedded}, rounds: 1, takes: answersFor + 3*time.Second,
		open: func(_ context.Context, s *site, _ cell, _ int) (stage, error) {
			return &calling{site: s, measure: streamAnswers}, nil
		},
	}
}

// calling connects a caller and an agent with the Go SDK, and measures them.
type calling struct {
	site    *site
	measure func(ctx context.Context, caller, agent *client.Client) (outcome, error)
}

var callers atomic.Int64

func (k *calling) run(ctx context.Context, system string, _ int) (outcome, error) {
	ctx, cancel := context.WithTimeout(ctx, answersFor+4*drainTimeout)
	defer cancel()
	if system == nameRiver {
		return riverJobs(ctx, k.site.services.database.URL())
	}
	return k.connected(ctx, system)
}

// connected measures a new pair of clients of a gateway.
func (k *calling) connected(ctx context.Context, system string) (outcome, error) {
	t := k.site.systems[system].(*server).target
	var pair [2]*client.Client
	for i := range pair {
		c, err := client.Connect(ctx, client.Options{
			Addr: t.addr, Token: t.token, AllowPlaintext: true, Identity: client.Agent(workspace, implementation, fmt.Sprintf("calls-%d", callers.Add(1))),
		})
		if err != nil {
			return outcome{}, err
		}
		defer c.Close(ctx) //nolint:errcheck // the measurement has ended
		pair[i] = c
	}
	return k.measure(ctx, pair[0], pair[1])
}

func (k *calling) close() error { return nil }

// whileServing runs measure while the agent serves calls.
func whileServing(ctx context.Context, agent *client.Client, concurrency int, handler client.CallHandler, measure func(context.Context) error, options ...client.ServeOption) error {
	ctx, cancel := context.WithCancel(ctx)
	served := make(chan error)
	go func() {
		err := agent.Serve(ctx, handler, append(options, client.ServeConcurrency(concurrency))...)
		cancel()
		served <- err
	}()
	err := measure(ctx)
	cancel()
	return errors.Join(err, <-served)
}

// emptyCalls counts the calls whose completion the caller has read.
func emptyCalls(ctx context.Context, caller, agent *client.Client) (o outcome, err error) {
	err = whileServing(ctx, agent, tasksWindow, func(context.Context, *client.Call) error { return nil }, func(ctx context.Context) (err error) {
		o.Tasks, err = lives(ctx, func(ctx context.Context) error {
			answer, err := caller.Call(ctx, agent.Address(), "")
			if err == nil {
				_, err = answer.Text(ctx)
			}
			return err
		})
		return err
	})
	return o, err
}

// streamAnswers times each token from the moment at which it is due, so a late writer
// counts too. The answers begin when all handlers run. A lost token is an error.
func streamAnswers(ctx context.Context, caller, agent *client.Client) (o outcome, err error) {
	const tokens = int(answersFor / tokenEvery)
	var began time.Time
	var running atomic.Int64
	begin := make(chan struct{})
	due := func(answer, token int) time.Time {
		return began.Add(time.Duration(answer)*tokenEvery/streamedAnswers + time.Duration(token)*tokenEvery)
	}
	write := func(ctx context.Context, call *client.Call) error {
		answer, err := strconv.Atoi(call.Text)
		if running.Add(1) == streamedAnswers {
			began = time.Now()
			close(begin)
		}
		select {
		case <-begin:
		case <-ctx.Done():
			return ctx.Err()
		}
		for i := 0; i < tokens && err == nil; i++ {
			time.Sleep(time.Until(due(answer, i)))
			_, err = call.WriteString(strconv.Itoa(i) + " ")
		}
		return err
	}
	o.Tokens = make([]time.Duration, streamedAnswers*tokens)
	read := func(ctx context.Context, n int) error {
		answer, err := caller.Call(ctx, agent.Address(), strconv.Itoa(n))
		if err != nil {
			return err
		}
		next := 0
		for e, err := range answer.Events(ctx) {
			if err != nil {
				return err
			}
			for token := range strings.FieldsSeq(e.Text) {
				if next == tokens || token != strconv.Itoa(next) {
					return fmt.Errorf("answer %d has token %s in place of token %d", n, token, next)
				}
				<-begin
				o.Tokens[n*tokens+next] = time.Since(due(n, next))
				next++
			}
		}
		if next < tokens {
			return fmt.Errorf("answer %d has %d of %d tokens", n, next, tokens)
		}
		return nil
	}
	err = whileServing(ctx, agent, streamedAnswers, write, func(ctx context.Context) error {
		ctx, fail := context.WithCancelCause(ctx)
		defer fail(nil)
		var all sync.WaitGroup
		for n := range streamedAnswers {
			all.Go(func() {
				if err := read(ctx, n); err != nil {
					fail(err)
				}
			})
		}
		all.Wait()
		return context.Cause(ctx)
	})
	return o, err
}

// called are the figures of both cells. The targets apply to PostgreSQL.
func (r *report) called() []row {
	rate := func(o *outcome) float64 { return o.Tasks }
	var rows []row
	for _, x := range []struct {
		system        string
		rate, latency goal
	}{{nameRabbitMQ, atLeast(1), noMore(75_000)}, {system: nameEmbedded}} {
		calls := compare(x.system+", empty calls completed", "/s", r.rounds(cellCalls, x.system, rate), "River", r.rounds(cellCalls, nameRiver, rate))
		calls.Target = x.rate
		p50, samples := r.pooled(cellAnswers, x.system, func(o *outcome) []time.Duration { return o.Tokens }, 0.5)
		latency := compare(fmt.Sprintf("%s, %d answers at once, token from write to reader, p50", x.system, streamedAnswers), "µs", p50, "", nil)
		latency.Target, latency.Samples = x.latency, samples
		rows = append(rows, calls, latency)
	}
	return rows
}
