package taskevent

import (
	"cmp"
	"hash/crc32"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// liveReader merges the pieces and the stored events of a task, so that its client gets each byte once.
// Every event carries the reader's position, from which any gateway can continue.
type liveReader struct {
	// These are the fields of [aetherv1.LivePosition].
	seq, resetSeq, repeatUntil uint64
	atMS                       int64
	ahead                      lead

	// fence is the seq of the last event that may have ended a turn. Earlier pieces are void.
	fence   int64
	pending pieceQueue // pieces that do not follow the position yet
}

// lead is the text by which a reader is ahead of the store. The zero value is none.
type lead struct {
	turn, event, offset uint64
	shownSum, storedSum uint32
}

// newLiveReader returns nil unless a subscription is live.
func newLiveReader(r *aetherv1.SubscribeTaskEvents) *liveReader {
	if !r.GetLive() || r.GetSkipOutput() {
		return nil
	}
	p, seq := r.GetPosition(), startOf(r)
	return &liveReader{
		seq: seq, atMS: startTimeOf(r), resetSeq: min(p.GetResetSeq(), seq), repeatUntil: p.GetRepeatUntil(), fence: int64(seq),
		ahead: lead{p.GetTurn(), p.GetEvent(), p.GetOffset(), p.GetShownSum(), p.GetStoredSum()},
	}
}

// startOf returns the seq after which a subscription begins.
func startOf(r *aetherv1.SubscribeTaskEvents) uint64 {
	if r.GetLive() && r.GetPosition() != nil {
		return r.GetPosition().GetSeq()
	}
	return r.GetAfterSeq()
}

// startTimeOf returns the time of that event in Unix ms, or 0 if the subscriber does not know it.
func startTimeOf(r *aetherv1.SubscribeTaskEvents) int64 {
	if r.GetLive() && r.GetPosition() != nil {
		return r.GetPosition().GetAtMs()
	}
	return r.GetAfterAtMs()
}

// stamp gives an event the current position.
func (l *liveReader) stamp(e *aetherv1.StoredEvent) *aetherv1.StoredEvent {
	a := l.ahead
	e.Position = &aetherv1.LivePosition{
		Seq: l.seq, AtMs: l.atMS, ResetSeq: l.resetSeq, RepeatUntil: l.repeatUntil,
		Turn: a.turn, Event: a.event, Offset: a.offset, ShownSum: a.shownSum, StoredSum: a.storedSum,
	}
	return e
}

// pass takes the next stored event, and returns the part that is new to the client, or nil. If the event
// proves that the client has text which is never stored, pass returns a reset and moves l.seq back.
func (l *liveReader) pass(e *store.TaskEvent) (w *aetherv1.StoredEvent, rewound bool) {
	shown, ok := l.ahead.confirm(e)
	if !ok {
		l.seq, l.atMS, l.repeatUntil, l.ahead = l.resetSeq, 0, l.seq, lead{}
		return l.stamp(&aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_RESET, Attempt: e.Attempt, AtMs: e.At.UnixMilli()}), true
	}
	l.seq, l.atMS = uint64(e.Seq), e.At.UnixMilli()
	repeated := l.seq <= l.repeatUntil
	switch {
	case e.Kind == store.EventReset:
		l.resetSeq, l.fence = l.seq, max(l.fence, e.Seq)
	case shown > 0 && shown == len(e.Data), repeated && !isOutput(e):
		return nil, false
	case e.Kind == store.EventStatus:
		l.fence = max(l.fence, e.Seq)
	}
	w = Wire(e)
	w.Data = w.Data[shown:]
	if repeated {
		w.Seq = 0
	}
	if repeated && isOutput(e) {
		w.OriginSeq = cmp.Or(w.OriginSeq, l.seq)
	}
	return l.stamp(w), false
}

// confirm compares a stored event with the lead, and returns how many of its bytes the client has.
// ok is false if the lead is void. The status that queues a call again decides nothing, because a
// stored reset may follow it, and a crash should cost a reader only one.
func (a *lead) confirm(e *store.TaskEvent) (shown int, ok bool) {
	switch written := writtenIn(e, a.turn); {
	case a.turn == 0, e.Kind == store.EventReset:
		*a = lead{}
		return 0, true
	case !isOutput(e):
		return 0, !ends(e) && !waits(e)
	case e.Kind != store.EventText, e.MediaType != "", written == 0, written > a.event:
		return 0, false
	case written < a.event:
		a.storedSum = sum(sumName(a.storedSum, e.Name), e.Data)
		return len(e.Data), true
	case a.offset > uint64(len(e.Data)), sum(sumName(a.storedSum, e.Name), e.Data[:a.offset]) != a.shownSum:
		return 0, false
	}
	shown, *a = int(a.offset), lead{}
	return shown, true
}

func sum(before uint32, data []byte) uint32 { return crc32.Update(before, crc32.IEEETable, data) }

func sumName(before uint32, name string) uint32 { return sum(before, []byte("\x00"+name+"\x00")) }

// advance returns the pending pieces that follow the position, as events. last is the event at l.seq.
// A piece after a gap stays pending, because a stored event will close that gap.
func (l *liveReader) advance(last *store.TaskEvent) (events []*aetherv1.StoredEvent) {
	for _, p := range l.pending.take() {
		switch written := writtenIn(last, p.Turn); {
		case p.After < l.fence, p.Event <= written:
		case p.After > last.Seq, l.seq < l.repeatUntil, !l.ahead.precedes(p, written):
			l.pending.add(p)
		default:
			l.ahead.extend(p)
			events = append(events, l.stamp(&aetherv1.StoredEvent{
				Kind: aetherv1.StoredEvent_KIND_TEXT, Attempt: p.Attempt, Name: p.Name, Data: p.Text, AtMs: p.AtMS,
			}))
		}
	}
	return events
}

// precedes reports whether a piece is the next. written counts the stored events of its turn.
func (a *lead) precedes(p *piece, written uint64) bool {
	switch {
	case a.turn == 0:
		return p.Offset == 0 && p.Event == written+1
	case p.Offset == 0:
		return p.Turn == a.turn && p.Event == a.event+1 && p.Previous == a.offset
	}
	return p.Turn == a.turn && p.Event == a.event && p.Offset == a.offset
}

func (a *lead) extend(p *piece) {
	if p.Offset == 0 {
		a.shownSum = sumName(a.shownSum, p.Name)
	}
	a.turn, a.event, a.offset, a.shownSum = p.Turn, p.Event, p.Offset+uint64(len(p.Text)), sum(a.shownSum, p.Text)
}
