package a2ajoin

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"
	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

var (
	errNonsense   = errors.New("the A2A server sent an invalid response")
	errNoStart    = errors.New("the A2A server did not start; the connector's log has the reason")
	errUnreadable = errors.New("the connector cannot read the call")
)

// turn is one run of the handler of a call.
type turn struct {
	*Connector
	journal
	// outcome is the server's status once its task has ended or asks.
	outcome *a2a.TaskStatus
	// answered is when this turn last sent a message. The server may report its previous question
	// for a moment after that.
	answered time.Time
	// proposed reports that the link has a context id which the server has not issued.
	proposed bool
	progress progress
	// last is the latest snapshot of the server's task.
	last *a2a.Task
	// running fires when the task is to be remembered, and is nil after that.
	running <-chan time.Time
	// undelivered is the value of [undeliveredKey], and notice the last of its reasons for callers without A2A.
	undelivered map[string]string
	notice      string
}

// answer is the [client.CallHandler].
func (c *Connector) answer(ctx context.Context, call *client.Call) error {
	release, err := c.server.Acquire(ctx)
	if c.unpark(ctx, call.ID); err != nil {
		return cmp.Or(ctx.Err(), call.Fail(errNoStart.Error()))
	}
	t := &turn{Connector: c, journal: journal{call: call}, progress: progress{changed: time.Now()}, running: time.After(rememberAfter), undelivered: map[string]string{}}
	err = t.run(forCall(ctx, call))
	for unsent := t.link.Sent; err == nil && unsent < len(t.messages); unsent++ {
		t.reportUndelivered(unsent, "the task has ended or asked a question first")
	}
	if err == nil && transcript.Asks(t.outcome.State) {
		c.park(ctx, call.ID, parkingAt(t.link.TaskID, *t.outcome), release)
		return t.ask(t.outcome.Message)
	}
	defer release()
	if err != nil {
		return t.abandon(ctx, err)
	}
	t.forget()
	switch reason := transcript.Text(t.outcome.Message); t.outcome.State {
	case a2a.TaskStateCompleted:
		return nil
	case a2a.TaskStateRejected:
		return call.Reject(reason)
	case a2a.TaskStateCanceled:
		_, err := c.gateway.CancelTask(ctx, call.ID, cmp.Or(reason, "the A2A server cancelled the task"))
		return err
	default:
		return failForGood(call, cmp.Or(reason, "the A2A server's task failed"))
	}
}

// abandon ends a turn without an outcome. It leaves the server's task alone if a later attempt can
// continue it.
func (t *turn) abandon(ctx context.Context, err error) error {
	if code := client.CodeOf(context.Cause(ctx)); ctx.Err() != nil && code != client.CodeOutputTooLarge && code != client.CodeQuotaExceeded {
		checking, cancel := context.WithTimeout(context.WithoutCancel(ctx), t.recovery())
		defer cancel()
		if info, err := t.gateway.Task(checking, t.call.ID); err != nil || !info.Status.Over() {
			return ctx.Err()
		}
	}
	if t.link.TaskID == "" || !errors.Is(err, errLost) && t.cancel(ctx, t.call, t.link.TaskID) {
		t.forget()
	} else {
		t.park(t.ctx, t.call.ID, parking{TaskID: t.link.TaskID}, t.server.Hold()) // the watcher cancels it when the server is back
	}
	if t.logCause(t.call, err); ctx.Err() == nil {
		t.server.Logger().Warn("a task failed", "task", t.call.ID, "error", err.Error())
	}
	return failForGood(t.call, err.Error())
}

// failForGood ends a call with a text that may be a raw exception of the server. The SDK does not count a
// wrapped error as chosen for the caller, so tasks.hide_errors applies.
func failForGood(call *client.Call, reason string) error { return errors.Join(call.Fail(reason)) }

