package conversation_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// child makes a child of a call that the agent runs. It goes to the agent itself.
func (c *chat) child(parent, text string, options ...chatOption) string {
	c.t.Helper()
	id, err := c.create(c.a, c.agent, text, append(options, c.linkedTo(parent))...)
	c.want(err, "")
	time.Sleep(time.Millisecond)
	return id
}

func (c *chat) linkedTo(parent string) chatOption {
	return func(r *aetherv1.CreateTaskRequest) {
		r.Call.Parent = &aetherv1.CallParent{TaskId: parent, Turn: c.turns[parent], Link: aetherv1.CallParent_LINK_CHILD}
	}
}

func TestQueueRunsTheCallsOfAConversationOneAtATime(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := newChat(t)
		c.serve(&aetherv1.ServeCalls{Concurrency: 8, Resumable: true})
		paris, rome, oslo := c.say("Paris"), c.say("Rome", whenBusy(busyParallel)), c.say("Oslo")
		c.say("other", inContext("other"))
		c.say("pool", toChatPool)
		c.say("alone", inContext(""))
		_, err := c.create(c.a, c.a.NewSession("ag::w::user::2"), "stranger")
		c.want(err, "")
		c.starts("Paris", "other", "pool", "alone", "stranger")
		if err := c.operate(c.agent, rome, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM}); !strings.Contains(err, string(wireerr.ConversationBusy)) {
			t.Errorf("the claim of a blocked call returns %q", err)
		}
		c.complete(paris, "booked")
		c.starts("Rome")
		c.wantHistory(rome, "Paris COMPLETED booked", "Rome RUNNING")
		c.must(c.user, rome, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL})
		c.starts("Oslo")
		c.complete(oslo)
		c.sayFails(wireerr.InvalidArgument, whenBusy(9))
		c.want(c.a.Tasks.Turns.ServeCalls(&c.agent.Caller, &aetherv1.ServeCalls{Concurrency: 1, WhenBusy: 9}), wireerr.InvalidArgument)
	})
}

func TestCallsOfAPlainHandlerQueueByDefault(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, aetherv1.WhenBusy_WHEN_BUSY_UNSPECIFIED)
		one := c.say("one")
		c.say("two")
		c.starts("one")
		own := c.child(one, "own")
		c.starts("own")
		c.complete(own)
		c.complete(one)
		c.starts("two")
	})
}

func TestCallerTightensAParallelTarget(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyParallel)
		one, two := c.say("one"), c.say("two")
		_, err := c.create(c.a, c.user, "queued", whenBusy(busyQueue)) // beside the worker, where a call can skip the queue
		c.want(err, "")
		c.starts("one", "two")
		c.sayFails(wireerr.ConversationBusy, whenBusy(busyReject))
		c.complete(two)
		c.starts()
		c.complete(one)
		c.starts("queued")
	})
}

func TestWaitingCallQueuesAgainWhenItWakes(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyReject)
		asking := c.say("asking")
		c.starts("asking")
		c.ask(asking, "sure?")
		sleeping := c.say("sleeping")
		c.starts("sleeping")
		nap := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, ScheduledWakeUnixMs: time.Now().Add(time.Second).UnixMilli()}
		c.work(sleeping, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, WaitSpec: nap})
		failing := c.say("failing")
		c.starts("failing")
		c.reply(asking)
		time.Sleep(5 * time.Second)
		c.starts()
		c.fail(failing)
		c.starts("asking")
		c.retry(failing)
		c.starts()
		c.complete(asking)
		c.starts("sleeping")
		c.complete(sleeping)
		c.starts("failing")
	})
}

func TestCallThatAsksAgainReleasesItsConversation(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyQueue)
		asking := c.say("asking")
		c.starts("asking")
		spec := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT, TimeoutMs: time.Hour.Milliseconds()}
		c.work(asking, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, Reason: "sure?", WaitSpec: spec})
		c.must(c.user, asking, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL})
		c.retry(asking)
		if got := c.stored(asking); got.State != store.TaskWaitingInput || got.Blocked() || got.DueAt.IsZero() {
			t.Errorf("the call is %s with the gate %q and the deadline %v", got.State, got.Gate, got.DueAt)
		}
		next := c.say("next")
		c.starts("next")
		c.reply(asking)
		c.starts()
		c.complete(next)
		c.starts("asking")
	})
}

func TestCallKeepsItsPlaceWhenItsWorkerIsLost(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c, serve := newChat(t), &aetherv1.ServeCalls{Concurrency: 8, WhenBusy: busyQueue, MaxAttempts: 2}
		c.serve(serve)
		first := c.say("first")
		c.say("second")
		c.starts("first")
		c.agent.End(false)
		c.serve(serve)
		time.Sleep(5 * time.Second)
		c.starts("first")
		c.complete(first)
		c.starts("second")
	})
}

func TestInterruptCancelsAllEarlierCalls(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyInterrupt)
		earlier := []string{c.say("asking")}
		c.starts("asking")
		c.ask(earlier[0], "sure?")
		for i := range 70 { // more than one decision sees
			earlier = append(earlier, c.say(fmt.Sprint(i), whenBusy(busyQueue)))
		}
		other := c.say("pool", toChatPool)
		c.starts("0", "pool")
		last := c.say("last", keyed("k"))
		c.starts("last")
		c.wantState(store.TaskCancelled, earlier...)

		later := c.say("later", whenBusy(busyQueue))
		if again := c.say("last", keyed("k")); again != last {
			t.Error("the retry made a second call")
		}
		c.starts()
		c.wantState(store.TaskRunning, last, other)
		c.wantState(store.TaskQueued, later)
	})
}

