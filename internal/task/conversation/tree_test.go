package conversation_test

import (
	"context"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// begin makes a call of the user, which must start at once.
func (c *chat) begin(text string, options ...chatOption) string {
	c.t.Helper()
	id := c.say(text, options...)
	c.starts(text)
	return id
}

// below makes a linked call from a handler of the agent to the agent itself, which must start at once.
func (c *chat) below(parent string, link aetherv1.CallParent_Link, text string, options ...chatOption) string {
	c.t.Helper()
	id, err := c.create(c.b, c.agent, text, append(options, func(r *aetherv1.CreateTaskRequest) {
		r.Call.Parent = &aetherv1.CallParent{TaskId: parent, Turn: c.turns[parent], Link: link}
	})...)
	c.want(err, "")
	c.starts(text)
	return id
}

// leave completes a call after a write to its state.
func (c *chat) leave(id, key, value string) {
	c.t.Helper()
	c.put(id, key, value)
	c.complete(id)
}

func TestForwardedContextIDKeepsUsersApart(t *testing.T) {
	for name, x := range map[string]struct {
		options     []chatOption
		parentEnded bool
	}{"identity": {}, "pool": {options: []chatOption{toChatPool}}, "after the parent's end": {parentEnded: true}} {
		t.Run(name, func(t *testing.T) {
			tasktest.Virtual(t, func(t *testing.T) {
				c := servedChat(t, busyQueue)
				own, err := c.create(c.b, c.agent, "own")
				c.want(err, "")
				c.starts("own")
				c.complete(own)
				forward := func(user, text string) string {
					c.user = c.b.NewSession("ag::w::user::" + user)
					parent := c.begin("hi", x.options...)
					if x.parentEnded {
						c.complete(parent)
					} else {
						defer c.complete(parent)
					}
					return c.below(parent, linkPlain, text)
				}
				secret := forward("alice", "my secret")
				c.complete(c.below(secret, linkChild, "passed on", inContext("further")))
				c.leave(secret, "pin", "1234")
				bob := forward("bob", "hello")
				c.wantHistory(bob, "hello RUNNING")
				c.wantValues(bob, "")
				c.wantHistory(c.below(bob, linkChild, "deeper", inContext("further")), "deeper RUNNING")
				alice := forward("alice", "again")
				c.wantHistory(alice, "my secret COMPLETED", "again RUNNING")
				c.wantValues(alice, "pin=1234")
				c.wantEntries(c.agent, &aetherv1.ConversationQuery{ContextId: "trip"}, "own COMPLETED")

				c.below(alice, linkPlain, "note", inContext("notes")) // an id that the agent has chosen
				c.wantEntries(c.agent, &aetherv1.ConversationQuery{ContextId: "notes"}, "note RUNNING")
			})
		})
	}
}

func TestReplacementReachesDescendants(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyQueue)
		chairs := c.begin("4 chairs")
		c.leave(c.below(chairs, linkChild, "order 4", inContext("orders")), "chairs", "4")
		c.complete(chairs)

		desks := c.begin("100 desks")
		c.leave(c.below(desks, linkChild, "order 100", inContext("orders")), "desks", "100")
		c.leave(c.below(desks, linkPlain, "forwarded"), "desks", "100")
		c.leave(c.below(desks, linkChild, "reserve", inContext("shared")), "desks", "100")
		middle := c.below(desks, linkChild, "no conversation", inContext(""))
		c.leave(c.below(middle, linkChild, "grandchild", inContext("deep")), "desks", "100")
		c.complete(middle)
		detached := c.below(desks, linkDetached, "log", inContext("log"))
		c.leave(c.below(detached, linkChild, "archive", inContext("archive")), "desks", "100")
		c.leave(detached, "desks", "100")
		c.complete(desks)

		elsewhere := c.begin("elsewhere", inContext("other"))
		c.leave(c.below(elsewhere, linkChild, "reserve", inContext("shared")), "lamps", "2")
		later := c.begin("and shelves")
		c.leave(c.below(later, linkChild, "reserve", inContext("shared")), "shelves", "1")
		open := c.below(later, linkChild, "order shelves", inContext("orders"))

		edit := c.begin("10 desks", replacing(desks))
		c.wantState(store.TaskCancelled, later, open)
		order := c.below(edit, linkChild, "order 10", inContext("orders"))
		c.wantValues(order, "chairs=4")
		c.wantHistory(order, "order 4 COMPLETED", "order 10 RUNNING")
		for context, want := range map[string]string{"trip": "", "deep": "", "shared": "desks=100 lamps=2", "log": "desks=100", "archive": "desks=100"} {
			c.wantValues(c.below(edit, linkChild, context, inContext(context)), want)
		}
	})
}

