package compat

import (
	"context"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// remedy is the command that each error about an unfinished upgrade must name.
const remedy = "gateway migrate finalize"

// Gateways of 0.5.0 know no triggers, exclusive calls, call.send or viewers. Those therefore wait while such a gateway
// could still use the database.
func TestEventsWaitForTheFinalisation(t *testing.T) {
	slow(t)
	program, key := testservices.Gateway(t), testkey.File(t, testkey.New())
	env := []string{"AETHER_DATA_DIR=" + t.TempDir(), "AETHER_JWT_KEY_FILE=" + key, "AETHER_POSTGRES_URL=" + testservices.Postgres(t).URL()}
	// A new database is final, so the test takes it back to the schema of 0.5.0.
	startGateway(t, program, key, env, "serve", "--migrate").terminate(t)
	try(command(t, program, env, "migrate", "down", "--to", "43")).or(t)
	env = append(env, `AETHER_TRIGGERS=[{name: early, from: "event::acme", call: "tb::acme::clerk"}]`)
	g := startGateway(t, program, key, env, "serve", "--migrate")

	early := g.agent(t, "early")
	try(early.Send(early.ctx, "event::"+workspace, []byte("before the finalisation"))).or(t)
	testwait.Eventually(t, "the trigger says what it waits for", func() bool { return strings.Contains(g.operate(t, "triggers list"), remedy) })
	_, callErr := early.Call(early.ctx, poolOf("early"), "", client.InConversation("c"), client.WithWhenBusy(client.BusyExclusive))
	serveErr := early.Serve(early.ctx, func(context.Context, *client.Call) error { return nil }, client.ServeWhenBusy(client.BusyExclusive))
	for _, err := range []error{callErr, serveErr} {
		if client.CodeOf(err) != client.CodeNotImplemented || !strings.Contains(err.Error(), remedy) {
			t.Errorf("exclusive before the finalisation: %v", err)
		}
	}
	g.expectSendNeedsFinalize(t)
	g.expectTaskOptionsRefused(t)
	triggered := func() int { return len(g.list(t, "calls list --to "+poolOf("clerk"))) }
	equal(t, "calls before the finalisation", triggered(), 0)

	try(command(t, program, env, "migrate", "finalize")).or(t)
	testwait.Eventually(t, "the trigger makes a call of the earlier event", func() bool { return triggered() == 1 })
	testwait.Eventually(t, "call.send works", func() bool { return g.sendFromAHandler(t) == nil })
	expectTaskOptionsWork(t, g, g)
}

func TestSendFromAHandlerOnReleasedGateways(t *testing.T) {
	slow(t)
	eachProgram(t, strictHandlers, func(t *testing.T, r *release) {
		g := startDev(t, try(r.gateway()).or(t), t.TempDir())
		if r.has(events) {
			check(t, g.sendFromAHandler(t))
		} else {
			g.expectSendNeedsFinalize(t)
		}
	})
}

// sendFromAHandler returns the error of a call whose handler sends an event.
func (g *gateway) sendFromAHandler(t *testing.T) error {
	t.Helper()
	agent := g.agent(t, "announcer")
	defer agent.Close(agent.ctx)
	go agent.Serve(agent.ctx, func(ctx context.Context, call *client.Call) error {
		return call.Send(ctx, "paid", "event::"+workspace, nil)
	}, client.ServeResumable())
	_, err := try(agent.Call(agent.ctx, agent.Address(), "pay")).or(t).Text(agent.ctx)
	return err
}

func (g *gateway) expectSendNeedsFinalize(t *testing.T) {
	t.Helper()
	err := g.sendFromAHandler(t)
	if err == nil || !strings.Contains(err.Error(), remedy) {
		t.Errorf("call.send before the finalisation: got %v, want an error that names the command", err)
	}
}
