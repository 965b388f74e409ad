//go:build integration

package mcp

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// serveBilling runs an agent that does what its request says. It finishes "slow" when proceed is closed.
func serveBilling(g *gateway, proceed <-chan struct{}) {
	card := &client.Card{Name: "Billing", Description: "Explains invoices.", Skills: []*aetherv1.AgentSkill{{Id: "balance", Examples: []string{"What do I owe?"}}}}
	g.serve("billing", card, func(ctx context.Context, call *client.Call) error {
		switch {
		case call.Resumed:
			fmt.Fprintf(call, "%s owes nothing.", call.Text)
		case call.Text == "What do I owe?":
			return call.NeedsInput("Which account?")
		case call.Text == "fail":
			return errors.New("the ledger is closed")
		case call.Text == "history":
			history, err := call.History(ctx)
			fmt.Fprint(call, len(history))
			return err
		case call.Text == "chart":
			return errors.Join(call.WriteData("chart", "image/png", []byte{0x89, 'P'}), call.WriteData("sum", "application/json", []byte(`{"sum":1}`)))
		case call.Text == "long":
			fmt.Fprint(call, strings.Repeat("€", 400_000))
		case call.Text == "slow":
			fmt.Fprint(call, "first ")
			select {
			case <-proceed:
				fmt.Fprint(call, "second")
			case <-ctx.Done():
			}
		default:
			fmt.Fprintf(call, "%s said %s", call.Caller, call.Text)
		}
		return nil
	})
}

func (r result) want(t *testing.T, state, output string) result {
	t.Helper()
	if r.fields["state"] != state || r.fields["output"] != output || !strings.HasPrefix(r.text, output) || !strings.Contains(r.text, fmt.Sprint(r.fields["task_id"])) {
		t.Fatalf("want %s with %q, got %.300v and %.300q", state, output, r.fields, r.text)
	}
	return r
}

func TestAgentsAreTools(t *testing.T) {
	t.Parallel()
	for _, revision := range []string{modern, legacy} {
		t.Run(revision, func(t *testing.T) {
			t.Parallel()
			g, proceed := startGateway(t), make(chan struct{})
			serveBilling(g, proceed)
			h := g.host(g.url+"/mcp/ws/shop", g.user("ann", "shop"), revision)
			if got := h.InitializeResult().ProtocolVersion; got != revision {
				t.Errorf("negotiated %s", got)
			}
			if names := h.toolNames(); !slices.Equal(names, []string{"ask", "cancel_task", "get_task", "list_agents"}) {
				t.Errorf("the tools are %q", names)
			}
			if diff := cmp.Diff(map[string]any{"agents": []any{map[string]any{
				"address": "tb::shop::billing", "name": "Billing", "description": "Explains invoices.",
				"skills": []any{map[string]any{"name": "balance", "examples": []any{"What do I owe?"}}},
			}}}, h.call("list_agents", nil).fields); diff != "" {
				t.Error(diff)
			}
			var first result
			for _, agent := range []string{"tb::shop::billing", "ag::shop::billing::1", "billing", "Billing"} {
				first = h.call("ask", arguments{"agent": agent, "message": "hi"}).want(t, "completed", "us::ann::http said hi")
			}
			h.call("ask", arguments{"agent": "billing", "message": "history", "context_id": first.fields["context_id"]}).want(t, "completed", "2")

			asked := h.call("ask", arguments{"agent": "billing", "message": "What do I owe?"}).want(t, "input_required", "")
			if asked.fields["question"] != "Which account?" || !strings.Contains(asked.text, "Which account?") || asked.IsError {
				t.Errorf("the question: %v", asked.fields)
			}
			h.call("ask", arguments{"task_id": asked.fields["task_id"], "message": "Savings"}).want(t, "completed", "Savings owes nothing.")

			begin := func() arguments {
				task := arguments{"task_id": h.call("ask", arguments{"agent": "billing", "message": "slow", "wait_seconds": 0}).fields["task_id"]}
				poll := arguments{"task_id": task["task_id"], "wait_seconds": 0.02}
				testwait.Eventually(t, "the first output", func() bool { return h.call("get_task", poll).fields["output"] == "first " })
				if r := h.call("get_task", poll).want(t, "working", "first "); !strings.Contains(r.text, "get_task") {
					t.Errorf("no next step: %s", r.text)
				}
				return task
			}
			cancelled := begin()
			h.call("cancel_task", cancelled).want(t, "cancelled", "first ")
			h.call("cancel_task", cancelled).want(t, "cancelled", "first ")
			slow := begin()
			close(proceed)
			g.host(g.url+"/mcp/ws/shop/", g.user("ann", "shop"), revision).call("get_task", slow).want(t, "completed", "first second")

			if r := h.call("ask", arguments{"agent": "billing", "message": "fail"}).want(t, "failed", ""); !r.IsError || !strings.Contains(r.text, "the ledger is closed") {
				t.Errorf("a failure: %q", r.text)
			}
		})
	}
}