func TestSimultaneousCallsOnTwoGateways(t *testing.T) {
	for mode, wantCreated := range map[aetherv1.WhenBusy]int32{busyQueue: 8, busyReject: 1, busyInterrupt: 8} {
		t.Run(mode.String(), func(t *testing.T) {
			tasktest.Virtual(t, func(t *testing.T) {
				c := servedChat(t, mode)
				c.agent.End(true) // the default holds without a worker
				var created atomic.Int32
				var all sync.WaitGroup
				for i := range 8 {
					all.Go(func() {
						if _, err := c.create([]*tasktest.Node{c.a, c.b}[i%2], c.user, "same", keyed(fmt.Sprint(i))); err == nil {
							created.Add(1)
						} else if err.Code != wireerr.ConversationBusy {
							t.Error(err)
						}
					})
				}
				all.Wait()
				if created.Load() != wantCreated {
					t.Errorf("%d calls were created, want %d", created.Load(), wantCreated)
				}
				c.serve(&aetherv1.ServeCalls{Concurrency: 8, WhenBusy: mode})
				c.starts("same")
				for id := range c.turns {
					if again := c.say("same", keyed(c.stored(id).IdempotencyKey)); again != id {
						t.Error("the retry made a second call")
					}
					c.wantState(store.TaskRunning, id)
				}
			})
		})
	}
}

func TestCallsThatPrecedeTheFirstWorkerObeyItsDefault(t *testing.T) {
	for mode, want := range map[aetherv1.WhenBusy]struct {
		starts string
		other  store.TaskState
	}{busyQueue: {"0", store.TaskQueued}, busyInterrupt: {"2", store.TaskCancelled}, busyReject: {"0", store.TaskRejected}} {
		for _, concurrency := range []uint32{1, 8} {
			t.Run(fmt.Sprint(mode, concurrency), func(t *testing.T) {
				tasktest.Virtual(t, func(t *testing.T) {
					c := newChat(t)
					ids := []string{c.say("0", toChatPool), c.say("1", toChatPool), c.say("2", toChatPool)}
					c.serve(&aetherv1.ServeCalls{Concurrency: concurrency, WhenBusy: mode})
					c.starts(want.starts)
					c.wantState(want.other, ids[1])
				})
			})
		}
	}
}

// defaultsStore counts the requests to store a default.
type defaultsStore struct {
	defaultsBase
	requests *atomic.Int32
}

type defaultsBase = store.Tasks

func (s defaultsStore) SetCallDefault(ctx context.Context, pool store.Pool, identity string, d store.CallDefault) error {
	s.requests.Add(1)
	return s.defaultsBase.SetCallDefault(ctx, pool, identity, d)
}

func TestOnlyANewDefaultReachesTheStore(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		var requests atomic.Int32
		c := newChat(t, func(o *task.Options) { o.Store = defaultsStore{o.Store, &requests} })
		c.serve(&aetherv1.ServeCalls{Concurrency: 8, WhenBusy: busyReject})
		c.want(c.a.Tasks.Turns.ServeCalls(&c.agent.Caller, &aetherv1.ServeCalls{Concurrency: 7, WhenBusy: busyReject}), "")
		c.want(c.a.Tasks.Turns.ServeCalls(&c.agent.Caller, &aetherv1.ServeCalls{}), "")
		if synctest.Wait(); requests.Load() != 1 {
			t.Errorf("%d requests, want 1", requests.Load())
		}
		c.say("first")
		c.sayFails(wireerr.ConversationBusy)

		c.want(c.a.Tasks.Turns.ServeCalls(&c.agent.Caller, &aetherv1.ServeCalls{Concurrency: 8, WhenBusy: busyParallel}), "")
		synctest.Wait()
		c.say("second")
		c.starts("first", "second")
	})
}

func TestNoCallWaitsForOrInterruptsItsAncestors(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyQueue)
		root := c.say("root")
		c.starts("root")
		parent := c.child(root, "parent")
		var uncles []string
		for i := range 40 { // more than one decision sees
			uncles = append(uncles, c.child(root, fmt.Sprint("uncle ", i)))
		}
		c.starts("parent")
		older, younger := c.child(parent, "older"), c.child(parent, "younger")
		c.starts("older")
		c.complete(older)
		c.starts("younger")
		_, err := c.create(c.a, c.agent, "edit", c.linkedTo(younger), replacing(parent))
		c.want(err, wireerr.InvalidArgument)
		c.child(younger, "rude", whenBusy(busyInterrupt))
		c.starts("rude")
		c.wantState(store.TaskRunning, root, parent, younger)
		c.wantState(store.TaskCancelled, uncles...)
	})
}

func TestSweepAdmitsACallWhosePredecessorEndedUnnoticed(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := servedChat(t, busyQueue)
		first := c.say("first")
		c.say("second")
		c.starts("first")
		ended := c.stored(first) // a gateway stores its end, and dies
		ended.State, ended.EndedAt, ended.Gate = store.TaskCompleted, time.Now(), store.GateReleased
		if _, done, err := storetest.UpdateTask(t.Context(), c.Store, ended); !done {
			t.Fatal(err)
		}
		c.starts()
		time.Sleep(4 * time.Second)
		c.starts("second")
	})
}

func TestBlockedCallFailsAfterTheRetention(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := newChat(t, func(o *task.Options) { o.Retention = 10 * time.Second })
		c.serve(&aetherv1.ServeCalls{Concurrency: 8, WhenBusy: busyQueue})
		c.say("endless")
		blocked := c.say("blocked")
		c.starts("endless")
		time.Sleep(15 * time.Second)
		c.wantState(store.TaskFailed, blocked)
	})
}
