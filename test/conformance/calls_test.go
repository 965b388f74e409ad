//go:build integration

package conformance

import (
	"slices"
	"strings"
)

func (p *peer) serve() *peer {
	p.t.Helper()
	p.do("serve", Frame{Concurrency: 1})
	return p
}

// answer writes the text in a run of a call's handler, and lets the handler return.
func (p *peer) answer(run Frame, text string) {
	p.t.Helper()
	p.do("write", Frame{Handle: run.Handle, Text: text})
	p.finish(run)
}

// awaitText skips output events up to the next one with text.
func (p *peer) awaitText() {
	p.t.Helper()
	for text := ""; text == ""; {
		text = p.next("output").Text
	}
}

// text joins the main output that the client has read so far.
func (p *peer) text() string {
	var text strings.Builder
	for _, e := range p.all("output") {
		text.WriteString(e.Text)
	}
	return text.String()
}

// wantFailure reads a call that must end with a code, and with part as a part of its reason.
func (p *peer) wantFailure(call Frame, code, part string) {
	p.t.Helper()
	if got := p.wait(p.submit("read", call)); got.Code != code || !strings.Contains(got.Reason, part) {
		p.t.Fatalf("the answer is %s, want %s with %q", show(got), code, part)
	}
}

func callOutputs(w *world) {
	caller := w.connect(w.user("ann", "tab"))
	call := caller.do("call", Frame{To: w.agent("a").Identity, Text: "What do I öwe?", Context: "chat"})
	answer := caller.submit("read", call)

	agent := w.connect(w.agent("a")).serve() // the call has waited for it
	run := agent.next("call")
	equal(w.T, "the call", run, Frame{Handle: run.Handle, Task: call.Task, Source: caller.address, Text: "What do I öwe?", Context: "chat", Attempt: 1})
	agent.do("write", Frame{Handle: run.Handle, Text: "\uFEFFYou owe\r\n"})
	caller.awaitText() // while the handler runs
	agent.do("write", Frame{Handle: run.Handle, Name: "reasoning", Text: "add them"})
	agent.do("writeJSON", Frame{Handle: run.Handle, Name: "usage", Data: `{"tokens":2}`})
	agent.answer(run, "5 €")
	equal(w.T, "the answer", caller.wait(answer), Frame{Text: "\uFEFFYou owe\r\n5 €"})

	var events []Frame
	for _, e := range caller.all("output") {
		if e.Kind != "status" {
			events = append(events, Frame{Kind: e.Kind, Name: e.Name, Text: e.Text, Data: e.Data})
		}
	}
	equal(w.T, "the events", events, []Frame{
		{Kind: "text", Text: "\uFEFFYou owe\r\n"},
		{Kind: "text", Name: "reasoning", Data: "add them"},
		{Kind: "data", Name: "usage", Data: `{"tokens":2}`},
		{Kind: "text", Text: "5 €"},
	})
}

func callAttempts(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	fail := func() {
		run := agent.next("call")
		agent.do("write", Frame{Handle: run.Handle, Text: "void"})
		agent.do("finish", Frame{Handle: run.Handle, Outcome: "fail", Reason: "the model is down"})
	}
	once := caller.do("call", Frame{To: agent.address})
	fail()
	caller.wantFailure(once, "CLIENT_CALL_FAILED", "the model is down")

	twice := caller.do("call", Frame{To: agent.address, Attempt: 2})
	fail()
	run := agent.next("call")
	equal(w.T, "the attempt", run.Attempt, 2)
	agent.answer(run, "valid")
	caller.want("read", twice, Frame{Text: "valid"})
	if !slices.ContainsFunc(caller.all("output"), func(e Frame) bool { return e.Kind == "reset" }) {
		w.Error("the reader got no reset event")
	}
}

func conversations(w *world) {
	agent := w.connect(w.agent("a")).serve()
	ann, phone, bob := w.connect(w.user("ann", "tab")), w.connect(w.user("ann", "phone")), w.connect(w.user("bob", "tab"))
	request := func(text, key string) Frame { return Frame{To: agent.address, Text: text, Context: "chat", Key: key} }
	ask := func(caller *peer, text, key string, history ...string) Frame {
		w.Helper()
		call := caller.do("call", request(text, key))
		run := agent.next("call")
		agent.want("history", Frame{Handle: run.Handle}, Frame{Texts: history})
		agent.answer(run, strings.ToUpper(text))
		caller.want("read", call, Frame{Text: strings.ToUpper(text)})
		return call
	}
	first := ask(ann, "a", "k")
	bob.want("conversation", Frame{Context: "chat"}, Frame{})
	ask(bob, "x", "k")
	ask(phone, "b", "", "caller:a", "agent:A")
	ann.want("conversation", Frame{Context: "chat"}, Frame{Texts: []string{"caller:b", "agent:B", "caller:a", "agent:A"}})

	phone.want("call", request("a", "k"), first)
	phone.reject("call", request("other", "k"), "ERR_KEY_REUSED")
	bob.reject("attach", first, "ERR_NOT_FOUND")
	phone.wantUnbrokenSession()
	bob.wantUnbrokenSession()
}

func callsToAPool(w *world) {
	caller, busy := w.connect(w.user("ann", "tab")), w.connect(w.worker()).serve()
	first := caller.do("call", Frame{To: w.pool()})
	long := busy.next("call")
	second := caller.do("call", Frame{To: w.pool()})
	idle := w.connect(w.worker()).serve()
	idle.answer(idle.next("call"), "second")
	caller.want("read", second, Frame{Text: "second"})
	busy.answer(long, "first")
	caller.want("read", first, Frame{Text: "first"})
}

func closeFinishesCalls(w *world) {
	caller, old := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	running := caller.do("call", Frame{To: old.address})
	run := old.next("call")
	closed := old.beginClose()
	old.answer(run, "old")
	old.check("close", old.wait(closed))
	caller.want("read", running, Frame{Text: "old"})

	queued := caller.do("call", Frame{To: old.address})
	next := w.connect(w.agent("a")).serve()
	next.answer(next.next("call"), "new")
	caller.want("read", queued, Frame{Text: "new"})
}

func cursor(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	call := caller.do("call", Frame{To: agent.address})
	answer, run := caller.submit("read", call), agent.next("call")
	agent.do("write", Frame{Handle: run.Handle, Text: "first"})
	caller.awaitText()
	seen := caller.all("output")
	agent.answer(run, "second")
	caller.check("read", caller.wait(answer))

	caller.want("read", caller.do("attach", Frame{Task: call.Task, Number: seen[len(seen)-1].Number}), Frame{Text: "second"})
	caller.reject("read", caller.do("attach", Frame{Task: call.Task, Number: 1000}), "ERR_OUT_OF_RANGE")
	caller.wantUnbrokenSession()
}
