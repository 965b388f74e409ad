package server

import (
	"errors"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/aether-gateway/gateway/internal/api/session"
)

// malformed extracts the request id and the cause from a frame that did not decode, as far as
// possible. The usual cause is invalid UTF-8 in a string, which leaves the other fields readable.
func malformed(b []byte, cause error) *session.MalformedError {
	e := &session.MalformedError{TooLarge: errors.Is(cause, errTooManyElements)}
	number, _, _ := protowire.ConsumeTag(b)
	if _, isSend := field(b, upSend); isSend {
		number = upSend
	}
	request, ok := field(b, number)
	if !ok || !isPayload(number) {
		return e
	}
	if target, ok := field(request, sendTarget); ok && number == upSend && !utf8.Valid(target) {
		e.Topic = true
	}
	if f := upstream.Fields().ByNumber(number).Message().Fields().ByName("request_id"); f != nil {
		if id, ok := field(request, f.Number()); ok && utf8.Valid(id) {
			e.RequestID = string(id)
		}
	}
	return e
}

// field returns the last value of a length-delimited field.
func field(b []byte, want protowire.Number) (value []byte, ok bool) {
	for len(b) > 0 {
		num, typ, n := protowire.ConsumeTag(b)
		if n < 0 {
			return nil, false
		}
		b = b[n:]
		n = protowire.ConsumeFieldValue(num, typ, b)
		if n < 0 {
			return nil, false
		}
		if num == want && typ == protowire.BytesType {
			value, _ = protowire.ConsumeBytes(b)
			ok = true
		}
		b = b[n:]
	}
	return value, ok
}
