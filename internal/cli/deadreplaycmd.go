package cli

import (
	"context"
	"errors"
	"fmt"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type deadReplayCmd struct {
	Positions []uint64 `arg:"" optional:"" name:"position" help:"The positions that dead-letters list shows."`
	All       bool     `help:"Instead of positions: all dead letters that exist now and match the filters."`
	Prefix    string   `placeholder:"PREFIX" help:"Only addresses that begin with this, such as tb::w::. For one address, use --address."`
	deadFilter
	outputFlag
	adminFlags
}

func (c *deadReplayCmd) Run(p *program) error {
	byFilter := c.All || c.Prefix != "" || c.deadFilter != deadFilter{}
	switch {
	case byFilter && len(c.Positions) > 0:
		return usagef("specify positions, or --all and filters, not both")
	case !byFilter && len(c.Positions) == 0:
		return usagef("specify the positions of the dead letters, or --all")
	}
	request, err := c.request(c.Prefix)
	if err != nil {
		return err
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		positions := c.Positions
		if byFilter {
			if positions, err = deadPositions(ctx, o, request); err != nil {
				return err
			}
		}
		done, err := c.replay(ctx, o, positions, byFilter)
		switch {
		case c.Output == "json" && (err == nil || len(done) > 0):
			err = errors.Join(err, table(p, c.Output, done, nil, nil))
		case c.Output != "json" && byFilter:
			fmt.Fprintf(p.stdout, "replayed %d of %s\n", len(done), counted(int64(len(positions)), "dead letter", "dead letters"))
		}
		return err
	})
}

// deadPositions lists the matching dead letters before any is replayed, so that
// a message that fails again is not replayed in a loop.
func deadPositions(ctx context.Context, o *operator, request *adminv1.ListDeadLettersRequest) ([]uint64, error) {
	var positions []uint64
	for {
		page, err := once(ctx, o, o.ListDeadLetters, request)
		if err != nil {
			return nil, err
		}
		for _, d := range lettersOf(request, page) {
			positions = append(positions, d.GetPosition())
		}
		request.PageToken = page.GetNextPageToken()
		if request.PageToken == "" {
			return positions, nil
		}
	}
}

// replay replays dead letters in order and stops at the first failure. With
// skip it continues past those that are gone or that the gateway rejects.
func (c *deadReplayCmd) replay(ctx context.Context, o *operator, positions []uint64, skip bool) (done []*adminv1.ReplayDeadLetterResponse, err error) {
	var rejected int64
	for _, position := range positions {
		call, cancel := context.WithTimeout(ctx, o.timeout)
		sent, err := o.ReplayDeadLetter(call, &adminv1.ReplayDeadLetterRequest{Position: position})
		cancel()
		switch code := status.Code(err); {
		case err == nil:
			if done = append(done, sent); c.Output != "json" {
				fmt.Fprintf(o.p.stdout, "%d replayed as %s\n", position, printable(sent.GetMessageId()))
			}
		case skip && (code == codes.NotFound || code == codes.AlreadyExists): // another operator was faster
		case skip && code == codes.FailedPrecondition:
			rejected++
			fmt.Fprintf(o.p.stderr, "gateway: %d: %v\n", position, o.explain(err))
		case len(positions) > 1:
			return done, fmt.Errorf("%d: %w", position, o.explain(err))
		default:
			return done, o.explain(err)
		}
	}
	if rejected > 0 {
		return done, fmt.Errorf("%s could not be replayed", counted(rejected, "dead letter", "dead letters"))
	}
	return done, nil
}
