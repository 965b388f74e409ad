package client

import (
	"cmp"
	"context"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// CallOption changes a call.
type CallOption func(*aetherv1.CreateTaskRequest)

// InConversation adds the call to the caller's conversation with that id. The
// handler can then read the earlier calls with [Call.History].
func InConversation(contextID string) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.ContextId = contextID }
}

// WithCallKey sets an idempotency key. A repeated call returns the first call's
// answer. A different call with the same key fails with CodeKeyReused.
func WithCallKey(key string) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.IdempotencyKey = key }
}

// WithCallAttempts sets the maximum number of attempts, 1 to 100. The default is
// that of the agent, usually 1.
func WithCallAttempts(n int) CallOption {
	return func(r *aetherv1.CreateTaskRequest) {
		r.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: int32(min(max(n, -1), maxAttempts+1))}
	}
}

// WithCallData sends data of a media type instead of text.
func WithCallData(mediaType string, data []byte) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.MediaType, r.Payload = mediaType, data }
}

// WithCallMetadata passes metadata to the handler.
func WithCallMetadata(metadata map[string]string) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Metadata = metadata }
}

// WithCallDeadline fails the call when the time is up, whether it is queued, running or
// waiting. The time must be positive. Children inherit the deadline, unless they are detached.
//
// An explicit retry starts the time of a deadline again.
func WithCallDeadline(d time.Duration) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.DeadlineMs = cmp.Or(ceilMS(d), -1) }
}

// ceilMS rounds a duration up to milliseconds. It is 0 unless the duration is positive.
func ceilMS(d time.Duration) int64 {
	if d <= 0 {
		return 0
	}
	return (d - 1).Milliseconds() + 1
}

// WhenBusy is what happens to a call while an earlier call of its conversation to the same
// target is queued or running. The zero value leaves it to the default.
type WhenBusy string

// The values of WhenBusy.
const (
	// BusyQueue starts the call when the earlier ones have ended or wait.
	BusyQueue WhenBusy = "queue"
	// BusyExclusive waits for the earlier calls. The later calls wait for this one even while it sleeps, asks or is
	// held.
	BusyExclusive WhenBusy = "exclusive"
	// BusyInterrupt cancels the earlier calls.
	BusyInterrupt WhenBusy = "interrupt"
	// BusyReject rejects the call with CodeConversationBusy.
	BusyReject WhenBusy = "reject"
	// BusyParallel runs the calls at the same time.
	BusyParallel WhenBusy = "parallel"
)

// enumOf is the wire value of a name: 0 if the name is empty, and -1 if it is unknown.
func enumOf(values map[string]int32, prefix, name string) int32 {
	if name == "" {
		return 0
	}
	return cmp.Or(values[prefix+strings.ToUpper(name)], -1)
}

func (w WhenBusy) proto() aetherv1.WhenBusy {
	return aetherv1.WhenBusy(enumOf(aetherv1.WhenBusy_value, "WHEN_BUSY_", string(w)))
}

func checkWhenBusy(w aetherv1.WhenBusy) *Error {
	if w < 0 {
		return refused(CodeInvalidArgument, "WhenBusy must be queue, exclusive, interrupt, reject or parallel")
	}
	return nil
}

// WithWhenBusy overrides the default of [ServeWhenBusy]. BusyParallel overrides no other default.
func WithWhenBusy(w WhenBusy) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.WhenBusy = w.proto() }
}

// Replacing regenerates or edits a call of the same conversation. That call and the later
// ones are cancelled and leave the conversation.
func Replacing(callID string) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.Replaces = callID }
}

// LastSeen names the last call that the user has seen, for a call with [Replacing]. If the
// conversation has a later one that is no reminder, the error is CodeConversationChanged.
func LastSeen(callID string) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.LastSeen = callID }
}

// Priority orders queued calls. A user's priority orders only that user's calls.
type Priority string

// The priorities, in rising order. The zero value means PriorityNormal.
const (
	PriorityXLow    Priority = "xlow"
	PriorityLow     Priority = "low"
	PriorityNormal  Priority = "normal"
	PriorityHigh    Priority = "high"
	PriorityPreempt Priority = "preempt"
)

// WithCallPriority sets the call's priority.
func WithCallPriority(p Priority) CallOption {
	return func(r *aetherv1.CreateTaskRequest) {
		r.Priority = aetherv1.TaskPriority(enumOf(aetherv1.TaskPriority_value, "TASK_PRIORITY_", string(p)))
	}
}

// WithTraceparent sets the call's W3C trace context. A call that a handler makes inherits
// that of the handler's call otherwise.
func WithTraceparent(traceparent string) CallOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.Traceparent = traceparent }
}

type endUserKey struct{}

// WithEndUser returns a context in which a service acts for one of the people behind it.
// Call, Attach, Questions and the conversation methods of [Client] then see only that
// person's calls, and so do the values that they return. It gives no rights. These methods
// reject an empty id.
func WithEndUser(ctx context.Context, id string) context.Context {
	return context.WithValue(ctx, endUserKey{}, id)
}

