package envelope

import "google.golang.org/protobuf/encoding/protowire"

// Field numbers of aether.v1.IncomingMessage, and of the frame's oneof.
const (
	frameMessage = 1 // DownstreamMessage.msg

	frameSource      = 1
	framePayload     = 2
	frameType        = 3
	frameWorkspace   = 4
	frameOnBehalf    = 5
	frameMessageID   = 100
	frameTimestamp   = 101
	frameTopic       = 102
	frameDeliveryID  = 103
	frameRedelivered = 104
	frameSubject     = 105
	frameMetadata    = 106
	framePosition    = 107
	frameFailed      = 108
	frameKey         = 270
	frameRoles       = 390
	frameFirstStored = 620
)

// Delivery holds the fields of a frame that do not come from the envelope.
type Delivery struct {
	// ID is the delivery id, or 0 if the delivery takes no ack.
	ID uint64
	// Position is written only if Known is set, because 0 is a valid position.
	Position    uint64
	Known       bool
	Redelivered bool // a replayed message gets the flag too
	// Failed is the number of earlier attempts that failed.
	Failed uint32
}

// AppendFrame appends the encoded aether.v1.DownstreamMessage that carries v.
func (v *View) AppendFrame(dst []byte, d Delivery) []byte {
	dst = appendTag(dst, frameMessage, bytesType)
	dst = appendLength(dst, v.messageSize(d))
	dst = appendBytes(dst, frameSource, v.Source)
	dst = appendBytes(dst, framePayload, v.Payload)
	dst = appendVarint(dst, frameType, uint64(int64(v.Type)))
	dst = appendBytes(dst, frameWorkspace, v.Workspace)
	dst = appendBytes(dst, frameOnBehalf, v.OnBehalf)
	dst = appendBytes(dst, frameMessageID, v.MessageID)
	dst = appendVarint(dst, frameTimestamp, uint64(v.TimestampMS))
	dst = appendBytes(dst, frameTopic, v.Topic)
	dst = appendVarint(dst, frameDeliveryID, d.ID)
	if d.Redelivered || v.Replayed {
		dst = appendVarint(dst, frameRedelivered, 1)
	}
	dst = appendBytes(dst, frameSubject, v.Subject)
	if v.hasMetadata {
		dst = v.appendRepeated(dst, fieldMetadata, frameMetadata)
	}
	if d.Known {
		dst = protowire.AppendVarint(appendTag(dst, framePosition, varintType), d.Position)
	}
	dst = appendVarint(dst, frameFailed, uint64(d.Failed))
	dst = appendBytes(dst, frameKey, v.explicitKey())
	if v.rolesSize > 0 {
		dst = v.appendRepeated(dst, fieldRoles, frameRoles)
	}
	return appendVarint(dst, frameFirstStored, uint64(v.FirstStoredMS))
}

// FrameSize returns the number of bytes that AppendFrame appends.
func (v *View) FrameSize(d Delivery) int {
	return sizeTag(frameMessage) + sizeLength(v.messageSize(d))
}

func (v *View) messageSize(d Delivery) int {
	n := sizeBytes(frameSource, v.Source) +
		sizeBytes(framePayload, v.Payload) +
		sizeVarint(frameType, uint64(int64(v.Type))) +
		sizeBytes(frameWorkspace, v.Workspace) +
		sizeBytes(frameOnBehalf, v.OnBehalf) +
		sizeBytes(frameMessageID, v.MessageID) +
		sizeVarint(frameTimestamp, uint64(v.TimestampMS)) +
		sizeBytes(frameTopic, v.Topic) +
		sizeVarint(frameDeliveryID, d.ID) +
		sizeBytes(frameSubject, v.Subject) +
		sizeVarint(frameFailed, uint64(d.Failed)) +
		sizeBytes(frameKey, v.explicitKey()) +
		sizeVarint(frameFirstStored, uint64(v.FirstStoredMS)) +
		v.metadataSize + int(v.rolesSize)
	if d.Redelivered || v.Replayed {
		n += sizeVarint(frameRedelivered, 1)
	}
	if d.Known {
		n += sizeTag(framePosition) + protowire.SizeVarint(d.Position)
	}
	return n
}

// appendRepeated copies the entries of a map or a list. The envelope and the frame differ only in the
// field number.
func (v *View) appendRepeated(dst []byte, field protowire.Number, frameField uint32) []byte {
	b := v.raw
	for len(b) > 0 {
		num, typ, n := protowire.ConsumeTag(b)
		if n < 0 {
			return dst
		}
		b = b[n:]
		m := protowire.ConsumeFieldValue(num, typ, b)
		if m < 0 {
			return dst
		}
		if num == field && typ == protowire.BytesType {
			entry, _ := protowire.ConsumeBytes(b)
			dst = appendLength(appendTag(dst, frameField, bytesType), len(entry))
			dst = append(dst, entry...)
		}
		b = b[m:]
	}
	return dst
}
