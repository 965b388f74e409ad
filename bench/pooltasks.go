package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	cellTaskStream, cellTaskStreamTwo   = "task-stream", "task-stream-two"
	cellTaskBacklog, cellTaskBacklogTwo = "task-backlog", "task-backlog-two"
	cellTaskSingle, cellTaskSingleTwo   = "task-single", "task-single-two"

	taskCreators = 16
	// taskSlots is the default number of a worker's slots.
	taskSlots = 16
	// secondGatewayFactor is how much more a task may cost on two gateways.
	secondGatewayFactor = 1.5
	poolTasksTimeout    = 5 * time.Minute
	// singleIdleFor is a multiple of the intervals of the sweeps.
	singleIdleFor = 6 * time.Second
)

var poolTaskNames = []string{cellTaskStream, cellTaskStreamTwo, cellTaskBacklog, cellTaskBacklogTwo, cellTaskSingle, cellTaskSingleTwo, cellTaskBurst, cellTaskWait}

const aboutPoolTasks = "Empty tasks go to a pool whose workers have 16 slots each. River has as many slots, its shortest pause between fetches, and the same " +
	"PostgreSQL with fsync. Its workers run in the producers' process. The time runs until the last handler has run, and the ratio is the gateway's figure divided by River's."

// taskQueue is a system that runs empty tasks.
type taskQueue interface {
	// create stores a task in the name of one of the taskCreators.
	create(ctx context.Context, creator int) error
	addWorker(ctx context.Context, slots int, handle func()) error
	close(ctx context.Context) error
}

// poolTasks is a workload of empty tasks.
type poolTasks struct {
	name, title              string
	tasks, workers, gateways int
	// backlog stores all tasks before the measurement, and single creates each after the last one has ended.
	backlog, single bool
	// The targets on one gateway: the time divided by River's, and the commits and round trips of a task.
	time, commits, trips float64
}

func poolTaskWorkloads() (all []poolTasks) {
	for _, w := range []poolTasks{
		{name: cellTaskStream, title: "16 creators and one worker", tasks: 4000, workers: 1, time: 2.5, commits: 1},
		{name: cellTaskBacklog, title: "a backlog and four workers", tasks: 10_000, workers: 4, backlog: true, time: 8, commits: 0.5},
		{name: cellTaskSingle, title: "one task at a time", tasks: 500, workers: 1, single: true, trips: 5},
	} {
		two := w
		w.gateways, two.gateways, two.name, two.title = 1, 2, w.name+"-two", w.title+", two gateways"
		all = append(all, w, two)
	}
	return all
}

func poolTaskCells(o options) (cells []cell) {
	for _, w := range poolTaskWorkloads() {
		w.tasks = shrunk(w.tasks, o.shrink)
		c := cell{
			Name: w.name, Title: w.title, Systems: []string{nameRiver, nameRabbitMQ},
			Shrunk: o.shrink > 1, rounds: 3, takes: deployTime + time.Duration(w.tasks)*time.Millisecond,
		}
		measure := w.measure
		if w.single {
			c.Systems, c.rounds, measure = []string{nameRabbitMQ}, 1, w.measureSingle
		}
		cells = append(cells, isolated(c, measure))
	}
	return append(cells, taskBurstCell(o), taskWaitCell(o))
}

func (w poolTasks) open(ctx context.Context, d *deployment) (taskQueue, error) {
	if d.system == nameRiver {
		return openRiver(ctx, d.services.database.URL())
	}
	return openGatewayQueue(ctx, d, w.gateways, nil)
}

func (w poolTasks) measure(ctx context.Context, d *deployment) (o outcome, err error) {
	q, err := w.open(ctx, d)
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, q.close(ctx)) }()
	handled := make(chan struct{}, w.tasks)
	start := func() (err error) {
		for range w.workers {
			err = errors.Join(err, q.addWorker(ctx, taskSlots, func() { handled <- struct{}{} }))
		}
		return err
	}
	prepare, run := start, func() error { return w.createAll(ctx, q) }
	if w.backlog {
		prepare, run = run, prepare
	}
	if err := prepare(); err != nil {
		return o, err
	}
	before, err := commitsSoFar(ctx, d)
	if err != nil {
		return o, err
	}
	cost := &costMeter{d: d, fixed: append(d.brokerProcesses(), clients)}
	o, workErr := cost.measure(ctx, w.name, w.tasks, func() error {
		if err := run(); err != nil {
			return err
		}
		return awaitTasks(handled, w.tasks)
	})
	after, err := commitsSoFar(ctx, d)
	o.Traffic.Commits = after - before
	return o, errors.Join(workErr, err)
}

