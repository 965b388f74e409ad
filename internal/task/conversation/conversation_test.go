package conversation_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	chatAgent = "ag::w::bot::1"

	busyParallel  = aetherv1.WhenBusy_WHEN_BUSY_PARALLEL
	busyQueue     = aetherv1.WhenBusy_WHEN_BUSY_QUEUE
	busyInterrupt = aetherv1.WhenBusy_WHEN_BUSY_INTERRUPT
	busyReject    = aetherv1.WhenBusy_WHEN_BUSY_REJECT
)

// chat is two gateways, a caller that uses both, and an agent on the first.
type chat struct {
	*tasktest.Cluster
	t           *testing.T
	a, b        *tasktest.Node
	user, agent *tasktest.Session
	turns       map[string]uint64 // of the calls that the agent has claimed
}

func newChat(t *testing.T, configure ...func(*task.Options)) *chat {
	c := &chat{Cluster: tasktest.NewCluster(t), t: t, turns: map[string]uint64{}}
	if len(configure) > 0 {
		c.Configure = configure[0]
	}
	c.a, c.b = c.Start("a", 0), c.Start("b", 0)
	c.user = c.b.NewSession("ag::w::user::1")
	c.user.Apps = true
	return c
}

// servedChat returns a chat whose agent has a default.
func servedChat(t *testing.T, whenBusy aetherv1.WhenBusy) *chat {
	c := newChat(t)
	c.serve(&aetherv1.ServeCalls{Concurrency: 8, WhenBusy: whenBusy})
	return c
}

func (c *chat) serve(r *aetherv1.ServeCalls) {
	c.t.Helper()
	c.agent = c.a.NewSession(chatAgent)
	c.agent.Apps, c.agent.Worker.Instance = true, c.agent.Session
	if err := c.agent.Begin(""); err != nil {
		c.t.Fatal(err)
	}
	c.want(c.a.Tasks.Turns.ServeCalls(&c.agent.Caller, r), "")
	synctest.Wait()
}

func (c *chat) want(err *wireerr.Error, code wireerr.Code) {
	c.t.Helper()
	if err == nil && code != "" || err != nil && err.Code != code {
		c.t.Fatalf("the error is %v, want %q", err, code)
	}
}

// chatOption changes the request of a call.
type chatOption func(*aetherv1.CreateTaskRequest)

func whenBusy(w aetherv1.WhenBusy) chatOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.WhenBusy = w }
}

func replacing(id string) chatOption {
	return func(r *aetherv1.CreateTaskRequest) { r.Call.Replaces = id }
}

func inContext(id string) chatOption {
	return func(r *aetherv1.CreateTaskRequest) { r.ContextId = id }
}

func keyed(key string) chatOption {
	return func(r *aetherv1.CreateTaskRequest) { r.IdempotencyKey = key }
}

func toChatPool(r *aetherv1.CreateTaskRequest) {
	r.AssignmentMode, r.TargetAgentId, r.TargetImplementation = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, "", "bot"
}

// create makes a call in the conversation "trip".
func (c *chat) create(n *tasktest.Node, by *tasktest.Session, text string, options ...chatOption) (string, *wireerr.Error) {
	r := &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: chatAgent,
		Call: &aetherv1.CallRequest{}, Payload: []byte(text), ContextId: "trip",
	}
	for _, option := range options {
		option(r)
	}
	response, err := n.Tasks.Creation.CreateFor(c.t.Context(), &by.Caller, r)
	return response.GetTaskId(), err
}

func (c *chat) say(text string, options ...chatOption) string {
	c.t.Helper()
	id, err := c.create(c.b, c.user, text, options...)
	c.want(err, "")
	time.Sleep(time.Millisecond)
	return id
}

func (c *chat) sayFails(code wireerr.Code, options ...chatOption) {
	c.t.Helper()
	_, err := c.create(c.b, c.user, "rejected", options...)
	c.want(err, code)
}

