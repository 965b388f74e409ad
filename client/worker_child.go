package client

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/client/internal/journal"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Detached lets a child of [Call.Call] outlive its parent. It does not inherit the deadline.
func Detached() CallOption {
	return func(r *aetherv1.CreateTaskRequest) {
		r.Call.Parent = &aetherv1.CallParent{Link: aetherv1.CallParent_LINK_DETACHED, AfterEnd: r.GetCall().GetParent().GetAfterEnd()}
	}
}

// AfterEnd makes a child of [Call.Call] the clean-up of its parent, which runs no more code once it is
// cancelled. The child is [Detached]. It starts when its parent has ended, and sees [Call.ParentStatus]. The
// parent can cancel it, but not read it.
func AfterEnd() CallOption {
	return func(r *aetherv1.CreateTaskRequest) {
		r.Call.Parent = &aetherv1.CallParent{Link: aetherv1.CallParent_LINK_DETACHED, AfterEnd: true}
	}
}

// Call makes a child call, with the options of [Client.Call]. The gateway cancels the child when this
// call ends for good, unless it is [Detached]. The child inherits the user, the deadline and the
// trace context. While the handler reads the answer, a descendant may run in its slot.
//
// When the handler runs again, its nth call with the same target and content returns the nth such
// child. A resumable handler finds a child with [WithCallKey] even if the request has changed. A new attempt
// makes the failed and cancelled children again, under the rule of [RunStep]. CodeCallLimit: the tree is too
// deep or too large.
//
// A child must be in its parent's workspace. If a detached child asks a question, the root's caller finds it with
// [Client.Questions].
//
// Only operators, the child's worker and its parent's worker can read a child. After the parent's end, a detached
// child belongs to the parent's pool. A child commits its own state, even if its parent later fails.
//
// A waiting parent keeps its slot if the context that reads the child has a deadline, or if it has an operation in
// a goroutine other than those of [All] and [First].
func (call *Call) Call(ctx context.Context, to, text string, opts ...CallOption) (*Answer, error) {
	return call.callChild(ctx, to, text, false, opts)
}

// Relay makes a child call (see [Call.Call]), and copies its output into this call's while the handler reads
// the answer. If the child starts again, its earlier output is withdrawn. When the handler returns
// nil, the client reads the rest of each relayed child that is not detached, and the attempt fails
// if such a child does.
func (call *Call) Relay(ctx context.Context, to, text string, opts ...CallOption) (*Answer, error) {
	return call.callChild(ctx, to, text, true, opts)
}

func (call *Call) callChild(ctx context.Context, to, text string, relay bool, opts []CallOption) (*Answer, error) {
	if e := call.outsideStep(ctx, "a child call"); e != nil {
		return nil, e
	}
	r, e := call.c.newCallRequest(ctx, to, text, opts)
	if e != nil {
		return nil, e
	}
	if err := call.turn.over(); err != nil {
		return nil, err
	}
	parent := cmp.Or(r.GetCall().GetParent(), &aetherv1.CallParent{Link: aetherv1.CallParent_LINK_CHILD})
	parent.TaskId, parent.Turn, r.Call.Parent = call.ID, call.Turn(), parent
	if relay && parent.GetAfterEnd() {
		return nil, refused(CodeInvalidArgument, "a child with AfterEnd starts too late to be relayed")
	}
	live := r.GetCall().GetSubscribe().GetLive() && !relay // a replay finds relayed events by their seq
	ch := &child{parent: call, to: to, latest: new(atomic.Value), relays: relay, afterEnd: parent.GetAfterEnd()}
	create := ch.createUnordered
	if call.turn.resumption.ordered() {
		create = ch.createInOrder
	}
	err := create(ctx, r)
	if err != nil {
		return nil, err
	}
	ch.latest.CompareAndSwap(nil, ch.source)
	a := &Answer{ID: ch.current(), c: call.c, endUser: r.GetCall().GetEndUser(), live: live, child: ch}
	if relay && parent.GetLink() == aetherv1.CallParent_LINK_CHILD {
		ch.delivered.Store(&childPosition{source: ch.source})
		call.turn.children.addRelay(a)
	}
	return a, nil
}

// child is a call that a handler has made with [Call.Call] or [Call.Relay].
type child struct {
	parent           *Call
	to               string
	creation         string        // the id of that operation; empty without an order
	latest           *atomic.Value // see current
	relays, afterEnd bool
	settled          atomic.Bool // the handler has read its end, or has cancelled it

	// delivered is where finishRelays continues. A goroutine of the handler may still read at that time.
	delivered atomic.Pointer[childPosition]

	// These belong to the reader of the answer.
	source string // the call whose events it has got
	behind bool   // the child may have events from before this run
	asked  []byte // the data of the child's last question
}

// current returns the call that has the child's next events. A new attempt may replace the child, and a strict
// run does so when the handler already has the answer.
func (ch *child) current() string { return ch.latest.Load().(string) }

// currentID returns the call to which the answer's requests go.
func (a *Answer) currentID() string {
	if a.child != nil {
		return a.child.current()
	}
	return a.ID
}

type childPosition struct {
	source string
	seq    uint64
}

// contentName is equal for requests with the same target and content, although each upload has a new id.
func (ch *child) contentName(r *aetherv1.CreateTaskRequest) string {
	parts := [][]byte{[]byte(ch.to), []byte(r.GetCall().GetMediaType()), r.GetPayload()}
	for _, file := range r.GetCall().GetFiles() {
		parts = append(parts, file.GetSha256(), []byte(file.GetName()), []byte(file.GetMediaType()))
	}
	return journal.Digest(parts...)
}

