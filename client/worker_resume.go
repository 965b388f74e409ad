package client

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// partRoom is what a part of a journal's write holds beyond the largest payload.
const partRoom = 32 << 10

// holdAgain is the time after which a worker returns a call whose hold the gateway has rejected.
const holdAgain = 5 * time.Second

// resumption joins the turn of a resumable call to the journal's engine, whose host it is.
type resumption struct {
	*journal.Run
	turn      *callTurn
	keySeed   string          // empty if the call was stored without an order
	ctx       context.Context // the handler's
	cancel    context.CancelCauseFunc
	workerCtx context.Context // its parent, which outlasts a release and the handler's return
	changes   stateChanges
	inputs    inputPositions

	// lostResult is set if the quota had no room for a step's result. A further attempt would repeat the step.
	lostResult atomic.Bool

	mu    sync.Mutex
	steps map[string]bool // all of the call, by name: whether this run has used it
	late  []lateStep
}

func newResumption(t *callTurn, a *aetherv1.TaskAssignment) *resumption {
	c := t.call.c
	r := &resumption{turn: t, keySeed: a.GetCall().GetKeySeed(), steps: map[string]bool{}}
	r.Run = journal.New(journal.Options{
		Host: r, Cache: &c.serving.journals, Transcript: t.call.out.transcript, Logger: c.opts.failureLog(), Assignment: a,
		HandlerVersion: t.server.strictVersion(),
	})
	return r
}

// ordered reports whether the call has an order. r is nil for a call that is not resumable.
func (r *resumption) ordered() bool { return r != nil && r.Ordered() }

// resume runs the handler, and returns the turn's last operation. released reports that this is not
// the handler's own result.
func (r *resumption) resume(ctx context.Context, s *callServer) (op *aetherv1.TaskOperation, released bool) {
	r.workerCtx = ctx
	r.ctx, r.cancel = context.WithCancelCause(ctx)
	err := r.Start(r.ctx)
	if err == nil {
		r.RequireVersion(s.oldest)
	}
	if err = cmp.Or(err, context.Cause(r.ctx)); err == nil {
		r.changes.exclusive = r.Strict()
		for _, name := range r.StoredSteps() {
			r.steps[name] = false
		}
		op, err = r.turn.handle(r.ctx, s)
		if s.ctx.Err() == nil && !op.GetFinal() && s.mayHold(err) {
			r.HoldError(err)
		}
		if s.ctx.Err() == nil {
			r.Returned(err, op.GetFinal())
		}
	} else {
		op = s.outcomeOf(err)
	}
	r.cancel(refused(CodeTurnEnded, "the handler has returned"))
	if op.GetFinal() {
		err = errors.New(op.GetReason()) // no failure in its chain is tried again
	}
	end := r.Close(err, s.ctx.Err() != nil)
	r.storeLate(s.ctx)
	r.turn.call.out.repair(func(*journal.Transcript) []journal.Piece { return end.Repair })
	if report := end.Release.GetWaitSpec().GetHold(); report != nil {
		r.reportHold(report, end.Failure, err)
		_ = r.turn.call.out.flush() // a hold has no events; the sender reports a failure
	}
	if end.Release != nil {
		return end.Release, true
	}
	if end.Failure != nil {
		op = insteadOf(op, engineError(end.Failure))
	}
	op.Final = op.GetFinal() || end.Final || op.GetOp() == aetherv1.TaskOperation_OP_TYPE_FAIL && r.lostResult.Load()
	if end.Replayed && !op.GetFinal() {
		const note = "; the step was not run again, because the handler went on after this failure in an earlier attempt"
		op.Reason = diagnostic.Clean(op.GetReason()+note, diagnostic.MaxReason)
	}
	return op, false
}

// end stores the rest of the journal, and applies the turn's last operation.
func (r *resumption) end(op *aetherv1.TaskOperation) error {
	op.OperationId = newMessageID()
	applied, err := r.StoreRest(r.turn.address(op))
	if applied || err != nil {
		return err
	}
	err = r.turn.operate(op)
	if err == nil || lostTurn(err) || r.turn.ctx.Err() != nil {
		return err
	}
	if op.GetWaitSpec().GetHold() != nil {
		r.turn.report("holding a call failed", err)
		delay.Sleep(r.turn.server.ctx, holdAgain)
		return r.turn.operate(journal.ReturnCall())
	}
	stored := r.Rejected(op, failedResult(err))
	if stored {
		return r.turn.operate(journal.ReturnCall())
	}
	return err
}

func engineError(err error) error {
	if diverged, ok := errors.AsType[journal.Diverged](err); ok {
		return &Error{Code: CodeDiverged, Message: string(diverged)}
	}
	return err
}

// interrupted returns why the handler or ctx has ended.
func (r *resumption) interrupted(ctx context.Context) error {
	switch {
	case r.ctx.Err() != nil:
		return writeError(context.Cause(r.ctx))
	case errors.Is(context.Cause(ctx), context.DeadlineExceeded):
		return gaveUp("the context has ended", context.DeadlineExceeded)
	}
	return gaveUp("the context has ended", cmp.Or(ctx.Err(), context.Canceled))
}

// do performs an operation other than a step, or finds its outcome in the journal.
func (r *resumption) do(ctx context.Context, op *journal.Operation) (*journal.Result, error) {
	result, err := r.Do(ctx, op)
	if err != nil {
		return nil, r.interrupted(ctx)
	}
	if e := result.GetError(); e != nil {
		err = &Error{Code: Code(e.GetCode()), Message: e.GetMessage(), Retryable: e.GetRetryable(), RetryAfter: milliseconds(e.GetRetryAfterMs()), Details: e.GetDetails()}
		r.Raised(op, err)
	}
	return result, err
}

