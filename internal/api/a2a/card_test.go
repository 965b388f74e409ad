//go:build integration || race

package a2a_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/a2aproject/a2a-go/v2/a2aclient"
	"github.com/a2aproject/a2a-go/v2/a2aclient/agentcard"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

const cardPath = a2atest.Path + ".well-known/agent-card.json"

func TestClientCallsByTheCard(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{Description: "Knows invoices.", Skills: []*client.Skill{{Id: "balance"}}, InputSchema: `{"type":"string"}`}, httpapi.Options{}).serve()
	hc := s.HTTP(s.UserToken("alice", "shop"))
	card := a2atest.Must(agentcard.NewResolver(hc).Resolve(s.Ctx, s.URL+cardPath))(t)
	if card.Name != "billing" || card.Description != "Knows invoices." || card.Skills[0].Name != "balance" || !card.Capabilities.Streaming ||
		card.Capabilities.PushNotifications || card.Capabilities.Extensions[0].Params["schema"].(map[string]any)["type"] != "string" {
		t.Errorf("the card is %+v", card)
	}
	for _, transport := range []a2aclient.FactoryOption{a2aclient.WithJSONRPCTransport(hc), a2aclient.WithRESTTransport(hc)} {
		c := a2atest.Must(a2aclient.NewFromCard(s.Ctx, card, a2aclient.WithDefaultsDisabled(), transport))(t)
		want(t, s.Send(c, ask("hi", "")), a2a.TaskStateCompleted, "<hi>", "")
	}
	s.expect("for version 0.3", request{method: "GET", path: cardPath, header: map[string]string{"A2A-Version": ""}}, 200, `"preferredTransport": "JSONRPC"`)
	header := s.expect("for version 1.0", request{method: "GET", path: cardPath}, 200, s.URL+a2atest.Path)
	s.expect("unchanged", request{method: "GET", path: cardPath, header: map[string]string{"If-None-Match": header.Get("ETag")}}, 304, "")
	s.expect("without a credential", request{method: "GET", path: cardPath, token: noToken}, 401, "UNAUTHENTICATED")
}

func TestPublicCardNeedsTheSetting(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{Public: true}, httpapi.Options{})
	s.expect("allowed", request{method: "GET", path: cardPath, token: noToken}, 200, `"name": "billing"`)
	s.expect("a call", request{token: noToken}, 401, "UNAUTHENTICATED")
	s = &shop{Gateway: a2atest.Start(t, httpapi.Options{}), t: t}
	s.Cards.AllowPublic = false
	a2atest.Must(s.Connect(client.Options{Card: &client.Card{Public: true}}))(t)
	s.expect("not allowed", request{method: "GET", path: cardPath, token: noToken}, 401, "UNAUTHENTICATED")
}

func TestWhichCardHolds(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{Name: "announced"}, httpapi.Options{})
	operator := gatewaytest.Operator(t, s.Addr, s.OperatorToken("olga"))
	announce := func(specifier string, card *client.Card) error {
		c, err := s.Connect(client.Options{Identity: client.Agent("shop", "billing", specifier), Token: s.AgentToken("shop", "billing"), Card: card})
		if err != nil {
			return err
		}
		return c.Close(s.Ctx)
	}
	expect := func(specifier string, status int, part string) {
		t.Helper()
		s.expect("agent "+specifier, request{method: "GET", path: "/a2a/ag/shop/billing/" + specifier}, status, part)
	}
	for specifier, protocol := range map[string]aetherv1.AgentCard_Protocol{"2": aetherv1.AgentCard_PROTOCOL_A2A, "3": aetherv1.AgentCard_PROTOCOL_MCP} {
		a2atest.Must(0, announce(specifier, &client.Card{Name: "joined", Protocol: protocol}))(t)
	}
	expect("1", 200, `"announced"`)
	expect("2", 200, `"joined"`)
	expect("3", 404, "MCP server")

	var urls []string
	for r, more := (&adminv1.ListAgentsRequest{PageSize: 2}), true; more; more = r.GetPageToken() != "" {
		page := a2atest.Must(operator.ListAgents(s.Ctx, r))(t)
		for _, a := range page.GetAgents() {
			urls = append(urls, strings.TrimPrefix(a.GetUrl(), s.URL))
		}
		r.PageToken = page.GetNextPageToken()
	}
	if !slices.Equal(urls, []string{"/a2a/tb/shop/billing/", "/a2a/ag/shop/billing/2/", "/mcp/ag/shop/billing/3"}) {
		t.Errorf("the agents have the URLs %q", urls)
	}

	a2atest.Must(0, announce("2", &client.Card{Name: "replaced"}))(t)
	expect("2", 200, `"replaced"`)
	a2atest.Must(operator.PutCard(s.Ctx, &adminv1.PutCardRequest{Implementation: "billing", Card: &client.Card{Name: "everywhere"}}))(t)
	expect("1", 200, `"everywhere"`)
	expect("3", 404, "MCP server")
	a2atest.Must(operator.PutCard(s.Ctx, &adminv1.PutCardRequest{Workspace: "shop", Implementation: "billing", Card: &client.Card{Name: "in shop"}}))(t)
	expect("1", 200, `"in shop"`)
	for _, workspace := range []string{"", "shop"} {
		a2atest.Must(operator.RemoveCard(s.Ctx, &adminv1.RemoveCardRequest{Workspace: workspace, Implementation: "billing"}))(t)
	}
	expect("1", 404, "has no card")
	if _, err := operator.RemoveCard(s.Ctx, &adminv1.RemoveCardRequest{Implementation: "billing"}); status.Code(err) != codes.NotFound {
		t.Errorf("removing an unknown card: %v", err)
	}

	for part, card := range map[string]*client.Card{
		"input_schema": {InputSchema: "{"}, "id of its own": {Skills: []*client.Skill{{}}}, "the limit": {Description: strings.Repeat("x", 65<<10)},
		"max_attempts": {MaxAttempts: 101}, "needs a protocol": {Document: []byte("{}")},
	} {
		if err := announce("4", card); err == nil || !strings.Contains(err.Error(), part) {
			t.Errorf("an invalid card: got %v; want an error with %q", err, part)
		}
	}
}
