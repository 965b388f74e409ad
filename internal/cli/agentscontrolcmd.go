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
	Address string `arg:"" help:"A pool tb::w::i, which includes each of its agents; tb::*::i for that pool in all workspaces together; or an ag or tu address for only the work for that address."`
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
		to, _ := address.Parse(c.Address) // the gateway has checked it; it is zero for a pool of all workspaces
		switch {
		case changed.GetUnknown():
			fmt.Fprintf(p.stderr, "warning: no worker of %s has connected; check the address\n", printable(c.Address))
		case to.Prefix() == address.PrefixAgent, to.Prefix() == address.PrefixUniqueTask:
			fmt.Fprintf(p.stderr, "note: this changes neither the calls nor the pause and limits of the pool tb::%s::%s\n", to.Workspace(), to.Implementation())
		}
		warnOfOtherControls(ctx, p, o, to, changed.GetControl())
		err = printControls(p, c.Output, []*adminv1.AgentControl{changed.GetControl()})
		if note := coverageNote(r, changed.GetControl()); note != "" {
			fmt.Fprintln(p.stderr, "note:", note)
		}
		return err
	})
}

// coverageNote says which work goes on despite the pause or the limit that a request has set. It may be empty.
func coverageNote(r *adminv1.ControlAgentRequest, now *adminv1.AgentControl) string {
	switch {
	case r.GetPaused() && now.GetPausesTasks():
		return "calls and tasks are paused; jobs and messages go on"
	case r.GetPaused():
		return "only calls are paused; tasks, jobs and messages go on"
	case r.GetRunning() == 0 && r.GetPerCaller() == 0:
		return ""
	case now.GetLimitsTasks():
		return "the limits count calls and tasks together"
	}
	return "only calls are limited; tasks go on. Add --tasks to limit them too"
}

// tasksCell says how a control treats the tasks that are not calls.
func tasksCell(c *adminv1.AgentControl) string {
	switch {
	case c.GetPausesTasks() && c.GetLimitsTasks():
		return "paused, limited"
	case c.GetPausesTasks():
		return "paused"
	case c.GetLimitsTasks():
		return "limited"
	}
	return "unaffected"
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

// warnOfOtherControls warns if a caller can avoid an agent's budget by calling its pool, or if the address stays paused
// with all workspaces.
func warnOfOtherControls(ctx context.Context, p *program, o *operator, to address.Address, agent *adminv1.AgentControl) {
	pool, flags := "tb::"+to.Workspace()+"::"+to.Implementation(), missingBudgets(agent, nil)
	list, _ := once(ctx, o, o.ListAgentControls, &adminv1.ListAgentControlsRequest{Workspace: to.Workspace()}) // the change has succeeded
	for _, control := range list.GetControls() {
		if control.GetAddress() == pool {
			flags = missingBudgets(agent, control)
		}
		if control.GetAddress() == "tb::*::"+to.Implementation() && control.GetPaused() && !agent.GetPaused() {
			fmt.Fprintf(p.stderr, "warning: %s stays paused, because %s is paused\n", printable(to.String()), printable(control.GetAddress()))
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
	withTasks := slices.ContainsFunc(controls, func(c *adminv1.AgentControl) bool { return c.GetPausesTasks() || c.GetLimitsTasks() })
	if withTasks {
		header = append(header, "TASKS")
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
		if withTasks {
			row = append(row, tasksCell(c))
		}
		return append(row, c.GetPauseReason())
	})
}

type agentsPauseCmd struct {
	Reason string `placeholder:"WHY" help:"The reason, which the waiting callers receive."`
	Tasks  bool   `negatable:"" default:"true" help:"Pause tasks as well as calls; --no-tasks lets tasks go on."`
	controlFlags
}

func (*agentsPauseCmd) Help() string {
	return "The pause survives restarts, and `gateway agents controls` lists it. Paused time does not count towards " +
		"tasks.retention, but a call still fails at its deadline. Work that waits for a pause or a limit starts no replica."
}

func (c *agentsPauseCmd) Run(p *program) error {
	return c.change(p, &adminv1.ControlAgentRequest{Paused: new(true), PauseReason: c.Reason, Tasks: &c.Tasks})
}

type agentsResumeCmd struct {
	Tasks bool `help:"Has no effect: the command always resumes both calls and tasks."`
	controlFlags
}

func (c *agentsResumeCmd) Run(p *program) error {
	return c.change(p, &adminv1.ControlAgentRequest{Paused: new(false)})
}

type agentsLimitCmd struct {
	Running   *int32 `placeholder:"N" help:"The most calls that run at once; 0 removes this limit."`
	PerCaller *int32 `placeholder:"N" help:"The same for each user, end user or other caller at the root of a tree. For tasks, the same for each customer."`
	Tasks     *bool  `negatable:"" help:"Also count the tasks that are not calls, until the limits are removed or --no-tasks. It needs --running or --per-caller."`

	TokensPerCall      *int64 `placeholder:"N" help:"The budget of model tokens for a root call and all calls that are made for it; 0 removes it."`
	TokensPerCallerDay *int64 `placeholder:"N" help:"The budget for all such calls of one caller on a UTC day; 0 removes it."`
	controlFlags
}

func (*agentsLimitCmd) Help() string {
	return "A call that sleeps or waits for a reply does not count, and neither does a task that is paused or waiting. With " +
		"--tasks, calls and tasks count together. If an agent calls itself, those child calls can exceed the limit, because " +
		"their waiting parents would otherwise block them."
}

func (c *agentsLimitCmd) Run(p *program) error {
	if c.Tasks != nil && c.Running == nil && c.PerCaller == nil {
		return usagef("--tasks and --no-tasks need --running or --per-caller; a budget counts only calls")
	}
	if c.Running == nil && c.PerCaller == nil && c.TokensPerCall == nil && c.TokensPerCallerDay == nil {
		return usagef("specify --running, --per-caller, --tokens-per-call or --tokens-per-caller-day; %s shows the limits", p.suggest(operatorFlags, "agents controls"))
	}
	return c.change(p, &adminv1.ControlAgentRequest{
		Running: c.Running, PerCaller: c.PerCaller, TokensPerCall: c.TokensPerCall, TokensPerCallerDay: c.TokensPerCallerDay, Tasks: c.Tasks,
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
