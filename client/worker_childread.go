package client

import (
	"cmp"
	"context"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// maxInlineBatch is the size of a batch that the journal copies. A replay reads a larger one from the child.
const maxInlineBatch = 32 << 10

// childReader is one iteration over a child's answer. A resumable parent reads each batch of events as one
// operation, and subscribes only when its journal has no more.
type childReader struct {
	*child
	answer   *Answer
	feed     *batchReader
	question *aetherv1.StoredEvent // it follows the last batch

	// The current batch, with its fetched events, and its operation if it has one.
	batch  *aetherv1.TaskEventBatch
	events []AnswerEvent
	op     *journal.Operation
}

// read yields a child's next events, and returns its outcome. It relays the output, and passes a question up.
func (ch *child) read(ctx context.Context, a *Answer, yield func(AnswerEvent) bool) error {
	if ch.afterEnd {
		return refused(CodeInvalidArgument, "a child with AfterEnd starts only when this call has ended")
	}
	cr := &childReader{child: ch, answer: a}
	defer func() { cr.feed.close() }()
	inStep := ch.parent.currentStep(ctx) != nil // a release would wait for this very step
	for {
		cr.reach()
		err := cr.next(ctx, inStep)
		if err != nil {
			return err
		}
		more, err := cr.deliver(yield)
		if !more {
			return err
		}
		if status := cr.batch.GetStatus(); status != nil {
			if statusOf(status.GetStatus()).Over() {
				ch.settled.Store(true)
			}
			err = a.outcome(status)
			if err != nil && cr.op != nil {
				ch.parent.turn.resumption.Raised(cr.op, err)
			}
			return err
		}
	}
}

func (cr *childReader) reach() {
	if cr.relays {
		cr.parent.out.transcript.ReachChild(cr.source)
	}
}

// next gets a batch. A reader that outlives the handler is like any other.
func (cr *childReader) next(ctx context.Context, inStep bool) (err error) {
	r := cr.parent.turn.resumption
	if r != nil && !inStep {
		cr.op = &journal.Operation{Type: journal.Read, Name: cr.creation, Child: cr.current, Behind: cr.behind, Load: cr.load, Perform: cr.perform}
		_, err = r.do(ctx, cr.op)
		if err == nil || r.ctx.Err() == nil || ctx.Err() != nil || r.Released() {
			return err
		}
		cr.feed.close()
		cr.feed, cr.op = nil, nil
	}
	err = cr.receive(ctx)
	if err != nil {
		return err
	}
	return cr.fetch(ctx)
}

// readOf returns the seq of the last event of a call that the handler has got.
func (cr *childReader) readOf(id string) uint64 {
	if id != cr.source {
		return 0
	}
	return cr.answer.seq
}

func (cr *childReader) receive(ctx context.Context) (err error) {
	id := cr.current()
	if cr.feed == nil {
		cr.feed = cr.answer.batches(id, cr.readOf(id))
		if id != cr.source {
			cr.feed.position = nil
		}
	}
	cr.feed.storedOnly = cr.behind
	cr.batch, err = cr.feed.next(ctx)
	if err != nil {
		return err
	}
	cr.behind = cr.behind && cr.batch.GetEnd() != aetherv1.TaskEventBatch_END_STORED
	cr.batch = &aetherv1.TaskEventBatch{TaskId: id, Events: cr.batch.GetEvents(), End: cr.batch.GetEnd(), Status: cr.batch.GetStatus()}
	return nil
}

func (cr *childReader) fetch(ctx context.Context) error {
	cr.events = nil
	for _, stored := range cr.batch.GetEvents() {
		event, err := cr.answer.fetchEvent(ctx, stored)
		if err != nil {
			return err
		}
		cr.events = append(cr.events, event)
	}
	return nil
}

func (cr *childReader) perform(ctx context.Context) (*journal.Result, error) {
	r := cr.parent.turn.resumption
	for cr.question == nil {
		err := cr.receive(ctx)
		if err == nil {
			err = cr.fetch(ctx)
		}
		if CodeOf(err) == CodeNotFound { // only the worker that owns the parent's turn may read a child
			err = cmp.Or(r.turn.askWhetherOwned(ctx), err)
		}
		if err != nil {
			return r.failed(ctx, err)
		}
		if status := cr.batch.GetStatus(); statusOf(status.GetStatus()) == TaskWaitingInput && !status.GetPaused() {
			cr.question, cr.batch.Status, cr.batch.End = status, nil, aetherv1.TaskEventBatch_END_UNSPECIFIED
		}
		if len(cr.events) > 0 || cr.batch.GetStatus() != nil {
			return cr.encode()
		}
		if !cr.behind {
			r.CaughtUp(cr.op)
		}
	}
	return nil, r.WaitAtGateway(ctx, cr.op, string(cr.question.GetData()), &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, ChildId: cr.current(), ChildQuestion: cr.question.GetSeq(),
	})
}

