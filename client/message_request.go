package client

import (
	"context"
	"errors"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
)

// The metadata keys that correlate replies with requests.
const (
	CorrelationID = "correlation-id"
	ReplyTo       = "reply-to"
)

// RequestKey is the metadata key that [WithRequestKey] sets.
const RequestKey = "x-aether-request-key"

// WithRequestKey makes a request to an agent with a state safe to repeat, for example after a timeout. If the same
// user or program has already used the key with this subject, the agent sends its first reply again, and runs no
// handler. Any other receiver only finds the key in the metadata [RequestKey]. The key must not be empty.
//
// The payload of a repeat does not matter. The agent recognises every repeat for ten minutes, and its latest 256
// keys for a day. It has 64 KiB for their replies, and drops a repeat whose reply is gone. It keeps no key for a
// handler that has failed, has returned [Drop] or was read-only.
func WithRequestKey(key string) SendOption { return WithMetadata(map[string]string{RequestKey: key}) }

// CodeNoReply: a Request ended before its reply arrived; the request itself may have
// been stored and processed.
const CodeNoReply Code = "CLIENT_NO_REPLY"

// Request sends a message and waits for the reply, which the receiver sends with
// [Message.Reply]. A handler may call it, because the reply bypasses the handlers, the
// acknowledgement window and the backlog. Request returns the first reply; each
// further one is a [LateReply]. A random correlation id identifies the reply, so any
// principal that saw the request can reply; check Source if that matters. Safe for
// concurrent use.
//
// The error is that of Send if the message was rejected, or has CodeNoReply if ctx
// ended first. A pool without consumers gives CodeNoReply at once, with the detail
// "reason": "no_consumers". So does a receiver's Drop or DeadLetter, with the reason
// "dropped", and a message id that has been used before, with the reason "duplicate".
// Principals without an address cannot make requests.
func (c *Client) Request(ctx context.Context, to string, payload []byte, opts ...SendOption) (*Message, error) {
	msg := &aetherv1.SendMessage{TargetTopic: to}
	address := c.Address()
	if address == "" {
		return nil, refused(CodeInvalidPrincipal, "%s has no address that can receive a reply", c.opts.Identity).at(msg)
	}
	id, answer := c.requests.open()
	defer c.requests.close(id, answer)
	opts = append(opts[:len(opts):len(opts)], WithMetadata(map[string]string{CorrelationID: id, ReplyTo: address}),
		func(s *aetherv1.SendMessage) { s.AwaitReply, s.ReportDrop = true, true })
	p, err := c.SendAsync(ctx, to, payload, opts...)
	if err != nil {
		return nil, err
	}
	var overdue <-chan time.Time
	if c.Handling() {
		overdue = time.After(cycleWarningAfter)
	}
	stored := p.done
	for {
		select {
		case end := <-answer:
			if end.reply == nil {
				return nil, droppedError(end.dropReason, to, p.MessageID)
			}
			return end.reply, nil
		case <-stored:
			if p.receipt.NoConsumers {
				return nil, &Error{
					Code: CodeNoReply, Message: "the pool has no worker and is not durable", Retryable: true,
					To: to, MessageID: p.MessageID, Details: map[string]string{"reason": "no_consumers"},
				}
			}
			if p.err != nil {
				return nil, p.err
			}
			if p.receipt.Dropped && len(answer) == 0 {
				return nil, droppedError(p.receipt.Reason, to, p.MessageID)
			}
			if p.isRepeat {
				return nil, &Error{
					Code: CodeNoReply, To: to, MessageID: p.MessageID, Details: map[string]string{"reason": "duplicate"},
					Message: "the request gets no reply, because an earlier message has used its message id; to repeat a request, use WithRequestKey instead",
				}
			}
			stored = nil
		case <-overdue:
			c.warnOfCycle(to)
		case <-ctx.Done():
			e := &Error{Code: CodeNoReply, Message: "no response: " + ctx.Err().Error(), Retryable: true, cause: ctx.Err()}
			e.To, e.MessageID = to, p.MessageID
			return nil, e
		case <-c.done:
			return nil, c.endError().at(&aetherv1.SendMessage{TargetTopic: to, MessageId: p.MessageID})
		}
	}
}

func droppedError(reason, to, messageID string) *Error {
	return &Error{
		Code: CodeNoReply, Message: "the request was dropped: " + reason,
		To: to, MessageID: messageID, Details: map[string]string{"reason": "dropped"},
	}
}

// cycleWarningAfter is how long a request may wait beside a running handler without a warning.
const cycleWarningAfter = 30 * time.Second

// warnOfCycle logs, at most once in ten minutes, that a handler may be blocking the reply for which it waits.
func (c *Client) warnOfCycle(to string) {
	if !c.Handling() {
		return
	}
	_, due := c.warnings.Allow(loglimit.Rate{Every: 10 * time.Minute}, time.Now(), "cycle")
	if due {
		c.opts.failureLog().Warn("a request has no reply yet, and a message handler is still running; if the receiver sends a request back, "+
			"each waits for the other (docs/build/delivery.md#request-cycles)", "to", to, "waited", cycleWarningAfter)
	}
}

// Reply sends a reply with the message's correlation id and type to the address in its
// [ReplyTo] metadata, or else to its sender. It waits for the receipt as [Client.Send]
// does. The gateway rejects a ReplyTo that is not the sender's own address.
//
// Unless it fails fast, it retries for up to a minute while the log is unavailable,
// because a handler that fails runs again.
//
// A [Client.Request] accepts one reply. To stream an answer, use [Client.Call].
func (m *Message) Reply(ctx context.Context, payload []byte, opts ...SendOption) (Receipt, error) {
	to, id := m.Metadata[ReplyTo], m.Metadata[CorrelationID]
	if to == "" {
		to = m.Source
	}
	if id == "" {
		id = m.ID
	}
	own := []SendOption{WithType(m.Type)}
	if id != "" {
		own = append(own, WithMetadata(map[string]string{CorrelationID: id}))
	}
	if m.client == nil {
		return Receipt{}, refused(CodeInvalidArgument, "this message was not received by a client")
	}
	return m.client.sendReply(ctx, to, payload, append(own, opts...))
}

// A reply is retried every replyRetry during an outage, for up to replyPatience.
const (
	replyRetry    = time.Second
	replyPatience = time.Minute
)

func (c *Client) sendReply(ctx context.Context, to string, payload []byte, opts []SendOption) (Receipt, error) {
	var failed *Error
	failFast := c.opts.FailFast
	opts = append(opts, func(s *aetherv1.SendMessage) {
		failFast = failFast || s.GetSequence() == 0 // see enqueue
		if failed != nil && s.GetMessageId() == "" {
			s.MessageId = failed.MessageID
		}
	})
	for began := time.Now(); ; {
		receipt, err := c.Send(ctx, to, payload, opts...)
		e, ok := errors.AsType[*Error](err)
		if !ok {
			return receipt, err
		}
		if failed != nil && !failed.notStored && e.notStored {
			e = failed // an earlier try may have stored it
		}
		failed = e
		outage := CodeOf(err) == CodeUnavailable || CodeOf(err) == CodePublishFailed
		if !outage || failFast || !SafeToRetry(err) || time.Since(began) >= replyPatience {
			return receipt, failed
		}
		if !delay.Sleep(ctx, replyRetry) {
			return receipt, failed
		}
	}
}
