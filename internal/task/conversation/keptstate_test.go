package conversation_test

import (
	"crypto/sha256"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func keepingState(keep bool) *aetherv1.ServeCalls {
	return &aetherv1.ServeCalls{Concurrency: 8, Resumable: true, Journal: keep, KeepState: keep}
}

func inKeepingChat(t *testing.T, test func(c *chat)) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := newChat(t)
		c.serve(keepingState(true))
		test(c)
	})
}

// writes starts a call that sets the key of its name.
func (c *chat) writes(name string, options ...chatOption) string {
	c.t.Helper()
	id := c.begin(name, options...)
	c.put(id, name, "1")
	return id
}

func (c *chat) askOnly(id string, approvers ...string) {
	c.t.Helper()
	spec := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, Key: "sure", Question: &aetherv1.Question{Approvers: approvers}}
	c.work(id, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: "sure?", WaitSpec: spec})
}

func TestKeptStateCountsAtAnyEndUntilItIsReplaced(t *testing.T) {
	inKeepingChat(t, func(c *chat) {
		failed := c.writes("failed")
		c.fail(failed)
		stopped := c.writes("stopped")
		c.must(c.user, stopped, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL})
		c.retry(failed)
		c.starts("failed")
		c.wantValues(failed, "failed=1 stopped=1")
		c.put(failed, "failed", "2")
		c.complete(failed)
		c.wantValues(c.begin("edit", replacing(stopped)), "failed=2")
	})
}

func TestCallThatKeepsStateResumesWithAFreshView(t *testing.T) {
	inKeepingChat(t, func(c *chat) {
		asking := c.writes("asking")
		between := c.say("between") // its sender has not seen the question
		c.ask(asking, "sure?")
		c.starts("between")
		c.wantValues(between, "asking=1")
		c.put(between, "asking", "2")
		c.complete(between)
		c.reply(asking)
		c.starts("asking")
		c.wantValues(asking, "asking=2")
	})
}

func TestNewMessageCancelsOnlyAQuestionThatItsSenderCouldAnswer(t *testing.T) {
	inKeepingChat(t, func(c *chat) {
		c.user.Caller = *tasktest.Person("alice")
		forManager := c.writes("manager")
		c.askOnly(forManager, "maria")
		forBoth := c.writes("both")
		c.askOnly(forBoth, "maria", "alice")
		forCaller := c.writes("caller")
		c.ask(forCaller, "sure?")
		c.begin("elsewhere", inContext("other"))
		c.wantState(store.TaskWaitingInput, forCaller)
		c.wantValues(c.begin("last"), "both=1 caller=1 manager=1")
		c.wantState(store.TaskCancelled, forBoth, forCaller)
		c.wantState(store.TaskWaitingInput, forManager)
	})
}

// fired gives a call the idempotency key of a schedule's firing.
var fired = keyed("schedule:01a22a5c-9c41-7b07-8f3e-52d6c1e07a94:1")

func TestFiringWaitsForAnOpenQuestion(t *testing.T) {
	inKeepingChat(t, func(c *chat) {
		asking := c.writes("asking")
		c.ask(asking, "sure?")
		c.sayFails(wireerr.ConversationBusy, fired, whenBusy(aetherv1.WhenBusy_WHEN_BUSY_REJECT))
		firing := c.say("firing", fired)
		c.starts()
		c.wantState(store.TaskWaitingInput, asking)
		c.say("never mind")
		c.wantState(store.TaskCancelled, asking)
		c.starts("firing")
		c.complete(firing)
		c.starts("never mind")
	})
}

func TestFiringSparesTheQuestionOfAnAgentThatInterrupts(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c, serve := newChat(t), keepingState(true)
		serve.WhenBusy = aetherv1.WhenBusy_WHEN_BUSY_INTERRUPT
		c.serve(serve)
		asking := c.writes("asking")
		c.ask(asking, "sure?")
		c.say("firing", fired)
		c.starts()
		c.reply(asking)
		c.starts("asking")
		c.complete(asking)
		c.starts("firing")
	})
}

func TestFiringRunsBesideAQuestionForAnotherPerson(t *testing.T) {
	inKeepingChat(t, func(c *chat) {
		asking := c.writes("asking")
		c.askOnly(asking, "maria")
		c.begin("firing", fired)
		c.wantState(store.TaskWaitingInput, asking)
	})
}

func TestKeptStateWaitsForAWorkerThatCanReadIt(t *testing.T) {
	inKeepingChat(t, func(c *chat) {
		c.complete(c.writes("first"))
		c.want(c.a.Tasks.Turns.ServeCalls(&c.agent.Caller, keepingState(false)), "")
		second := c.begin("second")
		_, err := c.state(second, aetherv1.CallStateOperation_OP_TYPE_LIST, "", "")
		c.want(err, wireerr.TurnEnded)
		c.wantValues(c.begin("other", inContext("other")), "")
		c.wantState(store.TaskQueued, second)
		c.want(c.a.Tasks.Turns.ServeCalls(&c.agent.Caller, keepingState(true)), "")
		c.starts("second")
		c.wantValues(second, "first=1")
		c.want(c.a.Tasks.Turns.ServeCalls(&c.agent.Caller, &aetherv1.ServeCalls{KeepState: true}), wireerr.InvalidArgument)
	})
}

func TestListSkipsOnlyKeysThatTheReaderKnows(t *testing.T) {
	inKeepingChat(t, func(c *chat) {
		id := c.writes("a")
		c.put(id, "b", "1")
		c.put(id, "c", "1")
		for keys, want := range map[string]int{"a\x00b\x00": 1, "b\x00": 0} {
			sum := sha256.Sum256([]byte(keys))
			r := &aetherv1.CallStateOperation{TaskId: id, Turn: c.turns[id], Op: aetherv1.CallStateOperation_OP_TYPE_LIST, After: "b", KnownSha256: sum[:]}
			page, err := c.a.Tasks.Turns.CallState(c.t.Context(), &c.agent.Caller, r)
			if err != nil || len(page.GetEntries()) != want || page.GetKnown() != (want > 0) {
				c.t.Errorf("after the keys %q: got %v, %v", keys, page, err)
			}
		}
	})
}
