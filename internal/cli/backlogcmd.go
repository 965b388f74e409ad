package cli

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type backlogCmd struct {
	List    backlogListCmd    `cmd:"" help:"List the addresses and pools that have pending messages, the largest first."`
	Peek    backlogPeekCmd    `cmd:"" help:"Show an identity's pending messages, oldest first, without consuming them."`
	Explain backlogExplainCmd `cmd:"" help:"Show why an address or a pool has no consumer, its ten longest open deliveries, and ten retries with their last errors."`
	Skip    backlogSkipCmd    `cmd:"" help:"Skip the oldest pending messages of an offline identity. They will not be delivered."`
	Purge   backlogPurgeCmd   `cmd:"" help:"Skip the whole backlog of an offline identity."`
	Replay  backlogReplayCmd  `cmd:"" help:"Rewind an offline identity, so that its messages are redelivered."`
}

// backlogAddress selects the address of a backlog.
type backlogAddress struct {
	Identity string `arg:"" help:"The identity, such as ag::w::i::s; for a workflow engine, event::w."`
	outputFlag
	adminFlags
}

func (m *backlogAddress) check() error {
	if _, err := address.Parse(m.Identity); err != nil {
		return usagef("%v", err)
	}
	return nil
}

type backlogListCmd struct {
	Prefix string `arg:"" optional:"" help:"Only addresses with this prefix, such as ag::w::."`
	By     string `default:"size" enum:"size,age" help:"Order: size (the largest first), or age (the oldest message first)."`
	Limit  int    `default:"20" placeholder:"N" help:"Maximum number of results; 0 means all."`
	outputFlag
	adminFlags
}

func (c *backlogListCmd) Run(p *program) error {
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		incomplete := false
		request := &adminv1.ListBacklogsRequest{Prefix: c.Prefix, Order: c.By}
		all, err := gather(ctx, o, o.ListBacklogs, request, c.Limit, func(page *adminv1.ListBacklogsResponse) []*adminv1.Backlog {
			incomplete = page.GetIncomplete()
			return page.GetBacklogs()
		})
		if err != nil {
			return err
		}
		if incomplete {
			o.cut += "the list is incomplete, because there are too many backlogs or replayed messages; " + p.suggest(operatorFlags, "topics list") + " shows every address\n"
		}
		return printBacklogs(p, c.Output, all)
	})
}

func printBacklogs(p *program, output string, list []*adminv1.Backlog) error {
	return table(p, output, list, []string{"ADDRESS", "MESSAGES", "RETRYING", "OLDEST", "CONNECTED"}, func(b *adminv1.Backlog) []string {
		connected := ""
		if b.GetConnected() {
			connected = "yes"
		}
		return []string{b.GetAddress(), strconv.FormatInt(b.GetMessages(), 10), strconv.FormatInt(b.GetRetrying(), 10), ago(b.GetOldestMs() / 1000), connected}
	})
}

type backlogPeekCmd struct {
	Limit int `default:"20" placeholder:"N" help:"Maximum number of results."`
	backlogAddress
}

func (c *backlogPeekCmd) Run(p *program) error {
	if err := c.check(); err != nil {
		return err
	}
	if c.Limit < 1 {
		return usagef("--limit must be at least 1")
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		request := &adminv1.PeekMailRequest{Address: c.Identity}
		incomplete := false
		all, err := gather(ctx, o, o.PeekMail, request, c.Limit, func(page *adminv1.PeekMailResponse) []*adminv1.StoredMessage {
			incomplete = page.GetIncomplete()
			return page.GetMessages()
		})
		if err != nil {
			return err
		}
		err = table(p, c.Output, all, []string{"POSITION", "AT", "SOURCE", "TYPE", "MESSAGE", "PAYLOAD"}, func(m *adminv1.StoredMessage) []string {
			return []string{
				strconv.FormatUint(m.GetPosition(), 10), clock(m.GetTimestampMs()), m.GetSource(), m.GetMessageType(), m.GetMessageId(), short(payloadText(m.GetPayload())),
			}
		})
		if err != nil {
			return err
		}
		if incomplete {
			fmt.Fprintf(p.stderr, "gateway: incomplete result: could not read the log to its end\n")
			return silentError{}
		}
		return nil
	})
}

// short truncates a text to fit a table.
func short(s string) string {
	const most = 60
	if r := []rune(s); len(r) > most {
		return string(r[:most]) + "…"
	}
	return s
}

type backlogSkipCmd struct {
	Count int    `default:"1" placeholder:"N" help:"Number of messages to skip, at most 500."`
	To    uint64 `placeholder:"POSITION" help:"Skip all messages up to and including this position, instead of --count."`
	backlogAddress
}

