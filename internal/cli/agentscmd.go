package cli

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type agentsCmd struct {
	List     agentsListCmd     `cmd:"" help:"List the agents that have a card, with their URLs."`
	Remove   agentsRemoveCmd   `cmd:"" help:"Remove a card, so that the agent cannot be called over HTTP until it announces one again."`
	Pause    agentsPauseCmd    `cmd:"" help:"Keep the calls and tasks of an address queued, on all gateways. Running work continues."`
	State    agentsStateCmd    `cmd:"" help:"Print the state and the timers that an agent has stored with the Go SDK, or replace the state. It launches nothing."`
	Resume   agentsResumeCmd   `cmd:"" help:"End a pause. The limits of the address stay."`
	Limit    agentsLimitCmd    `cmd:"" help:"Limit the calls and tasks of an address that run at once, or the model tokens of its calls, across all replicas and gateways."`
	Controls agentsControlsCmd `cmd:"" help:"List the addresses that are paused or limited."`
}

type agentsListCmd struct {
	Workspace string `placeholder:"W" help:"List only the cards that hold in this workspace."`
	limitFlag
	outputFlag
	adminFlags
}

func (c *agentsListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		all, err := gather(ctx, o, o.ListAgents, &adminv1.ListAgentsRequest{Workspace: c.Workspace}, c.Limit, (*adminv1.ListAgentsResponse).GetAgents)
		if err != nil {
			return err
		}
		if len(all) == 0 {
			fmt.Fprintf(p.stderr, "no agent has a card; %s shows the connected agents\n", p.suggest(operatorFlags, "sessions list"))
		}
		return printAgents(p, c.Output, all)
	})
}

func printAgents(p *program, output string, list []*adminv1.Agent) error {
	if output != "json" {
		list = withAnnouncers(list)
	}
	return table(p, output, list, []string{"ADDRESS", "NAME", "SKILLS", "CARD", "URL"}, func(a *adminv1.Agent) []string {
		var skills []string
		for _, skill := range a.GetCard().GetSkills() {
			skills = append(skills, skill.GetId())
		}
		source := "announced"
		if a.GetOperator() {
			source = "operator"
		}
		if a.GetUpdatedBy() == a.GetAddress() && a.GetCard().GetProtocol() == aetherv1.AgentCard_PROTOCOL_UNSPECIFIED && !a.GetOperator() {
			source = "the pool's"
		}
		if a.GetPublic() {
			source += ", public"
		}
		return []string{cmp.Or(a.GetAddress(), "tb::*::"+a.GetImplementation()), a.GetCard().GetName(), strings.Join(skills, " "), source, a.GetUrl()}
	})
}

// withAnnouncers adds, after each pool, the agent that announced the pool's card.
func withAnnouncers(list []*adminv1.Agent) (all []*adminv1.Agent) {
	for _, a := range list {
		all = append(all, a)
		by, err := address.Parse(a.GetUpdatedBy())
		if i := strings.LastIndex(a.GetUrl(), "/a2a/tb/"); i >= 0 && err == nil && !a.GetOperator() && by.Prefix() != address.PrefixTask && by.String() != a.GetAddress() {
			agent := proto.CloneOf(a)
			agent.Address, agent.Url = by.String(), card.URL(a.GetUrl()[:i], "a2a", by)
			all = append(all, agent)
		}
	}
	return all
}

type agentsRemoveCmd struct {
	Address string `arg:"" help:"The address of a pool or a joined server, as 'gateway agents list' shows it."`
	outputFlag
	adminFlags
}

func (c *agentsRemoveCmd) Run(p *program) error {
	implementation, everywhere := strings.CutPrefix(c.Address, "tb::*::")
	request := &adminv1.RemoveCardRequest{Implementation: implementation}
	if !everywhere {
		a, err := address.Parse(c.Address)
		if err != nil {
			return err
		}
		request = &adminv1.RemoveCardRequest{Workspace: a.Workspace(), Implementation: a.Implementation(), Specifier: a.Specifier()}
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		if _, err := once(ctx, o, o.RemoveCard, request); err != nil {
			return err
		}
		return table(p, c.Output, []*adminv1.RemoveCardRequest{request}, []string{"REMOVED"}, func(*adminv1.RemoveCardRequest) []string { return []string{c.Address} })
	})
}
