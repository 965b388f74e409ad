package backlog

import (
	"bytes"
	"math"
	"slices"
	"testing"
)

var storedSegment = []byte{10, 20, 0, 4, 1, 30, 42}

// The bytes are stored formats.
func TestSegmentsAndHashesKeepTheirEncoding(t *testing.T) {
	t.Parallel()
	want := []Message{{Position: 5, TimeMS: 10}, {Position: 7, TimeMS: 9, ExpiresMS: 30, Era: 3, Duplicate: true}}
	var s segment
	for _, m := range want {
		s.add(m)
	}
	if !bytes.Equal(s.Data, storedSegment) {
		t.Errorf("encoded as %v, want %v", s.Data, storedSegment)
	}
	if got, err := AppendMessages(nil, storedSegment, nil, None, math.MaxInt64); err != nil || !slices.Equal(got, want) {
		t.Errorf("decoded as %+v, %v", got, err)
	}
	if _, err := AppendMessages(nil, storedSegment[:6], nil, None, math.MaxInt64); err == nil {
		t.Error("a truncated segment is accepted")
	}
	if got := appendIDHash(nil, []byte("123456789")); !bytes.Equal(got, []byte{0x83, 0x92, 0x06, 0xe3}) {
		t.Errorf("the hash is %x, want the check value of CRC-32C", got)
	}
}

func FuzzSegment(f *testing.F) {
	f.Add(storedSegment)
	f.Add(bytes.Repeat([]byte{0xff}, 11))
	f.Fuzz(func(t *testing.T, data []byte) {
		if list, err := AppendMessages(nil, data, nil, None, math.MaxInt64); len(list) > len(data)/3 || err != nil && list != nil {
			t.Errorf("%d bytes gave %d messages, %v", len(data), len(list), err)
		}
	})
}
