package agent

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/client"
)

// maxName bounds the name of a timer or of tasks, in bytes.
const maxName = 256

// Tx is one run of a handler of a [State]. What the handler does with it takes effect when the handler has returned
// nil. It is not safe for concurrent use, and is invalid after the handler has returned.
//
// Its methods return no errors. After an invalid argument, nothing takes effect: the message becomes a dead letter
// with the cause, or the timer fails.
type Tx[T any] struct {
	// State is the handler's own copy of the state, which it may change.
	State T
	// Message is nil in the handler of a timer or of tasks. Return the handler's result instead of calling its Ack, Nack or Reply.
	Message *client.Message
	// Timer is the name of the timer that fires, or "" in another handler.
	Timer string
	// Tasks is the name of the tasks that have ended in a handler of [OnTasksEnded], or "" in another handler.
	Tasks string

	draft *draft
}

// Client returns the agent's client. What the handler does with it happens at once, and again if the handler runs again.
func (tx *Tx[T]) Client() *client.Client { return tx.draft.committer.client }

// Key is an idempotency key, for example for another system, or for a task whose payload has a clock in it. It is the
// same in every run for one message, for one firing of a timer, or for one group of tasks.
func (tx *Tx[T]) Key() string { return tx.draft.key }

// Send sends a value as JSON once the state is stored. Messages to one address keep their order. The agent waits out
// temporary failures, and handles nothing else meanwhile. If the gateway refuses the message, it becomes a dead letter
// of the agent's own address, whose replay sends it again. A refused broadcast is only logged. The options cannot track
// the send.
func (tx *Tx[T]) Send(to, subject string, value any, opts ...client.SendOption) {
	tx.draft.addSend("payload", to, value, append([]client.SendOption{client.WithSubject(subject)}, opts...))
}

// SetTimer sets or moves the timer of that name, which needs a handler from [State.OnTimer] or [State.OnDeadline]. The
// timer launches an agent that is offline. A time in the past means now.
func (tx *Tx[T]) SetTimer(name string, at time.Time) {
	d := tx.draft
	switch {
	case name == "" || len(name) > maxName || !utf8.ValidString(name):
		d.fail(invalid("a timer's name must have 1 to %d bytes of UTF-8", maxName))
	case strings.HasPrefix(name, joinTimerPrefix):
		d.fail(invalid("the names of timers that begin with %q are reserved", joinTimerPrefix))
	case d.committer.config.timerRoute(name) == nil:
		d.fail(errNoTimerHandler(name))
	default:
		roundedUp := at.Add(time.Millisecond - 1).UnixMilli()
		d.next.Timers[name], d.needsCommit = timer{At: roundedUp, ID: uuid.NewString()}, true
	}
}

// StopTimer removes a timer, if it is set.
func (tx *Tx[T]) StopTimer(name string) {
	delete(tx.draft.next.Timers, name)
	tx.draft.needsCommit = true
}

// TimerTime returns when a timer will fire, and whether it is set.
func (tx *Tx[T]) TimerTime(name string) (at time.Time, set bool) {
	t, set := tx.draft.next.Timers[name]
	if !set {
		return time.Time{}, false
	}
	return time.UnixMilli(t.At), true
}

// Delete resets the state to its zero value, drops the stored fields that T lacks, stops all timers, and cancels all tasks.
// The stored key of such a state expires after a week. Until then, the agent still recognises a redelivered message.
// The keys of its requests stay until they expire, so that a repeat of the deleting request gets its reply.
func (tx *Tx[T]) Delete() {
	tx.State, tx.draft.next.State = *new(T), nil
	clear(tx.draft.next.Timers)
	for name := range tx.draft.next.Groups {
		tx.CancelTasks(name)
	}
	tx.draft.needsCommit = true
}

// ReadOnly saves the write for a handler that only answers a query. Changes of tx.State are discarded, and the
// handler must not change timers or tasks. The agent does not remember the message, so a redelivery runs the handler again,
// and repeats its reply and its sends.
func (tx *Tx[T]) ReadOnly() { tx.draft.readOnly = true }

// draft collects what one run of a handler wants to store.
type draft struct {
	committer *committer
	message   *client.Message // or nil
	timer     string          // or ""
	group     string          // or ""
	key       string
	next      record

	reply       *outgoing // it is also in next.Outbox
	readOnly    bool
	needsCommit bool // the handler has changed timers or tasks
	startsTasks bool
	mistake     error // the first invalid argument

	trace       client.SendOption // puts a send into the trace of the handler
	traceparent string            // does that for a task
}

func (d *draft) fail(err error) {
	if d.mistake == nil {
		d.mistake = err
	}
}

// addSend returns nil if the send is invalid. what names the value in an error.
func (d *draft) addSend(what, to string, value any, opts []client.SendOption) *outgoing {
	payload, err := encode(what, value)
	if err != nil {
		d.fail(err)
		return nil
	}
	encoded, err := d.committer.client.PrepareSend(to, payload, append(slices.Clip(opts), d.trace)...)
	if err != nil {
		d.fail(fmt.Errorf("the %s cannot be sent: %w", what, err))
		return nil
	}
	send := &outgoing{Send: encoded}
	d.next.Outbox = append(d.next.Outbox, send)
	return send
}

// addReply adds the message that [client.Message.Reply] would send.
func (d *draft) addReply(result any) {
	m := d.message
	id := m.Metadata[client.CorrelationID]
	if id == "" {
		id = m.ID
	}
	correlation := client.WithMetadata(map[string]string{client.CorrelationID: id})
	d.reply = d.addSend("reply", m.Source, result, []client.SendOption{client.WithType(m.Type), correlation})
	if d.reply != nil {
		d.reply.Reply, d.reply.isOwnReply = true, true
	}
}

// check returns why the draft of a handler that has succeeded cannot be stored, or nil.
func (d *draft) check() error {
	switch size := d.next.contentSize(); {
	case d.mistake != nil:
		return d.mistake
	case d.readOnly && d.needsCommit:
		return errors.New("a handler that calls ReadOnly cannot change timers or tasks, or delete the state")
	case !d.readOnly && size > maxContent:
		return &client.Error{
			Code:    client.CodePayloadTooLarge,
			Message: fmt.Sprintf("the state, its timers and the handler's sends and tasks take %d bytes; the limit is %d", size, maxContent),
		}
	}
	return nil
}