func (cr *childReader) encode() (result *journal.Result, err error) {
	batch, status, first := cr.batch, cr.batch.GetStatus(), cr.readOf(cr.current())
	result = &journal.Result{
		FirstSeq: first, LastSeq: first, AtMs: status.GetAtMs(), Last: batch.GetEnd() == aetherv1.TaskEventBatch_END_TERMINAL,
		Failed: status != nil && statusOf(status.GetStatus()) != TaskCompleted,
	}
	for _, e := range batch.GetEvents() {
		result.LastSeq, result.AtMs = max(result.GetLastSeq(), e.GetSeq()), e.GetAtMs()
	}
	if proto.Size(batch) > maxInlineBatch && !cr.answer.live {
		batch = &aetherv1.TaskEventBatch{TaskId: batch.GetTaskId(), End: batch.GetEnd(), Status: status}
	}
	result.Data, err = proto.Marshal(batch)
	return result, err
}

func (cr *childReader) load(result *journal.Result) error {
	ctx := cr.parent.turn.resumption.ctx
	cr.feed.close()
	cr.feed, cr.batch = nil, &aetherv1.TaskEventBatch{}
	err := proto.Unmarshal(result.GetData(), cr.batch)
	if err != nil || result.GetError() != nil {
		return err
	}
	// The journal lacks the events of a large batch, and those that a step has read.
	after, until := cr.readOf(cr.batch.GetTaskId()), result.GetLastSeq()
	if len(cr.batch.GetEvents()) > 0 {
		until = result.GetFirstSeq()
	}
	stored := &Answer{c: cr.answer.c, endUser: cr.answer.endUser}
	feed := stored.batches(cr.batch.GetTaskId(), after)
	defer feed.close()
	var missing []*aetherv1.StoredEvent
	for ended := false; feed.after < until && !ended; {
		batch, err := feed.next(ctx)
		if err != nil {
			return err
		}
		missing, ended = append(missing, batch.GetEvents()...), batch.GetStatus() != nil
	}
	missing = slices.DeleteFunc(missing, func(e *aetherv1.StoredEvent) bool { return e.GetSeq() > until })
	cr.batch.Events = append(missing, cr.batch.GetEvents()...)
	return cr.fetch(ctx)
}

// deliver relays and yields the events of the batch, and reports whether the reader wants more.
func (cr *childReader) deliver(yield func(AnswerEvent) bool) (more bool, err error) {
	a := cr.answer
	if id := cr.batch.GetTaskId(); id != cr.source { // a new attempt has replaced the child
		err = cr.relay(AnswerEvent{Kind: EventReset, Seq: math.MaxUint64})
		cr.latest.CompareAndSwap(cr.source, id)
		if cr.parent.Version() > 0 {
			a.ID = id
		}
		wasRead := a.seq > 0
		cr.source, a.seq, a.position = id, 0, nil
		cr.reach()
		if err != nil || wasRead && !yield(AnswerEvent{Kind: EventReset}) {
			return false, err
		}
	}
	for i, e := range cr.events {
		if e.Seq != 0 && e.Seq <= a.seq && !a.live {
			continue
		}
		err = cr.relay(e)
		if err != nil {
			return false, err
		}
		if cr.op != nil && cr.showsApproval(e) {
			cr.parent.turn.resumption.NoteApproval()
		}
		cr.delivered.Store(&childPosition{cr.source, e.Seq})
		a.pass(cr.batch.GetEvents()[i])
		if !yield(e) {
			return false, nil
		}
	}
	return true, nil
}

// relay copies an event into the parent's output, unless an earlier run or reader has.
func (ch *child) relay(e AnswerEvent) error {
	if !ch.relays {
		return nil
	}
	out := ch.parent.out
	all := &ch.parent.turn.children
	all.relaying <- struct{}{}
	defer func() { <-all.relaying }()
	event := &aetherv1.StoredEvent{Name: e.Name, MediaType: e.MediaType, Data: slices.Clone(e.Data), ChildId: ch.source, ChildSeq: e.Seq, OriginSeq: e.OriginSeq}
	switch e.Kind {
	case EventText:
		event.Kind = aetherv1.StoredEvent_KIND_TEXT
		return out.whole(nil, event)
	case EventData:
		event.Kind = aetherv1.StoredEvent_KIND_DATA
		event.Files = refsOf(e.Files...)
		if e.DataFile != nil {
			event.Files = refsOf(e.DataFile)
			event.Files[0].Content = true
		}
		if len(event.Files) > 0 {
			event.MediaType, event.Data = "", nil
		}
		return out.whole(nil, event)
	case EventReset:
		hasOutput := out.transcript.ResetChild(ch.source, e.Seq)
		if hasOutput {
			return out.voidChild(ch.parent.turn.ctx, ch.source)
		}
	}
	return nil
}
