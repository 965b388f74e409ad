package machine

import (
	"reflect"
	"testing"
)

// Any stored spec or wait either round-trips or is rejected, and converting it never panics.
func FuzzSpec(f *testing.F) {
	for _, s := range []string{"", "{}", "null", "[]", `{"reason":1,"depends_on":["a"],"any":true,"timeout_at":-1}`, (&Spec{}).Encode(), (&Wait{Reason: 5, Wakers: []string{"x"}}).encode()} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if s, err := DecodeSpec(text); err == nil {
			if again, err := DecodeSpec(s.Encode()); err != nil || again.Encode() != s.Encode() {
				t.Errorf("%q: %+v, then %+v, %v", text, s, again, err)
			}
		}
		w := DecodeWait(text)
		w.Wire()
		if w == nil {
			return
		}
		if again := DecodeWait(w.encode()); again == nil || !reflect.DeepEqual(DecodeWait(again.encode()), again) {
			t.Errorf("%q: %+v, then %+v", text, w, again)
		}
	})
}
