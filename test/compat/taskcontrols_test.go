//go:build release

package compat

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// A gateway of each release obeys the controls of tasks that an operator has set through the other.
func TestControlsOfTasksBesideTheNewestRelease(t *testing.T) {
	testservices.Need(t, "tar")
	t.Parallel()
	const pool = "tb::w::render"
	next := testgateway.New(t, newServers(t).env()...).With("AETHER_STREAMS_PARTITIONS=2")
	previous := next.With()
	previous.Program = try(newest().gateway()).or(t)
	gateways := previous.NewCluster(t)
	testgateway.StartAll(t, gateways...)
	old, upgraded := gateways[0], gateways[1]
	next.Run(t, "migrate", "up")
	upgraded.Program = next.Program
	check(t, upgraded.Restart(syscall.SIGTERM))

	operate := func(g *testgateway.Gateway, line, want string) {
		t.Helper()
		operator := g.Operator(t)
		operator.Program = next.Program
		stdout, stderr, code, err := operator.Try(append(strings.Fields(line), "--timeout", "1m")...)
		if err != nil || code != 0 || !strings.Contains(stdout+stderr, want) {
			t.Errorf("%s: exit %d, %v, without %q:\n%s%s", line, code, err, want, stdout, stderr)
		}
	}
	operate(upgraded, "workspace create w", "")

	connect := func(g *testgateway.Gateway, o client.Options, claims auth.Claims) *client.Client {
		claims.Workspaces = []string{"w"}
		o.Addr, o.Token = g.GRPC, next.Token(t, claims)
		c := try(client.Connect(t.Context(), o)).or(t)
		t.Cleanup(func() { _ = c.Close(t.Context()) })
		return c
	}
	var runs atomic.Int32
	failOnce := func(context.Context, *client.TaskRun) error {
		if runs.Add(1) == 1 {
			return errors.New("the provider is down")
		}
		return nil
	}
	worker, workerClaims := client.Options{Identity: client.Task("w", "render"), TaskHandler: failOnce}, auth.Claims{Kind: auth.KindTask, Impl: "render"}
	first := connect(upgraded, worker, workerClaims)
	bossOptions, bossClaims := client.Options{Identity: client.Agent("w", "boss", "1")}, auth.Claims{Kind: auth.KindAgent, Impl: "boss", Spec: "1"}
	boss := connect(old, bossOptions, bossClaims)
	id := try(boss.CreateTask(t.Context(), client.TaskSpec{Pool: "render"})).or(t)
	await := func(status client.TaskStatus) {
		testwait.Eventually(t, "the task is "+string(status), func() bool { return try(boss.Task(t.Context(), id)).or(t).Status == status })
	}
	await(client.TaskFailed)
	check(t, first.Close(t.Context()))
	connect(old, worker, workerClaims)
	operate(old, "agents pause --tasks "+pool, "calls and tasks are paused")
	operate(upgraded, "tasks retry --yes --to "+pool, "retried 1 task")
	operate(old, "tasks list --status queued --to "+pool, id)
	operate(upgraded, "agents resume "+pool, "")
	await(client.TaskCompleted)

	// The previous release has completed that task. Its creator must not conclude that the worker has given no result.
	check(t, boss.Close(t.Context()))
	boss = connect(upgraded, bossOptions, bossClaims)
	_, err := try(boss.Task(t.Context(), id)).or(t).Result()
	equal(t, "the cause in place of the result", client.CodeOf(err), client.CodeNotImplemented)
	operate(upgraded, "tasks show "+id, "NO RESULT\nERR_NOT_IMPLEMENTED")

	check(t, old.Stop(syscall.SIGTERM))
	next.Run(t, "migrate", "finalize")
	operate(upgraded, "agents pause --tasks "+pool, "calls and tasks are paused")
}
