package subject

// Grammar defines the meaning of a pattern's wildcards. The zero value is invalid.
type Grammar uint8

// The grammars.
const (
	Segmented Grammar = iota + 1
	Subtree
	Strict

	grammarEnd
)

var grammarNames = [grammarEnd]string{Segmented: "segmented", Subtree: "subtree", Strict: "strict"}

// String returns the grammar's name in rules and configuration, or "" if it is invalid.
func (g Grammar) String() string {
	if g < grammarEnd {
		return grammarNames[g]
	}
	return ""
}

// ParseGrammar returns the grammar with exactly this name.
func ParseGrammar(name string) (Grammar, bool) {
	for g := Segmented; g < grammarEnd; g++ {
		if grammarNames[g] == name {
			return g, true
		}
	}
	return 0, false
}

const (
	// MaxBytes limits a subject pattern, and the subjects that Subtree and Strict match.
	MaxBytes = 256
	// MaxAddressBytes is the same limit for addresses and identities: 256 characters of up to
	// four bytes.
	MaxAddressBytes = 1024
	// MaxSegments limits the depth of Subtree and Strict patterns, and of the names that they
	// match. Only MaxBytes limits Segmented patterns.
	MaxSegments = 20
)