// starts claims the assignments that have arrived, which must be those of these requests.
func (c *chat) starts(want ...string) {
	c.t.Helper()
	time.Sleep(50 * time.Millisecond) // far less than a sweep's interval
	var got []string
	for len(c.agent.Assignments) > 0 {
		a := <-c.agent.Assignments
		got, c.turns[a.GetTaskId()] = append(got, string(a.GetPayload())), a.GetTurn()
		c.work(a.GetTaskId(), &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM})
	}
	if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		c.t.Fatalf("the calls %q start, want %q", got, want)
	}
}

func (c *chat) operate(by *tasktest.Session, id string, op *aetherv1.TaskOperation) string {
	op.TaskId = id
	defer time.Sleep(time.Millisecond)
	return by.Node.Tasks.Turns.Operate(c.t.Context(), &by.Caller, op).GetError()
}

func (c *chat) must(by *tasktest.Session, id string, op *aetherv1.TaskOperation) {
	c.t.Helper()
	if err := c.operate(by, id, op); err != "" {
		c.t.Fatalf("%v: %s", op.GetOp(), err)
	}
}

func (c *chat) work(id string, op *aetherv1.TaskOperation, output ...string) {
	c.t.Helper()
	op.Turn = c.turns[id]
	for _, text := range output {
		op.Events = append(op.Events, &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_TEXT, Data: []byte(text)})
	}
	c.must(c.agent, id, op)
}

func (c *chat) complete(id string, output ...string) {
	c.t.Helper()
	c.work(id, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, output...)
}

func (c *chat) fail(id string, output ...string) {
	c.t.Helper()
	c.work(id, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL}, output...)
}

func (c *chat) ask(id, question string, output ...string) {
	c.t.Helper()
	spec := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT}
	if c.stored(id).Replay.Resumable {
		spec.Key = question
	}
	c.work(id, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: question, WaitSpec: spec}, output...)
}

func (c *chat) reply(id string) {
	c.t.Helper()
	input := &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, Data: []byte("yes")}
	c.must(c.user, id, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RESUME, Events: []*aetherv1.StoredEvent{input}})
}

func (c *chat) retry(id string) string {
	return c.operate(c.user, id, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RETRY})
}

// stored returns a call, or the zero task if it does not exist.
func (c *chat) stored(id string) store.Task {
	c.t.Helper()
	t, _, err := c.Store.Task(c.t.Context(), id)
	if err != nil {
		c.t.Fatal(err)
	}
	return t
}

// wantState checks the state of calls; "" means that they do not exist.
func (c *chat) wantState(want store.TaskState, ids ...string) {
	c.t.Helper()
	for _, id := range ids {
		if got := c.stored(id); got.State != want {
			c.t.Fatalf("a call is %q (%s), want %q", got.State, got.Reason, want)
		}
	}
}

// wantEntries checks a conversation, oldest call first, in pages of two. A call is "request STATUS events".
func (c *chat) wantEntries(by *tasktest.Session, q *aetherv1.ConversationQuery, want ...string) {
	c.t.Helper()
	var got []string
	for q.Limit = 2; ; {
		page, err := by.Node.Tasks.Queries.Conversation(c.t.Context(), &by.Caller, q)
		c.want(err, "")
		for _, e := range page.GetEntries() {
			parts := []string{string(e.GetRequest().GetData()), strings.TrimPrefix(e.GetTask().GetStatus().String(), "TASK_STATUS_")}
			for _, event := range e.GetEvents() {
				parts = append(parts, string(event.GetData()))
			}
			got = append(got, strings.Join(parts, " "))
		}
		if q.PageToken = page.GetNextPageToken(); q.GetPageToken() == "" {
			break
		}
	}
	if slices.Reverse(got); !slices.Equal(got, want) {
		c.t.Fatalf("the conversation is %q, want %q", got, want)
	}
}

func (c *chat) wantHistory(id string, want ...string) {
	c.t.Helper()
	c.wantEntries(c.agent, &aetherv1.ConversationQuery{TaskId: id}, want...)
}

func (c *chat) wantTrip(want ...string) {
	c.t.Helper()
	c.wantEntries(c.user, &aetherv1.ConversationQuery{ContextId: "trip"}, want...)
}

