//go:build integration

package limits

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/connector/launcher"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// Two launchers serve each scope, and work arrives between their reports.
func TestWorkWakesOneLauncher(t *testing.T) {
	inWorld(t, 2, func(t *testing.T, w *world.World) {
		for i, at := range []string{"here", "there"} {
			boss := w.Host(at).MustConnect(client.Options{Identity: agent(at)}, w.Gateways[i])
			for _, kind := range []string{"pool", "identity", "pattern"} {
				for _, work := range []string{"message", "call", "task"} {
					expectWake(t, w, boss, at+"-"+kind+"-"+work, kind, work)
				}
			}
		}
	})
}

func expectWake(t *testing.T, w *world.World, boss *client.Client, name, kind, work string) {
	prefix := "ag::" + world.Workspace + "::" + name + "::"
	scope, to, task := prefix+"ann", prefix+"ann", client.TaskSpec{For: prefix + "ann"}
	switch kind {
	case "pattern":
		scope = prefix + "*"
	case "pool":
		scope = "tb::" + world.Workspace + "::" + name
		to, task = scope, client.TaskSpec{Pool: name}
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var started inbox[string]
	for i, specifier := range []string{"a", "b"} {
		o := launcher.Options{
			Gateway: w.Host(name+specifier).MustConnect(client.Options{Identity: client.Orchestrator(name, specifier)}, w.Gateways[i]),
			Address: scope, Pattern: kind == "pattern", Max: 1, Ready: func() {}, Logger: slog.New(slog.DiscardHandler),
			Process: func(ctx context.Context, start *aetherv1.LauncherStatus_Start, exited func(launcher.Exit)) {
				started.add(start.GetId())
				<-ctx.Done()
				exited(launcher.Exit{})
			},
		}
		go func() { _ = launcher.Run(ctx, o) }()
	}
	time.Sleep(2 * trip)
	var err error
	switch work {
	case "message":
		_, err = boss.Send(ctx, to, nil)
	case "call":
		_, err = boss.Call(ctx, to, "work")
	case "task":
		_, err = boss.CreateTask(ctx, task)
	}
	check(t, err)
	time.Sleep(2 * trip)
	if n := len(started.all()); n != 1 {
		t.Errorf("%s: %d processes started before the next poll", name, n)
	}
}
