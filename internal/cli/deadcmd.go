package cli

import (
	"context"
	"fmt"
	"slices"
	"strconv"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type deadCmd struct {
	List   deadListCmd   `cmd:"" help:"List dead letters, oldest first, with their last error."`
	Replay deadReplayCmd `cmd:"" help:"Resend dead letters to their addresses, once each, as new messages from the original senders."`
	Purge  deadPurgeCmd  `cmd:"" help:"Delete dead letters."`
}

// deadFilter selects dead letters; all given flags must match.
type deadFilter struct {
	Address *string `placeholder:"ADDRESS" help:"Only dead letters of exactly this address."`
	Reason  string  `keyword:"" placeholder:"REASON" help:"Filter by reason: rejected (nacked by its receiver), unfinished (nacked by workers), crashed (its consumers died), trigger (a trigger could make no call of it), or unclaimed (no worker claimed it)."`
	Source  string  `placeholder:"PREFIX" help:"Only senders whose address begins with this."`
	Error   string  `placeholder:"TEXT" help:"Only dead letters whose last error contains this text, ignoring case."`
	Since   string  `placeholder:"WHEN" help:"Only messages that were dead-lettered after this time: a duration before now, such as 2d, a UTC date, or a time such as 2026-01-31T14:00:00Z."`
}

func (f *deadFilter) request(prefix string) (*adminv1.ListDeadLettersRequest, error) {
	since, err := sinceFlag(f.Since)
	r := &adminv1.ListDeadLettersRequest{Prefix: prefix, Reason: f.Reason, Source: f.Source, ErrorContains: f.Error, SinceMs: since}
	if f.Address != nil {
		if r.Address = *f.Address; r.GetAddress() == "" {
			return nil, usagef("--address is empty")
		}
	}
	return r, err
}

// lettersOf returns the dead letters of a page. It applies the request's address, which a gateway of 1.0.0 ignores.
func lettersOf(request *adminv1.ListDeadLettersRequest, page *adminv1.ListDeadLettersResponse) []*adminv1.DeadLetter {
	return slices.DeleteFunc(page.GetDeadLetters(), func(d *adminv1.DeadLetter) bool {
		return request.GetAddress() != "" && d.GetMessage().GetTopic() != request.GetAddress()
	})
}

type deadListCmd struct {
	Prefix string `arg:"" optional:"" help:"Only addresses with this prefix, such as ag::w:: (default: all)."`
	deadFilter
	Newest bool `help:"List the newest first."`
	Limit  int  `default:"100" placeholder:"N" help:"Maximum number of results; 0 means all."`
	outputFlag
	adminFlags
}

func (c *deadListCmd) Run(p *program) error {
	request, err := c.request(c.Prefix)
	if err != nil {
		return err
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout, request.NewestFirst = max(o.timeout, logTimeout), c.Newest
		all, err := gather(ctx, o, o.ListDeadLetters, request, c.Limit, func(page *adminv1.ListDeadLettersResponse) []*adminv1.DeadLetter {
			return lettersOf(request, page)
		})
		if err != nil {
			return err
		}
		header := []string{"POSITION", "GIVEN UP", "REASON", "ATTEMPTS", "TOPIC", "SOURCE", "MESSAGE", "PAYLOAD", "FAILED BY", "LAST ERROR"}
		return table(p, c.Output, all, header, func(d *adminv1.DeadLetter) []string {
			m := d.GetMessage()
			return []string{
				strconv.FormatUint(d.GetPosition(), 10), clock(d.GetGivenUpAtMs()), d.GetReason(), strconv.Itoa(int(d.GetAttempts())),
				m.GetTopic(), m.GetSource(), m.GetMessageId(), short(payloadText(m.GetPayload())), d.GetFailedBy(), short(d.GetLastError()),
			}
		})
	})
}

// counted formats a number with its noun.
func counted(n int64, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
