package cli

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type callsErrorsCmd struct {
	Call string `arg:"" help:"The id of the call."`
	outputFlag
	adminFlags
}

// Run prints the failures of a call, newest first.
func (c *callsErrorsCmd) Run(p *program) error {
	return c.withID(p, "call", &c.Call, func(ctx context.Context, o *operator) error {
		list, err := once(ctx, o, o.ListCallFailures, &adminv1.ListCallFailuresRequest{CallId: c.Call})
		switch {
		case err != nil:
			return err
		case c.Output == "json":
			return table(p, c.Output, list.GetFailures(), nil, nil)
		}
		switch call, err := callWithDetails(ctx, o, c.Call); {
		case err != nil:
			return err
		case call.GetHold() != nil:
			printHold(p.stdout, call)
			fmt.Fprintln(p.stdout, withoutControls(call.GetHold().GetTraceback()))
		case len(list.GetFailures()) == 0:
			fmt.Fprintf(p.stderr, "the call has no traceback; %s has the reasons of its attempts\n", p.suggest(operatorFlags, "tasks show CALL"))
		}
		for _, f := range list.GetFailures() {
			text := strings.TrimSpace(withoutControls(f.GetCause() + "\n" + f.GetTraceback()))
			fmt.Fprintf(p.stdout, "attempt %d failed at %s: %s\n\n", f.GetAttempt(), clock(f.GetAtMs()), text)
		}
		return nil
	})
}

type callsRetryCmd struct {
	Call *string `arg:"" optional:"" help:"The id of the call (default: all failed root calls and held calls that match)."`
	callFilterFlags
	Since               *string `placeholder:"WHEN" help:"Only calls that failed after this time: a duration before now, such as 90m, a UTC date, or a time such as 2026-01-31T14:00:00Z."`
	Until               *string `placeholder:"WHEN" help:"Only calls that failed before this time."`
	Error               *string `placeholder:"TEXT" help:"Only calls whose cause contains this text, ignoring case."`
	IncludeNonResumable bool    `help:"Also retry calls that are not resumable. Their handlers repeat all their side effects."`
	AcceptStateLoss     bool    `help:"Also retry calls that could lose their writes of the conversation's state, because another call has changed it."`
	DryRun              bool    `help:"List what would be retried and skipped, and change nothing."`
	Yes                 bool    `help:"Confirm the retry of all calls that match. Without it, the command only counts them."`
	Reason              string  `default:"retried by an operator" placeholder:"WHY" help:"The reason, which the callers receive. To select calls by why they failed, use --error."`
	atMostFlag
	outputFlag
	adminFlags
}

func (c *callsRetryCmd) request() (*adminv1.RetryCallsRequest, error) {
	f, err := c.filter(c.Call)
	since, sinceErr := timeFlag("--since", c.Since)
	until, untilErr := untilFlag(c.Until)
	r := &adminv1.RetryCallsRequest{
		Filter: f, FailedSinceMs: since, FailedUntilMs: until, Reason: c.Reason, IncludeNonResumable: c.IncludeNonResumable,
		AcceptStateLoss: c.AcceptStateLoss, DryRun: c.DryRun || c.Call == nil && !c.Yes,
	}
	if until != 0 && until < since {
		return nil, usagef("--until is before --since, so no call can match")
	}
	if c.Error != nil {
		if *c.Error == "" {
			return nil, usagef("--error is empty")
		}
		r.ErrorContains = *c.Error
	}
	return r, cmp.Or(err, sinceErr, untilErr)
}

func (*callsRetryCmd) Help() string {
	return "The command skips calls that are unsafe to retry, and says why. To retry such a call anyway, run `gateway tasks retry " +
		"CALL`. Neither command retries a call whose clean-up has started.\n\n" +
		"If an agent has failed because it called a failing agent, retry its root call, which then retries its own call. To " +
		"select such calls, pass the failing agent's address to --error."
}

