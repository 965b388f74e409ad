//go:build integration

package conformance

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/testutil/faultproxy"
)

// send sends its key as the text.
func send(to, key string) Frame {
	return Frame{Op: "send", To: to, Key: key, Text: key, Subject: "keyed"}
}

func (w *world) oneSlotScripts(d *driver, options Frame) *peer {
	w.Helper()
	p := w.connectAt(d, 0, options)
	p.do("serve", Frame{Concurrency: 1, Scripted: true, Resumable: true})
	return p
}

func sendsSurviveCrashes(w *world) {
	caller, receiver := w.connect(w.user("ann", "tab")), w.connect(w.agent("receiver"))
	to, worker := receiver.address, w.oneSlotScripts(w.driver, w.replica())
	replace := func(d *driver, options Frame) {
		worker.crash()
		worker = w.oneSlotScripts(d, options)
	}
	call := caller.start(w.pool(), step("before", hold("before")), send(to, "paid"), step("tool", send(to, "packed"), hold("after")))
	worker.held("before")
	replace(w.driver, w.replica())

	// The step of the first message is stored, and that of the second is not.
	worker.finish(worker.held("before"))
	worker.held("after")
	paid := receiver.next("message")
	equal(w.T, "the first message", []string{paid.Text, paid.Name}, []string{"paid", w.pool() + " " + to + " " + paid.Key})
	receiver.wantMessages("packed")

	// A named agent in Go must derive the same id, and own it too.
	replace(w.drivers[golang], Frame{Identity: w.replica().Identity + "::named"})
	worker.finish(worker.held("after"))
	caller.want("read", call, Frame{Text: "before tool "})
	worker.do("send", Frame{To: to, Key: paid.Key, Subject: "keyed"})
	equal(w.T, "the next message, whose id belongs to its process", receiver.next("message").Name, worker.address+" "+to+" "+paid.Key)

	// The gateway has the message, but its sender dies without the receipt.
	replace(w.driver, w.replica())
	call = caller.start(w.pool(), hold("sending"), send(to, "paid"), send(to, "last"))
	sending := worker.held("sending")
	// The responses stop only at the message's subject, because a worker may have to confirm its turn before the step.
	for _, proxy := range worker.proxies {
		proxy.HoldDownFrom("keyed")
	}
	worker.finish(sending)
	receiver.wantMessages("paid")
	equal(w.T, "the receipt is withheld", slices.ContainsFunc(worker.proxies[:], (*faultproxy.Proxy).HoldsDown), true)
	replace(w.driver, w.replica())
	worker.finish(worker.held("sending"))
	caller.want("read", call, Frame{})
	receiver.wantMessages("last")
}

func reportsSurviveCrashes(w *world) {
	caller, worker := w.connect(w.user("ann", "tab")), w.oneSlotScripts(w.driver, w.agent("a"))
	report := Frame{Op: "report", Completion: 0.5, Text: "Packing"}
	call := caller.start(worker.address, step("before", hold("before")), report, step("after", hold("after")))
	answer := caller.submit("read", call)
	reports := func() (list []any) {
		for _, e := range caller.all("output") {
			var fields any
			if e.Kind == "data" && json.Unmarshal([]byte(e.Data), &fields) == nil {
				list = append(list, fields)
			}
		}
		return list
	}
	for shown, label := range []string{"before", "after"} {
		worker.held(label)
		waits.Await(w.T, "the reports so far", func() bool { return len(reports()) == shown })
		worker.crash()
		worker = w.oneSlotScripts(w.driver, w.agent("a"))
		worker.finish(worker.held(label))
	}
	equal(w.T, "the answer", caller.wait(answer), Frame{Text: "before after "})
	equal(w.T, "the reports", reports(), []any{map[string]any{"completion": 0.5, "summary": "Packing"}})
	equal(w.T, "the resets", caller.resets(), 0)
}

func refusedSend(w *world) {
	caller, worker := w.connect(w.user("ann", "tab")), w.oneSlotScripts(w.driver, w.agent("a"))
	twice := send("event::"+w.ws, "twice")
	call := caller.start(worker.address, send("event::elsewhere", "denied"), send(w.pool(), "lost"), step("tool", twice, twice), Frame{Op: "ask", Text: "Go on?"})
	caller.question(call, "Go on?")
	w.connect(w.worker()) // a new send to the pool would succeed now
	caller.do("answer", reply(call, 0, "ok"))
	caller.want("read", call, Frame{Text: "ERR_PERMISSION_DENIED" + "ERR_NOT_FOUND" + "ERR_INVALID_ARGUMENT" + "tool ok"})
}

var loopSettings = []string{"AETHER_TASKS_MAX_TREE_DEPTH=3", "AETHER_TRIGGERS=[{name: again, from: 'event::loop', call: 'ag::loop::agent::a'}]"}

func loopOfEvents(w *world) {
	w.ws = "loop"
	agent := w.connect(w.agent("a"))
	agent.do("serve", Frame{Concurrency: 1, Scripted: true, Resumable: true, Script: []Frame{send("event::loop", "again")}})
	agent.do("send", Frame{To: "event::loop", Text: "first"})
	calls := func() int {
		ids := map[string]bool{}
		for _, run := range agent.all("run") {
			ids[run.Task] = true
		}
		return len(ids)
	}
	waits.Await(w.T, "the dead letter", func() bool {
		return calls() > 4 || calls() == 4 && strings.Contains(w.deployment.operate(w.T, "dead-letters", "list", "--output", "json"), "4 hops")
	})
	equal(w.T, "the calls, with 0 to 3 hops", calls(), 4)
}

func droppedRequest(w *world) {
	requester, responder, worker := w.connect(w.agent("a")), w.connect(w.agent("b")), w.connect(w.worker())
	for _, tracked := range []bool{false, true} {
		for to, receiver := range map[string]*peer{responder.address: responder, w.pool(): worker} {
			pending := requester.submit("request", Frame{To: to, Text: "hold", Track: tracked})
			receiver.do("finish", Frame{Handle: receiver.next("message").Handle, Outcome: "fail", Reason: "try again", DelayMs: 1})
			receiver.do("finish", Frame{Handle: receiver.next("message").Handle, Outcome: "drop", Reason: "no such order"})
			requester.wantDropped(pending, "no such order")
		}
	}
}

func duplicateRequest(w *world) {
	requester, responder := w.connect(w.agent("a")), w.connect(w.agent("b"))
	request := Frame{To: responder.address, Text: "hold", Name: "order 7"}
	first := requester.submit("request", request)
	responder.do("finish", Frame{Handle: responder.next("message").Handle, Outcome: "drop", Reason: "no such order"})
	requester.wantDropped(first, "no such order")
	requester.wantDropped(requester.submit("request", request), "its message id")
}
