//go:build release

package compat

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// keyedTasks records the task of each key.
type keyedTasks struct {
	t   *testing.T
	mu  sync.Mutex
	ids map[string]string
}

// note checks that a key gets the task that it has got before.
func (k *keyedTasks) note(key, id string, err error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if first, known := k.ids[key]; err != nil || known && id != first {
		k.t.Errorf("the key %q gets the task %s after %s: %v", key, id, first, err)
	}
	k.ids[key] = id
}

// race has a new replica on each gateway request the tasks of some phases at the same time.
func (k *keyedTasks) race(gateways [2]*gateway, phases []string) {
	var all sync.WaitGroup
	for _, g := range gateways {
		p := g.replica(k.t)
		all.Go(func() {
			for i := range 10 * len(phases) {
				key := fmt.Sprint(phases[i/10], " ", i%10)
				id, err := p.CreateTask(p.ctx(), client.TaskSpec{Pool: "absent", Key: key, Payload: []byte(key)})
				k.note(key, id, err)
			}
			_ = p.Close(p.ctx())
		})
	}
	all.Wait()
}

// handleJob lets a new worker create a task without a key for the pool's only job, and fail that job.
func (k *keyedTasks) handleJob(g *gateway, send bool) {
	handled := make(chan struct{}, 100)
	worker := try(g.connect(k.t, client.Options{
		Identity: client.Task(workspace, "orders"), Token: g.token(k.t, workerClaims("orders")), Durable: true,
		Handler: func(ctx context.Context, m *client.Message) error {
			id, err := m.Client().CreateTask(ctx, client.TaskSpec{Pool: "absent", Payload: m.Payload})
			k.note("the job's automatic key", id, err)
			handled <- struct{}{}
			return errors.New("the next worker gets the job")
		},
	})).or(k.t)
	if send {
		try(worker.Send(worker.ctx(), poolOf("orders"), []byte("order"))).or(k.t)
	}
	testwait.Eventually(k.t, "the job runs", func() bool { return len(handled) > 0 })
	check(k.t, worker.Close(worker.ctx()))
}

func TestNoKeyIsLostBesideTheLastReleaseOrByARollback(t *testing.T) {
	slow(t)
	previous, next, servers := try(newest().gateway()).or(t), testservices.Gateway(t), newServers(t)
	gateways := [2]*gateway{servers.serve(t, previous), servers.serve(t, previous)}
	k := &keyedTasks{t: t, ids: map[string]string{}}
	var phases []string
	enter := func(phase string, programs ...string) {
		for i, program := range programs {
			if gateways[i].host.Program != program {
				gateways[i] = gateways[i].replaceWith(t, program)
			}
		}
		phases = append(phases, phase)
		k.race(gateways, phases)
		k.handleJob(gateways[0], len(phases) == 1)
	}
	try(command(t, next, servers.env(), "migrate", "up")).or(t)
	enter("side by side", next, previous)
	enter("rolled back", previous, previous)
	enter("upgraded", next, next)
	p, reused := gateways[0].replica(t), client.TaskSpec{Pool: "absent", Key: "reused"}
	first := try(p.CreateTask(p.ctx(), reused)).or(t)
	reused.Payload = []byte("a clock")
	equal(t, "the task of another payload before the finalisation", try(p.CreateTask(p.ctx(), reused)).or(t), first)

	try(command(t, next, servers.env(), "migrate", "finalize")).or(t)
	enter("final")
	equal(t, "the number of tasks", len(gateways[0].list(t, "tasks list --limit 1000")), len(k.ids)+1)
	_, err := p.CreateTask(p.ctx(), reused)
	equal(t, "the error of another payload", client.CodeOf(err), client.CodeKeyReused)
}
