package router

import (
	"context"
	"math"
	"strconv"
	"time"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A handler that waits for a reply acknowledges nothing, so the reply cannot wait for
// room in the acknowledgement window. The session registers the correlation id, and the
// tail copies the first match to the mailbox's reply lane. The copy moves no position:
// the inbox delivers the original in its turn. If an open message keeps that turn from
// coming, the reply is pruned (subscribe_prune.go).
//
// The tail cannot copy a reply that was stored before the session began, or one for
// which the mailbox has no room. A search of the log finds those.

const (
	maxAwaited       = 16_384 // registrations of one session
	maxCorrelationID = 64     // bytes
	// maxUnreadReplies is the size of the mailbox's receipt lane at which copying pauses. It leaves
	// room for receipts, whose overflow ends the session.
	maxUnreadReplies = 2 << 20
	// searchMargin covers the clock skew between gateways, the time from accepting a
	// message to storing it, and the transit time of the client's frame.
	searchMargin = time.Minute
	// maxRequestAge keeps the age of a request from overflowing a time.Duration.
	maxRequestAge = 365 * 24 * time.Hour
	// The delays of a search after a full mailbox and after a read error.
	searchFullPause  = 10 * time.Millisecond
	searchErrorPause = time.Second

	correlationKey = "correlation-id"
	replyToKey     = "reply-to"
	fieldReply     = 108 // DownstreamMessage.reply

	noSearch int64 = math.MaxInt64
)

// Replies holds the correlation ids of one session's pending requests. It is safe for
// concurrent use.
type Replies struct {
	in  *inbox
	ctx context.Context // ends with the session

	// Guarded by the partition's lock.
	awaited   map[string]bool // true: the search copies this reply, the tail does not
	from      int64           // first position that remains to be searched, or noSearch
	since     time.Time       // the search may skip older entries; zero: it skips none
	searching bool            // the search goroutine runs
	resumed   bool
}

// Replies returns the session's registrations. ctx must end with the session.
func (s *Subscription) Replies(ctx context.Context) (*Replies, *wireerr.Error) {
	if len(s.reads.Exclusive) == 0 {
		return nil, wireerr.New(wireerr.InvalidPrincipal, "this principal has no address that could receive a reply")
	}
	in := s.inboxes[0] // Subscribe opens the exclusive addresses first
	in.p.mu.Lock()
	defer in.p.mu.Unlock()
	if in.replies == nil {
		in.replies = &Replies{in: in, ctx: ctx, awaited: map[string]bool{}, from: noSearch}
	}
	return in.replies, nil
}

// Await registers the correlation id in the metadata of a request. The caller publishes
// the request afterwards.
func (w *Replies) Await(metadata map[string]string) *wireerr.Error {
	id := metadata[correlationKey]
	if err := checkCorrelationID(id); err != nil {
		return err
	}
	w.in.p.mu.Lock()
	defer w.in.p.mu.Unlock()
	if _, known := w.awaited[id]; known {
		return nil
	}
	if len(w.awaited) >= maxAwaited {
		return wireerr.New(wireerr.RateLimited, "the session has %d pending requests", maxAwaited).With("limit", strconv.Itoa(maxAwaited))
	}
	w.awaited[id] = false
	return nil
}

// Resume registers the pending requests of an earlier session and searches the backlog
// for their replies. ageMS is the age of the oldest request. A session resumes once,
// because a search may read much of the log.
func (w *Replies) Resume(ids []string, ageMS int64) *wireerr.Error {
	if ageMS < 0 {
		return wireerr.New(wireerr.InvalidArgument, "age_ms is negative")
	}
	for _, id := range ids {
		if err := checkCorrelationID(id); err != nil {
			return err
		}
	}
	p := w.in.p
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case w.resumed:
		return wireerr.New(wireerr.InvalidArgument, "a session resumes its pending requests only once")
	case len(w.awaited)+len(ids) > maxAwaited:
		return wireerr.New(wireerr.InvalidArgument, "a session may have %d pending requests", maxAwaited).With("limit", strconv.Itoa(maxAwaited))
	}
	w.resumed = true
	for _, id := range ids {
		w.awaited[id] = true
	}
	var first int64
	if w.in.start.known {
		first = min(int64(w.in.start.position), w.in.intact.Load()) + 1
	}
	age := time.Duration(min(ageMS, maxRequestAge.Milliseconds())) * time.Millisecond
	w.since = p.r.now().Add(-age - searchMargin)
	w.searchFrom(first)
	return nil
}

// Cancel removes registrations. It ignores unknown ids.
func (w *Replies) Cancel(ids []string) *wireerr.Error {
	if len(ids) > maxAwaited {
		return wireerr.New(wireerr.InvalidArgument, "a frame may cancel %d requests", maxAwaited)
	}
	w.in.p.mu.Lock()
	defer w.in.p.mu.Unlock()
	for _, id := range ids {
		delete(w.awaited, id)
	}
	return nil
}

