package search

import (
	"iter"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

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
	return r > unicode.MaxLatin1 && unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul) || r == 'ー'
}

func hasDigit(text string) bool { return strings.ContainsFunc(text, unicode.IsDigit) }

// wordBounds yields the start and the end of each run of letters and digits. Each Chinese, Japanese or Korean
// character is a word.
func wordBounds(text string) iter.Seq2[int, int] {
	return func(yield func(start, end int) bool) {
		start := 0
		for i, r := range text {
			alone := isWordByItself(r)
			if !alone && isInWord(r) {
				continue
			}
			if start < i && !yield(start, i) {
				return
			}
			start = i + utf8.RuneLen(r)
			if alone && !yield(i, start) {
				return
			}
		}
		if start < len(text) {
			yield(start, len(text))
		}
	}
}

func isInWord(r rune) bool {
	return unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r) && !unicode.Is(unicode.Variation_Selector, r)
}

// withoutCase has no state, so goroutines can share it.
var withoutCase = cases.Fold()

func folded(text string, start, end int) span {
	return span{withoutCase.String(text[start:end]), start, end}
}

// words splits a text into its words, up to maxWords distinct ones.
func words(text string) (all []span) {
	distinct := map[string]bool{}
	for start, end := range wordBounds(text) {
		if len(distinct) == maxWords {
			break
		}
		word := folded(text, start, end)
		distinct[word.text] = true
		all = append(all, word)
	}
	return all
}

// asciiDigit returns the digit of any script as 0 to 9, and any other character unchanged. Unicode keeps each
// script's digits together and in order.
func asciiDigit(r rune) rune {
	if r <= unicode.MaxASCII || !unicode.IsDigit(r) {
		return r
	}
	zero := r
	for unicode.IsDigit(zero - 1) {
		zero--
	}
	return '0' + (r-zero)%10
}

// unaccented removes accents, and writes digits in ASCII. It keeps the marks of scripts such as Devanagari,
// where they are vowels.
func unaccented(word string) string {
	return baseLetters.Replace(norm.NFC.String(strings.Map(func(r rune) rune {
		if r >= '\u0300' && r <= '\u036f' {
			return -1
		}
		return asciiDigit(r)
	}, norm.NFD.String(word))))
}

// partsOf splits words between letters and digits, and removes their accents. A part has the place of its word.
func partsOf(text string, words []span) (parts []span) {
	for _, word := range splitUnspaced(text, words) {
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

// onlyBetween reports whether two adjacent parts have only some characters between them.
func onlyBetween(text string, a, b span, characters string) bool {
	return strings.Trim(text[min(a.end, b.start):b.start], characters) == ""
}

// linked reports whether some characters join two adjacent parts into an identifier.
func linked(text string, a, b span, characters string) bool {
	return runLength(a) == 0 && runLength(b) == 0 && onlyBetween(text, a, b, characters)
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

// spellings returns all that finds a text. The words as they are written come first, so that the limit of terms spares them.
func spellings(text string) (all, runs []span) {
	written := words(text)
	parts, all := partsOf(text, written), written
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
	return append(all, codeSpellings(text, written)...), runsOf(text, parts)
}

// wanted returns the spellings that a match of a query must have. The parts of an identifier, which has a digit or
// an @, must follow each other, and so must the characters of a script without spaces. Other words may stand anywhere.
func wanted(query string) (all []span) {
	for parts := partsOf(query, words(query)); len(parts) > 0; {
		n, width := 1, 1
		for n < len(parts) && linked(query, parts[n-1], parts[n], joiners) {
			n++
		}
		if typed := query[parts[0].start:parts[n-1].end]; hasDigit(typed) || strings.Contains(typed, "@") {
			width = min(n, maxSequence)
		}
		for n < len(parts) && continuesRun(query, parts[n-1], parts[n], "") {
			n++
			width = min(n, runLength(parts[0]))
		}
		for i := range n - width + 1 {
			all = append(all, sequence(parts[i:i+width]))
		}
		parts = parts[n:]
	}
	return all
}
