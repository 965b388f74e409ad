package compat

import (
	"context"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// sendFromAHandler returns the error of a call whose handler sends an event at a gateway.
func (r *rollout) sendFromAHandler(g *gateway) error {
	ctx, cancel := context.WithTimeout(r.t.Context(), testtier.HangGuard)
	defer cancel()
	options := client.Options{Addr: g.grpc, Token: g.token(r.t, agentClaims("announcer")), Identity: client.Agent(workspace, "announcer", "1")}
	agent := try(client.Connect(ctx, options)).or(r.t)
	defer agent.Close(ctx)
	go agent.Serve(ctx, func(ctx context.Context, call *client.Call) error {
		return call.Send(ctx, "paid", "event::"+workspace, nil)
	}, client.ServeResumable())
	_, err := try(agent.Call(ctx, agent.Address(), "pay")).or(r.t).Text(ctx)
	return err
}

// expectSendNeedsFinalize checks the error of call.send at each gateway, whichever release it runs.
func (r *rollout) expectSendNeedsFinalize() {
	for _, g := range r.gateways {
		if err := r.sendFromAHandler(g); err == nil || !strings.Contains(err.Error(), "gateway migrate finalize") {
			r.t.Errorf("call.send before the finalisation: got %v, want an error that names the command", err)
		}
	}
}

// awaitSend waits until a gateway has noticed the finalisation.
func (r *rollout) awaitSend() {
	for deadline := time.Now().Add(testtier.HangGuard); ; time.Sleep(100 * time.Millisecond) {
		err := r.sendFromAHandler(r.gateways[0])
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			r.t.Fatalf("call.send after the finalisation: %v", err)
		}
	}
}
