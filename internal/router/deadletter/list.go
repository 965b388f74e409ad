package deadletter

import (
	"context"
	"math"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// maxFound bounds the dead letters that [Queue.Find] reads for one message id, which many senders may use. It reads the newest.
const maxFound = 16

// Filter selects dead letters. The zero value selects all.
type Filter = store.DeadLetterFilter

// page returns a page of the table, without the dead letters of deleted workspaces.
func (q *Queue) page(ctx context.Context, query store.DeadLetterQuery) (store.DeadLetterPage, error) {
	page, err := q.o.Store.DeadLetters(ctx, query)
	page.Letters = slices.DeleteFunc(page.Letters, func(l store.DeadLetter) bool { return q.deleted(l.Workspace, l.Era) })
	return page, err
}

// list returns a current page, and its records.
func (q *Queue) list(ctx context.Context, query store.DeadLetterQuery) (list []Record, page store.DeadLetterPage, err error) {
	err = q.Import(ctx)
	if err != nil {
		return nil, page, err
	}
	page, err = q.page(ctx, query)
	for i := range page.Letters {
		r, _ := recordOf(&page.Letters[i]) // a damaged message must not hide the others
		list = append(list, r)
	}
	return list, page, err
}

// List returns up to limit dead letters from a position on, in order. next is the position of the
// following page, or 0. A page can be short or empty although another one follows.
func (q *Queue) List(ctx context.Context, from uint64, limit int, f Filter) (list []Record, next uint64, err error) {
	list, page, err := q.list(ctx, store.DeadLetterQuery{DeadLetterFilter: f, From: from, To: math.MaxUint64, Limit: limit})
	return list, page.Next, err
}

// ListNewest is [Queue.List] in reverse order, for the dead letters below a position, which must be positive.
func (q *Queue) ListNewest(ctx context.Context, below uint64, limit int, f Filter) (list []Record, next uint64, err error) {
	list, page, err := q.list(ctx, store.DeadLetterQuery{DeadLetterFilter: f, To: below - 1, Newest: true, Limit: limit})
	if page.More {
		next = page.Next + 1
	}
	return list, next, err
}

// Get returns the dead letter at a position. It fails with [ErrReplayed] or [ErrNotFound].
func (q *Queue) Get(ctx context.Context, position uint64) (Record, error) {
	err := q.Import(ctx)
	if err != nil {
		return Record{}, err
	}
	page, err := q.page(ctx, store.DeadLetterQuery{From: position, To: position, Limit: 1, Removed: true})
	switch {
	case err != nil:
		return Record{}, err
	case len(page.Letters) == 0 || page.Letters[0].State == store.LetterPurged:
		return Record{}, ErrNotFound
	case page.Letters[0].State == store.LetterReplayed:
		return Record{}, ErrReplayed
	}
	return recordOf(&page.Letters[0])
}

// Find returns the dead letters of the messages with an id, newest first. It includes those that were replayed or
// purged, but not those of triggers. Their messages have only the id, the addresses and the time.
func (q *Queue) Find(ctx context.Context, messageID string) ([]Record, error) {
	return q.find(ctx, Filter{MessageID: messageID})
}

// Existed reports whether [Queue.Find] has a dead letter of the message at a position of a topic.
func (q *Queue) Existed(ctx context.Context, messageID, topic string, original uint64) (bool, error) {
	list, err := q.find(ctx, Filter{MessageID: messageID, Original: &original})
	return slices.ContainsFunc(list, func(r Record) bool { return r.Message.GetTopic() == topic }), err
}

// find may miss the stream's newest dead letters, because clients call it, and each import writes to the log.
func (q *Queue) find(ctx context.Context, f Filter) (list []Record, err error) {
	_, err = q.catchUp(ctx, importInterval)
	if err != nil {
		return nil, err
	}
	page, err := q.page(ctx, store.DeadLetterQuery{DeadLetterFilter: f, To: math.MaxUint64, Newest: true, Limit: maxFound, Removed: true, Brief: true})
	for i := range page.Letters {
		if l := &page.Letters[i]; l.Reason != Trigger {
			list = append(list, briefRecord(l))
		}
	}
	return list, err
}

// Count returns the number of dead letters that [Queue.List] returns without a filter.
func (q *Queue) Count(ctx context.Context) (n int, err error) {
	err = q.Import(ctx)
	if err != nil {
		return 0, err
	}
	counts, err := q.o.Store.DeadLetterCounts(ctx)
	for _, c := range counts {
		if !q.deleted(c.Workspace, c.Era) {
			n += int(c.Letters)
		}
	}
	return n, err
}
