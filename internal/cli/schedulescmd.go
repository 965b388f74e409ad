package cli

import (
	"context"
	"fmt"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type schedulesCmd struct {
	List   schedulesListCmd   `cmd:"" help:"List the schedules with their next times and last calls."`
	Delete schedulesDeleteCmd `cmd:"" help:"Delete a schedule. Its calls continue."`
}

type schedulesListCmd struct {
	Workspace string `help:"Only the schedules of this workspace (default: all)." placeholder:"NAME"`
	limitFlag
	outputFlag
	adminFlags
}

func (c *schedulesListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		all, err := gather(ctx, o, o.ListSchedules, &adminv1.ListSchedulesRequest{Workspace: c.Workspace}, c.Limit, (*adminv1.ListSchedulesResponse).GetSchedules)
		if err != nil {
			return err
		}
		columns := []string{"ID", "OWNER", "NAME", "TARGET", "TIMING", "NEXT", "LAST CALL", "NOTE"}
		return table(p, c.Output, all, columns, func(s *adminv1.Schedule) []string {
			var next, note string
			if s.GetNextAt() != 0 {
				next = time.Unix(s.GetNextAt(), 0).UTC().Format(time.RFC3339)
			}
			switch {
			case s.GetPausedReason() != "":
				note = "paused: " + s.GetPausedReason()
			case s.GetSkippedReason() != "":
				note = "skipped: " + s.GetSkippedReason()
			}
			return []string{s.GetId(), s.GetOwner(), s.GetName(), s.GetTarget(), s.GetTiming(), next, s.GetLastCallId(), note}
		})
	})
}

type schedulesDeleteCmd struct {
	ID string `arg:"" help:"The schedule's id, from the list."`
	outputFlag
	adminFlags
}

func (c *schedulesDeleteCmd) Run(p *program) error {
	return c.withID(p, "schedule", &c.ID, func(ctx context.Context, o *operator) error {
		deleted, err := once(ctx, o, o.DeleteSchedule, &adminv1.DeleteScheduleRequest{Id: c.ID})
		if err != nil {
			return err
		}
		if c.Output == "json" {
			return table(p, c.Output, []*adminv1.DeleteScheduleResponse{deleted}, nil, nil)
		}
		_, err = fmt.Fprintf(p.stdout, "deleted the schedule %s\n", printable(deleted.GetId()))
		return err
	})
}
