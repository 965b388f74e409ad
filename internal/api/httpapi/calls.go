package httpapi

import (
	"context"
	"maps"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/conversation"
	"github.com/aether-gateway/gateway/internal/task/query"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// forStore returns the context of one operation on the store. A caller that hangs up does not
// interrupt it, because that could delay a stored call and would be logged as a failure of the store.
func forStore(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithoutCancel(ctx), 10*time.Second)
}

// Call is a call with its output so far.
type Call = query.Snapshot

// Request is a new call.
type Request struct {
	To address.Address
	// Type is the task's type, and Key its idempotency key. Both may be empty, like ContextID.
	Type, ContextID, Key string
	// MediaType is that of Data; empty means text.
	MediaType string
	Data      []byte
	Files     []File
	Metadata  map[string]string

	// The zero value of each option is the agent's or the gateway's default.
	Attempts int32
	Deadline time.Duration
	WhenBusy aetherv1.WhenBusy
	Priority aetherv1.TaskPriority
	Replaces string
	LastSeen string
	// Label lets [Caller.Find] find the call.
	Label string
	// History has the earlier messages of a call without a ContextID, oldest first.
	History []conversation.Exchange
}

// Input is a caller's further message to a call.
type Input struct {
	// Key makes the input idempotent; at most 128 bytes. It may be empty.
	Key             string
	Name, MediaType string
	Data            []byte
	Files           []File
	// Interject also accepts the input while the call is queued or running. Unread marks it in that case.
	Interject, Unread bool
	// Question is the id of the question that the input answers; 0 means the open one.
	Question uint64
	// QuestionToken is the token of that question. It may be empty.
	QuestionToken string
}

// asError keeps a nil error nil.
func asError(err *wireerr.Error) error {
	if err == nil {
		return nil
	}
	return err
}

// Start makes a call and returns its id. The target must have a card.
func (c *Caller) Start(ctx context.Context, r Request) (id string, err error) {
	e, err := c.knownCard(ctx, r.To)
	if err != nil {
		return "", err
	}
	if e.Card.GetProtocol() == aetherv1.AgentCard_PROTOCOL_MCP {
		return "", wireerr.New(wireerr.InvalidArgument, "%s is an MCP server, which takes no calls; its URL is %s", r.To, c.s.Cards.URL(&e))
	}
	r.Attempts = int32(e.Card.GetMaxAttempts())
	return c.Create(ctx, r)
}

// Create makes a call as an SDK does, and returns its id. The target needs no card.
func (c *Caller) Create(ctx context.Context, r Request) (id string, err error) {
	err = c.withRequest(ctx, r, func(ctx context.Context, create *aetherv1.CreateTaskRequest) error {
		maps.Copy(create.Metadata, c.Trace)
		created, rejected := c.s.Tasks.Creation.CreateWithHistory(ctx, c.task, create, r.History)
		id = created.GetTaskId()
		if len(r.History) == 0 { // otherwise the stored payload is longer
			c.noteStarted(id, create)
		}
		return asError(rejected)
	})
	return id, err
}

// withRequest uploads the files of a request, and passes its wire form to use, with a context for the store.
func (c *Caller) withRequest(ctx context.Context, r Request, use func(context.Context, *aetherv1.CreateTaskRequest) error) error {
	if c.lossyBody && strings.Contains(r.ContextID, "\ufffd") { // different ids would share one conversation
		return wireerr.InvalidField("context_id", "it is not valid Unicode")
	}
	create := &aetherv1.CreateTaskRequest{
		TaskType: r.Type, Workspace: r.To.Workspace(), ContextId: r.ContextID, IdempotencyKey: r.Key, Metadata: map[string]string{},
		SeparateLaunch: true, Priority: r.Priority, CorrelationId: r.Label,
	}
	maps.Copy(create.Metadata, r.Metadata)
	if r.To.Prefix() == address.PrefixTaskBroadcast {
		create.AssignmentMode, create.TargetImplementation = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, r.To.Implementation()
	} else {
		create.AssignmentMode, create.TargetAgentId = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, r.To.String()
	}
	if r.Attempts > 0 {
		create.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: r.Attempts}
	}
	content := &aetherv1.StoredEvent{MediaType: r.MediaType, Data: r.Data}
	return c.withFiles(ctx, content, r.Files, func() error {
		ctx, cancel := forStore(ctx)
		defer cancel()
		create.Payload = content.GetData()
		create.Call = &aetherv1.CallRequest{
			MediaType: content.GetMediaType(), Files: content.GetFiles(), DeadlineMs: r.Deadline.Milliseconds(), WhenBusy: r.WhenBusy,
			Replaces: r.Replaces, LastSeen: r.LastSeen,
		}
		return use(ctx, create)
	})
}

