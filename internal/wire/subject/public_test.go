package subject

import (
	"errors"
	"testing"
)

// The rules of docs/build/delivery.md, "Subject filters".
func TestPublicGrammar(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		pattern string
		code    Code     // "" if the pattern is valid
		segment int      // the offending segment
		matches []string // "" is a message without a subject
		misses  []string
	}{
		{pattern: "", matches: []string{"", "a", "a.b"}},
		{pattern: "#", matches: []string{"", "a", "a.b"}},
		{pattern: "*", matches: []string{"", "a"}, misses: []string{"a.b"}},
		{pattern: "a.#", matches: []string{"a", "a.b", "a.b.c"}, misses: []string{"", "ab", "b.a"}},
		{pattern: "*.#", matches: []string{"", "a", "a.b"}},
		{pattern: "a b", matches: []string{"a b"}, misses: []string{"a", "b", "a.b"}},
		{pattern: "A", matches: []string{"A"}, misses: []string{"a"}},
		// A valid subject has no empty segment.
		{pattern: "a..b", misses: []string{"", "a.b", "a.x.b"}},
		{pattern: "a.", misses: []string{"", "a", "a.b"}},
		{pattern: ".#", matches: []string{""}, misses: []string{"a", "a.b"}},
		{pattern: "#.a", code: HashNotFinal, segment: 1},
		{pattern: "a.#.", code: HashNotFinal, segment: 2},
		{pattern: "a#", code: HashNotAlone, segment: 1},
		{pattern: "a.b*", code: StarNotAlone, segment: 2},
	} {
		f, err := NewFilter(c.pattern)
		if c.code != "" {
			var patternErr *Error
			if !errors.As(err, &patternErr) || patternErr.Code != c.code || patternErr.Segment != c.segment {
				t.Errorf("%q: %v, want %s in segment %d", c.pattern, err, c.code, c.segment)
			}
			continue
		}
		if err != nil {
			t.Errorf("%q: %v", c.pattern, err)
			continue
		}
		for _, s := range c.matches {
			if !f.Match([]byte(s)) {
				t.Errorf("%q does not match %q", c.pattern, s)
			}
		}
		for _, s := range c.misses {
			if f.Match([]byte(s)) {
				t.Errorf("%q matches %q", c.pattern, s)
			}
		}
	}
}
