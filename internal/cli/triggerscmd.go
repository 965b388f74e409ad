package cli

import (
	"context"
	"fmt"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type triggersCmd struct {
	List   triggersListCmd   `cmd:"" help:"List the triggers with their lag, calls, skipped events and last error."`
	Replay triggersReplayCmd `cmd:"" help:"Count the events that match a trigger and have no call, and make those calls."`
}

type triggersListCmd struct {
	outputFlag
	adminFlags
}

func (c *triggersListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		list, err := once(ctx, o, o.ListTriggers, &adminv1.ListTriggersRequest{})
		if err != nil {
			return err
		}
		columns := []string{"NAME", "FROM", "FILTER", "CALL", "GATEWAY", "LAG", "FAILED CALLS", "HELD CALLS", "CALLS", "SKIPPED", "LAST ERROR"}
		err = table(p, c.Output, list.GetTriggers(), columns, func(t *adminv1.Trigger) []string {
			lag, lastError := "unknown", ""
			if t.GetGateway() != "" {
				lag = (time.Duration(t.GetLagMs()) * time.Millisecond).Round(time.Second).String()
			}
			if t.GetLastError() != "" {
				lastError = time.UnixMilli(t.GetLastErrorAtMs()).UTC().Format(time.RFC3339) + " " + t.GetLastError()
			}
			return []string{
				t.GetName(), t.GetFrom(), t.GetFilter(), t.GetCall(), t.GetGateway(), lag,
				fmt.Sprint(t.GetFailedCalls()), fmt.Sprint(t.GetHeldCalls()), fmt.Sprint(t.GetCalls()), fmt.Sprint(t.GetSkippedEvents()), lastError,
			}
		})
		if c.Output != "json" {
			for _, t := range list.GetTriggers() {
				printTriggerNotes(p, t)
			}
		}
		return err
	})
}

// printTriggerNotes prints what is too long for a column.
func printTriggerNotes(p *program, t *adminv1.Trigger) {
	note := func(label, text string) {
		if text != "" {
			fmt.Fprintf(p.stdout, "%s: %s: %s\n", t.GetName(), label, printable(text))
		}
	}
	note("waits", t.GetWaitReason())
	note("last skipped", t.GetLastSkippedReason())
	if t.GetHeldCalls() > 0 {
		note("warning", "held calls can block their keys; see `gateway calls list --held`")
	}
	for _, text := range t.GetWarnings() {
		note("warning", text)
	}
}
