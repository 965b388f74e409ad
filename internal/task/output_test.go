package task

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

var boss = &access.Caller{Identity: "ag::w::boss::1", Session: "boss", Principal: acl.Principal{Kind: acl.Agent, Workspace: "w"}}

// queueCall stores a call of the boss for the agent.
func queueCall(t *testing.T, s *Service, attempts int32) string {
	t.Helper()
	created, _, err := s.Creation.Create(context.Background(), store.Task{
		Workspace: "w", Mode: store.TaskTargeted, Target: agent, MaxAttempts: attempts, Creator: boss.Identity, Owner: boss.Identity, ContextID: "chat",
	})
	if err != nil {
		t.Fatal(err)
	}
	return created.ID
}

// serve runs calls in parallel, because those of queueCall are in one conversation.
func (x *session) serve(t *testing.T, concurrency uint32) {
	t.Helper()
	if err := x.s.Turns.ServeCalls(&x.Caller, &aetherv1.ServeCalls{Concurrency: concurrency, WhenBusy: aetherv1.WhenBusy_WHEN_BUSY_PARALLEL}); err != nil {
		t.Fatal(err)
	}
	x.s.chores.Wait()
}

// runningCall returns a call in its first turn, and its worker.
func runningCall(t *testing.T) (*session, string) {
	t.Helper()
	s, _ := newService(t)
	id, x := queueCall(t, s, 1), join(s, "s1", "process")
	x.serve(t, 1)
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: id, Turn: 1}), "")
	return x, id
}

func wantOp(t *testing.T, r *aetherv1.TaskOperationResponse, code wireerr.Code) {
	t.Helper()
	if got, _, _ := strings.Cut(r.GetError(), ":"); got != string(code) {
		t.Fatalf("the operation's error is %q, want %q", r.GetError(), code)
	}
}

func wantError(t *testing.T, what string, err *wireerr.Error, code wireerr.Code) {
	t.Helper()
	if err == nil && code != "" || err != nil && err.Code != code {
		t.Errorf("%s: %v, want %q", what, err, code)
	}
}

func eventsOfKind(kind aetherv1.StoredEvent_Kind, texts ...string) (events []*aetherv1.StoredEvent) {
	for _, text := range texts {
		events = append(events, &aetherv1.StoredEvent{Kind: kind, Data: []byte(text)})
	}
	return events
}

func textEvents(texts ...string) []*aetherv1.StoredEvent {
	return eventsOfKind(aetherv1.StoredEvent_KIND_TEXT, texts...)
}

func write(s *Service, c *access.Caller, id string, turn, offset uint64, events []*aetherv1.StoredEvent) *wireerr.Error {
	_, err := s.Turns.Append(context.Background(), c, &aetherv1.AppendTaskEvents{TaskId: id, Turn: turn, Offset: offset, Events: events})
	return err
}

// sink collects the batches of subscriptions.
type sink struct {
	full    atomic.Bool
	batches chan *aetherv1.TaskEventBatch
}

func (k *sink) Ready() bool                     { return !k.full.Load() }
func (k *sink) Send(b *aetherv1.TaskEventBatch) { k.batches <- b }

func subscribe(t *testing.T, s *Service, k *sink, r *aetherv1.SubscribeTaskEvents) *sink {
	t.Helper()
	k.batches, r.SubscriptionId = make(chan *aetherv1.TaskEventBatch, 100), fmt.Sprintf("%p", k)
	if _, err := s.Queries.SubscribeEvents(context.Background(), boss, r, k); err != nil {
		t.Fatal(err)
	}
	return k
}

// want reads a subscription to its end. An event is its data, or else its status.
func (k *sink) want(t *testing.T, end aetherv1.TaskEventBatch_End, want ...string) {
	t.Helper()
	var got []string
	for b := range k.batches {
		for _, e := range b.GetEvents() {
			got = append(got, cmp.Or(string(e.GetData()), strings.TrimPrefix(e.GetStatus().String(), "TASK_STATUS_")))
		}
		if b.GetEnd() == aetherv1.TaskEventBatch_END_UNSPECIFIED {
			continue
		}
		if b.GetEnd() != end || !slices.Equal(got, want) {
			t.Errorf("the subscription gave %q and %s, want %q and %s", got, b.GetEnd(), want, end)
		}
		return
	}
}

func TestResentOutputIsStoredOnce(t *testing.T) {
	t.Parallel()
	x, id := runningCall(t)
	live := subscribe(t, x.s, &sink{}, &aetherv1.SubscribeTaskEvents{TaskId: id})
	wantError(t, "the first batch", write(x.s, &x.Caller, id, 1, 0, textEvents("a", "b")), "")
	wantError(t, "the same batch", write(x.s, &x.Caller, id, 1, 0, textEvents("a", "b")), "")
	wantError(t, "a hole", write(x.s, &x.Caller, id, 1, 3, textEvents("d")), wireerr.InvalidArgument)
	x.end(false)
	x = join(x.s, "s2", "process")
	wantError(t, "an overlap in the next session", write(x.s, &x.Caller, id, 1, 1, textEvents("b", "c")), "")
	complete := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: id, Turn: 1, OperationId: "op", Offset: 2, Events: textEvents("c", "d")}
	wantOp(t, x.do(complete), "")
	wantOp(t, x.do(complete), "")
	live.want(t, aetherv1.TaskEventBatch_END_TERMINAL, "QUEUED", "RUNNING", "a", "b", "c", "d", "COMPLETED")
	wantError(t, "output of an ended task", write(x.s, &x.Caller, id, 1, 4, textEvents("e")), wireerr.TurnEnded)
}