func TestToolResultsHoldDataAndAreBounded(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	serveBilling(g, nil)
	g.serve("typed", &client.Card{InputSchema: `{"type":"object"}`}, func(_ context.Context, call *client.Call) error {
		_, err := fmt.Fprintf(call, "%s %s", call.MediaType, call.Data)
		return err
	})
	h := g.host(g.url+"/mcp/ws/shop", g.user("ann", "shop"), modern)
	h.call("ask", arguments{"agent": "typed", "message": `{"a":1}`}).want(t, "completed", `application/json {"a":1}`)
	chart := h.call("ask", arguments{"agent": "billing", "message": "chart"})
	if image, ok := chart.Content[1].(*sdk.ImageContent); !ok || string(image.Data) != "\x89P" || !cmp.Equal(chart.fields["outputs"], any(arguments{"sum": `{"sum":1}`})) {
		t.Errorf("%v, %v", chart.Content, chart.fields)
	}
	if long := h.call("ask", arguments{"agent": "billing", "message": "long"}).want(t, "completed", strings.Repeat("€", 1<<20/3)); long.fields["truncated"] != true {
		t.Error("the cut is not marked")
	}
}

func TestAskWaitsForAnOfflineAgent(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	must(t, g.connect(client.Options{Identity: client.Agent("shop", "billing", "1"), Token: g.agentToken("billing"), Card: &client.Card{Name: "Billing"}}).Close(bounded(t)))
	h := g.host(g.url+"/mcp/ws/shop", g.user("ann", "shop"), modern)
	queued := h.call("ask", arguments{"agent": "billing", "message": "hi", "wait_seconds": 0.05}).want(t, "submitted", "")
	serveBilling(g, nil)
	h.call("get_task", arguments{"task_id": queued.fields["task_id"]}).want(t, "completed", "us::ann::http said hi")
}

