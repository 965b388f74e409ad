// Package search keeps the full-text index of root calls, and turns queries into its terms.
//
// The gateway splits texts itself, so that both databases find the same: PostgreSQL's parser would miss 4711 in
// ORD-4711. The index has digests in place of words, because a GIN index keeps a key after its last row is deleted.
package search

import (
	"bytes"
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

const (
	// maxText bounds each of a call's requests, answer and metadata in the index, in bytes.
	maxText = 64 << 10
	// maxWords bounds the distinct words of each of them. A table of numbers has far more than prose.
	maxWords = 2000
	// termLength gives a term 50 bits. Terms are stored, so their form must not change.
	termLength = 10
)

// words splits a text into runs of letters and digits, without case. Each Chinese, Japanese or Korean character is a word.
func words(text string) []string {
	var spaced strings.Builder
	for _, r := range cases.Fold().String(norm.NFKC.String(text)) {
		switch {
		case unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul) || r == 'ー':
			spaced.WriteString(" " + string(r) + " ")
		case unicode.In(r, unicode.Letter, unicode.Digit, unicode.Mark) && !unicode.Is(unicode.Variation_Selector, r):
			spaced.WriteRune(r)
		default:
			spaced.WriteByte(' ')
		}
	}
	return strings.Fields(spaced.String())
}

// Terms returns the terms of some texts, sorted and without duplicates. It takes the first 2,000 distinct words
// from the first 64 KiB of each.
func Terms(texts ...string) []string {
	var terms []string
	for _, text := range texts {
		distinct := map[string]bool{}
		for _, word := range words(text[:min(len(text), maxText)]) {
			if len(distinct) < maxWords {
				distinct[word] = true
			}
		}
		for word := range distinct {
			digest := sha256.Sum256([]byte(word))
			terms = append(terms, strings.ToLower(base32.StdEncoding.EncodeToString(digest[:])[:termLength]))
		}
	}
	slices.Sort(terms)
	return slices.Compact(terms)
}

// termsOf returns the terms of what a caller has sent, of the metadata, and of a completed call's answer. Any other
// answer may still be withdrawn.
func termsOf(call *aetherv1.ConversationEntry) []string {
	requests, answers := []string{textOf(call.GetRequest())}, []string{}
	completed, asksOthers := call.GetTask().GetStatus() == aetherv1.TaskStatus_TASK_STATUS_COMPLETED, false
	for _, e := range transcript.Plain(call.GetEvents()) {
		switch kind := e.GetKind(); {
		case kind == aetherv1.StoredEvent_KIND_STATUS:
			asksOthers = len(e.GetQuestion().GetApprovers()) > 0
		case kind == aetherv1.StoredEvent_KIND_INPUT:
			if !asksOthers { // the erasure of an approver would not reach this entry
				requests = append(requests, textOf(e))
			}
		case completed && e.GetName() != "reasoning":
			answers = append(answers, textOf(e))
		}
	}
	metadata := slices.Sorted(maps.Values(call.GetTask().GetMetadata()))
	return Terms(strings.Join(requests, " "), strings.Join(answers, " "), strings.Join(metadata, " "))
}

// textOf returns the values of an event that is JSON, the text of one that is text, and otherwise nothing.
func textOf(e *aetherv1.StoredEvent) string {
	var value any
	decoder := json.NewDecoder(bytes.NewReader(e.GetData()))
	decoder.UseNumber()
	if json.Valid(e.GetData()) && decoder.Decode(&value) == nil {
		return strings.Join(appendValues(nil, value), " ")
	}
	if e.GetMediaType() == "" || strings.HasPrefix(e.GetMediaType(), "text/") {
		return string(e.GetData())
	}
	return ""
}

func appendValues(texts []string, value any) []string {
	switch value := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(value)) {
			texts = appendValues(texts, value[key])
		}
	case []any:
		for _, element := range value {
			texts = appendValues(texts, element)
		}
	case string, json.Number:
		texts = append(texts, fmt.Sprint(value))
	}
	return texts
}