// endUserOf returns the id of [WithEndUser], or "" if there is none.
func endUserOf(ctx context.Context) (string, *Error) {
	id, set := ctx.Value(endUserKey{}).(string)
	if set && id == "" { // it would give every anonymous visitor the service's own calls
		return "", refused(CodeInvalidArgument, "the end user is empty")
	}
	return id, checkText("the end user", id, maxTaskText)
}

const maxAttempts = 100

// Call asks an agent (ag), a unique task (tu) or a pool (tb), and returns when the
// gateway has stored the call. The call waits for an offline target, and launches it
// if its implementation is registered. The end of ctx does not cancel a stored call;
// [Answer.Cancel] does.
//
// If ctx comes from a running [CallHandler] of this client, the call is linked to the
// handler's call. It inherits the user and the trace context, and may borrow the handler's
// slot. It still has a lifetime of its own, unlike a child of [Call.Call].
//
// Call waits for a connection and retries idempotently until ctx ends.
func (c *Client) Call(ctx context.Context, to, text string, opts ...CallOption) (*Answer, error) {
	r, e := c.newCallRequest(ctx, to, text, opts)
	if e != nil {
		return nil, e
	}
	call := r.GetCall()
	if call.GetParent() != nil {
		return nil, refused(CodeInvalidArgument, "Detached and AfterEnd are options of Call.Call, not of Client.Call")
	}
	// After the handler's end the gateway makes no link, but it needs the parent to keep users with one context id apart.
	parent := c.handlerCall(ctx)
	if parent != nil && (r.GetContextId() != "" || !isClosed(parent.turn.handled)) {
		call.Parent = &aetherv1.CallParent{TaskId: parent.ID, Turn: parent.out.turn}
	}
	r.IdempotencyKey = cmp.Or(r.GetIdempotencyKey(), newMessageID()) // rising keys are cheaper to index
	done, err := c.spillRequest(ctx, r, "")
	if err != nil {
		return nil, err
	}
	defer done()
	return c.createCall(ctx, r)
}

// newCallRequest applies and checks the options.
func (c *Client) newCallRequest(ctx context.Context, to, text string, opts []CallOption) (*aetherv1.CreateTaskRequest, *Error) {
	endUser, e := endUserOf(ctx)
	r := &aetherv1.CreateTaskRequest{Payload: []byte(text), Call: &aetherv1.CallRequest{EndUser: endUser}, Traceparent: TraceparentFromContext(ctx)}
	for _, opt := range opts {
		opt(r)
	}
	call := r.GetCall()
	if e := cmp.Or(
		e, checkText("the address", to, maxAddress), checkContent(call.GetMediaType(), r.GetPayload()), checkMap("the metadata", r.GetMetadata()),
		checkText("the context id", r.GetContextId(), maxTaskText), checkText("the key", r.GetIdempotencyKey(), maxTaskText),
		checkText("the replaced call", call.GetReplaces(), maxID), checkText("the traceparent", call.GetTraceparent(), maxTaskText),
		checkText("the last seen call", call.GetLastSeen(), maxID), checkWhenBusy(call.GetWhenBusy()),
	); e != nil {
		return nil, e
	}
	switch part := strings.Split(to, "::"); {
	case call.GetDeadlineMs() < 0:
		return nil, refused(CodeInvalidArgument, "the deadline must be positive")
	case r.GetPriority() < 0:
		return nil, refused(CodeInvalidArgument, "the priority must be xlow, low, normal, high or preempt")
	case len(part) == 3 && part[0] == "tb":
		r.AssignmentMode, r.Workspace, r.TargetImplementation = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, part[1], part[2]
	case len(part) == 4 && (part[0] == "ag" || part[0] == "tu"):
		r.AssignmentMode, r.Workspace, r.TargetAgentId = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, part[1], to
	default:
		return nil, refused(CodeInvalidArgument, "a call goes to an address such as ag::workspace::implementation::specifier or tb::workspace::implementation, not %q", to)
	}
	return r, nil
}

func (c *Client) createCall(ctx context.Context, r *aetherv1.CreateTaskRequest) (*Answer, error) {
	live := r.GetCall().GetSubscribe().GetLive()
	var early *feed
	frame, err := c.persist(ctx, query{
		frame: func(id string) *aetherv1.UpstreamMessage {
			r.RequestId = id
			return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: r}}
		},
		rejection: func(f *aetherv1.DownstreamMessage) *Error {
			answer := f.GetCreateTask()
			return rejectionOf(answer.GetSuccess(), answer.GetErrorCode()+": "+answer.GetErrorMessage())
		},
		trying: func(l *link) {
			c.feeds.close(early)
			early = c.feeds.openEarly(l, r.GetCall(), live)
		},
		idempotent: true, concurrent: true,
	})
	if err != nil {
		c.feeds.cancel(early)
		return nil, err
	}
	a := &Answer{ID: frame.GetCreateTask().GetTaskId(), c: c, live: live, endUser: r.GetCall().GetEndUser()}
	if frame.GetCreateTask().GetSubscribed() {
		a.keep(early)
	} else {
		c.feeds.close(early)
	}
	return a, nil
}
