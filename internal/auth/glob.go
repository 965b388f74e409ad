package auth

import (
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// matchSpec reports whether a specifier matches the pattern of a `spec` claim. `*` matches any
// text, including none, and every other character matches itself. It takes at most
// len(pattern) × len(spec) steps.
func matchSpec(pattern, spec string) bool {
	p, s := 0, 0
	star, resume := -1, 0 // the last '*', and the offset in spec to backtrack to
	for s < len(spec) {
		switch {
		case p < len(pattern) && pattern[p] == '*':
			star, resume = p, s
			p++
		case p < len(pattern) && pattern[p] == spec[s]:
			p++
			s++
		case star >= 0:
			resume++
			p, s = star+1, resume
		default:
			return false
		}
	}
	for p < len(pattern) && pattern[p] == '*' {
		p++
	}
	return p == len(pattern)
}

// matchesEvery reports whether a pattern matches every specifier.
func matchesEvery(pattern string) bool { return pattern != "" && strings.Trim(pattern, "*") == "" }

// checkPattern rejects a pattern that is not a valid specifier once each `*` is replaced by a letter.
func checkPattern(pattern string) error {
	if len(pattern) > address.MaxSegmentBytes {
		return fmt.Errorf("more than %d bytes", address.MaxSegmentBytes)
	}
	return address.ValidSegment(strings.ReplaceAll(pattern, "*", "x"))
}
