package a2ajoin

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"iter"
	"sync"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// undeliveredKey is the metadata of a task that says why the server lacks a message of the caller, by the message's id.
const undeliveredKey = "aether.undelivered"

// errLost marks the failures after which the server cannot cancel its task now.
var errLost = errors.New("the A2A server lost the task")

// request opens a stream of the server's events.
type request func(ctx context.Context) iter.Seq2[a2a.Event, error]

// once makes a request of one that has a single response.
func once[E a2a.Event](ask func(context.Context) (E, error)) request {
	return func(ctx context.Context) iter.Seq2[a2a.Event, error] {
		return func(yield func(a2a.Event, error) bool) { yield(ask(ctx)) }
	}
}

// serverError is a failed request to the server, as opposed to a failure of the call.
type serverError struct{ cause error }

// Error returns the text for callers, who must not learn the server's address.
func (e serverError) Error() string {
	if own, ok := errors.AsType[*a2a.Error](e.cause); ok {
		return own.Error()
	}
	if timeout, ok := errors.AsType[*join.TimeoutError](e.cause); ok {
		return timeout.Error()
	}
	if status, ok := errors.AsType[statusError](e.cause); ok {
		return status.Error()
	}
	return "the request failed; the connector's log has the reason"
}

func (e serverError) Unwrap() error { return e.cause }

// logCause logs what the text of a [serverError] omits.
func (c *Connector) logCause(call *client.Call, err error) {
	if e, ok := errors.AsType[serverError](err); ok {
		c.server.Logger().Warn("a request to the server failed", "task", call.ID, "error", withoutURL(e.cause))
	}
}

// drive sends the caller's next message, and follows the server's task to its outcome.
func (t *turn) drive(ctx context.Context) error {
	var err error
	continues := t.link.TaskID != ""
	if t.link.Sent < len(t.messages) {
		err = t.send(ctx)
	}
	_, broken := errors.AsType[serverError](err)
	_, refused := errors.AsType[*a2a.Error](err)
	switch {
	case errors.Is(err, a2a.ErrTaskNotFound):
		return fmt.Errorf("%w: %w", errLost, err)
	case err != nil && !broken, t.outcome != nil:
		return err
	case refused && continues && t.progress.events == 0:
		// The task may have moved on without the message, such as after an authorisation elsewhere.
		t.answered = time.Time{}
		t.notAccepted(err)
		return t.follow(ctx, false)
	case broken && continues && t.progress.events == 0:
		t.logCause(t.call, err)
		question, cause := t.status, err
		err = t.follow(ctx, false)
		if err == nil && bytes.Equal(t.status, question) {
			t.reportUndelivered(t.link.Sent-1, cause.Error())
		}
		return err
	case refused:
		return fmt.Errorf("the A2A server reported an error: %w", err)
	case t.link.TaskID != "":
		t.logCause(t.call, err)
		return t.follow(ctx, t.streaming && cutByServer(err))
	case err != nil:
		return fmt.Errorf("the A2A server did not answer: %w", err)
	case t.answered.IsZero():
		return errors.New("the connector restarted before the A2A server confirmed the task; the server may have run it")
	}
	return fmt.Errorf("%w: it has neither a task nor a message", errNonsense)
}

// send sends the caller's next message, and reads the response. It waits for a server that is offline.
func (t *turn) send(ctx context.Context) error {
	ctx, r, err := t.next(ctx)
	if err != nil {
		return err
	}
	send := once(func(ctx context.Context) (a2a.SendMessageResult, error) { return t.remote.SendMessage(ctx, r) })
	if t.streaming {
		r.Config.ReturnImmediately = false
		send = func(ctx context.Context) iter.Seq2[a2a.Event, error] { return t.remote.SendStreamingMessage(ctx, r) }
	}
	for {
		switch err = t.consume(ctx, send, t.Timeout); {
		case t.refusesContext(err):
			t.proposed, t.link.ContextID, r.Message.ContextID = false, "", ""
			err = t.note(&transcript.Note{Link: &t.link})
		case unreachable(err):
			err = t.awaitServer(ctx)
		default:
			return err
		}
		if err != nil {
			return err
		}
	}
}

