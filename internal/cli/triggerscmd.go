package cli

import (
	"context"
	"strconv"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type triggersCmd struct {
	List triggersListCmd `cmd:"" help:"List the triggers with their lag, failed calls and last error."`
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
		columns := []string{"NAME", "FROM", "FILTER", "CALL", "GATEWAY", "LAG", "FAILED CALLS", "LAST ERROR"}
		return table(p, c.Output, list.GetTriggers(), columns, func(t *adminv1.Trigger) []string {
			lag, lastError := "unknown", ""
			if t.GetGateway() != "" {
				lag = (time.Duration(t.GetLagMs()) * time.Millisecond).Round(time.Second).String()
			}
			if t.GetLastError() != "" {
				lastError = time.UnixMilli(t.GetLastErrorAtMs()).UTC().Format(time.RFC3339) + " " + t.GetLastError()
			}
			return []string{t.GetName(), t.GetFrom(), t.GetFilter(), t.GetCall(), t.GetGateway(), lag, strconv.FormatInt(t.GetFailedCalls(), 10), lastError}
		})
	})
}
