package input

import (
	"bytes"
	"regexp"
	"slices"
)

// maxToken is above the length of any token.
const maxToken = 128

// signature matches the last part of a token, also if the text ends within it.
var signature = regexp.MustCompile(`-[0-9a-f]{12}\.[0-9a-f]{24}(?:\.repeats)?\.([0-9a-f]{1,40})`)

// Mask returns a copy of a text in which the tokens of callbacks are useless. It keeps the length.
func Mask(text []byte) []byte {
	masked := slices.Clone(text)
	for _, at := range signature.FindAllSubmatchIndex(text, -1) {
		copy(masked[at[2]:], bytes.Repeat([]byte("x"), at[3]-at[2]))
	}
	return masked
}

// StreamMask is [Mask] for texts that arrive in pieces, as a model's output does. It holds the end of each, by name.
type StreamMask map[string][]byte

// Next masks the next piece of a text.
func (m StreamMask) Next(name string, piece []byte) []byte {
	text := slices.Concat(m[name], piece)
	m[name] = text[max(0, len(text)-maxToken):]
	return Mask(text)[len(text)-len(piece):]
}
