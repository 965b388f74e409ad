package card

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
)

// maxServersOfPool bounds the cards that [RequestedTool] searches. The servers of a pool usually have the same tools.
const maxServersOfPool = 4

// Tools returns the names of the tools that an MCP server listed when it joined as an identity. isServer is false
// if the identity has no such card, or the store fails.
func Tools(ctx context.Context, cards store.Cards, identity string) (names []string, isServer bool) {
	a, err := address.Parse(identity)
	if err != nil {
		return nil, false
	}
	e, err := (&Registry{Store: cards}).Lookup(ctx, a)
	if err != nil || e.Card.GetProtocol() != aetherv1.AgentCard_PROTOCOL_MCP {
		return nil, false
	}
	if stored, err := catalog.Decode(e.Card.GetDocument()); err == nil {
		for _, tool := range stored.Tools() {
			names = append(names, tool.Name)
		}
	}
	return names, true
}

// RequestedTool returns the tool for which a call asks, or "". A request that is not [catalog.ToolRequest.Explicit]
// counts only at an MCP server's address, or in the pool of a server that lists the tool.
func RequestedTool(ctx context.Context, cards store.Cards, to store.CallQueue, payload []byte) string {
	r, err := catalog.ParseToolRequest(payload)
	if r.Explicit || err == nil && offers(ctx, cards, to, r.Name) {
		return r.Name
	}
	return ""
}

func offers(ctx context.Context, cards store.Cards, to store.CallQueue, tool string) bool {
	if to.Target != "" {
		_, isServer := Tools(ctx, cards, to.Target)
		return isServer
	}
	// The cards of a pool's joined servers follow the operator's card for the pool.
	pool := store.CardKey{Workspace: to.Pool.Workspace, Implementation: to.Pool.Implementation, Operator: true}
	servers, _ := cards.Cards(ctx, pool.Workspace, pool, maxServersOfPool) // without them, no tool is known
	return slices.ContainsFunc(servers, func(server store.Card) bool {
		if server.Implementation != pool.Implementation {
			return false
		}
		names, _ := Tools(ctx, cards, server.UpdatedBy)
		return slices.Contains(names, tool)
	})
}
