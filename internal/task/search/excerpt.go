package search

import (
	"context"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// margin is the text that an excerpt has on each side of a match, in bytes.
const margin = 50

// Excerpts returns the text around a query's matches in some calls, by call id. Each excerpt alternates between
// other text and matches.
func (x *Index) Excerpts(ctx context.Context, calls []store.Task, titles map[string]store.ChatTitle, query string) (map[string][]string, error) {
	if x == nil {
		return nil, nil
	}
	excerpts := map[string][]string{}
	return excerpts, x.read(ctx, calls, func(call *store.Task, content *aetherv1.ConversationEntry) {
		excerpts[call.ID] = excerpt(textsOf(content, titles[call.ID].Chosen), query)
	})
}

// excerpt marks the first match of each word of a query.
func excerpt(texts []string, query string) (pieces []string) {
	l, before := newLocator(query), ""
	for _, text := range texts {
		text = normalise(text)
		end := 0
		for _, match := range l.find(text) {
			switch {
			case end == 0:
				pieces = append(pieces, before+shorten(text[:match.start], 0, margin), text[match.start:match.end])
			case match.start > end:
				pieces = append(pieces, shorten(text[end:match.start], margin, margin), text[match.start:match.end])
			case match.end > end:
				pieces[len(pieces)-1] += text[end:match.end]
			}
			end = max(end, match.end)
		}
		if end > 0 {
			before = shorten(text[end:], margin, 0) + separator
		}
	}
	return append(pieces, strings.TrimSuffix(before, separator))
}

// shorten keeps some bytes at the head and at the tail of a text.
func shorten(text string, head, tail int) string {
	if len(text) <= head+tail {
		return text
	}
	return strings.ToValidUTF8(text[:head]+"…"+text[len(text)-tail:], "")
}