// run brings the call to an outcome.
func (t *turn) run(ctx context.Context) error {
	var readers sync.WaitGroup
	defer readers.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stored := make(chan client.AnswerEvent)
	t.stored = stored
	readers.Go(func() {
		defer close(stored)
		t.each(ctx, t.call.ID, func(e client.AnswerEvent) {
			select {
			case stored <- e:
			case <-ctx.Done():
			}
		})
	})
	t.messages = make([]message, 1)
	if !t.call.Resumed {
		t.messages[0] = messageOf(t.call.MediaType, t.call.Data, t.call.Files, cmp.Or(t.call.Metadata[transcript.MessageIDKey], t.call.ID))
	}
	if t.call.Turn() > 1 || t.call.Attempt > 1 {
		if err := t.store(ctx, transcript.Link{}, t.replay); err != nil {
			return err
		}
	}
	if (t.call.Resumed || t.reply > 0) && t.link.Sent <= t.reply {
		if err := t.skipToReply(ctx); err != nil {
			return err
		}
	}
	if t.link.TaskID != "" && t.call.Attempt > 1 { // the conversation's history has only this attempt
		if err := t.note(&transcript.Note{Link: &t.link}); err != nil {
			return err
		}
	}
	if err := t.drive(ctx); err != nil {
		return err
	}
	return t.withdrawReplaced(ctx)
}

// skipToReply makes the reply the next message, so that the server takes no older one for it. If the
// task that asked has ended, a new task gets the request instead, and asks its own questions.
func (t *turn) skipToReply(ctx context.Context) error {
	if t.link.TaskID == "" && t.asked.TaskID != "" {
		checking, cancel := context.WithTimeout(ctx, t.recovery())
		defer cancel()
		if task, err := t.remote.GetTask(checking, &a2a.GetTaskRequest{ID: t.asked.TaskID}); err == nil && task != nil && transcript.Asks(task.Status.State) {
			t.link = t.asked
			t.status, _ = json.Marshal(task.Status) // it was decoded from JSON
		}
	}
	if t.link.TaskID != "" {
		t.link.Sent = t.reply
		return nil
	}
	first, err := t.firstMessage(ctx, uuid.NewString())
	t.link.Sent, t.status = len(t.messages)-1, nil
	t.messages[t.link.Sent] = first
	return err
}

// firstMessage returns the message with which the call began.
func (t *turn) firstMessage(ctx context.Context, id string) (message, error) {
	if !t.call.Resumed {
		return messageOf(t.call.MediaType, t.call.Data, t.call.Files, id), nil
	}
	history, err := t.call.History(ctx)
	first := slices.IndexFunc(history, func(m client.ChatMessage) bool { return m.CallID == t.call.ID })
	if err != nil || first < 0 {
		return message{}, cmp.Or(ctx.Err(), errUnreadable)
	}
	if parts := history[first].Parts; len(parts) > 0 {
		return messageOf(parts[0].MediaType, parts[0].Data, parts[0].Files, id), nil
	}
	return messageOf("", []byte(history[first].Text), nil, id), nil
}

// each passes on the events of a call until it ends.
func (t *turn) each(ctx context.Context, id string, take func(client.AnswerEvent)) {
	answer, err := t.gateway.Attach(ctx, id)
	if err != nil {
		return
	}
	for e, err := range answer.Events(ctx) {
		if err == nil {
			take(e)
		}
	}
}

