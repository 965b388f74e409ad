package locate

import (
	"encoding/json"
	"testing"
)

// FuzzReadProgress checks that a peer's response either round-trips or is rejected.
func FuzzReadProgress(f *testing.F) {
	for _, s := range []string{"", "{}", "null", `{"held":true,"state":2,"deliveries":1}`, `{"held":true,"state":256}`, `{"held":true,"deliveries":-1}`} {
		f.Add([]byte(s))
	}
	f.Fuzz(func(t *testing.T, payload []byte) {
		p, ok := readProgress(payload, nil)
		if !ok {
			return
		}
		b, err := json.Marshal(p)
		if err != nil {
			t.Fatal(err)
		}
		if again, ok := readProgress(b, nil); !ok || again != p {
			t.Errorf("%q: %+v, then %+v, %v", payload, p, again, ok)
		}
	})
}
