package budget

import (
	"math"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The memory of decoded JSON, in bytes, as values of the type any.
const (
	objectCost  = 64  // an empty map
	groupCost   = 192 // the rest of a map's first eight slots
	memberCost  = 96
	arrayCost   = 80
	elementCost = 48
	levelCost   = 2 << 10 // the stack of a decoder or an encoder
)

// freeLevels fit into the stack that a request has anyway.
const freeLevels = 16

// AllLevels is the depth of a decoder that leaves nothing encoded.
const AllLevels = math.MaxInt

// MaxBatch bounds the operations of a JSON-RPC batch.
const MaxBatch = 100

// Shape describes a JSON text.
type Shape struct {
	// Overhead is the memory of the decoded text, in bytes, without the contents of its strings.
	Overhead int64
	// Depth is the number of levels.
	Depth int
	// Elements counts the elements of a top-level array; it is 0 for any other text.
	Elements int
}

// JSON measures a text, which may be invalid, without allocating. The decoder keeps the values below
// a depth encoded, and also the arrays at that depth.
func JSON(text []byte, depth int) Shape {
	var s Shape
	level, isList, inArray, opened := 0, false, false, false
	for i := 0; i < len(text); i++ {
		cost := int64(0)
		switch text[i] {
		case '"':
			for i++; i < len(text) && text[i] != '"'; i++ {
				if text[i] == '\\' {
					i++
				}
			}
		case '{', '[':
			level++
			if level == depth {
				inArray = text[i] == '['
			}
			if s.Depth == 0 && text[i] == '[' {
				isList, s.Elements = true, 1
			}
			s.Depth, cost, opened = max(s.Depth, level), objectCost, text[i] == '{'
			if !opened {
				cost = arrayCost
			}
		case '}', ']':
			level = max(level-1, 0)
		case ':':
			if cost = memberCost; opened {
				cost += groupCost
			}
			opened = false
		case ',':
			if cost = elementCost; isList && level == 1 {
				s.Elements++
			}
		}
		if level < depth || level == depth && !inArray {
			s.Overhead += cost
		}
	}
	s.Overhead += int64(max(min(s.Depth, depth)-freeLevels, 0)) * levelCost
	return s
}

// Operations returns how many operations the text is as a JSON-RPC request. It is
// ERR_PAYLOAD_TOO_LARGE for a batch of more than [MaxBatch].
func (s Shape) Operations() (int, *wireerr.Error) {
	if s.Elements > MaxBatch {
		return 0, wireerr.New(wireerr.PayloadTooLarge, "the JSON-RPC batch has %d operations; the limit is %d", s.Elements, MaxBatch)
	}
	return max(s.Elements, 1), nil
}

// Escaped returns the size of a text in a JSON string, in bytes.
func Escaped(text []byte) int64 {
	size := int64(len(text))
	for _, c := range text {
		switch {
		case c == '"' || c == '\\' || c == '\n' || c == '\r' || c == '\t':
			size++
		case c < ' ' || c == '<' || c == '>' || c == '&':
			size += int64(len(`\u003c`)) - 1
		}
	}
	return size
}
