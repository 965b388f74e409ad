package client

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client/internal/taskkey"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// CallHandler answers a call. Returning nil completes the call, and an error or a panic
// fails the attempt. The caller sees the error's text. [RetryAfter] sets the delay before
// the next attempt, and [Drop] prevents it. To ask a question, return the error of
// [Call.NeedsInput], or use [Call.Ask] in a resumable handler.
//
// ctx ends when the call is cancelled, when this worker loses it, or when its output
// is rejected. [context.Cause] gives the reason. A handler that runs on still counts
// against [ServeConcurrency].
//
// ctx also ends when a resumable call releases its worker, with CodeReleased as the cause.
// The release takes effect when the handler has returned, and its result is ignored.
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
	// ConversationScope is an opaque name of the conversation's owner. It is empty if that is the
	// caller, or the caller's user. Different owners may use the same ContextID.
	ConversationScope string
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
	// Trigger is nil unless a trigger has made the call of an event.
	Trigger *Trigger
	// Files are the attachments of the request or reply.
	Files []*File
	// User is the id of the user at the root of the call's tree. EndUser is the person for
	// whom a service made the root; see [WithEndUser]. Either may be empty, and neither gives
	// any rights.
	User, EndUser string
	// Roles are those that User had when she made the root call, verified by the gateway.
	Roles []string
	// RootCaller is who has made the root: a user's id, an end user such as "sv::web#ann", or another
	// principal. [AskApprovers] takes the first two.
	RootCaller string
	// ParentID is the call whose handler made this one, or "".
	ParentID string
	// ParentStatus is how the parent has ended, in a call that it made with [AfterEnd].
	ParentStatus TaskStatus
	// Traceparent is the W3C trace context, or "".
	Traceparent string
	// Deadline is when the gateway fails the call; zero means never.
	Deadline time.Time
	// StepKey is set in the Call that [RunStep] passes to its function. It is the same in every
	// run and attempt of that step, for use as an idempotency key in other systems.
	StepKey string

	c    *Client
	out  *output
	turn *callTurn
	step *stepOutput // nil outside a step
}

// handlerKey finds the call of a client's handler, or of its step, in a context.
type handlerKey struct{ c *Client }

func (c *Client) handlerCall(ctx context.Context) *Call {
	call, _ := ctx.Value(handlerKey{c}).(*Call)
	return call
}

func newCall(c *Client, t *callTurn, a *aetherv1.TaskAssignment) *Call {
	info := a.GetCall()
	call := &Call{
		User: info.GetUser(), EndUser: info.GetEndUser(), RootCaller: info.GetRootCaller(), ParentID: info.GetParentId(), Traceparent: info.GetTraceparent(),
		Deadline: timeOfMS(info.GetDeadlineAtMs()), ConversationScope: info.GetConversationScope(), ParentStatus: statusOf(info.GetParentStatus()), turn: t,
		ID: a.GetTaskId(), Caller: info.GetCaller(), ContextID: info.GetContextId(), Attempt: int(a.GetAttempt()), Metadata: a.GetMetadata(),
		Roles:   slices.Clone(a.GetRoles()),
		Trigger: triggerOf(info.GetTrigger()),
		Data:    a.GetPayload(), MediaType: info.GetMediaType(), c: c, out: newOutput(c, a.GetTaskId(), a.GetTurn()),
	}
	t.files = info.GetFiles()
	if input := info.GetInput(); input != nil {
		call.Resumed, call.Data, call.MediaType = true, input.GetData(), input.GetMediaType()
		t.files, t.replySeq = input.GetFiles(), input.GetSeq()
	}
	call.Text = textOf(call.MediaType, call.Data)
	return call
}

// Client returns the client that serves the call, for example to send a request. What a handler does with it is not
// journalled, so in a resumable handler it belongs in a step; see [RunStep].
func (call *Call) Client() *Client { return call.c }

// Write appends UTF-8 text to the main output. A character may be split across
// writes. CodeInvalidArgument: p is not valid UTF-8, and nothing was written.
func (call *Call) Write(p []byte) (int, error) { return call.writeText("", p) }

// WriteString appends text to the main output. [Call.Write] describes the buffering and the errors.
func (call *Call) WriteString(s string) (int, error) { return call.writeText("", []byte(s)) }

// Output returns a writer for a further text output, such as "reasoning".
func (call *Call) Output(name string) io.Writer { return namedOutput{call, name} }

type namedOutput struct {
	call *Call
	name string
}

func (w namedOutput) Write(p []byte) (int, error) { return w.call.writeText(w.name, p) }

func (call *Call) writeText(name string, p []byte) (int, error) {
	step, done := call.writing()
	defer done()
	return call.out.text(step, name, p)
}

