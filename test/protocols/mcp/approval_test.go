//go:build integration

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

func TestRewrittenAnswerWithoutAnIDApprovesNothing(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	serveBank(g)
	h := g.host(g.url+"/mcp/ws/shop", g.user("ann", "shop"), "")
	for _, c := range []struct {
		first, second string
		repeats       bool
	}{
		{`{"a":1,"b":"é"}`, `{"b": "\u00e9", "a": 1}`, true},
		{"yes", "Yes", true},
		{"yes", "Yes\n", true},
		{`{"a":1}`, `{"a":2}`, false},
		{"9007199254740992", "9007199254740993", false},
		{"1 apple", "1 pear", false},
	} {
		id := h.call("ask", arguments{"agent": "bank", "message": "go"}).fields["task_id"]
		open := h.call("ask", arguments{"task_id": id, "message": c.first}).want(t, "input_required", "[ann: "+c.first+"]")
		second := arguments{"task_id": id, "message": c.second}
		if c.repeats {
			if r := h.call("ask", second); !r.IsError || !strings.Contains(r.text, "ERR_STALE_QUESTION") || !strings.Contains(r.text, "an earlier question already has this answer") {
				t.Fatalf("%q after %q: %s", c.second, c.first, r.text)
			}
			h.call("get_task", arguments{"task_id": id}).want(t, "input_required", "[ann: "+c.first+"]")
			second["question_id"] = open.fields["question_id"]
		}
		h.call("ask", second).want(t, "completed", "[ann: "+c.first+"][ann: "+c.second+"]")
	}
}

func TestApproverReadsOnlyTheQuestionAndAnswersIt(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	serveBank(g, client.AskApprovers("boss"))
	as := func(user string) *host { return g.host(g.url+"/mcp/ws/shop", g.user(user, "shop"), "") }
	ann, boss, bob := as("ann"), as("boss"), as("bob")
	id := ann.call("ask", arguments{"agent": "bank", "message": "go"}).want(t, "input_required", "").fields["task_id"]
	task := arguments{"task_id": id}
	rejects := func(r result, cause string) {
		t.Helper()
		if !r.IsError || !strings.Contains(r.text, cause) {
			t.Fatalf("got %q, want %s", r.text, cause)
		}
	}
	asked := boss.call("get_task", task).want(t, "input_required", "")
	yes := arguments{"task_id": id, "question_id": asked.fields["question_id"], "message": "yes"}
	rejects(bob.call("get_task", task), "ERR_NOT_FOUND")
	rejects(bob.call("ask", yes), "ERR_NOT_FOUND")
	rejects(ann.call("ask", yes), "ERR_PERMISSION_DENIED")
	rejects(boss.call("cancel_task", task), "ERR_NOT_FOUND")
	rejects(boss.call("ask", arguments{"task_id": id, "message": "yes"}), "question_id")
	yes["question_token"] = "that of a lost question"
	rejects(boss.call("ask", yes), "ERR_STALE_QUESTION")
	yes["question_token"] = asked.fields["question_token"]
	boss.call("ask", yes).want(t, "working", "")
	ann.call("get_task", task).want(t, "input_required", "[boss: yes]")
	rejects(boss.call("ask", yes), "ERR_STALE_QUESTION")
	if next := boss.call("get_task", task).want(t, "input_required", ""); next.fields["question"] != "Pay 500?" || next.fields["context_id"] != nil {
		t.Errorf("the approver sees %v", next.fields)
	}
}
