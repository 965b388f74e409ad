package client

import (
	"cmp"
	"errors"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/client/internal/taskkey"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Type classifies a payload.
type Type int32

// The types. The gateway accepts only Event at `event` addresses and only Metric at
// `metric` addresses.
const (
	Chat     = Type(aetherv1.MessageType_MESSAGE_TYPE_CHAT)
	Control  = Type(aetherv1.MessageType_MESSAGE_TYPE_CONTROL)
	ToolCall = Type(aetherv1.MessageType_MESSAGE_TYPE_TOOL_CALL)
	Event    = Type(aetherv1.MessageType_MESSAGE_TYPE_EVENT)
	Metric   = Type(aetherv1.MessageType_MESSAGE_TYPE_METRIC)
	Opaque   = Type(aetherv1.MessageType_MESSAGE_TYPE_OPAQUE)
)

// String is the type's name in lower case.
func (t Type) String() string {
	switch t {
	case Chat:
		return "chat"
	case Control:
		return "control"
	case ToolCall:
		return "tool_call"
	case Event:
		return "event"
	case Metric:
		return "metric"
	}
	return "opaque"
}

// Message is one delivery. Its fields are set once and may be read by many
// goroutines; the methods may be called from any.
type Message struct {
	Source    string // the sender's address, verified by the gateway
	Topic     string // the address that it was sent to
	ID        string // the sender's message id
	Type      Type
	Payload   []byte
	Subject   string
	Metadata  map[string]string // set by the sender; not verified
	Workspace string            // verified by the gateway
	Time      time.Time         // when the gateway accepted it; zero if unknown
	// OnBehalfOf is the subject of the sender's grant, verified by the gateway; zero if
	// the sender used no grant.
	OnBehalfOf Principal
	// Roles are those of the sender's credential, verified by the gateway. They are empty unless
	// the sender is a user. A receiver that is a user does not get them.
	Roles []string
	// Redelivered reports that the gateway knows of an earlier delivery. False proves
	// nothing: after a gateway crash or a broken connection, a redelivery may look new. A
	// program that must not repeat work deduplicates by [Message.Key].
	Redelivered bool
	// Attempt is 1 plus the number of earlier attempts that failed by a nack or a
	// crash. A reconnect, a restart of the gateway and an unstarted prefetch do not
	// count. With [Options.InOrder], it counts this client's tries instead.
	Attempt int

	client   *Client
	session  *link      // see Session
	try      *try       // nil unless it is the copy for a try of Options.InOrder
	posts    *workPosts // nil until the program gets the message
	key      messageKey // zero without an ID
	givenKey string     // IncomingMessage.key
	position uint64
	placed   bool
	// firstStoredMS is Time, or that of the first message if this is the replay of a dead letter.
	firstStoredMS int64

	tracked bool // it has a delivery id, and so is acknowledged
	voted   bool // it is shared, and its sender asked for the outcome
	job     bool // it is a pool's job, and counts against the prefetch

	// Guarded by receiver.mu.
	prev, next *Message
	link       *link     // the session that the delivery ids below belong to
	deliveries []uint64  // those of all copies that arrived on link
	first      [1]uint64 // backs deliveries until a second copy arrives
	verdict    verdict
	void       bool         // it belongs to an earlier history of the store, so its result does not count
	handling   bool         // its handler has not returned
	started    bool         // the program has taken this job
	since      time.Time    // when this job arrived or, once started, began
	run        *taskkey.Run // see runOfMessageIn
}

// Principal is a kind, such as "user", and an id.
type Principal struct{ Type, ID string }

// verdict is how a delivery ended.
type verdict uint8

const (
	open verdict = iota
	acked
	requeued
	dropped
	released // a job that returns to its pool at no cost
)

// Client returns the client that has received the message. A handler can use it even before
// [Connect] has returned.
func (m *Message) Client() *Client { return m.client }

// Session returns the session in which the message arrived or, with [Options.InOrder], in which this try began.
// A handler that caches stored data can reload it when the session's ID changes.
func (m *Message) Session() Session {
	if m.session == nil {
		return Session{}
	}
	return m.session.session
}

// SessionEnded reports whether the client knows that [Message.Session] has ended. Another process may then have
// taken the identity, and handled the message.
func (m *Message) SessionEnded() bool { return m.session != nil && m.session.ctx.Err() != nil }

// Position returns the message's position in the gateway's log, if the gateway
// reported it. The positions of one address increase but are not consecutive.
func (m *Message) Position() (position uint64, known bool) { return m.position, m.placed }

// Key is the same for every copy of a message, whichever replica has sent it. No other agent
// can produce it. A receiver stores it to recognise a repeat.
func (m *Message) Key() string {
	return cmp.Or(m.givenKey, m.Source+" "+m.Topic+" "+m.ID)
}

// shared reports whether the message is a broadcast, which is never redelivered.
func (m *Message) shared() bool { return !m.tracked || m.voted }

// Ack acknowledges the message, so that the gateway does not redeliver it. Only the
// first call of Ack, Nack, DeadLetter or Drop has an effect. None has an effect on a message that
// needs no acknowledgement, such as an untracked broadcast. Ack does not block: the
// client sends acknowledgements in batches within milliseconds, once the gateway has stored
// the posts that the program has made meanwhile; see [Client.Post].
func (m *Message) Ack() { m.settle(settlement{verdict: acked}) }

// Nack reports a failed attempt and requests redelivery. By default the gateway
// retries with exponential backoff from 200 ms to 30 s, and dead-letters the message
// after 20 attempts, about six minutes. Later messages overtake it meanwhile. The
// reason is repaired to valid UTF-8 and truncated to 16 KiB; the dead letter keeps the
// last one, and a sender that asked for the outcome receives it. A broadcast is never
// redelivered, so Nack acts like Drop. With [Options.InOrder], Nack fails only the current try.
func (m *Message) Nack(reason string) { m.NackAfter(reason, 0) }

// Drop rejects the message without redelivery.
func (m *Message) Drop(reason string) { m.settle(failure(dropped, reason, 0)) }

func (m *Message) settle(s settlement) {
	if m.client != nil && !m.client.holdForPosts(m, s) { // a message that a test has made has no client
		m.settleNow(s)
	}
}

func (m *Message) settleNow(s settlement) {
	if m.try != nil {
		m.client.recv.settleTry(m.try, s)
		return
	}
	m.client.recv.settle(m, s)
}

// Drop wraps a handler's error to reject the message without redelivery, or to fail the
// call without a further attempt. Drop(nil) is nil.
func Drop(err error) error {
	if err == nil {
		return nil
	}
	return &dropError{err}
}

type dropError struct{ error }

func (d *dropError) Unwrap() error { return d.error }

// IsDrop reports whether a handler's error discards its message: it comes from [Drop], and not from [DeadLetter].
func IsDrop(err error) bool { return isDrop(err) && !IsDeadLetter(err) }

// isDrop is also true for a [DeadLetter].
func isDrop(err error) bool {
	_, ok := errors.AsType[*dropError](err)
	return ok
}

// newMessage converts a delivery. The message takes over the frame's memory.
func newMessage(c *Client, in *aetherv1.IncomingMessage) *Message {
	m := &Message{
		Source: in.GetSourceTopic(), Topic: in.GetTopic(), ID: in.GetMessageId(),
		Type: Type(in.GetMessageType()), Payload: in.GetPayload(), Subject: in.GetSubject(),
		Metadata: in.GetMetadata(), Workspace: in.GetWorkspace(), Redelivered: in.GetRedelivered(), Roles: in.GetRoles(),
		Attempt: int(in.GetFailedAttempts()) + 1, client: c, tracked: in.GetDeliveryId() != 0, givenKey: in.GetKey(),
		firstStoredMS: cmp.Or(in.GetFirstStoredMs(), in.GetTimestampMs()),
	}
	m.voted = m.tracked && toMany(m.Topic)
	if m.ID != "" {
		m.key = newKey(cmp.Or(m.givenKey, m.Source), m.Topic, m.ID)
	}
	if m.Type == 0 {
		m.Type = Opaque
	}
	if ms := in.GetTimestampMs(); ms != 0 {
		m.Time = time.UnixMilli(ms)
	}
	if p := in.GetOnBehalfSubject(); p != nil {
		m.OnBehalfOf = Principal{Type: p.GetPrincipalType(), ID: p.GetPrincipalId()}
	}
	if in.Position != nil {
		m.position, m.placed = in.GetPosition(), true
	}
	return m
}

// toMany reports whether an address delivers to all its subscribers.
func toMany(topic string) bool {
	kind, _, _ := strings.Cut(topic, "::")
	switch kind {
	case "ga", "gu", "uw", "pg", "metric":
		return true
	}
	return false
}
