package search

import (
	"iter"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// windowWords is the number of words that a locator examines together.
const windowWords = 32

// locator finds the first match of each spelling that a query wants. Spelling a text costs far more than reading
// it, so the locator spells only the windows whose skeleton contains that of a missing spelling.
type locator struct {
	missing    map[string]string // the skeletons, by spelling
	characters map[rune]string   // caches the skeletons of characters
}

func newLocator(query string) *locator {
	l := &locator{missing: map[string]string{}, characters: map[rune]string{}}
	for _, s := range wanted(normalise(query)) {
		l.missing[s.text] = l.skeleton(s.text)
	}
	return l
}

// skeleton returns what all spellings of a text share: its letters and digits, without case and accents. It omits
// a and e, which the digraphs add or remove.
func (l *locator) skeleton(text string) string {
	var all strings.Builder
	all.Grow(len(text))
	for _, r := range text {
		one, known := l.characters[r]
		if !known {
			one = strings.Map(func(r rune) rune {
				if r == 'a' || r == 'e' || !unicode.In(r, unicode.Letter, unicode.Digit) {
					return -1
				}
				return unicode.ToLower(r)
			}, norm.NFD.String(unaccented(withoutCase.String(string(r)))))
			l.characters[r] = one
		}
		all.WriteString(one)
	}
	return all.String()
}

func (l *locator) mayMatch(window string) bool {
	skeleton := l.skeleton(window)
	for _, wanted := range l.missing {
		if strings.Contains(skeleton, wanted) {
			return true
		}
	}
	return false
}

// find returns the matches in a normalised text that no earlier text has had, in their order.
func (l *locator) find(text string) (matches []span) {
	for start, end := range windows(text) {
		if len(l.missing) == 0 {
			break
		}
		if !l.mayMatch(text[start:end]) {
			continue
		}
		for _, s := range slices.Concat(spellings(text[start:end])) {
			if _, wanted := l.missing[s.text]; wanted {
				delete(l.missing, s.text)
				matches = append(matches, span{s.text, start + s.start, start + s.end})
			}
		}
	}
	slices.SortFunc(matches, func(a, b span) int { return a.start - b.start })
	return matches
}

// windows yields the bounds of some words at a time. They overlap, so that each spelling lies within one.
func windows(text string) iter.Seq2[int, int] {
	return func(yield func(start, end int) bool) {
		var starts []int
		for start, end := range wordBounds(text) {
			starts = append(starts, start)
			if len(starts) < windowWords {
				continue
			}
			if !yield(starts[0], end) {
				return
			}
			starts = slices.Delete(starts, 0, windowWords+1-maxGroups)
		}
		if len(starts) > 0 {
			yield(starts[0], len(text))
		}
	}
}
