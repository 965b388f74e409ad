package client

import (
	"bytes"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Field numbers of the frames that the SDK decodes itself.
const (
	// Of DownstreamMessage.
	downMessage = 1
	downReceipt = 100
	downBatch   = 110

	// Of IncomingMessage.
	messageSource    = 1
	messagePayload   = 2
	messageType      = 3
	messageWorkspace = 4
	messageID        = 100
	messageTimestamp = 101
	messageTopic     = 102
	messageDelivery  = 103
	messageSubject   = 105
	messagePosition  = 107

	// Of SendReceipt.
	receiptRequestID = 1
	receiptMessageID = 2
	receiptStatus    = 3
)

// decoder reuses the structs of deliveries and receipts, which are valid until the next frame. Their
// strings and payloads stay valid.
type decoder struct {
	observed   bool // see [Options.observed]
	deliveries slab[struct {
		frame    aetherv1.DownstreamMessage
		kind     aetherv1.DownstreamMessage_Msg
		message  aetherv1.IncomingMessage
		position uint64
	}]
	receipts slab[struct {
		frame   aetherv1.DownstreamMessage
		kind    aetherv1.DownstreamMessage_Receipt
		receipt aetherv1.SendReceipt
	}]
}

// slab hands out zero values, and reuses up to batchFrames of them after a reset.
type slab[T any] []T

func (s *slab[T]) take() *T {
	if len(*s) == cap(*s) {
		*s = make([]T, 0, min(2*cap(*s)+1, batchFrames))
	}
	*s = (*s)[:len(*s)+1]
	return &(*s)[len(*s)-1]
}

func (s *slab[T]) reset() {
	clear(*s)
	*s = (*s)[:0]
}

// decodeFrame decodes a batch, a plain delivery or a plain receipt as protobuf does, with
// few allocations. It reports false, and leaves frame unchanged, if b is anything else.
func (d *decoder) decodeFrame(b []byte, frame *aetherv1.DownstreamMessage) bool {
	if !d.observed {
		d.deliveries.reset()
		d.receipts.reset()
	}
	if one := d.decodePlain(b, nil); one != nil {
		frame.Reset()
		frame.Payload = one.Payload
		return true
	}
	var batch []*aetherv1.DownstreamMessage
	var last *aetherv1.IncomingMessage
	for f := (field{rest: b}); len(f.rest) > 0; {
		if !f.next() || f.tag != delimited(downBatch) {
			return false
		}
		one := d.decodePlain(f.bytes, last)
		if one == nil {
			one = new(aetherv1.DownstreamMessage)
			if proto.Unmarshal(f.bytes, one) != nil {
				return false
			}
		}
		if m := one.GetMsg(); m != nil {
			last = m
		}
		if batch == nil {
			batch = make([]*aetherv1.DownstreamMessage, 0, batchFrames)
		}
		batch = append(batch, one)
	}
	frame.Reset()
	frame.Batch = batch
	return true
}

// decodePlain returns a delivery or a receipt, or nil if the frame needs protobuf. A
// delivery shares equal strings with last, which may be nil.
func (d *decoder) decodePlain(b []byte, last *aetherv1.IncomingMessage) *aetherv1.DownstreamMessage {
	f := field{rest: b}
	if !f.next() || len(f.rest) > 0 {
		return nil
	}
	switch f.tag {
	case delimited(downMessage):
		return d.decodeDelivery(f.bytes, last)
	case delimited(downReceipt):
		return d.decodeReceipt(f.bytes)
	}
	return nil
}

func (d *decoder) decodeDelivery(b []byte, last *aetherv1.IncomingMessage) *aetherv1.DownstreamMessage {
	all := d.deliveries.take()
	m := &all.message
	var payload []byte
	for f := (field{rest: b}); len(f.rest) > 0; {
		ok := f.next()
		switch f.tag {
		case delimited(messageSource):
			ok = ok && f.text(&m.SourceTopic, last.GetSourceTopic())
		case delimited(messagePayload):
			payload = f.bytes
		case varint(messageType):
			m.MessageType = aetherv1.MessageType(f.number)
		case delimited(messageWorkspace):
			ok = ok && f.text(&m.Workspace, last.GetWorkspace())
		case delimited(messageID):
			ok = ok && f.text(&m.MessageId, "")
		case varint(messageTimestamp):
			m.TimestampMs = int64(f.number)
		case delimited(messageTopic):
			ok = ok && f.text(&m.Topic, last.GetTopic())
		case varint(messageDelivery):
			m.DeliveryId = f.number
		case delimited(messageSubject):
			ok = ok && f.text(&m.Subject, last.GetSubject())
		case varint(messagePosition):
			all.position, m.Position = f.number, &all.position
		default:
			ok = false
		}
		if !ok {
			return nil
		}
	}
	if len(payload) > 0 {
		m.Payload = bytes.Clone(payload)
	}
	all.kind.Msg, all.frame.Payload = m, &all.kind
	return &all.frame
}

func (d *decoder) decodeReceipt(b []byte) *aetherv1.DownstreamMessage {
	all := d.receipts.take()
	r := &all.receipt
	for f := (field{rest: b}); len(f.rest) > 0; {
		ok := f.next()
		switch f.tag {
		case delimited(receiptRequestID):
			ok = ok && f.text(&r.RequestId, "")
		case delimited(receiptMessageID):
			ok = ok && f.text(&r.MessageId, "")
		case varint(receiptStatus):
			r.Status = aetherv1.SendReceipt_Status(f.number)
		default:
			ok = false
		}
		if !ok {
			return nil
		}
	}
	all.kind.Receipt, all.frame.Payload = r, &all.kind
	return &all.frame
}

// field walks through the fields of an encoded message.
type field struct {
	rest   []byte
	tag    uint64
	number uint64 // of a varint field
	bytes  []byte // of a length-delimited field
}

func varint(number uint64) uint64    { return number<<3 | uint64(protowire.VarintType) }
func delimited(number uint64) uint64 { return number<<3 | uint64(protowire.BytesType) }

// next reads a field. It reports false unless that is a valid varint or length-delimited one.
func (f *field) next() bool {
	var n int
	f.tag, n = protowire.ConsumeVarint(f.rest)
	if n < 0 {
		return false
	}
	value := f.rest[n:]
	switch protowire.Type(f.tag & 7) {
	case protowire.VarintType:
		f.number, n = protowire.ConsumeVarint(value)
	case protowire.BytesType:
		f.bytes, n = protowire.ConsumeBytes(value)
	default:
		return false
	}
	if n < 0 {
		return false
	}
	f.rest = value[n:]
	return true
}

// text stores the field in s, without a copy if it equals known. It reports whether the
// field is valid UTF-8.
func (f *field) text(s *string, known string) bool {
	if string(f.bytes) == known {
		*s = known
		return true
	}
	*s = string(f.bytes)
	return utf8.Valid(f.bytes)
}
