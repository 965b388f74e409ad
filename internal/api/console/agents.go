package console

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// AgentsPath, followed by a workspace, lists the agents that the caller may call there.
	AgentsPath = "/console/agents/"
	// maxAgents bounds that list. Agents without a card are dropped first.
	maxAgents = 200
)

type agent struct {
	Address     string `json:"address"`
	Name        string `json:"name"`
	Description string `json:"description"`
}

// Targets returns the agents and pools of a workspace that are connected or can be launched.
type Targets func(ctx context.Context, workspace string) ([]address.Address, error)

// Agents returns the handler of [AgentsPath]. It lists the agents that have a card, and the targets.
func Agents(f *httpapi.Frontend, targets Targets) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		protect(w.Header())
		w.Header().Set("Cache-Control", "no-store")
		route := httpapi.Route{Workspace: strings.TrimPrefix(r.URL.Path, AgentsPath)}
		f.Serve(w, r, route, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			list, err := listAgents(r.Context(), route.Workspace, targets)
			if err != nil {
				f.Reject(w, r, route, err)
				return
			}
			writeJSON(w, http.StatusOK, list)
		}))
	})
}

func listAgents(ctx context.Context, workspace string, targets Targets) ([]agent, error) {
	caller := httpapi.CallerOf(ctx)
	cards, err := caller.Cards(ctx)
	if err != nil {
		return nil, err
	}
	others, err := targets(ctx, workspace)
	if err != nil {
		return nil, err
	}
	list, described, listed := []agent{}, map[string]bool{}, map[address.Address]bool{}
	for i := range cards {
		e := &cards[i]
		described[e.Implementation] = true
		if e.Card.GetProtocol() != aetherv1.AgentCard_PROTOCOL_MCP { // an MCP server takes no calls
			list = append(list, agent{e.Address.String(), cmp.Or(e.Card.GetName(), e.Implementation), e.Card.GetDescription()})
		}
	}
	for _, a := range others {
		if !described[a.Implementation()] && !listed[a] && caller.MaySend(a) {
			listed[a] = true
			list = append(list, agent{Address: a.String(), Name: a.Implementation()})
		}
	}
	list = list[:min(len(list), maxAgents)]
	slices.SortFunc(list, func(a, b agent) int {
		return cmp.Or(cmp.Compare(strings.ToLower(a.Name), strings.ToLower(b.Name)), cmp.Compare(a.Address, b.Address))
	})
	return list, nil
}