func TestToolsRejectBadArguments(t *testing.T) {
	t.Parallel()
	g := startGateway(t, "AETHER_FILES_MAX_SIZE=1000000")
	serveBilling(g, nil)
	g.serve("secret", &client.Card{Name: "Secret"}, func(context.Context, *client.Call) error { return nil })
	g.serve("cardless", nil, func(context.Context, *client.Call) error { return nil })
	for _, to := range []string{"tb::shop::secret", "ag::shop::secret::*"} {
		g.operate("rule", "add", "deny", "--principal", "us::ann::*", "--address", to)
	}
	ann, bob := g.host(g.url+"/mcp/ws/shop", g.user("ann", "shop"), modern), g.host(g.url+"/mcp/ws/shop", g.user("bob", "shop"), modern)
	if strings.Contains(ann.call("list_agents", nil).text, "Secret") || !strings.Contains(bob.call("list_agents", nil).text, "Secret") {
		t.Error("the list ignores the rules")
	}
	ended := ann.call("ask", arguments{"agent": "billing", "message": "hi"}).fields["task_id"]
	bobs := bob.call("ask", arguments{"agent": "billing", "message": "What do I owe?"}).fields["task_id"]
	for _, c := range []struct {
		tool string
		in   arguments
		want string
	}{
		{"ask", arguments{"message": "hi"}, "agent is missing"},
		{"ask", arguments{"agent": "billing"}, "message"},
		{"ask", arguments{"agent": "billing", "message": ""}, "message is empty"},
		{"ask", arguments{"agent": "billing", "message": "hi", "wait_seconds": -1}, "wait_seconds"},
		{"ask", arguments{"agent": "billing", "message": strings.Repeat("x", 1_000_001)}, "ERR_PAYLOAD_TOO_LARGE"},
		{"ask", arguments{"agent": "Secret", "message": "hi"}, "ERR_NOT_FOUND"},
		{"ask", arguments{"agent": "tb::shop::secret", "message": "hi"}, "ERR_PERMISSION_DENIED"},
		{"ask", arguments{"agent": "tb::bank::billing", "message": "hi"}, "ERR_PERMISSION_DENIED"},
		{"ask", arguments{"agent": "ag::shop::cardless::1", "message": "hi"}, "no card"},
		{"ask", arguments{"agent": "ga::shop", "message": "hi"}, "not an agent"},
		{"ask", arguments{"agent": "billing", "message": "yes", "question_id": 3}, "requires task_id"},
		{"ask", arguments{"task_id": bobs, "message": "yes", "question_id": -1}, "question_id"},
		{"ask", arguments{"task_id": bobs, "message": "yes", "question_id": 0}, "ERR_INVALID_ARGUMENT"},
		{"ask", arguments{"task_id": ended, "message": "more"}, "has ended"},
		{"ask", arguments{"task_id": bobs, "message": "mine"}, "ERR_NOT_FOUND"},
		{"get_task", arguments{"task_id": bobs}, "ERR_NOT_FOUND"},
		{"get_task", arguments{"task_id": ""}, "task_id"},
		{"cancel_task", arguments{"task_id": bobs}, "ERR_NOT_FOUND"},
	} {
		if r := ann.call(c.tool, c.in); !r.IsError || !strings.Contains(r.text, c.want) {
			t.Errorf("%s %.80v: %.200q, want %q", c.tool, c.in, r.text, c.want)
		}
	}
	bob.call("get_task", arguments{"task_id": bobs}).want(t, "input_required", "")
}

func TestAnswerNamesItsQuestionAndARetryKeepsEarlierTurns(t *testing.T) {
	t.Parallel()
	g := startGateway(t)
	g.serve("ops", &client.Card{MaxAttempts: 2}, func(_ context.Context, call *client.Call) error {
		fmt.Fprintf(call, "[%s]", call.Text)
		switch {
		case call.Text != "no":
			return call.NeedsInput("Go on?")
		case call.Attempt == 1:
			return errors.New("try again")
		}
		return nil
	})
	h := g.host(g.url+"/mcp/ws/shop", g.user("ann", "shop"), "")
	answer := func(asked result, message string) result {
		if !strings.Contains(asked.text, fmt.Sprint("question_id ", asked.fields["question_id"])) {
			t.Errorf("the next step lacks the question's id: %s", asked.text)
		}
		return h.call("ask", arguments{"task_id": asked.fields["task_id"], "question_id": asked.fields["question_id"], "message": message})
	}
	first := h.call("ask", arguments{"agent": "ops", "message": "go"}).want(t, "input_required", "[go]")
	second := answer(first, "yes").want(t, "input_required", "[go][yes]")
	if r := answer(first, "yes"); !r.IsError || !strings.Contains(r.text, "ERR_STALE_QUESTION") {
		t.Errorf("a stale answer: %s", r.text)
	}
	answer(second, "no").want(t, "completed", "[go][yes][no]")
}