func (ch *child) createUnordered(ctx context.Context, r *aetherv1.CreateTaskRequest) (err error) {
	all, content := &ch.parent.turn.children, ch.contentName(r)
	ordinal := all.takeOrdinal(content)
	ch.source, err = ch.create(ctx, r, ordinal)
	if err != nil {
		all.returnOrdinal(content, ordinal)
	}
	return err
}

func (ch *child) createInOrder(ctx context.Context, r *aetherv1.CreateTaskRequest) error {
	run := ch.parent.turn.resumption
	op := &journal.Operation{Type: journal.Child, Name: ch.contentName(r), Key: r.GetIdempotencyKey()}
	op.Load = func(result *journal.Result) error {
		if op.Stale && !result.GetFailed() { // the gateway retries or replaces a child that has failed
			run.OnceFit(func() {
				successor, err := ch.create(run.workerCtx, r, uint32(op.Number))
				if err == nil { // otherwise the handler reads the child as it is
					ch.latest.Store(successor)
				}
			})
		}
		return nil
	}
	id, err := run.request(ctx, op, func(ctx context.Context) ([]byte, error) {
		id, err := ch.create(ctx, r, uint32(op.Number))
		return []byte(id), err
	})
	ch.source, ch.creation, ch.behind = string(id), op.ID, !op.New
	return err
}

func (ch *child) create(ctx context.Context, r *aetherv1.CreateTaskRequest, ordinal uint32) (id string, err error) {
	c := ch.parent.c
	r.Call.Parent.Ordinal = ordinal
	done, err := c.spillRequest(ctx, r, ch.parent.ID)
	if err != nil {
		return "", err
	}
	defer done()
	a, err := c.createCall(ctx, r)
	if err != nil {
		return "", err
	}
	return a.ID, nil
}

// change cancels a call or replies to it, and does that once for a resumable parent. ch may be nil.
func (ch *child) change(ctx context.Context, kind journal.Type, send func(context.Context) error) error {
	if ch == nil {
		return send(ctx)
	}
	return ch.request(ctx, &journal.Operation{Type: kind, Name: ch.creation}, send)
}

// request sends a request about a child. Outside steps, a parent with an order records it as op, so that a replay
// does not send it again. Only then does op get an id. ch may be nil.
func (ch *child) request(ctx context.Context, op *journal.Operation, send func(context.Context) error) error {
	if ch == nil || !ch.parent.turn.resumption.ordered() || ch.parent.currentStep(ctx) != nil {
		return send(ctx)
	}
	run := ch.parent.turn.resumption
	if run.ctx.Err() != nil && !ch.parent.Released() { // after a release, the next run still needs the child
		return send(ctx)
	}
	_, err := run.request(ctx, op, func(ctx context.Context) ([]byte, error) {
		return nil, send(ctx)
	})
	return err
}

// over returns why the handler may no longer act for its call, or nil. The gateway fences a turn
// only once it has the turn's last operation.
func (t *callTurn) over() error {
	switch {
	case t.resumption != nil && t.resumption.ctx.Err() != nil:
		return writeError(context.Cause(t.resumption.ctx))
	case isClosed(t.handled):
		return refused(CodeTurnEnded, "the handler has returned")
	}
	return nil
}

// children are the child calls of one run of a handler. The gateway bounds their number. It is
// safe for concurrent use.
type children struct {
	relaying chan struct{} // a lock, so that no second reader of a child overtakes its reset

	mu       sync.Mutex
	ordinals map[string][]bool // by target and content: the ordinals in use, if the call has no order
	relayed  []*Answer         // without the detached ones
}

// takeOrdinal returns the lowest ordinal that is not in use.
func (cs *children) takeOrdinal(content string) uint32 {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if cs.ordinals == nil {
		cs.ordinals = map[string][]bool{}
	}
	n := slices.Index(cs.ordinals[content], false)
	if n < 0 {
		n = len(cs.ordinals[content])
		cs.ordinals[content] = append(cs.ordinals[content], false)
	}
	cs.ordinals[content][n] = true
	return uint32(n)
}

// returnOrdinal frees the ordinal of a request that failed. The handler's next try then finds the
// child if the gateway did store it, and a replay that succeeds at once makes no second child.
func (cs *children) returnOrdinal(content string, n uint32) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.ordinals[content][n] = false
}

func (cs *children) addRelay(a *Answer) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	cs.relayed = append(cs.relayed, a)
}

// finishRelays copies the output that the handler has not read.
func (cs *children) finishRelays(ctx context.Context) error {
	cs.mu.Lock()
	relayed := cs.relayed
	cs.mu.Unlock()
	for _, a := range relayed {
		// A key can return one call several times.
		if slices.ContainsFunc(relayed, func(same *Answer) bool { return same.currentID() == a.currentID() && same.child.settled.Load() }) {
			continue
		}
		from := a.child.delivered.Load()
		rest := &child{
			parent: a.child.parent, to: a.child.to, creation: a.child.creation, latest: a.child.latest, relays: true, source: from.source,
		}
		for _, err := range (&Answer{ID: a.currentID(), c: a.c, endUser: a.endUser, child: rest, seq: from.seq}).Events(ctx) {
			if err != nil {
				return err
			}
		}
	}
	return nil
}
