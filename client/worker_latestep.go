package client

import (
	"context"
	"crypto/rand"
	"iter"
	"slices"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	lateWriteTimeout = 30 * time.Second
	// maxStepCopy is the gateway's limit of a call's output.
	maxStepCopy = 16 << 20
)

// stepCopy is all that one try has written, because Stop may end the call before that is stored. It also has
// the writes that Stop has rejected, whose errors a step may ignore. A nil stepCopy keeps nothing.
type stepCopy struct {
	events []*aetherv1.StoredEvent
	size   int
}

// add takes a whole part, or whole characters. Beyond the limit it stops, and the gateway then rejects the copy.
func (c *stepCopy) add(e *aetherv1.StoredEvent) {
	if c == nil || c.size > maxStepCopy {
		return
	}
	c.size += len(e.GetData())
	if n := len(c.events); n > 0 && e.GetKind() == aetherv1.StoredEvent_KIND_TEXT {
		if last := c.events[n-1]; last.GetKind() == e.GetKind() && last.GetName() == e.GetName() {
			last.Data = append(last.Data, e.GetData()...)
			return
		}
	}
	c.events, c.size = append(c.events, proto.CloneOf(e)), c.size+eventCost
}

// split returns the output, with at most limit bytes of text in each event.
func (c *stepCopy) split(limit int) (events []*aetherv1.StoredEvent) {
	for _, e := range c.events {
		if e.GetKind() == aetherv1.StoredEvent_KIND_TEXT {
			events = slices.AppendSeq(events, splitText(e, limit))
		} else {
			events = append(events, e)
		}
	}
	return events
}

// splitText yields a text in events of at most limit bytes.
func splitText(e *aetherv1.StoredEvent, limit int) iter.Seq[*aetherv1.StoredEvent] {
	return func(yield func(*aetherv1.StoredEvent) bool) {
		for text, more := e.GetData(), true; more && len(text) > 0; {
			piece, _ := splitIncomplete(text[:min(len(text), max(limit, utf8.UTFMax))])
			text = text[len(piece):]
			more = yield(&aetherv1.StoredEvent{Kind: e.GetKind(), Name: e.GetName(), Data: slices.Clip(piece), Step: e.GetStep()})
		}
	}
}

// lateStep has succeeded, but its call has ended before the result was stored.
type lateStep struct {
	id     string
	step   *aetherv1.CallStep
	result *journal.Result
	state  []*journal.StateChange
	output *stepCopy
}

// stopped reports whether a call with an order has ended under its handler.
func (r *resumption) stopped() bool { return r.ordered() && r.turn.ctx.Err() != nil }

// keepLate notes a step for storeLate.
func (s *stepRun) keepLate(step *aetherv1.CallStep) {
	r := s.run
	late := lateStep{id: s.op.ID, step: step, result: &journal.Result{}, output: s.try.copy}
	late.state = r.changes.commit(s.try, late.result)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.late = append(r.late, late)
}

// storeLate offers the gateway the steps that have succeeded after Stop, for a retry of the call. No step runs.
func (r *resumption) storeLate(ctx context.Context) {
	for _, late := range r.late {
		if err := r.writeLate(ctx, late); err != nil {
			r.turn.call.c.opts.failureLog().Warn("a step that has succeeded after its call's end is not stored, so a retry repeats it", "task", r.turn.call.ID, "error", err)
		}
	}
}

func (r *resumption) writeLate(ctx context.Context, late lateStep) error {
	ctx, cancel := context.WithTimeout(ctx, lateWriteTimeout)
	defer cancel()
	call, step := r.turn.call, late.step
	files, err := call.transfers().spill(ctx, &step.MediaType, &step.Data)
	if err != nil {
		return err
	}
	step.Files = append(step.Files, files...)
	events := late.output.split(call.c.payloadLimit())
	late.result.Wrote, late.result.Size = len(events) > 0, uint64(len(step.GetData()))
	digest := []byte(rand.Text())[:16] // it joins the parts; the gateway chooses the seq
	return r.writeChange(ctx, &aetherv1.WriteJournal{Seq: 1, Digest: digest, Late: true}, &aetherv1.JournalChange{
		Record: r.LateRecord(late.id, late.result), Steps: []*aetherv1.CallStep{step}, State: late.state, Events: events,
	})
}
