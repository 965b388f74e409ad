package cli

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type implCmd struct {
	Register implRegisterCmd `cmd:"" help:"Register an implementation for on-demand launch: a host, or an orchestrator with the profile, launches an offline ag::W::I::* or tu::W::I::* that has pending messages."`
	List     implListCmd     `cmd:"" help:"List the implementations registered for on-demand launch."`
	Remove   implRemoveCmd   `cmd:"" help:"Unregister an implementation, so that it is no longer launched on demand."`
}

type implRegisterCmd struct {
	Impl        string            `required:"" placeholder:"I" help:"The implementation: the third segment of ag::W::I::S and tu::W::I::S. The entry covers both."`
	Profile     string            `placeholder:"P" help:"The profile that an orchestrator must announce to launch it. Required unless --hosted is given, or only --card is registered."`
	Hosted      bool              `help:"Run its agents in hosts, such as agent.Host of the Go SDK. A host needs a launcher's credential. The profile defaults to the implementation."`
	Card        string            `placeholder:"FILE" help:"A JSON file with the card of the implementation. It overrides the cards that its agents announce."`
	Workspace   string            `placeholder:"W" help:"The workspace of the entry (default: all workspaces without their own entry)."`
	Param       map[string]string `mapsep:"none" placeholder:"K=V" help:"A launch parameter; repeatable."`
	Overridable []string          `sep:"none" placeholder:"K" help:"A launch parameter that a task's creator may override; repeatable."`
	outputFlag
	adminFlags
}

// Validate is called by the parser.
func (c *implRegisterCmd) Validate() error {
	if c.Profile == "" && !c.Hosted && (c.Card == "" || len(c.Param)+len(c.Overridable) > 0) {
		return errors.New("missing flags: --profile=P")
	}
	return nil
}

func (c *implRegisterCmd) Run(p *program) (err error) {
	put := &adminv1.PutCardRequest{Workspace: c.Workspace, Implementation: c.Impl}
	if c.Card != "" {
		put.Card, err = readCard(c.Card)
		if err != nil {
			return err
		}
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		if put.GetCard() != nil {
			stored, err := once(ctx, o, o.PutCard, put)
			if err != nil {
				return err
			}
			if c.Profile == "" && !c.Hosted {
				return printAgents(p, c.Output, []*adminv1.Agent{stored.GetAgent()})
			}
		}
		registered, err := once(ctx, o, o.RegisterImplementation, &adminv1.RegisterImplementationRequest{Implementation: &adminv1.Implementation{
			Implementation: c.Impl, Workspace: c.Workspace, Profile: c.Profile, LaunchParams: c.Param, Overridable: c.Overridable, Hosted: c.Hosted,
		}})
		if err != nil {
			return err
		}
		return printImplementations(p, c.Output, []*adminv1.Implementation{registered.GetImplementation()})
	})
}

func printImplementations(p *program, output string, list []*adminv1.Implementation) error {
	return table(p, output, list, []string{"IMPLEMENTATION", "WORKSPACE", "PROFILE", "LAUNCH PARAMS", "OVERRIDABLE", "BY"}, func(i *adminv1.Implementation) []string {
		var params []string
		for _, name := range slices.Sorted(maps.Keys(i.GetLaunchParams())) {
			params = append(params, name+"="+i.GetLaunchParams()[name])
		}
		profile := i.GetProfile()
		if i.GetHosted() {
			profile += " (hosted)"
		}
		return []string{
			i.GetImplementation(), i.GetWorkspace(), profile, strings.Join(params, " "), strings.Join(i.GetOverridable(), " "), i.GetCreatedBy(),
		}
	})
}

type implListCmd struct {
	limitFlag
	outputFlag
	adminFlags
}

func (c *implListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		all, err := gather(ctx, o, o.ListImplementations, &adminv1.ListImplementationsRequest{}, c.Limit, (*adminv1.ListImplementationsResponse).GetImplementations)
		if err != nil {
			return err
		}
		return printImplementations(p, c.Output, all)
	})
}

type implRemoveCmd struct {
	Impl      string `arg:"" help:"The implementation."`
	Workspace string `placeholder:"W" help:"The workspace of the entry (default: the entry for all workspaces)."`
	outputFlag
	adminFlags
}

func (c *implRemoveCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		removed, err := once(ctx, o, o.RemoveImplementation, &adminv1.RemoveImplementationRequest{Implementation: c.Impl, Workspace: c.Workspace})
		if err != nil {
			return err
		}
		return printImplementations(p, c.Output, []*adminv1.Implementation{removed.GetImplementation()})
	})
}
