package compat

import (
	"context"
	"fmt"
	"strings"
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
	check(t, worker.Close(worker.ctx))
}

// sharesIDs reports whether the second of two replicas' messages with one agent-scoped id is a duplicate.
func (g *gateway) sharesIDs(t *testing.T, id string) (duplicate bool) {
	t.Helper()
	for range 2 {
		p := g.replica(t)
		duplicate = try(p.Send(p.ctx, agentAddress("reader"), nil, client.WithMessageID(id), client.WithAgentScopedID())).or(t).Duplicate
		check(t, p.Close(p.ctx))
	}
	return duplicate
}

// createWatched returns the error of a task with watchers.
func (g *gateway) createWatched(t *testing.T) error {
	t.Helper()
	viewer, creator := try(g.user(t, "vera")).or(t), g.agent(t, "lab")
	_, err := creator.CreateTask(creator.ctx, client.TaskSpec{Pool: "absent", Type: "watched", Viewer: "vera", Watchers: []string{"role::staff"}})
	check(t, viewer.Close(viewer.ctx))
	check(t, creator.Close(creator.ctx))
	return err
}

// Release 0.9.0 would send no notice to a second creator, so nothing merges while it can use the database.
func TestTasksBesideTheLastReleaseAndAfterARollback(t *testing.T) {
	slow(t)
	previous, next, servers := try(newest().gateway()).or(t), testservices.Gateway(t), newServers(t)
	var gateways [2]*gateway
	for i := range gateways {
		gateways[i] = servers.serve(t, previous)
	}
	replace := func(i int, program string) { gateways[i] = gateways[i].replaceWith(t, program) }
	separate := func(on [2]*gateway, key string) []order {
		orders := orderTwice(t, on, key)
		if orders[0].id == orders[1].id {
			t.Fatalf("%s: the requests have merged", key)
		}
		return orders
	}
	try(command(t, next, servers.env(), "migrate", "up")).or(t)
	replace(0, next)
	older, newer := gateways[1], gateways[0]
	finishOrders(t, older, append(separate([2]*gateway{newer, older}, "on both"), separate([2]*gateway{newer, newer}, "on the newer")...))
	finishOrders(t, newer, separate([2]*gateway{older, newer}, "for a worker on the newer"))
	for g, cause := range map[*gateway]string{older: "Watchers", newer: remedy} {
		if err := g.createWatched(t); client.CodeOf(err) != client.CodeNotImplemented || !strings.Contains(err.Error(), cause) {
			t.Errorf("watchers before the finalisation: got %v, want an error with %q", err, cause)
		}
	}
	equal(t, "tasks with watchers", len(newer.list(t, "tasks list --type watched")), 0)
	equal(t, "replicas share an id before the finalisation", newer.sharesIDs(t, "early"), false)

	replace(1, next)
	open := separate(gateways, "before the rollback")
	replace(0, previous)
	replace(1, previous)
	finishOrders(t, gateways[0], open)

	open = separate(gateways, "before the second upgrade")
	replace(0, next)
	replace(1, next)
	try(command(t, next, servers.env(), "migrate", "finalize")).or(t)
	merged := orderTwice(t, gateways, "after the finalisation")
	equal(t, "the task of the second replica", merged[1].id, merged[0].id)
	finishOrders(t, gateways[1], append(open, merged...))
	check(t, gateways[0].createWatched(t))
	tries := 0
	testwait.Eventually(t, "replicas share an id", func() bool {
		tries++
		return gateways[0].sharesIDs(t, fmt.Sprint(tries))
	})
}
