package cli

import (
	"context"
	"fmt"
	"slices"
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
		warnOfOpenPool(ctx, p, o, to, changed.GetControl())
		return printControls(p, c.Output, []*adminv1.AgentControl{changed.GetControl()})
	})
}

// openPoolWarning takes an address with a budget, and its pool.
const openPoolWarning = "the budget of %s does not cover calls to %s, which can reach the same process"

// missingBudgets returns the flags that give a pool each budget that only its agent has, or "".
func missingBudgets(agent, pool *adminv1.AgentControl) (flags string) {
	if n := agent.GetTokensPerCall(); n > 0 && pool.GetTokensPerCall() == 0 {
		flags += fmt.Sprint(" --tokens-per-call ", n)
	}
	if n := agent.GetTokensPerCallerDay(); n > 0 && pool.GetTokensPerCallerDay() == 0 {
		flags += fmt.Sprint(" --tokens-per-caller-day ", n)
	}
	return flags
}

// warnOfOpenPool warns if a caller can avoid an agent's budget by calling its pool.
func warnOfOpenPool(ctx context.Context, p *program, o *operator, to address.Address, agent *adminv1.AgentControl) {
	pool, flags := "tb::"+to.Workspace()+"::"+to.Implementation(), missingBudgets(agent, nil)
	list, _ := once(ctx, o, o.ListAgentControls, &adminv1.ListAgentControlsRequest{Workspace: to.Workspace()}) // the change has succeeded
	for _, control := range list.GetControls() {
		if control.GetAddress() == pool {
			flags = missingBudgets(agent, control)
		}
	}
	if flags != "" {
		fmt.Fprintf(p.stderr, "warning: "+openPoolWarning+"; run %s\n", printable(to.String()), printable(pool), p.suggest(operatorFlags, "agents limit %s"+flags, pool))
	}
}

func printControls(p *program, output string, controls []*adminv1.AgentControl) error {
	limit := func(n int64) string {
		if n == 0 {
			return "unlimited"
		}
		return strconv.FormatInt(n, 10)
	}
	header := []string{"ADDRESS", "STATE", "RUNNING", "PER CALLER"}
	hasBudget := func(c *adminv1.AgentControl) bool { return c.GetTokensPerCall() > 0 || c.GetTokensPerCallerDay() > 0 }
	withBudgets := slices.ContainsFunc(controls, hasBudget)
	if withBudgets {
		header = append(header, "TOKENS PER CALL", "TOKENS PER CALLER DAY")
	}
	return table(p, output, controls, append(header, "REASON"), func(c *adminv1.AgentControl) []string {
		state := "active"
		if c.GetPaused() {
			state = "paused"
		}
		row := []string{c.GetAddress(), state, limit(int64(c.GetRunning())), limit(int64(c.GetPerCaller()))}
		if withBudgets {
			row = append(row, limit(c.GetTokensPerCall()), limit(c.GetTokensPerCallerDay()))
		}
		return append(row, c.GetPauseReason())
	})
}

type agentsPauseCmd struct {
	Reason string `placeholder:"WHY" help:"The reason, which the waiting callers receive."`
	controlFlags
}

func (c *agentsPauseCmd) Run(p *program) error {
	err := c.change(p, &adminv1.ControlAgentRequest{Paused: new(true), PauseReason: c.Reason})
	if err == nil {
		fmt.Fprintln(p.stderr, "note: only calls are paused; jobs and messages go on")
	}
	return err
}

type agentsResumeCmd struct{ controlFlags }

func (c *agentsResumeCmd) Run(p *program) error {
	return c.change(p, &adminv1.ControlAgentRequest{Paused: new(false)})
}

type agentsLimitCmd struct {
	Running   *int32 `placeholder:"N" help:"The most calls that run at once; 0 removes this limit."`
	PerCaller *int32 `placeholder:"N" help:"The same for each user, end user or other caller at the root of a tree."`

	TokensPerCall      *int64 `placeholder:"N" help:"The budget of model tokens for a root call and all calls that are made for it; 0 removes it."`
	TokensPerCallerDay *int64 `placeholder:"N" help:"The budget for all such calls of one caller on a UTC day; 0 removes it."`
	controlFlags
}

func (c *agentsLimitCmd) Run(p *program) error {
	if c.Running == nil && c.PerCaller == nil && c.TokensPerCall == nil && c.TokensPerCallerDay == nil {
		return usagef("specify --running, --per-caller, --tokens-per-call or --tokens-per-caller-day; %s shows the limits", p.suggest(operatorFlags, "agents controls"))
	}
	return c.change(p, &adminv1.ControlAgentRequest{
		Running: c.Running, PerCaller: c.PerCaller, TokensPerCall: c.TokensPerCall, TokensPerCallerDay: c.TokensPerCallerDay,
	})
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
