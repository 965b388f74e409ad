package client

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/client/internal/journal"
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
	// transcript decides what each write adds to the stored output.
	transcript *journal.Transcript
	// wake signals new events, or a new session that must check the turn. urgent ends
	// the coalescing early. Both have capacity 1.
	wake, urgent chan struct{}
	offset       uint64 // the number of stored events; the sender writes it under the lock

	mu       sync.Mutex
	room     sync.Cond // the buffer has room, events are stored, or an error is set
	events   []*aetherv1.StoredEvent
	buffered int
	live     liveWriter
	flushing int                      // the callers of flush that wait
	added    uint64                   // the number of events of the turn
	partial  map[textStream][]byte    // the first bytes of an incomplete character
	repairs  []*aetherv1.RepairOutput // oldest first
	unsent   error                    // why no further event will be appended
	check    bool                     // the next request is sent even if it is empty
	err      error                    // of every further write
	dropped  bool                     // a write outside a step has returned err

	withholds bool
	withheld  []withheldOutput // oldest first
}

// textStream is an output as one step writes it. The step is nil outside steps.
type textStream struct {
	step *stepOutput
	name string
}

// stepOutput is a running step as a writer. The output's lock guards it.
type stepOutput struct {
	name         string
	wrote, ended bool
	dropped      error // a write has returned it
	state        stepState
	copy         *stepCopy
	key          string   // see [Call.StepKey]
	sent         sync.Map // the keys of [Call.Send] in this try
	scheduled    tally    // the names of [Call.Schedule] in this try
}

func newOutput(c *Client, task string, turn uint64) *output {
	o := &output{c: c, task: task, turn: turn, transcript: journal.NewTranscript(), wake: make(chan struct{}, 1), urgent: make(chan struct{}, 1), partial: map[textStream][]byte{}}
	o.room.L = &o.mu
	return o
}

// awaitRoom blocks while the buffer is full. The lock is held.
func (o *output) awaitRoom(step *stepOutput) error {
	for o.err == nil && o.buffered >= maxBuffered {
		signalOnce(o.urgent)
		o.room.Wait()
	}
	switch {
	case step == nil:
		o.dropped = o.err != nil
	case step.ended:
		return refused(CodeInvalidArgument, "the step %q has returned", step.name)
	default:
		step.dropped = o.err
	}
	return o.err
}

// text appends to an output. It writes nothing if p is not valid UTF-8, but holds back
// an incomplete last character.
func (o *output) text(step *stepOutput, name string, p []byte) (int, error) {
	if e := checkText("the output's name", name, maxTaskText); e != nil {
		return 0, e
	}
	limit := o.c.payloadLimit()
	o.mu.Lock()
	defer o.mu.Unlock()
	err := o.awaitRoom(step)
	if err != nil && step.openCopy() == nil {
		return 0, err
	}
	stream := textStream{step, name}
	text, rest := splitIncomplete(slices.Concat(o.partial[stream], p))
	if !utf8.Valid(text) {
		return 0, refused(CodeInvalidArgument, "the text is not valid UTF-8")
	}
	if delete(o.partial, stream); len(rest) > 0 {
		o.partial[stream] = rest
	}
	if len(text) > 0 {
		o.write(step, &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT, Name: name, Data: text}, limit)
	}
	if err != nil {
		return 0, err
	}
	return len(p), nil
}

// write copies an event of a step, and buffers it unless the output is closed. The lock is held.
func (o *output) write(step *stepOutput, e *aetherv1.StoredEvent, limit int) {
	e.Step = step.writes()
	step.openCopy().add(e)
	if o.err == nil {
		o.buffer(o.transcript.Add(e), limit)
	}
}

// openCopy returns the copy of a step that still runs, or nil.
func (s *stepOutput) openCopy() *stepCopy {
	if s == nil || s.ended {
		return nil
	}
	return s.copy
}

// addPieces splits and joins text. The lock is held.
func (o *output) addPieces(pieces []journal.Piece, limit int) {
	for _, p := range pieces {
		switch e := p.Event; {
		case e == nil:
			o.addRepair(p.Repair)
		case e.GetKind() != aetherv1.StoredEvent_KIND_TEXT || e.GetOriginSeq() != 0:
			o.add(e)
		case e.GetChildId() != "":
			o.addText(e, limit)
		default:
			for piece := range splitText(e, limit) {
				o.addText(piece, limit)
			}
		}
	}
}

// writes records that a step has output, and returns its name; "" outside a step.
func (s *stepOutput) writes() string {
	if s == nil {
		return ""
	}
	s.wrote = true
	return s.name
}