// wantList checks the caller's conversations, in pages of two. Each is "context|title|target|question".
func (c *chat) wantList(want ...string) {
	c.t.Helper()
	var got []string
	for r := (&aetherv1.ListConversations{Limit: 2}); ; {
		page, err := c.b.Tasks.Queries.ListConversations(c.t.Context(), &c.user.Caller, r)
		c.want(err, "")
		for _, i := range page.GetConversations() {
			got = append(got, fmt.Sprintf("%s|%s|%s|%s", i.GetContextId(), i.GetTitle(), i.GetTarget(), i.GetQuestion().GetEvent().GetData()))
		}
		if r.PageToken = page.GetNextPageToken(); r.GetPageToken() == "" {
			break
		}
	}
	if !slices.Equal(got, want) {
		c.t.Fatalf("the conversations are %q, want %q", got, want)
	}
}

func (c *chat) change(by *tasktest.Session, op aetherv1.ConversationOperation_OpType, context, title string) *wireerr.Error {
	return c.b.Tasks.Queries.ChangeConversation(c.t.Context(), &by.Caller, &aetherv1.ConversationOperation{Op: op, ContextId: context, Title: title})
}

func TestReplacedCallsLeaveTheConversation(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyReject)
		kept := c.say("kept")
		c.starts("kept")
		c.complete(kept, "k")
		edited := c.say("edited")
		c.starts("edited")
		c.complete(edited, "e")
		asking := c.say("asking")
		c.starts("asking")
		c.ask(asking, "sure?")
		running, elsewhere, foreign := c.say("running"), c.say("pool", toChatPool), c.say("foreign", inContext("other"))
		c.starts("running", "pool", "foreign")

		c.sayFails(wireerr.NotFound, replacing(foreign))
		c.sayFails(wireerr.NotFound, replacing("unknown"))
		c.sayFails(wireerr.InvalidArgument, replacing(edited), inContext(""))
		c.sayFails(wireerr.InvalidArgument, replacing("a\x00"))
		edit := c.say("edit", replacing(edited), keyed("k"))
		if again := c.say("edit", replacing(edited), keyed("k")); again != edit {
			t.Error("the retry made a second call")
		}
		c.starts("edit")
		c.wantState(store.TaskCancelled, asking, running, elsewhere)
		c.wantState(store.TaskCompleted, edited)
		c.wantHistory(edit, "kept COMPLETED k", "edit RUNNING")
		c.sayFails(wireerr.NotFound, replacing(edited))
		if err := c.retry(running); !strings.Contains(err, "replaced") {
			t.Errorf("the retry of a replaced call returns %q", err)
		}

		c.say("anew", replacing(kept))
		c.starts("anew")
		c.wantTrip("anew RUNNING")
		c.wantList("trip|anew|"+chatAgent+"|", "other|foreign|"+chatAgent+"|")
	})
}

func TestConversationsAreListedAndRenamed(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		const rename = aetherv1.ConversationOperation_OP_TYPE_RENAME
		c := servedChat(t, busyParallel)
		long := "x" + strings.Repeat("é", 200)
		asking := c.say("Paris")
		c.say(long, inContext("long"))
		c.say("{}", inContext("json"), func(r *aetherv1.CreateTaskRequest) { r.Call.MediaType = "application/json" })
		c.say("alone", inContext(""))
		c.say("more", inContext("long"), toChatPool)
		c.starts("Paris", long, "{}", "alone", "more")
		c.ask(asking, "When?")
		c.wantList("long|"+long[:255]+"|tb::w::bot|", "json||"+chatAgent+"|", "trip|Paris|"+chatAgent+"|When?")

		c.reply(asking)
		c.want(c.change(c.user, rename, "long", "Short"), "")
		c.wantList("trip|Paris|"+chatAgent+"|", "long|Short|tb::w::bot|", "json||"+chatAgent+"|")

		stranger := c.b.NewSession("ag::w::user::2")
		c.want(c.change(stranger, rename, "trip", "Mine"), wireerr.NotFound)
		c.want(c.change(c.user, rename, "", "Title"), wireerr.InvalidArgument)
		c.want(c.change(c.user, rename, "trip", long), wireerr.InvalidArgument)
		c.want(c.change(c.user, rename, "trip", "a\x00"), wireerr.InvalidArgument)
		c.want(c.change(c.user, rename, long, "Title"), wireerr.InvalidArgument)
		c.want(c.change(c.user, 9, "trip", "Title"), wireerr.InvalidArgument)
		_, err := c.b.Tasks.Queries.ListConversations(t.Context(), &c.user.Caller, &aetherv1.ListConversations{PageToken: "?"})
		c.want(err, wireerr.InvalidArgument)
		c.user = stranger
		c.wantList()
	})
}