func checkCorrelationID(id string) *wireerr.Error {
	if id == "" || len(id) > maxCorrelationID {
		return wireerr.New(wireerr.InvalidArgument, "the correlation id has %d bytes; expected 1 to %d", len(id), maxCorrelationID)
	}
	return nil
}

// offer takes a message of the session's address from the tail. w may be nil. The partition's lock
// is held.
func (w *Replies) offer(v *envelope.View, position int64) {
	if w == nil || len(w.awaited) == 0 {
		return
	}
	// While the search owns an id, it may still find an earlier reply.
	if id, ok := w.match(v); ok && (w.awaited[id] || !w.copy(id, v, position)) {
		w.awaited[id] = true
		w.searchFrom(position)
	}
}

// rewind makes a running search include the positions after to. w may be nil. The partition's lock is
// held.
func (w *Replies) rewind(to int64) {
	if w != nil && w.searching {
		w.from = min(w.from, to+1)
	}
}

// match returns the registered id that a message answers, or whose drop a record reports. The partition's lock is held.
func (w *Replies) match(v *envelope.View) (string, bool) {
	id, _ := v.Meta(correlationKey)
	if _, ok := w.awaited[string(id)]; !ok {
		return "", false
	}
	if v.Kind != envelope.Message {
		return string(id), v.Kind == envelope.DroppedRequest
	}
	if to, _ := v.Meta(replyToKey); len(to) > 0 && string(v.Source) == w.in.topic {
		return "", false // the session's request to itself
	}
	if v.Expired(w.in.p.r.nowMS()) || w.in.Void != nil && w.in.Void(v) || w.in.Withholds(v) {
		return "", false
	}
	return string(id), true
}

// copy queues a reply or a drop, and ends its registration. It reports false if the mailbox has
// no room. The partition's lock is held.
func (w *Replies) copy(id string, v *envelope.View, position int64) bool {
	box := w.in.Mailbox()
	if box.Unread() >= maxUnreadReplies || !box.Reply(replyFrame(id, v, position)) {
		return false
	}
	delete(w.awaited, id)
	if v.Kind == envelope.Message {
		w.in.Answered(position)
	}
	return true
}

// replyFrame encodes what ends a request. A DownstreamMessage.reply differs from a delivery in its tag.
func replyFrame(id string, v *envelope.View, position int64) []byte {
	if v.Kind == envelope.DroppedRequest {
		return droppedFrame(id, v)
	}
	frame := v.AppendFrame(nil, envelope.Delivery{Position: uint64(position), Known: true})
	_, _, n := protowire.ConsumeTag(frame)
	return append(protowire.AppendTag(nil, fieldReply, protowire.BytesType), frame[n:]...)
}

// searchFrom schedules a search from a position. The partition's lock is held.
func (w *Replies) searchFrom(position int64) {
	w.from = min(w.from, position)
	if !w.searching {
		w.searching = true
		w.in.p.r.spawn(w.search)
	}
}

// search scans the log until no part of it remains to be searched.
func (w *Replies) search(ctx context.Context) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(w.ctx, cancel)()
	for ctx.Err() == nil {
		from, since, ok := w.nextSearch()
		if !ok {
			return
		}
		if pause := w.scan(ctx, from, since); pause > 0 {
			delay.Sleep(ctx, pause)
		}
	}
}

// nextSearch takes the part of the log that remains to be searched. If none remains, it
// returns all registrations to the tail.
func (w *Replies) nextSearch() (from int64, since time.Time, ok bool) {
	p := w.in.p
	p.mu.Lock()
	defer p.mu.Unlock()
	from, since = w.from, w.since
	w.from, w.since = noSearch, time.Time{}
	if from == noSearch || len(w.awaited) == 0 {
		for id := range w.awaited {
			w.awaited[id] = false
		}
		w.searching = false
		return 0, since, false
	}
	if !since.IsZero() {
		from = max(from, p.cache.EndBefore(since)+1)
	}
	if p.cache.Covers(from - 1) {
		since = time.Time{}
	}
	return from, since, true
}

// scan copies the replies between a position and the tail. If it stops early, it
// schedules the rest and returns the pause before the next scan.
func (w *Replies) scan(ctx context.Context, from int64, since time.Time) (pause time.Duration) {
	p, next := w.in.p, from
	visit := func(v *envelope.View, position int64) bool {
		if position < from {
			return true
		}
		if string(v.Topic) != w.in.topic {
			next = position + 1
			return true
		}
		p.mu.Lock()
		defer p.mu.Unlock()
		if id, ok := w.match(v); ok && !w.copy(id, v, position) {
			pause = searchFullPause
			return false
		}
		next = position + 1
		return len(w.awaited) > 0
	}
	whole, err := p.history.ScanRecords(ctx, from, since, visit)
	if err != nil && ctx.Err() == nil {
		p.r.log.Warn("search for replies failed; retrying", "address", w.in.topic, "error", err)
		pause = searchErrorPause
	}
	if !whole || pause > 0 {
		p.mu.Lock()
		defer p.mu.Unlock()
		w.from = min(w.from, next)
		if err != nil && next == from && w.since.IsZero() {
			w.since = since
		}
	}
	return pause
}
