package journal

import (
	"errors"
	"testing"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func FuzzDecode(f *testing.F) {
	f.Add([]byte("\x0a\x04\x0a\x02\x08\x04\x12\x03\x0a\x01a"))
	f.Add([]byte("\x0a\x04\x0a\xff"))
	f.Add([]byte("\x0a\x02\x0a\x00"))
	f.Fuzz(func(t *testing.T, encoded []byte) {
		change, err := decode(encoded, 1<<10)
		if _, typed := errors.AsType[*wireerr.Error](err); err != nil && !typed {
			t.Fatalf("the error %v has no code", err)
		}
		if entries := len(change.GetRecord().GetEntries()); err == nil && (entries == 0 || entries > maxEntries) {
			t.Fatalf("a change with %d entries has passed", entries)
		}
	})
}
