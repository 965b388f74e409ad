package client

import (
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Field numbers of the frames that the SDK encodes itself.
const (
	// Of UpstreamMessage.
	upSend  = 2
	upBatch = 110

	// Of SendMessage.
	sendTopic     = 1
	sendPayload   = 2
	sendType      = 3
	sendMessageID = 100
	sendRequestID = 101
	sendSubject   = 103
	sendSequence  = 107
)

// frameSize returns the encoded size of a frame. It measures a plain send itself, at a quarter of protobuf's cost.
func frameSize(frame *aetherv1.UpstreamMessage) int {
	if m := plainSend(frame); m != nil {
		return protowire.SizeTag(upSend) + protowire.SizeBytes(sendSize(m))
	}
	if !onlyBatch(frame) {
		return proto.Size(frame)
	}
	size := 0
	for _, one := range frame.Batch {
		size += protowire.SizeTag(upBatch) + protowire.SizeBytes(frameSize(one))
	}
	return size
}

// appendFrame encodes a frame as protobuf does.
func appendFrame(dst []byte, frame *aetherv1.UpstreamMessage) (_ []byte, err error) {
	if !onlyBatch(frame) {
		if m := plainSend(frame); m != nil && validSend(m) {
			return appendSend(dst, m, sendSize(m)), nil
		}
		return proto.MarshalOptions{}.MarshalAppend(dst, frame)
	}
	for _, one := range frame.Batch {
		dst = protowire.AppendVarint(dst, delimited(upBatch))
		if m := plainSend(one); m != nil && validSend(m) {
			size := sendSize(m)
			dst = protowire.AppendVarint(dst, uint64(protowire.SizeTag(upSend)+protowire.SizeBytes(size)))
			dst = appendSend(dst, m, size)
			continue
		}
		dst = protowire.AppendVarint(dst, uint64(proto.Size(one)))
		if dst, err = (proto.MarshalOptions{UseCachedSize: true}).MarshalAppend(dst, one); err != nil {
			return nil, err
		}
	}
	return dst, nil
}

func onlyBatch(frame *aetherv1.UpstreamMessage) bool {
	return len(frame.GetBatch()) > 0 && frame.Payload == nil && len(frame.ActiveExtensions) == 0 && !hasUnknown(frame)
}

// plainSend returns the send of a frame that has no other fields than those of
// [appendSend], or else nil.
func plainSend(frame *aetherv1.UpstreamMessage) *aetherv1.SendMessage {
	m := frame.GetSend()
	if m == nil || len(frame.Batch) > 0 || len(frame.ActiveExtensions) > 0 ||
		m.Authorization != nil || m.Tracking != nil || len(m.Metadata) > 0 || m.AppWorkspace != "" ||
		m.TtlMs != 0 || m.AwaitReply || m.ReportDrop || m.ResumesFrom != 0 || m.AgentScopedId || m.Hops != 0 || hasUnknown(frame) || hasUnknown(m) {
		return nil
	}
	return m
}

func hasUnknown(m proto.Message) bool { return len(m.ProtoReflect().GetUnknown()) > 0 }

func validSend(m *aetherv1.SendMessage) bool {
	return utf8.ValidString(m.TargetTopic) && utf8.ValidString(m.MessageId) && utf8.ValidString(m.RequestId) && utf8.ValidString(m.Subject)
}

func sendSize(m *aetherv1.SendMessage) int {
	return sizeDelimited(sendTopic, len(m.TargetTopic)) + sizeDelimited(sendPayload, len(m.Payload)) +
		sizeVarint(sendType, uint64(m.MessageType)) + sizeDelimited(sendMessageID, len(m.MessageId)) +
		sizeDelimited(sendRequestID, len(m.RequestId)) + sizeDelimited(sendSubject, len(m.Subject)) +
		sizeVarint(sendSequence, m.Sequence)
}

// appendSend encodes the frame of a plain send, whose [sendSize] is size.
func appendSend(dst []byte, m *aetherv1.SendMessage, size int) []byte {
	dst = protowire.AppendVarint(protowire.AppendVarint(dst, delimited(upSend)), uint64(size))
	dst = appendDelimited(dst, sendTopic, m.TargetTopic)
	dst = appendDelimited(dst, sendPayload, m.Payload)
	dst = appendVarint(dst, sendType, uint64(m.MessageType))
	dst = appendDelimited(dst, sendMessageID, m.MessageId)
	dst = appendDelimited(dst, sendRequestID, m.RequestId)
	dst = appendDelimited(dst, sendSubject, m.Subject)
	return appendVarint(dst, sendSequence, m.Sequence)
}

func sizeDelimited(number protowire.Number, length int) int {
	if length == 0 {
		return 0
	}
	return protowire.SizeTag(number) + protowire.SizeBytes(length)
}

func sizeVarint(number protowire.Number, value uint64) int {
	if value == 0 {
		return 0
	}
	return protowire.SizeTag(number) + protowire.SizeVarint(value)
}

func appendDelimited[T string | []byte](dst []byte, number uint64, value T) []byte {
	if len(value) == 0 {
		return dst
	}
	dst = protowire.AppendVarint(protowire.AppendVarint(dst, delimited(number)), uint64(len(value)))
	return append(dst, value...)
}

func appendVarint(dst []byte, number, value uint64) []byte {
	if value == 0 {
		return dst
	}
	return protowire.AppendVarint(protowire.AppendVarint(dst, varint(number)), value)
}