// request sends a request that is safe to repeat, or finds its outcome in the journal. Once it has started, only
// the end of the run stops it, because the handler must learn whether it took effect.
func (r *resumption) request(ctx context.Context, op *journal.Operation, send func(context.Context) ([]byte, error)) ([]byte, error) {
	op.Perform = func(context.Context) (*journal.Result, error) {
		data, err := send(context.WithValue(r.ctx, handlerKey{r.turn.call.c}, r.turn.call))
		if err != nil {
			return r.failed(r.ctx, err)
		}
		return &journal.Result{Data: data}, nil
	}
	result, err := r.do(ctx, op)
	return result.GetData(), err
}

// failed returns what an operation's Perform returns after an error.
func (r *resumption) failed(ctx context.Context, err error) (*journal.Result, error) {
	if CodeOf(err) == CodeTurnEnded {
		r.lose()
	}
	if ctx.Err() != nil || r.ctx.Err() != nil {
		return nil, journal.ErrInterrupted
	}
	return failedResult(err), nil
}

func (r *resumption) lose() {
	r.turn.end(errTurnEnded())
	r.cancel(errTurnEnded())
}

func failedResult(err error) *journal.Result {
	e := asError(err)
	return &journal.Result{Failed: true, Error: &aetherv1.JournalError{
		Code: string(e.Code), Message: diagnostic.Clean(e.Message, diagnostic.MaxReason), Retryable: e.Retryable, RetryAfterMs: ceilMS(e.RetryAfter), Details: e.Details,
	}}
}

// The remaining methods implement journal.Host.

func (r *resumption) Interrupt(failure error) {
	cause := engineError(failure)
	if cause == nil {
		cause = &Error{Code: CodeReleased, Message: "the call has released its worker, and continues in a later run of the handler", cause: context.Canceled}
	}
	_ = r.turn.call.out.close(cause) // first, so that nothing that the handler writes about it is stored
	r.cancel(cause)
}

func (r *resumption) Withhold() { r.turn.call.out.withhold() }

func (r *resumption) Publish() { r.turn.call.out.publish(r.turn.ctx) }

func (r *resumption) Open(ctx context.Context, afterSeq uint64, digest []byte) (*aetherv1.JournalPage, error) {
	call := r.turn.call
	frame, err := call.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
		request := &aetherv1.OpenJournal{RequestId: id, TaskId: call.ID, Turn: call.Turn(), AfterSeq: afterSeq, Digest: digest}
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_OpenJournal{OpenJournal: request}}
	})
	return frame.GetJournalPage(), err
}

func (r *resumption) OpenUnordered(ctx context.Context, pageToken string) (*aetherv1.CallJournal, error) {
	call := r.turn.call
	frame, err := call.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
		request := &aetherv1.ReadJournal{RequestId: id, TaskId: call.ID, Turn: call.Turn(), PageToken: pageToken}
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ReadJournal{ReadJournal: request}}
	})
	return frame.GetJournal(), err
}

func (r *resumption) ReadSteps(ctx context.Context, names []string) ([]*aetherv1.CallStep, error) {
	call := r.turn.call
	frame, err := call.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
		request := &aetherv1.ReadSteps{RequestId: id, TaskId: call.ID, Turn: call.Turn(), Names: names}
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ReadSteps{ReadSteps: request}}
	})
	return frame.GetJournal().GetSteps(), err
}

// writeChange sends a change in parts, each with the fields of header.
func (r *resumption) writeChange(ctx context.Context, header *aetherv1.WriteJournal, change *aetherv1.JournalChange) error {
	call := r.turn.call
	encoded, err := proto.Marshal(change)
	parts := slices.Collect(slices.Chunk(encoded, call.c.payloadLimit()+partRoom))
	for i := 0; i < len(parts) && err == nil; i++ {
		_, err = call.c.appRequest(ctx, true, func(id string) *aetherv1.UpstreamMessage {
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_WriteJournal{WriteJournal: &aetherv1.WriteJournal{
				RequestId: id, TaskId: call.ID, Turn: call.Turn(), Change: parts[i], Part: uint32(i), More: i+1 < len(parts),
				Seq: header.GetSeq(), Digest: header.GetDigest(), Offset: header.GetOffset(), End: header.GetEnd(), Late: header.GetLate(),
			}}}
		})
	}
	return err
}

func (r *resumption) Write(seq uint64, digest []byte, change *aetherv1.JournalChange, end *aetherv1.TaskOperation) error {
	err := r.writeChange(r.turn.ctx, &aetherv1.WriteJournal{Seq: seq, Digest: digest, Offset: r.turn.call.out.confirmed(), End: end}, change)
	if end == nil && lostTurn(err) {
		r.lose()
	}
	return err
}

func (r *resumption) WriteUnordered(change *aetherv1.JournalChange) error {
	call := r.turn.call
	for _, state := range change.GetState() {
		err := call.State().store(r.turn.ctx, state)
		if err != nil {
			return err
		}
	}
	for _, step := range change.GetSteps() {
		_, err := call.c.appRequest(r.turn.ctx, true, func(id string) *aetherv1.UpstreamMessage {
			request := &aetherv1.SaveStep{RequestId: id, TaskId: call.ID, Turn: call.Turn(), Step: step, Offset: call.out.confirmed()}
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SaveStep{SaveStep: request}}
		})
		if lostTurn(err) {
			r.lose()
		}
		if err != nil {
			return err
		}
	}
	return nil
}