// WriteData adds a whole part to the output with that name, which may be empty. A URL
// has the media type text/uri-list. WriteData copies data.
func (call *Call) WriteData(name, mediaType string, data []byte) error {
	return call.writeData(name, mediaType, data, nil)
}

func (call *Call) writeData(name, mediaType string, data []byte, shared []*aetherv1.FileRef) error {
	if e := cmp.Or(checkText("the output's name", name, maxTaskText), checkContent(mediaType, data)); e != nil {
		return e
	}
	switch {
	case mediaType == "":
		return refused(CodeInvalidArgument, "the media type is empty")
	case isJSON(mediaType) && !json.Valid(data):
		return refused(CodeInvalidArgument, "the data is not valid JSON")
	case len(data) > call.c.payloadLimit():
		return call.writeUploaded(name, func() ([]*aetherv1.FileRef, error) { return call.transfers().spill(call.turn.ctx, &mediaType, &data) })
	}
	step, done := call.writing()
	defer done()
	return call.out.whole(step, &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_DATA, Name: name, MediaType: mediaType, Data: slices.Clone(data), Files: shared})
}

// Turn counts the times that the gateway has assigned the call to a worker, from 1.
func (call *Call) Turn() uint64 { return call.out.turn }

// NeedsInput returns the error with which a handler asks the caller a question. After
// the reply, a handler runs again, possibly in another process, and that costs no
// attempt. The gateway truncates the question to 16 KiB. A resumable handler uses
// [Call.Ask] instead.
func (call *Call) NeedsInput(question string) error {
	if call.turn.resumption != nil {
		return refused(CodeInvalidArgument, "a resumable handler asks with Call.Ask, not with NeedsInput")
	}
	return needsInput{text: question}
}

// NeedsInputWithData is [Call.NeedsInput] for a question with data, as [AskData] describes it. If the data is
// invalid or too large, the result is an [*Error] instead.
func (call *Call) NeedsInputWithData(question string, data any) error {
	if call.turn.resumption != nil {
		return call.NeedsInput(question)
	}
	spec, e := (&asking{data: data}).waitSpec("")
	if e != nil {
		return e
	}
	return needsInput{text: question, details: spec.GetQuestion()}
}

// needsInput differs from CodeNeedsInput, so that a handler does not pass on the
// question of a call that it made itself.
type needsInput struct {
	text    string
	details *aetherv1.Question // nil without data
}

func (q needsInput) Error() string { return "the call needs input: " + q.text }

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
	confirmation  confirmation

	borrowed   bool        // it runs in the slot of a waiting ancestor
	resumption *resumption // nil unless the call is resumable
	children   children
	files      []*aetherv1.FileRef // of the request or reply
	replySeq   uint64              // 0 unless the turn follows a reply to [Call.NeedsInput]
	scheduled  tally               // the requests about schedules outside steps
}

func newCallTurn(c *Client, s *callServer, a *aetherv1.TaskAssignment) *callTurn {
	t := &callTurn{server: s, handled: make(chan struct{}), done: make(chan struct{}), borrowed: a.GetCall().GetBorrowed()}
	t.ctx, t.end = context.WithCancelCause(c.ctx)
	t.confirmation = newConfirmation()
	t.children.relaying = make(chan struct{}, 1)
	t.call = newCall(c, t, a)
	if a.GetCall().GetResumable() {
		t.resumption = newResumption(t, a)
	}
	return t
}

func errTurnEnded() *Error {
	return &Error{Code: CodeTurnEnded, Message: "the call was cancelled, or this worker no longer holds it"}
}

func lostTurn(err error) bool { return CodeOf(err) == CodeTurnEnded || CodeOf(err) == CodeNotFound }

func (t *callTurn) operate(op *aetherv1.TaskOperation) error {
	return t.call.c.operateCall(t.ctx, true, t.address(op))
}

// address makes an operation one of this turn.
func (t *callTurn) address(op *aetherv1.TaskOperation) *aetherv1.TaskOperation {
	op.TaskId, op.Turn, op.Reason = t.call.ID, t.call.out.turn, diagnostic.Clean(op.GetReason(), diagnostic.MaxReason)
	return op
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
	var op *aetherv1.TaskOperation
	released := false
	if t.resumption != nil {
		op, released = t.resumption.resume(ctx, s)
	} else {
		op, _ = t.handle(ctx, s)
	}
	var closed error = refused(CodeTurnEnded, "the handler has returned")
	if ctx.Err() != nil { // the handler may have returned before the AfterFunc above has run
		closed = writeError(context.Cause(ctx))
	}
	incomplete := out.close(closed)
	close(t.handled)
	<-sent

	switch {
	case rejected != nil:
		op = insteadOf(op, rejected)
	case incomplete != nil && !released && (op.GetOp() == aetherv1.TaskOperation_OP_TYPE_COMPLETE || op.GetOp() == aetherv1.TaskOperation_OP_TYPE_WAIT_FOR):
		op = insteadOf(op, incomplete)
	}
	op.Events, op.Offset = rest, out.offset
	return op
}

