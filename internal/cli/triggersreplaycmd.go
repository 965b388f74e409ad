package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type triggersReplayCmd struct {
	Name  string `arg:"" help:"The name of the trigger."`
	Since string `required:"" placeholder:"WHEN" help:"The events since this time, or of this duration, such as 24h."`
	Yes   bool   `help:"Make the calls. Without it, the command only counts the events."`
	atMostFlag
	outputFlag
	adminFlags
}

// Help says what a replay does to other calls.
func (*triggersReplayCmd) Help() string {
	return "The trigger's present definition applies. An event that has a call gets no second one, even if that has failed, so the command is safe to repeat. " +
		"The new calls queue behind those of newer events with the same key, and interrupt none."
}

// Run prints the counts of all pages.
func (c *triggersReplayCmd) Run(p *program) error {
	since, err := sinceFlag(c.Since)
	if err != nil {
		return err
	}
	if since == 0 {
		return usagef("--since needs a time, or a duration such as 24h")
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		err := c.checkCount(func() (int64, error) {
			preview, err := replayTrigger(ctx, o, &adminv1.ReplayTriggerRequest{Name: c.Name, SinceMs: since})
			return preview.GetMissed(), err
		})
		if err != nil {
			return err
		}
		sum, err := replayTrigger(ctx, o, &adminv1.ReplayTriggerRequest{Name: c.Name, SinceMs: since, Confirmed: c.Yes})
		switch {
		case err != nil && c.Yes && sum.GetMissed() > 0:
			return fmt.Errorf("made at least %s; repeat the command for the other events: %w", countOfCalls(sum.GetMissed()), err)
		case err != nil:
			return err
		}
		return c.print(p, sum)
	})
}

// replayTrigger returns the sum of all pages, or of those before an error.
func replayTrigger(ctx context.Context, o *operator, r *adminv1.ReplayTriggerRequest) (*adminv1.ReplayTriggerResponse, error) {
	sum := &adminv1.ReplayTriggerResponse{}
	for {
		page, err := once(ctx, o, o.ReplayTrigger, r)
		sum.Handled += page.GetHandled()
		sum.Missed += page.GetMissed()
		sum.Rejected += page.GetRejected()
		sum.Pending += page.GetPending()
		sum.LastRejection = cmp.Or(page.GetLastRejection(), sum.GetLastRejection())
		sum.LogBeginsAtMs = max(page.GetLogBeginsAtMs(), sum.GetLogBeginsAtMs())
		r.PageToken = page.GetNextPageToken()
		if r.GetPageToken() == "" {
			return sum, err
		}
	}
}

func (c *triggersReplayCmd) print(p *program, sum *adminv1.ReplayTriggerResponse) error {
	if c.Output == "json" {
		return json.NewEncoder(p.stdout).Encode(object(sum))
	}
	if ms := sum.GetLogBeginsAtMs(); ms > 0 {
		fmt.Fprintf(p.stderr, "warning: the log's retention has removed the events before %s\n", clock(ms))
	}
	fmt.Fprintf(p.stdout, "matching events: %d with a call, %d missed, %d pending, %d rejected\n", sum.GetHandled(), sum.GetMissed(), sum.GetPending(), sum.GetRejected())
	if sum.GetRejected() > 0 {
		fmt.Fprintf(p.stdout, "the last rejected event is %s\n", printable(sum.GetLastRejection()))
	}
	if c.Yes {
		fmt.Fprintf(p.stdout, "made %s\n", countOfCalls(sum.GetMissed()))
	} else if sum.GetMissed() > 0 {
		fmt.Fprintf(p.stdout, "add %s to make %s\n", confirmingFlags(sum.GetMissed()), countOfCalls(sum.GetMissed()))
		fmt.Fprintln(p.stdout, "if the trigger had another name, it needs renamed_from; otherwise the events that ran under that name run again")
	}
	return nil
}
