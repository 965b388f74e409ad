package memory

import (
	"reflect"
	"testing"
)

func FuzzDecode(f *testing.F) {
	f.Add([]byte("*3\r\n$3\r\nGET\r\n:-7\r\n*0\r\n"))
	f.Add([]byte("$9\r\nshort"))
	f.Fuzz(func(t *testing.T, b []byte) {
		value, _, ok := decode(b)
		if !ok {
			return
		}
		again, rest, ok := decode(encode(nil, value))
		if !ok || len(rest) > 0 || !reflect.DeepEqual(again, value) {
			t.Fatalf("%#v became %#v, with the rest %q", value, again, rest)
		}
	})
}
