package search

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Some scripts put no spaces between words, and only a dictionary could split them. So the index has their
// characters and each short run of them (n-grams), and a query asks for all of its own runs.

// isUnspacedAlphabet reports whether a character is a letter of Thai or a similar script.
func isUnspacedAlphabet(r rune) bool {
	return r >= 'ก' && unicode.In(r, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar) && unicode.IsLetter(r)
}

// runLength returns how many characters a run has in the script of a part, or 0 if that script has spaces. An
// alphabet has few letters, so a long text would have most of their pairs.
func runLength(part span) int {
	switch r, _ := utf8.DecodeRuneInString(part.text); {
	case isWordByItself(r):
		return 2
	case isUnspacedAlphabet(r):
		return 3
	}
	return 0
}

// splitUnspaced makes each letter of such an alphabet a word, together with its marks.
func splitUnspaced(text string, words []span) (all []span) {
	for _, word := range words {
		if !strings.ContainsFunc(word.text, isUnspacedAlphabet) {
			all = append(all, word)
			continue
		}
		start, afterLetter := word.start, false
		for i, r := range text[word.start:word.end] {
			if unicode.IsMark(r) {
				continue
			}
			isLetter := isUnspacedAlphabet(r)
			if end := word.start + i; end > start && (isLetter || afterLetter) {
				all, start = append(all, folded(text, start, end)), end
			}
			afterLetter = isLetter
		}
		all = append(all, folded(text, start, word.end))
	}
	return all
}

// continuesRun reports whether two parts are characters of one kind of script, with only some characters between them.
func continuesRun(text string, a, b span, characters string) bool {
	return runLength(a) > 0 && runLength(a) == runLength(b) && onlyBetween(text, a, b, characters)
}

// runsOf returns the runs of two or more characters in a text. A run may span a space or a line break, which
// writers set differently.
func runsOf(text string, parts []span) (runs []span) {
	first := 0
	for i := 1; i < len(parts); i++ {
		if !continuesRun(text, parts[i-1], parts[i], " \r\n\u200b") {
			first = i
		}
		for from := max(first, i+1-runLength(parts[i])); from < i; from++ {
			runs = append(runs, sequence(parts[from:i+1]))
		}
	}
	return runs
}
