package topology

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestEventKey(t *testing.T) {
	const payload = `{"order": {"id": 12345678901234567890, "tags": ["x", "y"], "gift": true, "note": null, "memo": ""}, "a/b": {"~1": "é"}}`
	for key, want := range map[EventKey]string{
		"subject": "order.7.late", "subject.2": "7", "subject.4": "",
		"/order/id": "12345678901234567890", "/order/tags/1": "y", "/a~1b/~01": "é",
		"/order": "", "/Order/id": "", "/order/gift": "", "/order/note": "", "/order/memo": "", "/order/id/0": "",
		"/order/tags/01": "", "/order/tags/2": "", "/order/tags/-1": "", "/order/tags/x": "",
	} {
		got, err := key.Of("order.7.late", []byte(payload))
		if !key.Valid() || got != want || (err != nil) != (want == "") {
			t.Errorf("%s: got %q, %v; want %q", key, got, err, want)
		}
	}
}

// Decoding replaces each invalid character with U+FFFD, so different keys would share one conversation.
func TestEventKeyMustBeUnicode(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"M\xfcller": "", `\ud83d`: "", `\ufffd\udc00`: "",
		`\ud83d\ude00`: "😀", `\uFFFD\ufffd`: "\ufffd\ufffd", "\ufffd": "\ufffd",
	} {
		got, err := EventKey("/id").Of("", []byte(`{"id": "`+text+"\", \"note\": \"\xe9\"}"))
		if got != want || (err != nil) != (want == "") {
			t.Errorf("%q: got %q, %v; want %q", text, got, err, want)
		}
	}
}

func FuzzEventKey(f *testing.F) {
	f.Add("a/~b", "value")
	f.Add("/0/a", `[{"a": 1}]`)
	f.Fuzz(func(t *testing.T, name, value string) {
		if key := EventKey(name); key.Valid() {
			if got, err := key.Of(value, []byte(value)); (got == "") != (err != nil) {
				t.Errorf("got %q, %v", got, err)
			}
		}
		payload, _ := json.Marshal(map[string]string{name: value})
		pointer := EventKey("/" + strings.NewReplacer("~", "~0", "/", "~1").Replace(name))
		if got, _ := pointer.Of("", payload); utf8.ValidString(name) && utf8.ValidString(value) && got != value {
			t.Errorf("%s of %s is %q", pointer, payload, got)
		}
	})
}
