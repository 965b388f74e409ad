package dispatch_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/input"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

func (c claimed) sleepForADay() {
	c.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, WaitSpec: &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, Key: "sleep", TimeoutMs: (24 * time.Hour).Milliseconds(),
	}})
}

// leaveFor ends the turn as a worker does after a ReleaseCall.
func (c claimed) leaveFor(child string) {
	c.by.t.Helper()
	if len(c.by.released) == 0 {
		c.by.t.Fatal("the parent was not asked for its slot")
	}
	if r := <-c.by.released; r.GetTurn() != 0 || r.GetOptionalTurn() != c.GetTurn() {
		c.by.t.Errorf("the request %v is not optional", r)
	}
	c.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, WaitSpec: &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: []string{child}, WakeOnAny: true,
	}})
}

func TestParentWithoutARunningChildLeavesWhenCallsWait(t *testing.T) {
	t.Parallel()
	const tool = "ag::w::tool::1"
	for name, idle := range map[string]func(child claimed){
		"sleeping child": claimed.sleepForADay,
		"sleeping grandchild": func(child claimed) {
			child.waitFor(tool, "grandchild")
			child.by.start().sleepForADay()
		},
		"offline grandchild": func(child claimed) { child.waitFor("ag::w::offline::1", "grandchild") },
	} {
		t.Run(name, func(t *testing.T) {
			withEachQueue(t, func(t *testing.T, d *dispatching, to string) {
				w, tools := d.server(d.a, echo, resumableSlots(1)), d.server(d.b, tool, resumableSlots(16))
				d.caller(d.b, "alice").call(to, "parent")
				parent := w.start()
				child := parent.waitFor(tool, "child")
				idle(tools.start())
				time.Sleep(sweeps)
				if len(w.released) > 0 {
					t.Fatal("the parent was asked for a slot that no call wants")
				}
				d.caller(d.b, "bob").call(to, "hi")
				time.Sleep(2 * time.Second)
				parent.leaveFor(child)
				w.wantRun("hi")
			})
		})
	}
}

func TestParentWithARunningChildKeepsItsSlot(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		w, tools := d.server(d.a, echo, resumableSlots(1)), d.server(d.b, "ag::w::tool::1", resumableSlots(2))
		d.caller(d.b, "alice").call(echoPool, "parent", "next")
		parent := w.start()
		parent.waitFor(tools.Identity, "sleeps")
		tools.start().sleepForADay()
		parent.waitFor(tools.Identity, "runs")
		tools.start()
		time.Sleep(sweeps)
		if len(w.released) > 0 {
			t.Error("the parent was asked for its slot")
		}
	})
}

func (c claimed) waitForCallback() {
	spec := tasktest.OrderedSleep("callback")
	spec.TimeoutMs, spec.Callbacks = time.Hour.Milliseconds(), map[string]uint32{"payment": 0}
	c.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, WaitSpec: spec})
}

// park ends the turn as a worker does when its children wait for callbacks.
func (c claimed) park(children ...string) {
	c.by.t.Helper()
	time.Sleep(3 * time.Second)
	if len(c.by.released) == 0 {
		c.by.t.Fatal("the parent was not asked to leave")
	}
	if r := <-c.by.released; r.GetTurn()+r.GetOptionalTurn() != 0 || r.GetParkedTurn() != c.GetTurn() {
		c.by.t.Errorf("a worker that does not know parked_turn would obey %v", r)
	}
	c.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, WaitSpec: &aetherv1.WaitSpec{
		Reason: aetherv1.WaitReason_WAIT_REASON_DEPENDENCY, DependsOn: children, WakeOnAny: true,
	}})
}

func TestParentFreesItsConversationOnceAllDescendantsWaitForCallbacks(t *testing.T) {
	withDispatching(t, nil, func(t *testing.T, d *dispatching) {
		serve := &aetherv1.ServeCalls{Concurrency: 8, Resumable: true, Journal: true, WhenBusy: aetherv1.WhenBusy_WHEN_BUSY_QUEUE}
		chat, shop, bank := d.server(d.a, echo, serve), d.server(d.b, "ag::w::shop::1", serve), d.server(d.a, "ag::w::bank::1", serve)
		alice := d.caller(d.b, "alice")
		for _, text := range []string{"buy", "hello"} {
			r := callTo(echo, text)
			r.ContextId = "chat"
			tasktest.CreateTask(t, alice.Session, r)
		}
		root := chat.start()
		deposit := root.waitFor(bank.Identity, "deposit")
		bank.start().waitForCallback()
		order := root.waitFor(shop.Identity, "order")
		ordering := shop.start()
		chat.WantNone(sweeps)
		if len(chat.released) > 0 {
			t.Fatal("the parent of a running child was asked to leave")
		}

		payment := ordering.waitFor(bank.Identity, "pay")
		bank.start().waitForCallback()
		ordering.park(payment)
		root.park(deposit, order)
		hello := chat.start()

		paid := input.Callback{CallID: deposit, List: input.ListOf("payment")}
		if err := d.b.Tasks.Waits.PostCallback(t.Context(), paid, "", nil); err != nil {
			t.Fatal(err)
		}
		bank.wantRun("deposit")
		chat.WantNone(sweeps) // the parent now waits for its turn
		hello.complete()
		chat.wantRun("buy")
	})
}