func (w poolTasks) createAll(ctx context.Context, q taskQueue) error {
	errs := make([]error, taskCreators)
	var creators sync.WaitGroup
	for creator := range errs {
		creators.Go(func() {
			for i := creator; i < w.tasks && errs[creator] == nil; i += taskCreators {
				errs[creator] = q.create(ctx, creator)
			}
		})
	}
	creators.Wait()
	return errors.Join(errs...)
}

func awaitTasks(done <-chan struct{}, n int) error {
	timeout := time.After(poolTasksTimeout)
	for i := range n {
		select {
		case <-done:
		case <-timeout:
			return fmt.Errorf("only %d of %d tasks have run", i, n)
		}
	}
	return nil
}

// commitsSoFar returns a counter of the transactions that have written to the database.
func commitsSoFar(ctx context.Context, d *deployment) (n int64, err error) {
	conn, err := pgx.Connect(ctx, d.services.database.URL())
	if err != nil {
		return 0, err
	}
	err = conn.QueryRow(ctx, "select txid_snapshot_xmax(txid_current_snapshot())").Scan(&n)
	return n, errors.Join(err, conn.Close(ctx))
}

// measureSingle counts the round trips of a task. On two gateways, its creator and its worker are on different ones.
func (w poolTasks) measureSingle(ctx context.Context, d *deployment) (o outcome, err error) {
	trips, err := d.countRoundTrips(ctx)
	if err != nil {
		return o, err
	}
	ended := make(chan struct{}, w.tasks)
	q, err := openGatewayQueue(ctx, d, w.gateways, func() { ended <- struct{}{} })
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, q.close(ctx)) }()
	if err := q.addWorker(ctx, taskSlots, func() {}); err != nil {
		return o, err
	}
	run := func(n int) (err error) {
		for i := 0; i < n && err == nil; i++ {
			err = q.create(ctx, 1)
			if err == nil {
				err = awaitTasks(ended, 1)
			}
		}
		return err
	}
	if err := run(w.tasks / 5); err != nil { // the connections prepare their statements
		return o, err
	}
	before := trips.Load()
	o.Took, err = wallClock(func() error { return run(w.tasks) })
	o.Messages, o.Traffic.RoundTrips = uint64(w.tasks), trips.Load()-before
	idle := outcome{Elapsed: singleIdleFor / time.Duration(d.options.shrink)}
	before = trips.Load()
	time.Sleep(idle.Elapsed)
	idle.Traffic.RoundTrips = trips.Load() - before
	o.Elapsed, o.Phases = o.Took, map[string]outcome{growthIdle: idle}
	return o, err
}

var (
	taskCommits = headline{"commits for a task", "", func(o *outcome) float64 { return ratio(float64(o.Traffic.Commits), float64(o.Messages)) }}
	taskTrips   = headline{"round trips to PostgreSQL beyond idle", "", func(o *outcome) float64 {
		return beyondIdle(func(t serverTraffic) int64 { return t.RoundTrips })(o, new(o.Phases[growthIdle]))
	}}
)

// againstRiver returns the figures of the cells.
func (r *report) againstRiver() (rows []row) {
	for _, w := range poolTaskWorkloads() {
		add := func(h headline, target goal) {
			x := compare("`"+w.name+"`: "+h.name, h.unit, r.rounds(w.name, nameRabbitMQ, h.of), "River", r.rounds(w.name, nameRiver, h.of))
			if x.Base == 0 {
				x.Against = ""
			}
			if w.gateways > 1 {
				target.AtMost *= secondGatewayFactor
			}
			x.Target = r.cell(w.name).judged(target)
			rows = append(rows, x)
		}
		if w.single {
			add(taskTrips, noMore(w.trips))
			continue
		}
		add(headline{"time", "ms", tookMillis}, atMost(w.time))
		add(taskCommits, noMore(w.commits))
		for _, role := range []string{"server", roleDatabase, roleBroker, clients.role} {
			add(headline{"CPU for a task, " + role, "µs", perMessage(role)}, goal{})
		}
	}
	return slices.Concat(rows, r.taskBursts(), r.taskWaits())
}
