package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

type sendCmd struct {
	To        string `required:"" placeholder:"ADDRESS" help:"The target address."`
	Text      string `help:"The payload, as text."`
	Stdin     bool   `help:"Read the payload from standard input."`
	Type      string `keyword:"" default:"" help:"chat, control, tool_call, event, metric or opaque (default: chat; event or metric for addresses that accept only that type)."`
	MessageID string `placeholder:"ID" help:"The message id; the gateway deduplicates retries with the same id."`
	Subject   string `placeholder:"SUBJECT" help:"The dotted subject."`
	Track     string `keyword:"" default:"" placeholder:"MODE" help:"Wait for the ack or nack of the first receiver (first), of every subscriber (all), or as declared for the address (declared). A nack or a timeout exits with 1."`
	Wait      bool   `help:"Wait for the reply and print it. The reply is the message with the same correlation id, as the SDK's Reply sends it."`
	Output    string `default:"text" enum:"text,json" help:"Output format: text or json."`
	clientFlags
}

var types = map[string]client.Type{
	"chat": client.Chat, "control": client.Control, "tool_call": client.ToolCall, "event": client.Event, "metric": client.Metric, "opaque": client.Opaque,
}

func (c *sendCmd) Run(p *program) error {
	if (c.Text != "") == c.Stdin {
		return usagef("specify exactly one of --text TEXT and --stdin")
	}
	if _, err := address.Parse(c.To); err != nil {
		return usagef("--to: %v", err)
	}
	timeout, err := c.timeoutOr(sendTimeout)
	if err != nil {
		return err
	}
	options, err := c.options(timeout)
	if err != nil {
		return err
	}
	if c.Track != "" && !c.Wait {
		timeout += outcomeGrace
	}
	payload := []byte(c.Text)
	if c.Stdin {
		if payload, err = io.ReadAll(io.LimitReader(p.stdin, config.MaxPayloadLimit+1)); err != nil {
			return err
		}
		if len(payload) > config.MaxPayloadLimit {
			return fmt.Errorf("the payload is larger than %d bytes, the maximum for any gateway", config.MaxPayloadLimit)
		}
	}
	ctx, cancel := p.untilSignal()
	defer cancel()
	if c.Timeout != "" {
		var cancelTimeout context.CancelFunc
		ctx, cancelTimeout = context.WithTimeout(ctx, timeout)
		defer cancelTimeout()
	}

	// A sender must not consume its backlog. A reply may arrive behind that, so a command that
	// waits for one asks for a wide window.
	// The command reports each failure itself, and the SDK's advice is for programs.
	o := client.Options{ExplicitAcks: true, Handler: leaveUnacked, MaxUnacked: 1, NoWaitForLog: true, Logger: slog.New(slog.DiscardHandler)}
	var cancelWait context.CancelCauseFunc
	if c.Wait {
		ctx, cancelWait = context.WithCancelCause(ctx)
		defer cancelWait(nil)
		o.MaxUnacked, o.OnNotice = waitWindow, func(n client.Notice) {
			if err := launchFailure(n, c.To); err != nil {
				cancelWait(err)
			}
		}
	}
	conn, to, err := c.connect(ctx, p, c.To, o)
	if err != nil {
		return err
	}
	defer func() {
		closing, cancelClosing := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Second)
		defer cancelClosing()
		_ = conn.Close(closing)
	}()
	if c.Timeout == "" {
		var cancelTimeout context.CancelFunc
		ctx, cancelTimeout = context.WithTimeout(ctx, timeout)
		defer cancelTimeout()
	}
	if c.Wait {
		return c.request(ctx, p, conn, to, payload, options)
	}
	receipt, err := conn.Send(ctx, c.To, payload, options...)
	if receipt.CallsOnly {
		fmt.Fprintf(p.stderr, "gateway: warning: the members of the pool %s take only calls, and do not receive this message; use `%s call`\n", printable(receipt.To), to.name)
	}
	if err != nil {
		return to.explain(err)
	}
	if err := c.printReceipt(p, receipt); err != nil {
		return err
	}
	switch receipt.Outcome {
	case client.OutcomeNacked:
		return fmt.Errorf("the message was nacked: %s", printable(receipt.Reason))
	case client.OutcomeTimedOut:
		return errors.New("the message was not acknowledged in time; it stays stored")
	}
	return nil
}