func (c *backlogSkipCmd) Run(p *program) error {
	if err := c.check(); err != nil {
		return err
	}
	if c.Count < 1 || c.Count > 500 {
		return usagef("--count must be in 1..500")
	}
	request := &adminv1.SkipMailRequest{Address: c.Identity, Extent: &adminv1.SkipMailRequest_Count{Count: int32(c.Count)}}
	if c.To > 0 {
		request.Extent = &adminv1.SkipMailRequest_ToPosition{ToPosition: c.To}
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		return c.skip(ctx, o, request)
	})
}

func (m *backlogAddress) skip(ctx context.Context, o *operator, request *adminv1.SkipMailRequest) error {
	p := o.p
	done, err := once(ctx, o, o.SkipMail, request)
	if err != nil {
		return err
	}
	if m.Output == "json" {
		return table(p, m.Output, []*adminv1.SkipMailResponse{done}, nil, nil)
	}
	switch {
	case done.GetUnknownAddress():
		fmt.Fprintf(p.stdout, "nothing to purge: %s has no backlog and has never connected; check the address\n", m.Identity)
	case request.GetAll():
		fmt.Fprintf(p.stdout, "skipped the whole backlog of %s\n", m.Identity)
	case done.GetSkipped() > 0:
		what := fmt.Sprintf("%d messages", done.GetSkipped())
		if done.GetSkipped() == 1 {
			what = "1 message"
		}
		fmt.Fprintf(p.stdout, "skipped %s, up to position %d\n", what, done.GetPosition())
	default:
		fmt.Fprintf(p.stdout, "skipped all messages up to position %d\n", done.GetPosition())
	}
	return nil
}

type backlogPurgeCmd struct {
	Yes bool `short:"y" help:"Do not ask. Without it, the command asks on a terminal, and spares the messages that arrive after its question."`
	backlogAddress
}

func (c *backlogPurgeCmd) Run(p *program) error {
	if err := c.check(); err != nil {
		return err
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		request := &adminv1.SkipMailRequest{Address: c.Identity, Extent: &adminv1.SkipMailRequest_All{All: true}}
		if !c.Yes && p.canAsk() {
			err := confirmPurge(ctx, o, request)
			if err != nil {
				return err
			}
		}
		return c.skip(ctx, o, request)
	})
}

// confirmPurge asks whether to purge a backlog, and limits the request to the messages that its question has counted.
func confirmPurge(ctx context.Context, o *operator, request *adminv1.SkipMailRequest) error {
	// An address sorts before all others that begin with it.
	list, err := once(ctx, o, o.ListTopics, &adminv1.ListTopicsRequest{Prefix: request.GetAddress(), PageSize: 1})
	if err != nil {
		return err
	}
	what := "the whole backlog"
	if topics := list.GetTopics(); len(topics) > 0 && topics[0].GetTopic() == request.GetAddress() && topics[0].EndPosition != nil {
		request.Extent = &adminv1.SkipMailRequest_ToPosition{ToPosition: topics[0].GetEndPosition()}
		what = counted(int64(topics[0].GetBacklog()), "pending message", "pending messages")
		if !topics[0].GetBacklogExact() {
			what = "at least " + what
		}
	}
	if !o.p.confirm(ctx, fmt.Sprintf("Purge %s of %s?", what, request.GetAddress())) {
		return errors.New("nothing was purged")
	}
	return nil
}

type backlogReplayCmd struct {
	From  *uint64 `placeholder:"POSITION" help:"Redeliver from this position."`
	Since string  `placeholder:"WHEN" help:"Redeliver the messages sent after this time: a duration before now, such as 1h, a UTC date, or a time such as 2026-01-31T14:00:00Z."`
	backlogAddress
}

func (*backlogReplayCmd) Help() string {
	return "A replay reaches back only as far as the log does. Stop the receiver's process first. A brief disconnect is not " +
		"enough, because a client that keeps running does not handle its finished messages again."
}

func (c *backlogReplayCmd) Run(p *program) error {
	if err := c.check(); err != nil {
		return err
	}
	request := &adminv1.ReplayMailRequest{Address: c.Identity}
	switch {
	case (c.From != nil) == (c.Since != ""):
		return usagef("specify exactly one of --from POSITION and --since WHEN")
	case c.From != nil:
		request.Start = &adminv1.ReplayMailRequest_FromPosition{FromPosition: *c.From}
	default:
		since, err := sinceFlag(c.Since)
		if err != nil {
			return err
		}
		request.Start = &adminv1.ReplayMailRequest_SinceMs{SinceMs: since}
	}
	return c.with(p, func(ctx context.Context, o *operator) error {
		o.timeout = max(o.timeout, logTimeout)
		done, err := once(ctx, o, o.ReplayMail, request)
		if err != nil {
			return err
		}
		if c.Output == "json" {
			return table(p, c.Output, []*adminv1.ReplayMailResponse{done}, nil, nil)
		}
		fmt.Fprintf(p.stdout, "%s will receive its unexpired messages again from position %d when it connects\n", c.Identity, done.GetPosition())
		return nil
	})
}