func TestOnlyTheHolderOfTheTurnWrites(t *testing.T) {
	t.Parallel()
	x, id := runningCall(t)
	s, stranger := x.s, &access.Caller{Identity: "ag::w::other::1", Session: "other", Principal: boss.Principal}
	wantError(t, "the holder", write(s, &x.Caller, id, 1, 0, textEvents("a")), "")
	wantError(t, "the caller", write(s, boss, id, 1, 1, textEvents("x")), wireerr.TurnEnded)
	wantError(t, "a stranger", write(s, stranger, id, 1, 1, textEvents("x")), wireerr.NotFound)
	resume := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: id, Events: eventsOfKind(aetherv1.StoredEvent_KIND_INPUT, "early")}
	wantOp(t, s.Turns.Operate(context.Background(), boss, resume), wireerr.InvalidArgument)
	resume.Interject = true
	wantOp(t, x.do(resume), wireerr.PermissionDenied)
	wantOp(t, s.Turns.Operate(context.Background(), boss, resume), "")
	wantError(t, "the holder after an input", write(s, &x.Caller, id, 1, 1, textEvents("b")), "")

	wantOp(t, x.do(&aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, TaskId: id, Turn: 1, Reason: "which?", WaitSpec: &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT},
	}), "")
	wantError(t, "a waiting call", write(s, &x.Caller, id, 1, 2, textEvents("x")), wireerr.TurnEnded)
	resume.Events = eventsOfKind(aetherv1.StoredEvent_KIND_INPUT, "this")
	wantOp(t, s.Turns.Operate(context.Background(), boss, resume), "")
	s.chores.Wait()
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: id, Turn: 2}), "")
	wantError(t, "the earlier turn", write(s, &x.Caller, id, 1, 2, textEvents("x")), wireerr.TurnEnded)
	wantError(t, "a check of the earlier turn", write(s, &x.Caller, id, 1, 2, nil), wireerr.TurnEnded)
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: id, Turn: 1}), wireerr.TurnEnded)
	wantError(t, "the new turn", write(s, &x.Caller, id, 2, 0, textEvents("c")), "")
	subscribe(t, s, &sink{}, &aetherv1.SubscribeTaskEvents{TaskId: id, AfterSeq: 2, Until: aetherv1.SubscribeTaskEvents_UNTIL_STORED}).
		want(t, aetherv1.TaskEventBatch_END_STORED, "a", "early", "b", "which?", "this", "QUEUED", "RUNNING", "c")
}

func TestMalformedOutputIsRejectedAsAWhole(t *testing.T) {
	t.Parallel()
	x, id := runningCall(t)
	wantError(t, "invalid UTF-8", write(x.s, &x.Caller, id, 1, 0, textEvents("ok", "\xff")), wireerr.InvalidArgument)
	wantError(t, "a large event", write(x.s, &x.Caller, id, 1, 0, textEvents(strings.Repeat("x", 1<<20+1))), wireerr.PayloadTooLarge)
	full := textEvents(slices.Repeat([]string{strings.Repeat("x", 1<<20)}, 16)...)
	wantError(t, "16 MiB", write(x.s, &x.Caller, id, 1, 0, full), wireerr.OutputTooLarge)
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: id, Turn: 1, Events: full}), wireerr.OutputTooLarge)
	subscribe(t, x.s, &sink{}, &aetherv1.SubscribeTaskEvents{TaskId: id, Until: aetherv1.SubscribeTaskEvents_UNTIL_STORED}).
		want(t, aetherv1.TaskEventBatch_END_STORED, "QUEUED", "RUNNING")
}

func TestStrangersReadNoEvents(t *testing.T) {
	t.Parallel()
	x, id := runningCall(t)
	s, ctx := x.s, context.Background()
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: id, Reason: "broken"}), "")
	stranger := &access.Caller{Identity: "ag::w::other::1", Principal: boss.Principal}
	_, err := s.Queries.SubscribeEvents(ctx, stranger, &aetherv1.SubscribeTaskEvents{SubscriptionId: "s", TaskId: id}, &sink{})
	wantError(t, "a stranger's subscription", err, wireerr.NotFound)
	for who, c := range map[string]*access.Caller{"a stranger": stranger, "a former worker": &x.Caller} {
		_, err = s.Queries.Conversation(ctx, c, &aetherv1.ConversationQuery{TaskId: id})
		wantError(t, "the conversation for "+who, err, wireerr.NotFound)
	}
}

func TestChangeByAnotherGatewayOverridesTheCachedCall(t *testing.T) {
	t.Parallel()
	x, id := runningCall(t)
	cancelElsewhere(t, x.s, wantState(t, x.s, id, store.TaskRunning, 1))
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: id, Turn: 1}), wireerr.TurnEnded)
	wantOp(t, x.s.Turns.Operate(context.Background(), boss, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RETRY, TaskId: id}), "")
}
