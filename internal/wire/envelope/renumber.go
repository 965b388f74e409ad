package envelope

import "google.golang.org/protobuf/encoding/protowire"

// Renumber appends a frame from [View.AppendFrame] with another delivery id, for ids that are
// assigned at write time. It appends any other frame unchanged.
func Renumber(dst, frame []byte, id uint64) []byte {
	body, ok := messageBody(frame)
	if !ok {
		return append(dst, frame...)
	}
	from, to := len(body), len(body) // the span of the id field
	for at := 0; at < len(body); {
		num, typ, n := protowire.ConsumeTag(body[at:])
		if n < 0 {
			return append(dst, frame...)
		}
		m := protowire.ConsumeFieldValue(num, typ, body[at+n:])
		if m < 0 {
			return append(dst, frame...)
		}
		if num == frameDeliveryID {
			from, to = at, at+n+m
			break
		}
		at += n + m
	}
	dst = appendTag(dst, frameMessage, bytesType)
	dst = appendLength(dst, len(body)-(to-from)+sizeVarint(frameDeliveryID, id))
	dst = append(dst, body[:from]...)
	dst = appendVarint(dst, frameDeliveryID, id)
	return append(dst, body[to:]...)
}

// messageBody returns the message of a frame that has no other field.
func messageBody(frame []byte) ([]byte, bool) {
	num, typ, n := protowire.ConsumeTag(frame)
	if n < 0 || num != frameMessage || typ != protowire.BytesType {
		return nil, false
	}
	body, m := protowire.ConsumeBytes(frame[n:])
	return body, m >= 0 && n+m == len(frame)
}
