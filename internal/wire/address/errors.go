package address

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// Code is the name of every parse error in test vectors and machine-readable output.
const Code = "invalid_topic"

// Reason is the rule that an invalid address breaks.
type Reason uint8

// The reasons. An error reports the first one, from left to right.
const (
	reasonNone Reason = iota
	ReasonEmpty
	ReasonTooLong
	ReasonNoSeparator
	ReasonUnknownPrefix
	ReasonTooFewSegments
	ReasonTooManySegments
	ReasonEmptySegment
	ReasonSegmentTooLong
	ReasonColonAtEdge
	ReasonSeparator
	ReasonSpace
	ReasonControl
	ReasonWildcard
	ReasonNotUTF8
	ReasonReservedWorkspace

	reasonEnd
)

var reasonTexts = [reasonEnd]string{
	ReasonEmpty:             "it is empty",
	ReasonTooLong:           "it has more than 256 characters",
	ReasonNoSeparator:       "it has no '::' after the prefix",
	ReasonUnknownPrefix:     "its prefix is unknown",
	ReasonTooFewSegments:    "it has too few segments for its prefix",
	ReasonTooManySegments:   "it has too many segments for its prefix",
	ReasonEmptySegment:      "a segment is empty",
	ReasonSegmentTooLong:    "a segment has more than 128 bytes",
	ReasonColonAtEdge:       "a segment begins or ends with ':'",
	ReasonSeparator:         "a segment contains '::'",
	ReasonSpace:             "a segment contains white space",
	ReasonControl:           "a segment contains a control character",
	ReasonWildcard:          "a segment contains '*', '#' or '>'",
	ReasonNotUTF8:           "a segment is not valid UTF-8",
	ReasonReservedWorkspace: "workspace names of the form 'receiver' and digits are reserved",
}

// String returns a clause that describes the problem.
func (r Reason) String() string {
	if r < reasonEnd && r != reasonNone {
		return reasonTexts[r]
	}
	return "it is not valid"
}

// maxExcerpt is the maximum number of input bytes that an error quotes.
const maxExcerpt = 64

// ParseError describes an invalid address or segment. Its text is safe to log, because it
// quotes at most 64 bytes of the input.
type ParseError struct {
	Reason Reason
	// Segment is the offending segment, counted from 1 after the prefix, or 0 for the whole address.
	Segment int

	excerpt  string // quoted
	expected string // the expected form, or ""
}

func newParseError(r Reason, segment int, input string) *ParseError {
	e := &ParseError{Reason: r, Segment: segment, excerpt: excerpt(input)}
	switch r {
	case ReasonTooFewSegments, ReasonTooManySegments:
		name, _, _ := strings.Cut(input, separator)
		e.expected = parsePrefix(name).Format()
	case ReasonUnknownPrefix, ReasonNoSeparator, ReasonEmpty:
		e.expected = knownPrefixes
	}
	return e
}

// knownPrefixes lists the valid prefixes, for error messages.
var knownPrefixes = func() string {
	var names []string
	for _, p := range Prefixes() {
		names = append(names, p.String())
	}
	return "one that begins with " + strings.Join(names, ", ")
}()

// Error implements error.
func (e *ParseError) Error() string {
	text := "invalid address " + e.excerpt + ": " + e.Reason.String()
	if e.Segment > 0 {
		text += " (segment " + strconv.Itoa(e.Segment) + ")"
	}
	if e.expected != "" {
		text += "; expected " + e.expected
	}
	return text
}

// Code returns "invalid_topic".
func (e *ParseError) Code() string { return Code }

// excerpt quotes the start of s, without splitting a character or retaining s.
func excerpt(s string) string {
	if len(s) <= maxExcerpt {
		return strconv.Quote(s)
	}
	cut := maxExcerpt
	for cut > maxExcerpt-utf8.UTFMax && !utf8.RuneStart(s[cut]) {
		cut--
	}
	return strconv.Quote(s[:cut]) + "…"
}
