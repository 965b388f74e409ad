package dispatch_test

import (
	"context"
	"maps"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// traffic counts things by name. As a sink it counts the kinds of events.
type traffic struct {
	mu sync.Mutex
	n  map[string]int
}

func (x *traffic) add(name string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.n == nil {
		x.n = map[string]int{}
	}
	x.n[name]++
}

// take returns the counts since its last call, once the gateways are idle.
func (x *traffic) take() (n map[string]int) {
	synctest.Wait()
	x.mu.Lock()
	defer x.mu.Unlock()
	n, x.n = x.n, nil
	return n
}

func (x *traffic) want(t *testing.T, want map[string]int) {
	t.Helper()
	if got := x.take(); !maps.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func (x *traffic) Ready() bool { return true }

func (x *traffic) Send(b *aetherv1.TaskEventBatch) {
	for _, e := range b.GetEvents() {
		x.add(e.GetKind().String())
	}
}

type tappedTasks = store.Tasks

// tap counts a gateway's uses of the store for single tasks, and the notices that it gets.
type tap struct {
	tappedTasks
	dispatch.Presence
	queries, notices *traffic
}

func (p tap) Listen(kind string, f func(presence.Notice)) func() {
	return p.Presence.Listen(kind, func(n presence.Notice) {
		p.notices.add(p.Self().ID)
		f(n)
	})
}

func (p tap) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	p.queries.add("write")
	return p.tappedTasks.SaveTasks(ctx, writes)
}

func (p tap) Task(ctx context.Context, id string) (store.Task, bool, error) {
	p.queries.add("task")
	return p.tappedTasks.Task(ctx, id)
}

func (p tap) TaskPayload(ctx context.Context, id string) ([]byte, error) {
	p.queries.add("payload")
	return p.tappedTasks.TaskPayload(ctx, id)
}

func (p tap) LastTaskEvent(ctx context.Context, id string, kind store.TaskEventKind) (store.TaskEvent, bool, error) {
	p.queries.add("last event")
	return p.tappedTasks.LastTaskEvent(ctx, id, kind)
}

func (p tap) ReadTaskEvents(ctx context.Context, cursors []store.TaskCursor, limit, maxBytes int) ([]store.TaskEventPage, error) {
	p.queries.add("events")
	return p.tappedTasks.ReadTaskEvents(ctx, cursors, limit, maxBytes)
}

// spreadCall is a running call with its live caller on the gateway "home", and its worker on "work".
type spreadCall struct {
	queries, notices, read traffic
	third                  *tasktest.Node
	caller, worker         *tasktest.Session
	frames                 chan *aetherv1.DownstreamMessage // to the worker
	cluster                *tasktest.Cluster
	id                     string
}

func newSpreadCall(t *testing.T) *spreadCall {
	x, c := &spreadCall{frames: make(chan *aetherv1.DownstreamMessage, 8)}, tasktest.NewCluster(t)
	x.cluster = c
	c.Configure = func(o *task.Options) {
		p := tap{o.Store, o.Presence, &x.queries, &x.notices}
		o.Store, o.Presence = p, p
	}
	x.caller, x.worker, x.third = c.Start("home", 0).Connect("ag::w::boss::1"), c.Start("work", 0).NewSession("ag::w::bot::1"), c.Start("third", 0)
	x.worker.Worker.Instance, x.worker.Worker.Notify = "process", func(m *aetherv1.DownstreamMessage) { x.frames <- m }
	if x.worker.Begin("") != nil || x.worker.Node.Tasks.Turns.ServeCalls(&x.worker.Caller, &aetherv1.ServeCalls{Concurrency: 1}) != nil {
		t.Fatal("the worker does not serve")
	}
	time.Sleep(5500 * time.Millisecond) // a new gateway sends to all
	x.begin(t, "")
	return x
}

// begin makes a call, which the worker claims at once.
func (x *spreadCall) begin(t *testing.T, key string) {
	x.queries.take()
	x.notices.take()
	created := make(chan string)
	go func() { created <- x.create(t, key) }()
	a := x.worker.Next()
	x.id = a.GetTaskId()
	x.operate(t, aetherv1.TaskOperation_OP_TYPE_CLAIM)
	if <-created != x.id || string(a.GetPayload()) != "hi" {
		t.Fatal("the worker got", a)
	}
	x.subscribe(t, x.caller.Node, &x.read, true)
}

func (x *spreadCall) create(t *testing.T, key string) string {
	created, err := x.caller.Node.Tasks.Creation.CreateFor(t.Context(), &x.caller.Caller, &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: x.worker.Identity,
		Call: &aetherv1.CallRequest{}, Payload: []byte("hi"), IdempotencyKey: key,
	})
	if err != nil {
		t.Error(err)
	}
	return created.GetTaskId()
}

