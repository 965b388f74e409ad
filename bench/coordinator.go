package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	stateful "github.com/aether-gateway/gateway/client/agent"
)

const (
	cellCoordinator, cellCoordinator10x = "coordinator", "coordinator-10x"
	cellCoordinatorWrites               = "coordinator-writes"
	phaseHost, phaseTasksAlone          = "host", "the tasks alone"

	coordinatedTasks = 500
	// reviewWorkers is the number of processes in the pool, and reviewSteps that of the steps of a task that is not empty.
	reviewWorkers, reviewSteps = 2, 3
)

var coordinatorNames = []string{cellCoordinator, cellCoordinator10x, cellCoordinatorWrites}

const aboutCoordinator = "A hosted agent with a state starts a task for each file, joins their results, stores them, and sends them to its requester. " +
	"Two workers with 16 slots each run the tasks. In Restate, a virtual object calls a service for each file. All programs are in Go, " +
	"and both systems sync. The ratio is the gateway's figure divided by that of its baseline."

var coordinatorProgram = sync.OnceValues(func() (string, error) { return buildAgent("coordinator") })

// reviewer fans files out, and returns the joined comments.
type reviewer func(ctx context.Context, files []string) ([]string, error)

func coordinatorCells(o options) []cell {
	define := func(name, title string, tasks int, measure func(context.Context, *deployment, []string) (outcome, error), systems ...string) cell {
		files := make([]string, shrunk(tasks, o.shrink))
		for i := range files {
			files[i] = fmt.Sprintf("src/file%04d.go", i)
		}
		return isolated(cell{
			Name: name, Title: fmt.Sprintf(title, len(files)), Systems: systems, Shrunk: o.shrink > 1, isNew: true,
			rounds: fewRounds, takes: 20*time.Second + time.Duration(len(files))*5*time.Millisecond,
		}, func(ctx context.Context, d *deployment) (outcome, error) { return measure(ctx, d, files) })
	}
	const empty = "a coordinator joins %d empty tasks"
	return []cell{
		define(cellCoordinator, empty, coordinatedTasks, measureJoin, nameRabbitMQ, nameEmbedded, nameRestate),
		define(cellCoordinator10x, empty, 10*coordinatedTasks, measureJoin, nameRabbitMQ, nameEmbedded, nameRestate),
		define(cellCoordinatorWrites, "a coordinator joins %d tasks of 0.3 s", coordinatedTasks, measureJoinWrites, nameEmbedded),
	}
}

// check fails unless each file gets its comment, in order.
func (review reviewer) check(ctx context.Context, files []string) error {
	ctx, cancel := context.WithTimeout(ctx, poolTasksTimeout)
	defer cancel()
	comments, err := review(ctx, files)
	if err != nil {
		return err
	}
	if len(comments) != len(files) {
		return fmt.Errorf("%d files have got %d comments", len(files), len(comments))
	}
	for i, file := range files {
		if !strings.HasPrefix(comments[i], file+":") {
			return fmt.Errorf("%s has got the comment %q", file, comments[i])
		}
	}
	return nil
}

// startReviewWorkers starts the pool, whose tasks have a number of steps.
func (d *deployment) startReviewWorkers(ctx context.Context, steps int) error {
	program, err := coordinatorProgram()
	if err != nil {
		return err
	}
	token, err := d.workerToken(taskPool)
	if err != nil {
		return err
	}
	environ := []string{"AETHER_ADDR=" + d.gateways[d.system].addr, "AETHER_TOKEN=" + token}
	for i := range reviewWorkers {
		_, err := d.childUntil(ctx, awaitLine("running "), fmt.Sprint("worker-", i), environ, program, "-work", workspace, "-pool", taskPool, "-steps", strconv.Itoa(steps))
		if err != nil {
			return err
		}
	}
	return nil
}

// coordinator is the requester's view of the program of that name.
type coordinator struct {
	host      *child
	requester *client.Client
	reviewed  chan []byte
}

