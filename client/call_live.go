package client

import (
	"math"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// WithLiveOutput makes the answer yield text before it is stored, with Seq 0. If such text is never
// stored, an EventReset and the stored output follow. [Call.Relay] ignores it.
//
// While all readers are live, the worker stores its text only every 500 ms.
func WithLiveOutput() CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.Subscribe = &aetherv1.CallSubscription{Live: true} }
}

// AttachLive makes the answer of [Client.Attach] yield text before it is stored, with Seq 0. If such text is never
// stored, an EventReset and the stored output follow.
func AttachLive() AttachOption { return func(a *Answer) { a.live = true } }

const (
	// liveInterval replaces coalesceFor while all readers are live and have got the buffered output.
	liveInterval = 500 * time.Millisecond
	// liveBudget bounds the bytes of a turn's pieces between two appends, with pieceCost for each. A
	// faster writer's text waits for the next append.
	liveBudget = 16 << 10
	pieceCost  = 128
	// maxPieces bounds the pieces of one frame.
	maxPieces = 32
)

// liveWriter is the state of a turn's live output. The output's lock guards it.
type liveWriter struct {
	audience  aetherv1.Audience
	outdated  bool   // a reader has joined since the last append began
	spent     int    // of liveBudget; it is beyond that if some buffered output was not sent
	lastBytes uint64 // of the turn's last event
}

// show sends live readers the data that has just become the end of the last event. The lock is held.
func (o *output) show(e *aetherv1.StoredEvent, data []byte) {
	live := &o.live
	previousBytes := live.lastBytes
	live.lastBytes = uint64(len(e.GetData()))
	live.spent += pieceCost + len(data)

	plainText := e.GetKind() == aetherv1.StoredEvent_KIND_TEXT && e.GetMediaType() == "" && e.GetOriginSeq() == 0
	mayHaveLiveReaders := live.audience != aetherv1.Audience_AUDIENCE_STORED
	if !plainText || !mayHaveLiveReaders || live.spent > liveBudget || len(o.repairs) > 0 {
		// Readers get this data only from the next append. No later piece may overtake it, so the
		// budget counts as exhausted until then.
		live.spent = liveBudget + 1
		signalOnce(o.wake)
		return
	}
	o.c.queuePiece(&aetherv1.LivePiece{
		TaskId: o.task, Turn: o.turn, Event: o.added, Name: e.GetName(), Text: data,
		Offset: live.lastBytes - uint64(len(data)), PreviousBytes: previousBytes,
	})
}

// relaxed reports whether the next append can wait for liveInterval.
func (o *output) relaxed() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	awaited := o.flushing > 0 || o.check
	return o.live.audience == aetherv1.Audience_AUDIENCE_LIVE && o.live.spent <= liveBudget && !awaited
}

// linger delays an append until a time, as long as no reader needs it.
func (o *output) linger(until time.Time, finish <-chan struct{}) {
	for o.relaxed() {
		select {
		case <-o.wake:
		case <-time.After(time.Until(until)):
			return
		case <-finish:
			return
		}
	}
}

// readerJoined ends the delay of a turn's next append, because the new reader has missed its pieces.
func (sv *serving) readerJoined(r *aetherv1.ReaderJoined) {
	sv.mu.Lock()
	defer sv.mu.Unlock()
	if t := sv.latest[r.GetTaskId()]; t != nil {
		o := t.call.out
		o.mu.Lock()
		defer o.mu.Unlock()
		o.live.audience, o.live.outdated = aetherv1.Audience_AUDIENCE_UNSPECIFIED, true
		signalOnce(o.wake)
	}
}

// queuePiece sends a piece in one frame with those that other turns have queued meanwhile.
// The turns' budgets bound the queue, so it needs no limit of its own, and Put cannot fail.
func (c *Client) queuePiece(p *aetherv1.LivePiece) {
	_ = c.serving.pieces.Put(p, math.MaxInt, func() { go c.sendPieces() })
}

func (c *Client) sendPieces() {
	for pieces := range c.serving.pieces.Batches(maxPieces) {
		if l, err := c.connected(); err == nil {
			payload := &aetherv1.UpstreamMessage_LiveOutput{LiveOutput: &aetherv1.LiveOutput{Pieces: pieces}}
			_ = l.postFrame(l.ctx, &aetherv1.UpstreamMessage{Payload: payload}) // the text follows in an append
		}
	}
}
