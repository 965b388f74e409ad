package client

import (
	"cmp"
	"context"
	"encoding/json"
	"iter"
	"math"
	"strings"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// AttachOption changes where [Client.Attach] begins.
type AttachOption func(*Answer)

// AfterEvent skips the events up to that [AnswerEvent.Seq], also for [Answer.Text].
// If the call has no such event, reading fails with CodeOutOfRange. If that event is a
// question, [Answer.Reply] counts it as read.
func AfterEvent(seq uint64) AttachOption { return func(a *Answer) { a.seq, a.after = seq, seq } }

// AtQuestion counts a question as read, so [Answer.Reply] answers that question and no other. Use it when
// another process has read the question, with its [Question.ID] and [Question.Token].
func AtQuestion(id uint64, token string) AttachOption {
	return func(a *Answer) { a.question.Store(&questionName{id, token}) }
}

// questionName names a question in a reply. The zero value names the open one.
type questionName struct {
	id    uint64
	token string
}

// Attach returns the answer of an earlier call, from its first event. It works in any
// process and at any gateway, until the task expires. CodeNotFound: the call does not
// exist or belongs to another principal or end user. An end user's call needs [WithEndUser].
func (c *Client) Attach(ctx context.Context, id string, opts ...AttachOption) (*Answer, error) {
	endUser, e := endUserOf(ctx)
	if e != nil {
		return nil, e
	}
	info, err := c.Task(ctx, id)
	if err != nil {
		return nil, err
	}
	if endUser != "" && info.EndUser != endUser {
		return nil, &Error{Code: CodeNotFound, Message: "the end user has no such call"}
	}
	if endUser == "" && c.needsEndUser(info) {
		return nil, errEndUsersCall()
	}
	a := &Answer{ID: id, c: c, endUser: endUser}
	for _, opt := range opts {
		opt(a)
	}
	return a, nil
}

// needsEndUser reports whether the client is a service, and a service has made the call for an end user. The gateway
// shows such a call to its service without that name, so that the service can manage it as a task.
func (c *Client) needsEndUser(call *TaskInfo) bool {
	return c.opts.Identity.kind == kindService && call.EndUser != "" && strings.HasPrefix(call.Creator, "sv::")
}

func errEndUsersCall() *Error {
	return &Error{Code: CodeNotFound, Message: "the call belongs to an end user; name her with WithEndUser"}
}

// Answer reads the stored output of a call. It needs no closing.
// Cancel, Question, QueueReason and the Reply methods are safe for concurrent use; the other
// methods belong to one goroutine at a time.
//
// If a session reads more than 1,024 answers at once, the SDK polls the extra answers, so their output arrives
// later. For tens of thousands of calls, keep their ids and use a webhook.
type Answer struct {
	// ID is the call's task id. If a new attempt of a resumable handler replaces a child, it changes when the
	// handler reads the new child.
	ID string

	c         *Client
	endUser   string
	workspace string    // set for an approver, who cannot read the call
	child     *child    // nil unless [Call.Call] or [Call.Relay] made the call
	after     uint64    // the seq of AfterEvent
	seq       uint64    // of the last event that was yielded
	passed    eventMark // the last stored event that was read
	live      bool
	position  *aetherv1.LivePosition // of that event, if the answer is live
	status    TaskStatus
	held      bool // queued is the notice of a hold
	text      strings.Builder
	files     []*File
	lastJSON  []byte
	question  atomic.Pointer[questionName] // the last that was read
	queued    atomic.Pointer[string]       // see QueueReason
	early     atomic.Pointer[feed]         // the subscription that began with the call, until it is read
	expiry    *time.Timer                  // of early
}

// Question returns the id of the last question that was read; 0 before the first.
func (a *Answer) Question() uint64 { return a.lastQuestion().id }

// QuestionToken returns the [Question.Token] of that question.
func (a *Answer) QuestionToken() string { return a.lastQuestion().token }

func (a *Answer) lastQuestion() questionName { return *cmp.Or(a.question.Load(), &questionName{}) }

// nameOf adds the token to an id, if that is the last question that was read.
func (a *Answer) nameOf(id uint64) questionName {
	if last := a.lastQuestion(); last.id == id {
		return last
	}
	return questionName{id: id}
}

// Status returns the status as of the last event that was read; "" before the first.
func (a *Answer) Status() TaskStatus { return a.status }

// Files returns the valid files from [Call.WriteFile], as far as the answer was read.
func (a *Answer) Files() []*File { return a.files }

// Task returns the call's current state.
func (a *Answer) Task(ctx context.Context) (*TaskInfo, error) { return a.c.Task(ctx, a.currentID()) }

// Events yields each event once and in order, across reconnects, until the call ends
// or asks a question. A later iteration continues after the last yielded event.
//
// Unless the call completes, the last pair has an error: CodeCallFailed or
// CodeCallCancelled with the reason as its Message, CodeNeedsInput with the question,
// or the error that stopped the reading. In a resumable handler, the question of a child
// goes to the caller instead, and the error has CodeReleased.
func (a *Answer) Events(ctx context.Context) iter.Seq2[AnswerEvent, error] {
	return func(yield func(AnswerEvent, error) bool) {
		err := a.read(ctx, func(e AnswerEvent) bool {
			a.note(&e)
			return yield(e, nil)
		})
		if err != nil {
			yield(AnswerEvent{}, err)
		}
	}
}

// read yields the next events, and returns the call's outcome. It returns nil if yield stopped it.
func (a *Answer) read(ctx context.Context, yield func(AnswerEvent) bool) error {
	if a.child != nil {
		return a.child.read(ctx, a, yield)
	}
	feed := a.batches(a.ID, a.seq)
	defer feed.close()
	for {
		batch, err := feed.next(ctx)
		if err != nil {
			return err
		}
		for _, stored := range batch.GetEvents() {
			event, err := a.fetchEvent(ctx, stored)
			if err != nil {
				return err
			}
			a.pass(stored)
			if !yield(event) {
				return nil
			}
		}
		if batch.GetStatus() != nil {
			return a.outcome(batch.GetStatus())
		}
	}
}

func (a *Answer) fetchEvent(ctx context.Context, stored *aetherv1.StoredEvent) (AnswerEvent, error) {
	return transfers{c: a.c, endUser: a.endUser}.event(ctx, stored)
}

// pass notes where the next subscription continues.
func (a *Answer) pass(e *aetherv1.StoredEvent) {
	a.position = e.GetPosition()
	if e.GetSeq() != 0 {
		a.passed = eventMark{e.GetSeq(), e.GetAtMs()}
	}
}

func (a *Answer) note(e *AnswerEvent) {
	a.seq, a.status = cmp.Or(e.Seq, a.seq), cmp.Or(e.Status, a.status)
	if e.Kind == EventReset {
		a.text.Reset()
		a.files, a.lastJSON = nil, nil
	}
	if e.Kind == EventData && len(e.Files) == 0 && isJSON(e.MediaType) {
		a.lastJSON = e.Data
	}
	if e.Kind == EventData {
		a.files = append(a.files, e.Files...)
	}
	switch {
	case e.Held:
		a.held = true
		a.queued.Store(new(e.Reason))
	case e.Kind == EventStatus && (a.held || e.Status != TaskQueued):
		a.held = false
		a.queued.Store(nil)
	}
	a.text.WriteString(e.Text)
	a.noteQuestion(e)
}

func (a *Answer) noteQuestion(e *AnswerEvent) {
	if e.Question != 0 {
		a.question.Store(&questionName{e.Question, e.QuestionToken})
	}
}

// outcome is the error of a call's last status; nil if it completed.
func (a *Answer) outcome(status *aetherv1.StoredEvent) error {
	last := newEvent(status)
	a.noteQuestion(&last) // AfterEvent may have skipped it
	switch last.Status {
	case TaskCompleted:
		return nil
	case TaskCancelled:
		return a.endedWith(CodeCallCancelled, cmp.Or(last.Reason, "the call was cancelled"))
	case TaskFailed, TaskRejected:
		return a.endedWith(CodeCallFailed, last.Reason)
	}
	e := &Error{Code: CodeNeedsInput, Message: last.Reason}
	if last.Question != 0 {
		e.Question = newQuestion(a, status)
	}
	return e
}

// endedWith is the error of a call that did not complete. That of a child names the child.
func (a *Answer) endedWith(code Code, reason string) *Error {
	if a.child == nil {
		return &Error{Code: code, Message: reason}
	}
	return &Error{
		Code: code, Message: "child " + a.child.source + " at " + a.child.to + ": " + reason,
		Details: map[string]string{"call": a.child.source, "to": a.child.to},
	}
}

// Text reads the remaining events and returns the whole valid main output.
// The error is that of [Answer.Events]; the text is then the output so far.
func (a *Answer) Text(ctx context.Context) (string, error) {
	for _, err := range a.Events(ctx) {
		if err != nil {
			return a.text.String(), err
		}
	}
	return a.text.String(), nil
}

// JSON reads the remaining events, and decodes the last valid part of the type application/json into v.
// CodeInvalidArgument: there is no such part, or it does not fit v. The other errors are those of [Answer.Events].
func (a *Answer) JSON(ctx context.Context, v any) error {
	_, err := a.Text(ctx)
	if err != nil {
		return err
	}
	if a.lastJSON == nil {
		return refused(CodeInvalidArgument, "the answer has no JSON part")
	}
	err = json.Unmarshal(a.lastJSON, v)
	if err != nil {
		return refused(CodeInvalidArgument, "the answer's JSON is no %T: %v", v, err)
	}
	return nil
}

// Reply answers the last question that was read, and the call continues. If none was read,
// it answers the call's first question, so that a repeat cannot approve a later one. The errors are those of [Answer.ReplyTo].
func (a *Answer) Reply(ctx context.Context, text string) error {
	return a.ReplyData(ctx, "", []byte(text))
}

// ReplyData answers a question with data of a media type. [Answer.Reply] says which question, and lists the
// errors.
func (a *Answer) ReplyData(ctx context.Context, mediaType string, data []byte) error {
	return a.replyToLast(ctx, mediaType, data)
}

// ReplyFiles answers the question that has this id with a text and attachments. The id 0 selects the last question
// that was read, or the call's first if none was. [Answer.ReplyTo] lists the errors.
func (a *Answer) ReplyFiles(ctx context.Context, question uint64, text string, files ...*File) error {
	if question == 0 {
		return a.replyToLast(ctx, "", []byte(text), files...)
	}
	return a.reply(ctx, a.nameOf(question), "", []byte(text), files...)
}

func (a *Answer) replyToLast(ctx context.Context, mediaType string, data []byte, files ...*File) (err error) {
	question := a.lastQuestion()
	if question.id == 0 {
		if question.id, err = a.unreadQuestion(ctx); err != nil {
			return err
		}
	}
	return a.reply(ctx, question, mediaType, data, files...)
}

// unreadQuestion returns the question that a reader answers if it has read none. That is the event of [AfterEvent] if
// it is a question, and otherwise the call's first. It is 0 while the call is paused, because a pause has no id.
func (a *Answer) unreadQuestion(ctx context.Context) (id uint64, _ error) {
	feed := (&Answer{c: a.c, endUser: a.endUser}).batches(a.currentID(), 0)
	feed.storedOnly, feed.skipOutput = true, true
	defer feed.close()
	paused := false
	for {
		batch, err := feed.next(ctx)
		if err != nil {
			return 0, err
		}
		for _, stored := range batch.GetEvents() {
			e := newEvent(stored)
			if e.Question != 0 && e.Seq == a.after {
				return e.Question, nil
			}
			if e.Kind == EventStatus {
				id, paused = cmp.Or(id, e.Question), stored.GetPaused()
			}
		}
		if end := batch.GetEnd(); end != aetherv1.TaskEventBatch_END_UNSPECIFIED && end != aetherv1.TaskEventBatch_END_LIMIT {
			break
		}
	}
	if paused {
		return 0, nil
	}
	return id, nil
}

// ReplyTo answers the question with that id; 0 is CodeInvalidArgument. If the question is
// closed, for example because another window has replied, the error is CodeStaleQuestion
// while the call waits at another question, and CodeInvalidArgument while it waits at none.
func (a *Answer) ReplyTo(ctx context.Context, question uint64, text string) error {
	return a.ReplyDataTo(ctx, question, "", []byte(text))
}

// ReplyDataTo answers the question that has this id with data of a media type. [Answer.ReplyTo] lists the errors.
func (a *Answer) ReplyDataTo(ctx context.Context, question uint64, mediaType string, data []byte) error {
	if question == 0 || question > math.MaxInt64 {
		return refused(CodeInvalidArgument, "%d is not the id of a question", question)
	}
	return a.reply(ctx, a.nameOf(question), mediaType, data)
}

func (a *Answer) reply(ctx context.Context, question questionName, mediaType string, data []byte, files ...*File) error {
	if e := checkContent(mediaType, data); e != nil {
		return e
	}
	return a.child.change(ctx, journal.Reply, func(ctx context.Context) error { return a.sendReply(ctx, question, mediaType, data, files) })
}

func (a *Answer) sendReply(ctx context.Context, question questionName, mediaType string, data []byte, files []*File) error {
	a.dropEarly() // it would end at the question
	x := transfers{c: a.c, endUser: a.endUser, workspace: a.workspace}
	if a.workspace == "" {
		x.call = a.currentID()
	}
	content, err := x.spill(ctx, &mediaType, &data)
	if err != nil {
		return err
	}
	defer x.abandon(ctx, content...)
	return a.c.operateCall(ctx, false, &aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: a.currentID(), Question: question.id, QuestionToken: question.token, EndUser: a.endUser,
		Events: []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_INPUT, MediaType: mediaType, Data: data, Files: append(content, refsOf(files...)...)}},
	})
}

// Cancel cancels the call and the context of its handler. The output so far stays
// readable. Cancelling a call that has ended has no effect.
func (a *Answer) Cancel(ctx context.Context) error {
	err := a.child.change(ctx, journal.Cancel, func(ctx context.Context) error {
		err := a.c.operateCall(ctx, false, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: a.currentID(), EndUser: a.endUser})
		if CodeOf(err) == CodeInvalidArgument { // only an ended task cannot be cancelled
			return nil
		}
		return err
	})
	if err == nil && a.child != nil {
		a.child.settled.Store(true)
	}
	return err
}

// operateCall applies an operation once. patient is as in [query].
func (c *Client) operateCall(ctx context.Context, patient bool, op *aetherv1.TaskOperation) error {
	op.OperationId, op.OmitTask = newMessageID(), true
	_, err := c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			op.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: op}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			return rejectionOf(f.GetTaskOp().GetSuccess(), f.GetTaskOp().GetError())
		},
		idempotent: true, patient: patient, concurrent: true,
	})
	return err
}
