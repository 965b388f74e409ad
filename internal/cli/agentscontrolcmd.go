package cli

import (
	"context"
	"fmt"
	"strconv"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// controlFlags are common to the commands that change the control of an address.
type controlFlags struct {
	Address string `arg:"" help:"A pool tb::w::i, which includes each of its agents, or an ag or tu address for only the calls to that address."`
	outputFlag
	adminFlags
}

func (c *controlFlags) change(p *program, r *adminv1.ControlAgentRequest) error {
	r.Address = c.Address
	return c.with(p, func(ctx context.Context, o *operator) error {
		changed, err := once(ctx, o, o.ControlAgent, r)
		if err != nil {
			return err
		}
		to, _ := address.Parse(c.Address) // the gateway has checked it
		switch {
		case changed.GetUnknown():
			fmt.Fprintf(p.stderr, "warning: no worker of %s has connected; check the address\n", printable(c.Address))
		case to.Prefix() != address.PrefixTaskBroadcast:
			fmt.Fprintf(p.stderr, "note: this changes neither the calls nor the pause and limits of the pool tb::%s::%s\n", to.Workspace(), to.Implementation())
		}
		return printControls(p, c.Output, []*adminv1.AgentControl{changed.GetControl()})
	})
}

func printControls(p *program, output string, controls []*adminv1.AgentControl) error {
	limit := func(n int32) string {
		if n == 0 {
			return "unlimited"
		}
		return strconv.Itoa(int(n))
	}
	return table(p, output, controls, []string{"ADDRESS", "STATE", "RUNNING", "PER CALLER", "REASON"}, func(c *adminv1.AgentControl) []string {
		state := "active"
		if c.GetPaused() {
			state = "paused"
		}
		return []string{c.GetAddress(), state, limit(c.GetRunning()), limit(c.GetPerCaller()), c.GetPauseReason()}
	})
}

type agentsPauseCmd struct {
	Reason string `placeholder:"WHY" help:"The reason, which the waiting callers receive."`
	controlFlags
}

func (c *agentsPauseCmd) Run(p *program) error {
	return c.change(p, &adminv1.ControlAgentRequest{Paused: new(true), PauseReason: c.Reason})
}

type agentsResumeCmd struct{ controlFlags }

func (c *agentsResumeCmd) Run(p *program) error {
	return c.change(p, &adminv1.ControlAgentRequest{Paused: new(false)})
}

type agentsLimitCmd struct {
	Running   *int32 `placeholder:"N" help:"The most calls that run at once; 0 removes this limit."`
	PerCaller *int32 `placeholder:"N" help:"The same for each user, end user or other caller at the root of a tree."`
	controlFlags
}

func (c *agentsLimitCmd) Run(p *program) error {
	if c.Running == nil && c.PerCaller == nil {
		return usagef("specify --running, --per-caller or both; `%s agents controls` shows the limits", p.name())
	}
	return c.change(p, &adminv1.ControlAgentRequest{Running: c.Running, PerCaller: c.PerCaller})
}

type agentsControlsCmd struct {
	Workspace string `placeholder:"W" help:"Only addresses in this workspace."`
	outputFlag
	adminFlags
}

func (c *agentsControlsCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		list, err := once(ctx, o, o.ListAgentControls, &adminv1.ListAgentControlsRequest{Workspace: c.Workspace})
		if err != nil {
			return err
		}
		return printControls(p, c.Output, list.GetControls())
	})
}
