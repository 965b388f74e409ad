package deadletter

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// maxPageBytes bounds a page of [Queue.List]. A page holds at least one record.
const maxPageBytes = 4 << 20

// Record is a dead letter.
type Record struct {
	Failure
	// Position identifies it in the dead-letter queue.
	Position uint64
	// At is when it was dead-lettered.
	At time.Time
	// Message is the message as it was stored.
	Message *aetherv1.MessageEnvelope
}

// recordOf takes the failure's metadata out of e.
func recordOf(position uint64, e *aetherv1.MessageEnvelope) Record {
	text := func(key string) string {
		defer delete(e.Metadata, key)
		return e.Metadata[key]
	}
	number := func(key string) int64 {
		n, _ := strconv.ParseInt(text(key), 10, 64)
		return n
	}
	return Record{Position: position, At: time.UnixMilli(number(metaAt)), Message: e, Failure: Failure{
		Reason: text(metaReason), Original: uint64(number(metaPosition)), Attempts: int(number(metaAttempts)),
		LastError: text(metaError), FailedBy: text(metaBy),
	}}
}

// Filter selects dead letters. The zero value selects all.
type Filter struct {
	// Prefix and Source are the beginnings of the address and of the sender's address.
	Prefix, Source string
	Reason         string
	// ErrorContains is a part of the last error.
	ErrorContains string
	// Since is the earliest time of dead-lettering.
	Since time.Time
	// Original, if set, is the message's position in its own partition.
	Original *uint64
	// Stale is how old the known end of the queue may be. Finding the end writes a barrier record.
	Stale time.Duration
}

func (f *Filter) matches(r *Record) bool {
	return (f.Original == nil || r.Original == *f.Original) && (f.Reason == "" || r.Reason == f.Reason) &&
		!r.At.Before(f.Since) && strings.Contains(r.LastError, f.ErrorContains) &&
		strings.HasPrefix(r.Message.GetTopic(), f.Prefix) && strings.HasPrefix(r.Message.GetSource(), f.Source)
}

// candidate reports whether an indexed dead letter may match a filter.
func (q *Queue) candidate(l indexed, f *Filter) bool {
	return (f.Original == nil || l.original == *f.Original) && !q.inDeletedWorkspace(l)
}

// match is a dead letter that a filter has selected, with its stored size.
type match struct {
	Record
	size int
}

// matchOf returns an envelope as a match, if it is a listed dead letter that a filter selects. It changes e.
func (q *Queue) matchOf(position uint64, e *aetherv1.MessageEnvelope, f *Filter) (m match, ok bool) {
	if !q.listed(position, e) {
		return m, false
	}
	m.size = proto.Size(e)
	m.Record = recordOf(position, e)
	return m, f.matches(&m.Record)
}

// page collects the result of a listing.
type page struct {
	records     []Record
	limit, size int
}

// add adds a dead letter, and reports false if the page has no room for it.
func (p *page) add(m match) bool {
	if len(p.records) >= p.limit || len(p.records) > 0 && p.size+m.size > maxPageBytes {
		return false
	}
	p.records, p.size = append(p.records, m.Record), p.size+m.size
	return true
}

// List returns up to limit dead letters from a position on, in order. next is the position of the
// following page, or 0. If ctx ends during the read, List returns the page so far. A gateway's
// first call reads the whole queue.
func (q *Queue) List(ctx context.Context, from uint64, limit int, f Filter) (list []Record, next uint64, err error) {
	end, done, err := q.begin(ctx, f.Stale)
	if err != nil {
		return nil, 0, err
	}
	defer done()
	if x := &q.index; from >= x.completeFrom { // skip to the first candidate
		rest := x.letters[search(x.letters, from):]
		i := slices.IndexFunc(rest, func(l indexed) bool { return q.candidate(l, &f) })
		if i < 0 {
			return nil, 0, nil
		}
		from = rest[i].position
	}
	p, last := page{limit: limit}, uint64(0)
	err = q.read(ctx, from, end, func(position uint64, e *aetherv1.MessageEnvelope) bool {
		if m, ok := q.matchOf(position, e, &f); ok && !p.add(m) {
			next = position
			return false
		}
		last = position
		return true
	})
	if err != nil && last > from {
		return p.records, last + 1, nil
	}
	return p.records, next, err
}

// newestChunk bounds the dead letters that [Queue.ListNewest] reads at once.
const newestChunk = 2048

