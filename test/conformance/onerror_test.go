//go:build integration

package conformance

import (
	"strings"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// In these scenarios the handler holds its errors.

var typo = Frame{Op: "raise", Text: "a typo"}

func (p *peer) awaitHold(call Frame) {
	p.t.Helper()
	waits.Await(p.t, "the hold", func() bool {
		task := p.do("getTask", call)
		if task.Status == "failed" || task.Status == "completed" {
			p.t.Fatalf("the call is not held: %s", show(task))
		}
		return task.Held
	})
}

// notices counts the events that have shown the client a hold.
func (p *peer) notices() (n int) {
	for _, e := range p.all("output") {
		if e.Held {
			n++
		}
	}
	return n
}

func typoAfterTheApproval(w *world) {
	cleaner := w.scripted(w.agent("cleaner"))
	cleanup := subcall("afterEnd", cleaner.address, step("free"))
	limited := func(last Frame) []Frame {
		return []Frame{cleanup, step("charge"), {Op: "limit", DelayMs: 3_600_000, Script: []Frame{approveOrder, last}}}
	}
	r := w.rollOutWith("hold", limited(step("ship")), limited(typo))
	r.caller.awaitHold(r.call)
	w.deployment.operate(w.T, "calls", "retry", r.call.Task) // the same code holds it again, without a second notice
	waits.Await(w.T, "the second try", func() bool { return len(r.workers[1].all("run")) > 1 })
	equal(w.T, "the clean-ups during the hold", effects(cleaner), "")
	r.wantEndAfterRollback("a typo")
}

func failedStepWaitsForARetry(w *world) {
	caller, parent := w.stage()
	broken := []Frame{step("charge"), approveOrder, step("ship", typo)}
	r := &rollout{world: w, onError: "hold", workers: []*peer{w.connect(w.replica()).serveRelease(Frame{Script: broken, OnError: "hold"})}}
	root := caller.start(parent.address, subcall(child, parent.address, subcall(child, w.pool())), hold("end"))
	caller.replyAt(root, approveOrder.Text, "yes")
	answer := caller.submit("read", root)
	caller.awaitHold(root)
	waits.Await(w.T, "the caller's notice", func() bool { return caller.notices() > 0 })
	held := w.deployment.operate(w.T, "calls", "list", "--held", "--workspace", w.ws)
	equal(w.T, "the held children and parents", []int{strings.Count(held, w.pool()), strings.Count(held, parent.address)}, []int{1, 0})
	equal(w.T, "the list advises a retry", strings.Contains(held, "needs `calls retry`"), true)

	r.replace(1, shop(step("charge")))
	if testwait.Within(settle, func() bool { return len(r.workers[1].all("run")) > 0 }) {
		w.Fatal("a restart has run the handler")
	}
	w.deployment.operate(w.T, "calls", "retry", "--to", w.pool(), "--error", "a typo", "--yes")
	end := parent.held("end")
	waits.Await(w.T, "the end of the hold", func() bool { return !caller.do("getTask", root).Held })
	parent.finish(end)
	equal(w.T, "the answer", caller.wait(answer), Frame{Text: "charge yesship "})
	equal(w.T, "the side effects", effects(r.workers...), "charge ship ship")
}

func errorsThatStillFail(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.replica()).serveRelease(Frame{OnError: "hold"})
	nap := Frame{Op: "sleep", DelayMs: 1}
	for name, code := range map[string][]Frame{
		"an error before any wait": {step("charge"), {Op: "messages"}, typo},
		"Drop":                     {nap, hold("drop")},
		"Drop in a step":           {nap, step("charge", hold("drop"))},
		"an expired question":      {{Op: "ask", Text: "Ship?", DelayMs: 1}},
		"an expired time limit":    {{Op: "limit", DelayMs: 1, Script: []Frame{{Op: "sleep", DelayMs: 3_600_000}}}},
		"a child's failure":        {nap, subcall(child, w.pool(), typo)},
		"a final failure":          {nap, {Op: "compensate", Script: []Frame{step("ship", typo)}, Next: []Frame{step("refund")}}},
	} {
		call := caller.start(w.pool(), code...)
		if strings.HasPrefix(name, "Drop") {
			agent.do("finish", Frame{Handle: agent.held("drop").Handle, Outcome: "drop", Reason: "sold out"})
		}
		waits.Await(w.T, name, func() bool {
			task := caller.do("getTask", call)
			equal(w.T, name+" holds the call", task.Held, false)
			return task.Status == "failed"
		})
	}
}

func errorAfterAnApprovedTool(w *world) {
	caller, middle := w.stage()
	connector := w.connect(w.agent("connector")).serve()
	w.connect(w.replica()).serveRelease(Frame{OnError: "hold"})
	wantHold := func(what string, call Frame, want bool) {
		var task Frame
		waits.Await(w.T, what, func() bool {
			task = caller.do("getTask", call)
			return task.Held || task.Status == "failed"
		})
		if task.Held != want {
			w.Errorf("after %s, the call is %s", what, show(task))
		}
	}
	for result, holds := range map[string]bool{
		`{"_meta":{"aether/approver":"maria"}}`:                true,
		`{"_meta":{"aether/outcome":"denied"},"isError":true}`: false,
		`{"_meta":"aether/approver"}`:                          false,
		`["aether/approver"]`:                                  false,
	} {
		call := caller.start(w.pool(), subcall(child, connector.address), typo)
		run := connector.next("call")
		connector.do("writeJSON", Frame{Handle: run.Handle, Data: result})
		connector.finish(run)
		wantHold(result, call, holds)
	}
	const toolCall = `{"tool_call":{"id":"1","name":"refund"}}`
	for _, c := range []struct {
		data, reply string
		holds       bool
	}{{toolCall, "approve", true}, {toolCall, "deny", false}, {`{"draft":1}`, "approve", false}} {
		ask := Frame{Op: "ask", Text: "Refund?", Data: c.data, Texts: []string{"approve", "deny"}}
		call := caller.start(w.pool(), subcall(child, middle.address, subcall(child, middle.address, ask)), typo)
		caller.replyAt(call, ask.Text, c.reply)
		wantHold(c.reply+" for a grandchild's "+c.data, call, c.holds)
	}
}

func endOfAnErrorHold(w *world) {
	caller, cleaner := w.stage()
	agent := w.connect(w.replica()).serveRelease(Frame{OnError: "hold"})
	for i, end := range []func(call Frame){
		func(call Frame) { caller.do("cancelCall", call) },
		func(call Frame) { w.deployment.operate(w.T, "calls", "cancel", call.Task) },
		func(call Frame) {
			agent.do("close", Frame{})
			w.release(1)
			caller.wantFailure(call, "CLIENT_CALL_FAILED", "")
		},
	} {
		call := caller.start(w.pool(), subcall("afterEnd", cleaner.address, step("free")), Frame{Op: "messages", Kind: "wait"}, typo)
		waits.Await(w.T, "the wait", func() bool { return caller.do("getTask", call).Status == "hibernated" })
		caller.do("sendToCall", Frame{Task: call.Task, Text: "Go on."})
		caller.awaitHold(call)
		equal(w.T, "the clean-ups so far", cleaner.timesRun("free"), i)
		end(call)
		waits.Await(w.T, "the clean-up", func() bool { return cleaner.timesRun("free") > i })
	}
}
