package main

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"
)

// nameRiver is the job queue River, in this process, on the gateway's PostgreSQL.
const nameRiver = "river"

type emptyJob struct{}

func (emptyJob) Kind() string { return "empty" }

// riverJobs counts the empty jobs that River completes in a second. tasksWindow producers
// insert them one by one. A producer does not wait for its job, because River records
// completions in batches; the time runs until all jobs have been worked.
func riverJobs(ctx context.Context, url string) (o outcome, err error) {
	config, err := pgxpool.ParseConfig(url)
	if err != nil {
		return o, err
	}
	config.MaxConns = 8 // as many as a gateway has
	pool, err := pgxpool.NewWithConfig(ctx, config)
	if err != nil {
		return o, err
	}
	defer pool.Close()
	driver, silent := riverpgxv5.New(pool), slog.New(slog.DiscardHandler)
	migrator, err := rivermigrate.New(driver, &rivermigrate.Config{Logger: silent})
	if err == nil {
		_, err = migrator.Migrate(ctx, rivermigrate.DirectionUp, nil)
	}
	if err != nil {
		return o, err
	}
	var open sync.WaitGroup
	var worked atomic.Int64
	workers := river.NewWorkers()
	river.AddWorker(workers, river.WorkFunc(func(context.Context, *river.Job[emptyJob]) error {
		worked.Add(1)
		open.Done()
		return nil
	}))
	c, err := river.NewClient(driver, &river.Config{
		Workers: workers, Logger: silent, Queues: map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: tasksWindow}},
		FetchCooldown: river.FetchCooldownMin, FetchPollInterval: 10 * time.Millisecond, // the defaults allow ten fetches a second
	})
	if err == nil {
		err = c.Start(ctx)
	}
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, c.Stop(ctx)) }()
	began := time.Now()
	_, err = lives(ctx, func(ctx context.Context) error {
		open.Add(1)
		_, err := c.Insert(ctx, emptyJob{}, nil)
		return err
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
