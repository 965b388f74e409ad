package httpapi

import (
	"cmp"
	"context"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Agent is an agent or a pool that a caller may call. Its card gives the name and the description.
type Agent struct {
	Address     string `json:"address"`
	Name        string `json:"name"`
	Description string `json:"description"`
}

// Agents lists the agents of the route's workspace that have a card, and then the others that are
// connected or can be launched.
func (c *Caller) Agents(ctx context.Context) ([]Agent, error) {
	cards, err := c.Cards(ctx)
	if err != nil {
		return nil, err
	}
	others, err := c.s.Targets(ctx, c.workspace)
	if err != nil {
		return nil, err
	}
	list, described, listed := []Agent{}, map[string]bool{}, map[address.Address]bool{}
	for i := range cards {
		e := &cards[i]
		described[e.Implementation] = true
		if e.Card.GetProtocol() != aetherv1.AgentCard_PROTOCOL_MCP { // an MCP server takes no calls
			list = append(list, Agent{e.Address.String(), cmp.Or(e.Card.GetName(), e.Implementation), e.Card.GetDescription()})
		}
	}
	for _, target := range others {
		if described[target.Implementation()] {
			continue
		}
		for _, a := range c.reachable(target) {
			if !listed[a] {
				listed[a] = true
				list = append(list, Agent{Address: a.String(), Name: a.Implementation()})
			}
		}
	}
	size := 0
	for _, a := range list {
		size += len(a.Address) + len(a.Name) + len(a.Description)
	}
	return list, asError(c.charge.hold(responseCopies * int64(size)))
}

// Target parses a field that has the address of an agent, a unique task or a pool in the route's workspace.
// The name of an implementation stands for its pool.
func (c *Caller) Target(field, text string) (address.Address, error) {
	to, err := address.TaskBroadcast(c.workspace, text)
	if strings.Contains(text, "::") {
		to, err = address.Parse(text)
	}
	switch prefix := to.Prefix(); {
	case err != nil:
		return to, wireerr.InvalidField(field, "%v", err)
	case prefix != address.PrefixAgent && prefix != address.PrefixUniqueTask && prefix != address.PrefixTaskBroadcast:
		return to, wireerr.InvalidField(field, "a call goes to an agent (ag), a unique task (tu) or a pool (tb)")
	case to.Workspace() != c.workspace:
		return to, wireerr.InvalidField(field, "the address is not in the workspace of the URL")
	}
	return to, nil
}

// UnknownTarget reports whether the caller may send to an address that is not registered and has never connected.
func (c *Caller) UnknownTarget(ctx context.Context, to address.Address) bool {
	ctx, cancel := forStore(ctx)
	defer cancel()
	return c.MaySend(to) && c.s.Tasks.Queries.UnknownTarget(ctx, c.task, to)
}
