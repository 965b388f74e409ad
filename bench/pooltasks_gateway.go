package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

const taskPool = "runner"

// gatewayQueue is the [taskQueue] of a pool. Its creators and its workers connect to the gateways in turn.
type gatewayQueue struct {
	addrs             []string
	workerToken       string
	creators, workers []*client.Client
}

// openGatewayQueue starts the further gateways, and connects the creators. completed, which may be nil, is called
// for each notice of a completed task.
func openGatewayQueue(ctx context.Context, d *deployment, gateways int, completed func()) (*gatewayQueue, error) {
	q := &gatewayQueue{addrs: []string{d.gateways[nameRabbitMQ].addr}}
	for len(q.addrs) < gateways {
		name := fmt.Sprint("member-", len(q.addrs))
		d.commands[name] = d.commands[nameRabbitMQ]
		if err := d.gateway(ctx, name, instance(name)); err != nil {
			return nil, err
		}
		q.addrs = append(q.addrs, d.gateways[name].addr)
	}
	var err error
	q.workerToken, err = d.workerToken(taskPool)
	if err != nil {
		return nil, err
	}
	for i := range taskCreators {
		c, err := client.Connect(ctx, client.Options{
			Addr: q.addrs[i%gateways], Token: d.token, Identity: client.Agent(workspace, implementation, fmt.Sprint("creator-", i)),
			OnNotice: func(n client.Notice) {
				if p, ok := n.(client.Progressed); ok && completed != nil && client.TaskStatus(p.Progress.State) == client.TaskCompleted {
					completed()
				}
			},
		})
		if err != nil {
			return nil, errors.Join(err, q.close(ctx))
		}
		q.creators = append(q.creators, c)
	}
	return q, nil
}

// workerToken returns the token of a pool's workers.
func (d *deployment) workerToken(pool string) (string, error) {
	keys, err := auth.LoadKeyFiles(d.key)
	if err != nil {
		return "", err
	}
	return auth.Mint(keys.First(), auth.Claims{Kind: auth.KindTask, Workspaces: []string{workspace}, Impl: pool, ExpiresAt: time.Now().Add(tokenLife)})
}

func (q *gatewayQueue) create(ctx context.Context, creator int) error {
	_, err := q.creators[creator].CreateTask(ctx, client.TaskSpec{Pool: taskPool, Type: "empty"})
	return err
}

func (q *gatewayQueue) addWorker(ctx context.Context, slots int, handle func()) error {
	c, err := client.Connect(ctx, client.Options{
		Addr: q.addrs[len(q.workers)%len(q.addrs)], Token: q.workerToken, Identity: client.Task(workspace, taskPool), MaxTasks: slots,
		TaskHandler: func(context.Context, *client.TaskRun) error {
			handle()
			return nil
		},
	})
	if err == nil {
		q.workers = append(q.workers, c)
	}
	return err
}

func (q *gatewayQueue) close(ctx context.Context) (err error) {
	for _, c := range append(q.workers, q.creators...) {
		err = errors.Join(err, c.Close(ctx))
	}
	return err
}