// ListNewest is [Queue.List] in reverse order, for the dead letters below a position.
func (q *Queue) ListNewest(ctx context.Context, below uint64, limit int, f Filter) (list []Record, next uint64, err error) {
	_, done, err := q.begin(ctx, f.Stale)
	if err != nil {
		return nil, 0, err
	}
	defer done()
	// The log reads only forward, so each round reads a chunk of dead letters and reverses it. If the filter rejects
	// too many of them, the next chunk is larger.
	p, rest := page{limit: limit}, q.index.letters[:search(q.index.letters, below)]
	for want := limit + 1; ; want = min(4*want, newestChunk) {
		start, found := q.chunkStart(rest, want, &f)
		if !found {
			return p.records, 0, nil
		}
		last := rest[len(rest)-1].position
		var chunk []match
		err := q.read(ctx, rest[start].position, last+1, func(position uint64, e *aetherv1.MessageEnvelope) bool {
			if m, ok := q.matchOf(position, e, &f); ok {
				chunk = append(chunk, m)
			}
			return true
		})
		if err != nil && want > limit+1 { // earlier chunks were read
			return p.records, last + 1, nil
		} else if err != nil {
			return nil, 0, err
		}
		for _, m := range slices.Backward(chunk) {
			if !p.add(m) {
				return p.records, m.Position + 1, nil
			}
		}
		rest = rest[:start]
	}
}

// chunkStart returns the index at which the last n candidates of a list begin. It takes fewer if they fill a page.
func (q *Queue) chunkStart(letters []indexed, n int, f *Filter) (start int, found bool) {
	size := 0
	for i := len(letters) - 1; i >= 0 && n > 0 && size < maxPageBytes; i-- {
		if q.candidate(letters[i], f) {
			start, found = i, true
			n, size = n-1, size+int(letters[i].size)
		}
	}
	return start, found
}

// Get returns the dead letter at a position. It fails with [ErrReplayed] or [ErrNotFound].
func (q *Queue) Get(ctx context.Context, position uint64) (Record, error) {
	end, done, err := q.begin(ctx, 0)
	if err != nil {
		return Record{}, err
	}
	defer done()
	return q.get(ctx, position, end)
}

func (q *Queue) get(ctx context.Context, position, end uint64) (r Record, err error) {
	if s, _ := q.index.removed.at(position); s.replayed {
		return r, ErrReplayed
	}
	err = q.read(ctx, position, end, func(at uint64, e *aetherv1.MessageEnvelope) bool {
		if at == position && q.listed(at, e) {
			r = recordOf(at, e)
		}
		return false
	})
	if err == nil && r.Message == nil {
		err = ErrNotFound
	}
	return r, err
}

// Removed reports whether the message at a position of a topic has a dead letter that was replayed or purged.
// That of a trigger does not count. stale is as in [Filter].
func (q *Queue) Removed(ctx context.Context, topic string, original uint64, stale time.Duration) (found bool, err error) {
	end, done, err := q.begin(ctx, stale)
	if err != nil {
		return false, err
	}
	defer done()
	for _, l := range q.index.former {
		if l.original != original {
			continue
		}
		err = q.read(ctx, l.position, end, func(at uint64, e *aetherv1.MessageEnvelope) bool {
			found = at == l.position && e.GetTopic() == topic && recordOf(at, e).Reason != Trigger
			return false
		})
		if err != nil || found {
			break
		}
	}
	return found, err
}

// listed reports whether an envelope is a dead letter that has no tombstone, and whose workspace
// was not deleted.
func (q *Queue) listed(position uint64, e *aetherv1.MessageEnvelope) bool {
	return e.GetKind() == aetherv1.MessageEnvelope_KIND_DEAD_LETTER && !q.index.removed.has(position) &&
		!q.deleted(workspaceOf(e), e.GetWorkspaceEra())
}

// Purge removes the dead letters at the positions from to to, inclusive, and returns their number.
// It never affects later dead letters. Retention frees the space.
func (q *Queue) Purge(ctx context.Context, from, to uint64) (n int, err error) {
	end, done, err := q.begin(ctx, reread)
	if err != nil {
		return 0, err
	}
	defer done()
	to = min(to, end)
	err = q.read(ctx, from, min(to+1, end), func(position uint64, e *aetherv1.MessageEnvelope) bool {
		if q.listed(position, e) {
			n++
		}
		return true
	})
	if err != nil || n == 0 {
		return 0, err
	}
	return n, q.remove(ctx, span{first: from, last: to})
}
