package client

import (
	"context"
	"maps"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// maxFrame is the largest frame that a gateway takes; a larger one would end
	// the stream, again after each reconnect.
	maxFrame = 4 << 20
	// frameRoom is the space in a frame that is reserved for fields other than the payload.
	frameRoom = 64 << 10

	maxMessageID       = 64
	maxAddress         = 1024 // bytes: 256 characters of any script
	maxSubject         = 256
	maxSubjectSegments = 20
	maxAuthorization   = 4 << 10 // bytes, encoded
	maxMetadataKeys    = 64
	maxMetadataBytes   = 16 << 10
	reservedPrefix     = "aether-"

	maxTracking = time.Hour
)

// Receipt reports the outcome of a send.
//
// A nacked receipt has the receiver's own reason, or one of the gateway's. `no_eligible_subscribers` means that no
// subscriber was connected, or that no filter matched. `subscriber_left`, `lagged` and `gateway_lost` mean that a
// subscriber disconnected, fell behind, or was on a gateway that died; a send that waits for the first ack fails
// only with the last subscriber. `too_many_unacknowledged` means that a subscriber left 4,096 tracked broadcasts
// unanswered. `unfinished` means that a pool's worker nacked the last attempt, `queue_full` that a full pool
// dropped the job, and `expired` that the message expired. A retry with the same message id returns the first
// outcome, and delivers no second message.
type Receipt struct {
	// MessageID is the message's id, the client's or the one given by WithMessageID.
	MessageID string
	// To is the address.
	To string
	// Duplicate: the gateway had already stored this message id, for example before the
	// connection broke. It did not store the message again.
	Duplicate bool
	// Outcome is the result of the send. With WithFirst and WithAll it is OutcomeStored
	// only for a Duplicate whose outcome this gateway does not know.
	Outcome Outcome
	// Reason explains OutcomeNacked: a receiver's reason, or the gateway's, such as
	// NoEligible.
	Reason string
	// Acked of Eligible receivers had acknowledged when the outcome was decided; both are
	// 0 without WithFirst or WithAll.
	Acked, Eligible int
	// NoConsumers reports that the address is a worker pool that has no worker and
	// is not durable. No worker will receive the message. A tracked send is then nacked, and any other
	// also returns an error with [CodeNotFound].
	NoConsumers bool
	// CallsOnly reports that the address is a pool whose connected members take only calls. Use
	// [Client.Call] to reach them.
	CallsOnly bool
	// Dropped reports that no receiver is left to answer a tracked [Client.Request].
	Dropped bool
}

// A SendOption changes one send.
type SendOption func(*aetherv1.SendMessage)

// WithType sets the message type. Without it the type is Event for `event` addresses,
// Metric for `metric` addresses and Opaque for all others.
func WithType(t Type) SendOption {
	return func(s *aetherv1.SendMessage) { s.MessageType = aetherv1.MessageType(t) }
}

// WithMessageID sets the message id, an idempotency key. The gateway
// deduplicates ids per sender and address for up to ten minutes; use the same id to
// retry a send. The client replaces an id of more than 64 bytes with its SHA-256 in
// hexadecimal, which is then the id in the receipt and at the receiver.
func WithMessageID(id string) SendOption {
	if id == "" {
		id = noMessageID
	}
	return func(s *aetherv1.SendMessage) { s.MessageId = id }
}

// WithAgentScopedID makes the message id belong to the agent and not to this process. All agents and tasks
// of its implementation in its workspace share the id, and the first message with it counts. So do the processes of a
// service, and the windows of a user. An id that contains the [Message.Key] of a job, or the id of a pool's task, on which
// the client is working, is shared without this option.
func WithAgentScopedID() SendOption {
	return func(s *aetherv1.SendMessage) { s.AgentScopedId = true }
}

// noMessageID stands for an explicitly empty id. It is invalid UTF-8, so it equals no real id.
const noMessageID = "\xff none"

// WithSubject sets a dotted subject. Receivers find it in [Message.Subject] and can
// filter by it.
func WithSubject(subject string) SendOption {
	return func(s *aetherv1.SendMessage) { s.Subject = subject }
}

