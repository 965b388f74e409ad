//go:build integration

package conformance

import (
	"time"
)

func whenBusy(w *world) {
	tab, phone, agent := w.connect(w.user("ann", "tab")), w.connect(w.user("ann", "phone")), w.connect(w.agent("a"))
	agent.do("serve", Frame{Concurrency: 4})
	say := func(text, whenBusy string) Frame {
		return Frame{To: agent.address, Text: text, Context: "trip", WhenBusy: whenBusy}
	}
	// The agent's default holds once it has served a call.
	tab.do("call", Frame{To: agent.address})
	agent.finish(agent.next("call"))

	tab.do("call", say("Paris", ""))
	paris := agent.next("call")
	phone.reject("call", say("Oslo", "reject"), "ERR_CONVERSATION_BUSY")
	rome := phone.do("call", say("no, Rome", "parallel"))
	phone.wantQueued(rome, "conversation")
	agent.answer(paris, "Paris is booked.")
	run := agent.next("call")
	agent.want("history", Frame{Handle: run.Handle}, Frame{Texts: []string{"caller:Paris", "agent:Paris is booked."}})

	bern := tab.do("call", say("no, Bern", "interrupt"))
	equal(w.T, "the interrupted handler", agent.next("cancelled").Handle, run.Handle)
	phone.reject("read", rome, "CLIENT_CALL_CANCELLED")
	agent.answer(agent.next("call"), "Bern is booked.")
	tab.want("read", bern, Frame{Text: "Bern is booked."})
}

func finishedHistory(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	say := func(text string) (call, run Frame) {
		return caller.do("call", Frame{To: agent.address, Text: text, Context: "chat"}), agent.next("call")
	}
	for _, turn := range []struct{ text, output, outcome string }{{"a", "A", ""}, {"failed", "", "fail"}, {"silent", "", ""}, {"b", "B", ""}} {
		call, run := say(turn.text)
		agent.do("write", Frame{Handle: run.Handle, Text: turn.output})
		agent.do("finish", Frame{Handle: run.Handle, Outcome: turn.outcome, Reason: "the model is down"})
		caller.wait(caller.submit("read", call))
	}
	_, run := say("c")
	agent.want("history", Frame{Handle: run.Handle}, Frame{Texts: []string{"caller:a", "agent:A", "caller:failed", "caller:silent", "caller:b", "agent:B"}})
	agent.want("history", Frame{Handle: run.Handle, Finished: true}, Frame{Texts: []string{"caller:a", "agent:A", "caller:b", "agent:B"}})
}

func conversationState(w *world) {
	ann, bob, agent := w.connect(w.user("ann", "tab")), w.connect(w.user("bob", "tab")), w.scripted(w.agent("a"))
	remember := func(caller *peer, text, replaces string, then ...Frame) Frame {
		actions := append([]Frame{{Op: "remember", Key: "said", Text: text}}, then...)
		return caller.do("call", Frame{To: agent.address, Text: script(actions...), Context: "chat", Replaces: replaces})
	}
	ann.want("read", remember(ann, "a", ""), Frame{Text: "a"})
	bob.want("read", remember(bob, "x", ""), Frame{Text: "x"})
	failed := remember(ann, "f", "", hold("fail"))
	agent.do("finish", Frame{Handle: agent.held("fail").Handle, Outcome: "fail", Reason: "the model is down"})
	ann.reject("read", failed, "CLIENT_CALL_FAILED")
	second := remember(ann, "b", "")
	ann.want("read", second, Frame{Text: "ab"})
	ann.want("read", remember(ann, "c", second.Task), Frame{Text: "ac"})

	ann.do("deleteConversation", Frame{Context: "chat"})
	ann.want("read", remember(ann, "d", ""), Frame{Text: "d"})
	bob.want("read", remember(bob, "y", ""), Frame{Text: "xy"})
}

func editOfAChangedConversation(w *world) {
	laptop, phone, agent := w.connect(w.user("ann", "laptop")), w.connect(w.user("ann", "phone")), w.scripted(w.agent("a"))
	remember := func(text, replaces, lastSeen string) Frame {
		request := script(Frame{Op: "remember", Key: "said", Text: text})
		return Frame{To: agent.address, Text: request, Context: "chat", Replaces: replaces, LastSeen: lastSeen}
	}
	first := laptop.do("call", remember("a", "", ""))
	laptop.want("read", first, Frame{Text: "a"})
	phone.want("read", phone.do("call", remember("b", "", "")), Frame{Text: "ab"})

	laptop.reject("call", remember("x", first.Task, first.Task), "ERR_CONVERSATION_CHANGED")
	last := laptop.do("call", remember("c", "", ""))
	laptop.want("read", last, Frame{Text: "abc"})
	laptop.want("read", laptop.do("call", remember("x", first.Task, last.Task)), Frame{Text: "x"})
}

func listedConversations(w *world) {
	tab, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	say := func(context, text string) Frame {
		call := tab.do("call", Frame{To: agent.address, Text: text, Context: context})
		agent.answer(agent.next("call"), "ok")
		tab.do("read", call)
		return call
	}
	say("trip", "Book Paris")
	taxes := say("taxes", "What do I owe?")
	open := tab.do("call", Frame{To: agent.address, Text: "And a hotel", Context: "trip"})
	agent.ask("And a hotel", "", "How many nights?")
	tab.question(open, "How many nights?")

	nextDay, bob := w.connect(w.user("ann", "phone")), w.connect(w.user("bob", "tab"))
	listed := func(context, title, question string) string {
		return context + "|" + title + "|" + agent.address + "|" + question
	}
	nextDay.want("conversations", Frame{}, Frame{Texts: []string{listed("trip", "Book Paris", "How many nights?"), listed("taxes", "What do I owe?", "")}})
	bob.want("conversations", Frame{}, Frame{})
	bob.reject("renameConversation", Frame{Context: "trip", Text: "Mine"}, "ERR_NOT_FOUND")

	nextDay.do("renameConversation", Frame{Context: "trip", Text: "Holiday"})
	nextDay.do("deleteConversation", Frame{Context: "taxes"})
	tab.want("conversations", Frame{}, Frame{Texts: []string{listed("trip", "Holiday", "How many nights?")}})
	tab.reject("attach", taxes, "ERR_NOT_FOUND")
}

func conversationsExpireWhole(w *world) {
	caller, agent := w.connect(w.user("ann", "tab")), w.connect(w.agent("a")).serve()
	say := func(context, text string) Frame {
		call := caller.do("call", Frame{To: agent.address, Text: text, Context: context})
		agent.answer(agent.next("call"), "ok")
		caller.do("read", call)
		return call
	}
	first, unused := say("in use", "first"), say("unused", "once")
	for began := time.Now(); caller.wait(caller.submit("getTask", unused)).Code != "ERR_NOT_FOUND"; time.Sleep(retention / 6) {
		if say("in use", "more"); time.Since(began) > 5*retention {
			w.Fatal("the unused conversation does not expire")
		}
	}
	caller.want("read", caller.do("attach", first), Frame{Text: "ok"})
}