// startCoordinator starts the workers and the host, and connects the requester.
func (d *deployment) startCoordinator(ctx context.Context, steps int) (_ *coordinator, err error) {
	if err := d.startReviewWorkers(ctx, steps); err != nil {
		return nil, err
	}
	c := &coordinator{reviewed: make(chan []byte, 1)}
	c.host, err = d.startHostProgram(ctx, coordinatorProgram, "-pool", taskPool)
	if err != nil {
		return nil, err
	}
	c.requester, err = aether{addr: d.gateways[d.system].addr, token: d.token}.dial(ctx, "requester", func(_ context.Context, m *client.Message) error {
		c.reviewed <- slices.Clone(m.Payload)
		return nil
	})
	if err != nil {
		return nil, err
	}
	d.cleanups = append(d.cleanups, func() { _ = c.requester.Close(ctx) }) // it holds no work
	return c, nil
}

func (c *coordinator) review(ctx context.Context, files []string) (comments []string, err error) {
	payload, err := json.Marshal(files)
	if err != nil {
		return nil, err
	}
	_, err = c.requester.Send(ctx, address("coordinator"), payload, client.WithSubject("review"))
	if err != nil {
		return nil, err
	}
	select {
	case payload := <-c.reviewed:
		err = json.Unmarshal(payload, &comments)
		return comments, err
	case <-ctx.Done():
		return nil, fmt.Errorf("the coordinator has not joined its tasks: %w\n%s", context.Cause(ctx), tail(c.host.log))
	}
}

func (c *coordinator) stateWrites(ctx context.Context) (int, error) {
	return stateful.Request[int](ctx, c.requester, address("coordinator"), "writes", struct{}{})
}

// openReviewer prepares a fan-out of empty tasks.
func openReviewer(ctx context.Context, d *deployment) (reviewer, error) {
	if d.system != nameRestate {
		c, err := d.startCoordinator(ctx, 0)
		return c.review, err
	}
	invoke, err := restateServices(ctx, d)
	return func(ctx context.Context, files []string) (comments []string, err error) {
		body, err := json.Marshal(files)
		if err == nil {
			err = invoke(ctx, "/Coordinator/coordinator/review", string(body), &comments)
		}
		return comments, err
	}, err
}

// warmUp is a fan-out that launches the coordinator, and lets the workers connect.
var warmUp = slices.Repeat([]string{"warm.go"}, reviewWorkers*taskSlots)

// measureJoin measures the time of one fan-out until the requester has its comments, and the CPU time of all processes.
func measureJoin(ctx context.Context, d *deployment, files []string) (o outcome, err error) {
	review, err := openReviewer(ctx, d)
	if err == nil {
		err = review.check(ctx, warmUp)
	}
	if err != nil {
		return o, err
	}
	cost := &costMeter{d: d, fixed: d.brokerProcesses()}
	if d.services != nil {
		redis, err := d.redisProcess(ctx)
		if err != nil {
			return o, err
		}
		cost.fixed = append(cost.fixed, redis)
	}
	return cost.measure(ctx, fmt.Sprint(cellCoordinator, "-", len(files)), len(files), func() error { return review.check(ctx, files) })
}

// measureJoinWrites counts the writes of one fan-out, and those of the same tasks on a gateway without a coordinator.
func measureJoinWrites(ctx context.Context, d *deployment, files []string) (o outcome, err error) {
	c, err := d.startCoordinator(ctx, reviewSteps)
	if err == nil {
		err = reviewer(c.review).check(ctx, warmUp)
	}
	if err != nil {
		return o, err
	}
	time.Sleep(stateSettles)
	before, err := c.stateWrites(ctx)
	if err != nil {
		return o, err
	}
	var host outcome
	host.Written, err = writtenBy(c.host, func() (err error) {
		o, err = d.gatewayWrites(func() error { return reviewer(c.review).check(ctx, files) })
		return err
	})
	if err != nil {
		return o, err
	}
	after, err := c.stateWrites(ctx)
	if err != nil {
		return o, err
	}
	alone, err := measureTasksAlone(ctx, d, files)
	o.Messages, o.KeyWrites, o.Phases = uint64(len(files)), float64(after-before), map[string]outcome{phaseHost: host, phaseTasksAlone: alone}
	return o, err
}

