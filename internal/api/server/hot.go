package server

import (
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Field numbers of the frames that [hotDecoder] decodes.
const (
	// Fields of UpstreamMessage.
	upSend      = 2
	upAck       = 100
	upHeartbeat = 103
	upBatch     = 110

	// Fields of SendMessage.
	sendTarget       = 1
	sendPayload      = 2
	sendType         = 3
	sendAppWorkspace = 5
	sendMessageID    = 100
	sendRequestID    = 101
	sendSubject      = 103
	sendMetadata     = 104
	sendTTL          = 105
	sendAwaitReply   = 106
	sendSequence     = 107
	sendResumesFrom  = 108
	sendReportDrop   = 540

	ackUpTo         = 1 // in DeliveryAck
	heartbeatSentAt = 1 // in Heartbeat
)

// hotDecoder decodes the most frequent frames without reflection: sends, acks and heartbeats, in
// their usual encoding. Every frame that it accepts decodes to the same value as with protobuf. It
// leaves any other frame to protobuf. It reuses its messages, so a frame is valid only until the
// next parse.
type hotDecoder struct {
	frame aetherv1.UpstreamMessage

	sends      aetherv1.UpstreamMessage_Send
	acks       aetherv1.UpstreamMessage_Ack
	heartbeats aetherv1.UpstreamMessage_Heartbeat

	send      aetherv1.SendMessage
	ack       aetherv1.DeliveryAck
	heartbeat aetherv1.Heartbeat

	// The last value of each field that clients tend to repeat, which saves an allocation.
	target, appWorkspace, subject string
}

func newHotDecoder() *hotDecoder {
	h := &hotDecoder{}
	h.sends.Send, h.acks.Ack, h.heartbeats.Heartbeat = &h.send, &h.ack, &h.heartbeat
	return h
}

// forget drops the last frame's payload, which points into the receive buffer, and its metadata.
func (h *hotDecoder) forget() { h.send.Payload, h.send.Metadata = nil, nil }

// parse decodes a frame, or returns nil if protobuf must decode it. The payload of a send points
// into b.
func (h *hotDecoder) parse(b []byte) *aetherv1.UpstreamMessage {
	num, body, n := bytesField(b)
	if n != len(b) || n == 0 {
		return nil
	}
	switch num {
	case upSend:
		if !h.parseSend(body) {
			return nil
		}
		h.frame.Payload = &h.sends
	case upAck:
		at, ok := oneVarint(body, ackUpTo)
		if !ok {
			return nil
		}
		h.ack.UpTo = at
		h.frame.Payload = &h.acks
	case upHeartbeat:
		at, ok := oneVarint(body, heartbeatSentAt)
		if !ok {
			return nil
		}
		h.heartbeat.SentAtMs = int64(at)
		h.frame.Payload = &h.heartbeats
	default:
		return nil
	}
	return &h.frame
}

// isHot reports whether b starts with a field that parse may accept.
func isHot(b []byte) bool {
	switch num, _, _ := bytesField(b); num {
	case upSend, upAck, upHeartbeat:
		return true
	}
	return false
}

// bytesField reads the length-delimited field at the start of b. n is its encoded size, or 0 if
// there is no such field.
func bytesField(b []byte) (num uint64, body []byte, n int) {
	tag, n := uvarint(b)
	if n <= 0 || protowire.Type(tag&7) != protowire.BytesType {
		return 0, nil, 0
	}
	size, m := uvarint(b[n:])
	if m <= 0 || size > uint64(len(b)-n-m) {
		return 0, nil, 0
	}
	at := n + m
	return tag >> 3, b[at : at+int(size)], at + int(size)
}

// uvarint reads a varint. n is less than 1 if b does not start with one.
func uvarint(b []byte) (v uint64, n int) {
	if len(b) > 0 && b[0] < 0x80 {
		return uint64(b[0]), 1
	}
	if len(b) > 1 && b[1] < 0x80 {
		return uint64(b[0]&0x7f) | uint64(b[1])<<7, 2
	}
	return protowire.ConsumeVarint(b)
}

// oneVarint decodes a message whose only field is the given varint. An empty message yields 0.
func oneVarint(b []byte, field uint64) (v uint64, ok bool) {
	if len(b) == 0 {
		return 0, true
	}
	tag, n := uvarint(b)
	if n <= 0 || tag != field<<3|uint64(protowire.VarintType) {
		return 0, false
	}
	v, m := uvarint(b[n:])
	return v, m > 0 && n+m == len(b)
}

func (h *hotDecoder) parseSend(b []byte) bool {
	s := &h.send
	s.Reset()
	for len(b) > 0 {
		tag, n := uvarint(b)
		if n <= 0 {
			return false
		}
		field := tag >> 3
		switch protowire.Type(tag & 7) {
		case protowire.VarintType:
			v, m := uvarint(b[n:])
			if m <= 0 {
				return false
			}
			switch field {
			case sendType:
				s.MessageType = aetherv1.MessageType(int32(v))
			case sendTTL:
				s.TtlMs = int64(v)
			case sendAwaitReply:
				s.AwaitReply = v != 0
			case sendReportDrop:
				s.ReportDrop = v != 0
			case sendSequence:
				s.Sequence = v
			case sendResumesFrom:
				s.ResumesFrom = v
			default:
				return false
			}
			b = b[n+m:]
		case protowire.BytesType:
			_, body, n := bytesField(b)
			if n == 0 || !h.sendField(field, body) {
				return false
			}
			b = b[n:]
		default:
			return false
		}
	}
	return true
}

// sendField decodes a length-delimited field of a send.
func (h *hotDecoder) sendField(field uint64, body []byte) bool {
	s := &h.send
	if field == sendPayload {
		s.Payload = body
		return true
	}
	if field == sendMetadata {
		return h.metadata(body)
	}
	if !utf8.Valid(body) {
		return false
	}
	switch field {
	case sendTarget:
		s.TargetTopic = reuseString(&h.target, body)
	case sendAppWorkspace:
		s.AppWorkspace = reuseString(&h.appWorkspace, body)
	case sendSubject:
		s.Subject = reuseString(&h.subject, body)
	case sendMessageID:
		s.MessageId = string(body)
	case sendRequestID:
		s.RequestId = string(body)
	default:
		return false
	}
	return true
}

// maxReusedString bounds the length of a string that reuseString retains.
const maxReusedString = 512

// reuseString converts b to a string. It returns *last if that is equal, without allocating.
func reuseString(last *string, b []byte) string {
	if *last == string(b) {
		return *last
	}
	text := string(b)
	if len(text) <= maxReusedString {
		*last = text
	}
	return text
}

// maxHotEntries bounds the metadata that is decoded without a measure of its memory.
const maxHotEntries = 1024

// metadata decodes one entry of a send's metadata map.
func (h *hotDecoder) metadata(b []byte) bool {
	var key, value []byte
	for len(b) > 0 {
		field, body, n := bytesField(b)
		switch {
		case n == 0 || !utf8.Valid(body):
			return false
		case field == 1:
			key = body
		case field == 2:
			value = body
		default:
			return false
		}
		b = b[n:]
	}
	if len(h.send.Metadata) == maxHotEntries {
		return false
	}
	if h.send.Metadata == nil {
		h.send.Metadata = map[string]string{}
	}
	h.send.Metadata[string(key)] = string(value)
	return true
}