// Run retries calls, and prints the result for each.
func (c *callsRetryCmd) Run(p *program) error {
	r, err := c.request()
	if err != nil {
		return err
	}
	return c.withID(p, "call", c.Call, func(ctx context.Context, o *operator) error {
		err := c.checkCount(func() (int64, error) {
			preview := proto.CloneOf(r)
			preview.DryRun = true
			_, n, err := retryCalls(ctx, o, preview)
			return n, err
		})
		if err != nil {
			return err
		}
		calls, retried, err := retryCalls(ctx, o, r)
		switch skipped := int64(len(calls)) - retried; {
		case err != nil && retried > 0 && !r.GetDryRun():
			return fmt.Errorf("retried at least %d; repeat the command for the other calls: %w", retried, err)
		case err != nil:
			return err
		case c.Call != nil && len(calls) == 0:
			return whyNoMatch(ctx, o, *c.Call)
		case c.Call != nil && skipped > 0:
			return fmt.Errorf("the call is not retried: %s", calls[0].GetSkipped())
		case r.GetDryRun() && !c.DryRun:
			warnOfRetries(p, calls)
			return usagef("this would retry %s and skip %d; add %s to confirm, or --dry-run for a list", countOfCalls(retried), skipped, confirmingFlags(retried))
		case len(calls) == 0:
			fmt.Fprintln(p.stderr, "warning: no failed call matches; check the address. If the agent failed as a child, select its roots with --error ADDRESS")
		}
		return c.print(p, calls, retried)
	})
}

func retryCalls(ctx context.Context, o *operator, r *adminv1.RetryCallsRequest) (calls []*adminv1.RetriedCall, retried int64, err error) {
	for {
		page, err := once(ctx, o, o.RetryCalls, r)
		for _, call := range page.GetCalls() {
			calls = append(calls, call)
			if call.GetSkipped() == "" {
				retried++
			}
		}
		r.PageToken = page.GetNextPageToken()
		if r.GetPageToken() == "" {
			return calls, retried, err
		}
	}
}

// warnOfRetries prints each warning once, with the number of its calls.
func warnOfRetries(p *program, calls []*adminv1.RetriedCall) {
	counts := map[string]int64{}
	for _, call := range calls {
		counts[call.GetWarning()]++
	}
	delete(counts, "")
	for warning, n := range counts {
		fmt.Fprintf(p.stderr, "warning for %s: %s\n", countOfCalls(n), printable(warning))
	}
}

// whyNoMatch returns the error for a call that the retry did not select.
func whyNoMatch(ctx context.Context, o *operator, id string) error {
	switch call, err := findCall(ctx, o, id); {
	case err != nil:
		return err
	case call.GetHeld():
	case call.GetParentId() != "":
		return fmt.Errorf("the call has a parent; retry its root %s", call.GetRootId())
	case call.GetStatus() != "failed":
		return fmt.Errorf("the call is %s, not failed; `gateway tasks retry` retries a call that has ended in any other way", call.GetStatus())
	}
	return fmt.Errorf("the call %s does not match --since, --until or --error", id)
}

func (c *callsRetryCmd) print(p *program, calls []*adminv1.RetriedCall, retried int64) error {
	done, omitted := "retried", "skipped"
	if c.DryRun {
		done, omitted = "would retry", "would skip"
	}
	err := table(p, c.Output, calls, []string{"CALL", "TO", "RESULT"}, func(call *adminv1.RetriedCall) []string {
		result := done
		switch {
		case call.GetSkipped() != "":
			result = omitted + ": " + call.GetSkipped()
		case call.GetStartsAgain():
			result += ": it starts again, with the current state"
		case call.GetWarning() != "":
			result += ": " + call.GetWarning()
		}
		return []string{call.GetCallId(), call.GetTarget(), result}
	})
	if err == nil && c.Output != "json" {
		_, err = fmt.Fprintf(p.stdout, "%s %s, %s %d\n", done, countOfCalls(retried), omitted, int64(len(calls))-retried)
	}
	return err
}
