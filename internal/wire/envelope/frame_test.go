package envelope_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// A length may be encoded in more bytes than it needs. The frame must still match FrameSize,
// or the receiver would misread all later frames.
func TestNonMinimalLengthEncoding(t *testing.T) {
	t.Parallel()
	raw := []byte{5<<3 | 2, 0x83, 0x80, 0x00, 0x0a, 0x01, 'k'}
	var v envelope.View
	if err := v.Parse(raw); err != nil {
		t.Fatal(err)
	}
	d := envelope.Delivery{ID: 1}
	if frame := v.AppendFrame(nil, d); len(frame) != v.FrameSize(d) {
		t.Fatalf("the frame has %d bytes, FrameSize is %d", len(frame), v.FrameSize(d))
	}
}