// WithMetadata adds keys and values: at most 64 and 16 KiB in total. No key may begin
// with "aether-". The map is copied.
func WithMetadata(metadata map[string]string) SendOption {
	return func(s *aetherv1.SendMessage) {
		if s.Metadata == nil {
			s.Metadata = make(map[string]string, len(metadata))
		}
		maps.Copy(s.Metadata, metadata)
	}
}

// WithTTL sets the time after which the gateway no longer delivers the message. It
// counts from acceptance, to the millisecond.
func WithTTL(d time.Duration) SendOption {
	return func(s *aetherv1.SendMessage) {
		s.TtlMs = (d - 1).Milliseconds() + 1 // rounded up
		if d <= 0 {
			s.TtlMs = -1 // refused below: 0 would mean no limit
		}
	}
}

// WithFirst tracks the send until the first receiver calls Ack, Nack or Drop. For a
// direct address that is its receiver, even one that connects later. For a shared
// address it is any receiver that is connected when the gateways see the message. For
// a pool it is the worker that processes the job; a Nack decides only on the last
// attempt. After timeout the outcome is OutcomeTimedOut; 0 means the gateway's default
// of 30 s, and the maximum is one hour. The message stays stored regardless of the
// outcome. Post does not accept this option.
func WithFirst(timeout time.Duration) SendOption {
	return withTracking(aetherv1.TrackingMode_TRACKING_MODE_FIRST, timeout)
}

// WithAll tracks a broadcast to ga, gu or uw until every receiver that was connected
// at delivery acknowledges it. A receiver that nacks, disconnects or falls behind
// makes it OutcomeNacked. It is not a transaction: other receivers may have processed
// the message, and would process a second send again. The timeout is as for WithFirst.
func WithAll(timeout time.Duration) SendOption {
	return withTracking(aetherv1.TrackingMode_TRACKING_MODE_ALL, timeout)
}

// WithTracking tracks the send in the mode that operators declared for the address
// (ack: {tracking: auto}), like WithFirst or WithAll. Without a declaration the
// outcome is OutcomeStored. The timeout is as for WithFirst.
func WithTracking(timeout time.Duration) SendOption {
	return withTracking(aetherv1.TrackingMode_TRACKING_MODE_UNSPECIFIED, timeout)
}

func withTracking(mode aetherv1.TrackingMode, timeout time.Duration) SendOption {
	return func(s *aetherv1.SendMessage) {
		s.Tracking = &aetherv1.Tracking{Mode: mode, TimeoutMs: int64((timeout + time.Millisecond - 1) / time.Millisecond)}
		if timeout < 0 {
			s.Tracking.TimeoutMs = -1 // refused below
		}
	}
}

// WithWorkspace sets the message's workspace for a sender that has none. Such a sender
// needs it for `metric` addresses.
func WithWorkspace(workspace string) SendOption {
	return func(s *aetherv1.SendMessage) { s.AppWorkspace = workspace }
}

// WithFailFast makes a throttled send fail at once, with [CodeRateLimited],
// [CodeWorkspaceLimited] or [CodeUnavailable]. Such a send may overtake earlier sends
// that wait out throttling. [Options.FailFast] sets it for all sends.
func WithFailFast() SendOption {
	return func(s *aetherv1.SendMessage) { s.Sequence = 0 } // see enqueue
}

// Send sends a message and waits until the gateway has stored it. The payload is
// copied. The error is an *Error: a rejection with the gateway's code and reason, or,
// when ctx ends first, one that says whether the message may have been stored. Safe
// for concurrent use.
//
// While there is no connection Send waits for the next one; ctx bounds that. When the
// gateway throttles the send, the client waits and retries it, in order with the other
// sends to that address. The send then fails only when ctx ends, or after 30 s if ctx
// has no deadline; see [WithFailFast]. [Options.WaitForLog] describes what it does while the log
// is unavailable.
func (c *Client) Send(ctx context.Context, to string, payload []byte, opts ...SendOption) (Receipt, error) {
	p, err := c.SendAsync(ctx, to, payload, opts...)
	if err != nil {
		return Receipt{}, err
	}
	<-p.done // ends with ctx
	return p.receipt, p.err
}

