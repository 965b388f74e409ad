package subject

import "strings"

// Tail is the number of segments that may follow a pattern's own.
type Tail uint8

// The tails.
const (
	NoTail     Tail = iota
	ZeroOrMore      // any number of segments
	OneOrMore       // at least one segment
)

// Segment is one segment of a compiled pattern.
type Segment struct {
	Any  bool   // matches any segment
	Text string // the literal, unless Any is set
}

// Pattern is a compiled pattern. It is immutable and safe for concurrent use.
// The zero value and nil match nothing.
type Pattern struct {
	text      string
	grammar   Grammar
	separator string
	segments  []Segment
	tail      Tail
	// steps is segments with adjacent literals joined, so that one comparison covers them.
	steps []Segment
	// Limits on matched names. A zero maxBytes or maxSegments means no limit. noEmpty rejects
	// names with an empty segment.
	maxBytes, maxSegments int
	noEmpty               bool
}

const (
	dot    = "."
	colons = "::"
)

// Compile compiles a pattern over subjects, with "." as the separator. The error is an [*Error].
func Compile(g Grammar, text string) (*Pattern, error) {
	return compile(g, text, dot, MaxBytes)
}

// CompileAddress compiles a pattern over addresses or identities, with "::" as the separator.
// The error is an [*Error].
func CompileAddress(g Grammar, text string) (*Pattern, error) {
	return compile(g, text, colons, MaxAddressBytes)
}

func compile(g Grammar, text, separator string, maxBytes int) (*Pattern, error) {
	p := &Pattern{text: text, grammar: g, separator: separator}
	switch g {
	case Segmented:
	case Subtree, Strict:
		p.maxBytes, p.maxSegments, p.noEmpty = maxBytes, MaxSegments, true
	default:
		return nil, &Error{Code: UnknownGrammar}
	}
	if len(text) > maxBytes {
		return nil, &Error{Code: TooLong, Limit: maxBytes}
	}
	if text == "" {
		if p.noEmpty {
			return nil, &Error{Code: Empty}
		}
		p.tail = ZeroOrMore
		return p, nil
	}
	// maxBytes bounds the number of parts.
	parts := strings.Split(text, separator)
	for i, part := range parts {
		last := i == len(parts)-1
		if code := p.check(part, i, last); code != "" {
			return nil, &Error{Code: code, Segment: i + 1}
		}
		switch {
		case g == Segmented && part == "#":
			p.tail = ZeroOrMore
		case g == Subtree && part == "*" && last && i > 0:
			p.tail = OneOrMore
		case part == "*":
			p.segments = append(p.segments, Segment{Any: true})
		default:
			p.segments = append(p.segments, Segment{Text: part})
		}
	}
	p.steps = joinLiterals(p.segments, separator)
	return p, nil
}

// check returns the first rule that a segment breaks, or "".
func (p *Pattern) check(part string, i int, last bool) Code {
	switch {
	case p.maxSegments > 0 && i >= p.maxSegments:
		return TooDeep
	case p.noEmpty && part == "":
		return EmptySegment
	case p.separator == colons && part != "" && (part[0] == ':' || part[len(part)-1] == ':'):
		return ColonAtEdge
	case p.grammar != Segmented:
		return "" // other characters are literal
	case part != "*" && strings.Contains(part, "*"):
		return StarNotAlone
	case part != "#" && strings.Contains(part, "#"):
		return HashNotAlone
	case part == "#" && !last:
		return HashNotFinal
	}
	return ""
}

func joinLiterals(segments []Segment, separator string) (steps []Segment) {
	for _, s := range segments {
		if n := len(steps); n > 0 && !s.Any && !steps[n-1].Any {
			steps[n-1].Text += separator + s.Text
			continue
		}
		steps = append(steps, s)
	}
	return steps
}

// String returns the pattern's source text.
func (p *Pattern) String() string {
	if p == nil {
		return ""
	}
	return p.text
}

// Grammar returns the grammar of the pattern.
func (p *Pattern) Grammar() Grammar { return p.grammar }

// Segments returns the compiled segments, without the tail. The caller must not modify them.
func (p *Pattern) Segments() []Segment { return p.segments }

// Tail returns the pattern's tail.
func (p *Pattern) Tail() Tail { return p.tail }

// MeantAsSubtree reports whether a strict pattern ends with "*". That matches one segment,
// although its author may have meant the whole subtree.
func (p *Pattern) MeantAsSubtree() bool {
	n := len(p.segments)
	return p.grammar == Strict && n > 1 && p.segments[n-1].Any
}

// TakesDepth reports whether a name with n segments can match.
func (p *Pattern) TakesDepth(n int) bool {
	if p.maxSegments > 0 && n > p.maxSegments {
		return false
	}
	switch p.tail {
	case ZeroOrMore:
		return n >= len(p.segments)
	case OneOrMore:
		return n > len(p.segments)
	}
	return p.grammar != 0 && n == len(p.segments)
}