// addText appends text to the last buffered event, unless that has another source, is repeated output, has
// no room, or precedes a repair. The lock is held.
func (o *output) addText(e *aetherv1.StoredEvent, limit int) {
	var last *aetherv1.StoredEvent
	if len(o.events) > 0 && !o.endsWithRepair() {
		last = o.events[len(o.events)-1]
	}
	sameStream := last.GetKind() == e.GetKind() && last.GetName() == e.GetName() && last.GetStep() == e.GetStep() && last.GetChildId() == e.GetChildId()
	if !sameStream || last.GetOriginSeq() != 0 || len(last.GetData())+len(e.GetData()) > limit {
		o.add(e)
		return
	}
	last.Data, last.ChildSeq = append(last.Data, e.GetData()...), e.GetChildSeq()
	o.buffered += len(e.GetData())
	o.show(last, e.GetData())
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

// whole buffers a DATA event of the handler, or any event of a child.
func (o *output) whole(step *stepOutput, e *aetherv1.StoredEvent) error {
	limit := o.c.payloadLimit()
	o.mu.Lock()
	defer o.mu.Unlock()
	err := o.awaitRoom(step)
	if err == nil || step.openCopy() != nil {
		o.write(step, e, limit)
	}
	return err
}

// skipFile reports whether a replay has skipped the next part, a file, before its upload.
func (o *output) skipFile(step *stepOutput, name string) (bool, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	err := o.awaitRoom(step)
	if err != nil || step != nil || !o.transcript.SkipsPart(name) {
		return false, err
	}
	o.transcript.Add(&aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, Name: name})
	return true, nil
}

// endStep rejects the further writes of a step, after which its fields do not change. It reports
// whether the step's text ends inside a character.
func (o *output) endStep(step *stepOutput) (split bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	step.ended = true
	before := len(o.partial)
	maps.DeleteFunc(o.partial, func(s textStream, _ []byte) bool { return s.step == step })
	return len(o.partial) < before
}

// confirmed returns the number of events that the gateway has stored.
func (o *output) confirmed() uint64 {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.offset
}

// flush waits until the gateway has stored the output so far.
func (o *output) flush() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.flushing++
	defer func() { o.flushing-- }()
	for want := o.added; o.offset < want || len(o.repairs) > 0; o.room.Wait() {
		if o.unsent != nil {
			return o.unsent
		}
		signalOnce(o.urgent)
		signalOnce(o.wake)
	}
	return nil
}

// void withdraws the output of a step or of a child. If that fails, the output would be wrong, so
// the attempt fails.
func (o *output) void(ctx context.Context, step, child string) error {
	err := o.flush()
	if err == nil {
		_, err = o.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_VoidOutput{VoidOutput: &aetherv1.VoidOutput{
				RequestId: id, TaskId: o.task, Turn: o.turn, Step: step, ChildId: child,
			}}}
		})
	}
	if err != nil {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.err, o.dropped = cmp.Or(o.err, err), true
	}
	return err
}

// add buffers an event. The lock is held.
func (o *output) add(e *aetherv1.StoredEvent) {
	o.events = append(o.events, e)
	o.added++
	o.buffered += eventCost + len(e.GetData())
	o.show(e, e.GetData())
	signalOnce(o.wake)
}

// recheck makes the sender ask the gateway whether this worker still owns the turn.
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
// and more reports that events or repairs remain.
func (o *output) take() (events []*aetherv1.StoredEvent, due, more bool) {
	limit := o.c.payloadLimit()
	o.mu.Lock()
	defer o.mu.Unlock()
	n, size := 0, 0
	for ; n < min(o.eventsBeforeRepair(), maxAppended) && (n == 0 || size+len(o.events[n].GetData()) <= limit); n++ {
		size += len(o.events[n].GetData())
	}
	events, due = slices.Clone(o.events[:n]), n > 0 || o.check
	o.events, o.check = slices.Delete(o.events, 0, n), false
	o.live.spent, o.live.outdated = 0, false
	o.buffered -= size + n*eventCost
	o.room.Broadcast()
	return events, due, len(o.events) > 0 || len(o.repairs) > 0
}

// send appends the output until finish is closed, and returns the events that are
// left for the turn's last operation.
func (o *output) send(ctx context.Context, finish <-chan struct{}) (_ []*aetherv1.StoredEvent, err error) {
	defer func() {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.unsent = cmp.Or(err, o.err)
		o.room.Broadcast()
	}()
	pace := time.NewTimer(0)
	defer pace.Stop()
	var last time.Time // when the last append began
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
			o.linger(last.Add(liveInterval), finish)
		}
		finished := isClosed(finish)
		if err := o.sendRepairs(ctx); err != nil {
			return nil, err
		}
		events, due, remain := o.take()
		// The last operation could not fall back from a shared file to its data.
		if more = remain; finished && !more && !slices.ContainsFunc(events, isShared) {
			return events, nil
		}
		if !due {
			pace.Reset(0)
			continue
		}
		pace.Reset(coalesceFor)
		last = time.Now()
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
	response, err := o.c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_AppendTaskEvents{AppendTaskEvents: &aetherv1.AppendTaskEvents{
				RequestId: id, TaskId: o.task, Turn: o.turn, Offset: o.offset, Events: events,
			}}}
		},
		idempotent: true, patient: true, concurrent: true,
	})
	if err != nil && slices.ContainsFunc(events, isShared) {
		return o.append(ctx, unshared(events))
	}
	if err != nil {
		return err
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if !o.live.outdated {
		o.live.audience = response.GetAppendTaskEvents().GetAudience()
	}
	o.offset += uint64(len(events))
	o.room.Broadcast()
	return nil
}
