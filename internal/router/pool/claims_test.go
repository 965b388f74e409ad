package pool

import (
	"reflect"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

// The bytes are a stored format.
func TestClaimsKeepTheirEncoding(t *testing.T) {
	t.Parallel()
	b := appendClaims(nil, "w", []*job{{Retry: store.Retry{Position: 70, Nacks: 3, Crashes: 1, Suspicion: 2}}, {Retry: store.Retry{Position: 5}}})
	b = appendClaims(appendClaims(b, "idle", nil), "", []*job{{Retry: store.Retry{Position: 1}}})
	if want := []byte{1, 1, 'w', 2, 10, 0x83, 1, 3, 1, 2, 0, 1, 2}; !reflect.DeepEqual(b, want) {
		t.Fatalf("encoded as %v, want %v", b, want)
	}
	want := []store.Retry{
		{Position: 5, Holder: "w", Delivered: true},
		{Position: 70, Holder: "w", Delivered: true, Nacks: 3, Crashes: 1, Suspicion: 2},
		{Position: 1, Delivered: true},
	}
	if got, err := parseClaims(b); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v", got, err)
	}
	if _, err := parseClaims(b[:7]); err == nil {
		t.Error("truncated claims are accepted")
	}
}

func FuzzClaims(f *testing.F) {
	f.Add([]byte{1, 1, 'w', 2, 10, 0x83, 1, 3, 1, 2, 0, 1, 2})
	f.Add([]byte{1, 0, 0xff, 0xff, 0xff, 0xff, 0x0f})
	f.Fuzz(func(t *testing.T, b []byte) {
		if list, err := parseClaims(b); len(list) > len(b) || err != nil && list != nil {
			t.Errorf("%d bytes gave %d claims, %v", len(b), len(list), err)
		}
	})
}