// SendAsync sends a message and returns a Pending for its receipt. It blocks only at
// Options.MaxPending or PendingBytes, and fails at once for an invalid message. The
// send is abandoned whenever ctx ends, so do not cancel ctx before the receipt
// arrives. Safe for concurrent use.
func (c *Client) SendAsync(ctx context.Context, to string, payload []byte, opts ...SendOption) (*Pending, error) {
	return c.enqueue(ctx, to, payload, false, opts)
}

// Post sends a message without waiting for a receipt. It returns the message's id when
// the message is in the client's queue. A rejection arrives as a [Refused] notice. A
// Post waits out throttling like a [Client.Send], until ctx's deadline and for at
// least 30 s. It waits for an unavailable log in the same way, for at least two minutes.
// Cancelling ctx does not end it. Safe for concurrent use.
//
// With the context of a handler or a step, the post belongs to that work: its ack or result waits until the gateway
// has stored the post, and a post that fails makes the work fail. A post with another context fails no work. It
// delays the acks and results of the work that is open, and with fail-fast, a broken connection may lose it.
func (c *Client) Post(ctx context.Context, to string, payload []byte, opts ...SendOption) (messageID string, err error) {
	p, err := c.enqueue(ctx, to, payload, true, opts)
	if err != nil {
		return "", err
	}
	return p.MessageID, nil
}

func (c *Client) enqueue(ctx context.Context, to string, payload []byte, post bool, opts []SendOption) (*Pending, error) {
	o := newOutgoing()
	if !c.opts.observed() {
		defer o.release()
	}
	msg := o.msg
	// The queue numbers the send later. Until then, Sequence 0 means fail-fast.
	msg.TargetTopic, msg.Sequence = to, 1
	if err := c.applySendOptions(msg, opts); err != nil {
		return nil, err.at(msg)
	}
	continueTrace(ctx, msg)
	size, err := c.checkSend(msg, payload)
	if err == nil && post && msg.GetTracking() != nil {
		err = refused(CodeInvalidArgument, "Post gets no response, so it cannot track an outcome")
	}
	if err != nil {
		if msg.MessageId == noMessageID {
			msg.MessageId = ""
		}
		return nil, err.at(msg)
	}
	o.copyPayload(payload)
	o.size, o.post = size, post
	o.failFast, o.awaitReply = c.opts.FailFast || msg.GetSequence() == 0, msg.GetAwaitReply()
	o.waitsForLog, o.called = (post || c.waitsForLog.Load()) && !o.failFast, time.Now()
	o.requestID = string(strconv.AppendUint(append(make([]byte, 0, 16), 's'), c.requestSeq.Add(1), 36))
	o.pending = &Pending{MessageID: msg.GetMessageId(), done: make(chan struct{})}
	o.deadline, _ = ctx.Deadline()
	if post {
		posts := c.postsOf(ctx)
		o.batch, o.needsNoReceipt = posts.add(), o.failFast && posts == &c.loosePosts
	}
	if err := c.sends.add(ctx, o); err != nil {
		o.endPost()
		return nil, err
	}
	return o.pending, nil
}

// applySendOptions completes a send that has only its address. Its type and its id get their defaults.
func (c *Client) applySendOptions(msg *aetherv1.SendMessage, opts []SendOption) *Error {
	for _, opt := range opts {
		if opt == nil {
			return refused(CodeInvalidArgument, "a SendOption is nil")
		}
		opt(msg)
	}
	if msg.MessageType == 0 {
		msg.MessageType = aetherv1.MessageType(defaultType(msg.TargetTopic))
	}
	if msg.MessageId == "" {
		msg.MessageId = newMessageID()
	} else if c.namesPoolWork(msg.GetMessageId()) {
		msg.AgentScopedId = true
	}
	msg.MessageId = fitMessageID(msg.MessageId)
	return nil
}

