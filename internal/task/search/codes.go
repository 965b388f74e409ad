package search

import (
	"strings"
	"unicode"
)

const (
	// maxGroups bounds the words that form one code. It is at least maxSequence.
	maxGroups = 8
	// maxCodeParts bounds the parts of a word that is a code. One with more is probably a hash.
	maxCodeParts = 6
	dashes       = "-‐‒–−_"
)

// codeSpellings returns the other spellings of the codes in a text. A code has letters and digits, and people write it
// as one word or in groups, such as 1Z999AA1, 1Z-999-AA1 and 1Z 999 AA1.
func codeSpellings(text string, words []span) (all []span) {
	for _, word := range words {
		if hasDigit(word.text) {
			all = append(all, inGroups(word)...)
		}
	}
	byDash := func(a, b span) bool { return linked(text, a, b, dashes) }
	bySpace := func(a, b span) bool { return hasDigit(a.text) && hasDigit(b.text) && linked(text, a, b, " ") }
	for _, joined := range []func(a, b span) bool{byDash, bySpace} {
		first := 0
		for i := range words {
			if i+1 == len(words) || !joined(words[i], words[i+1]) {
				all, first = append(all, asOneWord(words[first:i+1])...), i+1
			}
		}
	}
	return all
}

// inGroups returns what a query wants that has separators between the parts of a word, if [partsOf] leaves that word whole.
func inGroups(word span) []span {
	parts := digitsOrLetters.FindAllString(word.text, maxCodeParts+1)
	if len(parts) <= maxParts || len(parts) > maxCodeParts {
		return nil
	}
	return wantedAt(strings.Join(parts, "-"), word.start, word.end)
}

// asOneWord returns what a query wants that omits the separators between some words, if they form a code.
func asOneWord(groups []span) []span {
	if len(groups) < 2 || len(groups) > maxGroups {
		return nil
	}
	code := ""
	for _, group := range groups {
		code += group.text
	}
	if !hasDigit(code) || !strings.ContainsFunc(code, unicode.IsLetter) {
		return nil
	}
	return wantedAt(code, groups[0].start, groups[len(groups)-1].end)
}

// wantedAt returns the spellings that a query wants, as matches at one place of a text.
func wantedAt(query string, start, end int) []span {
	all := wanted(query)
	for i := range all {
		all[i].start, all[i].end = start, end
	}
	return all
}
