package cli

import (
	"context"
	"fmt"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type backlogExplainCmd struct {
	Address string `arg:"" help:"An address with a single consumer, or a pool."`
	outputFlag
	adminFlags
}

// Run prints why the messages of an address are not done.
func (c *backlogExplainCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		r, err := once(ctx, o, o.ExplainAddress, &adminv1.ExplainAddressRequest{Address: c.Address})
		if err != nil {
			return err
		}
		if r.GetIncomplete() {
			printWarnings(p, "a gateway did not report its open deliveries")
		}
		if c.Output == "json" {
			return table(p, c.Output, []*adminv1.ExplainAddressResponse{r}, nil, nil)
		}
		if why := r.GetOfflineReason(); why != "" {
			fmt.Fprintf(p.stdout, "No consumer: %s\n\n", lines(why))
		}
		return table(p, c.Output, r.GetMessages(), []string{"MESSAGE", "SOURCE", "SUBJECT", "REASON"}, func(m *adminv1.OpenMessage) []string {
			return []string{m.GetMessageId(), m.GetSource(), m.GetSubject(), m.GetReason()}
		})
	})
}
