package router

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// answer says what an answer belongs to.
type answer struct {
	requestID, messageID, topic string
	to                          func(frame []byte) // where it goes; nil: into the mailbox
}

func (a answer) name(e *wireerr.Error) *wireerr.Error {
	if a.messageID != "" {
		e = e.With("message_id", a.messageID)
	}
	return e.With("topic", a.topic)
}

// settle answers a send whose outcome is known.
func (s *Sender) settle(a answer, outcome streams.Outcome, duplicate, silent bool) {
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
			var frame [receiptSize]byte // of most; it stays on the stack
			s.reply(appendReceipt(frame[:0], a.requestID, a.messageID, duplicate))
		}
	case streams.NotStored:
		s.r.stats.Failed.Add(1)
		s.refuse(a, a.name(wireerr.New(wireerr.Unavailable, "the log was unavailable; the message is not stored")))
	case streams.Unknown:
		s.r.stats.Failed.Add(1)
		s.refuse(a, a.name(wireerr.New(wireerr.PublishFailed,
			"the log did not confirm the message in time; retry with the same message_id")))
	}
}

// storedWithoutConsumers answers a send that no worker will receive. No lock is held.
func (s *Sender) storedWithoutConsumers(a answer) {
	s.r.stats.Stored.Add(1)
	if s.onResult != nil {
		s.onResult(a, Result{NoConsumers: true})
		return
	}
	s.giveReceipt(a, &aetherv1.SendReceipt{Status: aetherv1.SendReceipt_STATUS_STORED, NoConsumers: true})
}

func (s *Sender) reply(frame []byte) {
	if !s.box.Reply(frame) {
		s.overflow()
	}
}

// give hands an answer to whoever it is for.
func (s *Sender) give(a answer, frame []byte) {
	if a.to != nil {
		a.to(frame)
		return
	}
	s.reply(frame)
}

// giveReceipt completes a receipt with the ids of its send, and passes it to the sender.
func (s *Sender) giveReceipt(a answer, r *aetherv1.SendReceipt) {
	r.RequestId, r.MessageId = a.requestID, a.messageID
	frame, err := proto.Marshal(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Receipt{Receipt: r}})
	if err == nil { // only invalid UTF-8 fails, and every text has been validated
		s.give(a, frame)
	}
}

func (s *Sender) refuse(a answer, e *wireerr.Error) {
	if s.onResult != nil {
		s.onResult(a, Result{Err: e})
		return
	}
	s.give(a, ErrorFrame(a.requestID, e))
}

// ErrorFrame encodes the frame that tells a client of an error.
func ErrorFrame(requestID string, e *wireerr.Error) []byte {
	frame, err := proto.Marshal(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Error{Error: &aetherv1.ErrorResponse{
		Code: string(e.Code), Message: e.Message, Retryable: e.Retryable, RetryAfterMs: e.RetryAfterMillis(),
		RequestId: requestID, Details: e.Details,
	}}})
	if err != nil {
		// Only invalid UTF-8 can fail, and every text in it has been checked.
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

// appendReceipt encodes a DownstreamMessage with a STORED receipt; there is
// one for nearly every message.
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
