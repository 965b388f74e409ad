package router

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// receiptRef identifies the send that a receipt or an error answers.
type receiptRef struct {
	requestID, messageID, topic string
	to                          func(frame []byte) // nil: the mailbox
	order                       sendOrder
}

func (a receiptRef) annotate(e *wireerr.Error) *wireerr.Error {
	if a.messageID != "" {
		e = e.With("message_id", a.messageID)
	}
	return e.With("topic", a.topic)
}

// settle answers a send whose outcome is known.
func (s *Sender) settle(a receiptRef, outcome streams.Outcome, duplicate, silent bool) {
	switch outcome {
	case streams.Stored:
		s.r.stats.Stored.Add(1)
		if s.onResult != nil {
			s.onResult(a, Result{Duplicate: duplicate})
			return
		}
		if a.requestID != "" && !silent {
			if a.to != nil {
				a.to(appendReceipt(nil, a.requestID, a.messageID, duplicate))
				return
			}
			var frame [receiptSize]byte // fits most receipts, and stays on the stack
			s.reply(appendReceipt(frame[:0], a.requestID, a.messageID, duplicate))
		}
	case streams.NotStored:
		s.r.stats.Failed.Add(1)
		s.fail(a, a.annotate(s.throttle(a.order, errNotStored())))
	case streams.Unknown:
		s.r.stats.Failed.Add(1)
		s.fail(a, a.annotate(s.throttle(a.order, errUnconfirmed("the log did not confirm the message in time"))))
	}
}

// storedWithoutConsumers answers a send that no connected worker will receive. If the pool discards the
// job and no receipt can report that, the send fails. No lock is held.
func (s *Sender) storedWithoutConsumers(a receiptRef, it *pending) {
	s.r.stats.Stored.Add(1)
	switch {
	case s.onResult == nil && a.requestID != "":
		s.sendReceipt(a, &aetherv1.SendReceipt{Status: aetherv1.SendReceipt_STATUS_STORED, NoConsumers: it.noConsumers, CallsOnly: it.callsOnly})
	case it.noConsumers:
		e := wireerr.New(wireerr.NotFound, "the pool %s has no worker and is not durable; connect a worker first", a.topic)
		s.fail(a, a.annotate(e.With("reason", "no_consumers")))
	case s.onResult != nil:
		s.onResult(a, Result{})
	}
}

func (s *Sender) reply(frame []byte) {
	if !s.box.Reply(frame) {
		s.overflow()
	}
}

// sendFrame passes a receipt or an error to its destination.
func (s *Sender) sendFrame(a receiptRef, frame []byte) {
	if a.to != nil {
		a.to(frame)
		return
	}
	s.reply(frame)
}

// sendReceipt completes a receipt with the ids of its send, and passes it to the sender.
func (s *Sender) sendReceipt(a receiptRef, r *aetherv1.SendReceipt) {
	r.RequestId, r.MessageId = a.requestID, a.messageID
	frame, err := proto.Marshal(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Receipt{Receipt: r}})
	if err == nil { // only invalid UTF-8 fails, and every text has been validated
		s.sendFrame(a, frame)
	}
}

func (s *Sender) fail(a receiptRef, e *wireerr.Error) {
	if s.onResult != nil {
		s.onResult(a, Result{Err: e})
		return
	}
	if a.to == nil && s.leaveToResend() {
		return
	}
	s.r.opts.Refusals.Add(e.Code)
	s.sendFrame(a, ErrorFrame(a.requestID, e))
}

// ErrorFrame encodes an error for a client.
func ErrorFrame(requestID string, e *wireerr.Error) []byte {
	frame, err := proto.Marshal(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Error{Error: &aetherv1.ErrorResponse{
		Code: string(e.Code), Message: e.Message, Retryable: e.Retryable, RetryAfterMs: e.RetryAfterMillis(),
		RequestId: requestID, Details: e.Details,
	}}})
	if err != nil {
		// Only invalid UTF-8 fails, and every text has been validated.
		return nil
	}
	return frame
}

// Field numbers of a receipt frame.
const (
	fieldReceipt   = 100 // DownstreamMessage.receipt
	fieldRequestID = 1
	fieldMessageID = 2
	fieldStatus    = 3
	fieldDuplicate = 5
)

const receiptSize = 192

// appendReceipt encodes a DownstreamMessage with a STORED receipt. It avoids proto.Marshal, because
// nearly every message has one.
func appendReceipt(dst []byte, requestID, messageID string, duplicate bool) []byte {
	size := 2 + protowire.SizeBytes(len(requestID)) + protowire.SizeBytes(len(messageID)) + 2
	if duplicate {
		size += 2
	}
	dst = protowire.AppendTag(dst, fieldReceipt, protowire.BytesType)
	dst = protowire.AppendVarint(dst, uint64(size))
	dst = protowire.AppendTag(dst, fieldRequestID, protowire.BytesType)
	dst = protowire.AppendString(dst, requestID)
	dst = protowire.AppendTag(dst, fieldMessageID, protowire.BytesType)
	dst = protowire.AppendString(dst, messageID)
	dst = protowire.AppendTag(dst, fieldStatus, protowire.VarintType)
	dst = protowire.AppendVarint(dst, uint64(aetherv1.SendReceipt_STATUS_STORED))
	if duplicate {
		dst = protowire.AppendTag(dst, fieldDuplicate, protowire.VarintType)
		dst = protowire.AppendVarint(dst, 1)
	}
	return dst
}