// awaitServer waits until the server accepts connections. Meanwhile the call records the message as
// unsent, so that a new connector sends it.
func (t *turn) awaitServer(ctx context.Context) error {
	unsent := t.link
	unsent.Sent, unsent.Offline = unsent.Sent-1, true
	waiting := a2a.NewMessage(a2a.MessageRoleAgent, a2a.NewTextPart("The server is offline. The task waits for it."))
	if err := errors.Join(t.note(&transcript.Note{Link: &unsent}), t.note(&transcript.Note{Status: &a2a.TaskStatus{State: a2a.TaskStateWorking, Message: waiting}})); err != nil {
		return err
	}
	for delay.Sleep(ctx, retryEvery) {
		if err := t.revive(ctx); err != nil {
			return err
		}
		if _, err := t.fetchCard(ctx); err == nil {
			t.answered, t.progress.changed = time.Now(), time.Now()
			return t.store(ctx, t.link, t.read)
		}
	}
	return ctx.Err()
}

// revive starts the server's command again if it has exited.
func (t *turn) revive(ctx context.Context) error {
	release, err := t.server.Acquire(ctx)
	if err != nil {
		return errNoStart
	}
	release()
	return nil
}

// consume writes the events of a request to the call, until the outcome, the end of the response, or
// a silence. The timeout applies to the first event. Meanwhile it passes on the caller's further messages.
func (t *turn) consume(ctx context.Context, open request, timeout time.Duration) error {
	type item struct {
		event a2a.Event
		err   error
	}
	var reader sync.WaitGroup
	defer reader.Wait()
	// The request outlasts a cancelled call briefly, to learn the id of the task that must be cancelled.
	reading, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	items := make(chan item)
	reader.Go(func() {
		defer close(items)
		for event, err := range guarded(open(reading)) {
			select {
			case items <- item{event, err}:
			case <-reading.Done():
				return
			}
		}
	})
	silence := time.NewTimer(timeout)
	defer silence.Stop()
	responded := t.server.CallWaiting(t.call.ID)
	defer responded()
	for stored := t.stored; t.outcome == nil; {
		select {
		case <-ctx.Done():
			if t.link.TaskID == "" {
				select {
				case first := <-items:
					if first.err == nil && first.event != nil {
						t.link.TaskID = first.event.TaskInfo().TaskID
					}
				case <-time.After(t.recovery()):
				}
			}
			return ctx.Err()
		case <-silence.C:
			return serverError{&join.TimeoutError{Limit: timeout}}
		case <-t.running:
			t.remember(ctx)
		case e, ok := <-stored:
			if t.read(&e); !ok {
				stored = nil // the call has ended, and ctx follows
			}
		case next, ok := <-items:
			responded()
			switch {
			case !ok:
				return nil
			case next.err != nil:
				return serverError{next.err}
			}
			if err := t.take(next.event); err != nil {
				return err
			}
			timeout = min(t.Timeout, t.StallTimeout)
			silence.Reset(timeout)
		}
		if err := t.interject(ctx); err != nil {
			return err
		}
	}
	return nil
}

// guarded turns a missing event, or a panic of the library over a malformed one, into an error.
func guarded(events iter.Seq2[a2a.Event, error]) iter.Seq2[a2a.Event, error] {
	return func(yield func(a2a.Event, error) bool) {
		defer func() {
			if recover() != nil {
				yield(nil, errNonsense)
			}
		}()
		for event, err := range events {
			if err == nil {
				_ = event.TaskInfo() // it panics for nil
			}
			if !yield(event, err) {
				return
			}
		}
	}
}

// interject sends the messages that the caller has added to a running task.
func (t *turn) interject(ctx context.Context) error {
	for t.link.Sent < len(t.messages) && t.link.TaskID != "" && t.outcome == nil {
		ctx, r, err := t.next(ctx)
		if err != nil {
			return err
		}
		sending, cancel := context.WithTimeout(ctx, t.recovery())
		for _, err := range guarded(once(func(ctx context.Context) (a2a.SendMessageResult, error) { return t.remote.SendMessage(ctx, r) })(sending)) {
			if err != nil {
				t.notAccepted(serverError{err})
			}
		}
		cancel()
	}
	return nil
}

// notAccepted tells the caller that the server's task continues without its message.
func (t *turn) notAccepted(err error) {
	t.logCause(t.call, err)
	t.reportUndelivered(t.link.Sent-1, err.Error())
	notice := a2a.NewMessage(a2a.MessageRoleAgent, a2a.NewTextPart("The server did not accept a further message: "+err.Error()))
	_ = t.takeStatus(a2a.TaskStatus{State: a2a.TaskStateWorking, Message: notice}, nil, false) // the next write fails too
}

// reportUndelivered records that the server lacks one of the caller's messages. A status would last only until the next one.
func (t *turn) reportUndelivered(index int, reason string) {
	t.undelivered[t.messages[index].request.Message.ID] = reason
	t.notice = "The server did not accept your message: " + reason + "\n\n"
	_ = t.note(&transcript.Note{Metadata: map[string]any{undeliveredKey: t.undelivered}}) // the next write fails too
}
