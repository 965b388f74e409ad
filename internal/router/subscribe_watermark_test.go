package router

import (
	"bytes"
	"maps"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestWatermarkRoundTrip(t *testing.T) {
	t.Parallel()
	log := store.LogRef{Generation: 3, Witness: store.Witness{Reader: 1 << 62, Position: 9, Checksum: 1 << 50, Base: none}}
	for _, w := range []watermark{
		{}, {"ag::w::i::s": {0, none, log}}, {"ag::w::i::s": {none, none, store.LogRef{}}, "event::*/3": {1<<62 + 5, 1<<63 - 2, log}},
	} {
		got, err := parseWatermark(w.encode())
		if err != nil || !maps.Equal(got, w) {
			t.Errorf("%v became %v, %v", w, got, err)
		}
	}
	if got, err := parseWatermark(nil); err != nil || len(got) != 0 {
		t.Errorf("nothing: %v, %v", got, err)
	}
	if b := (watermark{strings.Repeat("x", presence.MaxWatermark): {}}).encode(); b != nil {
		t.Errorf("%d bytes are more than a lease keeps", len(b))
	}
}

func TestWatermarkOfTheReleasesOpens(t *testing.T) {
	t.Parallel()
	got, err := parseWatermark([]byte{1, 1, 'a', 6, 10})
	if want := (watermark{"a": {5, 9, store.LogRef{Generation: 1}}}); err != nil || !maps.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}

func FuzzWatermark(f *testing.F) {
	f.Add([]byte{})
	f.Add([]byte{2})
	f.Add([]byte{1, 0})
	f.Add([]byte{1, 1, 'a', 1, 0, 1, 'a', 1, 0})
	f.Add([]byte{1, 255, 255, 255, 255, 255, 255, 255, 255, 255, 1})
	f.Add(watermark{"ag::w::i::s": {position: 5, delivered: 9}}.encode())
	f.Fuzz(func(t *testing.T, b []byte) {
		w, err := parseWatermark(b)
		if err != nil || len(b) == 0 {
			return
		}
		for key, m := range w {
			if key == "" || m.position < none || m.delivered < none {
				t.Fatalf("%q: %v", key, m)
			}
		}
		again, err := parseWatermark(w.encode())
		if err != nil || !maps.Equal(again, w) {
			t.Fatalf("%v became %v, %v; from %v", w, again, err, bytes.Clone(b))
		}
	})
}
