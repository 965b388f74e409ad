package search

import (
	"context"
	"slices"
	"time"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	maxQueryBytes, maxQueryWords = 1024, 32
	// maxChanged bounds the calls that wait for their entry. The sweep finds further ones.
	maxChanged = 50_000
	// page is the number of calls that one statement checks, and batch the number that are read together.
	page, batch = 2000, 50
	// maxWriteTerms bounds the terms of one write, because each is an insertion into the database's index. A
	// larger entry is written alone.
	maxWriteTerms = 3 * maxWords
)

// Reader passes each of some calls to visit, with its folded events. It omits a call that has been deleted.
type Reader func(ctx context.Context, calls []store.Task, visit func(*store.Task, *aetherv1.ConversationEntry)) error

// Index writes the entries of calls in the background. It is safe for concurrent use. A nil Index means that search is off.
type Index struct {
	store   store.SearchIndex
	read    Reader
	changed chan string
	swept   string // the id below which the sweep continues; only it uses this
}

// New returns an index, which works through its [Index.Jobs].
func New(s store.SearchIndex, read Reader) *Index {
	return &Index{store: s, read: read, changed: make(chan string, maxChanged)}
}

// Query returns the terms that a call must have. An empty query has none.
func (x *Index) Query(text string) ([]string, *wireerr.Error) {
	switch {
	case text == "":
		return nil, nil
	case x == nil:
		return nil, wireerr.New(wireerr.NotImplemented, "search is off; an operator turns it on with the key search.enabled")
	case len(text) > maxQueryBytes || !utf8.ValidString(text):
		return nil, wireerr.New(wireerr.InvalidArgument, "the query must be UTF-8 of at most %d bytes", maxQueryBytes)
	}
	text = normalise(text)
	if n := len(termsOf(words(text), maxWords)); n == 0 || n > maxQueryWords {
		return nil, wireerr.New(wireerr.InvalidArgument, "the query has %d words; it needs 1 to %d, each of letters or digits", n, maxQueryWords)
	}
	return termsOf(wanted(text), maxQueryWords), nil
}

// Observe notes a task whose entry may be missing or outdated. It does not block.
func (x *Index) Observe(t *store.Task) {
	if x != nil && t.IsCall() && t.Link == "" {
		select {
		case x.changed <- t.ID:
		default:
		}
	}
}

// Jobs returns the periodic work of the index.
func (x *Index) Jobs() []maintenance.Job {
	if x == nil {
		return nil
	}
	return []maintenance.Job{
		{Name: "index new calls", Every: 2 * time.Second, Run: x.indexChanged},
		{Name: "index stored calls", Every: 5 * time.Second, Elected: true, Run: x.sweep},
	}
}

func (x *Index) indexChanged(ctx context.Context) error {
	ids := make([]string, len(x.changed))
	for i := range ids {
		ids[i] = <-x.changed
	}
	for ids := range slices.Chunk(ids, page) {
		if _, err := x.update(ctx, ids); err != nil {
			return err // the sweep finds these calls
		}
	}
	return nil
}

// sweep finds the calls from before search was on, and those whose entry is missing or has an outdated form.
// It goes round all tasks, newest first, and pauses after each page that needs no work.
func (x *Index) sweep(ctx context.Context) error {
	for {
		ids, err := x.store.TaskIDsBefore(ctx, x.swept, page)
		if err != nil {
			return err
		}
		x.swept = ""
		if len(ids) == page {
			x.swept = ids[page-1]
		}
		if worked, err := x.update(ctx, ids); err != nil || !worked || x.swept == "" {
			return err
		}
	}
}

// update writes the missing and outdated entries of some tasks, and reports whether there were any.
func (x *Index) update(ctx context.Context, ids []string) (bool, error) {
	outdated, err := x.store.UnindexedCalls(ctx, ids)
	if err != nil {
		return false, err
	}
	for calls := range slices.Chunk(outdated, batch) {
		titles, err := x.store.ChatTitles(ctx, calls)
		if err != nil {
			return false, err
		}
		var entries []store.CallWords
		err = x.read(ctx, calls, func(call *store.Task, content *aetherv1.ConversationEntry) {
			title := titles[call.ID].Chosen
			entries = append(entries, store.CallWords{Call: call, Title: title, Terms: Terms(textsOf(content, title)...)})
		})
		if err != nil {
			return false, err
		}
		if err := x.write(ctx, entries); err != nil {
			return false, err
		}
	}
	return len(outdated) > 0, nil
}

// write stores entries, with at most maxWriteTerms terms at a time.
func (x *Index) write(ctx context.Context, entries []store.CallWords) error {
	for len(entries) > 0 {
		n, terms := 1, len(entries[0].Terms)
		for n < len(entries) && terms+len(entries[n].Terms) <= maxWriteTerms {
			terms += len(entries[n].Terms)
			n++
		}
		stored, err := x.store.IndexCalls(ctx, entries[:n])
		if err != nil {
			return err
		}
		if int(stored) < n { // the next run checks them again
			for _, e := range entries[:n] {
				x.Observe(e.Call)
			}
		}
		entries = entries[n:]
	}
	return nil
}
