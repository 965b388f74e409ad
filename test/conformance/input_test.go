//go:build integration

package conformance

import (
	"net/http"
	"strings"
)

const hourMs = 3_600_000

// receive waits for the callback of a script, without a time limit if that is 0.
func receive(limitMs int) Frame { return Frame{Op: "receive", Name: "payment", DelayMs: limitMs} }

// post sends a body to the URL of a callback.
func (w *world) post(url, body string, status int) {
	w.Helper()
	request, err := http.NewRequestWithContext(w.Context(), http.MethodPost, url, strings.NewReader(body))
	must(w.T, err)
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request)
	must(w.T, err)
	defer response.Body.Close()
	equal(w.T, "the status for "+body, response.StatusCode, status)
}

func (p *peer) awaitHibernation(call Frame) {
	p.t.Helper()
	waits.Await(p.t, "the release", func() bool { return p.do("getTask", call).Status == "hibernated" })
}

// listening connects a client that serves scripts, and reads messages.
func (w *world) listening(d *driver, options Frame) *peer {
	w.Helper()
	p := w.connectAt(d, 0, options)
	p.do("serve", Frame{Concurrency: 16, Scripted: true, Resumable: true, Messages: true})
	return p
}

func callbacks(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.scripted(w.agent("a"))
	call := caller.start(agent.address, receive(1), Frame{Op: "ask", Text: "Ready?"}, receive(1), receive(0), receive(hourMs), receive(0))
	url := agent.next("callback").Text
	caller.question(call, "Ready?")
	for _, early := range []string{" a", " b", " a"} {
		w.post(url, early, http.StatusOK)
	}
	caller.do("answer", reply(call, 0, " ready"))
	for _, awaited := range []string{" c", " d"} {
		caller.awaitHibernation(call)
		caller.reject("answer", reply(call, 0, "I paid"), "ERR_INVALID_ARGUMENT")
		w.post(url, awaited, http.StatusOK)
	}
	caller.want("read", call, Frame{Text: "expired ready a b c d"})
	w.post(url, " e", http.StatusGone)

	repeating, other := Frame{Op: "receive", Name: "status", Kind: "repeats"}, w.scripted(w.agent("b"))
	call = caller.start(other.address, repeating, repeating)
	url = other.next("callback").Text
	w.post(strings.Replace(url, ".repeats", "", 1), "p1", http.StatusNotFound)
	w.post(url, "p1", http.StatusOK)
	w.post(url, "p1", http.StatusOK)
	caller.want("read", call, Frame{Text: "p1p1"})
}

func callbackBesideOtherBranches(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.scripted(w.agent("a"))
	paid := Frame{Op: "block", Script: []Frame{receive(0), step("ship")}}
	call := caller.start(agent.address, Frame{Op: "all", Script: []Frame{step("pack", hold("pack")), paid}},
		Frame{Op: "all", Script: []Frame{{Op: "ask", Text: "Sure?"}, {Op: "block", Script: []Frame{receive(0), step("mail")}}}})
	url, packing := agent.next("callback").Text, agent.held("pack")
	awaitEffects := func(want string) { waits.Await(w.T, want, func() bool { return effects(agent) == want }) }
	w.post(url, "a ", http.StatusOK)
	awaitEffects("pack ship")
	agent.finish(packing)
	question := caller.question(call, "Sure?")
	w.post(url, "b ", http.StatusOK)
	awaitEffects("pack ship mail")
	caller.do("answer", reply(call, question, "sure"))
	caller.do("read", call)
}

func messagesToACall(w *world) {
	caller, agent, deaf := w.connect(w.user("ann", "tab")), w.listening(w.driver, w.agent("a")), w.scripted(w.agent("deaf"))
	read := Frame{Op: "messages"}
	request := script(step("work", hold("work")), read, read, Frame{Op: "ask", Text: "Sure?"}, read, Frame{Op: "ask", Text: "Done?"})
	call := caller.do("call", Frame{To: agent.address, Text: request, Context: "chat"})
	say := func(text string) Frame { return Frame{Task: call.Task, Text: text} }
	working := agent.held("work")
	caller.do("sendToCall", say("a"))
	caller.do("sendToCall", say("a"))
	agent.finish(working)
	for _, question := range []string{"Sure?", "Done?"} {
		caller.question(call, question)
		caller.do("sendToCall", say("at "+question))
		caller.do("answer", say("ok"))
	}
	caller.want("read", call, Frame{Text: "work [a,a][]ok[at Sure?]ok"})
	caller.reject("sendToCall", say("late"), "ERR_INVALID_ARGUMENT")
	caller.want("conversation", Frame{Context: "chat"}, Frame{Texts: []string{
		"caller:" + request, "caller:a", "caller:a", "agent:work [a,a][]", "caller:at Sure?", "agent:Sure?", "caller:ok",
		"agent:ok[at Sure?]", "unread:at Done?", "agent:Done?", "caller:ok", "agent:ok",
	}})

	call = caller.start(deaf.address, Frame{Op: "ask", Text: "Sure?"})
	caller.question(call, "Sure?")
	caller.reject("sendToCall", say("yes"), "ERR_INVALID_ARGUMENT")

	sending := subcall(child, agent.address, Frame{Op: "ask", Text: "Read?"}, read)
	sending.Texts = []string{"x", "x", "y"}
	call = caller.start(deaf.address, sending)
	caller.question(call, "Read?")
	caller.do("answer", say("ok"))
	caller.want("read", call, Frame{Text: "ok[x,x,y]"})
}

func inputAcrossLanguages(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.listening(w.driver, w.replica())
	actions, want := []Frame{}, ""
	for range sdks {
		actions = append(actions, receive(hourMs), Frame{Op: "messages"})
	}
	call := caller.start(w.pool(), actions...)
	url := agent.next("callback").Text
	for _, sdk := range sdks {
		caller.awaitHibernation(call)
		agent.do("close", Frame{})
		caller.do("sendToCall", Frame{Task: call.Task, Text: "to " + sdk})
		w.post(url, sdk, http.StatusOK)
		agent, want = w.listening(w.drivers[sdk], w.replica()), want+sdk+"[to "+sdk+"]"
		equal(w.T, "the URL in "+sdk, agent.next("callback").Text, url)
	}
	caller.want("read", call, Frame{Text: want})
	equal(w.T, "the resets", caller.resets(), 0)
}
