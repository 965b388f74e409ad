package main

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"
)

// nameRiver is the job queue River, in this process, on the gateway's PostgreSQL.
const nameRiver = "river"

type emptyJob struct{}

func (emptyJob) Kind() string { return "empty" }

// riverQueue is River's tables in a database. It must be closed.
type riverQueue struct {
	pool     *pgxpool.Pool
	producer *river.Client[pgx.Tx] // the first worker, once there is one, which an insert wakes directly
	workers  []*river.Client[pgx.Tx]
}

func openRiver(ctx context.Context, url string) (*riverQueue, error) {
	config, err := pgxpool.ParseConfig(url)
	if err != nil {
		return nil, err
	}
	config.MaxConns = 8 // as many as a gateway has
	pool, err := pgxpool.NewWithConfig(ctx, config)
	if err != nil {
		return nil, err
	}
	q, silent := &riverQueue{pool: pool}, slog.New(slog.DiscardHandler)
	migrator, err := rivermigrate.New(riverpgxv5.New(pool), &rivermigrate.Config{Logger: silent})
	if err == nil {
		_, err = migrator.Migrate(ctx, rivermigrate.DirectionUp, nil)
	}
	if err == nil {
		q.producer, err = river.NewClient(riverpgxv5.New(pool), &river.Config{Logger: silent})
	}
	if err != nil {
		pool.Close()
		return nil, err
	}
	return q, nil
}

func (q *riverQueue) create(ctx context.Context, _ int) error {
	_, err := q.producer.Insert(ctx, emptyJob{}, nil)
	return err
}

func (q *riverQueue) addWorker(ctx context.Context, slots int, handle func()) error {
	workers := river.NewWorkers()
	river.AddWorker(workers, river.WorkFunc(func(context.Context, *river.Job[emptyJob]) error {
		handle()
		return nil
	}))
	c, err := river.NewClient(riverpgxv5.New(q.pool), &river.Config{
		Workers: workers, Logger: slog.New(slog.DiscardHandler), Queues: map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: slots}},
		FetchCooldown: river.FetchCooldownMin, FetchPollInterval: 10 * time.Millisecond, // the defaults allow ten fetches a second
	})
	if err != nil {
		return err
	}
	q.workers = append(q.workers, c)
	q.producer = q.workers[0]
	return c.Start(ctx)
}

func (q *riverQueue) close(ctx context.Context) (err error) {
	defer q.pool.Close()
	for _, c := range q.workers {
		err = errors.Join(err, c.Stop(ctx))
	}
	return err
}

// riverJobs counts the empty jobs that River completes in a second. tasksWindow producers
// insert them one by one. A producer does not wait for its job, because River records
// completions in batches; the time runs until all jobs have been worked.
func riverJobs(ctx context.Context, url string) (o outcome, err error) {
	q, err := openRiver(ctx, url)
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, q.close(ctx)) }()
	var open sync.WaitGroup
	var worked atomic.Int64
	err = q.addWorker(ctx, tasksWindow, func() {
		worked.Add(1)
		open.Done()
	})
	if err != nil {
		return o, err
	}
	began := time.Now()
	_, err = lives(ctx, func(ctx context.Context) error {
		open.Add(1)
		return q.create(ctx, 0)
	})
	if err != nil {
		return o, err
	}
	done := make(chan struct{})
	go func() { open.Wait(); close(done) }()
	select {
	case <-done:
	case <-ctx.Done():
		return o, ctx.Err()
	}
	return outcome{Tasks: float64(worked.Load()) / time.Since(began).Seconds()}, nil
}
