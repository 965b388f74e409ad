package search

import (
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

const (
	// maxParts bounds the parts of a word. One with more, such as a hash, stays whole.
	maxParts = 4
	// maxSequence is the number of adjacent parts that one term covers.
	maxSequence = 3
	// joiners connect the parts of an identifier, as in INV-2026/001.
	joiners = "-‐‒–−_./:#@+'’"
)

var (
	digitsOrLetters = regexp.MustCompile(`\p{Nd}+|\P{Nd}+`)
	// baseLetters replaces the letters that Unicode does not decompose.
	baseLetters = strings.NewReplacer("ø", "o", "ł", "l", "đ", "d", "ð", "d", "ħ", "h", "ı", "i", "æ", "ae", "œ", "oe", "þ", "th")
	// digraphs gives the other usual spelling of these letters.
	digraphs = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ø", "oe", "å", "aa")
	// umlauts is the reverse, without the accents. It applies only to a likelyName, or else "pot" would find "poet".
	umlauts    = strings.NewReplacer("ae", "a", "oe", "o", "ue", "u")
	likelyName = regexp.MustCompile(`^\p{Lu}\p{L}{4,}$`)
	// grouped matches an identifier or a long number that people also write without its separators.
	grouped = regexp.MustCompile(`^\p{L}\S*$|^(\d[ /-]*){7,}$`)
)

// span is a spelling, without case, of the bytes from start to end of a normalised text.
type span struct {
	text       string
	start, end int
}

// normalise returns the part of a text that the index covers, in the form that the other functions take.
func normalise(text string) string {
	return norm.NFKC.String(strings.ToValidUTF8(text[:min(len(text), maxText)], " "))
}

func isWordByItself(r rune) bool {
	return unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul) || r == 'ー'
}

func hasDigit(text string) bool { return strings.ContainsFunc(text, unicode.IsDigit) }

// words splits a text into runs of letters and digits, up to maxWords distinct ones. Each Chinese, Japanese or
// Korean character is a word.
func words(text string) (all []span) {
	fold, distinct := cases.Fold(), map[string]bool{}
	add := func(start, end int) {
		if start < end && len(distinct) < maxWords {
			word := fold.String(text[start:end])
			distinct[word] = true
			all = append(all, span{word, start, end})
		}
	}
	start := 0
	for i, r := range text {
		alone := isWordByItself(r)
		if !alone && unicode.In(r, unicode.Letter, unicode.Digit, unicode.Mark) && !unicode.Is(unicode.Variation_Selector, r) {
			continue
		}
		add(start, i)
		start = i + len(string(r))
		if alone {
			add(i, start)
		}
	}
	add(start, len(text))
	return all
}

// unaccented keeps the marks of scripts such as Devanagari, where they are vowels.
func unaccented(word string) string {
	return baseLetters.Replace(norm.NFC.String(strings.Map(func(r rune) rune {
		if r >= '\u0300' && r <= '\u036f' {
			return -1
		}
		return r
	}, norm.NFD.String(word))))
}

// partsOf splits words between letters and digits, and removes their accents. A part has the place of its word.
func partsOf(words []span) (parts []span) {
	for _, word := range words {
		texts := []string{unaccented(word.text)}
		if hasDigit(word.text) {
			if split := digitsOrLetters.FindAllString(texts[0], maxParts+1); len(split) <= maxParts {
				texts = split
			}
		}
		for _, text := range texts {
			parts = append(parts, span{text, word.start, word.end})
		}
	}
	return parts
}

// linked reports whether two adjacent parts have only some characters between them.
func linked(text string, a, b span, characters string) bool {
	gap := text[min(a.end, b.start):b.start]
	return strings.Trim(gap, characters) == "" && !strings.ContainsFunc(a.text+b.text, isWordByItself)
}

// sequence spells adjacent parts as one word, so that ORD-4714 equals ORD4714. It keeps two numbers apart, because
// 47.14 is not 4714.
func sequence(parts []span) span {
	whole := parts[0]
	for i, part := range parts[1:] {
		if hasDigit(parts[i].text) && hasDigit(part.text) {
			whole.text += "-"
		}
		whole.text, whole.end = whole.text+part.text, part.end
	}
	return whole
}

// spellings returns all that finds a text. The words as they are written come first, because release 0.5.0 asks for those.
func spellings(text string) []span {
	written := words(text)
	parts, all := partsOf(written), written
	for _, word := range written {
		if other := digraphs.Replace(word.text); other != word.text {
			all = append(all, span{unaccented(other), word.start, word.end})
		}
		if other := umlauts.Replace(word.text); other != word.text && likelyName.MatchString(text[word.start:word.end]) {
			all = append(all, span{unaccented(other), word.start, word.end})
		}
	}
	first := 0 // the part with which the current identifier begins
	for i, part := range parts {
		between := joiners
		if hasDigit(part.text) {
			between += " " // as in ORD 4714
		}
		if i > 0 && !linked(text, parts[i-1], part, between) {
			first = i
		}
		for from := max(first, i+1-maxSequence); from <= i; from++ {
			whole := sequence(parts[from : i+1])
			all = append(all, whole)
			if strings.Contains(whole.text, "-") && grouped.MatchString(text[whole.start:whole.end]) {
				all = append(all, span{strings.ReplaceAll(whole.text, "-", ""), whole.start, whole.end})
			}
		}
	}
	return all
}

// wanted returns the spellings that a match of a query must have. The parts of an identifier, which has a digit or
// an @, must follow each other. Other words may stand anywhere.
func wanted(query string) (all []span) {
	for parts := partsOf(words(query)); len(parts) > 0; {
		n, width := 1, 1
		for n < len(parts) && linked(query, parts[n-1], parts[n], joiners) {
			n++
		}
		if typed := query[parts[0].start:parts[n-1].end]; hasDigit(typed) || strings.Contains(typed, "@") {
			width = min(n, maxSequence)
		}
		for i := range n - width + 1 {
			all = append(all, sequence(parts[i:i+width]))
		}
		parts = parts[n:]
	}
	return all
}
