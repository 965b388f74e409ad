//go:build integration

package conformance

import "strings"

// ask takes the next turn, which must have that input, writes the output and asks the question.
func (p *peer) ask(input, output, question string) {
	p.t.Helper()
	run := p.next("call")
	equal(p.t, "the handler's input", run.Text, input)
	p.do("write", Frame{Handle: run.Handle, Text: output})
	p.do("finish", Frame{Handle: run.Handle, Outcome: "ask", Text: question})
}

// question reads a call up to its open question, and returns the id.
func (p *peer) question(call Frame, text string) int64 {
	p.t.Helper()
	p.wantFailure(call, "CLIENT_NEEDS_INPUT", text)
	events := p.all("output")
	return events[len(events)-1].Number
}

func reply(call Frame, question int64, text string) Frame {
	return Frame{Task: call.Task, Number: question, Text: text}
}

// asked returns a call whose first turn has written "plan " and asks "logs?", and that question's id.
func asked(w *world, attempts int) (agent, caller *peer, call Frame, question int64) {
	w.Helper()
	agent, caller = w.connect(w.agent("a")).serve(), w.connect(w.user("ann", "tab"))
	call = caller.do("call", Frame{To: agent.address, Text: "go", Context: "chat", Attempt: attempts})
	agent.ask("go", "plan ", "logs?")
	return agent, caller, call, caller.question(call, "logs?")
}

func staleReplies(w *world) {
	agent, tab, call, first := asked(w, 0)
	phone := w.connect(w.user("ann", "phone"))
	phone.question(phone.do("attach", call), "logs?")
	tab.do("answer", reply(call, 0, "yes"))
	phone.reject("answer", reply(call, 0, "late"), "ERR_INVALID_ARGUMENT")
	agent.ask("yes", "read ", "drop?")
	second := tab.question(call, "drop?")
	phone.reject("answer", reply(call, 0, "late"), "ERR_STALE_QUESTION")
	tab.reject("answer", reply(call, first, "late"), "ERR_STALE_QUESTION")

	// The window reattaches at its cursor.
	phone.do("attach", Frame{Task: call.Task, Number: first})
	phone.reject("answer", reply(call, 0, "late"), "ERR_STALE_QUESTION")
	// The SDK has fetched both questions, and the program has seen one.
	phone.do("attach", call)
	phone.do("read", Frame{Task: call.Task, Number: first})
	phone.reject("answer", reply(call, 0, "late"), "ERR_STALE_QUESTION")
	phone.do("answer", reply(call, second, "no"))

	agent.answer(agent.next("call"), "kept")
	tab.want("read", call, Frame{Text: "plan read kept"})
	phone.wantUnbrokenSession()
}

// A double click attaches and replies twice, and the call has asked its next question in between.
func repliesWithoutAQuestion(w *world) {
	agent, tab, call, _ := asked(w, 0)
	backend := w.connect(w.user("ann", "backend"))
	backend.do("attach", call)
	backend.do("answer", reply(call, 0, "yes"))
	agent.ask("yes", "read ", "drop?")
	tab.question(call, "drop?")
	for _, after := range []int64{0, 1} {
		backend.do("attach", Frame{Task: call.Task, Number: after})
		backend.reject("answer", reply(call, 0, "yes"), "ERR_STALE_QUESTION")
	}
	tab.do("answer", reply(call, 0, "no"))
	equal(w.T, "the second reply", agent.next("call").Text, "no")
}

func replyAcrossABreak(w *world) {
	agent, caller, call, _ := asked(w, 0)
	watcher := w.connect(w.user("ann", "phone"))
	caller.loseResponses()
	replied := caller.submit("answer", reply(call, 0, "yes"))
	agent.ask("yes", "read ", "drop?")
	watcher.question(watcher.do("attach", call), "drop?")
	caller.reconnect()
	caller.check("answer", caller.wait(replied))
	caller.question(call, "drop?")
	caller.do("answer", reply(call, 0, "no"))
	equal(w.T, "the handler's input", agent.next("call").Text, "no")
}

func retryAtAQuestion(w *world) {
	agent, caller, call, _ := asked(w, 0)
	caller.do("answer", reply(call, 0, "approve"))
	agent.ask("approve", "read ", "mail all?")
	caller.question(call, "mail all?")
	caller.do("cancelCall", call)
	w.deployment.operate(w.T, "tasks", "retry", call.Task)

	caller.reject("answer", reply(call, 0, "from before the stop"), "ERR_STALE_QUESTION")
	caller.question(call, "mail all?")
	caller.do("answer", reply(call, 0, "no"))
	run := agent.next("call")
	equal(w.T, "the handler's input", run.Text, "no")
	agent.want("history", Frame{Handle: run.Handle}, Frame{Texts: []string{"caller:go", "agent:plan ", "agent:logs?", "caller:approve", "agent:read ", "agent:mail all?"}})
	agent.answer(run, "unsent")
	caller.want("read", call, Frame{Text: "plan read unsent"})
}

func retriedTurn(w *world) {
	agent, caller, call, _ := asked(w, 2)
	caller.do("answer", reply(call, 0, "yes"))
	run := agent.next("call")
	agent.do("write", Frame{Handle: run.Handle, Text: "void"})
	agent.do("finish", Frame{Handle: run.Handle, Outcome: "fail", Reason: "the model is down"})
	run = agent.next("call")
	equal(w.T, "the handler's input", run.Text, "yes")
	agent.answer(run, "done")
	caller.want("read", call, Frame{Text: "plan done"})
	caller.want("read", caller.do("attach", call), Frame{Text: "plan done"})
	caller.want("conversation", Frame{Context: "chat"}, Frame{Texts: []string{"caller:go", "agent:plan ", "agent:logs?", "caller:yes", "agent:done"}})
}

func deniedReply(w *world) {
	agent, caller, call, _ := asked(w, 0)
	w.deployment.operate(w.T, "rule", "add", "deny", "--principal", strings.TrimSuffix(caller.address, "tab")+"*", "--address", agent.address)
	waits.Await(w.T, "the rule", func() bool {
		return caller.wait(caller.submit("send", Frame{To: agent.address, Text: "probe"})).Code == "ERR_PERMISSION_DENIED"
	})
	caller.reject("answer", reply(call, 0, "yes"), "ERR_PERMISSION_DENIED")
	caller.question(call, "logs?")
	caller.do("cancelCall", call)
	equal(w.T, "the runs of the handler", len(agent.all("call")), 1)
}
