package search

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// batches is a store in which no call has an entry. It records the writes.
type batches struct {
	store.SearchIndex
	written [][]store.CallWords
}

func (*batches) UnindexedCalls(_ context.Context, ids []string) ([]store.Task, error) {
	return make([]store.Task, len(ids)), nil
}

func (*batches) ChatTitles(context.Context, []store.Task) (map[string]store.ChatTitle, error) {
	return nil, nil
}

func (b *batches) IndexCalls(_ context.Context, entries []store.CallWords) (int64, error) {
	b.written = append(b.written, entries)
	return int64(len(entries)), nil
}

// csv returns about 60 kB of distinct words.
func csv(prefix string) []byte {
	var text []byte
	for n := range 10_000 {
		text = fmt.Appendf(text, "%s%d,", prefix, n)
	}
	return text
}

func TestLargeCallsAreIndexedInSmallBatches(t *testing.T) {
	request := &aetherv1.ConversationEntry{Request: &aetherv1.StoredEvent{Data: csv("r")}}
	everything := &aetherv1.ConversationEntry{
		Request: request.GetRequest(),
		Events:  []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: csv("a")}},
		Task:    &aetherv1.TaskInfo{Status: aetherv1.TaskStatus_TASK_STATUS_COMPLETED, Metadata: map[string]string{"k": string(csv("m"))}},
	}
	numbers := &aetherv1.ConversationEntry{Request: &aetherv1.StoredEvent{Data: csv("")}}
	small := &aetherv1.ConversationEntry{Request: &aetherv1.StoredEvent{Data: []byte(strings.Repeat("same ", 5000) + "last")}}
	for _, c := range []struct {
		content              *aetherv1.ConversationEntry
		words                string
		calls, terms, writes int
	}{
		{request, "r0 r1999", 6, 4000, 6},
		{everything, "r0 a0 m0", 3, 8002, 3},
		{numbers, "0 1999", 60, 2000, 21},
		{small, "last", 60, 2, 2},
	} {
		s := &batches{}
		x := New(s, func(_ context.Context, calls []store.Task, visit func(*store.Task, *aetherv1.ConversationEntry)) error {
			for i := range calls {
				visit(&calls[i], c.content)
			}
			return nil
		})
		if _, err := x.update(t.Context(), make([]string, c.calls)); err != nil {
			t.Fatal(err)
		}
		entries := slices.Concat(s.written...)
		if len(entries) != c.calls || len(entries[0].Terms) != c.terms || len(s.written) != c.writes {
			t.Errorf("%s: %d entries of %d terms in %d writes, want %d of %d in %d", c.words, len(entries), len(entries[0].Terms), len(s.written), c.calls, c.terms, c.writes)
		}
		query, _ := x.Query(c.words)
		for _, term := range query {
			if !slices.Contains(entries[0].Terms, term) {
				t.Errorf("the entry lacks one of %s", c.words)
			}
		}
	}
}
