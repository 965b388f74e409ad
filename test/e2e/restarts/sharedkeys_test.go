//go:build integration

package restarts

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

const (
	// backends and sweepers are the implementations of a service and a pool.
	backends, sweepers = "backend", "sweeper"
	// Each replica of the backend creates the same keyedTasks, in one batch for each fault.
	keyedTasks, keyedBatch = 200, 20
	// A recurring task has a number of rounds. The first ones each kill their worker once.
	rounds, crashes = 12, 10
)

// runBackend creates each task once its batch is released, and notes the ends. A new process begins with the first task.
func runBackend() error {
	ctx := context.Background()
	c, err := connectProcess(client.Options{Identity: client.ServiceReplica(backends), OnNotice: func(n client.Notice) {
		if n, ok := n.(client.Progressed); ok && n.Progress.State == string(client.TaskCompleted) {
			if err := note(".", event{Kind: handled, Task: n.Progress.TaskID}); err != nil {
				log.Fatal(err)
			}
		}
	}})
	if err != nil {
		return err
	}
	var creations errgroup.Group
	creations.SetLimit(4)
	for n := range keyedTasks {
		awaitFile(ctx, releaseFile(n/keyedBatch))
		creations.Go(func() error {
			number := strconv.Itoa(n)
			id, err := c.CreateTask(ctx, client.TaskSpec{Workspace: workspace, Pool: workers, Key: number, Payload: []byte(number)})
			if err != nil {
				return err
			}
			return note(".", event{Kind: created, Task: id, Job: job{Number: n}})
		})
	}
	if err := creations.Wait(); err != nil {
		return err
	}
	select {} // until the test ends the process
}

// startProcess starts the test program as a client that prefers gateway i.
func (s *studio) startProcess(i int, claims auth.Claims) *testservices.Child {
	program, err := os.Executable()
	must(s.t, err)
	claims.Workspaces = []string{workspace}
	env := []string{"AETHER_TOKEN=" + s.Token(s.t, claims), "FIRST_GATEWAY=" + s.gateways[i%2].GRPC, "OTHER_GATEWAY=" + s.gateways[1-i%2].GRPC}
	return testservices.Background(s.t, testservices.Command(s.Dir, env, program, claims.Impl))
}

// connectProcess connects a process of [studio.startProcess].
func connectProcess(o client.Options) (*client.Client, error) {
	o.Addr, o.Others, o.Token = os.Getenv("FIRST_GATEWAY"), []string{os.Getenv("OTHER_GATEWAY")}, os.Getenv("AETHER_TOKEN")
	return client.Connect(context.Background(), o)
}

func TestEightReplicasCreateEachKeyedTaskOnceThroughKills(t *testing.T) {
	t.Parallel()
	s := newEmptyStudio(t, testservices.NewVirtualHost(t).URL())
	for _, specifier := range []string{"1", "2"} {
		// A task runs until the next batch is released, so each fault meets open tasks.
		s.connect(workers, specifier, func(ctx context.Context, task *client.TaskRun) error {
			n, err := strconv.Atoi(string(task.Payload))
			if err == nil {
				err = note(s.Dir, event{Kind: began, Task: task.ID})
			}
			awaitFile(ctx, filepath.Join(s.Dir, releaseFile(n/keyedBatch+1)))
			return err
		})
	}
	claims, replicas := auth.Claims{Kind: auth.KindService, Impl: backends, Spec: "*"}, make([]*testservices.Child, 8)
	var faults []func()
	for i := range replicas {
		replicas[i] = s.startProcess(i, claims)
		faults = append(faults, func() {
			replicas[i].Kill()
			replicas[i] = s.startProcess(i, claims)
		})
		if i%4 == 3 {
			faults = append(faults, func() { must(t, s.gateways[i/4].Restart(syscall.SIGKILL)) })
		}
	}
	release := func(batch int) { must(t, os.WriteFile(filepath.Join(s.Dir, releaseFile(batch)), nil, 0o600)) }
	for batch, fault := range faults {
		release(batch)
		// A new process has connected before a gateway dies, because its first connection would not be retried.
		s.await(fmt.Sprint("each replica, and a task of batch ", batch), func(d diary) bool {
			return len(d[created]) > batch*keyedBatch && d.eachHas(t, replicas, created, 1)
		})
		fault()
	}
	release(len(faults))

	d := s.await("each replica to create each task, and to hear its end", func(d diary) bool {
		return d.eachHas(t, replicas, created, keyedTasks) && d.eachHas(t, replicas, handled, keyedTasks)
	})
	t.Logf("%d creations have made %d tasks, which ran %d times", d.count(created), len(d[created]), d.count(began))
	if len(d[created]) != keyedTasks || len(d[began]) != keyedTasks || d.count(began) != keyedTasks {
		t.Errorf("want %d tasks with one run each", keyedTasks)
	}
}

