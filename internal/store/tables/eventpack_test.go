//go:build integration

package tables

import (
	"bytes"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func FuzzUnpack(f *testing.F) {
	f.Add([]byte("\x00\x02\x00\x01\x00\x00\x00\x03\x00\x09abc"))
	f.Add([]byte("\x00\x02\x00\x04\x00\x00\x00\x03\x00\x09abc"))
	f.Add([]byte("\x00\x09a"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if events, err := eventsOf(store.TaskEvent{Kind: kindOpening, Data: data}); err == nil && len(events) <= openingStatuses {
			t.Errorf("the opening %q has no piece", data)
		}
		events, err := unpack(store.TaskEvent{Data: data, At: time.UnixMilli(1e12)})
		if first := packHead + packEntry; err == nil && !bytes.Equal(pack(events)[first:], data[first:]) {
			t.Errorf("%q becomes %q", data, pack(events))
		}
	})
}
