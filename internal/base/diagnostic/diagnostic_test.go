package diagnostic

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestCleanRepairsAndTruncates(t *testing.T) {
	t.Parallel()
	for in, want := range map[string]string{
		"":                      "",
		"model is down":         "model is down",
		"a\xffb\x00c":           "a\uFFFDb\uFFFDc",
		strings.Repeat("x", 21): "xxxxxxxx" + Mark,
		strings.Repeat("€", 7):  "€€" + Mark,
	} {
		if got := Clean(in, 20); got != want {
			t.Errorf("Clean(%q) = %q, want %q", in, got, want)
		}
	}
}

func FuzzClean(f *testing.F) {
	f.Add("€€€€€€€€€€\x00\xff")
	f.Fuzz(func(t *testing.T, in string) {
		got := Clean(in, 20)
		if len(got) > 20 || !utf8.ValidString(got) || strings.Contains(got, "\x00") || Clean(got, 20) != got {
			t.Fatalf("Clean(%q) = %q", in, got)
		}
	})
}
