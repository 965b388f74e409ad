package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/client"
)

func init() { measureTaskWait = waitForTasks }

// waitForTasks runs one task at a time. In turn, the creator awaits the notice of its end, and calls WaitTasks.
// Took is the median time from the creation.
func waitForTasks(ctx context.Context, d *deployment, tasks int) (o outcome, err error) {
	connect := func(name string, options client.Options) (*client.Client, error) {
		options.Addr, options.Token, options.Identity = d.gateways[d.system].addr, d.token, client.Agent(workspace, implementation, name)
		return client.Connect(ctx, options)
	}
	worker, err := connect("worker", client.Options{TaskHandler: func(_ context.Context, task *client.TaskRun) error { return task.SetResult(task.ID) }})
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, worker.Close(ctx)) }()
	completed := make(chan string, 4*tasks)
	creator, err := connect("creator", client.Options{OnNotice: func(n client.Notice) {
		if p, ok := n.(client.Progressed); ok && client.TaskStatus(p.Progress.State) == client.TaskCompleted {
			completed <- p.Progress.TaskID
		}
	}})
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, creator.Close(ctx)) }()

	measuring, cancel := context.WithTimeout(ctx, poolTasksTimeout)
	defer cancel()
	ways := [2]func(id string) error{
		func(id string) error { return awaitNoticeOf(measuring, completed, id) },
		func(id string) error { return awaitOwnID(measuring, creator, id) },
	}
	var took [2][]time.Duration
	for i := range 2 * tasks {
		began := time.Now()
		id, err := creator.CreateTask(measuring, client.TaskSpec{For: worker.Address(), Type: "measured"})
		if err == nil {
			err = ways[i%2](id)
		}
		if err != nil {
			return o, err
		}
		took[i%2] = append(took[i%2], time.Since(began))
	}
	middle := func(times []time.Duration) time.Duration { return slices.Sorted(slices.Values(times))[len(times)/2] }
	return outcome{Took: middle(took[1]), Phases: map[string]outcome{phaseNotice: {Took: middle(took[0])}}}, nil
}

func awaitNoticeOf(ctx context.Context, completed <-chan string, id string) error {
	for {
		select {
		case noticed := <-completed:
			if noticed == id {
				return nil
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// awaitOwnID waits for a task whose result must be its id.
func awaitOwnID(ctx context.Context, creator *client.Client, id string) error {
	ended, err := creator.WaitTasks(ctx, id)
	if err != nil {
		return err
	}
	result, err := ended[0].Result()
	if err == nil && string(result) != `"`+id+`"` {
		err = fmt.Errorf("the task %s has the result %q", id, result)
	}
	return err
}
