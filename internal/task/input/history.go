package input

import (
	"cmp"
	"context"
	"iter"
	"strconv"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// WithMessages inserts a call's messages into its events, as they were when the event lastSeq was stored. A
// message that was sent at a question precedes that, so that no reader takes it for the reply.
func (l Lists) WithMessages(ctx context.Context, call *store.Task, events store.EventSource, lastSeq int64) store.EventSource {
	if call.MessageBytes == 0 {
		return events
	}
	return func(take func(*store.TaskEvent) bool) error {
		next, stop := iter.Pull2(l.All(ctx, call.ID, store.MessageList))
		defer stop()
		m := &merge{next: next, take: take, lastSeq: lastSeq}
		m.advance()
		err := events(func(e *store.TaskEvent) bool {
			if taskevent.Asks(e) {
				return m.insertSentAt(e, e.Seq-1) && take(e)
			}
			return take(e) && m.insertSentAt(e, e.Seq)
		})
		return cmp.Or(err, m.err)
	}
}

// merge is one pass over the messages of a call.
type merge struct {
	next    func() (Stored, error, bool)
	take    func(*store.TaskEvent) bool
	lastSeq int64

	pending Stored // without an Event after the last message
	number  int    // of pending, from 1
	err     error
}

func (m *merge) advance() {
	m.pending, m.err, _ = m.next()
	m.number++
}

// insertSentAt passes on the messages that were sent while an event was the last one, and gives them a seq.
// It reports whether the pass continues.
func (m *merge) insertSentAt(e *store.TaskEvent, seq int64) bool {
	for ; m.pending.Event != nil && m.pending.SentSeq <= min(e.Seq, m.lastSeq-1); m.advance() {
		sent, read := m.pending.Event, m.pending.ReadSeq != 0 && m.pending.ReadSeq < m.lastSeq
		wanted := m.take(&store.TaskEvent{
			TaskID: e.TaskID, Seq: seq, Attempt: e.Attempt, Kind: store.EventInput, At: time.UnixMilli(sent.GetAtMs()),
			// A2A needs an id for each message, and the seq is not unique.
			Name:      cmp.Or(sent.GetName(), e.TaskID+"-message-"+strconv.Itoa(m.number)),
			MediaType: sent.GetMediaType(), Data: sent.GetData(),
			Detail: store.EventDetail{By: sent.GetBy(), Files: file.Encode(sent.GetFiles()), Interjected: true, Unread: !read},
		})
		if !wanted {
			return false
		}
	}
	return m.err == nil
}
