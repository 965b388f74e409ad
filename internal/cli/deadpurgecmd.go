package cli

import (
	"cmp"
	"context"
	"fmt"
	"math"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type deadPurgeCmd struct {
	Position  *uint64 `arg:"" optional:"" help:"The position of the dead letter, from dead-letters list."`
	To        *uint64 `placeholder:"POSITION" help:"Purge all dead letters up to and including this position."`
	All       bool    `help:"Purge all current dead letters."`
	Workspace string  `placeholder:"W" help:"With --to or --all: only the dead letters of this workspace, or '*' for all. It is required if they belong to several."`
	outputFlag
	adminFlags
}

func (c *deadPurgeCmd) Run(p *program) error {
	request, last := &adminv1.PurgeDeadLettersRequest{}, uint64(math.MaxUint64)
	given := 0
	if c.Position != nil {
		given++
		request.Extent = &adminv1.PurgeDeadLettersRequest_Position{Position: *c.Position}
	}
	if c.To != nil {
		given++
		request.Extent, last = &adminv1.PurgeDeadLettersRequest_ToPosition{ToPosition: *c.To}, *c.To
	}
	if c.All {
		given++
		request.Extent = &adminv1.PurgeDeadLettersRequest_All{All: true}
	}
	if given != 1 {
		return usagef("specify exactly one of a position, --to POSITION and --all")
	}
	if c.Position != nil && c.Workspace != "" {
		return usagef("--workspace needs --to or --all")
	}
	return c.with(p, func(ctx context.Context, o *operator) (err error) {
		o.timeout = max(o.timeout, logTimeout)
		var done *adminv1.PurgeDeadLettersResponse
		if c.Position != nil || c.Workspace == "*" {
			done, err = once(ctx, o, o.PurgeDeadLetters, request)
		} else {
			done, err = c.purgeOneWorkspace(ctx, o, last)
		}
		if err != nil {
			return err
		}
		if c.Output == "json" {
			return table(p, c.Output, []*adminv1.PurgeDeadLettersResponse{done}, nil, nil)
		}
		fmt.Fprintf(p.stdout, "%s\n", counted(done.GetPurged(), "dead letter purged", "dead letters purged"))
		return nil
	})
}

// purgeOneWorkspace purges the dead letters of one workspace up to a position. The gateway purges only by position.
func (c *deadPurgeCmd) purgeOneWorkspace(ctx context.Context, o *operator, last uint64) (*adminv1.PurgeDeadLettersResponse, error) {
	positions, err := deadPositionsByWorkspace(ctx, o, last)
	if err != nil {
		return nil, err
	}
	if c.Workspace == "" && len(positions) > 1 {
		return nil, fmt.Errorf("these dead letters belong to %d workspaces, so none was purged; pass --workspace with one of them, or with '*'", len(positions))
	}
	for workspace, own := range positions {
		if len(positions) == 1 && cmp.Or(c.Workspace, workspace) == workspace {
			all := &adminv1.PurgeDeadLettersRequest_ToPosition{ToPosition: own[len(own)-1]}
			return once(ctx, o, o.PurgeDeadLetters, &adminv1.PurgeDeadLettersRequest{Extent: all})
		}
	}
	total := &adminv1.PurgeDeadLettersResponse{}
	for _, position := range positions[c.Workspace] {
		call, cancel := context.WithTimeout(ctx, o.timeout)
		done, err := o.PurgeDeadLetters(call, &adminv1.PurgeDeadLettersRequest{Extent: &adminv1.PurgeDeadLettersRequest_Position{Position: position}})
		cancel()
		if err != nil && status.Code(err) != codes.NotFound { // it may have been replayed or have expired meanwhile
			return nil, fmt.Errorf("%s, and then: %w", counted(total.GetPurged(), "dead letter purged", "dead letters purged"), o.explain(err))
		}
		total.Purged += done.GetPurged()
	}
	return total, nil
}

// deadPositionsByWorkspace lists the dead letters up to a position, oldest first, by the workspace whose quota counts them.
func deadPositionsByWorkspace(ctx context.Context, o *operator, last uint64) (map[string][]uint64, error) {
	positions := map[string][]uint64{}
	for request := (&adminv1.ListDeadLettersRequest{}); ; {
		page, err := once(ctx, o, o.ListDeadLetters, request)
		if err != nil {
			return nil, err
		}
		for _, d := range page.GetDeadLetters() {
			if d.GetPosition() > last {
				return positions, nil
			}
			to, _ := address.Parse(d.GetMessage().GetTopic()) // an invalid address has no workspace
			workspace := cmp.Or(to.Workspace(), d.GetMessage().GetWorkspace())
			positions[workspace] = append(positions[workspace], d.GetPosition())
		}
		request.PageToken = page.GetNextPageToken()
		if request.PageToken == "" {
			return positions, nil
		}
	}
}
