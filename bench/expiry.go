package main

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/postgres"
)

const (
	cellExpiry = "expiry"
	// Each of expiryPairs pairs of clients streams expiryWindow answers at once, expiryTurns times.
	expiryPairs, expiryWindow, expiryTurns = 4, 500, 2
	expiryTokens                           = 50
	// packedAfter is the time in which a gateway packs an answer.
	packedAfter = 11 * time.Second
)

// expiryCell compares the rates at which PostgreSQL's store deletes expired answers, and a gateway writes them.
func expiryCell(o options) cell {
	window := max(expiryWindow/o.shrink, 1)
	return isolated(cell{
		Name: cellExpiry, Title: fmt.Sprintf("write and delete %d answers of %d tokens", expiryPairs*window*expiryTurns, expiryTokens),
		Systems: []string{nameRabbitMQ}, Shrunk: o.shrink > 1, rounds: 1, takes: 25 * time.Second,
	}, func(ctx context.Context, d *deployment) (o outcome, err error) {
		answers, began := expiryPairs*window*expiryTurns, time.Now()
		if err := writeAnswers(ctx, d, window); err != nil {
			return o, err
		}
		o.Tasks = float64(answers) / time.Since(began).Seconds()
		time.Sleep(packedAfter)
		d.end(d.gateways[d.system])
		o.Deleted, err = deleteAnswers(ctx, d.services.database.URL(), answers)
		return o, err
	})
}

// concurrently runs f n times at once, and returns the first error.
func concurrently(ctx context.Context, n int, f func(context.Context) error) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var all sync.WaitGroup
	for range n {
		all.Go(func() {
			if err := f(ctx); err != nil {
				fail(err)
			}
		})
	}
	all.Wait()
	return context.Cause(ctx)
}

func writeAnswers(ctx context.Context, d *deployment, window int) error {
	pair := &calling{site: d.site, measure: func(ctx context.Context, caller, agent *client.Client) (outcome, error) {
		return outcome{}, whileServing(ctx, agent, window, writeTokens(expiryTokens), func(ctx context.Context) error {
			return concurrently(ctx, window, func(ctx context.Context) (err error) {
				for i := 0; i < expiryTurns && err == nil; i++ {
					err = readAnswer(ctx, caller, agent, expiryTokens)
				}
				return err
			})
		})
	}}
	return concurrently(ctx, expiryPairs, func(ctx context.Context) error {
		_, err := pair.connected(ctx, d.system)
		return err
	})
}

// deleteAnswers runs a gateway's two jobs of deletion, without waiting for the retention. It returns answers per second.
func deleteAnswers(ctx context.Context, url string, answers int) (rate float64, err error) {
	s, err := postgres.Open(ctx, url, postgres.Options{})
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	began := time.Now()
	calls, err := s.ExpireTasks(ctx, began, store.Retention{})
	if err != nil {
		return 0, err
	}
	rows, err := s.PurgeTaskEvents(ctx, math.MaxInt64)
	if err == nil && (calls != int64(answers) || rows < 2*calls) {
		err = fmt.Errorf("the store deleted %d of %d calls, with %d rows of events", calls, answers, rows)
	}
	return float64(calls) / time.Since(began).Seconds(), err
}

// expired is the figure of the cell.
func (r *report) expired() []row {
	x := compare(nameRabbitMQ+", expired answers deleted", "/s", r.rounds(cellExpiry, nameRabbitMQ, func(o *outcome) float64 { return o.Deleted }),
		"written", r.rounds(cellExpiry, nameRabbitMQ, func(o *outcome) float64 { return o.Tasks }))
	x.Target = r.cell(cellExpiry).judged(atLeast(10))
	return []row{x}
}
