package client

import (
	"container/list"
	"time"
)

const (
	// postOverhead stands for the ids of a buffered post, so that empty posts fill the buffer too.
	postOverhead = 64
	// overflowScanEvery is how often the buffered posts are checked against outageLimit.
	overflowScanEvery = time.Second
)

// overflow buffers the posts that find the send queue full during an outage of the log. Their callers have
// returned. It shares Options.PendingBytes with the queue; beyond that, a post blocks. sendQueue.mu guards it.
//
// While it has posts, the queue is not empty, so closing waits for them too.
type overflow struct {
	enabled bool      // the program has not set MaxPending
	posts   list.List // of *turn, oldest first
	bytes   int
	scanned time.Time
}

func (f *overflow) remove(place *list.Element) {
	t := f.posts.Remove(place).(*turn)
	f.bytes -= t.o.size + postOverhead
}

// firstInLine returns the oldest turn among the waiting callers and the buffered posts, or nil.
func (q *sendQueue) firstInLine() (place *list.Element, buffered bool) {
	caller, post := q.waiting.Front(), q.overflow.posts.Front()
	if post == nil || caller != nil && caller.Value.(*turn).arrival < post.Value.(*turn).arrival {
		return caller, false
	}
	return post, true
}

// bufferPosts lets the blocked posts return during an outage, while their bytes fit.
func (q *sendQueue) bufferPosts(now time.Time) {
	if !q.overflow.enabled || q.outage() == nil {
		return
	}
	for place := q.waiting.Front(); place != nil; {
		next := place.Next()
		if t := place.Value.(*turn); t.o.post && t.o.waitsForLog {
			size := t.o.size + postOverhead
			if q.bytes+q.overflow.bytes+size > q.maxBytes {
				return
			}
			q.waiting.Remove(place)
			q.overflow.posts.PushBack(t)
			q.overflow.bytes += size
			t.o.outageSince = now
			close(t.ready)
		}
		place = next
	}
}

// expireBuffered fails up to limit buffered posts that have used up their time.
func (q *sendQueue) expireBuffered(now time.Time, outage *Error, limit int) {
	if now.Sub(q.overflow.scanned) < overflowScanEvery {
		return
	}
	for place := q.overflow.posts.Front(); place != nil; {
		if limit <= 0 {
			return // the next tick continues
		}
		next := place.Next()
		if o := place.Value.(*turn).o; o.outwaited(now) {
			q.overflow.remove(place)
			q.postFailed(o, outageError(o, outage, nil))
			o.endPost()
			limit--
		}
		place = next
	}
	q.overflow.scanned = now
}
