package cli

import (
	"context"
	"fmt"
	"strconv"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type topicsCmd struct {
	List topicsListCmd `cmd:"" help:"List addresses with their message rate, their backlog and the age of its oldest message."`
}

type topicsListCmd struct {
	Prefix string `arg:"" optional:"" help:"Only addresses with this prefix, such as ag::w::."`
	Limit  int    `default:"500" placeholder:"N" help:"Maximum number of results."`
	outputFlag
	adminFlags
}

func (c *topicsListCmd) Run(p *program) error {
	if c.Limit < 1 {
		return usagef("--limit must be at least 1")
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		request := &adminv1.ListTopicsRequest{Prefix: c.Prefix}
		all, err := gather(ctx, o, o.ListTopics, request, c.Limit, (*adminv1.ListTopicsResponse).GetTopics)
		if err != nil {
			return err
		}
		return table(p, c.Output, all, []string{"TOPIC", "RATE", "CONNECTED", "WAITING", "OLDEST"}, func(t *adminv1.Topic) []string {
			connected := ""
			if t.GetConnected() {
				connected = "yes"
			}
			waiting := strconv.FormatUint(t.GetBacklog(), 10)
			if !t.GetBacklogExact() {
				waiting += "+"
			}
			return []string{t.GetTopic(), fmt.Sprintf("%.1f/s", t.GetRate()), connected, waiting, ago(t.GetOldestUnreadMs() / 1000)}
		})
	})
}