// eachHas reports whether each process has noted an event for at least a number of tasks. None may have ended.
func (d diary) eachHas(t *testing.T, processes []*testservices.Child, kind string, least int) bool {
	for _, process := range processes {
		if process.Ended() {
			t.Fatalf("a replica has failed: %s", process.Tail())
		}
		tasks := 0
		for _, events := range d[kind] {
			if slices.ContainsFunc(events, func(e event) bool { return e.PID == process.PID() }) {
				tasks++
			}
		}
		if tasks < least {
			return false
		}
	}
	return true
}

func roundSpec(round int) client.TaskSpec {
	return client.TaskSpec{
		Pool: sweepers, Key: fmt.Sprint("round-", round), Payload: []byte(strconv.Itoa(round)),
		StartAt: time.Now().Add(100 * time.Millisecond), Attempts: 10, Pause: 10 * time.Millisecond,
	}
}

// runSweeper runs the rounds of a recurring task. It dies at the worst moment, which is just after it has created the next round.
func runSweeper() error {
	ready := make(chan *client.Client, 1)
	handler := func(ctx context.Context, task *client.TaskRun) error {
		c := <-ready
		ready <- c
		round, err := strconv.Atoi(string(task.Payload))
		if err == nil && round < rounds {
			_, err = c.CreateTask(ctx, roundSpec(round+1))
		}
		if err != nil {
			return err
		}
		if round <= crashes && os.Mkdir(fmt.Sprint("crashed-", round), 0o700) == nil {
			_ = syscall.Kill(os.Getpid(), syscall.SIGKILL)
			select {}
		}
		return note(".", event{Kind: finished, Task: task.ID, Job: job{Number: round}})
	}
	c, err := connectProcess(client.Options{Identity: client.Task(workspace, sweepers), MaxTasks: 1, TaskHandler: handler})
	if err != nil {
		return err
	}
	ready <- c
	select {} // until the test ends the process
}

func TestRecurringTaskSurvivesTenCrashesWithoutForking(t *testing.T) {
	t.Parallel()
	s := newEmptyStudio(t, testservices.NewVirtualHost(t).URL(), "AETHER_TASKS_GRACE_WINDOW=2s")
	_, err := s.connect("planner", "1", nil).CreateTask(t.Context(), roundSpec(1))
	must(t, err)
	claims, restarts := auth.Claims{Kind: auth.KindTask, Impl: sweepers}, 0
	pool := []*testservices.Child{s.startProcess(0, claims), s.startProcess(1, claims)}
	s.await("the end of each round", func(d diary) bool {
		for i, worker := range pool {
			if worker.Ended() {
				pool[i], restarts = s.startProcess(i, claims), restarts+1
			}
		}
		ended := map[int]bool{}
		for _, events := range d[finished] {
			ended[events[0].Job.Number] = true
		}
		return len(ended) == rounds || restarts > crashes
	})
	// Each round has created its successor by now, so the list would have a fork.
	var tasks []any
	must(t, json.Unmarshal([]byte(s.gateways[0].Operator(t).Run(t, "tasks", "list", "--output", "json", "--timeout", "1m")), &tasks))
	if len(tasks) != rounds || restarts != crashes {
		t.Errorf("%d rounds have made %d tasks, through %d crashes", rounds, len(tasks), restarts)
	}
}