// outcomeOf translates the result of a handler.
func (s *callServer) outcomeOf(err error) *aetherv1.TaskOperation {
	if err == nil {
		return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}
	}
	if question, asks := errors.AsType[needsInput](err); asks {
		wait := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, Question: question.details}
		return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: question.text, WaitSpec: wait}
	}
	// A connector polls its server without a journal entry. With a step's key, the gateway stores no event either.
	if later, postponed := errors.AsType[*delay.PostponedError](err); postponed {
		wait := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Key: "step:1", TimeoutMs: ceilMS(later.For), Ordered: true}
		return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: later.Reason, WaitSpec: wait}
	}
	f := failureOf(err)
	final, isFinal := errors.AsType[*finalError](err)
	op := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Reason: callReason(err), Final: isFinal || f.verdict == dropped, RetryAfterMs: f.delayMS()}
	op.Failure = handlerFailure(s.handler, err)
	switch {
	case s.ctx.Err() != nil && errors.Is(err, s.ctx.Err()):
		op.Reason = workerStopped
	case isFinal && final.rejects:
		op.Op = aetherv1.TaskOperation_OP_TYPE_REJECT
	}
	return op
}

// insteadOf fails the attempt with an error of the SDK. It keeps the handler's options for the next
// attempt.
func insteadOf(op *aetherv1.TaskOperation, err error) *aetherv1.TaskOperation {
	return &aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Reason: err.Error(), Final: op.GetFinal(), RetryAfterMs: op.GetRetryAfterMs(),
		Failure: &aetherv1.HandlerFailure{Traceback: op.GetFailure().GetTraceback()},
	}
}

// writeError is the error of a write after the handler's context has ended.
func writeError(cause error) error {
	if CodeOf(cause) != "" {
		return cause
	}
	return gaveUp(workerStopped, cause)
}

// handle calls the handler in a goroutine of its own, which runtime.Goexit may end. It returns the
// handler's error, and the operation for that.
func (t *callTurn) handle(ctx context.Context, s *callServer) (op *aetherv1.TaskOperation, err error) {
	if err := s.ctx.Err(); err != nil { // Serve may have returned during the claim
		return s.outcomeOf(err), err
	}
	returned := make(chan struct{})
	go func() {
		defer func() {
			if op == nil {
				err = t.call.crashed(recover(), "call handler")
				op = s.outcomeOf(err)
			}
			close(returned)
		}()
		if t.resumption != nil {
			t.resumption.Enter()
		}
		ctx := context.WithValue(ContextWithTraceparent(ctx, t.call.Traceparent), handlerKey{t.call.c}, t.call)
		err = t.call.fetch(ctx)
		if err == nil {
			err = t.confirm(ctx)
		}
		if err == nil {
			run := taskkey.Begin(ctx, taskkey.Name(t.call.ID))
			err = t.call.c.withPosts(run, func(ctx context.Context) error { return s.handler(ctx, t.call) })
		}
		if err == nil {
			err = t.children.finishRelays(ctx)
		}
		op = s.outcomeOf(err)
	}()
	<-returned
	return op, err
}

// finish sends the turn's last operation. If the gateway rejects it, the attempt fails.
func (t *callTurn) finish(op *aetherv1.TaskOperation) {
	end := t.operate
	if t.resumption != nil {
		end = t.resumption.end
	}
	// The notice of the turn's end can overtake the response to the operation that has caused it.
	wasOpen := t.ctx.Err() == nil
	err := end(op)
	if err != nil && !lostTurn(err) && t.ctx.Err() == nil {
		op = insteadOf(op, err)
		err = t.operate(op)
	}
	t.report("ending a call failed", err)
	if op.GetOp() == aetherv1.TaskOperation_OP_TYPE_FAIL && wasOpen && !lostTurn(err) {
		t.call.c.opts.failureLog().Warn("call failed", "task", t.call.ID, "attempt", t.call.Attempt, "error", op.GetReason())
	}
}

// report logs an error, unless it only says that the turn has ended.
func (t *callTurn) report(what string, err error) {
	if err != nil && !lostTurn(err) && t.ctx.Err() == nil {
		t.call.c.opts.failureLog().Warn(what, "task", t.call.ID, "error", err)
	}
}
