package client

import (
	"context"
	"slices"
	"sync"
	"time"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// coalesceFor is the least time between two appends of a call that keeps up.
	coalesceFor = 50 * time.Millisecond
	// maxBuffered is how many bytes of output a call buffers before writes block.
	maxBuffered = 1 << 20
	// maxAppended is the gateway's limit of events in one request.
	maxAppended = 256
	// eventCost is the overhead that each event counts against maxBuffered.
	eventCost = 64
)

// output buffers a handler's writes, and appends them with one request in flight.
type output struct {
	c    *Client
	task string
	turn uint64
	// wake signals new events, or a new session that must check the turn. urgent ends
	// the coalescing early. Both have capacity 1.
	wake, urgent chan struct{}
	offset       uint64 // the number of stored events; only the sender uses it

	mu       sync.Mutex
	room     sync.Cond
	events   []*aetherv1.StoredEvent
	buffered int
	partial  map[string][]byte // by output: the first bytes of an incomplete character
	check    bool              // the next request is sent even if it is empty
	err      error             // of every further write
	dropped  bool              // a write has returned err
}

func newOutput(c *Client, task string, turn uint64) *output {
	o := &output{c: c, task: task, turn: turn, wake: make(chan struct{}, 1), urgent: make(chan struct{}, 1), partial: map[string][]byte{}}
	o.room.L = &o.mu
	return o
}

// awaitRoom blocks while the buffer is full. The lock is held.
func (o *output) awaitRoom() error {
	for o.err == nil && o.buffered >= maxBuffered {
		signalOnce(o.urgent)
		o.room.Wait()
	}
	o.dropped = o.err != nil
	return o.err
}

// text appends to an output. It writes nothing if p is not valid UTF-8, but holds back
// an incomplete last character.
func (o *output) text(name string, p []byte) (int, error) {
	if e := checkText("the output's name", name, maxTaskText); e != nil {
		return 0, e
	}
	limit := max(o.c.payloadLimit(), utf8.UTFMax)
	o.mu.Lock()
	defer o.mu.Unlock()
	if err := o.awaitRoom(); err != nil {
		return 0, err
	}
	text, rest := splitIncomplete(slices.Concat(o.partial[name], p))
	if !utf8.Valid(text) {
		return 0, refused(CodeInvalidArgument, "the text is not valid UTF-8")
	}
	if delete(o.partial, name); len(rest) > 0 {
		o.partial[name] = rest
	}
	for len(text) > 0 {
		piece, _ := splitIncomplete(text[:min(len(text), limit)])
		text = text[len(piece):]
		if n := len(o.events); n > 0 && o.events[n-1].GetKind() == aetherv1.StoredEvent_KIND_TEXT &&
			o.events[n-1].GetName() == name && len(o.events[n-1].GetData())+len(piece) <= limit {
			o.events[n-1].Data = append(o.events[n-1].Data, piece...)
			o.buffered += len(piece)
		} else {
			o.add(&aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT, Name: name, Data: slices.Clip(piece)})
		}
	}
	return len(p), nil
}

// splitIncomplete cuts off the start of a character at the end of b.
func splitIncomplete(b []byte) (whole, rest []byte) {
	for i := len(b) - 1; i >= 0 && i > len(b)-utf8.UTFMax; i-- {
		if utf8.RuneStart(b[i]) {
			if !utf8.FullRune(b[i:]) {
				return b[:i], b[i:]
			}
			break
		}
	}
	return b, nil
}

func (o *output) data(e *aetherv1.StoredEvent) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	err := o.awaitRoom()
	if err == nil {
		o.add(e)
	}
	return err
}

// add buffers an event. The lock is held.
func (o *output) add(e *aetherv1.StoredEvent) {
	o.events = append(o.events, e)
	o.buffered += eventCost + len(e.GetData())
	signalOnce(o.wake)
}

// recheck makes the sender ask the gateway whether the turn still holds.
func (o *output) recheck() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.check = true
	signalOnce(o.wake)
}

// close rejects further writes with err, unless an earlier error does. It returns why the
// output is incomplete, or nil.
func (o *output) close(err error) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.err == nil {
		o.err = err
	}
	o.room.Broadcast()
	switch {
	case o.dropped:
		return o.err
	case len(o.partial) > 0:
		return refused(CodeInvalidArgument, "the output ends inside a UTF-8 character")
	}
	return nil
}

// take removes the events of the next request. due is false if no request is needed,
// and more reports that events remain.
func (o *output) take() (events []*aetherv1.StoredEvent, due, more bool) {
	limit := o.c.payloadLimit()
	o.mu.Lock()
	defer o.mu.Unlock()
	n, size := 0, 0
	for ; n < min(len(o.events), maxAppended) && (n == 0 || size+len(o.events[n].GetData()) <= limit); n++ {
		size += len(o.events[n].GetData())
	}
	events, due = slices.Clone(o.events[:n]), n > 0 || o.check
	o.events, o.check = slices.Delete(o.events, 0, n), false
	o.buffered -= size + n*eventCost
	o.room.Broadcast()
	return events, due, len(o.events) > 0
}

// send appends the output until finish is closed, and returns the events that are
// left for the turn's last operation.
func (o *output) send(ctx context.Context, finish <-chan struct{}) ([]*aetherv1.StoredEvent, error) {
	pace := time.NewTimer(0)
	defer pace.Stop()
	for more := false; ; {
		if !more {
			select {
			case <-pace.C:
			case <-o.urgent:
			case <-finish:
			}
			select {
			case <-o.wake:
			case <-finish:
			}
		}
		finished := isClosed(finish)
		events, due, remain := o.take()
		if more = remain; finished && !more {
			return events, nil
		}
		if !due {
			pace.Reset(0)
			continue
		}
		pace.Reset(coalesceFor)
		if err := o.append(ctx, events); err != nil {
			return nil, err
		}
	}
}

func isClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

func (o *output) append(ctx context.Context, events []*aetherv1.StoredEvent) error {
	_, err := o.c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_AppendTaskEvents{AppendTaskEvents: &aetherv1.AppendTaskEvents{
				RequestId: id, TaskId: o.task, Turn: o.turn, Offset: o.offset, Events: events,
			}}}
		},
		idempotent: always, patient: true, extension: extensionCalls,
	})
	o.offset += uint64(len(events))
	return err
}
