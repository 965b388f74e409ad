package broadcast

import (
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// A session recovers at most this much of one address.
const (
	maxRecoveredMessages = 1024
	maxRecoveredBytes    = 4 << 20
)

// Bookmark is a place in the log up to which a listener has been sent all messages of its address. The
// zero value means that no such place is known, so that a recovery from it ends in a gap.
type Bookmark struct {
	// Position is the end of an entry. Checksum identifies that entry, and Generation its log.
	Position, Checksum, Generation int64
	// Unordered reports that a fair queue may have reordered the later messages. The last one that the
	// client has received then says nothing about the others.
	Unordered bool
}

// Fair reports whether the listener has a fair queue.
func (l *Listener) Fair() bool { return l.fair }

// Advance moves the bookmark to the tail's place, unless frames are queued. It must not run while the
// pump takes or writes a batch with the listener's frames.
func (l *Listener) Advance(tail store.LogRef) {
	if l.cursor.Idle() {
		l.Bookmark = Bookmark{Position: tail.Position, Checksum: tail.Checksum, Generation: tail.Generation, Unordered: l.fair}
	}
}

// Missed returns the frames of the cached messages that the listener would receive if they arrived
// now. They have no ballots. ok is false if they exceed the limits. The caller does not hold the
// partition's lock.
func (h *Hub) Missed(l *Listener, messages []*Cached, verdicts *dedup.Verdicts) (frames []delivery.Shared, ok bool) {
	obsolete, now := h.o.Workspaces.Obsolete(l.name), h.o.Now().UnixMilli()
	var v envelope.View
	size := 0
	for _, m := range messages {
		if v.Parse(m.envelope) != nil {
			return nil, false
		}
		wanted := l.filter.Match(v.Subject) && l.covers(&v) && (l.echo || string(v.Source) != l.source)
		if !wanted || v.Expired(now) || obsolete != nil && obsolete(&v) || verdicts.At(m.Position).Duplicate {
			continue
		}
		m.encode.Do(func() { m.frame = frameOf(&v, uint64(m.Position)) })
		size += len(m.frame)
		if len(frames) == maxRecoveredMessages || size > maxRecoveredBytes {
			return nil, false
		}
		frames = append(frames, delivery.Shared{Frame: m.frame})
	}
	h.o.Delivered.Add(uint64(len(frames)))
	return frames, true
}

// Replay queues the frames that the listener has missed since a bookmark, before all others. Its session
// has no pump yet, here and in ReportUnrecoverable.
func (l *Listener) Replay(since Bookmark, frames []delivery.Shared) {
	if len(frames) > 0 {
		l.Bookmark = since
		l.cursor.Prepend(frames...)
	}
}

// ReportUnrecoverable queues a gap notice before all other frames. The listener has no bookmark until the
// notice is sent, so a client that misses it gets it in the next session.
func (l *Listener) ReportUnrecoverable() {
	l.Bookmark = Bookmark{}
	l.cursor.Prepend(gapNotice(l.name, aetherv1.HistoryGap_REASON_RECONNECTED))
}

// ReportLoss queues a gap notice for the listeners that recover, because the tail cannot read a part of the
// log. It follows their queued messages, whose positions it may void.
func (t *Topic) ReportLoss(reason store.GapReason) {
	notice := gapNotice(t.name, aetherv1.HistoryGap_Reason(reason))
	for _, l := range t.members {
		if l.Recovers {
			l.Bookmark = Bookmark{}
			l.cursor.Append(notice)
		}
	}
}

func gapNotice(topic string, reason aetherv1.HistoryGap_Reason) delivery.Shared {
	gap := &aetherv1.HistoryGap{Topic: topic, Reason: reason}
	frame, _ := proto.Marshal(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Gap{Gap: gap}}) // an address is valid UTF-8
	return delivery.Shared{Frame: frame}
}
