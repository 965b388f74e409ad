package mcp

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	sdk "github.com/modelcontextprotocol/go-sdk/mcp"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// listCopies is the memory of a list of agents, as a multiple of the size of their cards.
const listCopies = 6

// agentList is the result of list_agents.
type agentList struct {
	Agents []agentView `json:"agents"`
}

type agentView struct {
	Address     string      `json:"address" jsonschema:"The value for the argument agent of ask."`
	Name        string      `json:"name"`
	Description string      `json:"description,omitempty"`
	Skills      []skillView `json:"skills,omitempty"`
	InputSchema any         `json:"input_schema,omitempty" jsonschema:"A JSON Schema of the message, if the agent takes JSON."`
}

type skillView struct {
	Name        string   `json:"name"`
	Description string   `json:"description,omitempty"`
	Examples    []string `json:"examples,omitempty"`
}

// askable returns the cards of the agents that the caller may ask. A joined MCP server takes no calls.
func askable(ctx context.Context, c *httpapi.Caller) ([]card.Entry, error) {
	cards, err := c.Cards(ctx)
	return slices.DeleteFunc(cards, func(e card.Entry) bool { return e.Card.GetProtocol() == aetherv1.AgentCard_PROTOCOL_MCP }), err
}

func listAgents(ctx context.Context, c *httpapi.Caller, _ struct{}) (*sdk.CallToolResult, agentList, error) {
	cards, err := askable(ctx, c)
	list := agentList{Agents: []agentView{}}
	for _, e := range cards {
		// The library decodes the result once more, to validate it.
		if err := httpapi.Hold(ctx, listCopies*int64(proto.Size(e.Card))+budget.JSON([]byte(e.Card.GetInputSchema()), budget.AllLevels).Overhead); err != nil {
			return nil, agentList{}, err
		}
		agent := agentView{Address: e.Address.String(), Name: e.Card.GetName(), Description: e.Card.GetDescription()}
		if schema := e.Card.GetInputSchema(); schema != "" {
			agent.InputSchema = json.RawMessage(schema)
		}
		for _, s := range e.Card.GetSkills() {
			agent.Skills = append(agent.Skills, skillView{Name: cmp.Or(s.GetName(), s.GetId()), Description: s.GetDescription(), Examples: s.GetExamples()})
		}
		list.Agents = append(list.Agents, agent)
	}
	return nil, list, err
}

// findAgent resolves an address, or the name of an agent or implementation, which models often use instead.
func findAgent(ctx context.Context, c *httpapi.Caller, agent string) (card.Entry, error) {
	if agent == "" {
		return card.Entry{}, wireerr.New(wireerr.InvalidArgument, "agent is missing: list_agents shows the agents")
	}
	if a, err := address.Parse(agent); err == nil {
		if p := a.Prefix(); p != address.PrefixAgent && p != address.PrefixUniqueTask && p != address.PrefixTaskBroadcast {
			return card.Entry{}, wireerr.New(wireerr.InvalidArgument, "%s is not an agent: list_agents shows the agents", a)
		}
		if a.Workspace() != workspaceOf(ctx) {
			return card.Entry{}, wireerr.New(wireerr.PermissionDenied, "%s is not in the workspace of this URL", a)
		}
		return c.Card(ctx, a)
	}
	cards, err := askable(ctx, c)
	if err != nil {
		return card.Entry{}, err
	}
	cards = slices.DeleteFunc(cards, func(e card.Entry) bool {
		return !strings.EqualFold(e.Card.GetName(), agent) && e.Address.Implementation() != agent
	})
	switch len(cards) {
	case 0:
		return card.Entry{}, wireerr.New(wireerr.NotFound, "there is no agent %.64q: list_agents shows the agents", agent)
	case 1:
		return cards[0], nil
	}
	return card.Entry{}, wireerr.New(wireerr.InvalidArgument, "%d agents are called %.64q: use an address from list_agents", len(cards), agent)
}
