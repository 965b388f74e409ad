package address

import (
	"strings"
	"unicode/utf8"
)

const (
	// MaxRunes is the maximum length of an address, in code points.
	MaxRunes = 256
	// MaxSegmentBytes is the maximum size of a segment.
	MaxSegmentBytes = 128

	separator      = "::"
	metricAnyText  = "metric::*"
	metricSinkName = "receiver0"
	metricSinkText = "metric::" + metricSinkName
)

// Address is a parsed address. It is immutable, comparable with ==, and usable as a map key.
// Every value other than the zero value comes from Parse or a builder, and is valid.
//
// An Address shares the memory of the string that it was parsed from.
type Address struct {
	text   string
	prefix Prefix
	// The offsets in text at which the first and second segments end, or 0 if absent. They are
	// a function of text, so == still compares only the text.
	end1, end2 uint16
}

// Parse parses an address. It does not allocate on success. The error is always a *ParseError.
func Parse(s string) (Address, error) {
	a, reason, at := parse(s)
	if reason != reasonNone {
		return Address{}, newParseError(reason, at, s)
	}
	return a, nil
}

// parse is Parse without the error value. at is the offending segment, counted from 1 after
// the prefix, or 0 for the whole address.
func parse(s string) (a Address, reason Reason, at int) {
	if s == "" {
		return Address{}, ReasonEmpty, 0
	}
	// Count runes only if the byte length does not settle the question.
	if len(s) > MaxRunes && (len(s) > MaxRunes*utf8.UTFMax || utf8.RuneCountInString(s) > MaxRunes) {
		return Address{}, ReasonTooLong, 0
	}
	cut := strings.Index(s, separator)
	if cut < 0 {
		return Address{}, ReasonNoSeparator, 0
	}
	p := parsePrefix(s[:cut])
	if p == 0 {
		return Address{}, ReasonUnknownPrefix, 0
	}
	if s == metricAnyText {
		return Address{text: s, prefix: p, end1: uint16(len(s))}, reasonNone, 0
	}
	sh := &shapes[p]
	a = Address{text: s, prefix: p}
	start := cut + len(separator)
	for i := range sh.segments {
		end := len(s)
		next := strings.Index(s[start:], separator)
		last := i == sh.segments-1
		switch {
		case last && next >= 0:
			return Address{}, ReasonTooManySegments, 0
		case !last && next < 0:
			return Address{}, ReasonTooFewSegments, 0
		case !last:
			end = start + next
		}
		seg := s[start:end]
		if reason = checkSegment(seg); reason != reasonNone {
			return Address{}, reason, i + 1
		}
		if i == sh.workspace && ReservedWorkspace(seg) && (p != PrefixMetric || seg != metricSinkName) {
			return Address{}, ReasonReservedWorkspace, i + 1
		}
		switch i {
		case 0:
			a.end1 = uint16(end)
		case 1:
			a.end2 = uint16(end)
		}
		start = end + len(separator)
	}
	return a, reasonNone, 0
}

// String returns the address's text, or "" for the zero value. Parse(a.String()) == a for
// every valid a.
func (a Address) String() string { return a.text }

// Prefix returns the address's prefix, or 0 for the zero value.
func (a Address) Prefix() Prefix { return a.prefix }

// IsZero reports whether a is the zero value.
func (a Address) IsZero() bool { return a.prefix == 0 }

// Mode returns the delivery mode of the address.
func (a Address) Mode() Mode { return a.prefix.Mode() }

// Segments returns the number of segments after the prefix: 1 to 3, or 0 for the zero value.
func (a Address) Segments() int { return a.prefix.shape().segments }

// Segment returns segment i after the prefix, counted from 0, or "" if there is none.
func (a Address) Segment(i int) string {
	sh := a.prefix.shape()
	if i < 0 || i >= sh.segments {
		return ""
	}
	start, end := len(sh.name)+len(separator), len(a.text)
	switch i {
	case 0:
		end = int(a.end1)
	case 1:
		start, end = int(a.end1)+len(separator), int(a.end2)
	case 2:
		start = int(a.end2) + len(separator)
	}
	return a.text[start:end]
}

// Workspace returns the address's workspace. It is "" for us, sv, br, metric::* and metric::receiver0.
func (a Address) Workspace() string {
	w := a.prefix.shape().workspace
	if w == noWorkspace || a.IsMetricAny() || a.IsMetricReceiver() {
		return ""
	}
	return a.Segment(w)
}

// Implementation returns the implementation of ag, tu, ta, tb, sv and br, and otherwise "".
func (a Address) Implementation() string {
	switch a.prefix {
	case PrefixAgent, PrefixUniqueTask, PrefixTask, PrefixTaskBroadcast:
		return a.Segment(1)
	case PrefixService, PrefixBridge:
		return a.Segment(0)
	}
	return ""
}

// Specifier returns the specifier of ag, tu, sv and br, the task id of ta, and otherwise "".
func (a Address) Specifier() string {
	switch a.prefix {
	case PrefixAgent, PrefixUniqueTask, PrefixTask:
		return a.Segment(2)
	case PrefixService, PrefixBridge:
		return a.Segment(1)
	}
	return ""
}

// UserID returns the user of us and uw, and otherwise "".
func (a Address) UserID() string {
	if a.prefix == PrefixUser || a.prefix == PrefixUserWorkspace {
		return a.Segment(0)
	}
	return ""
}

// Window returns the window of us, and otherwise "".
func (a Address) Window() string {
	if a.prefix == PrefixUser {
		return a.Segment(1)
	}
	return ""
}

// IsMetricAny reports whether a is metric::*, which means the metrics of the sender's workspace.
func (a Address) IsMetricAny() bool { return a.text == metricAnyText }

// IsMetricReceiver reports whether a is metric::receiver0, under which all metrics are stored.
func (a Address) IsMetricReceiver() bool { return a.text == metricSinkText }
