package client

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The metadata keys by which answers find their requests.
const (
	CorrelationID = "correlation-id"
	ReplyTo       = "reply-to"
)

// CodeNoReply: a Request ended before its answer came; the request itself may
// have been stored and processed.
const CodeNoReply Code = "CLIENT_NO_REPLY"

// Request sends a message and waits for the answer, which the receiver sends by
// [Message.Reply]. It may be called from a handler: the answer waits neither for
// handlers, nor for the window or the backlog. Only the first answer counts; each
// further one is a [LateReply]. An answer is recognised by a random number that only those know who
// saw the request; look at its Source where it matters who answered. Safe for
// concurrent use.
//
// The error is that of Send if the message was refused, or has CodeNoReply if ctx
// ended first. A pool without consumers gives CodeNoReply at once, with the detail
// "reason": "no_consumers". Kinds of principals that nothing can address cannot make requests.
func (c *Client) Request(ctx context.Context, to string, payload []byte, opts ...SendOption) (*Message, error) {
	msg := &aetherv1.SendMessage{TargetTopic: to}
	address := c.Address()
	if address == "" {
		return nil, refused(CodeInvalidPrincipal, "%s has no address to which an answer could come", c.opts.Identity).at(msg)
	}
	if !c.Session().Extended {
		return nil, refused(CodeInvalidPrincipal, "this gateway does not carry the metadata by which answers are recognised").at(msg)
	}
	id, answer := c.requests.open()
	defer c.requests.close(id, answer)
	opts = append(opts[:len(opts):len(opts)], WithMetadata(map[string]string{CorrelationID: id, ReplyTo: address}),
		func(s *aetherv1.SendMessage) { s.AwaitReply = true })
	p, err := c.SendAsync(ctx, to, payload, opts...)
	if err != nil {
		return nil, err
	}
	stored := p.done
	for {
		select {
		case m := <-answer:
			return m, nil
		case <-stored:
			if p.err != nil {
				return nil, p.err
			}
			if p.receipt.NoConsumers {
				return nil, &Error{
					Code: CodeNoReply, Message: "the pool has no worker and is not durable", Retryable: true,
					To: to, MessageID: p.MessageID, Details: map[string]string{"reason": "no_consumers"},
				}
			}
			stored = nil
		case <-ctx.Done():
			e := &Error{Code: CodeNoReply, Message: "no answer: " + ctx.Err().Error(), Retryable: true, cause: ctx.Err()}
			e.To, e.MessageID = to, p.MessageID
			return nil, e
		case <-c.done:
			return nil, c.endError().at(&aetherv1.SendMessage{TargetTopic: to, MessageId: p.MessageID})
		}
	}
}

// Reply answers a message: to the address in its metadata under [ReplyTo], or
// else to its sender, with its correlation id and type. It waits for the receipt
// as [Client.Send] does. ReplyTo is chosen by the sender; where an answer must
// go to nobody but the verified sender, Send to m.Source instead.
//
// A [Client.Request] takes one answer. To stream, Send the parts to m.Source.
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
		return Receipt{}, refused(CodeInvalidArgument, "this message did not come through a client")
	}
	return m.client.Send(ctx, to, payload, append(own, opts...)...)
}
