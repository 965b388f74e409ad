// Package diagnostic cleans text that explains a failure or reports progress. The
// gateway and the Go SDK never reject such text: they repair and truncate it.
package diagnostic

import (
	"math"
	"strings"
	"unicode/utf8"
)

// MaxReason bounds failure reasons and nack reasons, in bytes.
const MaxReason = 16 << 10

// Mark ends a text that was truncated.
const Mark = " [truncated]"

// Clean returns s as valid UTF-8 without NUL characters, in at most limit bytes. It
// replaces invalid bytes and NUL with U+FFFD. A longer text is cut between two
// characters and ends with [Mark]. The limit must exceed the length of Mark.
func Clean(s string, limit int) string {
	s = strings.ReplaceAll(strings.ToValidUTF8(s, "\uFFFD"), "\x00", "\uFFFD")
	if len(s) <= limit {
		return s
	}
	end := limit - len(Mark)
	for end > 0 && !utf8.RuneStart(s[end]) {
		end--
	}
	return s[:end] + Mark
}

// CleanEnds is [Clean] for a text whose end matters as much as its start, such as a traceback. It cuts the middle.
func CleanEnds(s string, limit int) string {
	s = Clean(s, math.MaxInt)
	if len(s) <= limit {
		return s
	}
	tail := len(s) - limit/2
	for tail < len(s) && !utf8.RuneStart(s[tail]) {
		tail++
	}
	return Clean(s, limit/2-1) + "\n" + s[tail:]
}
