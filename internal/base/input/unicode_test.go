package input

import (
	"encoding/json"
	"strings"
	"testing"
)

// The control is the standard decoder: it adds U+FFFD to exactly those texts that are not Unicode.
func FuzzIsUnicodeJSON(f *testing.F) {
	for _, seed := range []string{"é", "M\xfcller", `\ud83d`, `\uD83D\uDE00`, `\ude00\ud83d`, `\\ud83d`, `\\\ud83d`, `\ud83d\n`, `\u00e9`, `\u12`, `\`} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got := IsUnicodeJSON([]byte(text))
		var decoded string
		if json.Unmarshal([]byte(`"`+text+`"`), &decoded) != nil || strings.Contains(text, "\ufffd") || strings.Contains(strings.ToLower(text), "fffd") {
			return
		}
		if want := !strings.Contains(decoded, "\ufffd"); got != want {
			t.Errorf("%q: got %v, want %v", text, got, want)
		}
	})
}
