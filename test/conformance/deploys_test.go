package conformance

import (
	"slices"
	"strings"
)

// In these scenarios a call waits at a question, the agent is deployed, and the user replies.

var approveOrder = Frame{Op: "ask", Text: "Ship?", Key: "ship"}

// release starts a replica whose strict handler performs these actions for every call.
func (w *world) release(version int64, code ...Frame) *peer {
	w.Helper()
	p := w.connect(w.replica())
	p.do("serve", Frame{Concurrency: 32, Scripted: true, Resumable: true, Messages: true, Strict: true, Number: version, Script: code})
	return p
}

// rollout is a call whose question the old code has asked, and whose reply the new code gets.
type rollout struct {
	*world
	caller  *peer
	call    Frame
	old     []Frame
	workers []*peer
}

func (w *world) rollOut(old, changed []Frame) *rollout {
	w.Helper()
	r := &rollout{world: w, caller: w.connect(w.user("ann", "tab")), old: old, workers: []*peer{w.release(1, old...)}}
	r.call = r.caller.start(w.pool())
	question := r.caller.question(r.call, approveOrder.Text)
	r.replace(1, changed)
	r.caller.do("answer", reply(r.call, question, "yes"))
	return r
}

func (r *rollout) replace(version int64, code []Frame) {
	r.Helper()
	r.workers[len(r.workers)-1].do("close", Frame{})
	r.workers = append(r.workers, r.release(version, code...))
}

// wantHeld waits until the caller sees the hold, and checks a part of what the operator sees.
func (r *rollout) wantHeld(cause string) {
	r.Helper()
	eventually(r.T, "the hold", func() bool { return r.caller.do("getTask", r.call).Held })
	if report := r.deployment.operate(r.T, "calls", "errors", r.call.Task); !strings.Contains(report, cause) {
		r.Errorf("the report lacks %q:\n%s", cause, report)
	}
}

// wantEndAfterRollback expects a hold, and then the undisturbed result.
func (r *rollout) wantEndAfterRollback(cause string) {
	r.Helper()
	r.wantHeld(cause)
	equal(r.T, "the side effects of the new code", effects(r.workers[1]), "")
	r.replace(1, r.old)
	r.caller.want("read", r.call, Frame{Text: "charge yesship "})
	equal(r.T, "the side effects", effects(r.workers...), "charge ship")
	equal(r.T, "the attempt", r.workers[2].next("run").Attempt, 1)
	notices := slices.DeleteFunc(slices.Clone(r.caller.all("output")), func(e Frame) bool { return !e.Held })
	equal(r.T, "the caller's notices and resets", []int{len(notices), r.caller.resets()}, []int{1, 0})
}

func shop(first ...Frame) []Frame { return slices.Concat(first, []Frame{approveOrder, step("ship")}) }

func renamedStep(w *world) {
	w.rollOut(shop(step("charge")), shop(step("pay"))).wantEndAfterRollback("not repeated: step:charge#0")
}

func typoInTheFirstLine(w *world) {
	cleaner := w.scripted(w.agent("cleaner"))
	old := shop(subcall("afterEnd", cleaner.address, step("free")), step("charge"))
	r := w.rollOut(old, append([]Frame{{Op: "raise", Text: "a typo"}}, old...))
	r.wantHeld("a typo")
	equal(w.T, "the clean-ups during the hold", effects(cleaner), "")
	r.wantEndAfterRollback("a typo")
	cleaner.awaitEffect("free")
}

func refundedOrderNeverShips(w *world) {
	failing := Frame{Op: "compensate", Script: []Frame{approveOrder, {Op: "raise", Text: "a bug"}}, Next: []Frame{step("refund")}}
	r := w.rollOut(shop(step("charge")), []Frame{step("charge"), failing})
	eventually(w.T, "the failure", func() bool { return r.caller.do("getTask", r.call).Status == "failed" })
	r.replace(1, r.old)
	w.deployment.operate(w.T, "calls", "retry", r.call.Task)
	r.wantHeld("not repeated: step:refund#0")
	r.caller.do("cancelCall", r.call)
	equal(w.T, "the status after Stop", r.caller.do("getTask", r.call).Status, "cancelled")
	equal(w.T, "the side effects", effects(r.workers...), "charge refund")
}

func oldAndNewReplicas(w *world) {
	const count = 80
	caller, old := w.connect(w.user("ann", "tab")), w.release(1, shop(step("charge"))...)
	var changed *peer
	var calls, replies []Frame
	for len(calls) < count {
		if len(calls) == count/2 {
			changed = w.release(1, shop(silent("audit"), step("charge"))...)
		}
		for range count / 2 {
			calls = append(calls, caller.start(w.pool()))
		}
		for _, call := range calls[len(replies):] {
			replies = append(replies, reply(call, caller.question(call, approveOrder.Text), "yes"))
		}
	}
	for _, approval := range replies {
		caller.do("answer", approval)
	}
	for _, call := range calls {
		caller.want("read", call, Frame{Text: "charge yesship "})
	}
	for _, name := range []string{"charge", "ship"} {
		equal(w.T, "the runs of "+name, old.timesRun(name)+changed.timesRun(name), count)
	}
}

func resultGetsARequiredField(w *world) {
	old, changed := step("charge"), step("charge")
	old.Kind, changed.Kind = "record", "widerRecord"
	w.rollOut(shop(old), shop(changed)).wantEndAfterRollback("charge")
}

func harmlessDeploy(w *world) {
	r := w.rollOut(shop(step("reserve"), step("charge")), []Frame{write("Hello "), step("charge"), step("reserve"), approveOrder, step("pack")})
	r.caller.want("read", r.call, Frame{Text: "Hello charge reserve yespack "})
	equal(w.T, "the side effects", effects(r.workers...), "reserve charge pack")
}

func operatorContinuesANewerCall(w *world) {
	tail := []Frame{step("charge"), approveOrder, {Op: "sleep", DelayMs: 1}, {Op: "version"}}
	r := &rollout{world: w, caller: w.connect(w.user("ann", "tab")), workers: []*peer{w.release(2, append([]Frame{silent("audit")}, tail...)...)}}
	r.call = r.caller.start(w.pool())
	question := r.caller.question(r.call, approveOrder.Text)
	isListed := func(flags ...string) bool {
		return strings.Contains(w.deployment.operate(w.T, append([]string{"calls", "list", "--to", w.pool()}, flags...)...), r.call.Task)
	}
	equal(w.T, "the lists with the call", []bool{isListed("--version", "1"), isListed("--version", "2"), isListed("--held")}, []bool{false, true, false})

	r.replace(1, tail)
	r.caller.do("answer", reply(r.call, question, "yes"))
	r.wantHeld("the call has version 2, and the handler version 1")
	equal(w.T, "the call is listed as held", isListed("--held"), true)
	w.deployment.operate(w.T, "calls", "continue", "--to", w.pool(), "--yes")
	r.caller.want("read", r.call, Frame{Text: "charge yes1"})
	equal(w.T, "the side effects", effects(r.workers...), "audit charge")
}

func waitForAMessage(w *world) {
	caller, waitForOne := w.connect(w.user("ann", "tab")), Frame{Op: "messages", Kind: "wait"}
	w.release(1, waitForOne, waitForOne)
	call := caller.start(w.pool())
	for _, text := range []string{"one", "two"} {
		eventually(w.T, "the release of the worker", func() bool { return caller.do("getTask", call).Status == "hibernated" })
		caller.do("sendToCall", Frame{Task: call.Task, Text: text})
	}
	caller.want("read", call, Frame{Text: "[one][two]"})
}