func (x *spreadCall) subscribe(t *testing.T, n *tasktest.Node, to *traffic, live bool) {
	t.Helper()
	if _, err := n.Tasks.Queries.SubscribeEvents(t.Context(), &x.caller.Caller, &aetherv1.SubscribeTaskEvents{SubscriptionId: "1", TaskId: x.id, Live: live}, to); err != nil {
		t.Fatal(err)
	}
	to.want(t, map[string]int{"KIND_STATUS": 2})
}

func (x *spreadCall) operate(t *testing.T, op aetherv1.TaskOperation_OpType, events ...*aetherv1.StoredEvent) {
	t.Helper()
	if r := x.worker.Node.Tasks.Turns.Operate(t.Context(), &x.worker.Caller, &aetherv1.TaskOperation{Op: op, TaskId: x.id, Turn: 1, Events: events}); !r.GetSuccess() {
		t.Fatal(r.GetError())
	}
}

func TestCallAcrossGatewaysReadsNothingAndSparesAThird(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		x := newSpreadCall(t)
		x.worker.Node.Tasks.Turns.Show(x.worker.Session, &aetherv1.LiveOutput{Pieces: []*aetherv1.LivePiece{{TaskId: x.id, Turn: 1, Event: 1, Text: []byte("a")}}})
		x.read.want(t, map[string]int{"KIND_TEXT": 1})
		x.operate(t, aetherv1.TaskOperation_OP_TYPE_COMPLETE, &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte("a")})
		x.read.want(t, map[string]int{"KIND_STATUS": 1})
		x.queries.want(t, map[string]int{"write": 4})
		x.notices.want(t, map[string]int{"home": 4})

		x.begin(t, "key") // with a key, as from every SDK, the worker's gateway stores the call
		x.operate(t, aetherv1.TaskOperation_OP_TYPE_COMPLETE)
		x.queries.want(t, map[string]int{"write": 2})
		x.notices.want(t, map[string]int{"home": 2})
	})
}

func TestThirdGatewayReadsFollowsAndCancelsWithoutAPoll(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		x, third := newSpreadCall(t), &traffic{}
		x.worker.Node.Tasks.Turns.Audience(&x.worker.Caller, x.id)
		x.subscribe(t, x.third, third, false)
		if len(x.frames) != 1 || (<-x.frames).GetReaderJoined() == nil {
			t.Error("the worker did not learn of the reader")
		}
		text := []*aetherv1.StoredEvent{{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte("a")}}
		if _, err := x.worker.Node.Tasks.Turns.Append(t.Context(), &x.worker.Caller, &aetherv1.AppendTaskEvents{TaskId: x.id, Turn: 1, Events: text}); err != nil {
			t.Fatal(err)
		}
		third.want(t, map[string]int{"KIND_TEXT": 1})

		x.third.Tasks.Queries.Forget(x.caller.Session)
		time.Sleep(10 * time.Second) // its watch expires
		follow := &aetherv1.TaskSubscriptionOperation{Op: aetherv1.TaskSubscriptionOperation_OP_TYPE_SUBSCRIBE, TaskId: x.id}
		x.third.Tasks.Queries.Subscribe(t.Context(), &x.caller.Caller, follow, func(*aetherv1.TaskEvent) { third.add("transition") })
		x.caller.Node.Tasks.Turns.Operate(t.Context(), &x.caller.Caller, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: x.id})
		third.want(t, map[string]int{"transition": 1})
		if len(x.frames) != 1 || (<-x.frames).GetTurnEnded() == nil {
			t.Error("the worker did not learn of the cancellation")
		}
	})
}

func TestDelegatedCallWithoutAResponseIsCreatedOnce(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		x := newSpreadCall(t)
		x.operate(t, aetherv1.TaskOperation_OP_TYPE_COMPLETE)
		created := make(chan string)
		go func() { created <- x.create(t, "key") }()
		x.id = x.worker.Next().GetTaskId()
		x.cluster.NoticesLost.Store(true)
		x.operate(t, aetherv1.TaskOperation_OP_TYPE_CLAIM)
		if id := <-created; id != x.id {
			t.Errorf("the caller has %s, and the worker %s", id, x.id)
		}
		x.cluster.NoticesLost.Store(false)
		x.operate(t, aetherv1.TaskOperation_OP_TYPE_COMPLETE)
		x.worker.WantNone(time.Minute)
	})
}
