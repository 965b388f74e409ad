package subject

import (
	"strings"
	"unsafe"
)

// Match reports whether the pattern matches s. It does not allocate.
func (p *Pattern) Match(s string) bool {
	if p == nil || p.grammar == 0 || p.maxBytes > 0 && len(s) > p.maxBytes {
		return false
	}
	// rest is the unread input. more means that another segment, possibly empty, starts there.
	rest, more := s, true
	for i := range p.steps {
		if !more {
			return false
		}
		step := &p.steps[i]
		var end int
		if step.Any {
			if end = p.segmentEnd(rest); end == 0 && p.noEmpty {
				return false
			}
		} else {
			end = len(step.Text)
			if len(rest) < end || rest[:end] != step.Text {
				return false
			}
		}
		if len(rest) == end {
			more = false
			continue
		}
		if !p.startsWithSeparator(rest[end:]) {
			return false // the literal is only a prefix of the segment
		}
		rest = rest[end+len(p.separator):]
	}
	switch p.tail {
	case NoTail:
		return !more
	case OneOrMore:
		if !more {
			return false
		}
	}
	return !more || !p.noEmpty || p.tailWithinLimits(rest)
}

// MatchBytes is Match for a slice, which must not change during the call.
func (p *Pattern) MatchBytes(s []byte) bool {
	// A conversion would allocate, and Match does not retain the string.
	return p.Match(unsafe.String(unsafe.SliceData(s), len(s)))
}

// startsWithSeparator compares with constants, so that the compiler inlines the comparison.
func (p *Pattern) startsWithSeparator(s string) bool {
	if len(p.separator) == len(dot) {
		return strings.HasPrefix(s, dot)
	}
	return strings.HasPrefix(s, colons)
}

// segmentEnd returns the length of the first segment of s.
func (p *Pattern) segmentEnd(s string) int {
	var end int
	if len(p.separator) == len(dot) {
		end = strings.IndexByte(s, '.')
	} else {
		end = strings.Index(s, p.separator)
	}
	if end < 0 {
		return len(s)
	}
	return end
}

// tailWithinLimits reports whether rest has no empty segment and stays within maxSegments.
func (p *Pattern) tailWithinLimits(rest string) bool {
	for n := len(p.segments) + 1; n <= p.maxSegments; n++ {
		end := p.segmentEnd(rest)
		if end == 0 {
			return false
		}
		if end == len(rest) {
			return true
		}
		rest = rest[end+len(p.separator):]
	}
	return false
}
