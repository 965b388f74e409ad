package cli

import (
	"context"
	"fmt"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type callsReassignCmd struct {
	Approver    string  `required:"" placeholder:"USER" help:"The approver to replace: a user's id, or an end user such as sv::web#maria."`
	NewApprover string  `required:"" placeholder:"USER" help:"The person who replies instead."`
	To          *string `placeholder:"ADDRESS" help:"Only questions that this agent or joined server has asked itself: the address of its calls, or its name."`
	Workspace   *string `placeholder:"W" help:"Only calls in this workspace."`
	Yes         bool    `help:"Confirm the reassignment. Without it, the command only counts and checks the calls."`
	atMostFlag
	outputFlag
	adminFlags
}

// Run reassigns calls, and prints their number. It fails if a call keeps its approver.
func (c *callsReassignCmd) Run(p *program) error {
	f, err := (&callFilterFlags{To: c.To, Workspace: c.Workspace}).filter(nil)
	if err != nil {
		return err
	}
	r := &adminv1.ReassignCallsRequest{Filter: f, Approver: c.Approver, NewApprover: c.NewApprover, DryRun: !c.Yes}
	return c.with(p, func(ctx context.Context, o *operator) error {
		err := c.checkCount(func() (int64, error) {
			preview := proto.CloneOf(r)
			preview.DryRun = true
			n, _, err := reassignCalls(ctx, o, preview)
			return n, err
		})
		if err != nil {
			return err
		}
		reassigned, skipped, err := reassignCalls(ctx, o, r)
		printWarnings(p, skipped...)
		if err != nil {
			return err
		}
		return c.report(p, reassigned, int64(len(skipped)))
	})
}

// reassignCalls returns the number of reassigned calls, and the reason for each skipped one.
func reassignCalls(ctx context.Context, o *operator, r *adminv1.ReassignCallsRequest) (reassigned int64, skipped []string, err error) {
	for {
		page, err := once(ctx, o, o.ReassignCalls, r)
		reassigned += page.GetReassigned()
		skipped = append(skipped, page.GetSkipped()...)
		r.PageToken = page.GetNextPageToken()
		if r.GetPageToken() == "" {
			return reassigned, skipped, err
		}
	}
}

func (c *callsReassignCmd) report(p *program, reassigned, skipped int64) (err error) {
	if reassigned+skipped == 0 && c.To != nil {
		printWarnings(p, "--to must name the agent or joined server that has asked, and not one that passes the question up")
	}
	switch {
	case !c.Yes:
		return usagef("this would reassign %s; add %s to confirm", countOfCalls(reassigned), confirmingFlags(reassigned))
	case c.Output == "json":
		err = writeJSON(p, map[string]any{"reassigned": reassigned, "skipped": skipped})
	default:
		_, err = fmt.Fprintf(p.stdout, "reassigned %s\n", countOfCalls(reassigned))
		fmt.Fprintf(p.stderr, "new calls ask %s for as long as an agent's code or the --approve of a joined server has that name\n", printable(c.Approver))
	}
	if skipped > 0 {
		return fmt.Errorf("could not reassign %s", countOfCalls(skipped))
	}
	return err
}
