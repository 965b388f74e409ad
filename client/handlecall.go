package client

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/diagnostic"
)

// CallHandler answers a call. Returning nil completes the call, and an error or a panic
// fails the attempt. The caller sees the error's text. To ask a question, return the
// error of [Call.NeedsInput].
//
// ctx ends when the call is cancelled, when this worker loses it, or when its output
// is rejected. [context.Cause] gives the reason.
type CallHandler func(ctx context.Context, call *Call) error

// Call is a call as its handler sees it. It is an [io.Writer] for the answer's text.
// Its methods are safe for concurrent use until the handler returns.
//
// Writes are buffered. The first goes out at once, and later ones within 50 ms. A write
// blocks while 1 MiB is buffered. If the gateway rejects output, later writes return
// that error and the attempt fails.
type Call struct {
	// ID is the task id. Caller is the identity that made the call.
	ID, Caller string
	// ContextID names the caller's conversation; it may be empty.
	ContextID string
	// Attempt counts from 1.
	Attempt  int
	Metadata map[string]string
	// Resumed reports that Text and Data are the reply to a question, not the request.
	Resumed bool
	// Text is the request or reply, if it is text. Data is its bytes, and MediaType is
	// empty for plain text.
	Text      string
	Data      []byte
	MediaType string

	c   *Client
	out *output
}

func newCall(c *Client, a *aetherv1.TaskAssignment) *Call {
	info := a.GetCall()
	call := &Call{
		ID: a.GetTaskId(), Caller: info.GetCaller(), ContextID: info.GetContextId(), Attempt: int(a.GetAttempt()), Metadata: a.GetMetadata(),
		Data: a.GetPayload(), MediaType: info.GetMediaType(), c: c, out: newOutput(c, a.GetTaskId(), a.GetTurn()),
	}
	if input := info.GetInput(); input != nil {
		call.Resumed, call.Data, call.MediaType = true, input.GetData(), input.GetMediaType()
	}
	call.Text = textOf(call.MediaType, call.Data)
	return call
}

// Write appends UTF-8 text to the main output. A character may be split across
// writes. CodeInvalidArgument: p is not valid UTF-8, and nothing was written.
func (call *Call) Write(p []byte) (int, error) { return call.out.text("", p) }

// WriteString is [Call.Write] for a string.
func (call *Call) WriteString(s string) (int, error) { return call.out.text("", []byte(s)) }

// Output returns a writer for a further text output, such as "reasoning".
func (call *Call) Output(name string) io.Writer { return namedOutput{call.out, name} }

type namedOutput struct {
	out  *output
	name string
}

func (w namedOutput) Write(p []byte) (int, error) { return w.out.text(w.name, p) }

// WriteData adds a whole part to the output with that name, which may be empty. A URL
// has the media type text/uri-list. WriteData copies data.
func (call *Call) WriteData(name, mediaType string, data []byte) error {
	if e := cmp.Or(checkText("the output's name", name, maxTaskText), call.c.checkContent(mediaType, data)); e != nil {
		return e
	}
	switch essence, _, _ := strings.Cut(mediaType, ";"); {
	case mediaType == "":
		return refused(CodeInvalidArgument, "the media type is empty")
	case strings.EqualFold(strings.TrimSpace(essence), "application/json") && !json.Valid(data):
		return refused(CodeInvalidArgument, "the data is not valid JSON")
	}
	return call.out.data(&aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, Name: name, MediaType: mediaType, Data: slices.Clone(data)})
}

// NeedsInput returns the error with which a handler asks the caller a question. After
// the reply, a handler runs again, possibly in another process, and that costs no
// attempt. The gateway truncates the question to 16 KiB.
func (call *Call) NeedsInput(question string) error { return needsInput(question) }

// needsInput differs from CodeNeedsInput, so that a handler does not pass on the
// question of a call that it made itself.
type needsInput string

func (q needsInput) Error() string { return "the call needs input: " + string(q) }

// Fail returns the error with which a handler fails the call without a further attempt.
func (call *Call) Fail(reason string) error { return &finalError{reason: reason} }

// Reject returns the error with which a handler declines the call. It ends as rejected.
func (call *Call) Reject(reason string) error { return &finalError{reason: reason, rejects: true} }

type finalError struct {
	reason  string
	rejects bool
}

func (e *finalError) Error() string { return e.reason }

// callTurn is one run of a handler.
type callTurn struct {
	call   *Call
	server *callServer // nil: the client took no calls when it was assigned
	// ctx ends when the gateway has ended the turn, or with the client.
	ctx context.Context
	end context.CancelCauseFunc
	// started is set before the handler can run. handled is then closed when it has
	// returned. done is closed when the gateway has the outcome.
	started       atomic.Bool
	handled, done chan struct{}
}