// checkSend makes the gateway's checks that need no grammar, and rejects a send that would break
// the stream. It returns the send's size.
func (c *Client) checkSend(msg *aetherv1.SendMessage, payload []byte) (int, *Error) {
	c.mu.Lock()
	limit := c.session.MaxPayload
	c.mu.Unlock()
	if len(payload) > limit {
		e := refused(CodePayloadTooLarge, "the payload has %d bytes; the limit is %d", len(payload), limit)
		e.Details = map[string]string{"size": strconv.Itoa(len(payload)), "limit": strconv.Itoa(limit)}
		return 0, e
	}
	if len(msg.TargetTopic) > maxAddress || !utf8.ValidString(msg.TargetTopic) || msg.TargetTopic == "" {
		return 0, refused(CodeInvalidTopic, "the address is empty, too long or not valid UTF-8")
	}
	if msg.MessageId == noMessageID {
		return 0, refused(CodeInvalidArgument, "the id given to WithMessageID is empty; omit the option to generate an id")
	}
	if !utf8.ValidString(msg.MessageId) {
		return 0, refused(CodeInvalidArgument, "the message id is not valid UTF-8")
	}
	if len(msg.Subject) > maxSubject || !utf8.ValidString(msg.Subject) {
		return 0, refused(CodeInvalidTopic, "the subject is longer than %d bytes or not valid UTF-8", maxSubject)
	}
	if subject := msg.GetSubject(); subject != "" && (strings.Count(subject, ".") >= maxSubjectSegments ||
		subject[0] == '.' || subject[len(subject)-1] == '.' || strings.Contains(subject, "..")) {
		return 0, refused(CodeInvalidTopic, "a subject must have 1 to %d non-empty segments", maxSubjectSegments)
	}
	if _, known := aetherv1.MessageType_name[int32(msg.GetMessageType())]; !known {
		return 0, refused(CodeInvalidArgument, "the type %d is unknown", msg.GetMessageType())
	}
	if a := msg.GetAuthorization(); a != nil {
		if encoded, err := proto.Marshal(a); err != nil || len(encoded) > maxAuthorization {
			return 0, refused(CodeInvalidArgument, "the grant id is too long or not valid UTF-8")
		}
	}
	if len(msg.AppWorkspace) > maxAddress || !utf8.ValidString(msg.AppWorkspace) {
		return 0, refused(CodeInvalidArgument, "the workspace is too long or not valid UTF-8")
	}
	if own := c.opts.Identity.workspace; own != "" && msg.AppWorkspace != "" && msg.AppWorkspace != own {
		return 0, refused(CodePermissionDenied, "WithWorkspace(%q) is not valid for this sender: %s sends from its own workspace", msg.AppWorkspace, c.opts.Identity)
	}
	if def := defaultType(msg.TargetTopic); def != Opaque && Type(msg.MessageType) != def {
		return 0, refused(CodeInvalidArgument, "the type is %s, but this address accepts only %s", Type(msg.MessageType), def)
	}
	if key, set := msg.Metadata[RequestKey]; set && key == "" {
		return 0, refused(CodeInvalidArgument, "the request key is empty")
	}
	if msg.TtlMs < 0 {
		return 0, refused(CodeInvalidArgument, "the TTL is not positive")
	}
	if ms := msg.GetTracking().GetTimeoutMs(); ms < 0 || ms > maxTracking.Milliseconds() {
		return 0, refused(CodeInvalidArgument, "the outcome timeout is negative or more than %s", maxTracking)
	}
	if len(msg.Metadata) > maxMetadataKeys {
		return 0, refused(CodeInvalidArgument, "the metadata has %d keys; the limit is %d", len(msg.Metadata), maxMetadataKeys)
	}
	size := 0
	for k, v := range msg.Metadata {
		if strings.HasPrefix(k, reservedPrefix) {
			return 0, refused(CodeInvalidArgument, "the metadata key %.64q begins with the reserved prefix %q", k, reservedPrefix)
		}
		if !utf8.ValidString(k) || !utf8.ValidString(v) {
			return 0, refused(CodeInvalidArgument, "the metadata is not valid UTF-8")
		}
		size += len(k) + len(v)
	}
	if size > maxMetadataBytes {
		return 0, refused(CodeInvalidArgument, "the metadata has %d bytes; the limit is %d", size, maxMetadataBytes)
	}
	return size + len(payload) + len(msg.TargetTopic), nil
}

// at adds the send's address and id to an error.
func (e *Error) at(msg *aetherv1.SendMessage) *Error {
	e.To, e.MessageID = msg.GetTargetTopic(), msg.GetMessageId()
	return e
}

func defaultType(to string) Type {
	switch {
	case strings.HasPrefix(to, "event::"):
		return Event
	case strings.HasPrefix(to, "metric::"):
		return Metric
	}
	return Opaque
}
