package keyorder

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"encoding/json"
	"reflect"
	"testing"
)

func decoded(t *testing.T, text []byte) (value any) {
	t.Helper()
	if err := decoderOf(text).Decode(&value); err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	return value
}

// No description changes a value, and each order that a description produces survives sorting.
func FuzzApply(f *testing.F) {
	f.Add([]byte(`{"date":1,"priority":-1}`), []byte(`[1,-1]`))
	f.Add([]byte(`{"a":[{"x":1e400,"é":"<"}],"b":null}`), []byte(`[1,-1,1,-1]`))
	f.Add([]byte(`{"a":1,"b":2}`), []byte(`[1,0]`))
	f.Add([]byte(`{"b":1,"a":2,"b":3}`), []byte(`[7]`))
	f.Fuzz(func(t *testing.T, text, steps []byte) {
		if !json.Valid(text) {
			return // the package takes only valid JSON
		}
		var packed bytes.Buffer
		w := zlib.NewWriter(&packed)
		_, _ = w.Write(steps)
		_ = w.Close()
		for _, order := range []string{base64.StdEncoding.EncodeToString(packed.Bytes()), Of(text)} {
			ordered := Apply(text, order)
			if !reflect.DeepEqual(decoded(t, ordered), decoded(t, text)) {
				t.Fatalf("%s became %s", text, ordered)
			}
			if bytes.Equal(ordered, text) || Of(ordered) == "" {
				continue
			}
			sorted, err := json.Marshal(decoded(t, text))
			if restored := Apply(sorted, Of(ordered)); err != nil || !bytes.Equal(restored, ordered) {
				t.Fatalf("%s was restored as %s, %v", ordered, restored, err)
			}
		}
	})
}