// Outline returns a call of the route's workspace without its request and events. Another
// principal's call is ERR_NOT_FOUND.
func (c *Caller) Outline(ctx context.Context, id string) (*Call, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	call, err := c.s.Tasks.Queries.Outline(ctx, c.task, id)
	if err == nil && call.Task.Workspace != c.workspace {
		return nil, wireerr.New(wireerr.NotFound, "there is no such task")
	}
	return call, asError(err)
}

// Find returns the outline of the caller's newest call that matches, or nil.
func (c *Caller) Find(ctx context.Context, q query.CallQuery) (*Call, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	call, err := c.s.Tasks.Queries.FindCall(ctx, c.task, c.workspace, q)
	return call, asError(err)
}

// Owns reports whether a call is the caller's own. An access rule can let it read others.
func (c *Caller) Owns(call *Call) bool { return c.s.Tasks.Access.Owns(c.task, &call.Task) }

// Now returns the gateway's time.
func (c *Caller) Now() time.Time { return c.s.Now() }

// listReserve is charged for a page of calls before its size is known, in bytes.
const listReserve = responseCopies * 2 << 20

// fill adds the request and the events to an outline, and returns their charge. It charges before it
// loads, so that concurrent requests cannot load more than the budget.
func (c *Caller) fill(ctx context.Context, call *Call) (int64, error) {
	last, _, err := c.s.Events.LastTaskEvent(ctx, call.Task.ID, "")
	if err != nil {
		return 0, errUnreadable(err)
	}
	reserved := responseCopies * (last.Bytes + call.Task.MessageBytes)
	if err := c.charge.hold(reserved); err != nil {
		return 0, err
	}
	if err := c.s.Tasks.Queries.Fill(ctx, call); err != nil {
		return 0, err
	}
	charged := c.charge.costOfCalls(call)
	if err := c.charge.hold(charged - reserved); err != nil {
		return 0, err
	}
	files, err := c.completeCalls(ctx, call)
	return charged + files, err
}

func errUnreadable(cause error) error {
	return wireerr.New(wireerr.Unavailable, "the task cannot be read now; retry").After(time.Second).Because(cause)
}

// Read returns a call with its request and its output so far. It is ERR_RATE_LIMITED while the
// caller's requests hold its share of the memory.
func (c *Caller) Read(ctx context.Context, id string) (*Call, error) {
	ctx, cancel := forStore(ctx)
	defer cancel()
	call, err := c.Outline(ctx, id)
	// A transition during the read would leave the state behind the events, so it is repeated.
	for tries := 3; err == nil; tries-- {
		var charged int64
		if charged, err = c.fill(ctx, call); err != nil {
			return nil, err
		}
		if call.Task.State.Over() || tries == 1 {
			return call, nil
		}
		before := call
		if call, err = c.Outline(ctx, id); err == nil && call.Task.Rev == before.Task.Rev {
			return before, nil
		}
		_ = c.charge.hold(-charged) // only growth can fail
	}
	return nil, err
}

// Cancel cancels a call. It is ERR_TURN_ENDED if the call has ended.
func (c *Caller) Cancel(ctx context.Context, id string) error {
	return c.CancelWithReason(ctx, id, "")
}

// CancelWithReason is [Caller.Cancel] for a cancellation that the caller may not have intended.
func (c *Caller) CancelWithReason(ctx context.Context, id, reason string) error {
	return c.operate(ctx, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: id, Reason: reason})
}

func (c *Caller) operate(ctx context.Context, op *aetherv1.TaskOperation) error {
	_, err := c.Outline(ctx, op.GetTaskId())
	if IsNotFound(err) && op.GetQuestion() != 0 {
		_, err = c.Approval(ctx, op.GetTaskId(), op.GetQuestion())
	}
	if err != nil {
		return err
	}
	ctx, cancel := forStore(ctx)
	defer cancel()
	rejected := c.s.Tasks.Turns.Apply(ctx, c.task, op)
	if rejected != nil && rejected.Code == wireerr.InvalidArgument {
		if call, err := c.Outline(ctx, op.GetTaskId()); err == nil && call.Task.State.Over() {
			return wireerr.New(wireerr.TurnEnded, "the task has ended: it is %s", call.Task.State)
		}
	}
	return asError(rejected)
}

// List returns a page of the caller's own calls to a target. It is limited like [Caller.Read].
func (c *Caller) List(ctx context.Context, f query.CallFilter) (page *query.CallPage, err error) {
	var worst int64
	if f.Events {
		worst = listReserve
	}
	err = c.charge.readUpTo(ctx, worst, func(ctx context.Context) (int64, error) {
		var rejected *wireerr.Error
		page, rejected = c.s.Tasks.Queries.Calls(ctx, c.task, f)
		if rejected != nil {
			return 0, rejected
		}
		return c.charge.costOfCalls(page.Calls...), nil
	})
	if err != nil {
		return nil, err
	}
	ctx, cancel := forStore(ctx)
	defer cancel()
	_, err = c.completeCalls(ctx, page.Calls...)
	return page, err
}