func TestDeletionErasesCallsTreesAndState(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		const remove = aetherv1.ConversationOperation_OP_TYPE_DELETE
		c := servedChat(t, busyQueue)
		done := c.say("done")
		c.starts("done")
		c.put(done, "city", "Paris")
		c.complete(done)
		running, blocked := c.say("running"), c.say("blocked")
		c.starts("running")
		child := c.child(running, "child")
		c.starts("child")
		c.put(child, "notes", "secret")

		c.want(c.change(c.b.NewSession("ag::w::user::2"), remove, "trip", ""), "")
		c.wantState(store.TaskRunning, running)
		for range 2 {
			c.want(c.change(c.user, remove, "trip", ""), "")
		}
		c.starts()
		c.wantState("", done, running, blocked, child)
		c.wantList()
		if usage, err := c.Store.UsageOf(t.Context(), "w"); usage.Total() != 0 || err != nil {
			t.Errorf("the workspace still uses %v (%v)", usage, err)
		}
		fresh := c.say("fresh")
		c.starts("fresh")
		c.wantValues(fresh, "")
	})
}

func TestResumableCallHasOneHistoryInAllTurns(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := newChat(t)
		c.serve(&aetherv1.ServeCalls{Concurrency: 8, Resumable: true})
		failed, asking, done, own := c.say("failed"), c.say("asking"), c.say("done"), c.say("own")
		c.starts("failed")
		c.work(failed, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Final: true}, "half")
		c.starts("asking")
		c.ask(asking, "sure?", "draft")
		c.starts("done")
		c.complete(done, "whole")
		c.starts("own")
		first := []string{"failed FAILED half", "asking WAITING_INPUT draft sure?", "done COMPLETED whole", "own RUNNING"}
		c.wantHistory(own, first...)
		c.ask(own, "really?", "mine")

		c.reply(asking)
		c.starts("asking")
		c.complete(asking, "sent")
		c.retry(failed)
		c.starts("failed")
		c.complete(failed, "second")
		c.reply(own)
		c.starts("own")
		c.wantHistory(own, first...)
		c.wantTrip("failed COMPLETED second", "asking COMPLETED draft sure? yes sent", "done COMPLETED whole", "own RUNNING mine really? yes")
	})
}

func TestCallsOfAConversationExpireTogether(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		const retention = 2 * time.Minute // the expiry runs every minute
		keep := store.Retention{Tasks: retention, Conversations: retention, MaxAge: 3 * retention}
		c := newChat(t, func(o *task.Options) { o.Keep = keep.Fixed })
		c.serve(&aetherv1.ServeCalls{Concurrency: 8, WhenBusy: busyQueue})
		first, alone := c.say("first"), c.say("alone", inContext(""))
		c.starts("first", "alone")
		c.put(first, "city", "Paris")
		c.complete(first)
		c.complete(alone)
		second := c.say("second")
		c.starts("second")
		time.Sleep(2 * retention)
		c.wantState("", alone)
		c.wantState(store.TaskCompleted, first)

		time.Sleep(retention + time.Minute)
		c.wantState("", first)
		c.wantValues(second, "city=Paris")
		c.complete(second)
		time.Sleep(retention - time.Second)
		c.wantList("trip|first|" + chatAgent + "|")
		time.Sleep(time.Minute + time.Second)
		c.wantState("", second)
		c.wantList()
	})
}