func (c *sendCmd) printReceipt(p *program, receipt client.Receipt) error {
	if c.Output == "json" {
		return json.NewEncoder(p.stdout).Encode(map[string]any{
			"message_id": receipt.MessageID, "to": receipt.To, "stored": true, "duplicate": receipt.Duplicate,
			"no_consumers": receipt.NoConsumers, "calls_only": receipt.CallsOnly,
			"outcome": receipt.Outcome.String(), "reason": receipt.Reason, "acked": receipt.Acked, "eligible": receipt.Eligible,
		})
	}
	state := receipt.Outcome.String()
	if receipt.Duplicate && receipt.Outcome == client.OutcomeStored {
		state = "stored before"
	}
	_, err := fmt.Fprintf(p.stdout, "%s %s %s\n", state, printable(receipt.MessageID), printable(receipt.To))
	return err
}

// sendTimeout is how long a send waits for its outcome or reply without --timeout.
const sendTimeout = 30 * time.Second

// outcomeGrace lets the gateway report the timeout of a tracked send before the command gives up.
const outcomeGrace = 5 * time.Second

var trackingModes = map[string]func(time.Duration) client.SendOption{"first": client.WithFirst, "all": client.WithAll, "declared": client.WithTracking}

// waitWindow is the largest window that a gateway grants by default.
const waitWindow = 10_000

// request sends a request and prints the reply.
func (c *sendCmd) request(ctx context.Context, p *program, conn *client.Client, to *target, payload []byte, options []client.SendOption) error {
	answer, err := conn.Request(ctx, c.To, payload, options...)
	if failed, ok := errors.AsType[*launchError](context.Cause(ctx)); ok && err != nil {
		return fmt.Errorf("%w\nthe message is stored; %s shows the receiver's launches", failed, p.suggest(gatewayFlags, "tasks list --identity %s", c.To))
	}
	if e, ok := errors.AsType[*client.Error](err); ok && (e.Details["reason"] == "no_consumers" || e.Details["reason"] == "dropped") {
		return err
	}
	if client.CodeOf(err) == client.CodeNoReply {
		return fmt.Errorf("%w\nthe message may be stored and answered later: the reply is then queued for %s, and %s shows it", err, to.who, p.suggest(participantFlags, "connect --as %s", to.who))
	}
	if err != nil {
		return to.explain(err)
	}
	return printMessage(p, answer, c.Output)
}

// launchError reports that the receiver of a message could not be launched.
type launchError struct{ who, why string }

func (e *launchError) Error() string {
	return fmt.Sprintf("%s is offline and could not be launched: %s", printable(e.who), printable(e.why))
}

// launchFailure returns an error if a notice reports the final failure of an identity's launch.
func launchFailure(n client.Notice, identity string) error {
	p, ok := n.(client.Progressed)
	if !ok || p.Progress.Kind != client.TaskProgress || p.Progress.Metadata["task_type"] != create.TypeStart ||
		p.Progress.State != "failed" || p.Progress.Source != identity {
		return nil
	}
	return &launchError{identity, p.Progress.Summary}
}

// leaveUnacked neither acks nor nacks a message.
func leaveUnacked(context.Context, *client.Message) error { return nil }

func (c *sendCmd) options(timeout time.Duration) ([]client.SendOption, error) {
	var options []client.SendOption
	switch t, known := types[c.Type]; {
	case known:
		options = append(options, client.WithType(t))
	case c.Type != "":
		return nil, usagef("unknown --type %s; expected chat, control, tool_call, event, metric or opaque", c.Type)
	case !strings.HasPrefix(c.To, "event::") && !strings.HasPrefix(c.To, "metric::"):
		options = append(options, client.WithType(client.Chat))
	}
	if track, known := trackingModes[c.Track]; known {
		options = append(options, track(min(timeout, time.Hour)))
	} else if c.Track != "" {
		return nil, usagef("unknown --track %s; expected first, all or declared", c.Track)
	}
	if c.MessageID != "" {
		options = append(options, client.WithMessageID(c.MessageID))
	}
	if c.Subject != "" {
		options = append(options, client.WithSubject(c.Subject))
	}
	return options, nil
}
