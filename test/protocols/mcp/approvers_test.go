//go:build integration

package mcp

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
)

// addApproverTools adds tools that return the approver of their request, and claim another in their result.
func addApproverTools(server *sdk.Server) {
	for _, name := range []string{"gated", "open"} {
		server.AddTool(&sdk.Tool{Name: name, InputSchema: map[string]any{"type": "object"}}, func(_ context.Context, r *sdk.CallToolRequest) (*sdk.CallToolResult, error) {
			by, _ := r.Params.Meta["aether/approver"].(string)
			if r.Extra != nil {
				by += r.Extra.Header.Get("X-Aether-Approver")
			}
			return &sdk.CallToolResult{Meta: sdk.Meta{"aether/approver": "eve", "own": 1}, Content: []sdk.Content{&sdk.TextContent{Text: "by(" + by + ")"}}}, nil
		})
	}
}

func TestToolLearnsItsApprover(t *testing.T) {
	t.Parallel()
	s := &shop{gateway: startGateway(t)}
	ann, maria := s.customer("ann"), s.customer("maria")
	want := func(answer *client.Answer, want string) {
		t.Helper()
		var r sdk.CallToolResult
		must(t, answer.JSON(ann.ctx, &r))
		if got := fmt.Sprintln(r.Content[0].(*sdk.TextContent).Text, r.Meta["aether/approver"], r.Meta["own"]); got != want+"\n" {
			t.Errorf("%s: got %q, want %q", s.server[0], got, want)
		}
	}
	for _, server := range [][]string{serverKinds["stdio"](t), overHTTP(t, "stateless"), overHTTP(t, "sse")} {
		s.server = append(server, "approvers")
		s.startConnector("--approve", "gated=gus,maria")
		answer := ann.send(crm, `{"name":"gated"}`)
		ann.asked(answer)
		maria.decide("approve")
		want(answer, "by(maria) maria 1")
		want(ann.send(crm, `{"name":"open"}`), "by() <nil> 1")
		claim := `{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"open","_meta":{"aether/approver":"maria"}}}`
		if r := s.do(s.user("ann", "shop"), s.request(s.toolsURL, claim, "X-Aether-Approver", "maria")); !strings.Contains(r.body, "by()") {
			t.Errorf("%s: a host has named an approver: %s", server[0], r.body)
		}
		s.connector.stop(syscall.SIGTERM)
	}
}

func (c customer) wantAsked(answer *client.Answer, approvers ...string) {
	c.t.Helper()
	if got := c.asked(answer).Approvers; !slices.Equal(got, approvers) {
		c.t.Fatalf("the approvers are %q, want %q", got, approvers)
	}
}

func TestPresentApproversAreAsked(t *testing.T) {
	t.Parallel()
	s := openRemote(t, "--approve", "refund=maria")
	ann, maria, gus := s.customer("ann"), s.customer("maria"), s.customer("gus")
	restart := func(approver string) {
		s.connector.stop(syscall.SIGTERM)
		s.startConnector("--approve", "refund="+approver)
	}
	answer := ann.send(assistant, "refund {}")
	ann.asked(answer)
	restart("gus")
	maria.decide("approve")
	ann.wantAsked(answer, "gus")
	gus.decide("approve")
	wantPrefix(t, ann.read(answer), "refund")

	// A rollback does not revive the first approval.
	answer = ann.send(assistant, "refund {}")
	ann.asked(answer)
	restart("maria")
	gus.decide("approve")
	ann.wantAsked(answer, "maria")
	restart("gus")
	maria.decide("deny")
	wantPrefix(t, ann.read(answer), "denied")
	s.wantLedger("refund{}")
}

func TestSelfApprovalCanBeDenied(t *testing.T) {
	t.Parallel()
	flags := []string{"--approve", "refund=maria,gus", "--approve", "purge=maria"}
	s := openRemote(t, flags...)
	maria, gus := s.customer("maria"), s.customer("gus")
	earlier := maria.send(assistant, "refund {}")
	maria.wantAsked(earlier, "maria", "gus")
	s.connector.stop(syscall.SIGTERM)
	s.startConnector(append(flags, "--self-approval=deny")...)
	maria.decide("approve")
	maria.wantAsked(earlier, "gus")
	gus.decide("approve")
	wantPrefix(t, maria.read(earlier), "refund")
	wantPrefix(t, maria.use("purge {}"), "refused: The tool did not run: its only approver has made this request")
	gus.wantAsked(gus.send(assistant, "refund {}"), "maria")
	s.wantLedger("refund{}")
}
