package mcp

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

// serveBank serves a resumable agent that asks twice, and writes each reply.
func serveBank(g *gateway, options ...client.AskOption) {
	c := g.connect(client.Options{Identity: client.Agent("shop", "bank", "1"), Token: g.agentToken("bank"), Card: &client.Card{}})
	handle := func(ctx context.Context, call *client.Call) error {
		for _, question := range []string{"Pay 5?", "Pay 500?"} {
			reply, err := call.Ask(ctx, question, options...)
			if err != nil {
				return err
			}
			fmt.Fprintf(call, "[%s: %s]", reply.By, reply.Text)
		}
		return nil
	}
	go func() { _ = c.Serve(g.t.Context(), handle, client.ServeResumable()) }() // it ends with the test
}

func TestRetriedAnswerWithoutAnIDApprovesNothing(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	serveBank(g)
	h := g.host(g.url+"/mcp/ws/shop", g.user("ann", "shop"), "")
	first := h.call("ask", arguments{"agent": "bank", "message": "go"}).want(t, "input_required", "")
	yes := arguments{"task_id": first.fields["task_id"], "message": "yes"}
	second := h.call("ask", yes).want(t, "input_required", "[ann: yes]")
	if r := h.call("ask", yes); !r.IsError || !strings.Contains(r.text, "ERR_STALE_QUESTION") {
		t.Fatalf("the retry: %s", r.text)
	}
	yes["question_id"] = second.fields["question_id"]
	h.call("ask", yes).want(t, "completed", "[ann: yes][ann: yes]")
}