// next returns the caller's next message with the server's ids, once the call records it as sent.
// The context is the one in which to send it.
func (t *turn) next(ctx context.Context) (context.Context, *a2a.SendMessageRequest, error) {
	r, err := t.messages[t.link.Sent].load(ctx)
	if err != nil {
		return nil, nil, err
	}
	if t.link.TaskID == "" {
		if err := t.chooseContext(ctx, r.Message); err != nil {
			return nil, nil, err
		}
	}
	var extensions string
	if encoded, err := json.Marshal(r.Metadata[transcript.ExtensionsKey]); err == nil && json.Unmarshal(encoded, &extensions) == nil {
		ctx = context.WithValue(ctx, extensionsKey{}, extensions)
	}
	delete(r.Metadata, transcript.ExtensionsKey)
	r.Tenant, r.Message.TaskID, r.Message.ContextID = "", t.link.TaskID, t.link.ContextID
	r.Message.ReferenceTasks = t.references(ctx, r.Message.ReferenceTasks)
	r.Config = &a2a.SendMessageConfig{AcceptedOutputModes: cmp.Or(r.Config, &a2a.SendMessageConfig{}).AcceptedOutputModes, ReturnImmediately: true}
	t.link.Sent, t.link.Offline = t.link.Sent+1, false
	t.answered = time.Now()
	return ctx, r, t.store(ctx, t.link, t.read)
}

// take writes an event of the server to the call.
func (t *turn) take(event a2a.Event) error {
	t.progress.take(event)
	if m, ok := event.(*a2a.Message); ok {
		if m.ContextID != "" && m.ContextID != t.link.ContextID {
			t.link.ContextID = m.ContextID
			if err := t.note(&transcript.Note{Link: &t.link}); err != nil {
				return err
			}
		}
		m.ReferenceTasks, m.TaskID, m.ContextID = nil, "", ""
		t.outcome = &a2a.TaskStatus{State: a2a.TaskStateCompleted}
		if err := t.note(&transcript.Note{Message: m}); err != nil {
			return err
		}
		return t.repeat(m)
	}
	switch info := event.TaskInfo(); {
	case info.TaskID == "" || t.link.TaskID != "" && info.TaskID != t.link.TaskID:
		return fmt.Errorf("%w: an event does not have the task's id", errNonsense)
	case t.link.TaskID == "":
		t.link.TaskID, t.link.ContextID = info.TaskID, cmp.Or(info.ContextID, t.link.ContextID)
		if err := t.note(&transcript.Note{Link: &t.link}); err != nil {
			return err
		}
	}
	switch e := event.(type) {
	case *a2a.TaskArtifactUpdateEvent:
		return t.artifact(e)
	case *a2a.TaskStatusUpdateEvent:
		return t.takeStatus(e.Status, e.Metadata, false)
	case *a2a.Task:
		for _, a := range e.Artifacts {
			if err := t.artifact(&a2a.TaskArtifactUpdateEvent{Artifact: a}); err != nil {
				return err
			}
		}
		changed := e.Metadata
		if reflect.DeepEqual(changed, t.metadata) {
			changed = nil
		}
		t.metadata, t.last = e.Metadata, e
		return t.takeStatus(e.Status, changed, true)
	}
	return nil
}

// takeStatus writes metadata, and a status unless a snapshot only repeats it.
func (t *turn) takeStatus(status a2a.TaskStatus, metadata map[string]any, snapshot bool) error {
	if len(metadata) > 0 {
		if err := t.note(&transcript.Note{Metadata: metadata}); err != nil {
			return err
		}
	}
	if m := status.Message; m != nil {
		m.ReferenceTasks, m.TaskID, m.ContextID = nil, "", ""
		m.Parts = slices.DeleteFunc(m.Parts, func(p *a2a.Part) bool { return p == nil })
	}
	encoded, err := json.Marshal(status)
	if err != nil {
		return err
	}
	settled, repeated := transcript.Settled(status.State), snapshot && bytes.Equal(encoded, t.status)
	if repeated && (!settled || time.Since(t.answered) < t.recovery()) {
		return nil
	}
	t.status = encoded
	if settled {
		t.outcome = &status
	} else {
		status.State = a2a.TaskStateWorking
	}
	if status.Message == nil && !transcript.Asks(status.State) && (settled || len(metadata) == 0) {
		return nil
	}
	if err := t.note(&transcript.Note{Status: &status}); err != nil || status.State != a2a.TaskStateCompleted {
		return err
	}
	return t.repeat(status.Message)
}
