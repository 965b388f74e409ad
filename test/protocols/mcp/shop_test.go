//go:build integration

package mcp

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
)

const (
	crm       = "ag::shop::crm::1"
	assistant = "ag::shop::assistant::1"
	// ledgerOption precedes the last argument of a server with the tools of addShopTools.
	ledgerOption = "ledger"
)

// addShopTools adds tools that note each use in a file. "ship" and "track" hang at their first use.
func addShopTools(server *sdk.Server, ledger string) {
	schema := json.RawMessage(`{"type":"object","properties":{"region":{"type":"string","x-mcp-header":"Region"}}}`)
	for _, name := range []string{"refund", "purge", "ship", "track", "person", "export"} {
		tool := &sdk.Tool{Name: name, InputSchema: schema, Annotations: &sdk.ToolAnnotations{IdempotentHint: name == "track"}}
		server.AddTool(tool, func(ctx context.Context, r *sdk.CallToolRequest) (*sdk.CallToolResult, error) {
			text := fmt.Sprintf("%s%s", name, r.Params.Arguments)
			before, _ := os.ReadFile(ledger)
			file, err := os.OpenFile(ledger, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
			if err != nil {
				return nil, err
			}
			fmt.Fprintln(file, text)
			file.Close()
			switch {
			case name == "export":
				var in struct{ Size int }
				err = json.Unmarshal(r.Params.Arguments, &in)
				text = strings.Repeat("x", in.Size)
			case name == "person" && r.Params.Meta["aether/user"] == nil:
				text = r.Extra.Header.Get("X-Aether-User")
			case name == "person":
				text = fmt.Sprint(r.Params.Meta["aether/user"])
			case (name == "ship" || name == "track") && !strings.Contains(string(before), text):
				log.Println(name, "hangs")
				<-ctx.Done()
				log.Println(name, "was cancelled")
			}
			return &sdk.CallToolResult{Content: []sdk.Content{&sdk.TextContent{Text: text}}}, err
		})
	}
}

// shop is a gateway with a joined server, and an assistant that uses the tool which its request names.
type shop struct {
	*gateway
	server    []string // the protocol's flags and the command
	ledger    string
	toolsURL  string
	connector *process
	agent     *client.Client
}

func openShop(g *gateway, server []string, flags ...string) *shop {
	s := &shop{gateway: g, ledger: filepath.Join(g.t.TempDir(), "ledger")}
	s.server = slices.Concat(server, []string{ledgerOption, s.ledger})
	s.startConnector(flags...)
	s.startAssistant()
	return s
}

func (s *shop) startConnector(flags ...string) {
	s.toolsURL, s.connector = s.join("crm", slices.Concat(flags, s.server)...)
}

func (s *shop) startAssistant() {
	s.agent = s.connect(client.Options{Identity: client.Agent("shop", "assistant", "1"), Token: s.agentToken("assistant")})
	go s.agent.Serve(s.t.Context(), func(ctx context.Context, call *client.Call) error {
		name, in, _ := strings.Cut(call.Text, " ")
		result, err := call.Tool(ctx, crm, name, json.RawMessage(in))
		if err != nil {
			return err
		}
		return call.WriteData("", "application/json", result)
	}, client.ServeResumable())
}

func (s *shop) wantLedger(lines ...string) {
	s.t.Helper()
	text, _ := os.ReadFile(s.ledger)
	if got := strings.Fields(string(text)); !slices.Equal(got, lines) {
		s.t.Errorf("the server has run %q, want %q", got, lines)
	}
}

// customer is a user, a service or its end user.
type customer struct {
	*client.Client
	t   *testing.T
	ctx context.Context
}

func (s *shop) customer(name string) customer {
	return customer{s.connect(client.Options{Identity: client.User(name, "test"), Token: s.user(name, "shop")}), s.t, bounded(s.t)}
}

func (s *shop) serviceToken(name string) string {
	return s.Token(s.t, auth.Claims{Kind: auth.KindService, Workspaces: []string{"shop"}, Impl: name, Spec: "*"})
}

func (s *shop) service(name string) customer {
	return customer{s.connect(client.Options{Identity: client.ServiceReplica(name), Token: s.serviceToken(name)}), s.t, bounded(s.t)}
}

func (c customer) endUser(name string) customer {
	return customer{c.Client, c.t, client.WithEndUser(c.ctx, name)}
}

func (c customer) send(to, request string) *client.Answer {
	c.t.Helper()
	answer, err := c.Call(c.ctx, to, request)
	must(c.t, err)
	return answer
}

// read returns a result's text, after the connector's outcome if it has one.
func (c customer) read(answer *client.Answer) string {
	c.t.Helper()
	var r sdk.CallToolResult
	must(c.t, answer.JSON(c.ctx, &r))
	text := r.Content[0].(*sdk.TextContent).Text
	if r.IsError {
		return fmt.Sprint(r.Meta["aether/outcome"], ": ", text)
	}
	return text
}

func (c customer) use(request string) string {
	c.t.Helper()
	return c.read(c.send(assistant, request))
}

func (c customer) asked(answer *client.Answer) *client.Question {
	c.t.Helper()
	_, err := answer.Text(c.ctx)
	if client.CodeOf(err) != client.CodeNeedsInput {
		c.t.Fatalf("the call has not asked: %v", err)
	}
	return err.(*client.Error).Question
}

// decide replies to the only question in the customer's inbox.
func (c customer) decide(choice string) {
	c.t.Helper()
	var open []*client.Question
	for q, err := range c.Questions(c.ctx, "shop") {
		must(c.t, err)
		open = append(open, q)
	}
	if len(open) != 1 {
		c.t.Fatalf("%d questions are open", len(open))
	}
	must(c.t, open[0].Reply(c.ctx, choice))
}

func wantPrefix(t *testing.T, got, prefix string) {
	t.Helper()
	if !strings.HasPrefix(got, prefix) {
		t.Errorf("got %.300q, want %q at its start", got, prefix)
	}
}
