//go:build integration

package conformance

import (
	"cmp"
	"slices"
	"strings"
)

// In these scenarios a call waits at a question, the agent is deployed, and the user replies.

var approveOrder = Frame{Op: "ask", Text: "Ship?", Key: "ship"}

// release starts a replica whose handler performs these actions for every call. A version of 0 sets none.
func (w *world) release(version int64, code ...Frame) *peer {
	w.Helper()
	return w.connect(w.replica()).serveRelease(Frame{Number: version, Script: code})
}

func (p *peer) serveRelease(options Frame) *peer {
	p.t.Helper()
	options.Concurrency, options.Scripted, options.Messages, options.Resumable = cmp.Or(options.Concurrency, 32), true, true, true
	p.do("serve", options)
	return p
}

// rollout is a call whose question the old code has asked, and whose reply the new code gets.
type rollout struct {
	*world
	caller  *peer
	call    Frame
	old     []Frame
	workers []*peer
	onError string // of the next release
}

func (w *world) rollOut(old, changed []Frame) *rollout {
	w.Helper()
	return w.rollOutWith("", old, changed)
}

func (w *world) rollOutWith(onError string, old, changed []Frame) *rollout {
	w.Helper()
	r := &rollout{world: w, caller: w.connect(w.user("ann", "tab")), old: old, onError: onError, workers: []*peer{w.release(0, old...)}}
	r.call = r.caller.start(w.pool())
	question := r.caller.question(r.call, approveOrder.Text)
	r.replace(0, changed)
	r.caller.do("answer", reply(r.call, question, "yes"))
	return r
}

func (r *rollout) replace(version int64, code []Frame) {
	r.Helper()
	r.workers[len(r.workers)-1].do("close", Frame{})
	r.workers = append(r.workers, r.connect(r.replica()).serveRelease(Frame{Number: version, Script: code, OnError: r.onError}))
}

// wantHeld waits until the caller sees the hold, and checks a part of what the operator sees.
func (r *rollout) wantHeld(cause string) {
	r.Helper()
	waits.Await(r.T, "the hold", func() bool { return r.caller.do("getTask", r.call).Held })
	if report := r.deployment.operate(r.T, "calls", "errors", r.call.Task); !strings.Contains(report, cause) {
		r.Errorf("the report lacks %q:\n%s", cause, report)
	}
}

// wantEndAfterRollback expects a hold, and then the undisturbed result.
func (r *rollout) wantEndAfterRollback(cause string) {
	r.Helper()
	r.wantHeld(cause)
	equal(r.T, "the side effects of the new code", effects(r.workers[1]), "")
	r.replace(0, r.old)
	r.caller.want("read", r.call, Frame{Text: "charge yesship "})
	equal(r.T, "the side effects", effects(r.workers...), "charge ship")
	equal(r.T, "the attempt", r.workers[2].next("run").Attempt, 1)
	notices := slices.DeleteFunc(slices.Clone(r.caller.all("output")), func(e Frame) bool { return !e.Held })
	equal(r.T, "the caller's notices and resets", []int{len(notices), r.caller.resets()}, []int{1, 0})
}

func shop(first ...Frame) []Frame { return slices.Concat(first, []Frame{approveOrder, step("ship")}) }

// The handlers have no option for versions or errors.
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
	waits.Await(w.T, "the failure", func() bool { return r.caller.do("getTask", r.call).Status == "failed" })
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
		waits.Await(w.T, "the release of the worker", func() bool { return caller.do("getTask", call).Status == "hibernated" })
		caller.do("sendToCall", Frame{Task: call.Task, Text: text})
	}
	caller.want("read", call, Frame{Text: "[one][two]"})
}