// measureTasksAlone counts on a new deployment, because the bytes of a commit depend on the size of the database.
// Its creator asks for no message about a task's end, and reads no result.
func measureTasksAlone(ctx context.Context, beside *deployment, files []string) (o outcome, err error) {
	d, err := beside.deploy(ctx, beside.system)
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, d.close()) }()
	if err := d.startReviewWorkers(ctx, reviewSteps); err != nil {
		return o, err
	}
	creator, err := aether{addr: d.gateways[d.system].addr, token: d.token}.dial(ctx, "creator", nil)
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, creator.Close(ctx)) }()
	if err := runTasksAlone(ctx, creator, warmUp); err != nil {
		return o, err
	}
	time.Sleep(stateSettles)
	return d.gatewayWrites(func() error { return runTasksAlone(ctx, creator, files) })
}

// runTasksAlone creates all tasks at once, and waits until none is open.
func runTasksAlone(ctx context.Context, creator *client.Client, files []string) error {
	ctx, cancel := context.WithTimeout(ctx, poolTasksTimeout)
	defer cancel()
	errs := make([]error, len(files))
	var creations sync.WaitGroup
	for i, file := range files {
		creations.Go(func() {
			_, errs[i] = creator.CreateTask(ctx, client.TaskSpec{Pool: taskPool, Type: "review", Payload: []byte(strconv.Quote(file))})
		})
	}
	creations.Wait()
	if err := errors.Join(errs...); err != nil {
		return err
	}
	incomplete := client.TaskFilter{Statuses: []client.TaskStatus{client.TaskQueued, client.TaskRunning, client.TaskFailed}, Limit: 1}
	for ; ; time.Sleep(100 * time.Millisecond) {
		tasks, _, err := creator.Tasks(ctx, incomplete)
		if err != nil || len(tasks) == 0 {
			return err
		}
	}
}

// gatewayWrites measures some work. The bytes include the time after it, in which an agent clears its outbox.
func (d *deployment) gatewayWrites(work func() error) (o outcome, err error) {
	o.Written, err = writtenBy(d.gateways[d.system], func() (err error) {
		o.Took, err = wallClock(work)
		time.Sleep(stateSettles)
		return err
	})
	return o, err
}

// writtenBy returns the bytes that a process writes to files and sockets during some work.
func writtenBy(c *child, work func() error) (uint64, error) {
	soFar := func() (written uint64, err error) {
		counts, err := os.ReadFile(fmt.Sprintf("/proc/%d/io", c.pid))
		if err == nil {
			_, err = fmt.Sscanf(string(counts), "rchar: %d\nwchar: %d", new(uint64), &written)
		}
		return written, err
	}
	before, err := soFar()
	if err != nil {
		return 0, err
	}
	workErr := work()
	after, err := soFar()
	return after - before, errors.Join(workErr, err)
}

func writtenMB(o *outcome) float64 { return float64(o.Written) / 1e6 }

func (r *report) coordinators() (rows []row) {
	add := func(name, system string, h headline, against string, base []float64, target goal) {
		x := compare("`"+name+"`: "+h.name, h.unit, r.rounds(name, system, h.of), against, base)
		x.Target = r.cell(name).judged(target)
		rows = append(rows, x)
	}
	cpu := func(o *outcome) float64 { return serversCPU(o) * float64(o.Messages) }
	for _, b := range backends {
		took, used := headline{b.title + ", time", "ms", tookMillis}, headline{b.title + ", CPU of all processes", "µs", cpu}
		for _, h := range []headline{took, used} {
			for _, name := range []string{cellCoordinator, cellCoordinator10x} {
				add(name, b.system, h, "Restate", r.rounds(name, nameRestate, h.of), goal{})
			}
			add(cellCoordinator10x, b.system, h, "a tenth", r.rounds(cellCoordinator, b.system, h.of), atMost(11))
		}
	}
	const name = cellCoordinatorWrites
	add(name, nameEmbedded, headline{"writes of the state", "", func(o *outcome) float64 { return o.KeyWrites }}, "", nil, noMore(10))
	add(name, nameEmbedded, headline{"bytes that the host sends", "MB", ofPhase(phaseHost, writtenMB)}, "", nil, noMore(3))
	add(name, nameEmbedded, headline{"bytes that the gateway writes", "MB", writtenMB}, phaseTasksAlone, r.rounds(name, nameEmbedded, ofPhase(phaseTasksAlone, writtenMB)), atMost(1.6))
	return rows
}
