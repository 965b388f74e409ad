//go:build integration

package tables

import (
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"
)

func TestPrefixEnd(t *testing.T) {
	t.Parallel()
	for prefix, want := range map[string]string{
		"ag::":              "ag:;",
		"a\U0010FFFF":       "b",
		"x\uD7FF":           "x\uE000",
		"é":                 "ê",
		"a\x7f":             "a\u0080",
		"%_":                "%`",
		"q\U0010FFFF\u07ff": "q\U0010FFFF\u0800",
	} {
		if got, ok := prefixEnd(prefix); !ok || got != want {
			t.Errorf("prefixEnd(%q) = %q, %v, want %q", prefix, got, ok, want)
		}
	}
	for _, prefix := range []string{"", "\U0010FFFF", "\U0010FFFF\U0010FFFF"} {
		if got, ok := prefixEnd(prefix); ok {
			t.Errorf("prefixEnd(%q) = %q", prefix, got)
		}
	}
}

// The strings from a prefix up to its prefixEnd are exactly those with the prefix.
func TestPrefixEndBoundsThePrefix(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		runes := rapid.SampledFrom([]rune{'a', ':', '%', 0x7f, 0x80, 0x7ff, 0x800, 0xD7FF, 0xE000, 0xFFFF, 0x10000, utf8.MaxRune})
		prefix := rapid.StringOfN(runes, 0, 3, -1).Draw(t, "prefix")
		text := rapid.StringOfN(runes, 0, 5, -1).Draw(t, "text")
		end, ok := prefixEnd(prefix)
		if ok && !utf8.ValidString(end) {
			t.Fatalf("%q is not valid", end)
		}
		if within := text >= prefix && (!ok || text < end); within != strings.HasPrefix(text, prefix) {
			t.Fatalf("%q, prefix %q, end %q: within = %v", text, prefix, end, within)
		}
	})
}
