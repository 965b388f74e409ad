package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	cellKeyWrites = "key-writes"
	cellTaskPages = "task-pages"

	// backendLines is the number of requests that one client has in flight.
	backendLines = 16
	// phaseFewTasks is the part of a round in which the customer has a tenth of her tasks.
	phaseFewTasks = "a tenth of the tasks"
	// taskPageSize is the length of a page, and taskPageReads how often a phase reads it.
	taskPageSize, taskPageReads = 20, 200
)

// backendCells measure two common requests of an application's backend.
func backendCells(o options) []cell {
	writes, tasks := shrunk(4000, o.shrink), max(shrunk(10_000, o.shrink), 10*taskPageSize)
	of := func(name, title string) cell {
		return cell{
			Name: name, Title: title, Systems: []string{nameRabbitMQ}, Shrunk: o.shrink > 1, rounds: 3, takes: deployTime + 10*time.Second/time.Duration(o.shrink),
		}
	}
	return []cell{
		isolated(of(cellKeyWrites, fmt.Sprintf("one client writes %d keys at a time", backendLines)),
			func(ctx context.Context, d *deployment) (outcome, error) { return measureKeyWrites(ctx, d, writes) }),
		isolated(of(cellTaskPages, fmt.Sprintf("the first page of a customer's %d tasks", tasks)),
			func(ctx context.Context, d *deployment) (outcome, error) { return measureTaskPages(ctx, d, tasks) }),
	}
}

func dialBackend(ctx context.Context, d *deployment) (*client.Client, error) {
	return aether{addr: d.gateways[nameRabbitMQ].addr, token: d.token}.dial(ctx, "backend", nil)
}

// measureKeyWrites creates keys with the first half of its writes, and replaces them with the second.
func measureKeyWrites(ctx context.Context, d *deployment, writes int) (o outcome, err error) {
	backend, err := dialBackend(ctx, d)
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, backend.Close(ctx)) }()
	keys, value := backend.Keys(client.KeySpace{}), make([]byte, 256)
	before, err := commitsSoFar(ctx, d)
	if err != nil {
		return o, err
	}
	o.Took, err = wallClock(func() error {
		return inLines(ctx, backendLines, writes, func(ctx context.Context, i int) error {
			return keys.Put(ctx, fmt.Sprint("order/", i%max(writes/2, 1)), value, 0)
		})
	})
	after, countErr := commitsSoFar(ctx, d)
	o.Messages, o.Elapsed, o.Traffic.Commits = uint64(writes), o.Took, after-before
	return o, errors.Join(err, countErr)
}

func measureTaskPages(ctx context.Context, d *deployment, tasks int) (o outcome, err error) {
	keys, err := auth.LoadKeyFiles(d.key)
	if err != nil {
		return o, err
	}
	options, err := userOptions(keys.First(), 0, tokenLife)
	if err != nil {
		return o, err
	}
	options.Addr = d.gateways[nameRabbitMQ].addr
	user, err := client.Connect(ctx, options)
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, user.Close(ctx)) }()
	backend, err := dialBackend(ctx, d)
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, backend.Close(ctx)) }()

	few, err := addAndList(ctx, backend, user, tasks/10)
	if err != nil {
		return o, err
	}
	o, err = addAndList(ctx, backend, user, tasks-tasks/10)
	o.Phases = map[string]outcome{phaseFewTasks: few}
	return o, err
}

// addAndList creates tasks for a user, and then measures the reads of her first page.
func addAndList(ctx context.Context, backend, user *client.Client, tasks int) (o outcome, err error) {
	err = inLines(ctx, backendLines, tasks, func(ctx context.Context, _ int) error {
		_, err := backend.CreateTask(ctx, client.TaskSpec{Pool: taskPool, Type: "measured", Viewer: userName(0)})
		return err
	})
	if err != nil {
		return o, err
	}
	for range taskPageReads {
		began := time.Now()
		page, _, err := user.Tasks(ctx, client.TaskFilter{IncludeViewed: true, Limit: taskPageSize})
		if err != nil {
			return o, err
		}
		if len(page) != taskPageSize {
			return o, fmt.Errorf("a page has %d tasks, want %d", len(page), taskPageSize)
		}
		took := time.Since(began)
		o.RoundTrips, o.Took = append(o.RoundTrips, took), o.Took+took
	}
	o.Messages, o.Elapsed = taskPageReads, o.Took
	return o, nil
}

// backendCosts returns the figures of the cells.
func (r *report) backendCosts() []row {
	writes, pages := r.cell(cellKeyWrites), r.cell(cellTaskPages)
	pageTime := func(o *outcome) float64 { return p50Micros(o.RoundTrips) }
	withFew := r.rounds(cellTaskPages, nameRabbitMQ, func(o *outcome) float64 { return pageTime(new(o.Phases[phaseFewTasks])) })
	return []row{
		r.figure(nameRabbitMQ, cellKeyWrites, writes.Title, "/s", throughput, "", nil, goal{}),
		r.figure(nameRabbitMQ, cellKeyWrites, "commits for each of those writes", "", taskCommits.of, "", nil, writes.judged(noMore(0.25))),
		r.figure(nameRabbitMQ, cellTaskPages, pages.Title+", p50", "µs", pageTime, phaseFewTasks, withFew, pages.judged(atMost(1.5))),
	}
}
