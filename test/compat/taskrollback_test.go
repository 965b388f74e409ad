//go:build release

package compat

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The newest release must continue whatever an operator has done to tasks before the upgrade was final.
func TestControlsOfTasksStrandNothingAfterARollback(t *testing.T) {
	slow(t)
	previous, next, servers := try(newest().gateway()).or(t), testservices.Gateway(t), newServers(t)
	broker := faultproxy.New(t, servers.broker.Addr())
	servers.rabbitmq = servers.broker.URLAt(broker.Addr())
	g, pool := servers.serve(t, previous), poolOf("render")
	try(command(t, next, servers.env(), "migrate", "up")).or(t)
	g = g.replaceWith(t, next)

	// The worker keeps its identity, because the gateway notes in a task which workers have failed it.
	startWorker := func(result error) *peer {
		return try(g.connect(t, client.Options{
			Identity: client.Agent(workspace, "render", "1"), Token: g.token(t, agentClaims("render")),
			TaskHandler: func(context.Context, *client.TaskRun) error { return result },
		})).or(t)
	}
	online, offline := g.replica(t), g.agent(t, "boss")
	create := func(creator *peer, spec client.TaskSpec) string {
		spec.Pool, spec.Notify = "render", creator == offline
		return try(creator.CreateTask(t.Context(), spec)).or(t)
	}
	failing := startWorker(errors.New("the provider is down"))
	retried := []string{create(online, client.TaskSpec{Key: "retried"}), create(offline, client.TaskSpec{})}
	testwait.Eventually(t, "two failed tasks", func() bool { return len(g.list(t, "tasks list --status failed")) == 2 })
	check(t, failing.Close(failing.ctx()))
	cancelled := create(online, client.TaskSpec{Type: "obsolete"})
	delayed := create(offline, client.TaskSpec{Type: "obsolete", StartAt: time.Now().Add(time.Hour)})
	check(t, offline.Close(offline.ctx()))

	g.operate(t, "agents pause --no-tasks "+pool)
	g.operate(t, "agents limit --running 1 "+pool)
	queued := create(online, client.TaskSpec{Key: "queued"})
	equal(t, "the task of a process that repeats the request", create(g.replica(t), client.TaskSpec{Key: "queued"}), queued)
	call := try(online.Call(t.Context(), pool, "paused")).or(t)

	// The gateway dies before the log has got the notices of these changes, so the release must send them.
	broker.Blackhole(true)
	equal(t, "retried tasks", len(g.list(t, "tasks retry --yes --to "+pool)), 2)
	equal(t, "the bulk cancellation", g.operate(t, "tasks cancel --yes --type obsolete"), "cancelled 2 tasks\n")
	lostSession := online.Session().ID
	g.Kill()
	broker.Cut()
	broker.Blackhole(false)

	g.host.Program = previous
	g = runGateway(t, g.host, servers.keyFile)
	// A client catches up only on its open tasks, so it gets the second end of a retried task only while it is connected.
	testwait.Eventually(t, "the creator has reconnected", func() bool { return !slices.Contains([]string{"", lostSession}, online.Session().ID) })
	worker := startWorker(nil)
	go worker.Serve(t.Context(), func(context.Context, *client.Call) error { return nil })
	online.awaitNoticesOfEnds(t, "completed "+retried[0], "completed "+queued, "cancelled "+cancelled)
	g.agent(t, "boss").awaitMessagesOfEnds(t, "task.failed "+retried[1], "task.completed "+retried[1], "task.cancelled "+delayed)

	equal(t, "the status of the paused call", try(online.Task(t.Context(), call.ID)).or(t).Status, client.TaskQueued)
	g.operate(t, "agents resume "+pool)
	testwait.Eventually(t, "the end of all work", func() bool { return len(g.list(t, "tasks list --status completed")) == 4 })
	equal(t, "all tasks and calls", len(g.list(t, "tasks list")), 6)
}

// awaitMessagesOfEnds receives messages about the ends of tasks, until each wanted "SUBJECT ID" has arrived.
func (p *peer) awaitMessagesOfEnds(t *testing.T, want ...string) {
	t.Helper()
	for len(want) > 0 {
		m, err := p.Receive(p.ctx())
		if err != nil {
			t.Fatalf("%s lacks the messages %q: %v", p.Address(), want, err)
		}
		m.Ack()
		var end struct {
			TaskID string `json:"task_id"`
		}
		check(t, json.Unmarshal(m.Payload, &end))
		want = slices.DeleteFunc(want, func(wanted string) bool { return wanted == m.Subject+" "+end.TaskID })
	}
}

// awaitNoticesOfEnds waits until a client has got each wanted "STATE ID" as a notice.
func (p *peer) awaitNoticesOfEnds(t *testing.T, want ...string) {
	t.Helper()
	for len(want) > 0 {
		select {
		case notice := <-p.notices:
			if n, ok := notice.(client.Progressed); ok {
				want = slices.DeleteFunc(want, func(wanted string) bool { return wanted == n.Progress.State+" "+n.Progress.TaskID })
			}
		case <-time.After(timeout):
			t.Fatalf("%s lacks the notices %q", p.Address(), want)
		}
	}
}
