package cli

import (
	"context"
	"fmt"
	"strconv"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

type messageStatusCmd struct {
	MessageID string `arg:"" name:"message-id" help:"The message id, from a receipt or a message. For a hook, it is the sender's id of the delivery."`
	Since     string `placeholder:"WHEN" help:"Search the log back to this time or by this duration, for every message with the id. By default the gateway searches its memory, and then the whole log."`
	outputFlag
	adminFlags
}

// Help explains the columns.
func (*messageStatusCmd) Help() string {
	return "DELIVERIES is the delivery count of a message that is in flight. It is - for other messages, because the gateway does not keep their count. " +
		"For a message that was nacked and will be retried, REASON counts the nacks, and gives the time of the next attempt and the last error. " +
		"It also has a handler's reason for a drop, and says how long a receiver has had an open message. " +
		"For an event, a second table has the call of each trigger and its state, or why there is none."
}

// Run prints the status of a message.
func (c *messageStatusCmd) Run(p *program) error {
	since, err := sinceFlag(c.Since)
	if err != nil {
		return err
	}
	return c.withID(p, "message", &c.MessageID, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		found, err := once(ctx, o, o.FindMessage, &adminv1.FindMessageRequest{MessageId: c.MessageID, SinceMs: since})
		if err != nil {
			return err
		}
		list := found.GetMessages()
		if len(list) > 0 || c.Output == "json" {
			err = table(p, c.Output, list, []string{"STATE", "SOURCE", "TOPIC", "AT", "POSITION", "DELIVERIES", "REASON"}, func(m *adminv1.MessagePlace) []string {
				deliveries := "" // known only while the delivery is open
				if n := m.GetDeliveries(); n > 0 {
					deliveries = strconv.FormatUint(uint64(n), 10)
				}
				return []string{
					m.GetState(), m.GetSource(), m.GetTopic(), clock(m.GetTimestampMs()), strconv.FormatUint(m.GetPosition(), 10),
					deliveries, m.GetReason(),
				}
			})
		}
		if err == nil && c.Output != "json" {
			err = printTriggerOutcomes(p, list)
		}
		switch {
		case err != nil || len(list) > 0:
			return err
		case found.GetIncomplete():
			return notFoundError("no message with this id was found, but the search was incomplete; pass --since, such as --since 24h, to scan that part of the log")
		case since != 0:
			return notFoundError("no message with this id was found; omit --since to search the whole log")
		}
		return notFoundError("the log has no message with this id; retention may have removed it, and if a hook has rejected it before a restart, search that gateway's output for the id")
	})
}

func printTriggerOutcomes(p *program, list []*adminv1.MessagePlace) error {
	var rows [][]string
	for _, m := range list {
		for _, t := range m.GetTriggers() {
			rows = append(rows, []string{strconv.FormatUint(m.GetPosition(), 10), m.GetSubject(), t.GetTrigger(), t.GetState(), t.GetCallId(), t.GetReason()})
		}
	}
	if len(rows) == 0 {
		return nil
	}
	fmt.Fprintln(p.stdout)
	return printRows(p, []string{"POSITION", "SUBJECT", "TRIGGER", "STATE", "CALL", "REASON"}, rows)
}

// logTimeout is the minimum timeout of a command that reads the log.
const logTimeout = 60 * time.Second