func errTurnEnded() *Error {
	return &Error{Code: CodeTurnEnded, Message: "the call was cancelled, or this worker no longer holds it"}
}

func lostTurn(err error) bool { return CodeOf(err) == CodeTurnEnded || CodeOf(err) == CodeNotFound }

func (t *callTurn) operate(op *aetherv1.TaskOperation) error {
	op.TaskId, op.Turn, op.Reason = t.call.ID, t.call.out.turn, diagnostic.Clean(op.GetReason(), diagnostic.MaxReason)
	return t.call.c.operateCall(t.ctx, true, op)
}

// run runs the handler of a claimed turn, and returns the turn's last operation.
func (t *callTurn) run(s *callServer) *aetherv1.TaskOperation {
	out := t.call.out
	t.started.Store(true)
	ctx, cancel := context.WithCancelCause(s.ctx)
	defer cancel(nil)
	defer context.AfterFunc(t.ctx, func() { cancel(context.Cause(t.ctx)) })()
	defer context.AfterFunc(ctx, func() { _ = out.close(writeError(context.Cause(ctx))) })()

	var rest []*aetherv1.StoredEvent
	var rejected error
	sent := make(chan struct{})
	go func() {
		defer close(sent)
		if rest, rejected = out.send(t.ctx, t.handled); lostTurn(rejected) {
			t.end(errTurnEnded())
		} else if rejected != nil && t.ctx.Err() == nil {
			cancel(rejected)
		}
	}()
	err := s.ctx.Err() // Serve may have returned during the claim
	if err == nil {
		err = t.handle(ctx, s.handler)
	}
	var closed error = refused(CodeTurnEnded, "the handler has returned")
	if ctx.Err() != nil { // the handler may have returned before the AfterFunc above has run
		closed = writeError(context.Cause(ctx))
	}
	incomplete := out.close(closed)
	close(t.handled)
	<-sent

	op := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Events: rest, Offset: out.offset}
	final, isFinal := errors.AsType[*finalError](err)
	op.Final = isFinal
	switch question, asks := errors.AsType[needsInput](err); {
	case rejected != nil:
		op.Reason = rejected.Error()
	case err != nil && !asks && s.ctx.Err() != nil && errors.Is(err, s.ctx.Err()):
		op.Reason = workerStopped
	case err != nil && !asks:
		op.Reason = err.Error()
		if op.Final && final.rejects {
			op.Op = aetherv1.TaskOperation_OP_TYPE_REJECT
		}
	case incomplete != nil:
		op.Reason = incomplete.Error()
	case asks:
		op.Op, op.Reason = aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, string(question)
		op.WaitSpec = &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT}
	default:
		op.Op = aetherv1.TaskOperation_OP_TYPE_COMPLETE
	}
	return op
}

// writeError is the error of a write after the handler's context has ended.
func writeError(cause error) error {
	if CodeOf(cause) != "" {
		return cause
	}
	return gaveUp(workerStopped, cause)
}

// handle calls the handler. A panic's value may hold secrets, so only the log gets it.
func (t *callTurn) handle(ctx context.Context, handler CallHandler) (err error) {
	defer func() {
		if x := recover(); x != nil {
			err = errHandlerPanic
			t.call.c.opts.Logger.Error("call handler panicked", "task", t.call.ID, "panic", fmt.Sprint(x), "stack", string(debug.Stack()))
		}
	}()
	return handler(ctx, t.call)
}

// finish sends the turn's last operation. If the gateway rejects it, the attempt fails.
func (t *callTurn) finish(op *aetherv1.TaskOperation) {
	err := t.operate(op)
	if err != nil && !lostTurn(err) && t.ctx.Err() == nil {
		op = &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Reason: err.Error()}
		err = t.operate(op)
	}
	if t.report("ending a call failed", err); op.GetOp() == aetherv1.TaskOperation_OP_TYPE_FAIL && !lostTurn(err) && CodeOf(err) != CodeGaveUp {
		t.call.c.opts.Logger.Warn("call failed", "task", t.call.ID, "attempt", t.call.Attempt, "error", op.GetReason())
	}
}

// report logs an error, unless it only says that the turn has ended.
func (t *callTurn) report(what string, err error) {
	if err != nil && !lostTurn(err) && t.ctx.Err() == nil {
		t.call.c.opts.Logger.Warn(what, "task", t.call.ID, "error", err)
	}
}
