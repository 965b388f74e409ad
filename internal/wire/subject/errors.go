package subject

import "fmt"

// Code names the rule of the grammar that a pattern breaks.
type Code string

// The codes.
const (
	Empty        Code = "empty"
	EmptySegment Code = "empty_segment"
	TooLong      Code = "too_long"
	TooDeep      Code = "too_deep"
	StarNotAlone Code = "star_not_alone"
	HashNotAlone Code = "hash_not_alone"
	HashNotFinal Code = "hash_not_final"
	// ColonAtEdge applies only to address patterns, in which ":::" would be ambiguous.
	ColonAtEdge    Code = "colon_at_edge"
	UnknownGrammar Code = "unknown_grammar"
)

var codeTexts = map[Code]string{
	Empty:          "is empty",
	EmptySegment:   "has an empty segment",
	TooLong:        "is too long",
	TooDeep:        "has more than 20 segments",
	StarNotAlone:   "has a * that is not a whole segment",
	HashNotAlone:   "has a # that is not a whole segment",
	HashNotFinal:   "has a # that is not the last segment",
	ColonAtEdge:    "has a segment that begins or ends with a colon",
	UnknownGrammar: "has an unknown grammar",
}

// Error reports the first rule that a pattern breaks, from left to right.
type Error struct {
	Code Code
	// Segment is the offending segment, counted from 1, or 0 for the whole pattern.
	Segment int
	// Limit is the maximum size in bytes, for TooLong.
	Limit int
}

func (e *Error) Error() string {
	if e.Limit > 0 {
		return fmt.Sprintf("the pattern %s (more than %d bytes)", codeTexts[e.Code], e.Limit)
	}
	if e.Segment > 0 {
		return fmt.Sprintf("the pattern %s (segment %d)", codeTexts[e.Code], e.Segment)
	}
	return "the pattern " + codeTexts[e.Code]
}