func deletedChatKeepsItsCleanup(w *world) {
	caller, cleaner := w.connect(w.user("ann", "tab")), w.connect(w.agent("cleaner"))
	w.release(1, shop(subcall("afterEnd", cleaner.address, subcall(child, cleaner.address, step("free"))))...)
	for _, chat := range []string{"open", "stopped"} {
		call := caller.do("call", Frame{To: w.pool(), Context: chat})
		caller.question(call, approveOrder.Text)
		if chat == "stopped" {
			caller.do("cancelCall", call)
		}
		caller.do("deleteConversation", Frame{Context: chat})
		caller.reject("getTask", call, "ERR_NOT_FOUND")
	}
	caller.want("conversations", Frame{}, Frame{})
	cleaner.serveScripts()
	waits.Await(w.T, "both clean-ups", func() bool { return cleaner.timesRun("free") == 2 })
}

func continueOnlyDropped(w *world) {
	hotel := w.scripted(w.agent("hotel"))
	book, keyed, month := subcall(child, hotel.address, step("book")), subcall(child, hotel.address, step("book")), Frame{Op: "sleep", DelayMs: 1}
	keyed.Key = "room"
	r := w.rollOut(shop(book, step("may"), month, step("june")), shop(keyed, step("may"), month, step("june")))
	wantRefusal := func(operation string) {
		waits.Await(w.T, "the report on "+operation, func() bool {
			return strings.Contains(w.deployment.operate(w.T, "calls", "list", "--held", "--to", w.pool(), "--output", "json"), operation)
		})
		operator := w.deployment.gateways[0].Operator(w.T)
		preview := operator.Expect(w.T, 2, "calls", "continue", r.call.Task, "--timeout", "1m")
		refusal := operator.Expect(w.T, 1, "calls", "continue", r.call.Task, "--yes", "--only-dropped", "--timeout", "1m")
		if _, why, _ := strings.Cut(refusal, "stays held"); !strings.Contains(why, operation) || !strings.Contains(preview, "All new steps and children will run") {
			w.Errorf("the preview or the refusal does not warn of %s:\n%s\n%s", operation, preview, refusal)
		}
	}
	wantRefusal("room")
	r.replace(1, shop(book, step("may"), step("notice-may"), month, step("june"), step("notice-june")))
	wantRefusal("notice-may")

	r.replace(1, shop(book, month, step("june")))
	waits.Await(w.T, "the report on the dropped step", func() bool {
		return !strings.Contains(w.deployment.operate(w.T, "calls", "errors", r.call.Task), "notice-may")
	})
	w.deployment.operate(w.T, "calls", "continue", r.call.Task, "--yes", "--only-dropped")
	r.caller.want("read", r.call, Frame{Text: "book june yesship "})
	equal(w.T, "the side effects", effects(append(r.workers, hotel)...), "may june ship book")
}

func repeatedPolls(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.release(1, step("poll", hold("poll")))
	call := caller.start(w.pool())
	answer := caller.submit("read", call)
	// On a slow machine, a poll can be due again before the worker has released the call.
	for poll := agent.held("poll"); ; poll = agent.held("poll") {
		if len(agent.all("run")) > 3 {
			agent.finish(poll)
			break
		}
		agent.do("finish", Frame{Handle: poll.Handle, DelayMs: 1000, Reason: "not yet"})
	}
	equal(w.T, "the answer", caller.wait(answer), Frame{Text: "poll "})
	statuses := slices.DeleteFunc(slices.Clone(caller.all("output")), func(e Frame) bool { return e.Kind != "status" })
	equal(w.T, "the status events", len(statuses), 5) // queued, running, hibernated, running, completed
}

func reportNamesTheKeys(w *world) {
	sleep := func(key string) Frame { return Frame{Op: "sleep", DelayMs: 1, Key: key} }
	r := w.rollOut(shop(sleep("cool-off")), shop(sleep("grace")))
	r.wantHeld("not repeated: ask:ship\n")
	const want = "has not repeated a sleep with the key 'cool-off' and a question with the key 'ship', and needs a sleep with the key 'grace'"
	if report := w.deployment.operate(w.T, "calls", "errors", r.call.Task); !strings.Contains(strings.ReplaceAll(report, `"`, "'"), want) {
		w.Errorf("the report lacks the keys:\n%s", report)
	}
}
