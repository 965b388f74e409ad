// Package search keeps the full-text index of root calls, and turns queries into its terms.
//
// The gateway splits texts itself, so that both databases find the same: PostgreSQL's parser would miss 4711 in
// ORD-4711. The index has digests in place of words, because a GIN index keeps a key after its last row is deleted.
package search

import (
	"crypto/sha256"
	"encoding/base32"
	"slices"
	"strings"
)

const (
	// maxText bounds each of a call's requests, answer and metadata in the index, in bytes.
	maxText = 64 << 10
	// maxWords bounds the distinct words of each of them. A table of numbers has far more than prose.
	maxWords = 2000
	// maxTerms bounds those words together with their other spellings.
	maxTerms = 2 * maxWords
	// maxRuns bounds the runs of characters in scripts without spaces. It covers a whole text in Chinese.
	maxRuns = maxText / 3
	// termLength gives a term 50 bits. Terms are stored, so their form must not change.
	termLength = 10
)

// Terms returns the terms of some texts, sorted and without duplicates. It takes the first 2,000 distinct words
// from the first 64 KiB of each.
func Terms(texts ...string) []string {
	var terms []string
	for _, text := range texts {
		written, runs := spellings(normalise(text))
		terms = slices.Concat(terms, termsOf(written, maxTerms), termsOf(runs, maxRuns))
	}
	slices.Sort(terms)
	return slices.Compact(terms)
}

// termsOf returns the terms of the first distinct spellings, up to limit.
func termsOf(spellings []span, limit int) (terms []string) {
	seen := map[string]bool{}
	for _, s := range spellings {
		if !seen[s.text] && len(terms) < limit {
			seen[s.text] = true
			digest := sha256.Sum256([]byte(s.text))
			terms = append(terms, strings.ToLower(base32.StdEncoding.EncodeToString(digest[:])[:termLength]))
		}
	}
	return terms
}
