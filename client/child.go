package client

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Detached lets a child of [Call.Call] outlive its parent. It does not inherit the deadline.
func Detached() CallOption {
	return func(r *aetherv1.CreateTaskRequest) {
		r.Call.Parent = &aetherv1.CallParent{Link: aetherv1.CallParent_LINK_DETACHED}
	}
}

// Call makes a child call, with the options of [Client.Call]. The gateway cancels the child when this
// call ends for good, unless it is [Detached]. The child inherits the user, the deadline and the
// trace context. While the handler reads the answer, a descendant may run in its slot.
//
// When the handler runs again, its nth call with the same target and content returns the nth such
// child. A new attempt makes the failed and cancelled children again. CodeCallLimit: the tree is too
// deep or too large.
func (call *Call) Call(ctx context.Context, to, text string, opts ...CallOption) (*Answer, error) {
	return call.callChild(ctx, to, text, false, opts)
}

// Relay is [Call.Call], and also copies the child's output into this call's while the handler reads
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
	link := aetherv1.CallParent_LINK_CHILD
	if r.GetCall().GetParent() != nil {
		link = aetherv1.CallParent_LINK_DETACHED
	}
	done, err := call.c.spillRequest(ctx, r, call.ID)
	if err != nil {
		return nil, err
	}
	defer done()
	all := &call.turn.children
	content := digest([]byte(to), []byte(r.GetCall().GetMediaType()), r.GetPayload(), fingerprint(r.GetCall().GetFiles()))
	ordinal := all.takeOrdinal(content)
	r.Call.Parent = &aetherv1.CallParent{TaskId: call.ID, Turn: call.out.turn, Link: link, Ordinal: ordinal}
	a, err := call.c.createCall(ctx, r, extensionApps)
	if err != nil {
		all.returnOrdinal(content, ordinal)
		return nil, err
	}
	a.child = &child{parent: call, id: a.ID, to: to, detached: link == aetherv1.CallParent_LINK_DETACHED}
	if relay {
		a.child, a.live = all.relay(a.child), false // a replay finds relayed events by their seq
	}
	return a, nil
}

// over returns why the handler may no longer act for its call, or nil. The gateway fences a turn
// only once it has the turn's last operation.
func (t *callTurn) over() error {
	switch {
	case t.replay != nil && t.replay.ctx.Err() != nil:
		return writeError(context.Cause(t.replay.ctx))
	case isClosed(t.handled):
		return refused(CodeTurnEnded, "the handler has returned")
	}
	return nil
}

// children are the child calls of one run of a handler. The gateway bounds their number. The zero
// value is ready, and it is safe for concurrent use.
type children struct {
	mu       sync.Mutex
	ordinals map[string][]bool // by target and content: the ordinals in use
	relayed  []*child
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

// relay starts to relay a child. If a key has returned that call before, it returns the earlier child.
func (cs *children) relay(ch *child) *child {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if i := slices.IndexFunc(cs.relayed, func(other *child) bool { return other.id == ch.id }); i >= 0 {
		return cs.relayed[i]
	}
	var copied uint64
	if r := ch.parent.turn.replay; r != nil {
		copied = r.relayed[ch.id]
	}
	ch.copied = make(chan uint64, 1)
	ch.copied <- copied
	cs.relayed = append(cs.relayed, ch)
	return ch
}

// finishRelays copies the output that the handler has not read.
func (cs *children) finishRelays(ctx context.Context) error {
	cs.mu.Lock()
	relayed := cs.relayed
	cs.mu.Unlock()
	for _, ch := range relayed {
		if ch.detached || ch.settled.Load() {
			continue
		}
		rest := &Answer{ID: ch.id, c: ch.parent.c, child: ch, seq: <-ch.copied}
		ch.copied <- rest.seq
		for _, err := range rest.Events(ctx) {
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// child is a call that a handler has made with [Call.Call] or [Call.Relay].
type child struct {
	parent   *Call
	id, to   string
	detached bool
	// copied holds the seq of the last event that was relayed, and is the lock of the relay. It is nil
	// if the child is not relayed.
	copied  chan uint64
	settled atomic.Bool // the handler has read its end, or has cancelled it
}

// read is [Answer.readEvents] for a child. It relays the output, and passes a question up.
func (ch *child) read(ctx context.Context, a *Answer, after uint64, yield func(AnswerEvent) bool) (*aetherv1.StoredEvent, error) {
	r := ch.parent.turn.replay
	if ch.parent.outsideStep(ctx, "") != nil { // a release would wait for this very step
		r = nil
	}
	if r != nil {
		defer r.read(ctx, ch.id)()
	}
	var relayErr error
	last, err := a.readEvents(ctx, after, func(e AnswerEvent) bool {
		relayErr = ch.relay(e)
		return relayErr == nil && yield(e)
	})
	switch status := statusOf(last.GetStatus()); {
	case relayErr != nil:
		return nil, relayErr
	case err != nil && r != nil && r.ctx.Err() != nil:
		return nil, r.interrupted(ctx)
	case status.Over():
		ch.settled.Store(true)
	case r != nil && status == TaskWaitingInput && !last.GetPaused():
		_, err = r.wait(ctx, waitFor(string(last.GetData()), &aetherv1.WaitSpec{
			Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, ChildId: ch.id, ChildQuestion: last.GetSeq(),
		}))
	}
	return last, err
}

// relay copies an event into the parent's output, unless an earlier run or reader has.
func (ch *child) relay(e AnswerEvent) (err error) {
	if ch.copied == nil {
		return nil
	}
	copied := <-ch.copied
	defer func() { ch.copied <- copied }()
	if e.Seq <= copied {
		return nil
	}
	out := ch.parent.out
	event := &aetherv1.StoredEvent{Name: e.Name, MediaType: e.MediaType, Data: slices.Clone(e.Data), ChildId: ch.id, ChildSeq: e.Seq, OriginSeq: e.OriginSeq}
	switch e.Kind {
	case EventText:
		event.Kind = aetherv1.StoredEvent_KIND_TEXT
		err = out.relay(event)
	case EventData:
		event.Kind = aetherv1.StoredEvent_KIND_DATA
		event.Files = refsOf(e.Files...)
		if e.DataFile != nil {
			event.Files = refsOf(e.DataFile)
			event.Files[0].Content = true
		}
		if len(event.Files) > 0 {
			event.MediaType, event.Data = "", nil
		}
		err = out.relay(event)
	case EventReset:
		err = out.void(ch.parent.turn.ctx, "", ch.id)
	}
	if err == nil {
		copied = e.Seq
	}
	return err
}