func TestRetriedTurnLeavesNewerStateAlone(t *testing.T) {
	for name, x := range map[string]struct {
		whenBusy             aetherv1.WhenBusy
		end                  machine.Event
		laterKey, retriedKey string
		retryEarly           bool
		want                 string
	}{
		"failed":                {whenBusy: busyQueue, end: machine.Fail, laterKey: "a", retriedKey: "a", want: "a=3"},
		"cancelled":             {whenBusy: busyQueue, end: machine.Cancel, laterKey: "a", retriedKey: "a", want: "a=3"},
		"during the later turn": {whenBusy: busyQueue, end: machine.Fail, laterKey: "a", retriedKey: "a", retryEarly: true, want: "a=3"},
		"a key for each turn":   {whenBusy: busyQueue, end: machine.Fail, laterKey: "c", retriedKey: "b", want: "a=1 c=3"},
		"no later write":        {whenBusy: busyQueue, end: machine.Fail, retriedKey: "a", want: "a=2"},
		"parallel":              {whenBusy: busyParallel, end: machine.Fail, laterKey: "a", retriedKey: "a", want: "a=3"},
		"parallel, other keys":  {whenBusy: busyParallel, end: machine.Fail, laterKey: "c", retriedKey: "b", want: "a=1 b=2 c=3"},
	} {
		t.Run(name, func(t *testing.T) {
			tasktest.Virtual(t, func(t *testing.T) {
				c := servedChat(t, x.whenBusy)
				c.leave(c.begin("1"), "a", "1")
				second := c.begin("2")
				command := func(e machine.Event) {
					_, err := c.b.Tasks.Operator.Command(t.Context(), second, machine.Command{Event: e})
					c.want(err, "")
				}
				c.wantValues(second, "a=1")
				command(x.end)
				time.Sleep(time.Minute) // its events are packed
				third := c.begin("3")
				if x.retryEarly {
					command(machine.Retry)
				}
				if x.laterKey != "" {
					c.put(third, x.laterKey, "3")
				}
				c.complete(third)
				if !x.retryEarly {
					command(machine.Retry)
				}
				c.starts("2")
				c.leave(second, x.retriedKey, "2")
				c.wantValues(c.begin("4"), x.want)
			})
		})
	}
}

func TestACallerRetriesATurnOnlyWhileItsSnapshotIsCurrent(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyQueue)
		first := c.begin("1")
		c.wantValues(first, "")
		c.fail(first)
		if refusal := c.retry(first); refusal != "" {
			t.Fatalf("with a current snapshot, the retry gets %q", refusal)
		}
		c.starts("1")
		c.fail(first)
		c.leave(c.begin("2"), "a", "2")
		if refusal := c.retry(first); !strings.Contains(refusal, "another call has changed the conversation's state") {
			t.Errorf("with an outdated snapshot, the retry gets %q", refusal)
		}
		c.wantState(store.TaskFailed, first)
	})
}

func TestChildOfARetriedTurnLeavesNewerStateAlone(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyQueue)
		first := c.begin("1")
		for _, context := range []string{"used later", "used by a sibling"} {
			child := c.below(first, linkChild, context, inContext(context))
			c.wantValues(child, "")
			c.fail(child)
		}
		c.leave(c.below(first, linkChild, "sibling", inContext("used by a sibling")), "sibling", "1")
		c.fail(first)
		second := c.begin("2")
		c.leave(c.below(second, linkChild, "later", inContext("used later")), "later", "2")
		c.complete(second)

		if refusal := c.retry(first); !strings.Contains(refusal, "could lose its writes") {
			t.Fatalf("the caller's retry gets %q", refusal)
		}
		_, err := c.b.Tasks.Operator.Command(t.Context(), first, machine.Command{Event: machine.Retry})
		c.want(err, "")
		c.starts("1")
		for context, want := range map[string]string{"used later": "later=2", "used by a sibling": "retried=1 sibling=1"} {
			c.leave(c.below(first, linkChild, context, inContext(context)), "retried", "1")
			c.wantValues(c.below(first, linkChild, "read "+context, inContext(context)), want)
		}
	})
}

func TestAHandlersOwnContextIDKeepsPeopleApartOnceTheUpgradeIsFinal(t *testing.T) {
	for name, x := range map[string]struct {
		parentEnded, notFinal bool
		bobsHistory           []string
	}{
		"in the handler":         {bobsHistory: []string{"hello RUNNING"}},
		"after the parent's end": {parentEnded: true, bobsHistory: []string{"hello RUNNING"}},
		"during the upgrade":     {notFinal: true, bobsHistory: []string{"my secret COMPLETED", "hello RUNNING"}},
	} {
		t.Run(name, func(t *testing.T) {
			tasktest.Virtual(t, func(t *testing.T) {
				c := newChat(t, func(o *task.Options) {
					if x.notFinal {
						o.Store = upgrading{o.Store}
					}
				})
				c.serve(&aetherv1.ServeCalls{Concurrency: 8})
				note := func(user, text string) string {
					c.user.Caller = *tasktest.Person(user)
					parent := c.begin("hi")
					if x.parentEnded {
						c.complete(parent)
					} else {
						defer c.complete(parent)
					}
					return c.below(parent, linkPlain, text, inContext("trip/notes"))
				}
				c.complete(note("alice", "my secret"))
				c.wantHistory(note("bob", "hello"), x.bobsHistory...)
				if !x.notFinal {
					c.wantHistory(note("alice", "again"), "my secret COMPLETED", "again RUNNING")
				}
			})
		})
	}
}

// upgrading is a store whose schema is not final.
type upgrading struct{ allTasks }

type allTasks = store.Tasks

func (upgrading) RequireFinal(_ context.Context, _ int64, feature string) error {
	return &store.NotFinalError{Feature: feature}
}
