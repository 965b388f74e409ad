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

// List returns up to limit dead letters from a position on, in order. next is the position of the
// following page, or 0. If ctx ends during the read, List returns the page so far. A gateway's
// first call reads the whole queue.
func (q *Queue) List(ctx context.Context, from uint64, limit int, f Filter) (list []Record, next uint64, err error) {
	end, done, err := q.begin(ctx, f.Stale)
	if err != nil {
		return nil, 0, err
	}
	defer done()
	if x := &q.index; from >= x.heldFrom { // skip to the first candidate
		rest := x.held[x.search(from):]
		i := slices.IndexFunc(rest, func(h held) bool { return q.candidate(h, &f) })
		if i < 0 {
			return nil, 0, nil
		}
		from = rest[i].position
	}
	size, last := 0, uint64(0)
	err = q.read(ctx, from, end, func(position uint64, e *aetherv1.MessageEnvelope) bool {
		if q.listed(position, e) {
			stored := proto.Size(e)
			if r := recordOf(position, e); f.matches(&r) {
				if size += stored; len(list) >= limit || len(list) > 0 && size > maxPageBytes {
					next = position
					return false
				}
				list = append(list, r)
			}
		}
		last = position
		return true
	})
	if err != nil && last > from {
		return list, last + 1, nil
	}
	return list, next, err
}

// newestChunk bounds the dead letters that [Queue.ListNewest] reads at once.
const newestChunk = 2048

// ListNewest is [Queue.List] in reverse order, for the dead letters below a position.
func (q *Queue) ListNewest(ctx context.Context, below uint64, limit int, f Filter) (list []Record, next uint64, err error) {
	end, done, err := q.begin(ctx, f.Stale)
	if err != nil {
		return nil, 0, err
	}
	defer done()
	size, rest := 0, q.index.held[:q.index.search(below)]
	for want := limit + 1; len(rest) > 0; want = min(4*want, newestChunk) {
		// The log reads forward, so each chunk is read from its oldest record.
		last, first, n, bytes := rest[len(rest)-1].position, uint64(0), 0, 0
		for len(rest) > 0 && n < want && bytes < maxPageBytes {
			h := rest[len(rest)-1]
			if rest = rest[:len(rest)-1]; q.candidate(h, &f) {
				first, n, bytes = h.position, n+1, bytes+int(h.size)
			}
		}
		if n == 0 {
			break
		}
		var chunk []Record
		var sizes []int
		err := q.read(ctx, first, end, func(position uint64, e *aetherv1.MessageEnvelope) bool {
			if position <= last && q.listed(position, e) {
				stored := proto.Size(e)
				if r := recordOf(position, e); f.matches(&r) {
					chunk, sizes = append(chunk, r), append(sizes, stored)
				}
			}
			return position < last
		})
		if err != nil && want > limit+1 { // earlier chunks were read
			return list, last + 1, nil
		} else if err != nil {
			return nil, 0, err
		}
		for i, r := range slices.Backward(chunk) {
			if size += sizes[i]; len(list) >= limit || len(list) > 0 && size > maxPageBytes {
				return list, r.Position + 1, nil
			}
			list = append(list, r)
		}
	}
	return list, 0, nil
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
	if s, removed := q.index.removed.at(position); removed && s.replayed {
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
	for _, h := range q.index.former {
		if h.original != original {
			continue
		}
		err = q.read(ctx, h.position, end, func(at uint64, e *aetherv1.MessageEnvelope) bool {
			found = at == h.position && e.GetTopic() == topic && recordOf(at, e).Reason != Trigger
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
	err = q.read(ctx, from, end, func(position uint64, e *aetherv1.MessageEnvelope) bool {
		if position <= to && q.listed(position, e) {
			n++
		}
		return position <= to
	})
	if err != nil || n == 0 {
		return 0, err
	}
	return n, q.remove(ctx, span{first: from, last: to})
}
