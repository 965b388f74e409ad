//go:build integration

package rabbitmq

import (
	"bytes"
	"testing"
)

func FuzzReadTune(f *testing.F) {
	f.Add([]byte("\x00\x00\x00\x0c\x00\x14\x00\x01\x00\x02\x00\x00\x00\x00\x00\x3c"))
	f.Add([]byte("\x00\x00\x00\x0c\x00\x14\x00\x01\x00\x00\x00\x00\x00\x00\x00\x3c"))
	f.Add([]byte("\x00\x00\x00\x04\x00\x14\x00\x01"))
	f.Add([]byte("HTTP/1.1 400 Bad Request\r\n"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if frame, err := readTune(bytes.NewReader(data)); err == nil && (frame <= 0 || frame > frameMax) {
			t.Errorf("frame size %d", frame)
		}
	})
}
