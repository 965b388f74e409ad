package config

import "strings"

// Keyword returns the standard spelling of a keyword, such as a log level, a mode or a kind:
// lower case, without white space around it. Every keyword in a variable, a file or a flag
// passes through it. It changes only ASCII letters.
func Keyword(written string) string {
	word := []byte(strings.TrimSpace(written))
	for i, c := range word {
		if 'A' <= c && c <= 'Z' {
			word[i] = c + 'a' - 'A'
		}
	}
	return string(word)
}

// keywords applies [Keyword] to each item in place.
func keywords(items []string) []string {
	for i := range items {
		items[i] = Keyword(items[i])
	}
	return items
}
