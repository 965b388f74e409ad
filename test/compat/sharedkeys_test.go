//go:build release

package compat

import (
	"context"
	"fmt"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// order is a keyed task with the process that waits for its end.
type order struct {
	creator *peer
	id      string
}

// replica connects a new process of a service. It stays with the gateway's port when the program behind that changes.
func (g *gateway) replica(t *testing.T) *peer {
	t.Helper()
	token := g.token(t, claims{"kind": "service", "workspaces": []string{workspace}, "impl": "backend", "spec": "*"})
	return try(g.connect(t, client.Options{Identity: client.ServiceReplica("backend"), Token: token})).or(t)
}

// orderTwice has a new replica on each gateway make the same request.
func orderTwice(t *testing.T, gateways [2]*gateway, key string) (orders []order) {
	t.Helper()
	for _, g := range gateways {
		p := g.replica(t)
		orders = append(orders, order{p, try(p.CreateTask(t.Context(), client.TaskSpec{Pool: "importer", Key: key})).or(t)})
	}
	return orders
}

// finishOrders runs a worker on a gateway until each creator has got the end of its task.
func finishOrders(t *testing.T, g *gateway, orders []order) {
	t.Helper()
	worker := try(g.connect(t, client.Options{
		Identity: client.Task(workspace, "importer"), Token: g.token(t, workerClaims("importer")),
		TaskHandler: func(context.Context, *client.TaskRun) error { return nil },
	})).or(t)
	for _, o := range orders {
		testwait.Eventually(t, o.creator.Address()+" gets the end of "+o.id, func() bool {
			for len(o.creator.notices) > 0 {
				if n, ok := (<-o.creator.notices).(client.Progressed); ok && n.Progress.TaskID == o.id && n.Progress.State == "completed" {
					return true
				}
			}
			return false
		})
	}
	check(t, worker.Close(worker.ctx()))
}

// sharesIDs reports whether the second of two replicas' messages with one agent-scoped id is a duplicate.
func (g *gateway) sharesIDs(t *testing.T, id string) (duplicate bool) {
	t.Helper()
	for range 2 {
		p := g.replica(t)
		duplicate = try(p.Send(p.ctx(), agentAddress("reader"), nil, client.WithMessageID(id), client.WithAgentScopedID())).or(t).Duplicate
		check(t, p.Close(p.ctx()))
	}
	return duplicate
}

// createWatched returns the error of a task with watchers.
func (g *gateway) createWatched(t *testing.T) error {
	t.Helper()
	viewer, creator := try(g.user(t, "vera")).or(t), g.agent(t, "lab")
	_, err := creator.CreateTask(creator.ctx(), client.TaskSpec{Pool: "absent", Type: "watched", Viewer: "vera", Watchers: []string{"role::staff"}})
	check(t, viewer.Close(viewer.ctx()))
	check(t, creator.Close(creator.ctx()))
	return err
}

// Equal requests of two replicas create one task, whichever releases serve them, and both get its end.
func TestTasksBesideTheLastReleaseAndAfterARollback(t *testing.T) {
	slow(t)
	previous, next, servers := try(newest().gateway()).or(t), testservices.Gateway(t), newServers(t)
	var gateways [2]*gateway
	for i := range gateways {
		gateways[i] = servers.serve(t, previous)
	}
	replace := func(i int, program string) { gateways[i] = gateways[i].replaceWith(t, program) }
	merged := func(on [2]*gateway, key string) []order {
		orders := orderTwice(t, on, key)
		equal(t, "the task of the second replica "+key, orders[1].id, orders[0].id)
		return orders
	}
	try(command(t, next, servers.env(), "migrate", "up")).or(t)
	replace(0, next)
	released, upgraded := gateways[1], gateways[0]
	finishOrders(t, released, merged([2]*gateway{upgraded, released}, "with a worker on the release"))
	finishOrders(t, upgraded, merged([2]*gateway{released, upgraded}, "with a worker on the upgraded gateway"))
	for i, g := range gateways {
		check(t, g.createWatched(t))
		equal(t, "replicas share an id", g.sharesIDs(t, fmt.Sprint(i)), true)
	}

	replace(1, next)
	open := merged(gateways, "before the rollback")
	replace(0, previous)
	replace(1, previous)
	finishOrders(t, gateways[0], open)

	open = merged(gateways, "before the second upgrade")
	replace(0, next)
	replace(1, next)
	try(command(t, next, servers.env(), "migrate", "finalize")).or(t)
	finishOrders(t, gateways[1], append(open, merged(gateways, "after the finalisation")...))
}
