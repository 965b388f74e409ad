package backlog_test

import (
	"bytes"
	"math"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/router/backlog"
)

var storedSegment = []byte{10, 20, 0, 4, 1, 30, 42}

// The bytes are a stored format.
func TestSegmentsKeepTheirEncoding(t *testing.T) {
	t.Parallel()
	want := []backlog.Message{{Position: 5, TimeMS: 10}, {Position: 7, TimeMS: 9, ExpiresMS: 30, Era: 3, Duplicate: true}}
	s := backlog.Encode(alice, []backlog.Sized{{Message: want[0]}, {Message: want[1]}})
	if !bytes.Equal(s.Data, storedSegment) || s.Address != alice || s.First != 5 || s.Last != 7 || s.Messages != 2 {
		t.Errorf("encoded as %+v, want the data %v", s, storedSegment)
	}
	if got, err := backlog.AppendMessages(nil, storedSegment, nil, backlog.None, math.MaxInt64); err != nil || !slices.Equal(got, want) {
		t.Errorf("decoded as %+v, %v", got, err)
	}
}

func TestMalformedSegmentIsRejected(t *testing.T) {
	overflow := bytes.Repeat([]byte{0xff}, 11)
	for _, data := range [][]byte{storedSegment[:1], storedSegment[:5], storedSegment[:6], slices.Concat(overflow, []byte{0, 0})} {
		for _, sizes := range [][]byte{nil, {0x09}} {
			if list, err := backlog.AppendMessages(nil, data, sizes, backlog.None, math.MaxInt64); err == nil || len(list) > 0 {
				t.Errorf("%x with the sizes %x gave %v, %v", data, sizes, list, err)
			}
		}
	}
}

func FuzzSegment(f *testing.F) {
	f.Add(storedSegment)
	f.Add(bytes.Repeat([]byte{0xff}, 11))
	f.Fuzz(func(t *testing.T, data []byte) {
		if list, err := backlog.AppendMessages(nil, data, nil, backlog.None, math.MaxInt64); len(list) > len(data)/3 || err != nil && list != nil {
			t.Errorf("%d bytes gave %d messages, %v", len(data), len(list), err)
		}
	})
}
